/**
 * A facilitator's side of lessons in a room: it assigns the roles, starts the epochs, and drives the lesson runner.
 * Only the presenter does so. Another facilitator takes over by changing the room config, which also settles a tie.
 */
import { itemLesson, withAnswer, withoutAnswer } from '#features/workshop/lessons/agenda-lesson.ts';
import type { Agenda, AgendaItem } from '#features/workshop/lessons/agenda.ts';
import { lessonOf } from '#features/workshop/lessons/content/index.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import { castOf, peopleWithoutWipe, wipesDisks } from '#features/workshop/lessons/roles/cast.ts';
import {
  Conductor,
  noProgress,
  type ConductorInput,
} from '#features/workshop/lessons/conductor.ts';
import { firstRun, runAgain } from '#features/workshop/lessons/moves.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import {
  lessonLimits,
  type LessonPage,
  type LessonProgress,
  type LessonRecord,
  type LessonReport,
  type LessonRun,
  type Voting,
  type Workshop,
} from '#features/workshop/lessons/messages.ts';
import type { Vote } from '#runtime/hall/content.ts';
import {
  hasCards,
  isAsking,
  isRunning,
  lessonRecordOf,
  rolesOf,
  sorted,
  votingOf,
  type Person,
} from '#features/workshop/lessons/run.ts';
import { withoutPastScenes } from '#features/workshop/lessons/scenes/past-scenes.ts';
import type { Scene } from '#runtime/hall/scene.ts';
import { areRolesSecret, publicRun } from '#features/workshop/lessons/roles/secret-roles.ts';
import { countsOf, unfinishedRecord } from '#features/workshop/lessons/votes/voting.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import { chosen, type LessonChoice } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import {
  printerBoardOf,
  startDefaultCluster,
  startLessonCluster,
  type ClusterControls,
} from './cluster-setup.ts';
import type { LessonSeals } from './envelopes.ts';
import { SeatTurns } from './seat-turns.ts';
import type { VoteCounter } from './vote-counter.ts';

/** A member that has not reported for this long counts as gone, in ms. */
const silentMs = 10_000;
/** A step waits this long for somebody who is gone, and then begins again without them. */
const goneMsMax = 20_000;

export interface LessonPlan extends Pick<Workshop, 'isScored' | 'isByName'> {
  /** Who gets the first secret card; `null`: it is drawn. */
  readonly holder: MemberId | null;
}

/** The item after the running one. Only a facilitator's workshop has an agenda. */
export const upcoming = ({
  agenda,
  run,
}: Pick<Workshop, 'agenda' | 'run'>): AgendaItem | undefined =>
  run?.place && agenda?.items[run.place.index + 1];

const withoutEarlier = ({ earlier: _earlier, ...workshop }: Workshop): Workshop => workshop;

/** What lessons need of the facilitator's screen. */
export interface FacilitatorScreen extends ClusterControls {
  setProblem(problem: string): void;
}

export class WorkshopController {
  /** Replaced at every change. While this tab presents, it has the true roles and no cards. */
  workshop: Workshop;
  /** Why the last work failed, as a sentence; empty if it did not. */
  problem = '';
  readonly #visit: RoomHandle;
  readonly #screen: FacilitatorScreen;
  readonly #envelopes: LessonSeals;
  readonly #counter: VoteCounter;
  readonly #seatTurns: SeatTurns;
  #conductor: Conductor | null = null;
  /** For how many ms each member has not reported. */
  readonly #silent = new Map<MemberId, number>();
  /** Asynchronous tasks run one after the other. */
  #work: Promise<void> = Promise.resolve();
  #working = 0;
  #isStartingCluster = false;
  #goneMs = 0;
  /** As of the last tick. */
  #voters: ReadonlySet<MemberId> = new Set();
  /** For so many more ms, voters may still be on their way back: after a reload here or there, or a takeover. */
  #returningMs: number;

  /** The workshop and its ballots are as this tab last knew them: before a reload, or from the presenter. */
  constructor(
    visit: RoomHandle,
    screen: FacilitatorScreen,
    envelopes: LessonSeals,
    { workshop, counter }: { readonly workshop: Workshop; readonly counter: VoteCounter },
  ) {
    this.#visit = visit;
    this.#screen = screen;
    this.#envelopes = envelopes;
    this.#counter = counter;
    this.#seatTurns = new SeatTurns(visit);
    this.workshop = workshop;
    this.#returningMs = workshop.run?.phase === 'ask' ? silentMs : 0;
    this.#conduct(workshop.run);
  }

  /** It can be one tick ahead of `workshop.run`. */
  get run(): LessonRun | null {
    return this.#conductor?.run ?? this.workshop.run;
  }

  /** Whether a lesson is about to begin, or to begin again. */
  get isBusy(): boolean {
    return this.#working > Number(this.#isStartingCluster);
  }

  /** Resolves when the work that was queued so far is done. */
  get finished(): Promise<void> {
    return this.#work;
  }

  get progress(): LessonProgress {
    return this.#conductor?.progress ?? noProgress;
  }

  /** Who has voted what. Another facilitator has them as they were at most a second ago. */
  get ballots(): Ballots {
    return this.#counter.ballots;
  }

  /** The votes on the question of this step so far, by round and answer; empty without one. Never for a wall. */
  get tally(): Voting['counts'] {
    const { run } = this.workshop;
    const lesson = lessonOf(run);
    const voting = run && votingOf(run);
    return lesson && voting ? countsOf(lesson, run, voting, this.ballots) : [];
  }

  /** The finished lessons, and what the running one has so far. */
  get records(): readonly LessonRecord[] {
    const { run, past } = this.workshop;
    const lesson = lessonOf(run);
    if (!run || !lesson || run.phase === 'verdict') return past;
    const record = unfinishedRecord(lesson, publicRun(lesson, run), this.ballots);
    return record ? [...past, record].slice(-lessonLimits.pastMax) : past;
  }

  /** The workshop as every member may know it. */
  publicWorkshop(): Workshop {
    const workshop = withoutPastScenes(this.workshop);
    const { run } = workshop;
    const lesson = lessonOf(run);
    if (!run || !lesson || !areRolesSecret(lesson, run))
      return { ...workshop, run: run && withoutAnswer(run), cards: [], agenda: null };
    const holders = run.epoch > 0 ? sorted(run.cast) : [];
    const cards = holders.flatMap(({ id, role }) => {
      const sealed = this.#envelopes.sealCard(id, role);
      return sealed ? { holder: id, role: sealed } : [];
    });
    return { ...workshop, run: publicRun(lesson, run), cards, agenda: null };
  }

  /** Another facilitator is the presenter, and has sent this. */
  follow(workshop: Workshop): void {
    if (this.#working > 0) return;
    this.workshop = { ...workshop, agenda: this.workshop.agenda };
    this.#conductor = null;
    this.#silent.clear();
  }

  /** The same for its agenda; `null` forgets it. */
  followAgenda(agenda: Agenda | null): void {
    if (this.#working > 0 || isSame(agenda, this.workshop.agenda)) return;
    this.workshop = { ...this.workshop, agenda };
  }

  /** Makes this facilitator the presenter. The step begins again, with new cards if there are any. */
  takeOver(): Promise<void> {
    return this.#inTurn(async () => {
      const { run, agenda } = this.workshop;
      this.#returningMs = silentMs;
      this.#conduct(run && { ...withAnswer(run, agenda), turn: this.#now });
      if (run?.phase !== 'verdict') await this.#restart(runAgain);
      await this.#visit.facilitator.conductLessons(this.#visit.session.id);
    });
  }

  /** A single lesson keeps the agenda, so that the lecturer can go back to it. */
  start(choice: LessonChoice, { holder, ...plan }: LessonPlan): Promise<void> {
    return this.#inTurn(async () => {
      const { session, facilitator } = this.#visit;
      const run = await this.#firstRun(choice, holder);
      const { agenda } = 'agenda' in choice ? choice : this.workshop;
      this.workshop = { ...this.workshop, ...plan, agenda, past: this.records };
      this.#conduct(run);
      if (session.conductor !== session.id) await facilitator.conductLessons(session.id);
    });
  }

  async #firstRun(choice: LessonChoice, holder: MemberId | null): Promise<LessonRun> {
    const { session, group } = this.#visit;
    const { played, within } = await chosen(choice);
    if (!('steps' in played)) {
      if (group) throw new Error('A group can only play the lessons of Synod.');
      const lesson = itemLesson(`${played.type}/${this.#now}`, played);
      return { ...firstRun(lesson, [], this.#now), item: played, ...within };
    }
    const guestsFirst = this.#people.toSorted(
      (a, b) => Number(a.id === session.id) - Number(b.id === session.id),
    );
    const cast = await this.#cast(played, guestsFirst, { holder, staying: holder ? [holder] : [] });
    return { ...firstRun(played, cast, this.#now), ...within };
  }

  /** Ends the phase. After a verdict, the next item of the agenda begins, or the summary. */
  next(): void {
    const { run, agenda, isScored, isByName } = this.workshop;
    if (run?.phase !== 'verdict') this.#conductor?.next();
    else if (!agenda || !run.place || !upcoming(this.workshop)) this.finish();
    else if (this.#working === 0)
      void this.start({ agenda, index: run.place.index + 1 }, { isScored, isByName, holder: null });
  }

  startCountdown(): void {
    this.#conductor?.startCountdown();
  }

  /** Every screen shows the result again, slowly. */
  showAgain(): void {
    this.#conductor?.showAgain();
  }

  /** For the hall, which has no traces: see `LessonRunner.liveScene`. */
  get liveScene(): Scene | null {
    return this.#conductor?.liveScene ?? null;
  }

  askAgain(): void {
    this.#conductor?.askAgain();
  }

  /** Holds from the next question on. */
  setByName(isByName: boolean): void {
    this.workshop = { ...this.workshop, isByName };
  }

  /** All screens show `page`, and the lesson waits. Without one, they show the lesson again. */
  showEarlier(page: LessonPage | undefined): void {
    const workshop = withoutEarlier(this.workshop);
    this.workshop = page ? { ...workshop, earlier: page } : workshop;
  }

  /** Plays `step` of the running lesson again. The votes up to it stay. */
  playAgain(step: number): void {
    void this.#inTurn(() =>
      this.#restart((lesson, run, cast) =>
        runAgain(lesson, { ...run, step, replayTo: step }, cast),
      ),
    );
  }

  /** People keep their roles, unless somebody is gone or the roles are secret. */
  async #restart(move: typeof runAgain): Promise<void> {
    if (!this.#conductor) return;
    const { lesson, run } = this.#conductor;
    const { present } = this.#surroundings();
    const isKept = run.cast.every(({ id }) => present.includes(id)) && !hasCards(lesson);
    const staying = run.cast.map(({ id }) => id);
    const cast = isKept
      ? run.cast
      : await this.#cast(lesson, this.#people, { holder: null, staying });
    this.#conduct(move(lesson, run, cast));
  }

  /** Shows the summary on all screens. */
  finish(): void {
    this.workshop = { ...this.workshop, past: this.records };
    this.#conduct(null);
  }

  /** Gives everybody a seat in a new epoch of the default protocol, and all controls. */
  leave(): void {
    void this.#inTurn(async () => {
      await startDefaultCluster(this.#visit.session, this.#screen);
      await this.#visit.facilitator.conductLessons(null);
    });
  }

  onReport(from: MemberId, report: LessonReport): void {
    this.#silent.set(from, 0);
    this.#conductor?.onReport(from, report);
  }

  /** Bots and screens have no vote. */
  onVote(from: MemberId, vote: Vote): void {
    if (this.#voters.has(from) || this.#hallVoters.includes(from))
      this.#conductor?.onVote(from, vote);
  }

  tick(ms: number): void {
    const { session, facilitator } = this.#visit;
    const conductor = this.#conductor;
    this.#count(ms);
    if (!conductor) return this.#silent.clear();
    for (const { id } of session.members.present())
      this.#silent.set(id, (this.#silent.get(id) ?? 0) + ms);
    this.#findVoters(ms);
    const isWaiting = session.freeze.frozen || this.workshop.earlier !== undefined;
    conductor.tick(isWaiting ? 0 : ms);
    const { run, lesson } = conductor;
    if (run !== this.workshop.run) this.#keep(lesson, run);
    if (this.#working > 0 || run.item) return;
    const isBlocked = isRunning(run) && !isWaiting && this.progress.gone.length > 0;
    this.#goneMs = isBlocked ? this.#goneMs + ms : 0;
    if (this.#goneMs >= goneMsMax) void this.#inTurn(() => this.#restart(runAgain));
    else if (run.epoch === 0) {
      // The order of the seats can tell a secret role, so such a cluster starts only with the cards.
      const isEarly = hasCards(lesson) && isAsking(run);
      if (isEarly) return;
      this.#isStartingCluster = true;
      void this.#inTurn(() => startLessonCluster(session, this.#screen, conductor)).then(() => {
        this.#isStartingCluster = false;
      });
    } else if (run.epoch < (session.run?.genesis.epoch ?? 0)) {
      // A facilitator has started an epoch of their own.
      this.finish();
      void facilitator.conductLessons(null);
    }
  }

  /** An item without a cluster is among the finished ones only while it stands at its end, so it counts once. */
  #keep(lesson: Lesson, run: LessonRun): void {
    const past = [
      ...this.workshop.past.filter((record) => !run.item || record.lesson !== run.lesson),
      ...(run.phase === 'verdict' ? [lessonRecordOf(lesson, run)] : []),
    ];
    this.workshop = { ...this.workshop, run, past: past.slice(-lessonLimits.pastMax) };
  }

  #findVoters(ms: number): void {
    const voters = new Set([...this.#people.map(({ id }) => id), ...this.#hallVoters]);
    const hasLeft = [...this.#voters].some((id) => !voters.has(id));
    this.#returningMs =
      hasLeft && this.workshop.run?.phase === 'ask' ? silentMs : this.#returningMs - ms;
    this.#voters = voters;
  }

  get #hallVoters(): readonly MemberId[] {
    const { guests } = this.#visit.hall;
    return guests
      .filter(({ isPresent, isWatching }) => isPresent && !isWatching)
      .map(({ id }) => id);
  }

  #count(ms: number): void {
    // The first device of a person may still vote, so this is not done only once.
    for (const { id, was } of this.#visit.session.moderation.rules.given) {
      if (was) this.#counter.ballots.move(was, id);
    }
    this.#counter.tick(ms, this.workshop);
    const { best } = this.#counter;
    if (!isSame(best, this.workshop.best)) this.workshop = { ...this.workshop, best };
  }

  /** In ms since 1970. */
  get #now(): number {
    return this.#visit.session.options.clock.wallClock();
  }

  #conduct(run: LessonRun | null): void {
    const lesson = lessonOf(run);
    const counter = this.#counter;
    this.showEarlier(undefined);
    const box = {
      get ballots() {
        return counter.ballots;
      },
      isByName: () => this.workshop.isByName,
    };
    this.#conductor =
      lesson && run ? new Conductor(lesson, run, () => this.#surroundings(), box) : null;
    this.workshop = { ...this.workshop, run: this.#conductor?.run ?? null };
    if (this.#conductor?.run.item) this.#keep(this.#conductor.lesson, this.#conductor.run);
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    this.#working++;
    this.#work = this.#work
      .then(work)
      .then(() => void (this.problem = ''))
      .catch((error: Error) => {
        this.problem = error.message;
        this.#screen.setProblem(error.message);
      })
      .finally(() => this.#working--);
    return this.#work;
  }

  get #present() {
    return this.#visit.session.members
      .present()
      .filter(({ id }) => (this.#silent.get(id) ?? 0) < silentMs);
  }

  /** Without bots and screens, and without those whose key has not arrived yet. */
  get #people(): readonly Person[] {
    const { roomConfig, relays, id: own } = this.#visit.session;
    return this.#present
      .filter(({ id, wantsSeat }) => wantsSeat && !roomConfig?.bots.some((bot) => bot.id === id))
      .filter(({ id }) => id === own || relays.keyOf(id))
      .map(({ id }) => ({ id, isBot: false }));
  }

  /** `staying`: these members get seats, even if it is the turn of others. */
  async #cast(
    lesson: Lesson,
    willing: readonly Person[],
    { holder, staying }: Pick<LessonPlan, 'holder'> & { readonly staying: readonly MemberId[] },
  ): Promise<LessonRun['cast']> {
    const { bots: own, session, group } = this.#visit;
    // A wiped disk takes the key with it. Only one role is safe from that, and the presenter gets it.
    const isAtRisk = ({ id }: Person): boolean =>
      wipesDisks(lesson) && id !== session.id && session.facilitators.includes(id);
    // In a group, no person's tab executes a wipe: see room-lessons.svelte.ts.
    const peopleMax = group ? peopleWithoutWipe(lesson) : Infinity;
    const seats = Math.min(rolesOf(lesson, Infinity).length, peopleMax);
    const members = willing.filter((person) => !isAtRisk(person));
    const people = await this.#seatTurns.fill(seats, members, staying);
    const missing = (): number =>
      rolesOf(lesson, people.length).length - people.length - own.visits.length;
    const problem = missing() > 0 ? await own.add(missing()) : '';
    if (missing() > 0)
      throw new Error(`This lesson needs ${missing()} more people or bots. ${problem}`);
    const bots = own.visits.map(({ session: { id } }) => ({ id, isBot: true }));
    return castOf(lesson, {
      people,
      bots,
      holder,
      facilitator: session.id,
      random: session.options.platform.random,
    });
  }

  #surroundings(): ConductorInput {
    const { session } = this.#visit;
    const { forensics } = session;
    const cast = this.workshop.run?.cast.map(({ id }) => id) ?? [];
    return {
      voters: this.#voters,
      areVotersKnown: this.#returningMs <= 0,
      present: this.#present.map(({ id }) => id),
      convicted: cast.filter((id) =>
        forensics.cases?.convictions.some(({ accused }) => accused === id),
      ),
      wiped: cast.filter((id) => forensics.declarationOf(id).lostDisk),
      isForked: Boolean(forensics.cases?.fork),
      board: printerBoardOf(session, this.#screen),
      now: this.#now,
    };
  }
}
