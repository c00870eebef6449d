/**
 * Twins (Bano et al., "Twins: BFT Systems Made Robust", 2020), in lock step: four replicas and a twin of one of them,
 * all with honest code. In each view the five are split in two, and no message crosses the split. When no more messages
 * can arrive, all timers fire, or the bare pacemaker ends the view for all. If neither side has a quorum to give up a
 * view, timeouts cross the split after all: otherwise the run would stop there.
 */
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { ClientId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Event, Replica } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { type HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import { genesisCertificate, type Node } from '#protocols/hotstuff/certificates.ts';
import type { HotStuffNote } from '#protocols/hotstuff/events.ts';
import { createReplica } from '#protocols/hotstuff/replica.ts';
import { leaderOf, type Rules } from '#protocols/hotstuff/rules.ts';
import type { HotStuffEffect, HotStuffState } from '#protocols/hotstuff/state.ts';
import { c, put, roster } from '../../fixtures/ids.ts';
import { syncInfoOf, timeouts } from '../statements.ts';
import type { TwinsScenario } from './scenario.ts';
import { testService } from '../../fixtures/service.ts';

export interface TwinsOutcome {
  /** Two honest replicas committed different blocks at one height, or one of them detected a conflict. */
  readonly conflict: boolean;
  /** Height of the highest block that an honest replica committed. */
  readonly committed: number;
}

type HotStuff = Replica<HotStuffMessage, HotStuffState, HotStuffNote>;

interface Packet {
  readonly to: Instance;
  readonly from: ReplicaId;
  readonly message: HotStuffMessage;
}

interface Instance {
  readonly place: number;
  readonly id: ReplicaId;
  readonly replica: HotStuff;
  /** The last view for which it got a request to propose. */
  asked: number;
}

const proof = { key: '', signature: '' };
/** Made once, because a new string for each run would be hashed again. */
const ids = roster(4);
const clients = [0, 1, 2, 3, 4].map(c);
const r = (i: number) => ids[i] as ReplicaId;
const requestOf = (place: number, seq: number): SignedRequest => {
  const client = clients[place] as ClientId;
  return { client, seq, ackedBelow: 1, command: put('x', String(seq)), proof };
};

/** Rounds without progress before timeouts cross the split. */
const patience = 2;

/** Packets in one round at most. With broken rules, two replicas may ask each other for blocks for ever. */
const packetsMax = 5_000;

export class TwinsRun {
  readonly #scenario: TwinsScenario;
  readonly #instances: readonly Instance[];
  #queue: Packet[] = [];
  /** With the bare pacemaker: messages of the next view. */
  #ahead: Packet[] = [];
  #round = 1;
  /** In this round timeouts cross the split. */
  #mended = false;

  constructor(rules: Rules, scenario: TwinsScenario) {
    this.#scenario = scenario;
    const { order, keeps, twinned } = scenario;
    const voters = order.map(r);
    const rotation = { type: 'round-robin', views: keeps } as const;
    this.#instances = [0, 1, 2, 3, twinned].map((identity, place) => {
      const self = r(identity);
      const service = testService();
      const context = { self, voters, timing: profiles.fast, service };
      const replica = createReplica(context, rules, { rotation });
      return { place, id: self, replica, asked: 0 };
    });
  }

  run(): TwinsOutcome {
    for (const one of this.#instances) {
      this.#step(one, { type: 'start', durable: new Map(), incarnation: 1 });
    }
    this.#settle();
    if (this.#scenario.pacemaker === 'bare') this.#runBare();
    else this.#runCertified();
    return this.#ending();
  }

  #runCertified(): void {
    let idle = 0;
    while (idle <= patience && this.#lowestView() <= this.#scenario.splits.length) {
      const before = this.#progress();
      this.#mended = idle === patience;
      for (const one of this.#instances) this.#step(one, { type: 'timeout', timer: 'view' });
      this.#settle();
      idle = this.#progress() === before ? idle + 1 : 0;
    }
  }

  /** A replica without a certificate of the previous view enters by timeouts, which name none. */
  #runBare(): void {
    while (this.#round < this.#scenario.splits.length) {
      const sync = syncInfoOf(genesisCertificate, timeouts(this.#round));
      this.#round++;
      for (const one of this.#instances) {
        this.#step(one, {
          type: 'receive',
          from: one.id,
          message: { type: 'SYNC', sync, asks: false },
        });
      }
      this.#queue.push(...this.#ahead);
      this.#ahead = [];
      this.#settle();
    }
  }

  #settle(): void {
    for (let i = 0; i < Math.min(this.#queue.length, packetsMax); i++) {
      const { to, from, message } = this.#queue[i] as Packet;
      this.#step(to, { type: 'receive', from, message });
    }
    this.#queue = [];
  }

  #step(one: Instance, event: Event<HotStuffMessage>): void {
    const { state } = one.replica;
    const { splits } = this.#scenario;
    if (state.view > splits.length) return;
    for (const effect of one.replica.step(event)) this.#perform(one, effect);
    const { view, requests, setting } = state;
    const leads = leaderOf(view, null, setting) === one.id;
    if (one.asked >= view || view > splits.length || (!leads && requests.size > 0)) return;
    one.asked = view;
    this.#step(one, { type: 'request', requests: [requestOf(one.place, view)] });
  }

  #perform(one: Instance, effect: HotStuffEffect): void {
    if (effect.type !== 'send' || effect.message.type === 'REQUEST') return;
    const { message } = effect;
    const { pacemaker, splits } = this.#scenario;
    if (pacemaker === 'bare' && (message.type === 'SYNC' || message.type === 'TIMEOUT')) return;
    const { view } = one.replica.state;
    const split = splits[view - 1] ?? 0;
    const queue = pacemaker === 'bare' && view > this.#round ? this.#ahead : this.#queue;
    for (const other of this.#instances) {
      if (!effect.to.includes(other.id) || (other.id === one.id && other !== one)) continue;
      const isNear = other === one || ((split >> one.place) & 1) === ((split >> other.place) & 1);
      const passes = isNear || (this.#mended && message.type === 'TIMEOUT');
      if (passes) queue.push({ to: other, from: one.id, message });
    }
  }

  #lowestView(): number {
    return Math.min(...this.#instances.map(({ replica }) => replica.state.view));
  }

  #progress(): number {
    return this.#instances.reduce((sum, { replica }) => sum + replica.state.view, 0);
  }

  #ending(): TwinsOutcome {
    const byHeight = new Map<number, string>();
    let conflict = false;
    for (const { id, replica } of this.#instances) {
      if (id === r(this.#scenario.twinned)) continue;
      const { lastCommitted, stopped } = replica.state;
      conflict ||= stopped !== null;
      for (let node: Node | null = lastCommitted; node; node = node.parent) {
        const digest = byHeight.get(node.height) ?? node.digest;
        byHeight.set(node.height, digest);
        conflict ||= digest !== node.digest;
      }
    }
    return { conflict, committed: Math.max(...byHeight.keys()) };
  }
}
