/**
 * A lease-based lock for client programs (LK1 to LK8, LK14, LK15 and LK19), like Kubernetes' leader election
 * (`client-go/tools/leaderelection`). Unlike in etcd, a waiting client expires the lease, not the cluster.
 */
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type {
  OverwriteCommand,
  StepContext,
  ProgramCommand,
  ProgramEffect,
  ProgramEvent,
} from '#protocols/shared/programs/program.ts';
import type { LockRules, LockObservation } from './rules.ts';
import {
  encodeHeldLock,
  isTooLongForCas,
  lockStateOf,
  lockTokenOf,
  lockTokenMax,
  shortForeignText,
  type HeldLock,
} from './lock-encoding.ts';
import type { TimeToLive } from './time-to-live.ts';

export interface LockConfig {
  readonly key: string;
  /** The id under which this program holds the lock: see `lockHolderIdOf`. */
  readonly holder: string;
  /** The current time to live. It changes only between epochs. */
  readonly ttl: () => TimeToLive;
  readonly rules: LockRules;
}

/** A key's value as a watch or a poll has reported it. The value may be stale (WT5). */
export interface KeyObservation {
  readonly type: 'observed';
  readonly key: string;
  readonly text: string | null;
}

interface Lease {
  readonly token: number;
  readonly from: Ticks;
  readonly until: Ticks;
}

/** An attempt to acquire or renew the lock. */
interface Claim {
  readonly held: HeldLock;
  readonly sentAt: Ticks;
}

interface NextCommand {
  readonly at: Ticks;
  readonly command: ProgramCommand | OverwriteCommand;
  readonly claims?: HeldLock;
}

type Effects = readonly ProgramEffect<never>[];

const timer = 'lock';

export class LeaseLock {
  /** Whether the program wants the lock. It sets this, and the next {@link step} takes or releases the lock. */
  isWanted = false;
  /** Whether to add a random delay (jitter) before trying to take the lock (LK8). */
  waitsAtRandom = false;
  /** Whether its last write was refused because the store had no room for the key (LK17). */
  lacksRoom = false;
  readonly #config: LockConfig;
  #observed: LockObservation | null = null;
  /** The highest token seen so far. It is kept here because a user may delete or overwrite the key. */
  #highest = 0;
  /** The last successful claim, until an answer shows a different value in the key. Its lease may have expired. */
  #own: (Claim & { readonly until: Ticks }) | null = null;
  /** The last unconfirmed attempt to take or renew the lock. Even after a refusal, a duplicate may still execute. */
  #claim: Claim | null = null;
  /** The lock's command that is in flight. There is at most one at a time (LK3). */
  #inFlight: { readonly id: number; readonly sentAt: Ticks; readonly isRead: boolean } | null =
    null;
  #sent = 0;
  /** Whether the cluster's last answer took longer than the interval between two renewals (LK15). */
  #isClusterSlow = false;
  /** When to read the key, to learn the unknown outcome of a command; `null` if no such read is needed. */
  #readsAt: Ticks | null = null;
  /** When the cluster last confirmed the key's value in an answer to one of this lock's commands. */
  #confirmedAt: Ticks = -Infinity;
  /** How many claims in a row were answered after their lease had ended. */
  #lateClaims = 0;
  /** The random backoff before taking the lock (LK8), and the observation for which it was drawn. */
  #draw: { readonly for: LockObservation; readonly endsAt: Ticks } | null = null;

  constructor(config: LockConfig) {
    this.#config = config;
  }

  /** The key's last observed value, and since when it is unchanged; `null` before the first observation. */
  get observed(): LockObservation | null {
    return this.#observed;
  }

  /** The lease held at `now`: its token, start and end by the local clock; `null` if none is held (LK4). */
  leaseAt(now: Ticks): Lease | null {
    const own = this.#own;
    if (!own || now >= own.until) return null;
    return { token: own.held.token, from: own.sentAt, until: own.until };
  }

  /** The token last acquired, until an answer shows that the lock has passed on. Printing also needs a valid lease. */
  get lastToken(): number | null {
    return this.#own?.held.token ?? null;
  }

  /** How long the key must stay unchanged before this waiter takes over; at most the full time to live (LK5, LK15). */
  get patience(): Ticks {
    const state = lockStateOf(this.#observed?.text ?? null);
    const { short, full } = this.#config.ttl();
    if (state.type === 'free') return 0;
    if (this.#isClusterSlow) return full;
    return state.type === 'held' ? Math.min(state.ttl, full) : short;
  }

  /**
   * Whether three claims in a row were confirmed only after their lease had expired (LK14). A sleep or an election can
   * delay one or two.
   */
  get isTooSlow(): boolean {
    return this.#own !== null && this.#lateClaims >= 3;
  }

  /** Handles an event of the program that owns this lock. The caller must then call {@link step}. */
  onEvent(event: ProgramEvent<unknown>, now: Ticks): void {
    const sent = this.#inFlight;
    if (event.type === 'answer' && event.id === sent?.id) {
      const { result } = event;
      this.#isClusterSlow = now - sent.sentAt > this.#config.ttl().short / 4;
      if (!sent.isRead) this.lacksRoom = !result.ok && result.error === 'state-full';
      this.#onAnswer(result, now);
    }
    if (event.type === 'epoch') this.#enterEpoch(event, now);
    if (event.type === 'slept') this.#countSleep(event.ticks);
  }

  /** Records a value from the watch. A holder ignores it, since it may be older than the answers to its commands. */
  onWatched(text: string | null, now: Ticks): void {
    if (!this.#own) this.#observe(text, now);
  }

  /** Sends the command that is due, or sets the timer for it. */
  step(moment: StepContext): Effects {
    if (!this.isWanted) {
      this.#draw = null;
      this.#lateClaims = 0;
      this.lacksRoom = false;
    }
    if (this.#inFlight !== null) return [];
    const next = this.#next(moment);
    if (!next) return [{ type: 'clearTimer', timer }];
    if (next.at > moment.now) return [{ type: 'setTimer', timer, ticks: next.at - moment.now }];
    // A resent claim keeps its first send time, because the lease counts from then (LK4).
    if (next.claims && !isSame(next.claims, this.#claim?.held)) {
      this.#claim = { held: next.claims, sentAt: moment.now };
    }
    // End the lease when the release is sent: others may take the lock long before its answer arrives (LK6).
    if (this.#own && !this.isWanted) this.#own = { ...this.#own, until: moment.now };
    this.#inFlight = { id: ++this.#sent, sentAt: moment.now, isRead: next.command.op === 'get' };
    return [{ type: 'send', id: this.#inFlight.id, command: next.command }];
  }

  /** Chooses the next command (read, take, renew or release) and when to send it; `null` if none is needed. */
  #next(moment: StepContext): NextCommand | null {
    const { key, holder, rules } = this.#config;
    const { short, full } = this.#config.ttl();
    const read = { op: 'get', key } as const;
    const own = this.#own;
    const observed = this.#observed;
    if (this.#readsAt !== null) return { at: this.#readsAt, command: read };
    if (own && !this.isWanted)
      return { at: moment.now, command: rules.releaseCommand(key, own.held) };
    if (own) {
      // A renewal never shortens the time to live, because the old lease stays in use until the answer arrives (LK15).
      const ttl = Math.max(own.held.ttl, this.#isClusterSlow ? full : short);
      const claims = { ...rules.renewed(own.held), ttl };
      const value = encodeHeldLock(claims);
      const command = { op: 'cas', key, expected: encodeHeldLock(own.held), value } as const;
      return { at: own.sentAt + short / 4, command, claims };
    }
    if (!this.isWanted) return null;
    if (!observed) return { at: moment.now, command: read };
    const { patience } = this;
    // Re-read the key after two missed renewals: the holder may be gone, the cluster slow, or the watch stale.
    const recheckAt = observed.since + short / 2;
    if (patience > 0 && this.#confirmedAt < recheckAt) return { at: recheckAt, command: read };
    // Several waiters may send this `put`, so it must neither take nor free the lock (LK19).
    if (isTooLongForCas(key, observed.text)) {
      return { at: moment.now, command: { op: 'put', key, value: shortForeignText } };
    }
    const claims = { holder, token: (this.#highest % lockTokenMax) + 1, beat: 0, ttl: short };
    const expiresAt = observed.since + patience;
    const drawn = this.#afterRandomWait(observed, Math.max(expiresAt, moment.now), moment.random);
    // `patience` may have grown since the random delay was drawn.
    const at = Math.max(expiresAt, drawn);
    return { at, command: rules.takeCommand(key, observed.text, claims), claims };
  }

  /** Adds jitter to `from`. Without it, all waiters try to take the lock at once, and all but one fail (LK8). */
  #afterRandomWait(observed: LockObservation, from: Ticks, random: number): Ticks {
    if (this.#draw?.for !== observed) {
      const ticks = this.waitsAtRandom ? (random * this.#config.ttl().short) / 10 : 0;
      this.#draw = { for: observed, endsAt: from + ticks };
    }
    return this.#draw.endsAt;
  }

  /** Handles an answer. Both a success and a `cas` mismatch carry the key's value after the command (LK7). */
  #onAnswer(result: Result, now: Ticks): void {
    this.#inFlight = null;
    if (!result.ok && result.error !== 'cas-mismatch') {
      this.#readsAt = now + this.#config.ttl().short / 10;
      return;
    }
    const claim = this.#claim;
    if (claim && result.value === encodeHeldLock(claim.held)) {
      this.#own = { ...claim, until: this.#leaseEndOf(claim, now) };
      this.#claim = null;
      this.#lateClaims = this.leaseAt(now) ? 0 : this.#lateClaims + 1;
    } else if (this.#own && result.value !== encodeHeldLock(this.#own.held)) this.#own = null;
    this.#readsAt = null;
    this.#confirmedAt = now;
    this.#observe(result.value, now);
  }

  #leaseEndOf({ held, sentAt }: Claim, answeredAt: Ticks): Ticks {
    const { ttl, rules } = this.#config;
    return rules.leaseEnd({ sentAt, answeredAt }, Math.min(held.ttl, ttl().full));
  }

  /** The waiters' clocks ran on during a sleep, so each claim is that much older than this clock shows (LK4). */
  #countSleep(ticks: Ticks): void {
    const own = this.#own;
    const claim = this.#claim;
    if (own) this.#own = { ...own, sentAt: own.sentAt - ticks, until: own.until - ticks };
    if (claim) this.#claim = { ...claim, sentAt: claim.sentAt - ticks };
  }

  /** The lock survives into an epoch that keeps the store, but its time to live may be shorter there (LK7). */
  #enterEpoch({ isEmpty }: { readonly isEmpty: boolean }, now: Ticks): void {
    const own = this.#own;
    if (own) this.#own = { ...own, until: Math.min(own.until, this.#leaseEndOf(own, now)) };
    if (this.#inFlight !== null || own) this.#readsAt = now;
    this.#inFlight = null;
    if (!isEmpty) return;
    this.#observed = null;
    this.#own = null;
    this.#claim = null;
    this.#highest = 0;
  }

  #observe(text: string | null, now: Ticks): void {
    if (text !== this.#observed?.text) this.lacksRoom = false;
    this.#observed = this.#config.rules.observe(this.#observed, text, now);
    this.#highest = Math.max(this.#highest % lockTokenMax, lockTokenOf(text));
  }
}
