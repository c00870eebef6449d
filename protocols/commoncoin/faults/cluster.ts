/** Runs real replicas without the simulator. The caller decides which message arrives next, and what each coin shows. */
import { withLie } from '#protocols/shared/byzantine/liar.ts';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Event, Json, Write } from '#protocols/shared/contract/replica.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { sharesNeeded, type CoinName } from '#protocols/shared/kit/signatures/threshold.ts';
import type { CoinMessage } from '../messages.ts';
import type { CoinEffect, CoinReplica } from '../replica.ts';
import { summarize } from '../summary.ts';
import { behaviours } from './byzantine.ts';
import { CoinInvariants } from './invariants.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';

export type ReplicaFactory = (context: ReplicaContext) => CoinReplica;

export interface Packet {
  readonly from: number;
  readonly to: number;
  readonly message: CoinMessage;
}

/** Selects a message to deliver: the oldest from `from` to `to` whose statement has the fields in `where`. */
export interface PacketPick extends Pick<Packet, 'from' | 'to'> {
  readonly where: Readonly<Record<string, unknown>>;
}

function isPickedBy(move: PacketPick, packet: Packet): boolean {
  if (packet.from !== move.from || packet.to !== move.to) return false;
  if (!('statement' in packet.message)) return false;
  const { body } = packet.message.statement;
  return Object.entries(move.where).every(([field, value]) => Reflect.get(body, field) === value);
}

export interface CoinClusterOptions {
  readonly createReplica: ReplicaFactory;
  readonly coinOf: (name: CoinName) => Bit;
  readonly switches?: readonly string[];
  readonly n?: number;
}

export class Cluster {
  readonly voters: readonly ReplicaId[];
  readonly replicas: CoinReplica[] = [];
  readonly disks: Map<string, Json>[];
  /** The packets in flight, oldest first. */
  packets: Packet[] = [];
  readonly violations: Violation[] = [];
  readonly #options: CoinClusterOptions;
  readonly #checker = new CoinInvariants((id) => this.disks[this.voters.indexOf(id)] ?? new Map());
  readonly #liars = new Set<number>();
  readonly #knownCoins: Map<number, Bit>[];

  constructor(options: CoinClusterOptions) {
    this.#options = options;
    const length = options.n ?? 4;
    this.voters = Array.from({ length }, (_, i) => i.toString(16).padStart(32, '0') as ReplicaId);
    this.disks = this.voters.map(() => new Map());
    this.#knownCoins = this.voters.map(() => new Map());
    for (const i of this.voters.keys()) this.start(i);
  }

  /** Starts a replica from its disk. */
  start(i: number): void {
    this.replicas[i] = this.#options.createReplica(this.#contextOf(i));
    const durable = new Map([...(this.disks[i] ?? [])].sort(([x], [y]) => (x < y ? -1 : 1)));
    this.step(i, { type: 'start', durable, incarnation: 1 });
  }

  makeByzantine(i: number, behaviour: Behaviour): void {
    const kind = behaviours.find(({ id }) => id === behaviour.what);
    if (!kind) throw new Error(`no such lie: ${behaviour.what}`);
    const baseContext = this.#contextOf(i);
    const context = {
      ...baseContext,
      createTwin: () => this.#options.createReplica(baseContext),
      readDisk: () => new Map(),
    };
    this.replicas[i] = withLie(this.#replicaAt(i), { kind, behaviour, context, viewOf: () => 0 });
    this.#liars.add(i);
  }

  propose(i: number, value: Bit): void {
    const { instance } = this.#replicaAt(i).state.open;
    this.step(i, { type: 'operate', operation: { type: 'propose', instance, value } });
  }

  summary(i: number) {
    return summarize(this.#replicaAt(i).state);
  }

  /** By round: the coins for which this replica has had enough shares. */
  coinsKnownTo(i: number): ReadonlyMap<number, Bit> {
    return this.#knownCoins[i] ?? new Map();
  }

  /** Delivers the selected messages in order. A pick that matches no message is skipped. */
  deliverPicks(moves: readonly PacketPick[]): void {
    for (const move of moves) this.deliver((packet) => isPickedBy(move, packet));
  }

  /** Delivers the oldest packet that matches the filter. Returns whether there was one. */
  deliver(filter: (packet: Packet, index: number) => boolean): boolean {
    const index = this.packets.findIndex(filter);
    if (index < 0) return false;
    const [{ from, to, message }] = this.packets.splice(index, 1) as [Packet];
    this.step(to, { type: 'receive', from: this.voters[from] as ReplicaId, message });
    return true;
  }

  /** Steps replica `i`. Its disk writes, its host's jobs and its messages to itself complete at once. */
  step(i: number, first: Event<CoinMessage>): void {
    const replica = this.#replicaAt(i);
    const isHonest = !this.#liars.has(i);
    const events = [first];
    for (const event of events) {
      const effects = replica.step(event);
      if (isHonest) this.violations.push(...this.#checker.check(replica.state, effects, event));
      for (const effect of effects) {
        if (effect.type === 'persist') this.#writeToDisk(i, effect.writes);
        if (effect.type === 'send') events.push(...this.#send(i, effect));
        if (effect.type === 'ask' && effect.job.type === 'coin') {
          events.push(...this.#openCoin(i, effect.job.shares));
        }
      }
    }
  }

  #writeToDisk(i: number, writes: readonly Write[]): void {
    const disk = this.disks[i] ?? new Map<string, Json>();
    for (const write of writes) {
      if (write.type === 'put') {
        disk.set(write.key, write.value);
        continue;
      }
      for (const key of disk.keys()) {
        if (key >= write.from && key < write.to) disk.delete(key);
      }
    }
  }

  /** Queues the packets for others. Returns the event for the sender, if it is among the receivers. */
  #send(i: number, effect: Extract<CoinEffect, { type: 'send' }>): Event<CoinMessage>[] {
    const self = this.voters[i] as ReplicaId;
    const { message } = effect;
    if (!this.#liars.has(i)) this.violations.push(...this.#checker.checkSent(self, effect));
    const ownEvents: Event<CoinMessage>[] = [];
    for (const id of effect.to) {
      if (id === self) ownEvents.push({ type: 'receive', from: self, message });
      else this.packets.push({ from: i, to: this.voters.indexOf(id), message });
    }
    return ownEvents;
  }

  /** The event with which the host reveals a coin; none if the shares are too few. */
  #openCoin(i: number, shares: readonly Signed<CoinName>[]): Event<CoinMessage>[] {
    const body = shares[0]?.body;
    if (!body || shares.length < sharesNeeded(this.voters.length)) return [];
    const coin = this.#options.coinOf(body);
    this.#knownCoins[i]?.set(body.round, coin);
    return [{ type: 'answer', answer: { type: 'coin', body, coin } }];
  }

  #replicaAt(i: number): CoinReplica {
    return this.replicas[i] as CoinReplica;
  }

  #contextOf(i: number): ReplicaContext {
    const { voters } = this;
    const { switches = [] } = this.#options;
    return {
      self: voters[i] as ReplicaId,
      voters,
      timing: profiles.fast,
      service: new Service(),
      switches,
    };
  }
}
