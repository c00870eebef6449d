/** Planted bugs. Each is the honest protocol with a rule replaced: the checkers must notice. */
import type { Bug } from '#protocols/shared/checking/harness.ts';
import { appendTo, lastPositionOf } from '#protocols/shared/log/log.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import type { ZabNote } from '../events.ts';
import type { ZabMessage } from '../messages.ts';
import { createReplica } from '../replica.ts';
import * as honest from '../rules.ts';
import type { ZabState } from '../state.ts';
import * as schedules from './schedules.ts';

type ZabBug = Bug<ZabMessage, ZabState, ZabNote>;

/** Schedules for the bugs that random runs rarely find. */
const bugScripts: Readonly<Record<string, ZabBug['scripts']>> = {
  'old-acks-counted': [schedules.oldEpochAckScript],
  'label-ignored': [schedules.newerCurrentEpoch],
  'election-trusted': [schedules.staleElection],
  'epoch-promised-twice': [schedules.twoProspectiveLeaders],
};

function ruleBug(
  name: string,
  title: string,
  seenIn: string,
  overrides: Partial<honest.Rules>,
): ZabBug {
  const rules = { ...honest, ...overrides };
  return {
    name,
    title,
    seenIn,
    breaks: 'safety',
    scripts: bugScripts[name] ?? [],
    create: (context, snapshots) => createReplica(context, withSnapshotInterval(rules, snapshots)),
  };
}

export const bugs: readonly ZabBug[] = [
  ruleBug(
    'acknowledges-before-writing',
    'A follower acknowledges the new leader before the history is on its disk',
    'ZooKeeper 4646',
    {
      persistThenAck: (...parts) => honest.persistThenAck(...parts).toReversed(),
    },
  ),
  ruleBug('counter-goes-on', 'A new leader counts on from its last zxid, in the old epoch', 'ZB7', {
    propose(log, entries) {
      const { term } = lastPositionOf(log);
      appendTo(
        log,
        entries.map((entry) => ({ ...entry, term: term || entry.term })),
      );
    },
  }),
  ruleBug('old-acks-counted', 'A leader counts acknowledgements of an older epoch', 'ZB7', {
    mayCountAck: (epoch, { currentTerm }) => epoch <= currentTerm,
  }),
  ruleBug(
    'serves-before-synchronised',
    'A leader serves before a majority holds its history',
    'ZB5',
    {
      isEstablished: () => true,
    },
  ),
  ruleBug(
    'label-ignored',
    'Histories are compared by their last zxid alone',
    'ZB3; Figure 8 of the Raft paper',
    {
      compareHistories: (a, b) =>
        honest.compareHistories({ ...a, currentEpoch: 0 }, { ...b, currentEpoch: 0 }),
    },
  ),
  ruleBug(
    'election-trusted',
    'The elected replica leads although a follower has a better history',
    'ZB3',
    {
      mustStepDown: () => false,
    },
  ),
  ruleBug('epoch-promised-twice', 'A replica promises the same epoch to two leaders', 'ZB2', {
    hasPromised: () => true,
  }),
];
