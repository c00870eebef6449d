/**
 * Plays a person's own write in slow motion. The cluster is not slowed: the stage keeps the replicas as they were at the
 * press, waits for the write's traces, and then draws its messages phase by phase. All times are in ms.
 */
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import type { SettledCommand } from '#runtime/tab/client/client-machine.ts';
import { leadershipOf } from '#ui/cluster/headline/claims.ts';
import { headlineOf } from '#ui/cluster/headline/headline.ts';
import type { WriteProgress } from '#ui/cluster/headline/phase-caption.ts';
import type { TracedStep } from '#runtime/cluster/causal-order.ts';
import {
  executesWrite,
  type WritePhase,
  writePhasesOf,
} from '#ui/cluster/model/events/write-phases.ts';
import type { InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';

/** With more seats, nobody can follow the dots of an all-to-all phase. */
const seatsMax = 7;
/** The stage waits this long for the answer and the traces. Then it plays what it has, or shows the present. */
export const preparationMsMax = 2_000;
/** The phases share this time, but none takes longer than `phaseMsMax`. */
export const phasesMsMax = 5_200;
const phaseMsMax = 1_200;
/** With more phases, each would be too short to see. */
const phasesMax = 10;
/** The dots fly for this share of their phase, so that they arrive before the next ones leave. */
const flightShare = 0.9;
/** How long the new faces stand with the caption of the execution. */
export const executionMs = 1_000;
/** The most steps kept of one seat. An honest replica takes a few dozen while the stage waits. */
const stepsPerSeatMax = 128;

/** What the stage draws in place of the present seats and messages. */
export interface SlowWriteView extends Pick<StagePicture, 'seats' | 'flights'> {
  /** The value that is written, which gives the dots their colour; `null` if the command has none. */
  readonly value: string | null;
  /** `null` while the stage waits for the traces. */
  readonly progress: WriteProgress | null;
}

type LivePicture = StagePicture & { readonly header: RoomHeader };

/** The picture that the ring and the log strip draw while the screen shows the present. */
export function presentPictureOf(
  view: StagePicture & { readonly slowWrite: SlowWriteView | null },
): StagePicture {
  const { slowWrite } = view;
  return slowWrite ? { ...view, seats: slowWrite.seats, flights: slowWrite.flights } : view;
}

interface PendingWrite {
  /** The id that its answer will have. */
  readonly id: number;
  readonly value: string | null;
  readonly sentAt: number;
  /** The last picture before the press. */
  readonly before: LivePicture;
  readonly steps: Map<ReplicaId, TracedStep[]>;
  answer: SettledCommand | null;
  playback: Playback | null;
}

interface Playback {
  readonly phases: readonly WritePhase[];
  readonly latencyMs: number;
  readonly startedAt: number;
  readonly phaseMs: number;
  /** The seats when they had executed the write. */
  readonly after: readonly SeatView[];
}

export class SlowWrite {
  readonly #self: MemberId;
  readonly #clock: Clock;
  readonly #redraw: () => void;
  #latest: LivePicture | null = null;
  #write: PendingWrite | null = null;
  #timer: TimerHandle | null = null;

  /** @param redraw draws the screen at once. It is called when a phase ends */
  constructor(self: MemberId, clock: Clock, redraw: () => void) {
    this.#self = self;
    this.#clock = clock;
    this.#redraw = redraw;
  }

  /** The person has sent a write. It takes the place of one that still plays. */
  sent(id: number, command: Command): void {
    this.end();
    const before = this.#latest;
    if (!before || before.seats.length > seatsMax || !isCalm(before, before)) return;
    const sentAt = this.#clock.now();
    const value = 'value' in command ? command.value : null;
    this.#write = { id, value, sentAt, before, steps: new Map(), answer: null, playback: null };
  }

  answered(answer: SettledCommand): void {
    if (this.#write?.id !== answer.id) return;
    if (answer.index > 0) this.#write.answer = answer;
    else this.end();
  }

  addSteps(steps: readonly TracedStep[]): void {
    const write = this.#write;
    if (!write || write.playback) return;
    for (const step of steps) {
      const kept = write.steps.get(step.from) ?? [];
      if (step.event.at >= write.sentAt && kept.length < stepsPerSeatMax) kept.push(step);
      write.steps.set(step.from, kept);
    }
  }

  end(): void {
    this.#write = null;
    this.#redrawAt(null);
  }

  /** Takes the present picture, and returns what the stage draws instead; `null` if no write plays. */
  update(live: LivePicture, now: number): SlowWriteView | null {
    this.#latest = live;
    const write = this.#write;
    const view = write && isCalm(live, write.before) ? this.#viewOf(write, live, now) : null;
    if (!view) this.end();
    return view;
  }

  #viewOf(write: PendingWrite, live: LivePicture, now: number): SlowWriteView | null {
    const { value, before, sentAt } = write;
    const waitEnd = sentAt + preparationMsMax;
    if (!write.playback && now < waitEnd && !this.#isTraced(write)) {
      this.#redrawAt(waitEnd);
      return { seats: withSummaries(live.seats, before.seats), flights: [], value, progress: null };
    }
    const playback = (write.playback ??= this.#playbackOf(write, live, now));
    if (!playback) return null;
    const { phases, latencyMs, startedAt, phaseMs, after } = playback;
    const current = Math.min(phases.length, Math.floor((now - startedAt) / phaseMs));
    const phase = phases[current];
    const phaseStart = startedAt + current * phaseMs;
    const phaseEnd = phaseStart + (phase ? phaseMs : executionMs);
    if (now >= phaseEnd) return null;
    this.#redrawAt(phaseEnd);
    const progress = { phases, current, latencyMs };
    if (!phase) return { seats: withSummaries(live.seats, after), flights: [], value, progress };
    const flights = phase.messages.map((message, i): InFlightMessage => ({
      ...message,
      // The ids of ordinary dots are positive.
      id: -1 - i - seatsMax ** 2 * (current + phasesMax * write.id),
      startedAt: phaseStart,
      durationMs: flightShare * phaseMs,
    }));
    const seats = seatsBeforeExecution(before, after, phases.slice(0, current + 1));
    return { seats: withSummaries(live.seats, seats), flights, value, progress };
  }

  /** Whether the write has its answer, and every seat has reported its execution. */
  #isTraced({ answer, before, steps }: PendingWrite): boolean {
    if (!answer) return false;
    return before.seats.every(({ id }) =>
      steps.get(id)?.some((one) => executesWrite(one, answer.index)),
    );
  }

  #playbackOf(
    { answer, before, steps }: PendingWrite,
    live: LivePicture,
    now: number,
  ): Playback | null {
    if (!answer) return null;
    const { index, latencyMs } = answer;
    const writer = this.#self;
    const entry = summaryIn(live.seats, writer)?.log.findLast((one) => one.writer === writer);
    const isNew = entry && entry.index > (summaryIn(before.seats, writer)?.commitIndex ?? 0);
    const write = { writer, index, term: isNew ? entry.term : undefined };
    const phases = writePhasesOf([...steps.values()].flat(), write);
    if (phases.length === 0 || phases.length > phasesMax) return null;
    const phaseMs = Math.min(phaseMsMax, Math.floor(phasesMsMax / phases.length));
    return { phases, latencyMs, startedAt: now, phaseMs, after: live.seats };
  }

  #redrawAt(time: number | null): void {
    if (this.#timer !== null) this.#clock.clear(this.#timer);
    this.#timer =
      time === null
        ? null
        : this.#clock.setTimeout(this.#redraw, Math.ceil(time - this.#clock.now()));
  }
}

/** Whether the headline has nothing to report, and no election has begun since `before`. */
function isCalm(live: LivePicture, before: LivePicture): boolean {
  const { header, seats } = live;
  const isStable = leadershipOf(protocolNamed(header.protocol)) === 'stable';
  const isSettled = ({ summary, liar }: SeatView, i: number): boolean =>
    liar === null &&
    summary?.role !== 'candidate' &&
    (!isStable || summary?.term === before.seats[i]?.summary?.term);
  return seats.every(isSettled) && headlineOf(live, { room: header }).topic === 'calm';
}

type Reported = Pick<SeatView, 'id' | 'summary'>;

const summaryIn = (seats: readonly Reported[], id: ReplicaId): ReplicaSummary | null =>
  seats.find((seat) => seat.id === id)?.summary ?? null;

const withSummaries = (seats: readonly SeatView[], reports: readonly Reported[]) =>
  seats.map((seat): SeatView => ({ ...seat, summary: summaryIn(reports, seat.id) }));

/**
 * The replicas during the last of `phases`: as they were before the write, but with its entry once a message about it
 * has arrived. Where leaders take turns, the sender of the newest proposal leads.
 */
function seatsBeforeExecution(
  before: LivePicture,
  after: readonly SeatView[],
  phases: readonly WritePhase[],
): readonly Reported[] {
  const isRotating = leadershipOf(protocolNamed(before.header.protocol)) === 'rotating';
  // A forwarded request belongs to no term or view.
  const proposals = phases.filter(
    ({ messages: [{ message }] }) => message.shape === 'request' && message.term !== null,
  );
  const [first] = proposals;
  const turn = isRotating ? proposals.at(-1)?.messages[0] : undefined;
  return before.seats.map(({ id, summary }) => {
    const { log, lastIndex } = summaryIn(after, id) ?? {};
    if (!summary || !first || !log || lastIndex === undefined) return { id, summary };
    const hasEntry = first !== phases.at(-1) || first.messages[0].from === id;
    const leadership = turn && {
      role: turn.from === id ? ('leader' as const) : ('follower' as const),
      leader: turn.from,
      term: turn.message.term ?? summary.term,
    };
    return { id, summary: { ...summary, ...(hasEntry && { log, lastIndex }), ...leadership } };
  });
}
