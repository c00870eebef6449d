/** Which lines of the legend a picture needs. */
import { hasNoNews, isForked, isLeading, type SeatView } from '#runtime/cluster/seat-view.ts';
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { facesOf } from '#ui/cluster/model/faces.ts';
import { faultyLinksOf } from '#ui/cluster/model/link-faults.ts';
import { deviceFaults } from '#ui/cluster/model/seat-text.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import { cutOffIdsOf, ringSidesOf } from '../ring/sides.ts';

type ReplicaMark =
  | SeatView['condition']
  | NonNullable<SeatView['liar']>
  | 'copy'
  | 'pale'
  | 'fork'
  | 'leader'
  | 'candidate'
  | 'timer'
  | 'no news'
  | 'cut off'
  | 'device';
type LinkMark = 'cut' | 'one way' | 'disturbed' | 'partition' | 'compared';
type MessageMark = `letters ${string}` | `dot ${MessageSummary['shape']} ${boolean}`;

/** The id of a line of the legend. */
export type LegendMark = ReplicaMark | LinkMark | MessageMark | 'entries' | 'eras';

export interface LegendFilter {
  /** The lines to show; by default all. */
  readonly only?: ReadonlySet<LegendMark>;
}

/** The marks that the ring draws for `picture`. */
export function ringMarksOf(picture: StagePicture, { letters }: Terms): ReadonlySet<LegendMark> {
  const { header, seats, flights, lie } = picture;
  const sides = ringSidesOf(seats, header.partition);
  const links = sides.flatMap((side) => faultyLinksOf(side.seats));
  const faces = [...facesOf(seats).bySeat.values()];
  const marks: (LegendMark | false | null)[] = [
    faces.length > 0 && 'copy',
    faces.some(({ isBehind }) => isBehind) && 'pale',
    ...seats.flatMap(marksOfReplica),
    cutOffIdsOf(sides).size > 0 && 'cut off',
    sides.length > 1 && 'partition',
    links.some(({ cutAtoB, cutBtoA }) => cutAtoB && cutBtoA) && 'cut',
    links.some(({ cutAtoB, cutBtoA }) => cutAtoB !== cutBtoA) && 'one way',
    links.some(({ cutAtoB, cutBtoA }) => !cutAtoB && !cutBtoA) && 'disturbed',
    Boolean(lie?.isProven) && 'compared',
    ...flights.map(({ message: { name, shape, heavy } }): LegendMark => {
      const meaning = letters.find(({ messageType }) => messageType === name);
      // Only a request has another dot if it is heavy.
      return meaning
        ? `letters ${meaning.letters}`
        : `dot ${shape} ${heavy && shape === 'request'}`;
    }),
  ];
  return new Set(marks.filter((mark) => typeof mark === 'string'));
}

function marksOfReplica(seat: SeatView): (LegendMark | false | null)[] {
  const isRunning = seat.condition === 'running' && !hasNoNews(seat);
  return [
    seat.condition,
    seat.liar,
    isForked(seat) && 'fork',
    isLeading(seat) && 'leader',
    isRunning && seat.summary?.role === 'candidate' && 'candidate',
    isRunning && !seat.liar && Boolean(seat.timer) && 'timer',
    hasNoNews(seat) && 'no news',
    deviceFaults(seat).length > 0 && 'device',
  ];
}
