/** Combines the link faults that all seats declare. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isLinkCut, isLinkDegraded, noLinkFault } from '#runtime/controls/link-fault.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';

/** A link with a fault. `a` comes before `b` in the roster. */
export interface FaultyLink {
  readonly a: ReplicaId;
  readonly b: ReplicaId;
  readonly cutAtoB: boolean;
  readonly cutBtoA: boolean;
  /** Whether the link delays, loses, duplicates or reorders messages. `false` if it is cut in both directions. */
  readonly disturbed: boolean;
}

/** Each faulty link once, in the order of the roster. A link is cut if either end cuts it. */
export function faultyLinksOf(seats: readonly SeatView[]): readonly FaultyLink[] {
  const marks: FaultyLink[] = [];
  const faultOf = (from: SeatView, to: SeatView) =>
    from.faults.find((fault) => fault.peer === to.id) ?? noLinkFault(to.id);
  seats.forEach((a, i) => {
    for (const b of seats.slice(i + 1)) {
      const ofA = faultOf(a, b);
      const ofB = faultOf(b, a);
      const cutAtoB = isLinkCut(ofA, 'out') || isLinkCut(ofB, 'in');
      const cutBtoA = isLinkCut(ofB, 'out') || isLinkCut(ofA, 'in');
      const disturbed = !(cutAtoB && cutBtoA) && (isLinkDegraded(ofA) || isLinkDegraded(ofB));
      if (cutAtoB || cutBtoA || disturbed) {
        marks.push({ a: a.id, b: b.id, cutAtoB, cutBtoA, disturbed });
      }
    }
  });
  return marks;
}

/** Lists the cut links: `Cut: Ana – Ben, Cleo → Dan`. `null` if no link is cut. */
export function describeCutLinks(
  marks: readonly FaultyLink[],
  nameOf: (id: ReplicaId) => string,
): string | null {
  const phrases = marks
    .filter((mark) => mark.cutAtoB || mark.cutBtoA)
    .map((mark) => {
      if (mark.cutAtoB && mark.cutBtoA) return `${nameOf(mark.a)} – ${nameOf(mark.b)}`;
      return mark.cutAtoB
        ? `${nameOf(mark.a)} → ${nameOf(mark.b)}`
        : `${nameOf(mark.b)} → ${nameOf(mark.a)}`;
    });
  return phrases.length === 0 ? null : `Cut: ${formatShortList(phrases, 4)}`;
}
