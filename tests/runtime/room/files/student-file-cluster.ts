/** A cluster of files as a room runs them, on a bad network with crashes. It records each incarnation as a tab does. */
import { clientId, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event, Json } from '#protocols/shared/contract/replica.ts';
import type { CompiledFile, Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { OwnMessage } from '#protocols/own/messages.ts';
import type { RuleBreach, Duty } from '#protocols/own/room-outline.ts';
import { RoomReplica } from '#protocols/own/room-replica.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { ReplicaRecorder } from '#runtime/tab/replica/recorder.ts';
import type { AnyReplica } from '#runtime/tab/replica/switchable-replica.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { sandbox as real } from '../../sandbox/sandbox-fixtures.ts';
import { numberedMemberId } from '../guard/guard-fixture.ts';

const compiled = new Map<string, CompiledFile>();
/** It compiles each file once, since these runs restart often. */
const sandbox: Sandbox = {
  compile(source, runtime) {
    const file = compiled.get(source) ?? real.compile(source, runtime);
    compiled.set(source, file);
    return file;
  },
};

export interface StudentFileIncarnation {
  readonly place: number;
  readonly source: string;
  readonly core: RoomReplica;
  readonly recorder: ReplicaRecorder;
  readonly recorded: AnyReplica;
  /** When each of its timers expires. */
  readonly timers: Map<string, number>;
  /** All that it has ever reported. */
  readonly missed: Set<Duty>;
}

export interface StudentFileClusterOptions {
  readonly sources: readonly string[];
  readonly seed: number;
  /** Nothing crashes, and every message arrives at once. */
  readonly isCalm?: boolean;
  /** Changes the messages that the last seat sends. */
  readonly lie?: (message: OwnMessage, random: SeededRandom) => OwnMessage;
}

const tickMs = 10;

/** Applies the writes among `effects` to `disk`, and returns `effects`. */
export function storeWrites<E extends Effect<OwnMessage, unknown>>(
  disk: Map<string, Json>,
  effects: readonly E[],
): readonly E[] {
  for (const write of effects.flatMap((one) => (one.type === 'persist' ? one.writes : []))) {
    if (write.type === 'put') disk.set(write.key, write.value);
    else for (const key of disk.keys()) if (write.from <= key && key < write.to) disk.delete(key);
  }
  return effects;
}

export class StudentFileCluster {
  readonly voters: readonly ReplicaId[];
  /** All incarnations, in the order of their starts. */
  readonly incarnations: StudentFileIncarnation[] = [];
  readonly #plan: StudentFileClusterOptions;
  readonly #random: SeededRandom;
  readonly #disks: Map<string, Json>[];
  readonly #running: StudentFileIncarnation[] = [];
  #flying: { at: number; to: number; event: Event<OwnMessage> }[] = [];
  #now = 0;
  /** The place that hears nothing and is not heard. */
  #cutOff = -1;

  constructor(plan: StudentFileClusterOptions) {
    this.#plan = plan;
    this.#random = new SeededRandom(plan.seed, 'files');
    this.voters = plan.sources.map((_, place) => numberedMemberId(place));
    this.#disks = plan.sources.map(() => new Map());
    for (const place of plan.sources.keys()) this.#start(place);
  }

  /** What the incarnations at these places have reported. */
  breachesAt(...places: readonly number[]): readonly RuleBreach[] {
    return this.incarnations.flatMap(
      ({ place, core }) => (places.includes(place) && core.state.breach) || [],
    );
  }

  /** The duties that the incarnations at these places have missed at any moment. */
  missedAt(...places: readonly number[]): readonly Duty[] {
    return this.incarnations.flatMap(({ place, missed }) =>
      places.includes(place) ? [...missed] : [],
    );
  }

  get commitIndex(): number {
    return Math.max(...this.incarnations.map(({ core }) => core.state.committedCommands.length));
  }

  run(ms: number, isDone = () => false): this {
    const random = this.#random;
    for (; this.#now < ms && !isDone(); this.#now += tickMs) {
      const place = random.between(0, this.voters.length - 1);
      if (!this.#plan.isCalm) this.#disturb(place);
      if (random.chance(150)) this.#request(place);
      const due = this.#flying.filter(({ at }) => at <= this.#now);
      this.#flying = this.#flying.filter(({ at }) => at > this.#now);
      for (const { to, event } of due) this.#step(to, event);
      for (const [owner, { timers }] of this.#running.entries()) {
        const expired = [...timers].filter(([, at]) => at <= this.#now);
        for (const [timer] of expired) {
          if ((timers.get(timer) ?? Infinity) > this.#now) continue;
          timers.delete(timer);
          this.#step(owner, { type: 'timeout', timer });
        }
      }
    }
    for (const { core } of this.#running) core.close();
    return this;
  }

  #disturb(place: number): void {
    const random = this.#random;
    if (random.chance(20)) this.#start(place);
    if (random.chance(15)) this.#cutOff = random.chance(700) ? place : -1;
  }

  #start(place: number): void {
    const { sources } = this.#plan;
    const { voters } = this;
    const source = sources[place] ?? '';
    const context = {
      self: numberedMemberId(place),
      voters,
      timing: profiles.fast,
      service: new Service(),
    };
    const core = new RoomReplica(context, { sandbox, source }, {});
    const recorder = new ReplicaRecorder(browserThreadPlatform.clock, Infinity);
    const recorded = recorder.over(core as AnyReplica);
    const started = {
      place,
      source,
      core,
      recorder,
      recorded,
      timers: new Map(),
      missed: new Set<Duty>(),
    };
    this.#running[place]?.core.close();
    this.#running[place] = started;
    const incarnation = this.incarnations.push(started);
    this.#step(place, { type: 'start', durable: new Map(this.#disks[place]), incarnation });
    this.#step(place, { type: 'answer', answer: { type: 'flipped', value: incarnation } });
  }

  #request(place: number): void {
    const client = clientId(numberedMemberId(place), `${this.#now}`.padStart(8, '0'));
    const command = { op: 'put', key: 'time', value: `${this.#now}` } as const;
    this.#step(place, { type: 'request', requests: [{ client, seq: 1, ackedBelow: 1, command }] });
  }

  #step(place: number, event: Event<OwnMessage>): void {
    const { core, recorded, timers, missed } = this.#running[place] as StudentFileIncarnation;
    const effects = recorded.step(event) as Effect<OwnMessage, unknown>[];
    if (core.state.missedDuty) missed.add(core.state.missedDuty);
    for (const effect of storeWrites(this.#disks[place] as Map<string, Json>, effects)) {
      if (effect.type === 'send') this.#send(place, effect);
      if (effect.type === 'cancelTimer') timers.delete(effect.timer);
      if (effect.type === 'setTimer') {
        timers.set(
          effect.timer,
          this.#now + this.#random.between(effect.ticksMin, effect.ticksMax),
        );
      }
    }
  }

  #send(from: number, effect: Extract<Effect<OwnMessage, unknown>, { type: 'send' }>): void {
    const random = this.#random;
    const to = this.voters.findIndex((id) => effect.to.includes(id));
    const lie = from === this.voters.length - 1 ? this.#plan.lie : undefined;
    if ([from, to].includes(this.#cutOff)) return;
    const { isCalm } = this.#plan;
    for (let copies = isCalm ? 1 : random.pick([0, 1, 1, 1, 1, 1, 2]); copies > 0; copies--) {
      const message = lie?.(effect.message, random) ?? effect.message;
      const at = this.#now + (isCalm ? 0 : random.exponential(random.chance(100) ? 500 : 50));
      this.#flying.push({
        at,
        to,
        event: { type: 'receive', from: numberedMemberId(from), message },
      });
    }
  }
}
