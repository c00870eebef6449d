/** The table of a randomized protocol: what each replica wanted, the coins that it saw, and what it decided. */
import type { InstanceSpec } from '#protocols/shared/contract/instances.ts';
import type { SceneCell } from '#runtime/hall/cluster-scene.ts';
import type { ObservedCluster, ReportedReplica } from '../lesson.ts';
import type { LessonProtocolEventName } from '../messages.ts';
import { markedCell, textCell, valueCell, type SeatRow } from './step-picture.ts';

const coinRowsMax = 3;

export interface CoinRowsOptions {
  readonly values: InstanceSpec['values'];
  /** The protocol event that carries a coin's value and the number of its phase or round. */
  readonly event: 'flipped' | 'coinOpened';
  /** The cell to show for a coin that a replica has not seen. */
  readonly unseen: SceneCell;
}

/** Table rows with each replica's input, newest coins and decision in the first instance, over this cluster's steps. */
export function coinRows(
  { all, historyOf }: ObservedCluster,
  { values, event, unseen }: CoinRowsOptions,
): readonly SeatRow[] {
  const events = new Map(
    all.map((one) => [one, historyOf(one).flatMap(({ replica }) => replica.notes)]),
  );
  const eventsOf = (one: ReportedReplica, name: LessonProtocolEventName) =>
    events.get(one)?.filter(({ note }) => note === name) ?? [];
  const cellOf = (bit: 0 | 1 | undefined): SceneCell | null =>
    bit === undefined ? null : valueCell(values[bit]);

  // The round that the cluster has reached: the second highest that is reported, since one report may be false.
  const [, reached = 0] = [...events.values()]
    .map((own) => Math.max(0, ...own.map(({ number }) => number)))
    .sort((a, b) => b - a);
  const rounds = [
    ...new Set(all.flatMap((one) => eventsOf(one, event).map(({ number }) => number))),
  ]
    .filter((round) => round <= reached)
    .sort((a, b) => a - b)
    .slice(-coinRowsMax);
  return [
    { label: 'wish', cellOf: (one) => cellOf(eventsOf(one, 'inputTaken')[0]?.bit) },
    ...(rounds.length > 0 ? rounds : [1]).map((round): SeatRow => ({
      label: `coin ${round}`,
      cellOf: (one) =>
        cellOf(eventsOf(one, event).find(({ number }) => number === round)?.bit) ?? unseen,
    })),
    {
      label: 'decided',
      cellOf: ({ decisions: [value] }) =>
        value ? markedCell(valueCell(value, 'done')) : textCell('nothing', 'missing'),
    },
  ];
}
