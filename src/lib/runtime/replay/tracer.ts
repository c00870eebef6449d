/**
 * Reads one recorded incarnation step by step, and traces each step as its host did then. All comes from the lines,
 * except `summary`, which needs a core that reproduces them.
 */
import * as v from 'valibot';
import {
  configurationSchema,
  summarySchema,
  type MessageSummary,
  type ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event, Ticks } from '#protocols/shared/contract/replica.ts';
import { commandSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { protocolNamed, type AnyOutline } from '#protocols/registry.ts';
import { faultlessDevice } from '#runtime/controls/actions.ts';
import { ExecutedDigests, type ExecutedDigest } from '#runtime/host/trace/executed-digests.ts';
import {
  effectsPerKindMax,
  toWireTraceEvent,
  wireCauseSchema,
  wireEffectSchema,
  type WireTraceEffect,
  type WireTraceEvent,
} from '#runtime/host/trace/trace-wire.ts';
import type { TracedCause, TracedEffect, TraceEvent } from '#runtime/host/trace/trace.ts';
import { listOf } from '#runtime/budget/list-schema.ts';
import type { SavedRunLine } from '#runtime/room/recording/saved-run-format.ts';
import { eventFromRecording } from '#runtime/tab/replica/recorder.ts';
import { StorePublisher } from '#runtime/tab/replica/store-publisher.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { summarizeStoredMessage, type Receipt, type ReceiptIndex } from './recorded-messages.ts';
import { RecordedStore } from './recorded-store.ts';
import type { ReplayedIncarnation } from './replayed-incarnation.ts';

/** The lines that have a time at which something happened. */
type TimedLine = Extract<SavedRunLine, { type: 'step' | 'lies' }>;
type StepLine = Extract<SavedRunLine, { type: 'step' }>;
type AnyEffect = Effect<unknown, unknown>;

/** The effects that differ from their form in a trace, as far as they are read here. */
const unconvertedEffectSchema = v.variant('type', [
  v.object({ type: v.literal('send'), to: listOf(replicaIdSchema, 2 * limits.votersMax) }),
  v.object({ type: v.literal('setTimer'), timer: v.string(), ticksMax: v.number() }),
  v.object({ type: v.literal('cancelTimer'), timer: v.string() }),
  v.object({
    type: v.literal('take'),
    command: commandSchema,
    writer: v.optional(replicaIdSchema),
  }),
  v.object({ type: v.literal('persist'), writes: v.array(v.unknown()) }),
]);

/** The note that Raft has recorded at each change of its membership, and at a restart after one. */
const configurationNoteSchema = v.object({
  note: v.literal('configurationInForce'),
  ...configurationSchema.entries,
});

export class ReplayTracer {
  readonly replay: ReplayedIncarnation;
  readonly store: RecordedStore;
  readonly storeReports: StorePublisher;
  /** The next step or change of lies; `null` at the end of the recording. */
  next: TimedLine | null = null;
  /** The settings of the device. Their lines have no time, so they count from the next line that has one. */
  device = faultlessDevice;
  /** The replica's membership; `null` while it is the epoch's roster. */
  configuration: ReplicaSummary['configuration'] | null = null;
  /** How many messages the replica has sent to others. */
  sent = 0;
  readonly #lines: AsyncIterator<SavedRunLine>;
  readonly #receipts: ReceiptIndex;
  readonly #digests: ExecutedDigests;
  readonly #protocol: AnyOutline;
  /** Today's protocol, for messages that it may be unable to read. */
  readonly #tolerantProtocol: AnyOutline;
  /** Replayed traces must pass the same schemas as live traces in a room. */
  readonly #causeSchema: v.GenericSchema;
  readonly #effectSchema: v.GenericSchema;
  readonly #summarySchema: v.GenericSchema;
  /** When each running timer was set. */
  readonly #timers = new Map<string, number>();

  /** @param lines the lines of `replay` that follow its header. Call {@link readAhead} first */
  constructor(
    replay: ReplayedIncarnation,
    lines: AsyncIterator<SavedRunLine>,
    receipts: ReceiptIndex,
  ) {
    const protocol = protocolNamed(replay.head.genesis.protocol);
    this.replay = replay;
    this.store = new RecordedStore(replay.head.base);
    this.storeReports = new StorePublisher(this.store.service, 0);
    this.#lines = lines;
    this.#receipts = receipts;
    this.#digests = new ExecutedDigests(protocol, replay.service);
    this.#protocol = protocol;
    this.#tolerantProtocol = {
      ...protocol,
      summarizeMessage: (message) => summarizeStoredMessage(protocol, message),
    };
    this.#causeSchema = wireCauseSchema(protocol);
    this.#effectSchema = wireEffectSchema(protocol);
    this.#summarySchema = summarySchema(protocol.detail);
  }

  /** The replica's current state; `null` unless today's core has reproduced all steps so far. */
  get summary(): ReplicaSummary | null {
    const { summary } = this.replay;
    return v.is(this.#summarySchema, summary) ? summary : null;
  }

  /** The digests of what was executed since the last call. Only a core knows the digest of its whole state. */
  nextDigests(): readonly ExecutedDigest[] {
    return this.#digests
      .nextReport()
      .filter(([of]) => of === 'command' || this.replay.isReproduced);
  }

  /** Plays the lines without a time, up to the next one that has one. */
  async readAhead(): Promise<void> {
    for (this.next = null; !this.next;) {
      const { value: line, done } = await this.#lines.next();
      if (done) {
        this.device = this.replay.device;
        return;
      }
      if (line.type === 'run' || line.type === 'life')
        throw new Error('lines are in the wrong order');
      if (line.type === 'step' || line.type === 'lies') this.next = line;
      else await this.replay.playLine(line);
    }
  }

  /**
   * Plays {@link next}, which happened at `at`.
   * @param order the number of a step among those of all replicas
   * @returns the trace of the step; `null` for a change of lies, or a malformed step
   */
  async play(at: number, order: number): Promise<WireTraceEvent<unknown> | null> {
    const line = this.next;
    if (!line) throw new Error('a step is missing');
    await this.replay.playLine(line);
    this.device = this.replay.device;
    const event = line.type === 'step' ? this.#trace(line, at, order) : null;
    await this.readAhead();
    return event;
  }

  #trace(line: StepLine, at: number, order: number): WireTraceEvent<unknown> | null {
    const { head, steps, isReproduced, service } = this.replay;
    try {
      const event = eventFromRecording(line.event);
      const effects = this.replay.effects.filter(this.#isWellFormed);
      const drawn = [...(line.ticks ?? [])];
      const traced: TraceEvent<unknown, unknown> = {
        replica: head.member,
        incarnation: head.incarnation,
        number: steps,
        at,
        lamport: order,
        clock: line.clock ?? [],
        cause: this.#causeOf(event, line, at),
        effects: effects.map((effect) => tracedEffectOf(effect, drawn)),
      };
      const wire = toWireTraceEvent(isReproduced ? this.#protocol : this.#tolerantProtocol, traced);
      for (const effect of effects) this.#learn(effect, at);
      this.store.add(event, effects, isReproduced ? service.store : null);
      this.storeReports.add(traced);
      this.#digests.add(traced.effects);
      if (!v.is(this.#causeSchema, wire.cause)) return null;
      const isPartial = this.replay.effects.length < line.effects.length;
      const shown = wire.effects.filter(
        (effect) => !needsConversion(effect) || v.is(this.#effectSchema, effect),
      );
      return { ...wire, effects: isPartial ? [...shown, ...this.#sendsMissingIn(shown)] : shown };
    } catch {
      return null;
    }
  }

  readonly #isWellFormed = (effect: unknown): effect is AnyEffect =>
    v.is(
      needsConversion(effect as AnyEffect) ? unconvertedEffectSchema : this.#effectSchema,
      effect,
    );

  #causeOf(event: Event<unknown>, { sentIn }: StepLine, at: number): TracedCause<unknown> {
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

  #learn(effect: AnyEffect, at: number): void {
    if (effect.type === 'setTimer') this.#timers.set(effect.timer, at);
    if (effect.type === 'send')
      this.sent += effect.to.filter((to) => to !== this.replay.member).length;
    if (effect.type === 'note' && v.is(configurationNoteSchema, effect.note)) {
      const { voters, votersOld, learners } = effect.note;
      this.configuration = { voters, votersOld, learners };
    }
  }

  /** A busy replica has recorded only the checksums of its messages. Their receivers have recorded the messages. */
  #sendsMissingIn(shown: readonly WireTraceEffect<unknown>[]): WireTraceEffect<unknown>[] {
    const { member, head, steps } = this.replay;
    const isShown = ({ to, message }: Receipt): boolean =>
      shown.some(
        (one) => one.type === 'send' && one.message.name === message.name && one.to.includes(to),
      );
    const receivers = new Map<string, { message: MessageSummary; to: Set<ReplicaId> }>();
    for (const receipt of this.#receipts.of(member, [head.incarnation, steps])) {
      if (isShown(receipt)) continue;
      const key = JSON.stringify(receipt.message);
      const send = receivers.get(key) ?? { message: receipt.message, to: new Set() };
      receivers.set(key, send);
      send.to.add(receipt.to);
    }
    const sends = [...receivers.values()].slice(0, effectsPerKindMax);
    this.sent += sends.reduce((sum, { to }) => sum + to.size, 0);
    return sends.map(({ message, to }) => ({ type: 'send', to: [...to], message }));
  }
}

const unconvertedTypes = new Set<string>(
  unconvertedEffectSchema.options.map(({ entries }) => entries.type.literal),
);
const needsConversion = ({ type }: { readonly type: string }): boolean =>
  unconvertedTypes.has(type);

/** Converts an effect to its form in a trace. Each `setTimer` takes its recorded duration from the front of `drawn`. */
function tracedEffectOf(effect: AnyEffect, drawn: Ticks[]): TracedEffect<unknown, unknown> {
  if (effect.type === 'persist') return { type: 'persist', records: effect.writes.length };
  if (effect.type !== 'setTimer') return effect;
  const { type, timer, ticksMax } = effect;
  return { type, timer, ticks: drawn.shift() ?? ticksMax };
}
