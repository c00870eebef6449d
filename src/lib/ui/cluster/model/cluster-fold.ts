/**
 * The state of one epoch's cluster, built from the cuts of its trace. It depends on nothing else, so it can show any
 * moment of a trace.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { settingsIn } from '#runtime/controls/actions.ts';
import { isBacked } from '#runtime/room/witnesses.ts';
import type { EpochSetting } from '#runtime/tab/worker-messages.ts';
import type { ShownEvent } from '#runtime/host/trace-wire.ts';
import type { RequestLines } from './story/asked.ts';
import type { Cut, HeardTrace, SeatNews } from './story/causal-order.ts';
import { Flights } from './flights.ts';
import { Forks } from './forks.ts';
import { Chart, type IsTold, type StepsView } from './story/chart.ts';
import { SeatFolds, staleMs } from './seat-fold.ts';
import { StoreCopies, type StoreCopy } from './store-copies.ts';
import type { EventWriter } from './story/event-writer.ts';
import { Proposals } from './story/proposals.ts';

type Setting = Pick<EpochSetting, 'protocol' | 'timing' | 'voters'>;

interface Told {
  readonly eventWriter: EventWriter;
  readonly asked: RequestLines;
  /** Steps that the diagram keeps; without it, as many as a live screen needs. */
  readonly pointsMax?: number;
}

export class ClusterFold {
  readonly seats: SeatFolds;
  readonly flights = new Flights();
  readonly asked: RequestLines;
  readonly proposals: Proposals;
  readonly forks: Forks;
  readonly #stores = new StoreCopies();
  readonly #chart: Chart;
  readonly #setting: Setting;
  readonly #eventWriter: EventWriter;

  constructor(setting: Setting, { eventWriter, asked, pointsMax }: Told) {
    const { witness } = eventWriter.speakers;
    this.asked = asked;
    this.seats = new SeatFolds(witness);
    this.proposals = new Proposals(setting.protocol, witness);
    this.forks = new Forks(witness);
    this.#setting = setting;
    this.#eventWriter = eventWriter;
    const { events } = protocolNamed(setting.protocol);
    const isTold: IsTold = ({ effects }) =>
      effects.some((effect) => effect.type === 'note' && !events.isRoutine(effect.note));
    this.#chart = new Chart(setting.voters, isTold, pointsMax);
  }

  /** A copy of the state: this tab's replica's, or without one that of a seat. */
  get store(): StoreCopy | null {
    return this.#stores.shown;
  }

  /** The space–time diagram so far. */
  get steps(): StepsView {
    return { chart: this.#chart, end: this.#chart.end };
  }

  /** Whether `update` only confirms the picture: heartbeats, and the report of a machine that has not changed. */
  isRepeated(news: SeatNews): boolean {
    const { summary, condition, settings, waiting, unstored } = this.seats.of(news.from);
    if (news.type === 'steps') return summary !== null && news.batch.events.every(isHeartbeat);
    if (news.type !== 'machine' || (news.report.waiting ?? 0) !== waiting) return false;
    if (!isSame(news.report.unstored ?? null, unstored)) return false;
    return news.report.condition === condition && isSame(settingsIn(news.report), settings);
  }

  addCut(cut: Cut, now: number): void {
    for (const heard of cut.heard) this.#addTrace(heard, now);
    this.#chart.addCut(cut);
    for (const { news } of cut.heard) if (!this.#isOwn(news.from)) this.#chart.limit(news.from);
    this.#eventWriter.tell(cut, this.#setting.protocol);
    this.asked.addCut(cut, protocolNamed(this.#setting.protocol));
  }

  /** Compares the digests so far, and logs the first fork. See `ForkDetector.check` for `isUnsafe`. */
  lookForFork(isUnsafe = false): void {
    const fork = this.forks.look(isUnsafe) && this.forks.found;
    if (fork) this.#eventWriter.reportedFork(fork);
  }

  /** Drops everything that `id` has reported. */
  forget(id: MemberId): void {
    this.seats.forget(id);
    this.flights.forget(id);
    this.forks.forget(id);
    this.#stores.forget(id);
    this.#chart.clear(id);
    this.#eventWriter.forget(id);
  }

  #isOwn(id: MemberId): boolean {
    return isBacked([this.#eventWriter.speakers.witness(id)]);
  }

  #applyStore(copy: StoreCopy, now: number): void {
    if (this.#isOwn(copy.from)) return this.#stores.show(copy);
    // A watcher also gets reports of its own machine, which has no copy.
    const others = this.seats.ids().filter((id) => id !== copy.from && !this.#isOwn(id));
    const isAlone = others.every((id) => now - (this.seats.of(id).heardAt ?? -Infinity) > staleMs);
    this.#stores.addCopy(copy, { isAlone });
  }

  #addTrace({ news, heardAt }: HeardTrace, now: number): void {
    const { from } = news;
    const fold = this.seats.of(from);
    const { condition, pace, settings } = fold;
    if (news.type === 'store') this.#applyStore(news, heardAt);
    if (news.type === 'steps') this.#takeSteps(news, heardAt, now);
    if (news.type === 'machine') fold.takeReport(news.report, heardAt);
    if (news.type === 'faults') fold.takeFaults(news.faults);
    if (news.type === 'store' || news.type === 'steps') return;
    this.#eventWriter.seat(from, { condition, pace, settings }, fold, heardAt);
  }

  #takeSteps(
    { from, batch }: Extract<SeatNews, { type: 'steps' }>,
    heardAt: number,
    now: number,
  ): void {
    const { protocol, timing } = this.#setting;
    const { patience } = protocolNamed(protocol).terms;
    const fold = this.seats.of(from);
    if (!fold.takeSteps(batch, patience, heardAt)) return;
    this.proposals.addSummary(from, batch.summary);
    this.forks.add(from, batch.digests ?? []);
    const lost = (to: MemberId): boolean =>
      fold.isCutTowards(to) || this.seats.of(to).isDeafTo(from);
    this.flights.addSteps(from, batch, { now, flightMs: timing.flightTicks, lost });
  }
}

/** Whether a step writes, executes and notes nothing. */
const isHeartbeat = ({ effects }: ShownEvent<unknown>): boolean =>
  effects.every((effect) =>
    effect.type === 'send'
      ? !effect.message.heavy
      : effect.type === 'setTimer' || effect.type === 'cancelTimer',
  );
