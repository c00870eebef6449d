/** Handles the lecturer's commands in the presenter's tab: it builds the status, and checks and executes each command. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { DiskValue } from '#runtime/room/seats/member-storage.ts';
import {
  presenterStatusLimits,
  type CommandRefusal,
  type PresenterStatus,
  type LecturerCommand,
  type VersionedCommand,
} from '#features/workshop/lessons/runner/commands.ts';
import { lessonOf } from '#features/workshop/lessons/content/index.ts';
import type { LessonPage, LessonRun } from '#features/workshop/lessons/messages.ts';
import {
  availableStepCommands,
  commandRefusalOf,
  stepAdvancesByItself,
  pageDisplayMsMin,
  nextCommandRefusalOf,
  type LecturerCommandContext,
} from '#features/workshop/lessons/runner/command-rules.ts';
import {
  adjacentLessonPages,
  lessonPageHistorySchema,
  appendLessonPage,
} from '#features/workshop/lessons/runner/page-history.ts';
import { isGroupsTurn, isUnexpectedResult } from '#features/workshop/lessons/lesson-run.ts';
import { simulatedEpoch } from '#features/workshop/lessons/runner/simulated-steps.ts';
import { StepDurations } from '#features/workshop/lessons/runner/step-durations.ts';
import {
  directGroupPlanOf,
  publicItemTitleOf,
  type LessonChoice,
} from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import { nextAgendaItem, type WorkshopController } from './workshop-controller.ts';
import type { WorkshopRoom } from './workshop-room.ts';
import { setPendingAgenda } from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';

const minuteMs = 60_000;

/** The history of pages, stored to survive a reload. `began` is the start of the lessons, in ms since 1970. */
const shownHistorySchema = v.strictObject({
  began: v.nullable(integerSchema),
  pages: lessonPageHistorySchema,
});
interface ShownHistory {
  readonly began: number | null;
  readonly pages: readonly LessonPage[];
}

export class LessonCommandHandler {
  readonly #handle: WorkshopRoom;
  readonly #controller: WorkshopController;
  readonly #durations = new StepDurations();
  readonly #storedHistory: DiskValue<ShownHistory>;
  #history: ShownHistory = { began: null, pages: [] };
  /** Counts executed commands. It starts at the wall-clock time, so commands from before a reload are stale. */
  #commands: number;
  /** The page on the screens, and since when it is shown, on the room's clock. */
  #page = { key: '', since: 0 };
  /** The last `playAgain`: how many seconds it should take, and when it began. */
  #replay: { readonly seconds: number; readonly since: number } | null = null;

  constructor(handle: WorkshopRoom, controller: WorkshopController) {
    this.#handle = handle;
    this.#commands = handle.room.clock.wallClock();
    this.#controller = controller;
    this.#storedHistory = handle.room.storage.onDisk('pages', shownHistorySchema);
    void this.#storedHistory.load().then((history) => {
      if (history) this.#history = history;
    });
  }

  get status(): PresenterStatus {
    const context = this.#context();
    const { began } = this.#history;
    const { hall, moderation } = this.#handle;
    const hands = hall.guests
      .filter(({ isPresent, handSince }) => isPresent && handSince !== null)
      .toSorted((a, b) => (a.handSince ?? 0) - (b.handSince ?? 0));
    return {
      version: context.version,
      options: this.#controller.options,
      next: this.#nextLabel(context),
      nextRefusal: nextCommandRefusalOf(context),
      available: availableStepCommands(context),
      isSettled: context.pageAgeMs >= pageDisplayMsMin && !context.isBusy,
      again: this.#again(context),
      replaying: this.#replaying(context),
      minutes:
        began === null
          ? null
          : Math.max(0, Math.floor((this.#handle.room.clock.wallClock() - began) / minuteMs)),
      hands: hands.length,
      firstHands: hands.slice(0, presenterStatusLimits.handsMax).map(({ id }) => id),
      written: moderation.writers.latestProxied,
      problem: this.#controller.problem.slice(0, 1_000),
    };
  }

  /** Records that the screens have shown `page` for `ms`. Every facilitator does so, since any may take over. */
  recordPage(page: LessonPage, ms: number): void {
    this.#durations.tick(page.run, ms);
    const pages = appendLessonPage(this.#history.pages, page);
    if (pages !== this.#history.pages) this.#save({ ...this.#history, pages });
  }

  /** Adopts the options and the elapsed time of the lessons from the presenter's status. */
  follow({ options, minutes }: PresenterStatus): void {
    this.#controller.setOptions(options);
    if (minutes === null || minutes === this.status.minutes) return;
    this.#save({
      ...this.#history,
      began: this.#handle.room.clock.wallClock() - minutes * minuteMs,
    });
  }

  forgetPages(): void {
    this.#save({ ...this.#history, pages: [] });
  }

  /** Executes a command and returns `null`, or returns the reason for refusing it. */
  execute({ version, command }: VersionedCommand): CommandRefusal | null {
    const context = this.#context();
    const refusal = commandRefusalOf(command, version, context);
    if (refusal) return refusal;
    this.#commands++;
    this.#apply(command, context);
    return null;
  }

  #apply(command: LecturerCommand, context: LecturerCommandContext): void {
    const controller = this.#controller;
    switch (command.type) {
      case 'next':
        return this.#next(context);
      case 'back':
        return this.#back(context);
      case 'present':
        return controller.showEarlier(undefined);
      case 'closeVote':
        return controller.next();
      case 'tryAgain':
        return controller.startGroups();
      case 'skip':
        if (context.isSplit) return this.#next(context);
        return context.run?.item?.type === 'groups' ? controller.skipGroups() : controller.next();
      case 'askAgain':
        return controller.askAgain();
      case 'showAgain':
        return controller.showAgain();
      case 'playAgain':
        return this.#playAgain(context);
      case 'finish':
        return controller.finish();
      case 'leave':
        return controller.leave();
      case 'setOption':
        return controller.setOptions({ ...controller.options, [command.option]: command.isOn });
      case 'start':
        return this.#start(command, context);
    }
  }

  #next(context: LecturerCommandContext): void {
    const controller = this.#controller;
    const { agenda } = controller.workshop;
    if (this.#gathering) void this.#handle.facilitator.split(this.#gathering);
    else if (this.#adjacentInstruction(1)) controller.next();
    else if (context.isSplit) void this.#handle.facilitator.callBack();
    else if (context.earlier) controller.showEarlier(this.#adjacentPages.after);
    else if (!context.run && agenda)
      this.#start({ choice: { agenda, index: 0 }, holder: null }, context);
    else if (context.run?.phase === 'ask' && !context.progress.isCounting)
      controller.startCountdown();
    else if (context.run && isGroupsTurn(context.run)) controller.startGroups();
    else controller.next();
  }

  #back({ isSplit }: LecturerCommandContext): void {
    const controller = this.#controller;
    const previous = this.#adjacentInstruction(-1);
    if (previous) void controller.start(previous);
    else if (isSplit) controller.undoSplit();
    else controller.showEarlier(this.#adjacentPages.before);
  }

  /** While the groups work on an item: the item after or before it, if no slide stands between the two. */
  #adjacentInstruction(offset: 1 | -1): LessonChoice | null {
    const { isSplit, workshop } = this.#controller;
    const { agenda, run, earlier } = workshop;
    if (!isSplit || earlier || !agenda || run?.item?.type !== 'groups' || !run.place) return null;
    if (this.#gathering || !directGroupPlanOf(run.item)) return null;
    const index = run.place.index + offset;
    return directGroupPlanOf(agenda.items[index]) && { agenda, index };
  }

  /** Starts a lesson or an agenda item. A new workshop or a different agenda resets the elapsed time and the history of pages. */
  #start(
    { choice, holder }: Omit<Extract<LecturerCommand, { type: 'start' }>, 'type'>,
    { isOn, run }: LecturerCommandContext,
  ): void {
    const isNewWorkshop = this.#beginsWorkshop(choice, run);
    const isOther = 'agenda' in choice && !isSame(choice.agenda, this.#controller.workshop.agenda);
    if ('agenda' in choice) setPendingAgenda(null);
    if (isNewWorkshop || isOther || !isOn)
      this.#save({ began: this.#handle.room.clock.wallClock(), pages: [] });
    void this.#controller.start(choice, { holder, isNewWorkshop });
  }

  /**
   * Whether `choice` begins a new workshop. The first item of an agenda always does. After the lessons have ended, so
   * does a repetition: an item before the last one that was shown, or a lesson that has its record.
   */
  #beginsWorkshop(choice: LessonChoice, running: LessonRun | null): boolean {
    if ('lesson' in choice)
      return !running && this.#controller.records.some(({ lesson }) => lesson === choice.lesson);
    const reached = this.#history.pages.findLast(({ run }) => run.place)?.run.place?.index ?? 0;
    return choice.index === 0 || (!running && choice.index < reached);
  }

  #playAgain(context: LecturerCommandContext): void {
    const controller = this.#controller;
    const { agenda } = controller.workshop;
    const shown = context.earlier ?? context.run;
    if (!shown) return;
    const { what, seconds } = this.#again(context);
    this.#replay = { seconds, since: this.#handle.room.clock.now() };
    if (what === 'step') return controller.playAgain(Math.max(shown.step, shown.replayTo));
    const choice =
      agenda && shown.place ? { agenda, index: shown.place.index } : { lesson: shown.lesson };
    void controller.start(choice);
  }

  /**
   * Says whether `playAgain` would repeat the step or the lesson, and how long that takes. A lesson that has reached
   * its verdict keeps its record, so it can only restart from the beginning.
   */
  #again({ run, earlier }: LecturerCommandContext): PresenterStatus['again'] {
    const shown = earlier ?? run;
    const lesson = lessonOf(shown);
    if (!shown || !lesson) return { what: 'lesson', seconds: 0 };
    const isOfRun = shown.lesson === run?.lesson && shown.step <= Math.max(run.step, run.replayTo);
    return isOfRun && run.phase !== 'verdict' && shown.phase !== 'verdict'
      ? { what: 'step', seconds: this.#durations.secondsTo(lesson, shown.step) }
      : { what: 'lesson', seconds: this.#durations.secondsTo(lesson, 0) };
  }

  #replaying({ run, isBusy }: LecturerCommandContext): PresenterStatus['replaying'] {
    const isUnderWay = isBusy || (run && (run.step < run.replayTo || run.phase === 'setup'));
    if (!isUnderWay) this.#replay = null;
    if (!this.#replay) return null;
    const { seconds, since } = this.#replay;
    const passed = Math.floor((this.#handle.room.clock.now() - since) / 1_000);
    return { seconds, left: Math.max(0, seconds - passed) };
  }

  #nextLabel({ run, earlier, progress, isSplit, isUnderWay }: LecturerCommandContext): string {
    if (this.#gathering) return 'Start the clusters';
    if (isUnderWay) return 'Wait for the groups';
    if (isSplit) return this.#adjacentInstruction(1) ? 'Next instruction' : 'Bring everybody back';
    if (earlier) return 'Forward';
    if (!run) return 'Start the agenda';
    if (isGroupsTurn(run)) return 'Split into groups';
    if (stepAdvancesByItself(run)) return progress.isSlow ? 'Skip' : 'Wait for the result';
    if (isUnexpectedResult(run))
      return run.results.at(-1)?.isSimulated ? 'End the lesson' : 'Show a simulated run';
    switch (run.phase) {
      case 'ask':
        return progress.isCounting ? 'Close the vote' : 'Start the countdown';
      case 'voted':
        return 'Go on';
      case 'act':
        return run.epoch === simulatedEpoch ? 'Skip' : 'Let a bot do it';
      case 'result':
        return this.#isLastStep(run) ? 'See the verdict' : 'Next step';
      default: {
        const item = nextAgendaItem(this.#controller.workshop);
        return item ? `Next: ${publicItemTitleOf(item)}` : 'Finish';
      }
    }
  }

  #isLastStep(run: LessonRun): boolean {
    return run.step + 1 === lessonOf(run)?.steps.length;
  }

  /** The plan of the split while its people still choose their groups; otherwise `null`. */
  get #gathering() {
    const split = this.#handle.room.roomConfig?.split;
    return split?.isGathering ? split : null;
  }

  #context(): LecturerCommandContext {
    const { room } = this.#handle;
    const { progress, isBusy, isSplit, workshop, run: currentRun } = this.#controller;
    const isOn = room.presenter !== null;
    const run = isOn ? currentRun : null;
    const earlier = workshop.earlier?.run ?? null;
    const { isCounting, isSlow } = progress;
    const parts = [
      run?.turn,
      run?.phase,
      run?.isLate,
      isCounting,
      isSlow,
      isSplit,
      !this.#gathering,
      room.roomConfig?.split?.tries,
    ];
    const key = [...parts, earlier?.turn, earlier?.phase].join(' ');
    const now = room.clock.now();
    if (key !== this.#page.key) this.#page = { key, since: now };
    return {
      version: { commands: this.#commands, page: key },
      pageAgeMs: now - this.#page.since,
      run,
      progress,
      isOn,
      isBusy,
      isSplit,
      isGathering: this.#gathering !== null,
      isUnderWay: this.#handle.groups.isUnderWay,
      isPrepared: workshop.agenda !== null && this.#history.began === null,
      earlier,
      hasPageBefore: isOn && this.#adjacentPages.before !== undefined,
    };
  }

  get #adjacentPages() {
    const { run, workshop } = this.#controller;
    return adjacentLessonPages(this.#history.pages, run, workshop.earlier);
  }

  #save(history: ShownHistory): void {
    this.#history = history;
    void this.#storedHistory.save(history);
  }
}
