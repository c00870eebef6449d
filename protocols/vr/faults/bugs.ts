/** Planted bugs. Each is the honest protocol with a rule replaced, or with a step added. */
import * as honest from '../rules.ts';
import * as schedules from './schedules.ts';
import type { Bug } from '#protocols/shared/checking/harness.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import { truncationWrite } from '#protocols/shared/log/durable.ts';
import { lastIndexOf, lastPositionOf, truncateFrom } from '#protocols/shared/log/log.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import type { VrNote } from '../events.ts';
import type { VrMessage } from '../messages.ts';
import { createReplica } from '../replica.ts';
import type { Rules } from '../rules.ts';
import type { VrState } from '../state.ts';

type VrBug = Bug<VrMessage, VrState, VrNote>;
type BugSpec = Omit<VrBug, 'create' | 'scripts' | 'breaks'> & Partial<VrBug>;

function defineBug(spec: BugSpec, overrides: Partial<Rules>): VrBug {
  const rules = { ...honest, ...overrides };
  return {
    breaks: 'safety',
    scripts: [],
    create: (context, snapshots) => createReplica(context, withSnapshotInterval(rules, snapshots)),
    ...spec,
  };
}

/** §5.2 of the paper: a replica that hears of a later view truncates its log to its commit number before state transfer. */
function truncateBeforeTransfer({ adoptsView }: { readonly adoptsView: boolean }): VrBug['create'] {
  return (context, snapshots) => {
    const replica = createReplica(context, withSnapshotInterval(honest, snapshots));
    const state = replica.state as VrState;
    const step: typeof replica.step = (event) => {
      const effects = replica.step(event);
      const requestsState = effects.some(
        (effect) =>
          effect.type === 'note' &&
          effect.note.note === 'stateAsked' &&
          effect.note.reason === 'missed-start',
      );
      if (!requestsState) return effects;
      const logTruncation = truncationWrite(state.commitIndex + 1, lastIndexOf(state.log));
      truncateFrom(state.log, state.commitIndex + 1);
      if (adoptsView) {
        state.lastNormalView = state.currentTerm;
        state.role = { name: 'backup' };
      }
      const viewWrite = {
        type: 'put',
        key: 'view',
        value: [state.currentTerm, state.lastNormalView],
      } as const;
      return state.isMemoryOnly
        ? effects
        : [...effects, { type: 'persist', writes: [logTruncation, viewWrite] }];
    };
    return { state, step };
  };
}

export const bugs: readonly VrBug[] = [
  defineBug(
    {
      name: 'transfer-as-published',
      title:
        'State transfer as in the paper: a replica cuts its log and takes the new view, and only then asks',
      seenIn: '§5.2 of the paper; found by Vanlightly with TLA+',
      create: truncateBeforeTransfer({ adoptsView: true }),
      scripts: [schedules.oneMissesStartView],
    },
    {},
  ),
  defineBug(
    {
      name: 'log-cut-before-transfer',
      title: 'A replica keeps its label during state transfer, but cuts its log first',
      seenIn: 'half a repair of §5.2',
      create: truncateBeforeTransfer({ adoptsView: false }),
      scripts: [schedules.bothMissStartView],
    },
    {},
  ),
  defineBug(
    {
      name: 'longest-log-wins',
      title: 'The new primary chooses the longest log, whatever its label',
      seenIn: '§4.2, step 3 misread',
      scripts: [schedules.longestLogLoses],
    },
    { isMoreRecent: (a, b) => a.log.last > b.log.last },
  ),
  defineBug(
    {
      name: 'last-operation-is-label',
      title: 'Logs are compared by the view of their last operation, as in Raft',
      seenIn: 'Figure 8 of the Raft paper, without its rule',
      scripts: [schedules.figureEight],
    },
    {
      lastNormalOf: ({ log }) => lastPositionOf(log).term,
      commonPrefixEnd: (viewWrite, state) =>
        viewWrite < state.currentTerm
          ? state.commitIndex
          : honest.commonPrefixEnd(viewWrite, state),
    },
  ),
  defineBug(
    {
      name: 'primary-goes-on',
      title: 'A primary goes on in its view after a restart',
      seenIn: 'VR with a disk: the paper does not cover it',
      scripts: [schedules.unwrittenPrepare],
    },
    { mayLeadAfterRestart: () => true },
  ),
  defineBug(
    {
      name: 'former-life-counted',
      title:
        'Without disks, a DoViewChange counts although its sender has since crashed and recovered',
      seenIn: 'Michael, Ports, Sharma and Szekeres, 2017',
      ...schedules.inMemory,
      scripts: [schedules.oldIncarnation],
    },
    { isOldIncarnation: () => false },
  ),
  defineBug(
    {
      name: 'old-acknowledgements-counted',
      title: 'A PrepareOk of an earlier view counts',
      seenIn: '§4.1: the check of the view left out',
      scripts: [schedules.lateAcknowledgement],
    },
    { mayCountAck: ({ op }, { log }) => op <= lastIndexOf(log) },
  ),
  defineBug(
    {
      name: 'own-log-left-out',
      title: 'The new primary counts itself, but does not compare its own log',
      seenIn: '§4.2, step 3: "including itself" misread',
      scripts: [schedules.commitOnlyInOwnLog],
    },
    { logsToCompare: (role, voters) => honest.logsToCompare(role, voters).slice(1) },
  ),
  defineBug(
    {
      name: 'client-table-not-rebuilt',
      title: 'A new primary does not know the requests in its log, and orders a retry again',
      seenIn: '§4.2, steps 4 and 5 left out',
      scripts: [schedules.retryInLog],
    },
    { clientTableStart: ({ log }) => lastIndexOf(log) },
  ),
  defineBug(
    {
      name: 'recovers-from-old-primary',
      title: 'A recovering replica takes the log of any primary, even of an older view',
      seenIn: '§4.3, step 3: "of the latest view" left out',
      ...schedules.inMemory,
      scripts: [schedules.oldPrimaryAnswers],
    },
    {
      recoverySource({ responses }, voters) {
        if (responses.size < majority(voters.length)) return null;
        for (const [from, { log }] of responses) if (log) return from;
        return null;
      },
    },
  ),
  defineBug(
    {
      name: 'read-before-log-is-committed',
      title: 'A new primary answers reads before the log that it chose is committed',
      seenIn: '§6.3 applied to a view that has just started',
      scripts: [schedules.earlyRead],
    },
    { mayGiveReadIndex: () => true },
  ),
  defineBug(
    {
      name: 'leaves-view-alone',
      title: 'One replica that hears nobody forces view changes again and again',
      seenIn: '§4.2 of the paper; repaired in TigerBeetle',
      breaks: 'liveness',
    },
    { mayLeaveView: () => true },
  ),
  defineBug(
    {
      name: 'leads-unheard',
      title: 'A primary that nobody answers goes on, and its heartbeats prevent a view change',
      seenIn: '§4.2 of the paper; repaired in TigerBeetle',
      breaks: 'liveness',
    },
    { isQuorumActive: () => true },
  ),
];
