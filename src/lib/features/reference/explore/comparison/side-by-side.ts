/** Converts a comparison to and from a URL, and builds the table of its results. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { titleWithSwitches } from '#protocols/shared/contract/switches.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import {
  defaultComparison,
  bftComparison,
  capComparison,
  defaultRoomSwitches,
  protocolNamed,
  protocolNames,
  type ProtocolName,
} from '#protocols/registry.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import {
  messageDelayTicks,
  type CarBuyerResult,
  type FigureName,
  type ProtocolMeasurements,
} from './measure-protocol.ts';
import { comparisonFaults, lastCarFault, type ComparisonFault } from './faults.ts';
import { endpointNameIn } from '#ui/screens/alone/script/script-text.ts';

/** The protocols that have clients. Only these can run the comparison's script, which writes commands. */
export const comparableProtocols = protocolNames.filter((name) => !protocolNamed(name).instances);

/** A column of the table: a protocol with its switches. */
export interface Contender {
  /** Identifies the column in the page's URL. */
  readonly id: string;
  readonly title: string;
  readonly protocol: ProtocolName;
  readonly switches: readonly string[];
}

/** Each protocol as new rooms run it, and then without each switch that they turn on. */
export const contenders: readonly Contender[] = comparableProtocols.flatMap((protocol) => {
  const usual = defaultRoomSwitches(protocol);
  return [null, ...usual].map((off) => {
    const switches = usual.filter((name) => name !== off);
    const title = titleWithSwitches(protocolNamed(protocol), switches);
    return { id: off === null ? protocol : `${protocol}-no-${off}`, title, protocol, switches };
  });
});

const contendersNamed = (ids: readonly string[]): Contender[] =>
  contenders.filter(({ id }) => ids.includes(id));

/** Each protocol runs the script once with each of these seeds, because timeouts are random. */
export const comparisonSeeds = [1, 2, 3, 4, 5];

export interface ComparisonConfig {
  readonly fault: ComparisonFault;
  readonly nodes: number;
  readonly protocols: readonly Contender[];
}

/** Predefined sets of protocols to compare, grouped by the faults that they tolerate. */
export const comparisonPresets = [
  { title: 'Against crashes', nodes: 5, protocols: contendersNamed(defaultComparison) },
  { title: 'Against liars', nodes: 4, protocols: contendersNamed(bftComparison) },
  {
    title: 'View changes',
    nodes: 7,
    protocols: contendersNamed(['pbft', 'hotstuff', 'hotstuff-no-linear-view-change', 'jolteon']),
    fault: comparisonFaults[0],
  },
  {
    title: 'With and without consensus',
    nodes: 5,
    protocols: contendersNamed(capComparison),
    fault: lastCarFault,
  },
] as const;

/** The numbers of replicas with which all of `protocols` work. */
export const comparableClusterSizes = (protocols: readonly Contender[]): number[] =>
  [3, 4, 5, 7].filter((n) =>
    protocols.every(({ protocol }) => n >= protocolNamed(protocol).votersMin),
  );

export const comparisonAddress = ({ fault, nodes, protocols }: ComparisonConfig): string =>
  `#/compare/${fault.name}/${nodes}/${protocols.map(({ id }) => id).join(',')}`;

/** Reads what follows `#/compare/`. A part that is missing or impossible gets its default. */
export function parseComparisonPath(path: string): ComparisonConfig {
  const [name, size, names = ''] = path.split('/');
  const known = contendersNamed(names.split(','));
  const protocols = known.length > 0 ? known : contendersNamed(defaultComparison);
  const nodes = comparableClusterSizes(protocols).find((n) => n >= Number(size)) ?? 5;
  return {
    fault: comparisonFaults.find((one) => one.name === name) ?? comparisonFaults[0],
    nodes,
    protocols,
  };
}

export interface LinkedMeasurement {
  readonly text: string;
  /** A link that opens the run at the moment and in the view that show this measurement. */
  readonly href: string | null;
}

export interface ComparisonCell extends LinkedMeasurement {
  /** The numeric value, which sets the length of the cell's bar. */
  readonly amount?: number;
  /** Lines of detail below the value, such as the count of each message type. */
  readonly parts?: readonly string[];
  readonly note?: string;
  /** The same measurement in each of the runs. */
  readonly all?: readonly LinkedMeasurement[];
  readonly tone?: 'ok' | 'fail';
}

interface Row {
  readonly title: string;
  readonly about: string;
  /**
   * Computes this row's cell for one protocol.
   * @param runs all runs, sorted by the length of their longest stop
   */
  cell(median: ProtocolMeasurements, runs: readonly ProtocolMeasurements[]): ComparisonCell;
}

const figure = (
  { links }: ProtocolMeasurements,
  text: string,
  name: FigureName,
): LinkedMeasurement => ({
  text,
  href: scriptLinkOf(links[name]),
});
const stopOf = (run: ProtocolMeasurements): ComparisonCell => ({
  ...figure(run, seconds(run.stop.ticks), 'stop'),
  amount: run.stop.ticks,
});
const meanwhileOf = (run: ProtocolMeasurements): ComparisonCell => ({
  ...figure(run, `${run.meanwhile.commands}`, 'meanwhile'),
  amount: run.meanwhile.commands,
});
const rounded = (value: number): number => Number(value.toFixed(1));

function delays(ticks: Ticks): string {
  if (!Number.isFinite(ticks)) return 'never';
  const amount = rounded(ticks / messageDelayTicks);
  return amount === 1 ? '1 delay' : `${amount} delays`;
}

function messages(
  run: ProtocolMeasurements,
  counted: 'leaderChange' | 'streamed' | 'alone',
): ComparisonCell {
  const all = Object.entries(run[counted].byName);
  const sum = all.reduce((total, [, count]) => total + count, 0);
  const parts = all.map(([name, count]) => `${rounded(count)} ${name}`);
  return { ...figure(run, `${rounded(sum)}`, counted), amount: sum, parts };
}

function leaderChangeOf(run: ProtocolMeasurements): ComparisonCell {
  const { changes } = run.leaderChange;
  const cell = messages(run, 'leaderChange');
  const { messageCounts, terms } = protocolNamed(run.script.protocol as ProtocolName);
  if (!messageCounts?.leaderChange)
    return { ...cell, text: terms.roleLegend.leader ? 'not counted' : 'no leader' };
  if (changes === 0) return { ...cell, text: 'no change' };
  return changes === 1 ? cell : { ...cell, note: `The first of ${changes} changes` };
}

export function medianCellOf(cells: readonly ComparisonCell[]): ComparisonCell {
  const all = cells.toSorted((a, b) => (a.amount ?? 0) - (b.amount ?? 0));
  return { ...(all[all.length >> 1] as ComparisonCell), all };
}

const failures: readonly (readonly [keyof ProtocolMeasurements['held'], string])[] = [
  ['invariants', 'An invariant is violated'],
  ['linearizable', 'No order explains the answers: they are not linearizable'],
  ['judged', 'The answers are not shown to be linearizable'],
  ['answered', 'A command has no answer'],
  ['equal', 'The replicas end with different states'],
];

const onlyByLuck = `Linearizable only because this script reads nothing, and writes each key once. Try “${lastCarFault.title}”`;

function describeBuyer({ hasCar, waitedTicks }: CarBuyerResult, place: number): string {
  const buyer = `The buyer on the ${place === 0 ? 'smaller' : 'larger'} side`;
  if (waitedTicks === null) return `${buyer} got no answer`;
  return `${buyer} ${hasCar ? 'got the car' : 'was refused'} after ${seconds(waitedTicks)}`;
}

const rows: readonly Row[] = [
  {
    title: 'What held',
    about: 'invariants; linearizable answers to all commands; equal states at the end',
    cell(median, runs) {
      const failed = runs.find(({ held }) => Object.values(held).includes(false));
      const run = failed ?? median;
      const parts = failures.flatMap(([name, text]) => (run.held[name] ? [] : text));
      parts.push(...run.buyers.map(describeBuyer));
      const { isUnordered } = protocolNamed(run.script.protocol as ProtocolName);
      if (isUnordered && !failed) parts.push(onlyByLuck);
      const shown = figure(run, failed ? 'Not all' : 'All, in every run', 'held');
      return { ...shown, parts, tone: failed ? 'fail' : 'ok' };
    },
  },
  {
    title: 'Longest stop',
    about: 'the longest time in which no new command is executed: the median, then each run',
    cell: (_, runs) => medianCellOf(runs.map(stopOf)),
  },
  {
    title: 'All stops',
    about: 'all times of more than 1.5 s without a new command, added up',
    cell(run) {
      const amount = run.stops.reduce((sum, { ticks }) => sum + ticks, 0);
      const parts = [run.stops.length === 1 ? '1 stop' : `${run.stops.length} stops`];
      return { ...figure(run, seconds(amount), 'stops'), amount, parts };
    },
  },
  {
    title: 'Commands during the fault',
    about: 'executed while it lasts: the median, then each run',
    cell: (_, runs) => medianCellOf(runs.map(meanwhileOf)),
  },
  {
    title: 'Leader',
    about: 'before the fault, and after the longest stop',
    cell(run) {
      const names = run.leaders.map(({ machine }) =>
        machine < 0 ? 'nobody' : endpointNameIn(run.script, machine),
      );
      const text = run.takesTurns ? 'all in turn' : [...new Set(names)].join(', then ');
      return figure(run, text, 'leaders');
    },
  },
  {
    title: 'Messages for a leader’s change',
    about:
      'from giving up a leader until working with a new one, and what is run again; without writes and heartbeats: the median, then each run',
    cell: (_, runs) => medianCellOf(runs.map(leaderChangeOf)),
  },
  {
    title: 'Messages for a command in a stream',
    about:
      'before the fault: one reaches the leader after each round trip, and some may share a batch; without heartbeats',
    cell: (run) => messages(run, 'streamed'),
  },
  {
    title: 'Messages for a single command',
    about: 'before the fault: no other command follows it',
    cell: (run) => messages(run, 'alone'),
  },
  {
    title: 'Delays for that command',
    about: 'from its arrival until the first replica executes it',
    cell: (run) => ({
      ...figure(run, delays(run.alone.firstTicks), 'delays'),
      amount: run.alone.firstTicks,
      parts: [`All replicas: ${delays(run.alone.allTicks)}`],
    }),
  },
];

export const comparisonRowTitles: readonly Pick<Row, 'title' | 'about'>[] = rows;

/** The cells of one protocol, row by row. */
export function comparisonColumnOf(runs: readonly ProtocolMeasurements[]): ComparisonCell[] {
  const sorted = runs.toSorted((a, b) => a.stop.ticks - b.stop.ticks);
  return rows.map((row) => row.cell(sorted[sorted.length >> 1] as ProtocolMeasurements, sorted));
}
