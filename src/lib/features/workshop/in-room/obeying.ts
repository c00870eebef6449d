/** Handles the lecturer's commands in the presenter's tab: it builds the status, and checks and executes each command. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/client.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import {
  deskLimits,
  type CommandRefusal,
  type Desk,
  type LecturerCommand,
  type SentCommand,
} from '#features/workshop/lessons/commands.ts';
import { lessonOf } from '#features/workshop/lessons/content/index.ts';
import type { LessonPage, LessonRun } from '#features/workshop/lessons/messages.ts';
import {
  offersOf,
  refusalOf,
  runsByItself,
  settleMs,
  waitOf,
  type Situation,
} from '#features/workshop/lessons/pace.ts';
import { pagesAround, pagesSchema, withPage } from '#features/workshop/lessons/pages.ts';
import { StepTimes } from '#features/workshop/lessons/step-times.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import { publicTitleOf } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import { upcoming, type WorkshopController } from './conducting.ts';
import { setReadyAgenda } from '#features/workshop/ui/lessons/agendas/kept-agendas.ts';

const minuteMs = 60_000;

/** What outlasts a reload. `began`: the start of the lessons, in ms since 1970. */
const hourSchema = v.strictObject({ began: v.nullable(integerSchema), pages: pagesSchema });
interface Hour {
  readonly began: number | null;
  readonly pages: readonly LessonPage[];
}

export class LessonCommandHandler {
  readonly #visit: RoomHandle;
  readonly #conducting: WorkshopController;
  readonly #times = new StepTimes();
  #hour: Hour = { began: null, pages: [] };
  /** It starts at the time of day, so that no command from before a reload fits. */
  #commands: number;
  /** The page on the screens, and since when it is shown, on the session's clock. */
  #page = { key: '', since: 0 };
  /** The last `playAgain`: how many seconds it should take, and when it began. */
  #replay: { readonly seconds: number; readonly since: number } | null = null;

  constructor(visit: RoomHandle, conducting: WorkshopController) {
    this.#visit = visit;
    this.#commands = visit.session.options.clock.wallClock();
    this.#conducting = conducting;
    void visit.session.options.seat.get(this.#key).then((kept) => {
      const parsed = v.safeParse(hourSchema, kept.ok ? kept.value : null);
      if (parsed.success) this.#hour = parsed.output;
    });
  }

  get desk(): Desk {
    const now = this.#situation();
    const { began } = this.#hour;
    const { hall, session } = this.#visit;
    const hands = hall.guests
      .filter(({ isPresent, handSince }) => isPresent && handSince !== null)
      .toSorted((a, b) => (a.handSince ?? 0) - (b.handSince ?? 0));
    return {
      seen: now.state,
      next: this.#nextLabel(now),
      wait: waitOf(now),
      offers: offersOf(now),
      isSettled: now.stoodMs >= settleMs && !now.isBusy,
      again: this.#again(now),
      replaying: this.#replaying(now),
      minutes:
        began === null
          ? null
          : Math.max(
              0,
              Math.floor((this.#visit.session.options.clock.wallClock() - began) / minuteMs),
            ),
      hands: hands.length,
      firstHands: hands.slice(0, deskLimits.handsMax).map(({ id }) => id),
      written: session.moderation.writers.latestPassedOn,
      problem: this.#conducting.problem.slice(0, 1_000),
    };
  }

  /** In every facilitator's tab, since any of them may take over: the screens have shown `page` for `ms`. */
  note(page: LessonPage, ms: number): void {
    this.#times.tick(page.run, ms);
    const pages = withPage(this.#hour.pages, page);
    if (pages !== this.#hour.pages) this.#keep({ ...this.#hour, pages });
  }

  /** Sets the clock by the presenter's status. */
  follow({ minutes }: Desk): void {
    if (minutes === null || minutes === this.desk.minutes) return;
    this.#keep({
      ...this.#hour,
      began: this.#visit.session.options.clock.wallClock() - minutes * minuteMs,
    });
  }

  forgetPages(): void {
    this.#keep({ ...this.#hour, pages: [] });
  }

  /** Returns why it was ignored; `null` if it was executed. */
  obey({ seen, command }: SentCommand): CommandRefusal | null {
    const now = this.#situation();
    const refusal = refusalOf(command, seen, now);
    if (refusal) return refusal;
    this.#commands++;
    this.#carryOut(command, now);
    return null;
  }

  #carryOut(command: LecturerCommand, now: Situation): void {
    const conducting = this.#conducting;
    switch (command.type) {
      case 'next':
        return this.#next(now);
      case 'back':
        return conducting.showEarlier(this.#around.before);
      case 'present':
        return conducting.showEarlier(undefined);
      case 'closeVote':
      case 'skip':
        return conducting.next();
      case 'askAgain':
        return conducting.askAgain();
      case 'showAgain':
        return conducting.showAgain();
      case 'playAgain':
        return this.#playAgain(now);
      case 'finish':
        return conducting.finish();
      case 'leave':
        return conducting.leave();
      case 'setByName':
        return conducting.setByName(command.isByName);
      case 'start':
        return this.#start(command, now);
    }
  }

  #next(now: Situation): void {
    const conducting = this.#conducting;
    const { agenda, isScored, isByName } = conducting.workshop;
    if (now.earlier) conducting.showEarlier(this.#around.after);
    else if (!now.run && agenda)
      this.#start({ choice: { agenda, index: 0 }, isScored, isByName, holder: null }, now);
    else if (now.run?.phase === 'ask' && !now.progress.isCounting) conducting.startCountdown();
    else conducting.next();
  }

  /** Another agenda has its own clock, and the places of the earlier pages mean nothing in it. */
  #start(
    {
      choice,
      isScored,
      isByName,
      holder,
    }: Omit<Extract<LecturerCommand, { type: 'start' }>, 'type'>,
    { isOn }: Situation,
  ): void {
    const isOther = 'agenda' in choice && !isSame(choice.agenda, this.#conducting.workshop.agenda);
    if ('agenda' in choice) setReadyAgenda(null);
    if (isOther || !isOn)
      this.#keep({ began: this.#visit.session.options.clock.wallClock(), pages: [] });
    void this.#conducting.start(choice, { isScored, isByName, holder });
  }

  #playAgain(now: Situation): void {
    const conducting = this.#conducting;
    const { agenda, isScored, isByName } = conducting.workshop;
    const shown = now.earlier ?? now.run;
    if (!shown) return;
    const { what, seconds } = this.#again(now);
    this.#replay = { seconds, since: this.#visit.session.options.clock.now() };
    if (what === 'step') return conducting.playAgain(Math.max(shown.step, shown.replayTo));
    const choice =
      agenda && shown.place ? { agenda, index: shown.place.index } : { lesson: shown.lesson };
    void conducting.start(choice, { isScored, isByName, holder: null });
  }

  /** A lesson that has reached its verdict keeps its record, so it can only begin anew. */
  #again({ run, earlier }: Situation): Desk['again'] {
    const shown = earlier ?? run;
    const lesson = lessonOf(shown);
    if (!shown || !lesson) return { what: 'lesson', seconds: 0 };
    const isOfRun = shown.lesson === run?.lesson && shown.step <= Math.max(run.step, run.replayTo);
    return isOfRun && run.phase !== 'verdict' && shown.phase !== 'verdict'
      ? { what: 'step', seconds: this.#times.secondsTo(lesson, shown.step) }
      : { what: 'lesson', seconds: this.#times.secondsTo(lesson, 0) };
  }

  #replaying({ run, isBusy }: Situation): Desk['replaying'] {
    const isUnderWay = isBusy || (run && (run.step < run.replayTo || run.phase === 'setup'));
    if (!isUnderWay) this.#replay = null;
    if (!this.#replay) return null;
    const { seconds, since } = this.#replay;
    const passed = Math.floor((this.#visit.session.options.clock.now() - since) / 1_000);
    return { seconds, left: Math.max(0, seconds - passed) };
  }

  #nextLabel({ run, earlier, progress }: Situation): string {
    if (earlier) return 'Forward';
    if (!run) return 'Start the agenda';
    if (runsByItself(run)) return progress.isSlow ? 'Skip' : 'Wait for the result';
    switch (run.phase) {
      case 'ask':
        return progress.isCounting ? 'Close the vote' : 'Start the countdown';
      case 'voted':
        return 'Go on';
      case 'act':
        return 'Let a bot do it';
      case 'result':
        return this.#isLastStep(run) ? 'See the verdict' : 'Next step';
      default: {
        const item = upcoming(this.#conducting.workshop);
        return item ? `Next: ${publicTitleOf(item)}` : 'Finish';
      }
    }
  }

  #isLastStep(run: LessonRun): boolean {
    return run.step + 1 === lessonOf(run)?.steps.length;
  }

  #situation(): Situation {
    const { session } = this.#visit;
    const { progress, isBusy, workshop, run: conducted } = this.#conducting;
    const isOn = session.conductor !== null;
    const run = isOn ? conducted : null;
    const earlier = workshop.earlier?.run ?? null;
    const { isCounting, isSlow } = progress;
    const parts = [run?.turn, run?.phase, run?.isLate, isCounting, isSlow];
    const key = [...parts, earlier?.turn, earlier?.phase].join(' ');
    const now = session.options.clock.now();
    if (key !== this.#page.key) this.#page = { key, since: now };
    return {
      state: { commands: this.#commands, page: key },
      stoodMs: now - this.#page.since,
      run,
      progress,
      isOn,
      isBusy,
      isPrepared: workshop.agenda !== null && this.#hour.began === null,
      earlier,
      hasPageBefore: isOn && this.#around.before !== undefined,
    };
  }

  get #around() {
    const { run, workshop } = this.#conducting;
    return pagesAround(this.#hour.pages, run, workshop.earlier);
  }

  #keep(hour: Hour): void {
    this.#hour = hour;
    void this.#visit.session.options.seat.put(this.#key, hour as unknown as Json);
  }

  get #key(): string {
    return `synod-pages/${this.#visit.code}/${this.#visit.session.id}`;
  }
}
