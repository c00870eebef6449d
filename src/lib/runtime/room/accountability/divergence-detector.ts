/**
 * Detects forks. It compares this tab's replica with each other replica by a digest of the whole executed history, so a
 * difference never disappears. A peer's claim is no proof. So on a mismatch, it searches for the first slot that
 * differs, and asks both replicas for the votes that decided that slot.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ExecutedSlot } from '#protocols/shared/contract/protocol.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';

/** How many executed slots to remember (1 MB). That covers 15 minutes in a room, or seconds in a benchmark. */
export const rememberedOwnSlotsMax = 4_096;

/** The most slots in one answer, which then takes 10 KB. */
export const slotsPerAnswerMax = 64;

/** What a replica says it has executed: every slot up to `n`. */
export type ProgressClaim = Pick<ExecutedSlot, 'n' | 'history'>;

/**
 * Backoff: how many of a replica's claims to ignore before asking it again. It starts low, because the proof of a fork
 * may still be in flight, and then doubles, so that a Byzantine replica causes little work.
 */
const claimsMin = 2;
const claimsMax = 32;

export type DigestQuestion =
  /** Asks `replica` what it executed in the {@link slotsPerAnswerMax} slots from `first`; only the newest `count`. */
  | {
      readonly about: 'slots';
      readonly replica: ReplicaId;
      readonly first: number;
      readonly count: number;
    }
  /** Asks for the votes that decided `slot`, on which `replica` and this tab's replica disagree. Both must answer. */
  | {
      readonly about: 'votes';
      readonly replica: ReplicaId;
      readonly slot: number;
      /** How many times we have asked this replica for votes, including this time. */
      readonly times: number;
    };

interface SlotSearch {
  /** The backoff: how many of the replica's progress claims to ignore before asking it again. */
  readonly pause: number;
  /** How many progress claims the replica has sent since we last asked it. */
  claims: number;
  /** The first slot that our unanswered request asks for; `null` if no request is pending. */
  first: number | null;
  /** Whether the open question asks only for the newest slot. */
  isProbe: boolean;
  /** The earliest differing slot found so far. The search may still find an earlier one. */
  suspect: number | null;
}

const newSlotSearch = (pause: number): SlotSearch => ({
  pause,
  claims: 0,
  first: null,
  isProbe: false,
  suspect: null,
});

export class DivergenceDetector {
  /** Slots of this tab's replica, in order. */
  readonly #own = new BoundedMap<number, ExecutedSlot>(rememberedOwnSlotsMax);
  /** The highest slot number in `#own`. */
  #last = 0;
  /** By other replica: its first claim about slots that this tab's replica has not executed yet. */
  readonly #waiting = new Map<ReplicaId, ProgressClaim>();
  readonly #searches = new Map<ReplicaId, SlotSearch>();
  readonly #claimants = new Set<ReplicaId>();
  /** For each replica, how many requests for votes its progress claims have caused. */
  readonly #asked = new Map<ReplicaId, number>();

  /** Records slots that this tab's replica has executed. Returns the questions to send. */
  executed(slots: readonly ExecutedSlot[]): readonly DigestQuestion[] {
    const questions: DigestQuestion[] = [];
    for (const slot of slots) {
      const { n, digest } = slot;
      // Our replica skipped ahead by a snapshot, which could hide a fork. So compare our last slots with the others'.
      if (digest === null && n > this.#last && this.#last > 0) questions.push(...this.#askAll());
      if (digest === null && this.#own.has(n)) continue;
      this.#own.set(n, slot);
      this.#last = Math.max(this.#last, n);
    }
    for (const [replica, claim] of this.#waiting) {
      if (claim.n > this.#last) continue;
      this.#waiting.delete(replica);
      questions.push(...this.#checkClaim(replica, claim));
    }
    return questions;
  }

  /** Compares the history that another replica claims to have executed with ours. Returns the questions to send. */
  compare(from: ReplicaId, claim: ProgressClaim): readonly DigestQuestion[] {
    this.#claimants.add(from);
    const search = this.#searches.get(from);
    if (search) search.claims++;
    if (claim.n <= this.#last) return this.#checkClaim(from, claim);
    if (!this.#waiting.has(from)) this.#waiting.set(from, claim);
    return [];
  }

  /** What this tab's replica executed as slot `n`; `null` if that is not known. */
  at(n: number): ExecutedSlot | null {
    return this.#own.get(n) ?? null;
  }

  /** Answers a peer's question: the newest `count` (at least 1) of our executed slots in the window from `first`. */
  from(first: number, count = slotsPerAnswerMax): readonly ExecutedSlot[] {
    const slots: ExecutedSlot[] = [];
    for (let n = first; n < first + slotsPerAnswerMax; n++) {
      const slot = this.#own.get(n);
      if (slot) slots.push(slot);
    }
    return slots.slice(-count);
  }

  /** Compares the slots that `from` sent with ours, and returns follow-up questions. Ignores unrequested answers. */
  onAnswer(from: ReplicaId, slots: readonly ExecutedSlot[]): readonly DigestQuestion[] {
    const search = this.#searches.get(from);
    const first = search?.first;
    if (!search || first === null || first === undefined) return [];
    search.first = null;
    if (search.isProbe) {
      const agrees = slots.every(({ n, history }) => this.#own.get(n)?.history === history);
      return agrees ? [] : this.#ask(from, first, search);
    }
    const shared = slots
      .filter(({ n }) => n >= first && n < first + slotsPerAnswerMax)
      .sort((a, b) => a.n - b.n)
      .flatMap((theirs) => {
        const own = this.#own.get(theirs.n);
        return own ? [{ own, theirs }] : [];
      });
    const [lowest] = shared;
    const differing = shared.find(
      ({ own, theirs }) =>
        own.digest !== null && theirs.digest !== null && own.digest !== theirs.digest,
    );
    search.suspect = differing?.theirs.n ?? search.suspect;
    const divergesEarlier =
      lowest !== undefined &&
      lowest !== differing &&
      lowest.own.history !== lowest.theirs.history &&
      this.#own.has(lowest.own.n - 1);
    if (divergesEarlier) return this.#ask(from, lowest.own.n - slotsPerAnswerMax, search);
    const { suspect: slot } = search;
    if (slot === null) return [];
    const times = (this.#asked.get(from) ?? 0) + 1;
    this.#asked.set(from, times);
    return [{ about: 'votes', replica: from, slot, times }];
  }

  /** Compares a claim with the local history. This tab's replica must already have executed slot `n`. */
  #checkClaim(from: ReplicaId, { n, history }: ProgressClaim): readonly DigestQuestion[] {
    const own = this.#own.get(n);
    if (!own || own.history === history) return [];
    const last = this.#searches.get(from);
    if (last && last.claims < last.pause) return [];
    const pause = last ? Math.min(2 * last.pause, claimsMax) : claimsMin;
    return this.#ask(from, n - slotsPerAnswerMax + 1, newSlotSearch(pause));
  }

  /**
   * Probes each replica for one slot, which shows whether the histories differ. The probe is small because this tab has
   * just caught up, and may have little bandwidth.
   */
  #askAll(): DigestQuestion[] {
    const first = this.#last - slotsPerAnswerMax + 1;
    return [...this.#claimants].flatMap((replica) =>
      this.#ask(replica, first, newSlotSearch(claimsMin), 1),
    );
  }

  #ask(
    replica: ReplicaId,
    from: number,
    search: SlotSearch,
    count = slotsPerAnswerMax,
  ): DigestQuestion[] {
    const first = Math.max(1, from);
    search.first = first;
    search.isProbe = count < slotsPerAnswerMax;
    this.#searches.set(replica, search);
    return [{ about: 'slots', replica, first, count }];
  }
}
