/** Tracks when each client believed that it held the lock, from its reports, timed by the printer's true clock. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { printingLimits, type PrinterStatusBoard } from './messages.ts';

/**
 * A client's belief that it holds the lock expires after this many ms without a report. The timeout is long, because a
 * sleeping phone sends nothing but still believes it.
 */
const silentMsMax = 60_000;

interface Span {
  readonly from: number;
  /** The end of the span. It is in the future while the belief lasts. */
  to: number;
}

export class LockBeliefTracker {
  /** The periods in which each member believed that it held the lock. Insertion order keeps the chart's rows stable. */
  readonly #spans = new Map<MemberId, readonly Span[]>();

  record(member: MemberId, believes: boolean, now: number): void {
    const spans = this.#spans.get(member) ?? [];
    const last = spans.at(-1);
    const to = believes ? now + silentMsMax : now;
    if (last && last.to > now) last.to = to;
    else if (believes) {
      this.#spans.set(member, [...spans, { from: now, to }].slice(-printingLimits.spansMax));
    }
  }

  /** Returns the chart rows of the latest members to believe that they held the lock. Drops rows too old to show. */
  at(now: number): PrinterStatusBoard['beliefs'] {
    const { barMs, believersMax } = printingLimits;
    const endOf = (member: MemberId): number => this.#spans.get(member)?.at(-1)?.to ?? 0;
    const ago = (time: number): number => Math.round(Math.min(barMs, Math.max(0, now - time)));
    for (const member of this.#spans.keys()) {
      if (ago(endOf(member)) === barMs) this.#spans.delete(member);
    }
    const shown = [...this.#spans.keys()]
      .sort((a, b) => endOf(b) - endOf(a))
      .slice(0, believersMax);
    return [...this.#spans]
      .filter(([member]) => shown.includes(member))
      .map(([member, spans]) => ({
        member,
        spans: spans.map(({ from, to }) => [ago(from), ago(to)] as const),
      }));
  }
}
