/** How many tolerated faults are left, given the declared faults and the replicas that are not reachable. */
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import type { FaultBudgetView } from './evidence/forensics.ts';
import { type SeatView, isVotingNow, isAwaitingFirstReport } from '#runtime/cluster/seat-view.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';

export interface FaultBudgetUsage {
  /** How many replicas may fail in any way while the rest can still decide. */
  readonly tolerated: number;
  /** One item per faulty replica: `declared` if it reports that it lies or lost its state, `away` if it is not voting. */
  readonly spent: readonly ('declared' | 'away')[];
  /** More faults than the protocol tolerates: some of its guarantees no longer hold. */
  readonly isPast: boolean;
  readonly text: string;
}

/**
 * What further replicas may do: `fail` or `fail or lie`. A former liar votes again, but a protocol counts the liars of the
 * whole epoch. So after a lie, there may be room for a crash and none for another liar.
 */
export const spareFaultVerb = (seats: readonly SeatView[], { faultVerb }: Terms): string =>
  seats.some(({ hasLied, liar }) => hasLied && liar !== 'declared') ? 'fail' : faultVerb;

export function faultBudgetUsageOf(
  budget: FaultBudgetView,
  seats: readonly SeatView[],
  title: string,
): FaultBudgetUsage {
  const { crashes, declared } = budget;
  const declaredIds = declared.map(({ id }) => id);
  const away = seats.filter(
    (seat) =>
      seat.membership === 'voter' &&
      !isVotingNow(seat) &&
      !isAwaitingFirstReport(seat) &&
      !declaredIds.includes(seat.id),
  );
  // A former liar votes again, so it leaves room for a crash. It still counts against the tolerated liars.
  const formerLiars = seats.filter(({ id, hasLied }) => hasLied && !declaredIds.includes(id));
  const who = [
    ...declared.map(({ name, what }) => `${name} ${what}`),
    ...formerLiars.map(({ name }) => `${name} lied earlier`),
    ...away.map(
      ({ name, summary }) =>
        `${name} ${summary?.assumptionBroken ? 'has stopped voting' : 'is away'}`,
    ),
  ];
  const spent = [...declared.map(() => 'declared' as const), ...away.map(() => 'away' as const)];
  const none = seats.some(isAwaitingFirstReport) ? 'No fault is known yet' : 'Nobody is faulty now';
  const faults = who.length === 0 ? none : formatShortList(who, 4);
  const past = exceededText(budget, { away: away.length, formerLiars: formerLiars.length }, title);
  const text = `${toleratedText(budget)}. ${faults}${past}.`;
  return { tolerated: crashes, spent, isPast: past !== '', text };
}

/** Says how many faults are tolerated. It gives separate numbers for crashes and lies only if they differ. */
function toleratedText({ f, crashes }: FaultBudgetView): string {
  if (f === crashes) return `${f} may fail or lie (f = ${f})`;
  return `${crashes} may crash, ${f === 0 ? 'none' : f} may lie`;
}

/** Says which guarantee is lost when there are too many faults; empty otherwise. Only liars can break safety. */
function exceededText(
  { f, crashes, declared }: FaultBudgetView,
  { away, formerLiars }: { readonly away: number; readonly formerLiars: number },
  title: string,
): string {
  if (declared.length + formerLiars > f)
    return `. More than ${title} tolerates: errors are now possible`;
  if (declared.length + away <= crashes) return '';
  const stands = away > crashes ? 'stands' : 'may stand';
  return `. More than ${title} tolerates: it ${stands} still until somebody is back, and loses nothing`;
}

/** How many replicas are reachable and declare that they lie. They count against f although they seem healthy. */
export const countActiveLiars = (
  { declared }: FaultBudgetView,
  seats: readonly SeatView[],
): number =>
  seats.filter((seat) => isVotingNow(seat) && declared.some(({ id }) => id === seat.id)).length;
