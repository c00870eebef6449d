/**
 * Lengthens the timeouts of one member while its device or its links are too slow for the epoch's pace. It uses only what
 * this tab has timed itself, below the injected faults. So a crash, a cut, a pause or a delay on purpose changes nothing.
 */
import { protocolNamed } from '#protocols/registry.ts';
import { delayMsMax, profiles, stretchFor } from '#protocols/shared/contract/timing.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import { periodicCheckSlackMs } from '#runtime/platform/clock.ts';
import type { DelayReport, TabLagReport } from '#runtime/reports/machine.ts';
import type { RoomSession } from '../session.ts';
import type { EpochRun } from './epoch-run.ts';

/** Delays with a shorter pause between them, in ms, are one slow period. It is also the longest that a delay counts. */
const memoryMs = 20_000;
/** The first delay of a period counts for this long, in ms: time for a replica to read what has waited. */
const heldMsMin = 3_000;
/** Screens hear of a slow period only after this long, in ms, so that they do not flicker with each stall. */
const reportAfterMs = 5_000;
/** Delays are rounded up to this, in ms, so that the reports seldom change. */
const stepMs = 250;

interface RememberedDelay extends DelayReport {
  readonly until: number;
}

/** The delay of a link, unless that is an outage. A link that delivers while a ping waits is congested, and not dead. */
function provenDelayOf({ state, roundTripMs, waitedMs }: LinkStatus): number {
  const isCongested = state === 'up' && waitedMs > meshLimits.suspectAfterMs;
  const tripMs = roundTripMs !== null && roundTripMs <= delayMsMax ? roundTripMs : 0;
  return Math.max(tripMs, isCongested ? Math.min(waitedMs, delayMsMax) : 0);
}

export class TimeoutStretcher {
  /** How many times as long as the pace says the timeouts are now. */
  factor = 1;
  /** The stall or round trip for which they are stretched; 0 if they are not. */
  delayMs = 0;
  /** What screens are told, once the slow period has lasted a while; otherwise `null`. */
  report: DelayReport | null = null;
  readonly #session: RoomSession;
  #delays: RememberedDelay[] = [];
  #period = { since: -Infinity, lastAt: -Infinity };
  #lag: TabLagReport | null = null;
  #waitedMs = 0;
  #hasEnded = false;

  constructor(session: RoomSession) {
    this.#session = session;
  }

  /** Updates as often as the links are checked, until {@link end}. */
  begin(): void {
    if (this.#hasEnded) return;
    this.update();
    this.#session.clock.setTimeout(() => this.begin(), meshLimits.tickMs, periodicCheckSlackMs);
  }

  end(): void {
    this.#hasEnded = true;
  }

  /** Also call it when the room config changes. */
  update(): void {
    const waitedMs = this.#measure();
    const { run } = this.#session;
    this.factor = 1;
    this.delayMs = 0;
    this.report = null;
    if (!run || !this.#mayStretch(run)) return run?.stretchTimeouts(null);
    const { timing } = run.setting;
    const ms = Math.max(0, ...this.#delays.map((delay) => delay.ms));
    this.factor = stretchFor(Math.max(ms, waitedMs), timing);
    if (this.factor > 1) this.delayMs = Math.max(ms, waitedMs);
    run.stretchTimeouts(this.factor);
    const { since, lastAt } = this.#period;
    if (stretchFor(ms, timing) === 1 || lastAt - since < reportAfterMs) return;
    // A device that stalls also times long round trips.
    const isStalling = this.#delays.some((delay) => delay.cause === 'device' && 3 * delay.ms >= ms);
    this.report = { cause: isStalling ? 'device' : 'links', ms };
  }

  /** Updates the remembered delays. Returns how long this tab has been waiting for a quorum, unless that is an outage. */
  #measure(): number {
    const now = this.#session.clock.now();
    this.#delays = this.#delays.filter(({ until }) => until > now);
    this.#note('device', this.#newStallMs());
    this.#note('links', this.#quorumMs(provenDelayOf));
    const waitedMs = this.#quorumMs((link) => link.waitedMs);
    // A wait for silent peers is remembered only once it has ended, because they may be gone.
    if (waitedMs < this.#waitedMs) this.#note('links', this.#waitedMs);
    this.#waitedMs = waitedMs;
    return waitedMs > delayMsMax ? 0 : waitedMs;
  }

  /**
   * A pace that a person has chosen stays, until the next cluster waits for this one's last commit. In lessons and groups
   * no person has chosen it.
   */
  #mayStretch({ setting }: EpochRun): boolean {
    const { profile, presenter, next } = this.#session.roomConfig ?? {};
    const isFixed = profile !== 'automatic' && !presenter && !this.#session.isGroup && !next;
    return !isFixed && protocolNamed(setting.protocol).timeouts !== undefined;
  }

  /** The length of this tab's latest stall in ms; 0 if the last call has seen it. */
  #newStallMs(): number {
    const before = this.#lag;
    const lag = (this.#lag = this.#session.lag());
    if (!lag || !before) return 0;
    if (lag.sleeps !== before.sleeps) return lag.sleptMs;
    return lag.lagMs === before.lagMs ? 0 : lag.lagMs;
  }

  /**
   * The time after which a quorum has answered; infinite if it cannot. Voters that answer late on purpose are too few to
   * raise it.
   * @param msOf the time of one link
   */
  #quorumMs(msOf: (link: LinkStatus) => number): number {
    const { id, run, links } = this.#session;
    if (!run) return 0;
    const { voters } = run.membership;
    const { protocol, switches } = run.setting;
    const times = links
      .all()
      .filter(({ peer, since }) => since !== null && voters.includes(peer))
      .map(msOf);
    if (voters.includes(id)) times.push(0);
    const quorum = protocolNamed(protocol).quorum(voters.length, switches);
    return times.sort((a, b) => a - b)[quorum - 1] ?? Infinity;
  }

  /** A delay counts for as long as the slow period has lasted, so one stall is soon forgotten. */
  #note(cause: DelayReport['cause'], measuredMs: number): void {
    const { clock, run } = this.#session;
    const now = clock.now();
    const ms = Math.ceil(measuredMs / stepMs) * stepMs;
    if (ms > delayMsMax || stretchFor(ms, run?.setting.timing ?? profiles.wifi) === 1) return;
    const { since, lastAt } = this.#period;
    this.#period = { since: now - lastAt > memoryMs ? now : since, lastAt: now };
    const heldMs = Math.min(memoryMs, Math.max(heldMsMin, now - this.#period.since));
    this.#delays.push({ cause, ms, until: now + heldMs });
  }
}
