/** Asks the replicas for the detail that this screen shows, and decodes their deltas (trace-sender.ts). */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { TraceDetail } from '#runtime/host/trace/trace-wire.ts';
import { classifySection, type ClassifiedSection } from '../guard/sections.ts';
import type { RoomMessage } from '../messages.ts';
import type { RoomSession } from '../session.ts';
import { decodeDelta } from './delta.ts';

/** The shortest time between two requests for a keyframe of one replica, in ms. */
const askAgainMs = 1_000;
const newline = 0x0a;

export class TraceReceiver {
  readonly #session: RoomSession;
  /** The last text from each replica, which is the base of its next delta. */
  readonly #bases = new BoundedMap<MemberId, Uint8Array>(2 * limits.votersMax, 'write');
  readonly #askedAt = new MemberMap<number>();
  #detail: TraceDetail = 'brief';

  constructor(session: RoomSession) {
    this.#session = session;
  }

  /** The level of detail that this screen shows. */
  get detail(): TraceDetail {
    return this.#detail;
  }

  /**
   * Asks the replicas for this level of detail. In a small cluster, `brief` and `full` differ only in how often the
   * replicas report heartbeats.
   */
  want(detail: TraceDetail): void {
    if (detail === this.#detail) return;
    this.#detail = detail;
    for (const message of this.catchUpMessages()) this.#session.network.router.broadcast(message);
  }

  catchUpMessages(): readonly RoomMessage[] {
    return [{ type: 'detailWanted', detail: this.#detail }];
  }

  onDelta(from: MemberId, { body, rule }: ClassifiedSection): void {
    const base = this.#bases.get(from);
    const decoded = decodeDelta(body, base, rule.kB * 1_000);
    if (decoded.type === 'malformed')
      return this.#session.network.guard.budgets.refuse(from, 'invalid');
    if (decoded.type === 'other base') return this.#askForKeyframe(from);
    const { text } = decoded;
    // Skip a duplicate: the answer to a repeated keyframe request may have the text that has already arrived.
    if (base?.length === text.length && base.every((byte, i) => byte === text[i])) return;
    this.#bases.set(from, text);
    const end = text.indexOf(newline);
    this.#receive(from, 'steps', end < 0 ? text : text.subarray(0, end));
    // Ignore the machine report in a keyframe, because a newer report may already have arrived.
    if (end >= 0 && decoded.type === 'delta')
      this.#receive(from, 'machine', text.subarray(end + 1));
  }

  /** Passes one line of a delta through the guard, under the limits of its own message type. */
  #receive(from: MemberId, type: 'steps' | 'machine', bytes: Uint8Array): void {
    const { guard, relays } = this.#session.network;
    const section = { kind: 'trace', bytes } as const;
    if (classifySection(section, guard.table)?.type === type)
      relays.messenger.onSection(from, section);
    else guard.budgets.refuse(from, 'invalid');
  }

  /** Requests a keyframe, after a delta was lost to a cut, a reload or a new link. */
  #askForKeyframe(from: MemberId): void {
    const { clock, network } = this.#session;
    const now = clock.now();
    if (now - (this.#askedAt.get(from) ?? -Infinity) < askAgainMs) return;
    this.#askedAt.set(from, now);
    network.router.send(from, { type: 'keyframeWanted' });
  }
}
