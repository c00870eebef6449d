/** The cores of this project that sign nothing. Writes finish at once, and time passes only when nothing else can. */
import type { Event } from '#protocols/shared/contract/replica.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { AnyProtocol } from '#protocols/registry.ts';
import {
  serviceForLoad,
  ClosedLoopLoad,
  benchRequestOf,
  type BenchLoad,
  type BenchCluster,
} from './closed-loop.ts';

interface Machine {
  readonly self: ReplicaId;
  readonly replica: ReturnType<AnyProtocol['create']>;
  inbox: Event<unknown>[];
  /** When each timer expires. */
  readonly timers: Map<string, number>;
}

/** Timers that may expire before the first answer. */
const startTimersMax = 1_000;

export class UnsignedCluster implements BenchCluster {
  readonly #machines: ReadonlyMap<ReplicaId, Machine>;
  /** It gets the requests: the leader, or the first replica if there is none. */
  #first: Machine;
  #now = 0;
  #committed = 1;
  #answered = 0;

  constructor(n: number, protocol: AnyProtocol) {
    const ids = Array.from({ length: n }, (_, i) => i.toString(16).padStart(32, '0') as ReplicaId);
    const all = ids.map((self): Machine => {
      const context = { self, voters: ids, timing: profiles.fast, service: serviceForLoad() };
      return { self, replica: protocol.create(context), inbox: [], timers: new Map() };
    });
    this.#machines = new Map(all.map((one) => [one.self, one]));
    this.#first = all[0] as Machine;
    for (const one of all) this.#step(one, { type: 'start', durable: new Map(), incarnation: 1 });
    // The cluster is ready when it has answered one request.
    for (let timers = 0; this.#answered === 0; timers++) {
      if (timers > startTimersMax) throw new Error('The cluster does not answer a first request.');
      this.#expire();
      this.#step(this.#first, { type: 'request', requests: [benchRequestOf(1, 1)] });
      while (this.#round());
    }
    const leader = all.find(({ replica }) => protocol.summarize(replica.state).role === 'leader');
    this.#first = leader ?? this.#first;
  }

  commit(count: number, load: BenchLoad): void {
    const loop = new ClosedLoopLoad(this.#committed + 1, count, load);
    this.#committed += count;
    while (!loop.isDone) {
      this.#answered = 0;
      for (const requests of loop.due()) this.#step(this.#first, { type: 'request', requests });
      if (!this.#round()) this.#expire();
      loop.answered(this.#answered);
    }
  }

  /** Every replica handles all its messages. Returns whether there were any. */
  #round(): boolean {
    let handled = 0;
    for (const machine of this.#machines.values()) {
      const events = machine.inbox;
      machine.inbox = [];
      handled += events.length;
      for (const event of events) this.#step(machine, event);
    }
    return handled > 0;
  }

  /** Lets the next timer expire, if one runs. */
  #expire(): void {
    const [next] = [...this.#machines.values()]
      .flatMap((machine) => [...machine.timers].map(([timer, at]) => ({ machine, timer, at })))
      .sort((a, b) => a.at - b.at);
    if (!next) return;
    this.#now = next.at;
    next.machine.timers.delete(next.timer);
    this.#step(next.machine, { type: 'timeout', timer: next.timer });
  }

  #step(machine: Machine, event: Event<unknown>): void {
    const { self, replica, timers } = machine;
    for (const effect of replica.step(event)) {
      if (effect.type === 'send') {
        const received = { type: 'receive', from: self, message: effect.message } as const;
        for (const to of effect.to) {
          if (to === self) this.#step(machine, received);
          else this.#machines.get(to)?.inbox.push(received);
        }
      } else if (effect.type === 'reply') {
        if (effect.reply.type === 'done') this.#answered++;
      } else if (effect.type === 'setTimer') {
        const ticks = machine === this.#first ? effect.ticksMin : effect.ticksMax;
        timers.set(effect.timer, this.#now + ticks);
      } else if (effect.type === 'cancelTimer') timers.delete(effect.timer);
    }
  }
}
