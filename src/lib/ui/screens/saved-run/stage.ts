/** Keeps the pictures of a saved run. It gets each step of each replica, in the order in which things happened. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isBuiltIn } from '#protocols/registry.ts';
import { noSettings } from '#runtime/controls/actions.ts';
import type { ShownEvent } from '#runtime/host/trace-wire.ts';
import { settingOf, type Genesis } from '#runtime/room/epoch/genesis.ts';
import { nothingDeclared } from '#runtime/room/messages.ts';
import type { Tracer } from '#runtime/replay/tracer.ts';
import { ClusterFold } from '#ui/cluster/model/cluster-fold.ts';
import type { ForkView } from '#ui/cluster/model/story/verdicts.ts';
import type { FlightView } from '#ui/cluster/model/flights.ts';
import type { StepsView } from '#ui/cluster/model/story/chart.ts';
import { sentBy } from '#ui/cluster/model/story/sendings.ts';
import { RequestLines } from '#ui/cluster/model/story/asked.ts';
import type { HeardTrace, TracedStep } from '#ui/cluster/model/story/causal-order.ts';
import { EventBook } from '#ui/cluster/model/story/event-book.ts';
import { EventWriter } from '#ui/cluster/model/story/event-writer.ts';
import type { Moment, RunOfPictures } from '#ui/cluster/time/run.ts';
import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
import { Proofs } from './proofs.ts';
import { Sharing } from '#ui/cluster/time/share.ts';
import { PlayedFlights } from './played-flights.ts';
import { playedPicture } from './picture.ts';

export interface PlayedRun extends RunOfPictures {
  /** The space–time diagram of each epoch. */
  readonly steps: ReadonlyMap<number, StepsView>;
  /** By epoch. */
  readonly forks: ReadonlyMap<number, ForkView | null>;
}

/** Pictures kept. If there are more, they are further apart. */
const momentsMax = 12_000;
/** Routine steps get a picture this often, in ms, and times without steps this often. */
const quietMs = 100;
const idleMs = 2_000;
/** Pictures of one time without steps: a false time may lie centuries ahead. */
const idlePicturesMax = 300;
/** The shortest time between two pictures, in ms. */
const instantMs = 0.001;
/** Dots in one picture: more are confusing. */
const flightsMax = 40;
/** Steps that a diagram keeps. */
const pointsMax = 100_000;

export class PlayedStage {
  #now = 0;
  readonly #names = new Map<ReplicaId, string>();
  readonly #book = new EventBook(() => this.#now);
  readonly #writer = new EventWriter(this.#book, this.#name);
  readonly #sharing = new Sharing();
  readonly #steps = new Map<number, ClusterFold>();
  readonly #proofs = new Map<number, Proofs>();
  #genesis: Genesis | null = null;
  #cluster = '';
  #fold: ClusterFold | null = null;
  #flights = new PlayedFlights([]);
  /** The newest incarnation of each replica of this epoch, and since when its state is not known any more. */
  #players = new Map<ReplicaId, { readonly player: Tracer; endedAt: number | null }>();
  readonly #lying = new Map<Tracer, readonly Behaviour[]>();
  /** What the next picture will show for the first time. */
  #news: TracedStep[] = [];
  #moments: Moment[] = [];
  #apartMs = 0;
  #sent = 0;

  /** `tracer` takes a step. All times are ms of `performance.now()`. */
  addStep(
    player: Tracer,
    { event, isNews }: { event: ShownEvent<unknown>; isNews: boolean },
  ): void {
    const { genesis, member, name, incarnation } = player;
    this.#learnName(member, name);
    if (genesis.epoch > (this.#genesis?.epoch ?? 0)) this.#begin(genesis, event.at);
    if (genesis.epoch !== this.#genesis?.epoch) return;
    this.#pass(event.at);
    if (event.cause.type === 'start') this.#start(player);
    if (!this.#hasSeat(player)) return;
    this.#flights.add(member, event);
    this.#sent += sentBy(member, event).length;
    this.#news.push({ from: member, incarnation, event, isLate: false });
    const sinceMs = this.#now - (this.#moments.at(-1)?.at ?? -Infinity);
    if (sinceMs >= Math.max(this.#apartMs, isNews ? 0 : quietMs)) this.#draw();
  }

  /** From now on `tracer` has these lies. */
  lie(player: Tracer, behaviours: readonly Behaviour[]): void {
    if (!this.#hasSeat(player)) return;
    const before = nothingDeclared;
    const declaration = { ...before, behaviours: [...behaviours] };
    this.#now = this.#after(this.#now);
    this.#writer.forensics({ type: 'declared', from: player.member, before, declaration });
    this.#lying.set(player, behaviours);
    this.#fold?.forks.distrust(player.member);
    this.#draw([], true);
  }

  /** The page of `tracer` claims evidence or a fork. It is shown only if it is valid. */
  async prove({ member, genesis }: Tracer, message: unknown): Promise<void> {
    for (const news of (await this.#proofs.get(genesis.epoch)?.offer(member, message)) ?? []) {
      this.#now = this.#after(this.#now);
      this.#writer.forensics(news);
      this.#draw([], true);
    }
  }

  /** The machine of `tracer` crashed, runs again, or runs with other settings. */
  report(player: Tracer, condition: 'crashed' | 'running'): void {
    if (!this.#hasSeat(player)) return;
    const { member: from, incarnation, device } = player;
    this.#now = this.#after(this.#now);
    const report = {
      cluster: this.#cluster,
      condition,
      incarnation,
      ...noSettings,
      ...device,
      pace: null,
    };
    const news = { type: 'machine', from, report: { type: 'machine', ...report } } as const;
    this.#draw([{ news, heardAt: this.#now }]);
  }

  /** Nothing more is known of `tracer`. */
  end(player: Tracer): void {
    const known = this.#players.get(player.member);
    if (known?.player === player) known.endedAt = this.#now;
  }

  run(): PlayedRun {
    this.#draw();
    this.#endEpoch();
    const steps = [...this.#steps].map(([epoch, fold]) => [epoch, fold.steps] as const);
    const moments = this.#moments;
    const events = this.#book.lines;
    const forks = [...this.#proofs].map(([epoch, { shown }]) => [epoch, shown.fork] as const);
    return { moments, events, isExact: true, steps: new Map(steps), forks: new Map(forks) };
  }

  #begin(genesis: Genesis, at: number): void {
    this.#draw();
    this.#endEpoch();
    this.#now = at;
    this.#genesis = genesis;
    const setting = settingOf(genesis);
    this.#cluster = setting.cluster;
    for (const { id, name } of genesis.roster) this.#learnName(id, name);
    const asked = new RequestLines(() => false, this.#name);
    this.#fold = new ClusterFold(setting, { eventWriter: this.#writer, asked, pointsMax });
    this.#steps.set(genesis.epoch, this.#fold);
    this.#flights = new PlayedFlights(setting.voters);
    this.#players = new Map();
    this.#proofs.set(genesis.epoch, new Proofs(genesis, this.#name, this.#fold.proposals));
    this.#writer.newEpoch(genesis);
  }

  /** Only now it is known which messages of the epoch arrived. */
  #endEpoch(): void {
    const epoch = this.#genesis?.epoch;
    const flights = this.#flights.end();
    let first = 0;
    this.#moments = this.#moments.map((moment) => {
      if (moment.picture.header.epoch !== epoch) return moment;
      const { at } = moment;
      while ((flights[first]?.startedAt ?? Infinity) < at - longestMs) first++;
      const near: FlightView[] = [];
      for (let i = first; near.length < flightsMax; i++) {
        const flight = flights[i];
        if (!flight || flight.startedAt > at) break;
        if (at < flight.startedAt + flight.durationMs) near.push(flight);
      }
      return { ...moment, picture: { ...moment.picture, flights: near } };
    });
  }

  /** A stage shows only the reports of seats (T4). */
  #hasSeat({ member, genesis }: Tracer): boolean {
    const seats = [...genesis.roster, ...(this.#moments.at(-1)?.picture.seats ?? [])];
    return seats.some(({ id }) => id === member);
  }

  #start(player: Tracer): void {
    const isBack = this.#players.has(player.member);
    this.#players.set(player.member, { player, endedAt: null });
    if (isBack) this.report(player, 'running');
    if (!player.hasLostWrites || !this.#hasSeat(player)) return;
    const declaration = { ...nothingDeclared, lostWrites: true };
    const { member: from } = player;
    this.#writer.forensics({ type: 'declared', from, before: nothingDeclared, declaration });
  }

  /** Time goes on to `at`. Long times without steps have pictures, too. */
  #pass(at: number): void {
    const last = this.#moments.at(-1);
    if (last) {
      const apartMs = Math.max(idleMs, this.#apartMs, (at - last.at) / idlePicturesMax);
      for (let i = 1; i <= idlePicturesMax && last.at + i * apartMs <= at; i++) {
        this.#keep({ ...last, at: last.at + i * apartMs });
      }
    }
    this.#now = this.#after(at);
  }

  /** `at`, or if there is a picture of that time already, a bit later. */
  #after(at: number): number {
    return Math.max(at, (this.#moments.at(-1)?.at ?? -Infinity) + instantMs);
  }

  /** Adds a picture with everything until now, and with these updates of machines. */
  #draw(news: readonly HeardTrace[] = [], isWarned = false): void {
    const genesis = this.#genesis;
    const fold = this.#fold;
    const now = this.#now;
    if (!genesis || !fold || (this.#news.length + news.length === 0 && !isWarned)) return;
    const steps = this.#news;
    this.#news = [];
    const players = [...this.#players.values()];
    const batches = players.flatMap(({ player }) => this.#batch(player, steps));
    fold.addCut({ heard: [...batches, ...news], steps }, now);
    fold.lookForFork(!isBuiltIn(genesis.protocol));
    const endedAt = new Map(players.map(({ player, endedAt }) => [player.member, endedAt]));
    const { convictions, fork } = (this.#proofs.get(genesis.epoch) as Proofs).shown;
    const lying = new Map(
      players.map(({ player }) => [player.member, this.#lying.get(player) ?? []]),
    );
    const forgetful = players.flatMap(({ player }) => (player.hasLostWrites ? player.member : []));
    const lies = { lying, forgetful, convictions, isForked: fork !== null };
    const picture = playedPicture(genesis, { fold, now, endedAt, ...lies, nameOf: this.#name });
    this.#keep({ at: now, picture: this.#sharing.share(picture), sent: this.#sent });
  }

  #keep(moment: Moment): void {
    this.#moments.push(moment);
    if (this.#moments.length < momentsMax) return;
    this.#moments = this.#moments.filter((_, i) => i % 2 === 1);
    this.#apartMs = Math.max(20, 2 * this.#apartMs);
  }

  /** The state of a replica after its part of `steps`; nothing if it took none, or if its state is not known. */
  #batch(player: Tracer, steps: readonly TracedStep[]): readonly HeardTrace[] {
    const { member: from, incarnation, store } = player;
    const events = steps.filter((step) => step.from === from).map(({ event }) => event);
    const last = events.at(-1);
    if (!last) return [];
    const { summary } = player;
    if (!summary) {
      this.end(player);
      return [];
    }
    const heardAt = this.#now;
    const moment = { cluster: this.#cluster, incarnation, at: heardAt, lamport: last.lamport };
    const batch = {
      ...moment,
      heard: {},
      summary,
      sent: {},
      events,
      digests: player.digests.nextReport(),
    };
    const state = store.nextReport(heardAt);
    return [
      { news: { type: 'steps', from, batch: { type: 'steps', ...batch } }, heardAt },
      ...(state ? [{ news: { ...state, from }, heardAt }] : []),
    ];
  }

  #learnName(id: ReplicaId, name: string): void {
    this.#names.set(id, name);
    addVerbatimName(name);
  }

  get #name(): (id: ReplicaId) => string {
    return (id) => this.#names.get(id) ?? 'somebody';
  }
}

/** Messages that travel longer are not looked for, in ms. */
const longestMs = 10_000;
