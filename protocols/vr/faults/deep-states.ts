/** Hard-to-reach states of VR that random runs must cover, and the request fields that each response must echo. */
import type { DeepState } from '#protocols/shared/checking/harness.ts';
import { replyMatchRuleFor } from '#protocols/shared/checking/echo-rules.ts';
import {
  logTruncatedGoal,
  readIndexReplyRule,
  snapshotInstalledGoal,
} from '#protocols/shared/log/faults.ts';
import type { VrMessage } from '../messages.ts';
import type { VrNote } from '../events.ts';
import { memoryOnlySwitch, type VrState } from '../state.ts';

export const deepStates: readonly DeepState<VrState, VrNote>[] = [
  {
    title: 'a view started with the log of another replica',
    isReachedBy: (note, state) => note.note === 'viewStarted' && note.winner !== state.self,
  },
  {
    title: 'the start of a view missed',
    isReachedBy: (note) => note.note === 'stateAsked' && note.reason === 'missed-start',
  },
  logTruncatedGoal,
  snapshotInstalledGoal,
  {
    title: 'a recovery from a disk with operations',
    isReachedBy: (note) => note.note === 'recovered' && note.op > 0,
    isReachableWith: (switches) => !switches.includes(memoryOnlySwitch.name),
  },
  {
    title: 'a recovery without a disk',
    isReachedBy: (note) => note.note === 'memoryRecovered',
    isReachableWith: (switches) => switches.includes(memoryOnlySwitch.name),
  },
];

const echoRule = replyMatchRuleFor<VrMessage>();

export const replyMatchRules = [
  echoRule('Commit', 'PrepareOk', ['view', 'round'], ({ round }) => round === 0),
  echoRule('GetState', 'NewState', ['view']),
  echoRule('Recovery', 'RecoveryResponse', ['nonce']),
  readIndexReplyRule,
];
