/** Plays one recorded incarnation step by step, and traces each step as its host did then. */
import * as v from 'valibot';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Ticks } from '#protocols/shared/contract/replica.ts';
import { summarySchema, type ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed, type AnyOutline } from '#protocols/registry.ts';
import type { DeviceSettings } from '#runtime/controls/actions.ts';
import { ExecutedDigests } from '#runtime/host/executed-digests.ts';
import {
  wireCauseSchema,
  wireEffectSchema,
  toWireTraceEvent,
  type WireTraceEvent,
} from '#runtime/host/trace-wire.ts';
import type { TracedCause, TracedEffect, TraceEvent } from '#runtime/host/trace.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import type { SavedRunLine } from '#runtime/room/recording/saved-run-format.ts';
import { eventFromRecording } from '#runtime/tab/replica/recorder.ts';
import { StorePublisher } from '#runtime/tab/replica/store-publisher.ts';
import type { ReplayedIncarnation } from './replayed-incarnation.ts';

type StepLine = Extract<SavedRunLine, { type: 'step' }>;

export interface TracedReplayStep {
  /** The trace event of the step; `null` if the step is malformed. */
  readonly event: WireTraceEvent<unknown> | null;
  /** Whether the step has a `persist`, `apply` or `note` effect. */
  readonly isNotable: boolean;
  /** The lies that the replica tells from this step on; `null` if they have not changed. */
  readonly behaviours: readonly Behaviour[] | null;
}

const malformed = { event: null, isNotable: false };

export class ReplayTracer {
  readonly #incarnation: ReplayedIncarnation;
  readonly store: StorePublisher;
  readonly digests: ExecutedDigests;
  readonly #lines: AsyncIterator<SavedRunLine>;
  readonly #protocol: AnyOutline;
  /** Replayed traces must pass the same schemas as live traces in a room. */
  readonly #causeSchema: v.GenericSchema;
  readonly #effectSchema: v.GenericSchema;
  readonly #summarySchema: v.GenericSchema;
  /** When each running timer was set. */
  readonly #timers = new Map<string, number>();

  /** @param lines the lines of `incarnation` that follow its header */
  constructor(incarnation: ReplayedIncarnation, lines: AsyncIterator<SavedRunLine>) {
    this.#incarnation = incarnation;
    this.store = new StorePublisher(incarnation.service, 0);
    this.#lines = lines;
    this.#protocol = protocolNamed(incarnation.head.genesis.protocol);
    this.digests = new ExecutedDigests(this.#protocol, incarnation.service);
    this.#causeSchema = wireCauseSchema(this.#protocol);
    this.#effectSchema = wireEffectSchema(this.#protocol);
    this.#summarySchema = summarySchema(this.#protocol.detail);
  }

  get member(): ReplicaId {
    return this.#incarnation.head.member;
  }

  get name(): string {
    return this.#incarnation.head.name;
  }

  get incarnation(): number {
    return this.#incarnation.head.incarnation;
  }

  get genesis(): Genesis {
    return this.#incarnation.head.genesis;
  }

  get device(): DeviceSettings {
    return this.#incarnation.device;
  }

  /** Whether the replica's disk lost acknowledged writes before this incarnation. */
  get hasLostWrites(): boolean {
    return this.#incarnation.head.hasLostWrites ?? false;
  }

  get steps(): number {
    return this.#incarnation.steps;
  }

  /** The replica's current state; `null` if it cannot be replayed, or has diverged from the recording. */
  get summary(): ReplicaSummary | null {
    const summary = this.#incarnation.difference ? null : this.#incarnation.summary;
    return v.is(this.#summarySchema, summary) ? summary : null;
  }

  /** Takes the next step, which happened at `at`. `order`: its number among the steps of all replicas. */
  async step(at: number, order: number): Promise<TracedReplayStep> {
    const before = this.#incarnation.declared;
    for (;;) {
      const { value: line, done } = await this.#lines.next();
      if (done) throw new Error('a step is missing');
      if (line.type === 'run' || line.type === 'life')
        throw new Error('lines are in the wrong order');
      await this.#incarnation.playLine(line);
      if (line.type !== 'step') continue;
      const { declared } = this.#incarnation;
      return {
        ...this.#toWire(line, at, order),
        behaviours: declared === before ? null : declared,
      };
    }
  }

  #toWire(
    line: StepLine,
    at: number,
    order: number,
  ): Pick<TracedReplayStep, 'event' | 'isNotable'> {
    try {
      const traced = this.#traced(line, at, order);
      const toWire = toWireTraceEvent(this.#protocol, traced);
      if (!v.is(this.#causeSchema, toWire.cause)) return malformed;
      this.store.add(traced);
      if (!this.#incarnation.difference && !this.#incarnation.problem)
        this.digests.add(traced.effects);
      const effects = toWire.effects.filter((effect) => v.is(this.#effectSchema, effect));
      const isNotable = traced.effects.some(({ type }) =>
        ['persist', 'apply', 'note'].includes(type),
      );
      return { event: { ...toWire, effects }, isNotable };
    } catch {
      return malformed;
    }
  }

  #traced(line: StepLine, at: number, order: number): TraceEvent<unknown, unknown> {
    const { head, steps, effects } = this.#incarnation;
    const cause = this.#cause(line, at);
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

  #cause({ event: recorded, sentIn }: StepLine, at: number): TracedCause<unknown> {
    const event = eventFromRecording(recorded);
    switch (event.type) {
      case 'start':
        return { type: 'start', incarnation: event.incarnation, records: event.durable.size };
      case 'timeout': {
        const silentTicks = Math.round(at - (this.#timers.get(event.timer) ?? at));
        return { ...event, silentTicks };
      }
      case 'receive':
      case 'unverified':
        return { ...event, type: 'receive', ...(sentIn && { sentIn }) };
      default:
        return event;
    }
  }
}

/** Converts an effect to its form in a trace. Each `setTimer` takes its recorded duration from the front of `drawn`. */
function traced(effect: Effect<unknown, unknown>, drawn: Ticks[]): TracedEffect<unknown, unknown> {
  if (effect.type === 'persist') return { type: 'persist', records: effect.writes.length };
  if (effect.type !== 'setTimer') return effect;
  const { type, timer, ticksMax } = effect;
  return { type, timer, ticks: drawn.shift() ?? ticksMax };
}
