/**
 * Tracks the members that are muted for flooding (T5), by this tab or reportedly by others. A flood may target a single
 * guest, so tabs tell each other. A report proves nothing and mutes nobody; the facilitator sees it with its reporter.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { Clock } from '#runtime/platform/clock.ts';

/** The most members in one report. The newest are kept. */
const reportedMax = 64;
/** How long a member is still listed after its mute, in ms: the facilitator may be busy. */
const flooderListedMs = 300_000;
/** Reports are debounced by this time, so that Sybil identities cannot make this tab flood the others. */
const debounceMs = 500;

/** The members that the sender's tab has muted lately. */
export const floodReportSchema = v.strictObject({
  type: v.literal('overspent'),
  members: v.pipe(v.array(replicaIdSchema), v.maxLength(reportedMax)),
});
export type FloodReport = v.InferOutput<typeof floodReportSchema>;

export interface FloodReportsOptions {
  readonly self: MemberId;
  readonly clock: Clock;
  readonly broadcast: (report: FloodReport) => void;
  readonly changed: () => void;
}

export class FloodReports {
  readonly #options: FloodReportsOptions;
  /** For each member that this tab has muted, the time until which it stays listed as a flooder. */
  readonly #own = new MemberMap<number>();
  /** The members that each tab reports as muted, including this tab's own report. */
  readonly #reports = new MemberMap<ReadonlySet<MemberId>>();
  #isDue = false;

  constructor(options: FloodReportsOptions) {
    this.#options = options;
  }

  /** The members whose tabs report `member`, this tab included. */
  reportersOf(member: MemberId): readonly MemberId[] {
    return [...this.#reports].flatMap(([from, members]) => (members.has(member) ? from : []));
  }

  /** This tab has muted `member` for `ms`. */
  muted(member: MemberId, ms: number): void {
    const { clock } = this.#options;
    this.#own.set(member, clock.now() + ms + flooderListedMs);
    this.#broadcastSoon();
    clock.setTimeout(this.#options.changed, ms + 1);
    clock.setTimeout(() => this.#broadcastSoon(), ms + flooderListedMs);
  }

  onReport(from: MemberId, { members }: FloodReport): void {
    this.#reports.set(from, new Set(members));
    this.#options.changed();
  }

  /** This tab's report of muted members, if it has one, to send to a member who connects later. */
  catchUpMessages(): readonly FloodReport[] {
    return this.#own.size > 0 ? [this.#report()] : [];
  }

  #broadcastSoon(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    const { self, clock, broadcast } = this.#options;
    clock.setTimeout(() => {
      this.#isDue = false;
      const report = this.#report();
      this.onReport(self, report);
      broadcast(report);
    }, debounceMs);
  }

  #report(): FloodReport {
    const now = this.#options.clock.now();
    const listed = [...this.#own].flatMap(([member, until]) => (until > now ? member : []));
    return { type: 'overspent', members: listed.slice(-reportedMax) };
  }
}
