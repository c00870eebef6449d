/**
 * Moves a lesson from step to step. It knows the cluster only from the reports of the participants and from evidence.
 * It has no clock and does no I/O: a room and a simulated cluster drive the same code.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { PrinterStatusBoard } from '#features/printer/device/messages.ts';
import { applicationOf, hasApplicationReport } from '../applications/applications.ts';
import type { Ballots } from '../votes/ballots.ts';
import { isReplicaUp, type Lesson, type ObservedCluster } from '../lesson.ts';
import { Interruptions } from './interruptions.ts';
import {
  lessonLimits,
  type LessonProgress,
  type LessonReport,
  type LessonRun,
  type ReplicaReport,
} from '../messages.ts';
import type { AudienceVote } from '#runtime/hall/content.ts';
import { enterLessonStep, phaseAfterQuestion, withReviewResult } from './run-transitions.ts';
import { LessonStringTable } from '../reports/replica-report.ts';
import {
  playerActOf,
  answerChoicesOf,
  lessonClusterOf,
  substituteRoles,
  hasSecretCards,
  isQuestionPhase,
  electsFirstLeader,
  isStepRunning,
  isUnexpectedResult,
  mayRepeatQuestion,
  mayResume,
  isClusterStarting,
  voteRoundOf,
  sortedById,
  lessonStepOf,
  voteStateOf,
  type RoleCandidate,
} from '../lesson-run.ts';
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
import { buildLessonScene } from '../scenes/build-scene.ts';
import { areRolesSecret } from '../roles/secret-roles.ts';
import {
  observeCluster,
  type LastReplicaReport,
  type CollectedLessonReports,
} from '../reports/observed-cluster.ts';
import { withEndScene } from '../scenes/question-scene.ts';
import { ReportHistory } from '../scenes/report-history.ts';
import { StepScenes } from '../scenes/step-scenes.ts';
import { hasEffect, resultsOfStep, runOutcomeOf } from './step-outcome.ts';
import { withVoteChange, withVoteCounts, withOpenedVote } from '../votes/vote-state.ts';

/** The timeouts of a step's phases, in ms. */
export const lessonTimeoutsMs = {
  /** The countdown of a vote, once the lecturer has started it. */
  vote: 30_000,
  /** How long a vote stays open after all have answered, so that people can still change their answers. */
  change: 2_000,
  act: 30_000,
  /** The longest wait for the links between the players of a new cluster, in case a player never reports them. */
  links: 10_000,
  /** The longest wait for the reports that bots have acted for late players. */
  lateAct: 5_000,
  /** After this timeout, the runner may ignore one player's report if only that report blocks the step. */
  dissent: 30_000,
  /** After this long, screens say that a step is slow. */
  watch: 45_000,
  /** After this long, the lesson goes on with the reports that it has, so that no player can block it. */
  total: 120_000,
} as const;

/** The current facts that the driver (a room or a simulated cluster) supplies to the lesson runner. */
export interface LessonRunnerInput {
  /** The people who are here and may answer questions. */
  readonly voters: ReadonlySet<MemberId>;
  /** Whether `voters` is complete. It may not be, for example just after a reload. */
  readonly areVotersKnown: boolean;
  /** Only in a room: the people whom a vote waits for although they are not here. */
  readonly missingVoters?: readonly MemberId[];
  /** Only in a room: whether an absent voter is still listed as a member or a guest. */
  readonly isKnown?: (id: MemberId) => boolean;
  readonly present: readonly MemberId[];
  /** Only in a room: the players who have missed a report. They may have vanished, but still count as present. */
  readonly overdue?: readonly MemberId[];
  /** Only in a room: whether two players have no link to each other yet. */
  readonly lacksLinks?: boolean;
  /** Only in a simulated cluster: whether steps of its scenario are still to come. */
  readonly isScenarioPlaying?: boolean;
  readonly convicted: readonly MemberId[];
  readonly wiped: readonly MemberId[];
  readonly isForked: boolean;
  /** The printer's status; only in a cluster with a printer. */
  readonly board?: PrinterStatusBoard | undefined;
  /** The timestamp for results, in whole ms. */
  readonly now: number;
}

/** The store in which the lesson runner records the audience's votes. It is kept from one lesson to the next. */
export interface BallotBox {
  readonly ballots: Ballots;
  /** Whether a new question announces that the lecturer may save who answered what. */
  isByName(): boolean;
}

export const emptyLessonProgress: LessonProgress = {
  secondsLeft: 0,
  isCounting: false,
  answered: 0,
  voters: 0,
  waiting: [],
  helped: [],
  gone: [],
  isSlow: false,
};

export class LessonRunner {
  readonly lesson: Lesson;
  /**
   * The run's state, replaced at every change. While `epoch` is 0, the driver must start the cluster and call
   * {@link started}.
   */
  run: LessonRun;
  /** Whether an interruption has made the step invalid. The runner then waits for the driver to restart the step. */
  isSpoiled = false;
  readonly #strings: LessonStringTable;
  /** The latest report of each player in this step. */
  readonly #reports = new Map<MemberId, LessonReport>();
  /** By player: when its replica last changed in this phase, as a value of `#elapsed`. */
  readonly #changedAt = new Map<MemberId, number>();
  /** Each player's replica at the end of the previous step. Pictures use it until the player reports on this step. */
  #replicasBefore: ReadonlyMap<MemberId, ReplicaReport> = new Map();
  #scenes = new StepScenes();
  #interruptions = new Interruptions();
  #history = new ReportHistory();
  /** Whether a report has changed since the last scene. */
  #hasChanged = false;
  readonly #box: BallotBox;
  readonly #getInput: () => LessonRunnerInput;
  /** Three times, in ms since the phase began: now, when the vote's countdown ends, and when all had answered. */
  #elapsed = 0;
  #closesAt: number | null = null;
  #completeAt: number | null = null;

  constructor(lesson: Lesson, run: LessonRun, getInput: () => LessonRunnerInput, box: BallotBox) {
    this.lesson = lesson;
    this.#strings = new LessonStringTable(lesson);
    this.run = run;
    this.#getInput = getInput;
    this.#box = box;
    this.#transition(run);
  }

  get progress(): LessonProgress {
    const { phase, cast } = this.run;
    const ids = (people: readonly RoleCandidate[]) => sortedById(people).map(({ id }) => id);
    const actors = isQuestionPhase(this.run) ? [] : this.#actors;
    const end = phase === 'act' ? lessonTimeoutsMs.act : (this.#closesAt ?? 0);
    const { answered, missing } = this.#turnout();
    return {
      secondsLeft: Math.max(0, Math.ceil((end - this.#elapsed) / 1_000)),
      isCounting: this.#closesAt !== null,
      answered,
      voters: answered + missing,
      waiting: ids(actors.filter(({ id }) => !this.#reports.get(id)?.actedBy)),
      helped: ids(
        cast.filter(({ id, isBot }) => !isBot && this.#reports.get(id)?.actedBy === 'bot'),
      ),
      gone: ids(this.#gone),
      isSlow: isStepRunning(this.run) && this.#elapsed > lessonTimeoutsMs.watch,
    };
  }

  /** How the cluster looks now. `null` unless people may act or the step waits, and while roles are secret. */
  get liveScene(): ClusterScene | null {
    const { lesson, run } = this;
    const isShown = (run.phase === 'act' || run.phase === 'watch') && !areRolesSecret(lesson, run);
    return isShown ? buildLessonScene(this.#collected(this.#replicasBefore)) : null;
  }

  /** Lets every screen show the result again, slowly. Does nothing in another phase. */
  showAgain(): void {
    const { phase, replay } = this.run;
    if (phase === 'result' && replay)
      this.run = { ...this.run, replay: { ...replay, shown: replay.shown + 1 } };
  }

  /** Called after the tab that runs the lesson has reloaded. The reload lost earlier reports, which pictures may need. */
  onReload(): void {
    const { lesson, run } = this;
    if (run.epoch === 0 || isClusterStarting(lesson, run)) return;
    const hasLoss = isStepRunning(run) || !mayResume(lesson, run);
    this.#interruptions.onReload(hasLoss ? 'with loss' : 'without loss');
  }

  /**
   * Called while the room is split into groups, which breaks the cluster's links. No guest can cause that, so the count
   * of interruptions is reset.
   */
  onSplit(): void {
    const { lesson, run } = this;
    if (run.epoch > 0)
      this.#interruptions.onReload(mayResume(lesson, run) ? 'without loss' : 'with loss');
    if (run.interrupted?.length) this.run = { ...run, interrupted: [] };
  }

  started(epoch: number): void {
    this.run = { ...this.run, epoch };
  }

  /** Records the report of a player. */
  onReport(from: MemberId, report: LessonReport): void {
    if (report.turn !== this.run.turn || !this.run.cast.some(({ id }) => id === from)) return;
    const before = this.#reports.get(from)?.replica ?? null;
    if (!isSame(report.replica, before)) {
      this.#changedAt.set(from, this.#elapsed);
      this.#hasChanged = true;
      if (report.replica && this.run.phase !== 'result') this.#history.add(from, report.replica);
    }
    this.#reports.set(from, report);
    this.#interruptions.onReport(from, report);
  }

  /** Counts a vote if it answers the open round. The driver has checked that `from` may vote. */
  onVote(from: MemberId, vote: AudienceVote): void {
    const { lesson, run } = this;
    const voteState = voteStateOf(run);
    const { ask } = lessonStepOf(lesson, run);
    if (run.phase !== 'ask' || !ask || !voteState || vote.turn !== voteRoundOf(voteState)) return;
    if (vote.answer >= answerChoicesOf(lesson, run, ask).answers.length) return;
    const { voters, isKnown } = this.#getInput();
    this.#box.ballots.cast(from, vote, (id) => {
      if (voters.has(id)) return 'here';
      return isKnown?.(id) ? 'absent' : 'unknown';
    });
  }

  /**
   * Starts the countdown that closes the vote after `lessonTimeoutsMs.vote`. A freeze pauses it, and a second call does
   * not restart it.
   */
  startCountdown(): void {
    if (this.run.phase === 'ask') this.#closesAt ??= this.#elapsed + lessonTimeoutsMs.vote;
  }

  /** Opens the second round of the vote that has just closed. Does nothing unless `mayRepeatQuestion`. */
  askAgain(): void {
    const voteState = voteStateOf(this.run);
    if (!voteState || !mayRepeatQuestion(this.run)) return;
    const turn = this.run.turn + 1;
    const run = withVoteChange(this.run, { phase: 'ask', turns: [...voteState.turns, turn] });
    this.#transition({ ...run, turn, phase: 'ask' });
  }

  /** Advances the time by `ms`, and ends the phase if its condition is met. */
  tick(ms: number): void {
    this.#elapsed += ms;
    if (this.#hasBegun()) this.#history.stepMs += ms;
    this.#scenes.tick(ms, this.#newScene());
    this.#interruptions.hasAny ||= this.run.epoch > 0 && this.#gone.length > 0;
    this.isSpoiled ||= this.#findsSpoiled();
    if (this.isSpoiled) return;
    const haveActed = this.#actors.every(({ id }) => this.#reports.get(id)?.actedBy);
    if (this.run.phase === 'act' && haveActed) this.#transition({ ...this.run, phase: 'watch' });
    else if (this.#isDue()) this.next();
  }

  /** Ends the phase now. If people have yet to act, bots do it for them first. */
  next(): void {
    const { run, lesson } = this;
    switch (run.phase) {
      case 'ask':
        return this.#transition({ ...withVoteChange(run, { phase: 'voted' }), phase: 'voted' });
      case 'voted': {
        const phase = phaseAfterQuestion(lesson, run.step);
        return this.#transition({ ...withVoteChange(run, { phase: 'over' }), phase });
      }
      case 'setup':
        return this.#transition({ ...run, phase: 'act' });
      case 'act':
        return this.#transition(run.isLate ? { ...run, phase: 'watch' } : { ...run, isLate: true });
      case 'watch':
        return this.#endStep();
      case 'result':
        if (isUnexpectedResult(run)) return this.#transition({ ...run, phase: 'verdict' });
        return this.#transition(enterLessonStep(lesson, run, run.step + 1));
    }
  }

  get #actors(): readonly RoleCandidate[] {
    return this.run.cast.filter(({ id }) => playerActOf(this.lesson, this.run, id));
  }

  get #gone(): readonly RoleCandidate[] {
    const { present, wiped } = this.#getInput();
    return this.run.cast.filter(({ id }) => !present.includes(id) && !wiped.includes(id));
  }

  #transition(run: LessonRun): void {
    if (run.epoch === 0) this.#interruptions = new Interruptions();
    this.#interruptions.endSurprise();
    this.isSpoiled = false;
    if (run.turn !== this.run.turn) {
      this.#replicasBefore = run.epoch === this.run.epoch ? this.#lastReplicas() : new Map();
      this.#reports.clear();
      this.#scenes = new StepScenes();
      if (run.epoch === 0) this.#history = new ReportHistory();
      else this.#history.beginStep();
    }
    this.run = withVoteCounts(
      this.lesson,
      withOpenedVote(withReviewResult(run), this.#box.isByName()),
      this.#box.ballots,
    );
    this.#elapsed = 0;
    this.#changedAt.clear();
    this.#closesAt = null;
    this.#completeAt = null;
    if (run.phase === 'result' && run.step < run.replayTo) this.next();
  }

  /** The latest report on each replica, with the per-step events and counters cleared. */
  #lastReplicas(): ReadonlyMap<MemberId, ReplicaReport> {
    const replicas = new Map(this.#replicasBefore);
    for (const [id, { replica }] of this.#reports)
      if (replica) replicas.set(id, { ...replica, notes: [], messages: 0, stalls: 0 });
    return replicas;
  }

  /** Whether the current step is in progress, and at least one player's button press has taken effect. */
  #hasBegun(): boolean {
    const { lesson, run } = this;
    const hasActed = ({ id }: RoleCandidate) =>
      this.#reports.get(id)?.actedBy && !playerActOf(lesson, run, id)?.isSimultaneous;
    return run.phase === 'watch' || (run.phase === 'act' && this.#actors.some(hasActed));
  }

  /** The live scene if a report has changed; `null` otherwise, or if there is nothing to show yet. */
  #newScene(): ClusterScene | null {
    const scene = this.#hasChanged && this.#haveReported(null) ? this.liveScene : null;
    if (scene) this.#hasChanged = false;
    return scene;
  }

  /** Whether every present player except `leftOut` has reported. A replica without a report would seem to be down. */
  #haveReported(leftOut: MemberId | null): boolean {
    const { present } = this.#getInput();
    return this.run.cast.every(
      ({ id }) => id === leftOut || this.#reports.has(id) || !present.includes(id),
    );
  }

  #isDue(): boolean {
    const isOverdue = this.#elapsed >= lessonTimeoutsMs.total;
    switch (this.run.phase) {
      case 'ask':
        return this.#isVoteOver();
      case 'act':
        return this.#elapsed >= (this.run.isLate ? lessonTimeoutsMs.lateAct : lessonTimeoutsMs.act);
      case 'setup':
        return (
          this.run.epoch > 0 &&
          (isOverdue || this.#find((observed) => this.#isReady(observed)) !== null)
        );
      case 'watch':
        return isOverdue || this.#hasEnded();
      default:
        return false;
    }
  }

  /** Whether the step's effect has happened. Never while a player is gone or overdue: its report may be stale. */
  #hasEnded(): boolean {
    const { wiped, overdue = [], isScenarioPlaying } = this.#getInput();
    if (isScenarioPlaying) return false;
    if (this.#gone.length > 0 || overdue.some((id) => !wiped.includes(id))) return false;
    const effect = this.#expectationOfEffect();
    if (effect !== 'unexpected') {
      this.#interruptions.endSurprise();
      return effect === 'expected';
    }
    const players = this.run.cast.map(({ id }) => id).filter((id) => !wiped.includes(id));
    return this.#interruptions.isSurpriseConfirmed(players, this.#elapsed);
  }

  /** Whether the step's outcome is as the lesson expects; `null` until the effect has happened. */
  #expectationOfEffect(): 'expected' | 'unexpected' | null {
    const effect = this.#findEffect();
    if (!effect) return null;
    const outcome = runOutcomeOf(this.#collected(), effect.leftOut);
    return outcome?.isExpected === false ? 'unexpected' : 'expected';
  }

  /**
   * Whether an interruption (a reload or an absence) forces the step to restart. It does if state was lost, or if the
   * step is stuck or has an unexpected result.
   */
  #findsSpoiled(): boolean {
    const { run } = this;
    const { hasAny } = this.#interruptions;
    // Ignore lost state if the lesson has secret cards. Otherwise a player could claim a loss to force a restart, which
    // deals new cards and cancels the vote.
    const hasLoss = this.#interruptions.hasLoss && !hasSecretCards(this.lesson);
    const mayBeginAgain = (run.interrupted?.length ?? 0) < lessonLimits.interruptionsMax;
    if (!hasAny || !mayBeginAgain || !isStepRunning(run)) return false;
    if (hasLoss || run.phase === 'act') return hasLoss;
    if (this.#elapsed >= lessonTimeoutsMs.dissent) return true;
    return run.phase === 'watch' && this.#expectationOfEffect() === 'unexpected';
  }

  /** Whether the countdown has ended or all have answered. Sybil identities could reach any lower threshold. */
  #isVoteOver(): boolean {
    const { answered, missing } = this.#turnout();
    const isComplete = answered > 0 && missing === 0 && this.#getInput().areVotersKnown;
    this.#completeAt = isComplete ? (this.#completeAt ?? this.#elapsed) : null;
    const lastChange = (this.#completeAt ?? Infinity) + lessonTimeoutsMs.change;
    return this.#elapsed >= Math.min(this.#closesAt ?? Infinity, lastChange);
  }

  /** Counts the voters who have and have not answered. An answer still counts after its voter has left. */
  #turnout(): { answered: number; missing: number } {
    const voteState = voteStateOf(this.run);
    if (!voteState || !isQuestionPhase(this.run)) return { answered: 0, missing: 0 };
    const answers = this.#box.ballots.answersIn(voteRoundOf(voteState));
    const { voters, missingVoters = [] } = this.#getInput();
    const missing = [...voters, ...missingVoters].filter((id) => !answers.has(id)).length;
    return { answered: answers.size, missing };
  }

  #isReady({ all, leader, L, Z }: ObservedCluster): boolean {
    const cluster = lessonClusterOf(this.lesson, this.run);
    if (!all.every(isReplicaUp) || (cluster.hasNewcomer && !isReplicaUp(Z))) return false;
    if (this.#getInput().lacksLinks && this.#elapsed < lessonTimeoutsMs.links) return false;
    if (applicationOf(cluster) && !all.every(hasApplicationReport)) return false;
    if (!electsFirstLeader(cluster)) return true;
    if (!leader || (leader !== L && !hasSecretCards(this.lesson))) return false;
    // Skip the check of the logs: an application's reads make the log longer than a report can show.
    if (applicationOf(cluster)) return true;
    return all.every(
      ({ term, committed }) => term === leader.term && committed === leader.log.length,
    );
  }

  /** Tests `holds` on all reports and, after the `dissent` timeout, on all but one. Returns `null` if it is never true. */
  #find(
    holds: (observed: ObservedCluster) => boolean,
  ): { readonly leftOut: MemberId | null } | null {
    const { cast } = this.run;
    const collected = this.#collected();
    const players =
      this.#elapsed >= lessonTimeoutsMs.dissent ? sortedById(cast).map(({ id }) => id) : [];
    for (const leftOut of [null, ...players]) {
      if (this.#haveReported(leftOut) && holds(observeCluster(collected, leftOut)))
        return { leftOut };
    }
    return null;
  }

  #findEffect() {
    return this.#find((observed) => hasEffect(lessonStepOf(this.lesson, this.run), observed));
  }

  #endStep(): void {
    const { lesson, run } = this;
    const waits = substituteRoles(run, lessonStepOf(lesson, run).waits);
    const effect = this.#findEffect();
    const leftOut = effect?.leftOut ?? null;
    const missed =
      this.#elapsed >= lessonTimeoutsMs.total
        ? `The step has waited too long for ${waits}.`
        : `The step was skipped while it waited for ${waits}.`;
    const end = { leftOut, at: this.#getInput().now, ...(!effect && { missed }) };
    const { result, reviews } = resultsOfStep(this.#collected(), end);
    if (!result) {
      const scene = buildLessonScene(this.#collected(), { sentence: '', leftOut });
      const noted = reviews.length > 0 ? this.#withLeader(run) : run;
      const ended = withEndScene(lesson, { ...noted, reviews }, scene);
      return this.#transition(enterLessonStep(lesson, ended, run.step + 1));
    }
    const replay = this.#scenes.replay();
    const replayTo = result.isExpected ? run.replayTo : run.step;
    const results = [...run.results, result];
    this.#transition(
      this.#withLeader({ ...run, phase: 'result', results, reviews, replay, replayTo }),
    );
  }

  /** Notes who leads at a result. An interruption can cause an election that no slide shows. */
  #withLeader(run: LessonRun): LessonRun {
    if (!this.lesson.isResumable) return run;
    const name = observeCluster(this.#collected(), null).leader?.name ?? '';
    const before = run.leader?.epoch === run.epoch ? run.leader.name : '';
    const isOther = this.#interruptions.hasAny && before !== '' && name !== '' && name !== before;
    return { ...run, leader: { epoch: run.epoch, name, isOther } };
  }

  /**
   * Gathers the players' latest reports and the run's state, as input for results and pictures.
   * @param standIns the reports to use for players who have not reported on this step
   */
  #collected(standIns?: ReadonlyMap<MemberId, ReplicaReport>): CollectedLessonReports {
    const { run, lesson } = this;
    const { convicted, wiped, isForked, board } = this.#getInput();
    const elapsedMs = this.#elapsed;
    const reports = new Map<MemberId, LastReplicaReport>();
    for (const { id } of run.cast) {
      const report = this.#reports.get(id);
      const replica = (report ? report.replica : standIns?.get(id)) ?? null;
      reports.set(id, { replica, stillMs: elapsedMs - (this.#changedAt.get(id) ?? 0) });
    }
    return {
      lesson,
      strings: this.#strings,
      run,
      reports,
      history: this.#history,
      elapsedMs,
      convicted,
      wiped,
      isForked,
      board,
    };
  }
}
