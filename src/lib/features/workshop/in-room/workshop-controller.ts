/**
 * A facilitator's side of lessons in a room: it assigns the roles, starts the epochs, and drives the lesson runner.
 * Only the presenter does so. Another facilitator takes over by changing the room config, which also settles a tie.
 */
import {
  lessonFromItem,
  withRightAnswer,
} from '#features/workshop/lessons/agenda/agenda-lesson.ts';
import type { Agenda, AgendaItem } from '#features/workshop/lessons/agenda/agenda.ts';
import { lessonOf } from '#features/workshop/lessons/content/index.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import {
  LessonRunner,
  emptyLessonProgress,
  type LessonRunnerInput,
} from '#features/workshop/lessons/runner/lesson-runner.ts';
import {
  initialLessonRun,
  restartInterruptedStep,
  restartLessonStep,
} from '#features/workshop/lessons/runner/run-transitions.ts';
import type { WorkshopOptions } from '#features/workshop/lessons/runner/commands.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import {
  lessonLimits,
  type LessonPage,
  type LessonProgress,
  type LessonRecord,
  type LessonReport,
  type LessonRun,
  type VoteState,
  type Workshop,
} from '#features/workshop/lessons/messages.ts';
import type { AudienceVote } from '#runtime/hall/content.ts';
import {
  experimentOfRun,
  hasSecretCards,
  isGroupsTurn,
  isQuestionPhase,
  isStepRunning,
  isUnexpectedResult,
  lessonRecordOf,
  voteStateOf,
} from '#features/workshop/lessons/lesson-run.ts';
import {
  isSimulatedStep,
  restartStepSimulated,
  withScenariosSimulated,
} from '#features/workshop/lessons/runner/simulated-steps.ts';
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
import { publicLessonRun } from '#features/workshop/lessons/roles/secret-roles.ts';
import {
  voteCountsOf,
  unfinishedLessonRecord,
} from '#features/workshop/lessons/votes/vote-state.ts';
import { withGroupResults } from '#features/workshop/lessons/agenda/experiments.ts';
import { withGroupRecord } from '#features/workshop/lessons/summary.ts';
import { recountedWorkshop } from '#features/workshop/lessons/votes/recount.ts';
import {
  choiceForOnePerson,
  chosenItemOf,
  directGroupPlanOf,
  groupPlanOf,
  resolveLessonChoice,
  type LessonChoice,
} from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import { startDefaultCluster, type LessonClusterControls } from './cluster-setup.ts';
import { EarlierWorkshops } from './earlier-workshops.ts';
import { LessonAttendance } from './lesson-attendance.ts';
import { LessonCasting } from './lesson-casting.ts';
import { PresentedCluster } from './presented-cluster.ts';
import { publicWorkshopOf } from './public-workshop.ts';
import type { VoteCounter } from './vote-counter.ts';
import type { WorkshopRoom } from './workshop-room.ts';

/** How long a step waits for a disconnected player before it restarts without them. It never waits for a removed one. */
const goneMsMax = 20_000;

interface LessonStartOptions {
  /** The member who gets the first secret card. By default it is drawn at random. */
  readonly holder?: MemberId | null;
  /** Whether the results so far are put aside, so that all counts begin at zero. */
  readonly isNewWorkshop?: boolean;
}

/** The item after the running one. Only a facilitator's workshop has an agenda. */
export const nextAgendaItem = ({
  agenda,
  run,
}: Pick<Workshop, 'agenda' | 'run'>): AgendaItem | undefined =>
  run?.place && agenda?.items[run.place.index + 1];

/** Whether one more item may not fit. It can add its own record and that of the groups, and two rounds for each question. */
function isFullWorkshop(records: readonly LessonRecord[]): boolean {
  const { pastMax, questionsMax } = lessonLimits;
  const rounds = records.flatMap(({ polls }) => polls).flatMap(({ turns }) => turns);
  return records.length + 2 > pastMax || rounds.length + 2 * questionsMax > pastMax;
}
const fullWorkshopNote =
  'The workshop was full, so a new one has begun, and counts from zero. “Results” has both.';

const withoutEarlier = ({ earlier: _earlier, ...workshop }: Workshop): Workshop => workshop;
const withoutAfterSplit = ({ afterSplit: _after, ...workshop }: Workshop): Workshop => workshop;

/** What lessons need of the facilitator's screen. */
export interface FacilitatorScreen extends LessonClusterControls {
  readonly view: { readonly split: { readonly disabledBecause: string | null } } | null;
  setProblem(problem: string): void;
  /** `noteLecture` is called when the room gets an agenda or a remote. It may turn this tab into a wall. */
  readonly seatChoice: { readonly isRemote: boolean; noteLecture(): void };
}

export class WorkshopController {
  /** The workshop's state, replaced at every change. In the presenter's tab, the secret roles are unencrypted. */
  workshop: Workshop;
  /** Why the last queued task failed, as a sentence; empty if it succeeded. */
  problem = '';
  readonly earlierWorkshops: EarlierWorkshops;
  readonly #handle: WorkshopRoom;
  readonly #screen: FacilitatorScreen;
  readonly #counter: VoteCounter;
  readonly #casting: LessonCasting;
  readonly #cluster: PresentedCluster;
  readonly #attendance: LessonAttendance;
  #runner: LessonRunner | null = null;
  /** Asynchronous tasks run one after the other. */
  #work: Promise<void> = Promise.resolve();
  #working = 0;
  #isStartingCluster = false;
  #goneMs = 0;

  /** `workshop` and `counter` hold the last known state, either from before a reload or from the presenter. */
  constructor(
    handle: WorkshopRoom,
    screen: FacilitatorScreen,
    { workshop, counter }: { readonly workshop: Workshop; readonly counter: VoteCounter },
  ) {
    this.#handle = handle;
    this.#screen = screen;
    this.#counter = counter;
    this.#casting = new LessonCasting(handle);
    this.#cluster = new PresentedCluster(handle, screen);
    this.#attendance = new LessonAttendance(handle);
    this.earlierWorkshops = new EarlierWorkshops(handle);
    this.workshop = workshop;
    // A relayed link takes seconds to return, and a question may begin meanwhile.
    if (workshop.run || workshop.afterSplit) {
      this.#attendance.expectReturns();
      void this.#attendance.recallVoters();
    }
    this.#setRun(workshop.run);
    this.#runner?.onReload();
  }

  /** The latest state of the running lesson. It can be one tick ahead of `workshop.run`. */
  get run(): LessonRun | null {
    return this.#runner?.run ?? this.workshop.run;
  }

  /** Whether a lesson is about to begin, or to begin again. */
  get isBusy(): boolean {
    const { presenter, id } = this.#handle.room;
    if (this.workshop.afterSplit && presenter === id && !this.isSplit) return true;
    return this.#working > Number(this.#isStartingCluster);
  }

  get isSplit(): boolean {
    return Boolean(this.#handle.room.roomConfig?.split);
  }

  /** Resolves when the work that was queued so far is done. */
  get finished(): Promise<void> {
    return this.#work;
  }

  get options(): WorkshopOptions {
    const { isScored, isByName } = this.workshop;
    return { isScored, isByName };
  }

  get progress(): LessonProgress {
    return this.#runner?.progress ?? emptyLessonProgress;
  }

  /** The votes of each voter. In a facilitator who is not presenting, they are up to a second old. */
  get ballots(): Ballots {
    return this.#counter.ballots;
  }

  /** The vote counts for this step's question, by round and answer; empty without one. A wall must not show them. */
  get tally(): VoteState['counts'] {
    const { run } = this.workshop;
    const lesson = lessonOf(run);
    const voteState = run && voteStateOf(run);
    return lesson && voteState ? voteCountsOf(lesson, run, voteState, this.ballots) : [];
  }

  /** The records of all finished lessons and of the groups, plus a partial record of the running lesson. */
  get records(): readonly LessonRecord[] {
    const { run, past: lessons } = recountedWorkshop(this.workshop, this.ballots);
    const past = withGroupRecord(lessons, this.#handle.groups.results, this.workshop);
    const lesson = lessonOf(run);
    if (!run || !lesson || run.phase === 'verdict') return past;
    const record = unfinishedLessonRecord(lesson, publicLessonRun(lesson, run), this.ballots);
    return record ? [...past, record] : past;
  }

  /** The copy of the workshop that is sent to all members: no agenda, and secret roles are encrypted. */
  publicWorkshop(): Workshop {
    return publicWorkshopOf(recountedWorkshop(this.workshop, this.ballots), this.#handle.cipher);
  }

  /** Adopts the workshop that another facilitator, the presenter, has sent. */
  follow(workshop: Workshop): void {
    if (this.#working > 0) return;
    const { began, run, past } = this.workshop;
    if (workshop.began && workshop.began !== began && (run || past.length > 0))
      void this.earlierWorkshops.add(this);
    this.workshop = { ...workshop, agenda: this.workshop.agenda };
    this.#runner = null;
    this.#attendance.reset();
  }

  /** Adopts an agenda, such as the one that the presenter has sent; `null` clears it. */
  followAgenda(agenda: Agenda | null): void {
    if (this.#working > 0 || isSame(agenda, this.workshop.agenda)) return;
    this.workshop = { ...this.workshop, agenda };
  }

  /** Makes this facilitator the presenter. The step begins again, with new cards if there are any. */
  takeOver(): Promise<void> {
    return this.#enqueue(async () => {
      const { run, agenda } = this.workshop;
      this.#attendance.expectReturns();
      this.#setRun(run && { ...withRightAnswer(run, agenda), turn: this.#now });
      if (run && run.phase !== 'verdict' && !isGroupsTurn(run)) {
        if (this.isSplit) this.workshop = { ...this.workshop, afterSplit: 'restart' };
        else await this.#restart(restartLessonStep);
      }
      await this.#handle.facilitator.setPresenter(this.#handle.room.id);
    });
  }

  /** Starts a lesson or an agenda item. A single lesson keeps the agenda, so that the lecturer can return to it. */
  start(
    choice: LessonChoice,
    { holder = null, isNewWorkshop }: LessonStartOptions = {},
  ): Promise<void> {
    const { room, facilitator, groups } = this.#handle;
    // Take over first, or the old presenter would start its own next item when the groups return.
    if (this.isSplit && room.presenter && room.presenter !== room.id) void this.takeOver();
    return this.#enqueue(async () => {
      const isFull = !isNewWorkshop && isFullWorkshop(this.records);
      const replaces = isFull || (isNewWorkshop && this.records.length > 0);
      if (replaces && this.isSplit) await facilitator.callBack();
      const staysSplit = await this.#leadGroupsTo(chosenItemOf(choice));
      const isAlone = !staysSplit && groups.drawable.length + this.#attendance.missing.length === 0;
      // This tab must become a wall before the roles are assigned, because a wall gets no role.
      if ('agenda' in choice) this.#screen.seatChoice.noteLecture();
      const run = await this.#firstRun(isAlone ? choiceForOnePerson(choice) : choice, holder);
      const { agenda } = 'agenda' in choice ? choice : this.workshop;
      if (replaces) await this.#replaceWorkshop();
      if (isFull) this.#screen.setProblem(fullWorkshopNote);
      this.workshop = { ...withoutAfterSplit(this.workshop), agenda, past: this.records };
      this.#setRun(run);
      if (room.presenter !== room.id) await facilitator.setPresenter(room.id);
    });
  }

  /** Sets all counts to zero, once the results so far are on the disk. Votes without a record go by themselves. */
  async #replaceWorkshop(): Promise<void> {
    await this.earlierWorkshops.add(this);
    this.#handle.groups.forgetResults();
    this.#counter.topScores = [];
    this.workshop = { ...this.workshop, began: this.#now, run: null, past: [], topScores: [] };
    this.#runner = null;
  }

  /** Gives the groups the instruction of `item`, or calls them back if it has none. Resolves to whether they stay. */
  async #leadGroupsTo(item: AgendaItem | undefined): Promise<boolean> {
    const { room, facilitator } = this.#handle;
    const split = room.roomConfig?.split;
    if (!split) return false;
    const plan = directGroupPlanOf(item);
    if (!plan) {
      await facilitator.callBack();
      return false;
    }
    // Another protocol and an experiment start new clusters, which need no healing.
    const keepsClusters = plan.protocol === split.protocol && !plan.experiment && !split.experiment;
    if (keepsClusters && !split.isGathering) await facilitator.healGroups();
    await facilitator.gather(plan);
    return true;
  }

  async #firstRun(choice: LessonChoice, holder: MemberId | null): Promise<LessonRun> {
    const { room } = this.#handle;
    const { content, within } = await resolveLessonChoice(choice);
    if (!('steps' in content)) {
      const lesson = lessonFromItem(`${content.type}/${this.#now}`, content);
      return { ...initialLessonRun(lesson, [], this.#now), item: content, ...within };
    }
    const guestsFirst = this.#attendance.people.toSorted(
      (a, b) => Number(a.id === room.id) - Number(b.id === room.id),
    );
    const cast = await this.#casting.cast(content, guestsFirst, {
      holder,
      staying: holder ? [holder] : [],
    });
    const run = initialLessonRun(content, cast, this.#now);
    return { ...withScenariosSimulated(content, run), ...within };
  }

  /** Ends the phase. After a verdict, the next item of the agenda begins, or the summary. */
  next(): void {
    const { run, agenda } = this.workshop;
    if (run?.phase !== 'verdict') this.#endPhase();
    else if (!agenda || !run.place || !nextAgendaItem(this.workshop)) this.finish();
    else if (this.#working === 0) void this.start({ agenda, index: run.place.index + 1 });
  }

  /** Ends the current phase. If the real cluster gave an unexpected result, replays the step in a simulation instead. */
  #endPhase(): void {
    if (!this.#runner) return;
    const { lesson, run } = this.#runner;
    const simulation = this.#cluster.simulationOf(this.#runner);
    if (isUnexpectedResult(run) && !isSimulatedStep(lesson, run))
      this.#setRun(restartStepSimulated(lesson, run));
    else if (simulation && isStepRunning(run)) simulation.skip();
    else this.#runner.next();
  }

  /** Leaves out the running groups item, and the free play that follows it directly. A prediction still gets its answer. */
  skipGroups(): void {
    const { run, agenda } = this.workshop;
    if (run?.phase === 'voted') return this.next();
    const from = run?.place?.index ?? 0;
    const index =
      agenda?.items.findIndex(
        (item, i) => i > from && (item.type !== 'groups' || item.experiment),
      ) ?? -1;
    if (!agenda || index < 0) this.finish();
    else void this.start({ agenda, index });
  }

  /**
   * Sends people into their groups, or begins another try of the running item's experiment. Its slides then follow
   * again. People choose their groups only before the first experiment.
   */
  startGroups(): void {
    const { run } = this;
    const plan = run?.item?.type === 'groups' && groupPlanOf(run.item);
    if (!run || !plan) return;
    void this.#enqueue(async () => {
      const { facilitator, groups } = this.#handle;
      const problem = this.#screen.view?.split.disabledBecause;
      if (problem) throw new Error(problem);
      await facilitator[plan.experiment && groups.hadGroups ? 'split' : 'gather'](plan);
      if (!isGroupsTurn(run)) this.#setRun({ ...run, turn: run.turn + 1, step: 0, phase: 'voted' });
    });
  }

  /** Calls the groups back into the room, without advancing to the next agenda item. */
  undoSplit(): void {
    const returned = this.#handle.facilitator.callBack();
    void this.#enqueue(() => returned);
    if (this.workshop.afterSplit === 'next') this.workshop = withoutAfterSplit(this.workshop);
  }

  startCountdown(): void {
    this.#runner?.startCountdown();
  }

  /** Every screen shows the result again, slowly. */
  showAgain(): void {
    this.#runner?.showAgain();
  }

  /** The live picture of the running step's cluster, or `null`. See `LessonRunner.liveScene`. */
  get liveScene(): ClusterScene | null {
    return this.#runner?.liveScene ?? null;
  }

  askAgain(): void {
    this.#runner?.askAgain();
  }

  /** `isByName` holds from the next question on, because each question announces it. */
  setOptions(options: WorkshopOptions): void {
    if (!isSame(options, this.options)) this.workshop = { ...this.workshop, ...options };
  }

  /** Takes the names that a facilitator has hidden out of the list of players. */
  moderatePlayers(): void {
    const { players: before = [] } = this.workshop;
    const players = this.#casting.withPlayersOf(null, before);
    if (!isSame(players, before)) this.workshop = { ...this.workshop, players };
  }

  /** Pauses the lesson and shows an earlier `page` on all screens. With `undefined`, returns to the running lesson. */
  showEarlier(page: LessonPage | undefined): void {
    const workshop = withoutEarlier(this.workshop);
    this.workshop = page ? { ...workshop, earlier: page } : workshop;
  }

  /** Plays `step` again, in the room's real cluster if possible. The votes up to that step are kept. */
  playAgain(step: number): void {
    void this.#enqueue(() =>
      this.#restart((lesson, run, cast) => {
        const again = { ...run, step, replayTo: step, interrupted: [] };
        return restartLessonStep(lesson, withScenariosSimulated(lesson, again), cast);
      }),
    );
  }

  /** Restarts the step. People keep their roles, unless somebody is gone or the roles are secret. */
  async #restart(transition: typeof restartLessonStep): Promise<void> {
    if (!this.#runner) return;
    const { lesson, run } = this.#runner;
    const { present } = this.#runnerInput();
    const isKept = run.cast.every(({ id }) => present.includes(id)) && !hasSecretCards(lesson);
    const staying = run.cast.map(({ id }) => id);
    const cast = isKept
      ? run.cast
      : await this.#casting.cast(lesson, this.#attendance.people, { holder: null, staying });
    this.#setRun(transition(lesson, run, cast));
  }

  /** Shows the summary on all screens. */
  finish(): void {
    if (this.isSplit) void this.#handle.facilitator.callBack();
    this.workshop = { ...withoutAfterSplit(this.workshop), past: this.records };
    this.#setRun(null);
  }

  /** Leaves the lessons: starts an epoch of the default protocol, in which everybody has a seat and all controls. */
  leave(): void {
    void this.#enqueue(async () => {
      if (this.isSplit) await this.#handle.facilitator.callBack();
      await startDefaultCluster(this.#screen);
      await this.#handle.facilitator.setPresenter(null);
    });
  }

  onReport(from: MemberId, report: LessonReport): void {
    this.#attendance.onReport(from);
    const runner = this.#runner;
    if (runner && !isSimulatedStep(runner.lesson, runner.run)) runner.onReport(from, report);
  }

  onVote(from: MemberId, vote: AudienceVote): void {
    if (this.#attendance.mayVote(from)) this.#runner?.onVote(from, vote);
  }

  tick(ms: number): void {
    const { room, facilitator } = this.#handle;
    const runner = this.#runner;
    this.#count(ms);
    this.moderatePlayers();
    if (!runner) return this.#attendance.reset();
    this.#attendance.tick(ms, runner.run);
    if (this.isSplit) return this.#waitForGroups(runner);
    if (this.workshop.afterSplit) return this.#goOnAfterSplit();
    const isWaiting = room.isFrozen || this.workshop.earlier !== undefined;
    (this.#cluster.simulationOf(runner) ?? runner).tick(isWaiting ? 0 : ms);
    runner.run = withGroupResults(runner.run, this.#handle.groups.results);
    const { run, lesson } = runner;
    if (run !== this.workshop.run) this.#recordRun(lesson, run);
    if (this.#working > 0 || run.item) return;
    const isRunning = isStepRunning(run) && !isWaiting;
    const isBlocked = isRunning && this.progress.gone.length > 0;
    this.#goneMs = isBlocked ? this.#goneMs + ms : 0;
    const isLost = isBlocked
      ? this.progress.gone.some((id) => this.#handle.moderation.isRemoved(id))
      : isRunning && this.#cluster.isLost(runner);
    if (isLost || this.#goneMs >= goneMsMax)
      void this.#enqueue(() => this.#restart(restartLessonStep));
    else if (runner.isSpoiled && !isBlocked && !isWaiting)
      void this.#enqueue(() => this.#restart(restartInterruptedStep));
    else if (run.epoch === 0) {
      // The order of the seats can reveal a secret role, so the cluster starts only when the cards are dealt.
      const isEarly = hasSecretCards(lesson) && isQuestionPhase(run);
      if (isEarly) return;
      this.#isStartingCluster = true;
      void this.#enqueue(() => this.#cluster.start(runner)).then(() => {
        this.#isStartingCluster = false;
      });
    } else if (this.#cluster.isReplaced(run)) {
      this.finish();
      void facilitator.setPresenter(null);
    }
  }

  #waitForGroups(runner: LessonRunner): void {
    const { earlier, afterSplit } = this.workshop;
    if (!isSimulatedStep(runner.lesson, runner.run)) runner.onSplit();
    // A split by hand is not the item's experiment.
    const experiment = experimentOfRun(runner.run);
    const isOfItem = !experiment || experiment === this.#handle.room.roomConfig?.split?.experiment;
    if (isGroupsTurn(runner.run) && isOfItem && !earlier && !afterSplit && this.#working === 0)
      this.workshop = { ...this.workshop, afterSplit: 'next' };
  }

  /** Resumes after a split. A reloaded tab first waits for the people, or it would give their roles to bots. */
  #goOnAfterSplit(): void {
    if (this.#working > 0 || !this.#attendance.isSettled) return;
    if (this.workshop.afterSplit === 'next') this.next();
    else void this.#enqueue(() => this.#restart(restartLessonStep));
    void this.#work.then(() => (this.workshop = withoutAfterSplit(this.workshop)));
  }

  /** Stores `run`, and adds its record to `past` at the verdict. A slide item's new record replaces its old one. */
  #recordRun(lesson: Lesson, run: LessonRun): void {
    const past = [
      ...this.workshop.past.filter((record) => !run.item || record.lesson !== run.lesson),
      ...(run.phase === 'verdict' ? [lessonRecordOf(lesson, run)] : []),
    ];
    const players = this.#casting.withPlayersOf(run, this.workshop.players);
    this.workshop = { ...this.workshop, run, players, past: past.slice(-lessonLimits.pastMax) };
  }

  #count(ms: number): void {
    this.#counter.tick(ms, this.workshop);
    const { topScores } = this.#counter;
    if (!isSame(topScores, this.workshop.topScores))
      this.workshop = { ...this.workshop, topScores };
  }

  /** The wall-clock time, in ms since 1970. */
  get #now(): number {
    return this.#handle.room.clock.wallClock();
  }

  #setRun(run: LessonRun | null): void {
    const lesson = lessonOf(run);
    const counter = this.#counter;
    this.showEarlier(undefined);
    const box = {
      get ballots() {
        return counter.ballots;
      },
      isByName: () => this.workshop.isByName,
    };
    this.#runner =
      lesson && run ? new LessonRunner(lesson, run, () => this.#runnerInput(), box) : null;
    const players = this.#casting.withPlayersOf(run, this.workshop.players);
    this.workshop = { ...this.workshop, run: this.#runner?.run ?? null, players };
    if (this.#runner?.run.item) this.#recordRun(this.#runner.lesson, this.#runner.run);
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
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

  #runnerInput(): LessonRunnerInput {
    const cast = this.workshop.run?.cast.map(({ id }) => id) ?? [];
    return {
      ...this.#attendance.runnerInputOf(cast),
      lacksLinks: !this.#casting.areLinked(this.workshop.run?.cast ?? []),
      ...this.#handle.knownFaultsOf(cast),
      board: this.#screen.applications.board,
      now: this.#now,
      ...this.#cluster.simulatedInputOf(this.#runner),
    };
  }
}
