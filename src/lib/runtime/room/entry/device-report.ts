/** What devices report to each other before the first epoch: what they can do, and what they measured. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { LinkStatus, MeshTransport } from '#runtime/mesh/transport.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { DeviceCapabilities } from '#runtime/tab/member-platform.ts';

/** The most links in one report, since a room has at most 64 members. */
const linksMax = 64;

export const deviceReportSchema = v.strictObject({
  type: v.literal('device'),
  /** The links of the sender that are up. */
  links: v.pipe(
    v.array(
      v.strictObject({
        peer: replicaIdSchema,
        path: v.nullable(v.picklist(['memory', 'direct', 'stun', 'turn', 'relayed', 'carried'])),
        /** The last round trip, and the slowest of the last {@link roundTripSamplesMax} without one outlier, in whole ms. */
        tripMs: integerSchema,
        worstMs: integerSchema,
      }),
    ),
    v.maxLength(linksMax),
  ),
  /** The delay with which messages reach the sender's page. */
  lagMs: integerSchema,
  /** The device's capabilities; `null` until they have been detected. */
  facts: v.nullable(
    v.strictObject({
      webRtc: v.boolean(),
      candidates: v.pipe(v.array(v.picklist(['host', 'srflx', 'relay'])), v.maxLength(3)),
      /** A secure context: https or localhost. */
      secure: v.boolean(),
      /** The browser promised not to clear its storage. */
      persisted: v.boolean(),
    }),
  ),
});
export type DeviceReport = v.InferOutput<typeof deviceReportSchema>;

/** How many recent round trips are kept to find the slowest. One is measured every four seconds. */
const roundTripSamplesMax = 8;

/** Pause between reports of a device, in ms. Longer with many members, since everybody reports to everybody. */
export const deviceReportIntervalMs = (members: number): number =>
  members <= limits.smallRoomMax ? 2_000 : 6_000;

/** Less than a millisecond counts as one. */
const wholeMs = (ms: number): number => Math.max(1, Math.round(ms));

/** The slowest round trip. With four or more samples one outlier is dropped: the page may just have been busy. */
function slowest(trips: readonly number[]): number {
  const sorted = [...trips].sort((a, b) => b - a);
  return sorted[trips.length >= 4 ? 1 : 0] ?? 0;
}

export interface DeviceReporterOptions {
  readonly mesh: Pick<MeshTransport, 'links'>;
  readonly clock: Clock;
  /** How smoothly this tab runs; `null`: unknown. */
  readonly lag: () => { readonly lagMs: number } | null;
  /** Detects the device's capabilities; `null` to skip the detection. */
  readonly facts: (() => Promise<DeviceCapabilities>) | null;
  readonly emit: (report: DeviceReport) => void;
  /** Whether reports are no longer needed. */
  readonly over: () => boolean;
}

/** Reports regularly what this device measured, until `over`. */
export class DeviceReporter {
  readonly #options: DeviceReporterOptions;
  readonly #trips = new Map<MemberId, number[]>();
  #facts: DeviceCapabilities | null = null;

  constructor(options: DeviceReporterOptions) {
    this.#options = options;
  }

  begin(): void {
    const { facts, over } = this.#options;
    if (over()) return;
    void facts?.().then((found) => (this.#facts = found));
    this.#reportAndRepeat();
  }

  #reportAndRepeat(): void {
    const { mesh, clock, emit, over } = this.#options;
    if (over()) return;
    const links = mesh.links();
    emit(this.#report(links));
    const up = links.filter(({ state }) => state === 'up').length;
    clock.setTimeout(() => this.#reportAndRepeat(), deviceReportIntervalMs(up + 1));
  }

  #report(all: readonly LinkStatus[]): DeviceReport {
    const links = all.flatMap(({ peer, path, state, roundTripMs }) => {
      if (state !== 'up' || roundTripMs === null) return [];
      const before = this.#trips.get(peer) ?? [];
      const trips = before.at(-1) === roundTripMs ? before : [...before, roundTripMs];
      this.#trips.set(peer, trips.slice(-roundTripSamplesMax));
      const worstMs = wholeMs(slowest(trips.slice(-roundTripSamplesMax)));
      return [{ peer, path, tripMs: wholeMs(roundTripMs), worstMs }];
    });
    const lagMs = this.#options.lag()?.lagMs ?? 0;
    return { type: 'device', links: links.slice(0, linksMax), lagMs, facts: this.#facts };
  }
}
