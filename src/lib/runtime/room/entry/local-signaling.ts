/**
 * Signaling between the tabs of one browser, over a BroadcastChannel. With it, a room without a server of ours needs its
 * PeerServer only for other devices. No tab hosts it: each repeats that it is here. A private demo also admits its tabs
 * by it, on our own server too.
 *
 * Only pages of this site in this browser can send or read these messages. They are believed no more than a server's: the
 * links are WebRTC, prove both keys, and enforce the door.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberSchema, type PresentMember } from '#signaling/rules/messages.ts';
import type { MeshSignaling } from '#runtime/mesh/signaling.ts';
import type { PagePlatform, TabChannel } from '#runtime/platform/platform.ts';
import { repeatOnClock, type Clock } from '#runtime/platform/clock.ts';
import { buildVersion } from '#runtime/version/version.ts';

const messageSchema = v.variant('type', [
  /** A newcomer repeats this until it is in the room. */
  v.object({ type: v.literal('join'), member: memberSchema }),
  /** The answer to `join`, from each member whose door admits the newcomer. */
  v.object({ type: v.literal('welcome'), to: replicaIdSchema, founder: replicaIdSchema }),
  /** Each member's heartbeat. `page` grows with each reload. */
  v.object({ type: v.literal('here'), member: memberSchema, page: integerSchema }),
  v.object({ type: v.literal('leave'), from: replicaIdSchema, page: integerSchema }),
  /** A step of a negotiation (mesh/signaling.ts). */
  v.object({
    type: v.literal('signal'),
    from: replicaIdSchema,
    to: replicaIdSchema,
    data: v.string(),
  }),
]);
type Message = v.InferOutput<typeof messageSchema>;

const repeatEveryMs = 2_000;
/** Another tab counts as gone after this many heartbeat rounds of silence. No rounds pass while this tab stalls. */
const silentRoundsMax = 5;

export type LocalSignalingEvent =
  | { readonly type: 'welcome'; readonly founder: MemberId }
  | { readonly type: 'arrived'; readonly member: PresentMember }
  | { readonly type: 'departed'; readonly member: MemberId };

export interface LocalSignalingOptions {
  readonly platform: Pick<PagePlatform, 'openChannel'>;
  readonly clock: Clock;
  readonly code: string;
  readonly member: PresentMember;
  /** The number of this page load of `member`. */
  readonly page: number;
  /** ICE servers, which may help where a VPN hides the device's own addresses. No link waits for them. */
  readonly iceServers: () => readonly RTCIceServer[];
  readonly emit: (event: LocalSignalingEvent) => void;
}

/** What a member knows of its room. */
interface EnteredRoom {
  readonly founder: MemberId;
  /** Whether to welcome `newcomer`. A refused one gets no answer here, and learns the reason through the server. */
  admits(newcomer: PresentMember): Promise<boolean>;
}

interface OtherTab {
  readonly member: PresentMember;
  readonly page: number;
  silentRounds: number;
}

export class LocalSignaling implements MeshSignaling {
  readonly connected = true;
  readonly #options: LocalSignalingOptions;
  readonly #self: MemberId;
  readonly #others = new Map<MemberId, OtherTab>();
  readonly #stopRepeating: () => void;
  #channel: TabChannel | null;
  #room: EnteredRoom | null = null;
  #receive: ((from: MemberId, data: string) => void) | null = null;

  /** Asks the other tabs for a `welcome`, until {@link enter} is called. */
  constructor(options: LocalSignalingOptions) {
    const { platform, clock, code, member } = options;
    this.#options = options;
    this.#self = member.id as MemberId;
    // Tabs of different versions must not share a cluster.
    this.#channel = platform.openChannel(`synod-room/${buildVersion}/${code}`);
    if (this.#channel) {
      this.#channel.onmessage = ({ data }: MessageEvent<unknown>) => {
        if (v.is(messageSchema, data)) this.#onMessage(data);
      };
    }
    this.#stopRepeating = repeatOnClock(clock, repeatEveryMs, () => this.#tick());
    this.#announce();
  }

  get iceServers(): readonly RTCIceServer[] {
    return this.#options.iceServers();
  }

  /** The members in the other tabs of this browser. */
  get members(): readonly PresentMember[] {
    return [...this.#others.values()].map(({ member }) => member);
  }

  has(member: MemberId): boolean {
    return this.#others.has(member);
  }

  /** Call it once this tab is in the room. It then announces itself to the other tabs, and welcomes newcomers. */
  enter(room: EnteredRoom): void {
    this.#room = room;
    this.#announce();
  }

  send(to: MemberId, data: string): void {
    this.#post({ type: 'signal', from: this.#self, to, data });
  }

  onSignal(receive: (from: MemberId, data: string) => void): () => void {
    this.#receive = receive;
    return () => (this.#receive = null);
  }

  /** The listener is never called, because a BroadcastChannel cannot detect a failed delivery. */
  onUndelivered(): () => void {
    return () => undefined;
  }

  close(): void {
    this.#post({ type: 'leave', from: this.#self, page: this.#options.page });
    this.#stopRepeating();
    this.#channel?.close();
    this.#channel = null;
  }

  #tick(): void {
    this.#announce();
    for (const [id, other] of this.#others) {
      if (++other.silentRounds > silentRoundsMax) this.#forget(id);
    }
  }

  #announce(): void {
    const { member, page } = this.#options;
    this.#post(this.#room ? { type: 'here', member, page } : { type: 'join', member });
  }

  #onMessage(message: Message): void {
    const room = this.#room;
    if ('to' in message && message.to !== this.#self) return;
    switch (message.type) {
      case 'join':
        if (room) void this.#onJoin(room, message.member);
        return;
      case 'welcome':
        return this.#options.emit({ type: 'welcome', founder: message.founder });
      case 'here':
        if (room) this.#onHere(message.member, message.page);
        return;
      case 'leave':
        if (this.#others.get(message.from)?.page === message.page) this.#forget(message.from);
        return;
      case 'signal':
        return this.#receive?.(message.from, message.data);
    }
  }

  async #onJoin(room: EnteredRoom, newcomer: PresentMember): Promise<void> {
    if (await room.admits(newcomer))
      this.#post({ type: 'welcome', to: newcomer.id as MemberId, founder: room.founder });
  }

  #onHere(member: PresentMember, page: number): void {
    const id = member.id as MemberId;
    const knownPage = this.#others.get(id)?.page ?? -1;
    if (id === this.#self || page < knownPage) return;
    this.#others.set(id, { member, page, silentRounds: 0 });
    if (page === knownPage) return;
    this.#announce();
    this.#options.emit({ type: 'arrived', member });
  }

  #forget(member: MemberId): void {
    this.#others.delete(member);
    this.#options.emit({ type: 'departed', member });
  }

  #post(message: Message): void {
    this.#channel?.postMessage(message);
  }
}
