/** For a wall: what a liar has sent to whom, and the marks on its time line. */
import {
  describeEquivocation,
  groupVersions,
  wordsForBatch,
} from '#ui/cluster/lies/told/lie-versions.ts';
import { isConfirmedLeader } from '#ui/cluster/model/confirmed-state.ts';
import { isLeading, type SeatView } from '#runtime/cluster/seat-view.ts';
import { seatNamesOf } from '#ui/cluster/model/seat-text.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import { logRows } from '#ui/cluster/stage/log/log-rows.ts';
import type { HistoryMoment, StagePicture } from '#ui/cluster/time/stage-history.ts';
import { partitionSidesOf } from '#ui/cluster/model/partition.ts';
import { wallSeatStatusOf } from './wall-text.ts';

const rowsSearched = 8;

/** Describes a leader's equivocation by comparing its honest followers' logs. This needs no signed evidence. */
function lieInLogs(seats: readonly SeatView[]): string {
  const liars = seats.filter(({ liar }) => liar);
  const rows = liars.length > 0 ? logRows(seats, rowsSearched) : [];
  const sentences = liars.flatMap((liar) =>
    rows.map(({ cells }) => {
      const told = cells.flatMap((cell, i) => {
        const seat = seats[i];
        if (cell.kind !== 'entry' || !seat?.summary || seat.liar) return [];
        const { term, batch } = cell.entry;
        if (seat.summary.leader !== liar.id || seat.summary.term !== term || !batch.command)
          return [];
        return { ...wordsForBatch(batch), to: [seat.id] };
      });
      return describeEquivocation(liar.id, groupVersions(told), seatNamesOf(seats));
    }),
  );
  return sentences.findLast(Boolean) ?? '';
}

/** Caches a function's result for each picture, because every render reads all pictures again. */
function memoized<T>(read: (picture: StagePicture) => T): (picture: StagePicture) => T {
  const known = new WeakMap<StagePicture, T>();
  return (picture) => {
    const value = known.get(picture) ?? read(picture);
    known.set(picture, value);
    return value;
  };
}

const lieIn = memoized(({ seats }) => lieInLogs(seats));

/**
 * Says what a liar told to whom, for as long as it is marked as a liar. Empty if no lie is known.
 * @param earlier the moments of this epoch up to the given picture
 */
export function describeKnownLie(
  { seats, convictions }: Pick<StagePicture, 'seats' | 'convictions'>,
  earlier: readonly HistoryMoment[],
): string {
  if (!seats.some(({ liar }) => liar)) return '';
  const proved = convictions.find(({ story }) => story !== '')?.story;
  if (proved) return proved;
  const seen = earlier.findLast(({ picture }) => lieIn(picture) !== '');
  return lieInLogs(seats) || (seen ? lieIn(seen.picture) : '');
}

/** The notable conditions in a picture. Each gets a mark on the timeline when it first appears. */
const markTextsIn = memoized(({ seats, header }): readonly string[] => {
  const screen = protocolUiOf(header.protocol);
  const texts = seats.flatMap((seat) => {
    const { text, tone } = wallSeatStatusOf(seat, seats, screen);
    if (tone === 'fail' || seat.condition === 'crashed' || seat.condition === 'paused') {
      return `${seat.name} ${text}`;
    }
    const leads = screen.terms.staleLeaderText && isLeading(seat) && isConfirmedLeader(seats, seat);
    return leads ? `${seat.name} leads` : [];
  });
  return partitionSidesOf(seats).length > 1 ? ['Links cut', ...texts] : texts;
});

export interface WallTimelineMark {
  readonly at: number;
  readonly text: string;
}

/** One mark for each moment at which a new notable condition appears, oldest first. */
export const wallTimelineMarksOf = (
  moments: readonly HistoryMoment[],
): readonly WallTimelineMark[] =>
  moments.flatMap(({ at, picture }, i) => {
    const before = moments[i - 1];
    const known = before ? markTextsIn(before.picture) : [];
    const text = markTextsIn(picture).find((one) => !known.includes(one));
    return text ? { at, text } : [];
  });
