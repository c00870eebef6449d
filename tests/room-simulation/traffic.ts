/** Measures what a simulated room sends, by kind of message. */
import { frameType, unpackSections } from '#runtime/mesh/framing.ts';
import { RelayChannel } from '#runtime/mesh/relay/relay-channel.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import { workerMessageRules } from '#runtime/room/guard/message-table.ts';
import { TracePublisher } from '#runtime/tab/replica/trace-publisher.ts';
import { SimulatedSocket } from './world/server.ts';
import { SimulatedPeerConnection } from './world/web-rtc.ts';
import { bytesOnAir } from './world/wifi.ts';

export interface TrafficAmount {
  /** On the air, with the headers of packets. */
  readonly bytes: number;
  /** Of data channels and sockets. The sections of one frame share it by their sizes, so this may be a fraction. */
  readonly messages: number;
}

export interface Traffic {
  /**
   * By the row in the guard's table, the largest first. A frame through the server's relay counts twice. `server` is
   * the rest on the sockets: signaling, and the relay's encryption and acknowledgements.
   */
  readonly byKind: ReadonlyMap<string, TrafficAmount>;
  /** The messages of replicas and clients. Those of bots are encrypted, and count as `carried`. */
  readonly protocol: TrafficAmount;
  readonly rest: TrafficAmount;
}

function kindOf({ kind, bytes }: FrameSection): string {
  if (kind !== 'room' && kind !== 'trace') return kind;
  return /^\{"type":"(\w+)"/.exec(String.fromCharCode(...bytes.subarray(0, 40)))?.[1] ?? kind;
}

class TrafficTally {
  readonly #byKind = new Map<string, TrafficAmount>();
  /** By channel and code of a section's kind: what its first chunk began. */
  readonly #chunked = new WeakMap<object, Map<number, string>>();

  /** Counts `times` messages of `bytes`. */
  add(kind: string, bytes: number, times: number): void {
    const before = this.#byKind.get(kind) ?? { bytes: 0, messages: 0 };
    this.#byKind.set(kind, {
      bytes: before.bytes + times * bytesOnAir(bytes),
      messages: before.messages + times,
    });
  }

  addFrame(channel: object, frame: Uint8Array, times: number): void {
    if (frame[0] === frameType.chunk) {
      return this.add(this.#kindOfChunk(channel, frame), frame.length, times);
    }
    const sections = frame[0] === frameType.sections ? unpackSections(frame) : null;
    if (!sections) return this.add('control', frame.length, times);
    const total = sections.reduce((sum, { bytes }) => sum + bytes.length + 1, 0);
    for (const section of sections) {
      this.add(kindOf(section), frame.length, (times * (section.bytes.length + 1)) / total);
    }
  }

  get traffic(): Traffic {
    const all = [...this.#byKind].sort(([, one], [, other]) => other.bytes - one.bytes);
    const sumOf = (some: typeof all): TrafficAmount => ({
      bytes: some.reduce((sum, [, { bytes }]) => sum + bytes, 0),
      messages: some.reduce((sum, [, { messages }]) => sum + messages, 0),
    });
    return {
      byKind: new Map(all),
      protocol: sumOf(all.filter(([kind]) => kind in workerMessageRules)),
      rest: sumOf(all.filter(([kind]) => !(kind in workerMessageRules))),
    };
  }

  /** See mesh/framing.ts for the bytes of a chunk. */
  #kindOfChunk(channel: object, frame: Uint8Array): string {
    const [, code = 0, isFirst] = frame;
    const begun = this.#chunked.get(channel) ?? new Map<number, string>();
    this.#chunked.set(channel, begun);
    const [empty] = unpackSections(Uint8Array.of(frameType.sections, code, 0, 0)) ?? [];
    if (!empty) return 'control';
    if (isFirst) begun.set(code, kindOf({ kind: empty.kind, bytes: frame.subarray(7) }));
    return begun.get(code) ?? empty.kind;
  }
}

/** Calls `listener` before each call of a method of `prototype`. Returns a function that stops this. */
export function watch<Name extends string, T extends Record<Name, (...input: never[]) => void>>(
  prototype: T,
  name: Name,
  listener: (self: T, ...input: Parameters<T[Name]>) => void,
): () => void {
  const method = prototype[name];
  function watched(this: T, ...input: Parameters<T[Name]>): void {
    listener(this, ...input);
    method.apply(this, input);
  }
  Object.assign(prototype, { [name]: watched });
  return () => Object.assign(prototype, { [name]: method });
}

/** All that is sent while `during` runs, such as `() => room.pass(10_000)`. A packet that is sent again counts once. */
export async function measureTraffic(during: () => Promise<unknown>): Promise<Traffic> {
  const tally = new TrafficTally();
  const stops = [
    watch(SimulatedPeerConnection.prototype, 'send', (channel, frame) => {
      if (channel.isOpen) tally.addFrame(channel, frame, 1);
    }),
    watch(SimulatedSocket.prototype, 'send', (_, { length }) => tally.add('server', length, 1)),
    watch(SimulatedSocket.prototype, 'toTab', (_, __, bytes = 0) => tally.add('server', bytes, 1)),
    watch(RelayChannel.prototype, 'send', (channel, frame) => {
      if (channel.path !== 'relayed') return;
      tally.addFrame(channel, frame, 2);
      tally.add('server', frame.length, -2);
    }),
  ];
  try {
    await during();
    return tally.traffic;
  } finally {
    for (const stop of stops) stop();
  }
}

/** The messages that replicas send to other replicas while `during` runs, by their type. */
export async function countMessages(during: () => Promise<unknown>): Promise<Map<string, number>> {
  const counts = new Map<string, number>();
  const stop = watch(TracePublisher.prototype, 'add', (_, { replica, effects }) => {
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      const { type } = effect.message as { type: string };
      const receivers = effect.to.filter((id) => id !== replica).length;
      if (receivers > 0) counts.set(type, (counts.get(type) ?? 0) + receivers);
    }
  });
  try {
    await during();
    return counts;
  } finally {
    stop();
  }
}
