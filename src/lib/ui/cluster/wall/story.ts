/** For a wall: what a liar has sent to whom, and the marks on its time line. */
import { shortList } from '#ui/base/kit/words/names.ts';
import { isLeaderOf } from '#ui/cluster/model/backed.ts';
import { isLeading, type SeatView } from '#ui/cluster/model/seat.ts';
import { proposalText } from '#ui/cluster/model/story/proposals.ts';
import { screenOf } from '#ui/cluster/protocols/registry.ts';
import type { HeardText } from '#ui/cluster/protocols/wall-table.ts';
import { logRows } from '#ui/cluster/stage/log/logs.ts';
import type { Moment, StagePicture } from '#ui/cluster/time/run.ts';
import { partitionOf } from './layout.ts';
import { wallStateOf } from './words.ts';

/** `Ana told Ben and Cleo “soup”, and told Dan “tea”.` Empty unless `heard` has two different texts. */
export function toldSentence(liar: SeatView, heard: readonly HeardText[]): string {
  const texts = [...new Set(heard.map(({ text }) => text))].slice(0, 2);
  if (texts.length < 2) return '';
  const deeds = texts.map((text) => {
    const names = heard.flatMap((one) => (one.text === text ? one.name : []));
    return `told ${shortList(names)} “${text}”`;
  });
  return `${liar.name} ${deeds.join(', and ')}.`;
}

const rowsSearched = 8;

/** Without evidence, the logs of honest followers still show that their leader gave them different entries. */
function lieInLogs(seats: readonly SeatView[]): string {
  const liars = seats.filter(({ liar }) => liar);
  const rows = liars.length > 0 ? logRows(seats, rowsSearched) : [];
  const sentences = liars.flatMap((liar) =>
    rows.map(({ cells }) => {
      const heard = cells.flatMap((cell, i) => {
        const seat = seats[i];
        if (cell.kind !== 'entry' || !seat?.summary || seat.liar) return [];
        const { term, batch } = cell.entry;
        if (seat.summary.leader !== liar.id || seat.summary.term !== term || !batch.command)
          return [];
        return { name: seat.name, text: proposalText(batch) };
      });
      return toldSentence(liar, heard);
    }),
  );
  return sentences.findLast(Boolean) ?? '';
}

/** A cache: every drawing reads all pictures again. */
function remembered<T>(read: (picture: StagePicture) => T): (picture: StagePicture) => T {
  const known = new WeakMap<StagePicture, T>();
  return (picture) => {
    const value = known.get(picture) ?? read(picture);
    known.set(picture, value);
    return value;
  };
}

const lieIn = remembered(({ seats }) => lieInLogs(seats));

/**
 * Who told what to whom; empty if nobody is known to lie. It stays as long as the liar is marked.
 *
 * @param earlier the moments of this epoch up to `picture`
 */
export function lieSentence(
  { seats, convictions }: Pick<StagePicture, 'seats' | 'convictions'>,
  earlier: readonly Moment[],
): string {
  if (!seats.some(({ liar }) => liar)) return '';
  const proved = convictions.find(({ story }) => story !== '')?.story;
  if (proved) return proved;
  const seen = earlier.findLast(({ picture }) => lieIn(picture) !== '');
  return lieInLogs(seats) || (seen ? lieIn(seen.picture) : '');
}

/** What is worth a mark on the time line when it begins. */
const newsIn = remembered(({ seats, header }): readonly string[] => {
  const screen = screenOf(header.protocol);
  const news = seats.flatMap((seat) => {
    const { text, tone } = wallStateOf(seat, seats, screen);
    if (tone === 'fail' || seat.condition === 'crashed' || seat.condition === 'paused') {
      return `${seat.name} ${text}`;
    }
    const leads = screen.terms.stillLeads && isLeading(seat) && isLeaderOf(seats, seat);
    return leads ? `${seat.name} leads` : [];
  });
  return partitionOf(seats).length > 1 ? ['Links cut', ...news] : news;
});

export interface WallMark {
  readonly at: number;
  readonly text: string;
}

/** Oldest first. */
export const wallMarksOf = (moments: readonly Moment[]): readonly WallMark[] =>
  moments.flatMap(({ at, picture }, i) => {
    const before = moments[i - 1];
    const known = before ? newsIn(before.picture) : [];
    const text = newsIn(picture).find((one) => !known.includes(one));
    return text ? { at, text } : [];
  });
