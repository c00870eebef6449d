/** Logs each commit once, when enough replicas have executed it. A busy replica shows only some of its steps. */
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { describeCommand } from '#protocols/shared/contract/service/command-text.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import {
  isCorroborated,
  highestCorroboratedNumber,
  type ClaimSource,
} from '#runtime/membership/corroboration.ts';
import { markCommandVerbatim } from '../untrusted/mark-verbatim.ts';
import type { ConsistentCut } from '#runtime/cluster/causal-order.ts';
import type { StepBatch } from '#runtime/cluster/cluster-events.ts';
import type { EventLog } from './event-log.ts';

/** Up to this many new commits get a line each. If there are more, or some are missing, one line counts them. */
const commitsListedMax = 3;
/** How long a line that counts commits is replaced by one with a higher count, in ms. */
const burstMs = 3_000;
/** How long the line for a commit waits for enough seats to report the same command, in ms. */
const commandMsMax = 1_000;
/** The most unconfirmed entries kept for one seat, so that a liar cannot exhaust the memory. */
const appliedMax = 16;

/** One replica's report that it executed an entry. */
interface Applied extends ClaimSource {
  /** The executed command; `null` for a no-op, such as a new leader's first entry. */
  readonly command: Command | null;
  readonly from: ReplicaId;
  readonly at: number;
}

interface Seat extends ClaimSource {
  /** The highest index that this seat reports as committed. */
  readonly upTo: number;
  /** The entries that this seat has executed and that the event log does not list yet, by log index. */
  readonly applied: Map<number, Applied>;
}

export class CommitLogger {
  /** The highest index that was logged as committed. */
  loggedUpTo = 0;
  readonly #eventLog: EventLog;
  readonly #claimSource: (id: ReplicaId) => ClaimSource;
  readonly #seats = new Map<ReplicaId, Seat>();
  /** The latest line that counts many commits: its id, the first index that it covers, and when it was added. */
  #burst = { id: 0, first: 0, since: -Infinity };
  #waitsSince: number | null = null;

  constructor(eventLog: EventLog, claimSource: (id: ReplicaId) => ClaimSource) {
    this.#eventLog = eventLog;
    this.#claimSource = claimSource;
  }

  addCut({ updates, steps }: ConsistentCut, terms: Terms): void {
    for (const { from, event } of steps) {
      for (const effect of event.effects) {
        if (effect.type !== 'apply' || effect.index <= this.loggedUpTo) continue;
        const { applied, confirmationsNeeded } = this.#reach(from, effect.index);
        if (applied.size >= appliedMax) continue;
        applied.set(effect.index, {
          command: effect.command,
          from,
          at: event.at,
          confirmationsNeeded,
        });
      }
    }
    for (const { update } of updates)
      if (update.type === 'steps') this.#reach(update.from, executedUpTo(update.batch, terms));
    const seats = [...this.#seats.values()];
    const upTo = highestCorroboratedNumber(seats, (seat) => seat.upTo) ?? 0;
    if (upTo <= this.loggedUpTo || !this.#logCommits(upTo, terms)) return;
    this.loggedUpTo = upTo;
    this.#waitsSince = null;
    for (const { applied } of seats) {
      for (const index of applied.keys()) if (index <= upTo) applied.delete(index);
    }
  }

  forget(id: ReplicaId): void {
    this.#seats.delete(id);
  }

  #reach(id: ReplicaId, index: number): Seat {
    const { upTo = 0, applied = new Map<number, Applied>() } = this.#seats.get(id) ?? {};
    const seat = { ...this.#claimSource(id), upTo: Math.max(upTo, index), applied };
    this.#seats.set(id, seat);
    return seat;
  }

  /** Logs the commits up to `upTo`. Returns `false` if it must still wait for their commands to be confirmed. */
  #logCommits(upTo: number, terms: Terms): boolean {
    const first = this.loggedUpTo + 1;
    const now = this.#eventLog.now();
    const many = (from: number): string => terms.executedText(upTo - from + 1, upTo);
    const burst = this.#burst;
    const isInBurst = now - burst.since < burstMs;
    const id = isInBurst ? this.#eventLog.replaceNewest(burst.id, many(burst.first)) : null;
    if (id !== null) {
      this.#burst = { ...burst, id };
      return true;
    }
    const count = upTo - first + 1;
    const length = count > commitsListedMax ? 0 : count;
    const claims = Array.from({ length }, (_, i) => this.#claimsOn(first + i));
    const entries = claims.flatMap((all) => confirming(all) ?? []);
    if (entries.length === count) {
      for (const [i, { command, from, at }] of entries.entries()) {
        if (command) markCommandVerbatim(command);
        const text = command && terms.executedOneText(first + i, describeCommand(command));
        if (text) this.#eventLog.add(text, 'commit', [from], at);
      }
      return true;
    }
    this.#waitsSince ??= now;
    const mayCome = length > 0 && claims.every((all) => all.length > 0);
    if (mayCome && now - this.#waitsSince < commandMsMax) return false;
    this.#burst = { id: this.#eventLog.add(many(first), 'commit', []), first, since: now };
    return true;
  }

  /** The seats' reports of executing `index`, earliest first. */
  #claimsOn(index: number): readonly Applied[] {
    const claims = [...this.#seats.values()].flatMap(({ applied }) => applied.get(index) ?? []);
    return claims.sort((one, other) => one.at - other.at);
  }
}

/** The index of the last command that a replica has executed, also if its batch has only a sample of its steps. */
function executedUpTo({ summary, digests = [] }: StepBatch, { countsCommands }: Terms): number {
  if (countsCommands) return summary?.commitIndex ?? 0;
  return digests.findLast(([kind]) => kind === 'command')?.[1] ?? 0;
}

/** The first claim that brings enough seats into agreement on one command; `undefined` if there is none. */
function confirming(claims: readonly Applied[]): Applied | undefined {
  const alike = new Map<string, readonly Applied[]>();
  return claims.find((claim) => {
    const key = JSON.stringify(claim.command);
    const supporters = [...(alike.get(key) ?? []), claim];
    alike.set(key, supporters);
    return isCorroborated(supporters);
  });
}
