/**
 * A simulated cluster whose replicas get frames that no honest peer would send: noise, honest frames that were
 * cut, spliced or changed, and honest messages with a changed field. They take the normal path: framing, envelope,
 * checks of the host, core. The sender has proved its key, either as a stranger in the room or as a lying member.
 */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import { harnessOf } from '../../../protocols/fixtures/harnesses.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { EnvelopeCodec } from '#runtime/host/wire/envelope-codec.ts';
import {
  decodeReplies,
  decodeRequests,
  requestEnvelopeSchema,
  encodeJson,
} from '#runtime/host/wire/wire.ts';
import {
  ChunkAssemblerPool,
  frameType,
  packSections,
  unpackSections,
} from '#runtime/mesh/framing.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import { TerminationCheck } from '#runtime/simulator/checks/termination.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { simulatedClusterId, Simulation } from '#runtime/simulator/simulation.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import type { PacketInTransit } from '#runtime/simulator/packets.ts';

export interface HostileFramesOptions {
  readonly protocol: ProtocolName;
  readonly frames: number;
  readonly seed: number;
}

export interface HostileFramesOutcome {
  readonly frames: number;
  /** Frames refused by the framing, and by the decoder of their content. */
  readonly malformed: number;
  readonly undecoded: number;
  /** Frames decoded and given to the checks of a host. */
  readonly handed: number;
  /** The violation or exception; `null` for none. */
  readonly wrong: string | null;
  /** Requests of the honest clients. Without a log: inputs, and 1 if the survivors decide nothing more. */
  readonly asked: number;
  readonly unanswered: number;
}

const corpusMax = 512;
const strangersMax = 64;
const framesPerEvent = 2;
const framesPerRequest = 100;
/** After this many frames, the last member crashes, and the liar uses its name. */
const crashAfter = 500;
const settlingEventsMax = 200_000;

const strangers = Array.from(
  { length: strangersMax },
  (_, i) => `eeee${i.toString(16).padStart(28, '0')}` as MemberId,
);
const extremes: readonly Json[] = [
  0,
  -1,
  1,
  0.5,
  2 ** 31,
  2 ** 52,
  2 ** 53,
  1e308,
  null,
  true,
  '',
  'x',
  '\ud800',
  '__proto__',
  [],
  {},
  [[]],
  [null],
  { type: 'constructor' },
  'f'.repeat(64),
  'a'.repeat(5_000),
];

class Attack {
  readonly #random: SeededRandom;
  readonly #corpus: unknown[] = [];
  readonly #options: HostileFramesOptions;
  readonly #envelopes: EnvelopeCodec<unknown>;
  readonly #requests;
  readonly #simulation: Simulation;
  /** For protocols without signatures: gets all well-formed messages, and only must not throw. */
  readonly #unchecked: Simulation | null;
  readonly #assembler = new ChunkAssemblerPool().create();
  readonly #nodes: number;
  readonly #isSigned: boolean;
  readonly #hasLog: boolean;
  readonly #counts = { malformed: 0, undecoded: 0, handed: 0 };

  constructor(options: HostileFramesOptions) {
    this.#options = options;
    const protocol = protocolNamed(options.protocol);
    this.#random = new SeededRandom(options.seed, 'hostile');
    this.#envelopes = new EnvelopeCodec(protocol);
    this.#requests = requestEnvelopeSchema(protocol.clientMessage);
    this.#isSigned = protocol.signed;
    this.#hasLog = !protocol.instances;
    this.#nodes = protocol.signed ? 4 : 3;
    const world = { ...quietWorld, seed: options.seed, nodes: this.#nodes, clients: 2 };
    const harness = harnessOf(options.protocol);
    const arrived = (transit: PacketInTransit): void => this.#addToCorpus(transit);
    this.#simulation = new Simulation({ harness, world, arrived });
    this.#unchecked = protocol.signed ? null : new Simulation({ harness, world, checkers: 'off' });
  }

  run(): HostileFramesOutcome {
    const { frames } = this.#options;
    const { clients } = this.#simulation;
    this.#unchecked?.start();
    let wrong = this.#do(() => this.#simulation.start());
    let sent = 0;
    for (; sent < frames && wrong === null; sent++) {
      wrong =
        this.#do(() => this.#keepClusterRunning(sent)) ??
        this.#do(() => this.#send()) ??
        this.#thrownByUnchecked();
    }
    const termination = this.#hasLog ? null : new TerminationCheck(this.#simulation, [0, 1, 2]);
    let isDecided = false;
    const unanswered = (): number =>
      termination
        ? Number(!(isDecided ||= termination.check() === 'reached'))
        : clients.history.filter(({ answeredAt }) => answeredAt === null).length;
    for (let i = 0; i < settlingEventsMax && wrong === null && unanswered() > 0; i++) {
      wrong = this.#do(() => this.#simulation.runNext());
    }
    const asked = clients.history.length + this.#simulation.counts.F19;
    return { ...this.#counts, frames: sent, wrong, asked, unanswered: unanswered() };
  }

  /** Returns the error, if any. The simulation itself catches exceptions in a replica's step (K12). */
  #do(act: () => Violation | null | undefined): string | null {
    try {
      const violation = act() ?? this.#simulation.monitor.violation;
      return violation ? `${violation.id}: ${violation.text}` : null;
    } catch (error) {
      return error instanceof Error ? (error.stack ?? error.message) : String(error);
    }
  }

  /** Keeps the cluster running meanwhile. */
  #keepClusterRunning(sent: number) {
    const { queue, clients } = this.#simulation;
    if (this.#isSigned && sent === crashAfter) {
      const machine = this.#nodes - 1;
      return this.#simulation.inject({ type: 'crash', at: queue.now, machine, write: 'kept' });
    }
    const client = sent % 2;
    if (!this.#hasLog && sent % framesPerRequest < this.#nodes) {
      const machine = sent % framesPerRequest;
      return this.#simulation.inject({ type: 'propose', at: queue.now, machine, value: 1 });
    }
    if (sent % framesPerRequest === 0 && clients.mayAsk(client)) {
      const command = { op: 'put', key: `k${sent % 7}`, value: String(sent) } as const;
      return this.#simulation.inject({ type: 'request', at: queue.now, client, command });
    }
    if (sent % framesPerEvent > 0) return null;
    if (this.#unchecked && this.#unchecked.queue.next < Infinity) this.#unchecked.runNext();
    return queue.next < Infinity ? this.#simulation.runNext() : null;
  }

  #thrownByUnchecked(): string | null {
    const violation = this.#unchecked?.monitor.violation ?? null;
    return violation?.id === 'K12' ? violation.text : null;
  }

  /** Collects messages as they arrive, with their signatures. */
  #addToCorpus({ packet }: PacketInTransit): void {
    for (const message of packet.type === 'envelope' ? packet.envelope.messages : []) {
      if (this.#corpus.length < corpusMax) this.#corpus.push(message);
      else this.#corpus[this.#random.next() % corpusMax] = message;
    }
  }

  #send(): undefined {
    const random = this.#random;
    const from = random.chance(500) ? replicaIdOfNumber(this.#nodes - 1) : random.pick(strangers);
    const { machines } = this.#unchecked ?? this.#simulation;
    const to = machines[random.between(0, this.#nodes - 2)];
    const frame = random.chance(100) ? this.#noise() : this.#mutatedFrame();
    for (const section of this.#sectionsOf(frame)) {
      if (section.kind === 'consensus') {
        const decoded = this.#envelopes.decode(section.bytes);
        if (!decoded.ok) this.#counts.undecoded++;
        else {
          this.#counts.handed++;
          to?.receive(from, { type: 'envelope', from, envelope: decoded.value });
        }
      } else if (section.kind === 'request') {
        const decoded = decodeRequests(this.#requests, section.bytes, {
          from,
          cluster: simulatedClusterId,
        });
        if (!decoded.ok || !decoded.value) this.#counts.undecoded++;
        else {
          this.#counts.handed++;
          to?.receive(from, { type: 'requests', requests: decoded.value.requests });
        }
      } else if (section.kind === 'reply') {
        if (!decodeReplies(section.bytes).ok) this.#counts.undecoded++;
      }
    }
  }

  #sectionsOf(frame: Uint8Array): readonly FrameSection[] {
    if (frame[0] === frameType.chunk) {
      const assembly = this.#assembler.add(frame);
      if (assembly.type === 'malformed') this.#counts.malformed++;
      return assembly.type === 'section' ? [assembly.section] : [];
    }
    const sections = frame[0] === frameType.sections ? unpackSections(frame) : null;
    if (sections === null) this.#counts.malformed++;
    return sections ?? [];
  }

  #noise(): Uint8Array {
    const random = this.#random;
    const size = random.chance(10) ? meshLimits.frameBytesMax : random.between(0, 200);
    const frame = Uint8Array.from({ length: size }, () => random.next() & 0xff);
    if (random.chance(700)) frame[0] = random.between(1, 2);
    return frame;
  }

  /** An honest message in an honest frame, changed in one or several places. */
  #mutatedFrame(): Uint8Array {
    const random = this.#random;
    const message = this.#corpus.length === 0 ? {} : plain(random.pick(this.#corpus));
    const messages = [random.chance(700) ? this.#replaced(message) : message];
    const [kind, bytes] = random.chance(950)
      ? (['consensus', this.#envelope(messages)] as const)
      : (['request', encodeJson({ cluster: simulatedClusterId, requests: messages })] as const);
    const frames = packSections([{ kind, bytes }]);
    const frame = random.pick(frames).slice();
    return random.chance(400) ? this.#damaged(frame) : frame;
  }

  #envelope(messages: readonly unknown[]): Uint8Array {
    const random = this.#random;
    // A later incarnation would make all later messages of the same sender stale.
    const incarnation = random.chance(1) ? 2 ** 52 : 1;
    const lamport = random.chance(20) ? 2 ** 52 : random.between(0, 1_000);
    const clock = Array.from(
      { length: random.chance(50) ? random.between(0, 31) : this.#nodes },
      () => 1,
    );
    const steps = [lamport];
    const envelope = { cluster: simulatedClusterId, incarnation, lamport, clock, steps, messages };
    const [bytes = new Uint8Array()] = this.#envelopes.encode(envelope);
    return bytes;
  }

  #replaced(value: unknown): unknown {
    const random = this.#random;
    if (typeof value !== 'object' || value === null || random.chance(200)) {
      return random.chance(500) && this.#corpus.length > 0
        ? plain(random.pick(this.#corpus))
        : random.pick(extremes);
    }
    const copy: Record<string, unknown> | unknown[] = Array.isArray(value)
      ? [...value]
      : { ...value };
    const keys = Object.keys(copy);
    if (keys.length === 0) return random.pick(extremes);
    const key = random.pick(keys);
    const entries = copy as Record<string, unknown>;
    if (random.chance(50)) Reflect.deleteProperty(entries, key);
    else entries[key] = this.#replaced(entries[key]);
    return copy;
  }

  #damaged(frame: Uint8Array): Uint8Array {
    const random = this.#random;
    const at = random.between(0, Math.max(0, frame.byteLength - 1));
    switch (random.between(0, 3)) {
      case 0:
        return frame.subarray(0, at);
      case 1:
        return Uint8Array.from([...frame, ...this.#noise().subarray(0, 64)]);
      case 2: {
        frame[at] = random.next() & 0xff;
        return frame;
      }
      default: {
        const from = random.between(0, Math.max(0, frame.byteLength - 1));
        frame.copyWithin(at, from, from + 16);
        return frame;
      }
    }
  }
}

/** Removes the classes of the simulation's signatures. */
const plain = (message: unknown): unknown => JSON.parse(JSON.stringify(message));

export function attackHosts(options: HostileFramesOptions): HostileFramesOutcome {
  return new Attack(options).run();
}
