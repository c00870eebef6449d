/**
 * The environment of one replica in a tab: the worker's timers, the disk, the page's links and the tab's own client.
 */
import { ownerOf, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { cutIntoBatches, replyBytes } from '#protocols/shared/kit/requests/batches.ts';
import type { Ticks, Write } from '#protocols/shared/contract/replica.ts';
import type {
  AddressedReply,
  HostEnvironment,
  OutgoingMessages,
} from '#runtime/host/environment.ts';
import type { Desk } from '#runtime/desk/desk.ts';
import type { EnvelopeCodec } from '#runtime/host/wire/envelope-codec.ts';
import type { LoadedStorage } from '#runtime/host/storage/faulty-storage.ts';
import type { PersistOutcome } from '#runtime/host/storage/storage.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { encodeJson } from '#runtime/host/wire/wire.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import type { OutgoingSections, ReplicaToClientMessage } from '../worker-messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { SleepDetector, type TimerHandle } from '#runtime/platform/clock.ts';

export interface TabEnvironmentOptions<M, N> {
  readonly platform: Platform;
  readonly self: ReplicaId;
  readonly cluster: string;
  readonly storage: LoadedStorage;
  readonly envelopes: EnvelopeCodec<M>;
  readonly dispatch: (dispatches: readonly OutgoingSections[]) => void;
  readonly trace: (event: TraceEvent<M, N>) => void;
  readonly halted: (why: string) => void;
}

export class TabEnvironment<M, N> implements HostEnvironment<M, N> {
  /** Called when the alarm fires. The creator of the host sets it. */
  onAlarm: () => void = () => undefined;
  /** The direct connection to this tab's client worker, if there is one. */
  client: MessagePort | null = null;
  /** The replica's message desk, while it is in use. It gets all messages for other replicas. */
  desk: Pick<Desk, 'outgoing'> | null = null;
  readonly #options: TabEnvironmentOptions<M, N>;
  readonly #sleep: SleepDetector;
  #random = new Uint32Array();
  #drawn = 0;
  #alarm: TimerHandle | null = null;

  constructor(options: TabEnvironmentOptions<M, N>) {
    this.#options = options;
    this.#sleep = new SleepDetector(options.platform.clock);
  }

  now(): Ticks {
    return Math.floor(this.#options.platform.clock.now());
  }

  takeMissedTicks(): Ticks {
    return this.#sleep.takeMissedMs();
  }

  wallClock(): number {
    return this.#options.platform.clock.wallClock();
  }

  setAlarm(at: Ticks | null): void {
    const { clock } = this.#options.platform;
    if (this.#alarm !== null) clock.clear(this.#alarm);
    this.#alarm =
      at === null ? null : clock.setTimeout(() => this.onAlarm(), Math.max(0, at - clock.now()));
  }

  random(): number {
    if (this.#drawn === this.#random.length) {
      this.#random = new Uint32Array(this.#options.platform.randomBytes(1_024).buffer);
      this.#drawn = 0;
    }
    return this.#random[this.#drawn++] as number;
  }

  send(outgoing: OutgoingMessages<M>): void {
    const { desk } = this;
    if (!desk) return this.transmit(outgoing);
    this.transmit({ messages: [], replies: outgoing.replies });
    for (const { to, envelope } of outgoing.messages) desk.outgoing(to, envelope);
  }

  /** Gives messages to the page's links. */
  transmit(outgoing: OutgoingMessages<M>): void {
    const sections = new Map<ReplicaId, FrameSection[]>();
    const dispatches: OutgoingSections[] = [];
    const replies = this.#repliesByOwner(outgoing.replies);
    for (const [owner, theirs] of replies) {
      const bytesOf = ({ reply }: AddressedReply): number => replyBytes(reply);
      const batches = cutIntoBatches(theirs, bytesOf, limits.requestsPerMessageMax);
      const { cluster } = this.#options;
      sections.set(
        owner,
        batches.map((some) => ({ kind: 'reply', bytes: encodeJson({ cluster, replies: some }) })),
      );
    }
    for (const { to, envelope } of outgoing.messages) {
      const consensus = this.#options.envelopes.encode(envelope).map((bytes): FrameSection => ({
        kind: 'consensus',
        bytes,
      }));
      const alone = to.filter((member) => !sections.has(member));
      if (alone.length > 0) dispatches.push({ to: alone, sections: consensus });
      for (const member of to) sections.get(member)?.push(...consensus);
    }
    for (const [member, theirs] of sections) dispatches.push({ to: [member], sections: theirs });
    if (dispatches.length > 0) this.#options.dispatch(dispatches);
  }

  persist(writes: readonly Write[], done: (outcome: PersistOutcome) => void): void {
    this.#options.storage.persist(writes, done);
  }

  trace(event: TraceEvent<M, N>): void {
    this.#options.trace(event);
  }

  halted(why: string): void {
    this.#options.halted(why);
  }

  /** Gives this tab's client its replies directly, and groups the others by member. */
  #repliesByOwner(replies: readonly AddressedReply[]): Map<ReplicaId, AddressedReply[]> {
    const byOwner = new Map<ReplicaId, AddressedReply[]>();
    for (const reply of replies) {
      const owner = ownerOf(reply.client);
      const theirs = byOwner.get(owner);
      if (theirs) theirs.push(reply);
      else byOwner.set(owner, [reply]);
    }
    const own = byOwner.get(this.#options.self);
    if (own && this.client) {
      this.client.postMessage(own satisfies ReplicaToClientMessage);
      byOwner.delete(this.#options.self);
    }
    return byOwner;
  }
}
