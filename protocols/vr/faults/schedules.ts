/** Schedules that random runs rarely find. All end before a timer could run out by itself, unless they say otherwise. */
import {
  type ScriptAction,
  quietWorld,
  type Script,
  stepsAt,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import { memoryOnlySwitch, timers } from '../state.ts';

export const write = (client: number, value: string): ScriptAction => ({
  type: 'request',
  client,
  command: { op: 'put', key: 'lunch', value },
});
export const dropMessages = (
  message: string,
  from: number | null = null,
  to: number | null = null,
): ScriptAction => ({ type: 'filter', from, to, message });
export const cutLinks = (from: number[], to: number[]): ScriptAction => ({
  type: 'cut',
  from,
  to,
  bothWays: true,
});
export const reconnect = (from: number[], to: number[]): ScriptAction => ({
  type: 'mend',
  from,
  to,
});
export const crash = (machine: number): ScriptAction => ({ type: 'crash', machine, write: 'lost' });
export const restart = (machine: number): ScriptAction => ({ type: 'restart', machine });
export const suspectPrimary = (...machines: number[]): ScriptAction[] =>
  machines.map((machine) => ({ type: 'ring', machine, timer: timers.patience }));
const transferLead = (machine: number, to: number): ScriptAction => ({
  type: 'transfer',
  machine,
  to,
});
const removeClient = (client: number): ScriptAction => ({ type: 'vanish', client });
const clearFilters: ScriptAction = { type: 'unfilter' };

/** Builds a script from actions keyed by tick. Client i sends its requests to machine i. */
export function scriptOf(
  title: string,
  actions: Readonly<Record<number, readonly ScriptAction[]>>,
  world: Partial<ScriptWorld> = {},
): Script {
  const steps = Object.entries(actions).flatMap(([at, batch]) => stepsAt(Number(at), ...batch));
  const { nodes = 3 } = world;
  const until = (steps.at(-1)?.at ?? 0) + 100;
  return {
    title,
    protocol: 'vr',
    bug: null,
    world: { ...quietWorld, clients: nodes, ...world },
    steps,
    until,
  };
}

export const inMemory = { switches: [memoryOnlySwitch.name] };

export const longestLogLoses = scriptOf(
  'the longest log has an old label',
  {
    10: [write(0, 'bread')],
    30: [cutLinks([0], [1, 2, 3, 4]), write(0, 'pizza'), write(0, 'cake'), write(0, 'tea')],
    40: [removeClient(0), ...suspectPrimary(1, 2, 3, 4)],
    70: [cutLinks([4], [1]), dropMessages('Commit'), write(1, 'soup')],
    110: [
      crash(1),
      clearFilters,
      reconnect([0], [2, 3, 4]),
      dropMessages('DoViewChange', 3),
      ...suspectPrimary(2, 3, 4),
    ],
    120: suspectPrimary(0),
  },
  { nodes: 5 },
);

const missedStartViewScript = (title: string, extraActions: readonly ScriptAction[]): Script =>
  scriptOf(title, {
    5: [dropMessages('Commit'), dropMessages('StartView'), dropMessages('GetState')],
    10: [write(0, 'pizza')],
    30: [dropMessages('DoViewChange', 2), transferLead(0, 1)],
    45: [crash(0), restart(0), ...extraActions],
    60: [write(1, 'cake')],
    80: [cutLinks([1], [0, 2]), removeClient(1), clearFilters, ...suspectPrimary(0, 2)],
    110: [write(2, 'soup')],
  });

export const oneMissesStartView = missedStartViewScript(
  'a replica hears of a view whose start it has missed',
  [cutLinks([1], [0])],
);
export const bothMissStartView = missedStartViewScript(
  'two replicas hear of a view whose start they have missed',
  [],
);

export const figureEight = scriptOf(
  'an old operation is committed in a later view, beside a newer one',
  {
    10: [cutLinks([0], [1, 2]), write(0, 'pizza')],
    20: [removeClient(0), ...suspectPrimary(1, 2)],
    40: [cutLinks([1], [2]), write(1, 'soup')],
    50: [removeClient(1), reconnect([0], [2]), dropMessages('Commit'), ...suspectPrimary(2)],
    60: suspectPrimary(0),
    90: [crash(2), reconnect([0], [1]), ...suspectPrimary(0)],
    100: suspectPrimary(1),
  },
);

export const commitOnlyInOwnLog = scriptOf(
  'of the logs that the new primary compares, only its own has a committed operation',
  {
    5: [cutLinks([1], [0, 2]), dropMessages('Commit'), transferLead(0, 2)],
    30: [write(2, 'pizza')],
    50: [crash(2), reconnect([0], [1]), ...suspectPrimary(0)],
    60: suspectPrimary(1),
  },
);

export const unwrittenPrepare = scriptOf(
  'the primary crashes after its Prepare has left, and before its own write',
  { 50: [write(0, 'pizza')], 55: [crash(0), removeClient(0), restart(0)], 60: [write(0, 'soup')] },
  { disk: { delayMin: 10, delayMean: 0, lieTicks: 0 } },
);

export const retryInLog = scriptOf(
  'a retry reaches the new primary while its request is not executed',
  {
    5: [dropMessages('PrepareOk')],
    10: [write(0, 'pizza')],
    20: [transferLead(0, 1)],
    40: [{ type: 'retry', client: 0 }],
    60: [clearFilters],
    100: [{ type: 'retry', client: 0 }],
  },
);

export const oldIncarnation = scriptOf(
  'a replica offers its log, crashes, recovers into the old view, and acknowledges more',
  {
    10: [
      cutLinks([1], [0, 3, 4]),
      dropMessages('StartViewChange', 2),
      dropMessages('StartViewChange', 3, 4),
      dropMessages('StartViewChange', 4, 3),
      ...suspectPrimary(2, 3, 4),
    ],
    20: [crash(2), cutLinks([1], [2]), restart(2)],
    60: [cutLinks([4], [0, 2, 3]), write(0, 'pizza')],
    80: [clearFilters, reconnect([1], [4]), { type: 'ring', machine: 1, timer: timers.repeat }],
  },
  { nodes: 5, ...inMemory },
);

export const oldPrimaryAnswers = scriptOf(
  'a recovering replica hears a deposed primary, and backups of the new one',
  {
    10: [cutLinks([0], [1, 2, 3, 4]), ...suspectPrimary(1, 2, 3, 4)],
    30: [cutLinks([1], [4]), write(1, 'pizza')],
    50: [crash(2), cutLinks([1], [2]), reconnect([0], [2]), restart(2)],
    70: [cutLinks([1, 3], [0, 2, 4]), reconnect([0], [4]), ...suspectPrimary(4)],
    80: suspectPrimary(0, 2),
  },
  { nodes: 5, ...inMemory },
);

export const lateAcknowledgement = scriptOf(
  'an acknowledgement arrives when its primary leads again, with another log',
  {
    10: [cutLinks([0], [1, 2, 3]), { type: 'clog', from: 4, to: 0, ticks: 90 }, write(0, 'pizza')],
    20: [
      removeClient(0),
      crash(0),
      restart(0),
      cutLinks([4], [1, 2, 3]),
      ...suspectPrimary(1, 2, 3),
    ],
    40: [
      reconnect([0], [1, 2, 3]),
      dropMessages('StartViewChange', 0, 4),
      dropMessages('StartView', 0, 4),
      dropMessages('Commit', 0, 4),
      dropMessages('Prepare', 0, 4),
    ],
    80: [transferLead(1, 0)],
    92: [cutLinks([0, 1], [2, 3]), write(0, 'soup')],
    110: [removeClient(0), cutLinks([0, 1], [4]), reconnect([4], [2, 3]), ...suspectPrimary(2, 3)],
    120: [...suspectPrimary(4)],
    140: suspectPrimary(2, 3, 4),
  },
  { nodes: 5 },
);

export const disklessRecovery = scriptOf(
  'one replica without a disk recovers, and two at once do not',
  {
    10: [write(0, 'pizza')],
    40: [crash(2), restart(2)],
    80: [crash(1), crash(2), restart(1), restart(2), write(0, 'soup')],
    1_900: [clearFilters],
  },
  inMemory,
);

export const earlyRead = scriptOf(
  'a backup reads before the new primary knows what was committed',
  {
    5: [dropMessages('Commit', 0)],
    10: [write(0, 'pizza')],
    30: [crash(0), dropMessages('PrepareOk'), ...suspectPrimary(1, 2)],
    45: [{ type: 'query', client: 2, key: 'lunch' }],
    60: [clearFilters],
  },
);
