/** Schedules that random runs rarely find. Time stands still in them: messages arrive and timers expire by hand. */
import {
  type ScriptAction,
  quietWorld,
  type Script,
  stepsAt,
} from '#protocols/shared/checking/schedule.ts';
import type { Step } from '../state.ts';
import { tendermintLie } from './lie-ids.ts';

/** The script actions of one tick. */
type TickActions = ScriptAction | readonly ScriptAction[];

const S1 = 0;
const S2 = 1;
const S3 = 2;
const S4 = 3;
const allSeats = [S1, S2, S3, S4];

/** One move every 100 ticks, from tick 100 on. Each replica knows only its own client's commands. */
function manualSchedule(title: string, moves: readonly TickActions[]): Script {
  const first: TickActions = [
    { type: 'freeze' },
    { type: 'filter', from: null, to: null, message: 'REQUEST' },
  ];
  const steps = [first, ...moves].flatMap((move, i) => stepsAt(100 * i, ...[move].flat()));
  const world = { ...quietWorld, nodes: 4, clients: 4 };
  return {
    title,
    protocol: 'tendermint',
    bug: null,
    world,
    steps,
    until: 100 * (moves.length + 1),
  };
}

const deliverAll: ScriptAction = { type: 'deliverAll' };
/** The oldest message from one machine to each of the others arrives, or is lost. */
const oldestMessageAction =
  (type: 'deliver' | 'drop') =>
  (from: number, ...to: number[]): ScriptAction[] =>
    to.map((receiver) => ({ type, from, to: receiver, nth: 0 }));
const deliver = oldestMessageAction('deliver');
const drop = oldestMessageAction('drop');
const expireTimer = (timer: Step, ...machines: number[]): ScriptAction[] =>
  machines.map((machine) => ({ type: 'ring', machine, timer }));
const write = (client: number, value: string): ScriptAction => ({
  type: 'request',
  client,
  command: { op: 'put', key: 'lunch', value },
});
const startLie = (
  machine: number,
  lieId: string,
  to: number[] | null = null,
  others: number[] = [],
): ScriptAction => ({
  type: 'turn',
  machine,
  behaviour: { what: lieId, to, with: others, when: null },
});
const cutLink = (from: number, to: number): ScriptAction => ({
  type: 'cut',
  from: [from],
  to: [to],
  bothWays: true,
});

/** Round 0: S4 misses the proposal of S1, and only `witness` gets all three prevotes for it. */
function onlyOneLocks(witness: number): TickActions[] {
  const others = [S1, S2, S3].filter((machine) => machine !== witness);
  return [
    [write(S1, 'pizza'), write(S2, 'soup')],
    [...deliver(S1, S2, S3), ...drop(S1, S4)],
    [...drop(witness, ...others, S4), deliverAll],
    expireTimer('propose', S4),
    deliverAll,
    expireTimer('prevote', ...others, S4),
    deliverAll,
    expireTimer('precommit', ...allSeats),
  ];
}

/** Round 1: S2 proposes a new value. Only `lockingSeat` gets the prevote of S4; `others` time out and precommit nil. */
function twoReplicasLock(lockingSeat: number, ...others: number[]): TickActions[] {
  const first = (from: number): ScriptAction[] =>
    deliver(from, ...allSeats.filter((to) => to !== from));
  return [
    first(S2),
    [...first(S1), ...first(S2), ...first(S3), ...deliver(S4, lockingSeat), ...drop(S4, ...others)],
    expireTimer('prevote', ...others),
  ];
}

export const unlockByNewerProof = manualSchedule(
  'a locked replica refuses a new value, and a newer proof opens its lock',
  [
    ...onlyOneLocks(S1),
    ...twoReplicasLock(S3, S1, S2),
    deliverAll,
    expireTimer('precommit', ...allSeats),
    deliver(S3, S2, S4),
    deliver(S3, S1),
    deliverAll,
  ],
);

/** S3 never learns that S4 locked in round 1, so it proposes its older value again in round 2. */
export const proofOlderThanLock = manualSchedule('[TMS5] a proof that is older than a lock', [
  ...onlyOneLocks(S3),
  deliver(S2, S1, S3, S4),
  [
    ...[S1, S2, S3].flatMap((from) => deliver(from, ...allSeats.filter((to) => to !== from))),
    ...drop(S4, S1, S2, S3),
  ],
  expireTimer('prevote', S1, S2, S3),
  [...drop(S4, S3), deliverAll],
  expireTimer('precommit', ...allSeats),
  deliver(S3, S4),
  deliverAll,
]);

export const proofWithoutBatch = manualSchedule('[TMS7] a proof arrives without its batch', [
  [write(S1, 'pizza'), write(S4, 'soup')],
  [...drop(S1, S4), ...deliver(S1, S2, S3), ...expireTimer('propose', S4)],
  deliverAll,
]);

export const decidedBatchArrivesLate = manualSchedule(
  '[TMS8] the batch of a decision arrives one round late',
  [
    write(S1, 'pizza'),
    [{ type: 'hold', from: S1, to: S4, nth: 0 }, deliverAll],
    expireTimer('precommit', S4),
    deliver(S1, S4),
  ],
);

export const proposerFakesProof = manualSchedule(
  '[TMS10] a proposer claims a proof that it lacks',
  [[startLie(S1, tendermintLie.falseProof), write(S1, 'pizza')], deliverAll],
);

export const liarVotesFarAhead = manualSchedule('[TMS9] one replica votes in rounds far ahead', [
  [startLie(S1, tendermintLie.farRounds), write(S1, 'pizza')],
  deliverAll,
]);

export const deadProposer = manualSchedule('[TMS2] the proposer has crashed', [
  [{ type: 'unfilter' }, { type: 'crash', machine: S1, write: 'kept' }, write(S2, 'soup')],
  deliverAll,
  expireTimer('propose', S2, S3, S4),
  deliverAll,
  expireTimer('precommit', S2, S3, S4),
  deliverAll,
]);

export const liarsForgetLocks = manualSchedule('[TMS15] two liars forget their locks', [
  [
    startLie(S3, tendermintLie.amnesia, [S2], [S4]),
    startLie(S4, tendermintLie.amnesia, [S2], [S3]),
    cutLink(S1, S2),
  ],
  [write(S1, 'pizza'), write(S2, 'soup')],
  deliverAll,
  expireTimer('propose', S2),
  expireTimer('prevote', S2),
  expireTimer('precommit', S2),
  deliverAll,
]);
