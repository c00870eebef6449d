/**
 * Collects the trace of one replica into batches for the screens. A batch fits one frame. The next batch waits until
 * the page has sent the last one and the screens have had time to read it.
 *
 * Of many routine events, a batch shows only the newest, and screens count the missing ones: a full trace of a busy
 * replica took as much work as the replica itself. Notes of a replica (an election, a refusal) are not routine and are
 * sent at once, unless the protocol makes such a note with every decision. A write is sent as soon as screens can read
 * it, but the writes and checkpoints of a busy replica are collected for longer.
 */
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  delayBehind,
  heartbeatsMissedMs,
  type TimeoutStretch,
  type Timing,
} from '#protocols/shared/contract/timing.ts';
import type { ExecutedDigest } from '#runtime/host/trace/executed-digests.ts';
import type { LogicalClock } from '#runtime/host/trace/logical-clock.ts';
import { MessageTally } from '#runtime/host/trace/message-tally.ts';
import { toWireTraceEvent } from '#runtime/host/trace/trace-wire.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { packText } from '#runtime/host/wire/packing.ts';
import type { EpochConfig } from '../worker-messages.ts';

/** The size limit of a batch. It fits the payload of one data-channel frame even if compression saves nothing. */
const batchCharactersMax = 15_800;
/** How fast a screen can read the text of each replica. A slow phone takes 10 ms to parse and check a full batch. */
const charactersPerMs = 40;
/** Matches writer ids and the field names of commands. They repeat and are cheap, so the rate limit ignores them. */
const repeatedText = /,"writer":"\w+"|"(?:batch|command|op|key|value)":/g;
/**
 * The rate limit of a large room: trace batches per second to one screen, from all replicas together. Routine events
 * wait for the regular report. Without this limit, 31 tabs exchanged 4,000 batches a second for heartbeats.
 */
const batchesPerSecond = 16;
/**
 * Interval of the regular report, in ms. `brief` is for a small cluster whose heartbeats no screen shows in full. It is a
 * little longer than the pause between automatic writes, so those need no other batch between them.
 */
const regularMs = { full: 1_000, large: 2_000, brief: 2_800 } as const;
/**
 * If no screen shows all steps, a batch leaves this long after a write has begun, in ms, so that it holds the whole write.
 * Screens are not drawn more often.
 */
const collectMs = 250;
/**
 * A replica is busy while it executes more than `perSecond` commands a second, after a burst of `burst`. People do not
 * write that fast, and nobody can follow it on a screen.
 */
export const busyCommands = { perSecond: 10, burst: 10 } as const;
/**
 * The interval of a busy replica's batches, and how long it stays busy without commands, in ms. Screens wait a second
 * for the causes of a step, so the next batch still comes in time if one is lost.
 */
export const busyMs = 400;
/** The minimum interval of batches that other replicas trigger, because a liar could trigger one with every message. */
const followMs = 20;
/** The maximum number of non-routine events queued for the next batch: about as many as one batch can hold. */
const notableMax = 128;
/** The maximum number of protocol notes that are buffered for the replica's own page between two batches. */
const ownNotesMax = 128;
/**
 * The maximum number of routine events in one batch. An idle room stays below it: five replicas with the `fast` timing
 * produce 100 events a second.
 */
export const routineTraceEventsMax = 16;

export class TracePublisher<M, S, N> {
  /** Whether some screen shows all steps, heartbeats too: the wall, or an open inspector. */
  isShownInFull = true;
  /** In a slow room, a large cluster publishes less often: its traces may be what congests the network. */
  stretch: TimeoutStretch = null;
  readonly #protocol: ProtocolOutline<M, S, N>;
  readonly #cluster: string;
  /** The number of voters in the latest summary. It can change, because a cluster may grow. */
  #voters: number;
  readonly #incarnation: number;
  readonly #timing: Timing;
  readonly #tally: MessageTally<M>;
  #notable: TraceEvent<M, N>[] = [];
  #routine: TraceEvent<M, N>[] = [];
  readonly #notes: N[] = [];
  /** When something was first written or executed since the last batch, in ms; `null` if nothing was. */
  #workAt: number | null = null;
  /** Whether a notable event waits that does not just repeat the kind of the note before, as each checkpoint does. */
  #hasNews = false;
  #lastNoteKind: string | null = null;
  /** Length of the last batch. */
  #characters = 0;
  /** The replica is busy until this time, in ms. Each executed command moves it, as in a leaky bucket. */
  #busyUntil = -Infinity;
  /** From this time on, in ms, screens draw the election timer as an arc, because heartbeats have not reset it. */
  #arcShownAt = Infinity;

  constructor(
    protocol: ProtocolOutline<M, S, N>,
    { cluster, voters, timing }: Pick<EpochConfig, 'cluster' | 'voters' | 'timing'>,
    incarnation: number,
  ) {
    this.#protocol = protocol;
    this.#cluster = cluster;
    this.#voters = voters.length;
    this.#incarnation = incarnation;
    this.#timing = timing;
    this.#tally = new MessageTally(protocol.messageCounts);
  }

  /** Time from the last batch until the next is due, in ms, as it stands at `now`. */
  dueAfterMs(now: number): number {
    const isNotable = this.#notable.length > 0;
    if (this.#voters > limits.smallRoomMax) {
      const usualMs = isNotable ? (this.#voters * 1_000) / batchesPerSecond : regularMs.large;
      return usualMs + delayBehind(this.stretch, this.#timing);
    }
    if (this.isRoutineLoad(now)) return busyMs;
    if (isNotable) return 0;
    // Where messages are really delayed, each dot must start when its message does.
    const waitMs = this.isShownInFull || this.#timing.flightTicks > 0 ? 0 : collectMs;
    if (this.#workAt !== null && now >= this.#workAt + waitMs)
      return this.#characters / charactersPerMs;
    return this.isShownInFull || now >= this.#arcShownAt ? regularMs.full : regularMs.brief;
  }

  isBusy(now: number): boolean {
    return now < this.#busyUntil;
  }

  /** Whether the next batch is only a sample of a busy replica in a small cluster, with no news in it. */
  isRoutineLoad(now: number): boolean {
    return this.isBusy(now) && !this.#hasNews && this.#voters <= limits.smallRoomMax;
  }

  /** Whether everything except heartbeats has been published. */
  get isUpToDate(): boolean {
    return this.#notable.length === 0 && this.#workAt === null;
  }

  /**
   * How long after the last batch another replica's batch may trigger the next one, in ms. A large room keeps the
   * regular schedule, because screens could not read the batches of all replicas at once.
   */
  followsAfterMs(now: number): number {
    const isLarge = this.#voters > limits.smallRoomMax;
    const isEmpty = this.#notable.length + this.#routine.length === 0;
    return isLarge || isEmpty ? this.dueAfterMs(now) : followMs;
  }

  add(event: TraceEvent<M, N>, now: number): void {
    this.#tally.add(event);
    for (const effect of event.effects) {
      if (effect.type === 'note' && this.#notes.length < ownNotesMax) this.#notes.push(effect.note);
      if (effect.type === 'apply' && effect.command) this.#countCommand(now);
      if ('timer' in effect && this.#protocol.terms.leaderTimers.includes(effect.timer))
        this.#arcShownAt =
          effect.type === 'setTimer' ? now + heartbeatsMissedMs(this.#timing) : Infinity;
    }
    const routine = this.#isRoutine(event);
    if (!routine) this.#noticeNews(event);
    if (event.effects.some(({ type }) => type === 'persist' || type === 'apply'))
      this.#workAt ??= now;
    (routine ? this.#routine : this.#notable).push(event);
    if (this.#notable.length > notableMax) this.#notable.shift();
    if (this.#routine.length > routineTraceEventsMax) this.#dropRoutine();
  }

  #noticeNews({ cause, effects }: TraceEvent<M, N>): void {
    const { events } = this.#protocol;
    this.#hasNews ||= cause.type === 'start' || cause.type === 'wake';
    for (const effect of effects) {
      if (effect.type !== 'note' || events.isRoutine(effect.note)) continue;
      const kind = events.kindOf(effect.note);
      this.#hasNews ||= kind !== this.#lastNoteKind;
      this.#lastNoteKind = kind;
    }
  }

  #countCommand(now: number): void {
    const commandMs = 1_000 / busyCommands.perSecond;
    const before = Math.max(this.#busyUntil, now - busyCommands.burst * commandMs);
    this.#busyUntil = Math.min(before + commandMs, now + busyMs);
  }

  /**
   * Drops the oldest routine event. During a write, an old one that sends and executes nothing goes first: a leader of
   * seven gets more answers than a batch holds, and the writer's screen needs the step that sent the entry.
   */
  #dropRoutine(): void {
    const older = this.#workAt === null ? [] : this.#routine.slice(0, routineTraceEventsMax / 2);
    const silent = older.findIndex(({ effects }) =>
      effects.every(({ type }) => type !== 'send' && type !== 'apply'),
    );
    this.#routine.splice(Math.max(0, silent), 1);
  }

  /** Takes all notes since the last call, up to a limit. Routine ones are not sampled, because lessons count them. */
  takeNotes(): readonly N[] {
    return this.#notes.splice(0);
  }

  /** Encodes one batch: as many waiting events as fit, and the replica's current state. */
  nextBatch(
    summary: ReplicaSummary,
    { at, lamport, heard }: Pick<LogicalClock, 'lamport' | 'heard'> & { readonly at: number },
    digests: readonly ExecutedDigest[] = [],
  ): Uint8Array {
    this.#voters = summary.configuration.voters.length;
    if (summary.role === 'leader') this.#arcShownAt = Infinity;
    const { totals, leaderChanges } = this.#tally;
    const head = JSON.stringify({
      type: 'steps',
      cluster: this.#cluster,
      incarnation: this.#incarnation,
      at,
      lamport,
      heard: Object.fromEntries(heard),
      summary,
      sent: totals,
      ...(leaderChanges.length > 0 && { leaderChanges }),
      ...(digests.length > 0 && { digests }),
    });
    let room = batchCharactersMax - head.length;
    const shown: { readonly number: number; readonly text: string }[] = [];
    /** Takes events in order until the batch is full; returns the rest. */
    const fit = (events: readonly TraceEvent<M, N>[]): TraceEvent<M, N>[] => {
      for (const [i, event] of events.entries()) {
        const text = JSON.stringify(toWireTraceEvent(this.#protocol, event));
        if (text.length > room) return events.slice(i);
        room -= text.length + 1;
        shown.push({ number: event.number, text });
      }
      return [];
    };
    this.#notable = fit(this.#notable);
    // Drop an event that is too large for any batch, or it would block all later ones.
    if (this.#notable.length > 0 && shown.length === 0) this.#notable.shift();
    // Add routine events only if all notable ones fit, so that no later event is sent before a notable one.
    if (this.#notable.length === 0) fit(this.#routine.reverse());
    this.#routine = [];
    this.#workAt = null;
    this.#hasNews = this.#notable.length > 0;
    shown.sort((a, b) => a.number - b.number);
    const events = shown.map(({ text }) => text).join(',');
    const batch = `${head.slice(0, -1)},"events":[${events}]}`;
    this.#characters = batch.replaceAll(repeatedText, '').length;
    return packText(batch);
  }

  #isRoutine({ cause, effects }: TraceEvent<M, N>): boolean {
    if (cause.type === 'start' || cause.type === 'wake') return false;
    const { events } = this.#protocol;
    return effects.every((effect) => effect.type !== 'note' || events.isRoutine(effect.note));
  }
}
