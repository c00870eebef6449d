/** Zab's table for the wall: each replica's progress through a leader change. */
import type { ZabDetail } from '#protocols/zab/summary.ts';
import { eraColour } from '#ui/base/kit/graphics/colours.ts';
import { isSeatAlive } from '#runtime/cluster/seat-view.ts';
import {
  wallTextCell,
  type WallCell,
  type WallTableBuilder,
} from '#ui/cluster/protocols/wall-table.ts';

const phaseLabels: Readonly<Record<ZabDetail['phase'], string>> = {
  election: 'elects',
  discovery: 'compares logs',
  synchronisation: 'copies the log',
  broadcast: 'is ready',
};

const epochCell = (epoch: number | undefined): WallCell | null =>
  epoch === undefined
    ? null
    : { text: `epoch ${epoch}`, state: 'done', colour: eraColour(epoch, 1) };

export const buildWallTable: WallTableBuilder = ({ seats }) => {
  const details = seats.map((seat) =>
    isSeatAlive(seat) ? (seat.summary?.detail as ZabDetail | undefined) : undefined,
  );
  if (details.every((one) => !one || one.phase === 'broadcast')) return null;
  const epochs = [
    { head: 'Promised', cells: seats.map(({ summary }) => epochCell(summary?.term)) },
    { head: 'Label of its log', cells: details.map((one) => epochCell(one?.label)) },
  ];
  const now = details.map((one) => (one ? wallTextCell(phaseLabels[one.phase]) : null));
  return {
    title: 'The way to a new leader',
    facts: [{ head: 'Now', cells: now }, ...epochs],
    note: 'They elect a leader, compare their logs, and copy the best one. Only then are they ready.',
  };
};
