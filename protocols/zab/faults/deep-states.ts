/** Hard-to-reach states of Zab that random runs must cover, and the request fields that each response must echo. */
import type { DeepState } from '#protocols/shared/checking/harness.ts';
import { replyMatchRuleFor } from '#protocols/shared/checking/echo-rules.ts';
import {
  logTruncatedGoal,
  readIndexReplyRule,
  snapshotInstalledGoal,
} from '#protocols/shared/log/faults.ts';
import type { ZabMessage } from '../messages.ts';
import type { ZabNote } from '../events.ts';
import type { ZabState } from '../state.ts';

export const deepStates: readonly DeepState<ZabState, ZabNote>[] = [
  {
    title: 'an epoch established with the history of an older one',
    isReachedBy: (note) => note.note === 'established' && note.last > 0,
  },
  {
    title: 'an elected replica that gives up before it leads',
    isReachedBy: (note) =>
      note.note === 'looking' &&
      (note.reason === 'better-history' || note.reason === 'higher-epoch'),
  },
  logTruncatedGoal,
  snapshotInstalledGoal,
  {
    title: 'a recovery from a disk with transactions',
    isReachedBy: (note, state) =>
      note.note === 'looking' && note.reason === 'started' && state.log.entries.length > 0,
  },
];

const echoRule = replyMatchRuleFor<ZabMessage>();

export const replyMatchRules = [
  echoRule('Ping', 'Ack', ['epoch', 'round'], ({ round }) => round === 0),
  echoRule('Vote', 'WouldFollow', ['round']),
  echoRule('NewEpoch', 'AckEpoch', ['epoch']),
  echoRule('NewLeader', 'AckNewLeader', ['epoch']),
  readIndexReplyRule,
];
