/** Plays one recorded incarnation step by step, and traces each step as its host did then. */
import * as v from 'valibot';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event, Ticks } from '#protocols/shared/contract/replica.ts';
import { summarySchema, type ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import { protocolNamed, type AnyOutline } from '#protocols/registry.ts';
import type { DeviceSettings } from '#runtime/controls/actions.ts';
import { ExecutedDigests } from '#runtime/host/executed-digests.ts';
import { causeSchema, effectSchema, show, type ShownEvent } from '#runtime/host/trace-wire.ts';
import type { TracedCause, TracedEffect, TraceEvent } from '#runtime/host/trace.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import type { SavedLine } from '#runtime/room/recording/lines.ts';
import { eventOf } from '#runtime/tab/replica/recorder.ts';
import { StorePublisher } from '#runtime/tab/replica/store-publisher.ts';
import type { ReplayedLife } from './life.ts';

type StepLine = Extract<SavedLine, { type: 'step' }>;

export interface Played {
  /** `null` if the step is malformed. */
  readonly event: ShownEvent<unknown> | null;
  /** Whether it wrote, executed or noted something. */
  readonly isNews: boolean;
  /** In which ways the replica lies from this step on; `null`: as before. */
  readonly behaviours: readonly Behaviour[] | null;
}

const malformed = { event: null, isNews: false };

export class Tracer {
  readonly #life: ReplayedLife;
  readonly store: StorePublisher;
  readonly digests: ExecutedDigests;
  readonly #lines: AsyncIterator<SavedLine>;
  readonly #protocol: AnyOutline;
  /** A stage gets only what a screen in a room would accept as a trace. */
  readonly #causeSchema: v.GenericSchema;
  readonly #effectSchema: v.GenericSchema;
  readonly #summarySchema: v.GenericSchema;
  /** When each running timer was set. */
  readonly #timers = new Map<string, number>();

  /** @param lines those of `life` after its head */
  constructor(life: ReplayedLife, lines: AsyncIterator<SavedLine>) {
    this.#life = life;
    this.store = new StorePublisher(life.service, 0);
    this.#lines = lines;
    this.#protocol = protocolNamed(life.head.genesis.protocol);
    this.digests = new ExecutedDigests(this.#protocol, life.service);
    this.#causeSchema = causeSchema(this.#protocol);
    this.#effectSchema = effectSchema(this.#protocol);
    this.#summarySchema = summarySchema(this.#protocol.detail);
  }

  get member(): ReplicaId {
    return this.#life.head.member;
  }

  get name(): string {
    return this.#life.head.name;
  }

  get incarnation(): number {
    return this.#life.head.incarnation;
  }

  get genesis(): Genesis {
    return this.#life.head.genesis;
  }

  get device(): DeviceSettings {
    return this.#life.device;
  }

  /** Whether its disk has lost acknowledged writes before this incarnation. */
  get hasLostWrites(): boolean {
    return this.#life.head.hasLostWrites ?? false;
  }

  get steps(): number {
    return this.#life.steps;
  }

  /** `null` if it cannot be stepped, or no longer does what was recorded. */
  get summary(): ReplicaSummary | null {
    const summary = this.#life.difference ? null : this.#life.summary;
    return v.is(this.#summarySchema, summary) ? summary : null;
  }

  /** Takes the next step, which happened at `at`. `order`: its number among the steps of all replicas. */
  async step(at: number, order: number): Promise<Played> {
    const before = this.#life.declared;
    for (;;) {
      const { value: line, done } = await this.#lines.next();
      if (done) throw new Error('a step is missing');
      if (line.type === 'run' || line.type === 'life')
        throw new Error('lines are in the wrong order');
      await this.#life.playLine(line);
      if (line.type !== 'step') continue;
      const { declared } = this.#life;
      return { ...this.#shown(line, at, order), behaviours: declared === before ? null : declared };
    }
  }

  #shown(line: StepLine, at: number, order: number): Pick<Played, 'event' | 'isNews'> {
    try {
      const traced = this.#traced(line, at, order);
      const shown = show(this.#protocol, traced);
      if (!v.is(this.#causeSchema, shown.cause)) return malformed;
      this.store.add(traced);
      if (!this.#life.difference && !this.#life.problem) this.digests.add(traced.effects);
      const effects = shown.effects.filter((effect) => v.is(this.#effectSchema, effect));
      const isNews = traced.effects.some(({ type }) => ['persist', 'apply', 'note'].includes(type));
      return { event: { ...shown, effects }, isNews };
    } catch {
      return malformed;
    }
  }

  #traced(line: StepLine, at: number, order: number): TraceEvent<unknown, unknown> {
    const { head, steps, effects } = this.#life;
    const cause = this.#cause(eventOf(line.event), at);
    const drawn = [...(line.ticks ?? [])];
    return {
      replica: head.member,
      incarnation: head.incarnation,
      number: steps,
      at,
      lamport: order,
      clock: line.clock ?? [],
      cause,
      effects: (effects as Effect<unknown, unknown>[]).map((effect) => {
        if (effect.type === 'setTimer') this.#timers.set(effect.timer, at);
        return traced(effect, drawn);
      }),
    };
  }

  #cause(event: Event<unknown>, at: number): TracedCause<unknown> {
    switch (event.type) {
      case 'start':
        return { type: 'start', incarnation: event.incarnation, records: event.durable.size };
      case 'timeout': {
        const silentTicks = Math.round(at - (this.#timers.get(event.timer) ?? at));
        return { ...event, silentTicks };
      }
      case 'unverified':
        return { ...event, type: 'receive' };
      default:
        return event;
    }
  }
}

/** `drawn`: how long the next timers run, in order. */
function traced(effect: Effect<unknown, unknown>, drawn: Ticks[]): TracedEffect<unknown, unknown> {
  if (effect.type === 'persist') return { type: 'persist', records: effect.writes.length };
  if (effect.type !== 'setTimer') return effect;
  const { type, timer, ticksMax } = effect;
  return { type, timer, ticks: drawn.shift() ?? ticksMax };
}
