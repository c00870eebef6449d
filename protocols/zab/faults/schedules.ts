/** Schedules that random runs rarely find. Timers are frozen in them, and fire only when the script says so. */
import {
  quietWorld,
  stepsAt,
  type ScriptAction,
  type Script,
} from '#protocols/shared/checking/schedule.ts';

/** The script actions of one tick. */
export type TickActions = ScriptAction | readonly ScriptAction[];

/** One move every 100 ticks, from tick 100 on. Client i sends its requests to machine i. */
export function manualScript(title: string, nodes: number, moves: readonly TickActions[]): Script {
  const all = [{ type: 'freeze' } as const, ...moves];
  const steps = all.flatMap((move, i) => stepsAt(100 * i, ...[move].flat()));
  const world = { ...quietWorld, nodes, clients: nodes };
  return { title, protocol: 'zab', bug: null, world, steps, until: 100 * all.length };
}

export const deliverAll: ScriptAction = { type: 'deliverAll' };
export const dropAll: ScriptAction = { type: 'dropAll' };
export const crash = (machine: number): ScriptAction => ({ type: 'crash', machine, write: 'lost' });
export const restart = (machine: number): ScriptAction => ({ type: 'restart', machine });
export const deliver = (from: number, to: number): ScriptAction => ({
  type: 'deliver',
  from,
  to,
  nth: 0,
});
export const fireTimer = (timer: string, ...machines: number[]): ScriptAction[] =>
  machines.map((machine) => ({ type: 'ring', machine, timer }));
export const write = (client: number, value: string): ScriptAction => ({
  type: 'request',
  client,
  command: { op: 'put', key: 'x', value },
});
const dropMessages = (message: string): ScriptAction => ({
  type: 'filter',
  from: null,
  to: null,
  message,
});
const clearFilters: ScriptAction = { type: 'unfilter' };
const holdMessage = (from: number, to: number, nth = 0): ScriptAction => ({
  type: 'hold',
  from,
  to,
  nth,
});

const S1 = 0;
const S2 = 1;
const S3 = 2;
const crashAll = [crash(S1), crash(S2), crash(S3), dropAll];

/** Runs an election: the machines without a leader vote, and then follow the winner. */
const runElection = (...machines: number[]): TickActions[] => [
  deliverAll,
  fireTimer('quiet', ...machines),
  deliverAll,
];

/** Crashes all machines. Then only `machines` restart, and elect a leader. */
const restartAndElect = (...machines: number[]): TickActions[] => [
  [...crashAll, ...machines.map(restart)],
  ...runElection(...machines),
];

export const newerCurrentEpoch = manualScript(
  '[ZB3] the newer label wins against the newer zxid',
  3,
  [
    ...restartAndElect(S1, S2, S3),
    write(S3, 'pizza'),
    ...restartAndElect(S1, S2),
    write(S2, 'soup'),
    ...restartAndElect(S1, S3),
    ...restartAndElect(S1, S2),
  ],
);

export const oldEpochAckScript = manualScript(
  '[ZB7] an acknowledgement of an older epoch does not count',
  3,
  [
    ...restartAndElect(S1, S3),
    write(S3, 'pizza'),
    deliver(S3, S1),
    holdMessage(S1, S3),
    dropMessages('NewLeader'),
    ...restartAndElect(S2, S3),
    deliver(S1, S3),
  ],
);

export const staleElection = manualScript(
  '[ZB3] late messages elect a replica that lacks a transaction',
  3,
  [
    // Two votes of S2 and a ping of S3 stay in flight.
    deliver(S3, S2),
    [holdMessage(S2, S3), holdMessage(S2, S3, 1)],
    ...runElection(S1, S3),
    fireTimer('heartbeat', S3),
    holdMessage(S3, S1),
    ...restartAndElect(S1, S2),
    write(S2, 'pizza'),
    deliverAll,
    [...crashAll, restart(S1), restart(S3)],
    dropAll,
    deliver(S2, S3),
    deliver(S2, S3),
    fireTimer('quiet', S3),
    deliver(S3, S1),
    deliverAll,
  ],
);

export const twoProspectiveLeaders = manualScript('[ZBS4] two replicas propose the same epoch', 3, [
  dropMessages('NewEpoch'),
  ...restartAndElect(S1, S3),
  [
    clearFilters,
    dropMessages('NewLeader'),
    { type: 'cut', from: [S1, S2], to: [S3], bothWays: true },
  ],
  [crash(S1), restart(S1), restart(S2)],
  ...runElection(S1, S2),
  [
    crash(S1),
    crash(S2),
    { type: 'mend', from: [S1], to: [S3] } satisfies ScriptAction,
    restart(S1),
  ],
  ...runElection(S1),
]);

export const higherEpoch = manualScript(
  '[ZBS5] a follower has accepted a higher epoch than its leader',
  3,
  [
    dropMessages('NewEpoch'),
    ...restartAndElect(S1, S3),
    ...restartAndElect(S1, S3),
    ...restartAndElect(S1, S3),
    clearFilters,
    ...restartAndElect(S1, S2),
    restart(S3),
    fireTimer('heartbeat', S2),
    deliverAll,
    [{ type: 'unfreeze' }, { type: 'heal', core: [S1, S2, S3] }],
  ],
);
