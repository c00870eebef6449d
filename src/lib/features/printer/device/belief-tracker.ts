/** Who believes that it holds the lock, by its own report, and by the true clock of the printer's tab. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { printingLimits, type PrinterStatusBoard } from './messages.ts';

/** A locked phone still believes, but says nothing. After this many ms of silence, its tab counts as closed. */
const silentMsMax = 60_000;

interface Span {
  readonly from: number;
  /** It lies ahead while the belief lasts. */
  to: number;
}

export class LockBeliefTracker {
  /** In the order of their first belief, so that no bar changes its place. */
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

  /** The bars that end last. It forgets those that have left the board. */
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
