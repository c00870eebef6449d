/**
 * PBFT's table for the wall, for one slot. An honest replica's cells show its own report. A liar's cells show what an
 * honest replica received from it.
 */
import { detailOf, type SlotSummary } from '#protocols/pbft/summary.ts';
import { representativeSeatOf } from '#ui/cluster/model/confirmed-state.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import {
  wallBatchCell,
  wallTextCell,
  type WallTableBuilder,
} from '#ui/cluster/protocols/wall-table.ts';

const slotsOf = ({ summary }: SeatView) => (summary && detailOf(summary)?.slots) ?? [];

export const buildWallTable: WallTableBuilder = ({ seats }) => {
  const observer = representativeSeatOf(
    seats.filter((seat) => slotsOf(seat).length > 0 && !seat.liar),
  );
  const slots = observer ? slotsOf(observer) : [];
  const seen = slots.find(({ executed }) => !executed) ?? slots.at(-1);
  if (!observer?.summary || !seen) return null;
  const { voters } = observer.summary.configuration;
  const own = (seat: SeatView): SlotSummary | undefined =>
    seat.liar ? undefined : slotsOf(seat).find(({ n }) => n === seen.n);

  const vote = (seat: SeatView, phase: 'prepares' | 'commits') => {
    const place = voters.indexOf(seat.id);
    const slot = own(seat) ?? seen;
    const { counted, late, conflicting } = slot[phase];
    if (seat.liar && conflicting.includes(place)) return wallTextCell('another value', 'fault');
    // The proposal of the primary counts as its prepare.
    const isImplied =
      phase === 'prepares' && slot.prePrepared && slot.view % voters.length === place;
    const hasVoted = isImplied || counted.includes(place) || late.includes(place);
    return hasVoted && !slot.missing ? wallBatchCell(slot.batch, 'open') : null;
  };
  const prePrepareCell = (seat: SeatView) => {
    const slot = own(seat);
    return slot?.prePrepared && !slot.missing ? wallBatchCell(slot.batch, 'open') : null;
  };
  const executed = (seat: SeatView) => {
    const slot = own(seat);
    return slot?.executed ? wallBatchCell(slot.batch, 'done') : null;
  };
  const what = `Slot ${seen.n}`;
  return {
    title: seats.some(({ liar }) => liar) ? `${what}, as the honest ones see it` : what,
    facts: [
      { head: 'Was told', cells: seats.map(prePrepareCell) },
      { head: 'Prepare vote', cells: seats.map((seat) => vote(seat, 'prepares')) },
      { head: 'Commit vote', cells: seats.map((seat) => vote(seat, 'commits')) },
      { head: 'Committed', cells: seats.map(executed) },
    ],
    note: `Each step needs ${detailOf(observer.summary)?.quorum} equal votes.`,
  };
};
