/** Paxos replicas without time: a test delivers each message and ends each timer. The invariants are always checked. */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { ClientMessage, ClientReply } from '#protocols/shared/contract/service/client.ts';
import type { Event, Json } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { PaxosNote } from '#protocols/paxos/events.ts';
import type { PaxosMessage } from '#protocols/paxos/messages.ts';
import type { PaxosProtocol } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { summarizeMessage } from '#protocols/paxos/summary.ts';
import type { PaxosReplica } from '#protocols/paxos/faults/bugs.ts';
import { variantHarness } from '#protocols/paxos/faults/index.ts';
import { assertNoViolation } from '../fixtures/simulation-driver.ts';
import { c, put, r, roster } from '../fixtures/ids.ts';
import { testService } from '../fixtures/service.ts';

export interface InFlightMessage {
  readonly from: number;
  readonly to: number;
  /** As screens call the message. */
  readonly name: string;
  readonly message: PaxosMessage;
}

export class ManualPaxosCluster {
  /** Messages on their way, and all that were ever sent between distinct replicas. */
  inFlight: InFlightMessage[] = [];
  readonly sent: InFlightMessage[] = [];
  readonly notes: PaxosNote[] = [];
  readonly replies: ClientReply[] = [];
  /** The bounds of the last `retry` timer that was set. */
  wait: readonly number[] = [];
  readonly disks: Map<string, Json>[];
  readonly all: readonly number[];
  readonly #replicas: (PaxosReplica | null)[] = [];
  readonly #create: (i: number) => PaxosReplica;
  readonly #checker;
  #seq = 0;

  constructor(protocol: PaxosProtocol, n: number, { switches = [] as string[], every = 0 } = {}) {
    const harness = variantHarness(protocol);
    const context = { voters: roster(n), timing: profiles.fast, switches };
    this.all = [...context.voters.keys()];
    this.disks = this.all.map(() => new Map());
    this.#checker = harness.createChecker(
      (id) => this.disks[context.voters.indexOf(id)] ?? new Map(),
    );
    this.#create = (i) =>
      harness.create({ ...context, self: r(i), service: testService() }, { every, kept: 0 });
    for (const i of this.all) this.restart(i);
  }

  state(i: number) {
    return (this.#replicas[i] as PaxosReplica).state;
  }

  /** The values of the slots that `i` has executed; `-` is a no-op. */
  log(i: number): string {
    const { decisions, decidedUpTo } = this.state(i);
    const votes = decisions.entries().flatMap(([slot, vote]) => (slot <= decidedUpTo ? vote : []));
    const texts = votes
      .sort((a, b) => a.slot - b.slot)
      .map(({ value }) =>
        value.requests.map(({ command }) => ('value' in command ? command.value : '')),
      );
    return texts.map((text) => text.join('+') || '-').join(' ');
  }

  noted(name: PaxosNote['note']): PaxosNote[] {
    return this.notes.filter(({ note }) => note === name);
  }

  restart(i: number): void {
    this.#replicas[i] = this.#create(i);
    this.step(i, { type: 'start', durable: new Map(this.disks[i]), incarnation: 1 });
  }

  crash(i: number): void {
    this.#replicas[i] = null;
  }

  /** Returns the request, so that a test can repeat it. */
  write(i: number, value: string): ClientMessage {
    const request = { client: c(0), seq: ++this.#seq, ackedBelow: 1, command: put('k', value) };
    this.step(i, { type: 'request', requests: [request] });
    return request;
  }

  timeout(i: number, timer: string): void {
    this.step(i, { type: 'timeout', timer });
  }

  /** Takes the oldest such message out of the network. */
  take(name: string, from: number, to: number): InFlightMessage {
    const at = this.inFlight.findIndex(
      (one) => one.name === name && one.from === from && one.to === to,
    );
    if (at < 0) throw new Error(`no ${name} from ${from} to ${to}`);
    return this.inFlight.splice(at, 1)[0] as InFlightMessage;
  }

  deliver({ from, to, message }: InFlightMessage): void {
    this.step(to, { type: 'receive', from: r(from), message });
  }

  pass(name: string, from: number, ...to: number[]): void {
    for (const one of to) this.deliver(this.take(name, from, one));
  }

  /** The Prepare of `proposer` reaches `acceptors`, and their promises come back. */
  promise(proposer: number, ...acceptors: number[]): void {
    this.pass('Prepare', proposer, ...acceptors);
    for (const one of acceptors) this.pass('Promise', one, proposer);
  }

  drop(): void {
    this.inFlight = [];
  }

  /** All messages on their way take one delay. Those that are not between two of `among` are lost. */
  delay(among = this.all): void {
    for (const one of this.inFlight.splice(0)) {
      if (among.includes(one.from) && among.includes(one.to)) this.deliver(one);
    }
  }

  deliverAll(among = this.all): void {
    while (this.inFlight.length > 0) this.delay(among);
  }

  /** Nobody of `among` hears a leader any more, and `i` asks them for a ballot. */
  stand(i: number, among = this.all): void {
    for (const one of among) this.timeout(one, timers.leaderHeard);
    this.timeout(i, timers.election);
    this.delay(among);
    this.delay(among);
  }

  elect(i: number, among = this.all): this {
    this.stand(i, among);
    this.deliverAll(among);
    return this;
  }

  sendHeartbeats(i: number, times = 1, among = this.all): void {
    for (let k = 0; k < times; k++) {
      this.timeout(i, timers.heartbeat);
      this.deliverAll(among);
    }
  }

  step(i: number, event: Event<PaxosMessage>): void {
    const replica = this.#replicas[i];
    if (!replica) return;
    const check = ([violation]: Iterable<Violation>) => assertNoViolation(violation ?? null);
    const disk = this.disks[i] as Map<string, Json>;
    const effects = replica.step(event);
    const own: PaxosMessage[] = [];
    check(this.#checker.check(replica.state, effects, event));
    for (const effect of effects) {
      if (effect.type === 'note') this.notes.push(effect.note);
      if (effect.type === 'reply') this.replies.push(effect.reply);
      if (effect.type === 'setTimer' && effect.timer === timers.retry)
        this.wait = [effect.ticksMin, effect.ticksMax];
      for (const write of effect.type === 'persist' ? effect.writes : []) {
        if (write.type === 'put') disk.set(write.key, write.value);
        else
          for (const key of disk.keys()) if (key >= write.from && key < write.to) disk.delete(key);
      }
      if (effect.type !== 'send') continue;
      check(this.#checker.checkSent(r(i), effect));
      const { message } = effect;
      if (effect.to.includes(r(i))) own.push(message);
      for (const to of this.all.filter((one) => one !== i && effect.to.includes(r(one)))) {
        const flight = { from: i, to, name: summarizeMessage(message).name, message };
        this.inFlight.push(flight);
        this.sent.push(flight);
      }
    }
    for (const message of own) this.step(i, { type: 'receive', from: r(i), message });
  }
}
