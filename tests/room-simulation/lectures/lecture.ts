/** Plays one lesson in a simulated room, from the lobby to the verdict, and checks all screens on the way. */
import { isDeepStrictEqual } from 'node:util';
import { substituteRoles, withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
import type { LessonRun, Poll } from '#features/workshop/lessons/messages.ts';
import type { PublicLessonView } from '#features/workshop/lessons/public-view.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import {
  resultWithSceneOf,
  sceneMismatches,
} from '../../features/workshop/lessons/scene-mismatches.ts';
import { present } from '../../setup/present.ts';
import type { Person } from '../person.ts';
import { RoomFailure, SimulatedRoom } from '../simulated-room.ts';
import { venues } from '../world/venue.ts';
import { Attendee, lessonShownTo } from './attendee.ts';
import { hasReached, type LecturePlan, type LessonMoment } from './lecture-plan.ts';

/** In ms: the time for something to reach every screen, and for one page of a lesson with all its waits. */
const screensMsMax = 30_000;
const pageMsMax = 300_000;

const phone = { isLarge: false };

export interface LectureOutcome {
  /** `null` if the lesson has reached its own verdict, and all checks have passed. */
  readonly failure: string | null;
  /** Of virtual time. */
  readonly seconds: number;
  readonly cpuSeconds: number;
  /** How often the lesson has begun a step again. */
  readonly replays: number;
}

/** Something that happens once. `at`: when, in ms; `null` until the lesson has reached its moment. */
interface Mishap {
  readonly moment: LessonMoment;
  readonly happen: () => void;
  at: number | null;
}

/** Without the texts of earlier results: a member who came later does not know the name of a player who had left. */
const verdictPartsOf = ({ caption, record, recap }: PublicLessonView) => [
  caption,
  record?.polls,
  record?.results.length,
  recap.length,
];

class Lecture {
  replays = 0;
  readonly #room: SimulatedRoom;
  readonly #plan: LecturePlan;
  readonly #narrate: (line: string) => void;
  readonly #random: SeededRandom;
  readonly #attendees: Attendee[] = [];
  /** A wrong picture does not end the run, so that it hides no other failure. */
  readonly #mismatches: string[] = [];
  #mishaps: readonly Mishap[];
  #last: { readonly run: LessonRun | null; readonly line: string } = { run: null, line: '' };

  constructor(room: SimulatedRoom, plan: LecturePlan, narrate: (line: string) => void) {
    this.#room = room;
    this.#plan = plan;
    this.#narrate = (line) => narrate(`${(room.now / 1_000).toFixed(2).padStart(7)} s  ${line}`);
    this.#random = new SeededRandom(plan.seed, 'lecture');
    this.#mishaps = [
      { moment: plan.leave, happen: () => this.#leave(), at: null },
      { moment: plan.reload, happen: () => this.#reload(), at: null },
    ];
  }

  async play(): Promise<void> {
    await this.#gather();
    await this.#start();
    this.#room.onPoll = () => this.#onPoll();
    for (;;) {
      const run = await this.#waitForLecturersTurn();
      if (run.phase === 'verdict') return this.#checkVerdict();
      if (run.phase === 'result') await this.#checkResult(run);
      await this.#room.pass(this.#random.between(0, this.#plan.hesitationMsMax));
      await this.#goOn(run);
    }
  }

  get #lessons() {
    return this.#room.founder.screen?.lessons;
  }

  /** As the presenter has it, with the true roles; `null` while that tab loads. */
  get #run(): LessonRun | null {
    return this.#lessons?.controller?.workshop.run ?? null;
  }

  get #stayers(): readonly Person[] {
    return this.#room.people.filter(({ tab }) => tab.state !== 'closed');
  }

  async #gather(): Promise<void> {
    const room = this.#room;
    const { people, isLecturerWall, isHallFirst } = this.#plan;
    const phones = Array.from({ length: isLecturerWall ? people : people - 1 }, () => phone);
    await room.open({ people: [{}, ...(isHallFirst ? [] : phones)], bots: 0, keepWriting: true });
    present(room.founder.screen).seatChoice.choose(!isLecturerWall);
    void room.facilitatorActions.setHall(true);
    await room.pass(500);
    if (isHallFirst) for (const traits of phones) room.invite(traits);
    await this.#expectOfAll('in the room', ({ guest, view }) => guest?.state.name || view);
  }

  /** The latecomers come after the start, so that bots fill the seats. A screen that only watches never leaves the hall. */
  async #start(): Promise<void> {
    const room = this.#room;
    const { lesson, latecomers, hesitationMsMax } = this.#plan;
    void present(this.#lessons).controls.dispatch({
      type: 'setOption',
      option: 'isScored',
      isOn: true,
    });
    const choice = { lesson: lesson.id };
    void present(this.#lessons).controls.dispatch({ type: 'start', choice, holder: null });
    await this.#expectOfAll('in the lesson', lessonShownTo);
    for (let count = 0; count < latecomers; count++) room.invite(phone);
    const voters = room.people.slice(this.#plan.isLecturerWall ? 1 : 0);
    this.#attendees.push(...voters.map((person) => new Attendee(person, hesitationMsMax)));
    room.invite({}, 'watch');
    await this.#expectOfAll('in the lesson', lessonShownTo);
  }

  #onPoll(): void {
    const { now } = this.#room;
    const run = this.#run;
    if (run) this.#follow(run);
    for (const mishap of this.#mishaps)
      if (run && hasReached(run, mishap.moment)) mishap.at ??= now + mishap.moment.afterMs;
    const due = this.#mishaps.filter(({ at }) => at !== null && at <= now);
    this.#mishaps = this.#mishaps.filter((mishap) => !due.includes(mishap));
    for (const { happen } of due) happen();
    for (const attendee of this.#attendees) attendee.look(now);
  }

  /** Tells what the lecturer's screen shows, and fails at the first result that is unexpected, or lacks a report. */
  #follow(run: LessonRun): void {
    const { view, nameOf } = present(this.#lessons);
    const before = this.#last;
    const line = `step ${run.step + 1} ${run.phase}: ${view?.caption.replaceAll('\n', ' ')} ${view?.warning}`;
    this.#last = { run, line };
    if (!isDeepStrictEqual(run.cast, before.run?.cast))
      this.#narrate(run.cast.map(({ role, id }) => `${role}: ${nameOf(id)}`).join(', '));
    if (line !== before.line) this.#narrate(line);
    if (before.run && run.turn > before.run.turn && run.step <= before.run.step) this.replays++;
    const other = run.results.find(({ isExpected, leftOut }) => !isExpected || leftOut);
    if (other) {
      const text = withMentionsResolved(`${other.text} ${other.source}`, nameOf);
      throw new RoomFailure('unexpected result', `step ${other.step + 1}: ${text}`);
    }
  }

  /** One of the guests with a role; if there is none, any guest. */
  #pickPlayer(): Person {
    const guests = this.#stayingVoters.filter((person) => person !== this.#room.founder);
    const cast = this.#last.run?.cast ?? [];
    const players = guests.filter(({ memberId }) => cast.some(({ id }) => id === memberId));
    return this.#random.pick(players.length > 0 ? players : [...guests]) ?? this.#room.founder;
  }

  get #stayingVoters(): readonly Person[] {
    return this.#attendees.map(({ person }) => person).filter((one) => this.#stayers.includes(one));
  }

  #leave(): void {
    const leaver = this.#pickPlayer();
    this.#narrate(`${leaver.name} leaves`);
    leaver.tab.close(this.#plan.leave.how);
  }

  #reload(): void {
    const reloader = {
      'the lecturer': () => this.#room.founder,
      'a player': () => this.#pickPlayer(),
      anybody: () => this.#random.pick(this.#stayers),
    }[this.#plan.reload.who]();
    this.#narrate(`${reloader.name} reloads`);
    reloader.tab.reload();
  }

  /** The lecturer skips no step, and lets no bot act: that must happen by itself. */
  async #waitForLecturersTurn(): Promise<LessonRun> {
    const run = await this.#room.until(pageMsMax, () => {
      const shown = this.#run;
      if (shown?.phase === 'ask') this.#closeVoteIfAllHaveVoted();
      const isDone = shown?.phase === 'verdict' && this.#mishaps.length === 0;
      return isDone || shown?.phase === 'voted' || shown?.phase === 'result' ? shown : null;
    });
    if (!run) throw new RoomFailure('stuck', this.#last.line);
    return run;
  }

  /** She does not wait for the leaver. */
  #closeVoteIfAllHaveVoted(): void {
    const { view, controls } = present(this.#lessons);
    const isCounted = ({ person, votes }: Attendee): boolean =>
      !this.#stayers.includes(person) ||
      Boolean(view?.question && votes.get(view.question.turn)?.isCounted);
    if (controls.status?.isSettled && this.#attendees.every(isCounted))
      void controls.dispatch({ type: 'closeVote' });
  }

  /** Presses the main button, as soon as it is enabled. */
  async #goOn({ turn, phase }: LessonRun): Promise<void> {
    const hasGoneOn = await this.#room.until(screensMsMax, () => {
      const run = this.#run;
      if (run && (run.turn !== turn || run.phase !== phase)) return true;
      const controls = this.#lessons?.controls;
      if (controls?.status?.nextRefusal === null) void controls.dispatch({ type: 'next' });
      return false;
    });
    if (!hasGoneOn) throw new RoomFailure('the lecturer cannot go on', this.#last.line);
  }

  async #checkResult(run: LessonRun): Promise<void> {
    const { nameOf } = present(this.#lessons);
    const held = resultWithSceneOf({ lesson: this.#plan.lesson, run, nameOf });
    this.#mismatches.push(...sceneMismatches(held));
    await this.#expectOnAllScreens(
      ({ caption, scene }) => [caption, scene],
      [held.sentence, held.scene],
    );
  }

  async #checkVerdict(): Promise<void> {
    const { lesson } = this.#plan;
    await this.#room.until(screensMsMax, () => this.#lessons?.view?.record);
    const view = present(this.#lessons?.view);
    const { record } = view;
    const { nameOf } = present(this.#lessons);
    const own = withMentionsResolved(substituteRoles(present(this.#run), lesson.verdict), nameOf);
    if (record?.verdict !== own) throw new RoomFailure('another verdict', `${record?.verdict}`);
    await this.#expectOnAllScreens(verdictPartsOf, verdictPartsOf(view));
    const asked = lesson.steps.filter(({ ask }) => ask).length;
    if (record.polls.length !== asked)
      throw new RoomFailure('votes', `${record.polls.length} of ${asked} questions have counts`);
    for (const poll of record.polls) this.#checkCounts(poll);
    if (this.#mismatches.length > 0)
      throw new RoomFailure('the verdict came, after wrong pictures', this.#mismatches.join('\n'));
  }

  /** Each vote counts once. Only the leaver may have pressed too late. */
  #checkCounts({ text, turns, answers }: Poll): void {
    const pressed = this.#attendees.map(({ person, votes }) => ({
      name: person.name,
      isStaying: this.#stayers.includes(person),
      vote: votes.get(present(turns.at(-1))),
    }));
    const silent = pressed.find(({ isStaying, vote }) => isStaying && !vote);
    if (silent) throw new RoomFailure('votes', `“${text}” closed before ${silent.name} could vote`);
    for (const [answer, { count }] of answers.entries()) {
      const all = pressed.filter(({ vote }) => vote?.answer === answer);
      const sure = all.filter(({ isStaying, vote }) => isStaying || vote?.isCounted);
      if (count < sure.length || count > all.length)
        throw new RoomFailure('votes', `“${text}” counts ${count} of ${all.length} votes`);
    }
  }

  #expectOnAllScreens<T>(read: (view: PublicLessonView) => T, expected: T): Promise<void> {
    return this.#expectOfAll(`at ${this.#last.line}`, (person) => {
      const view = lessonShownTo(person);
      return view && isDeepStrictEqual(read(view), expected);
    });
  }

  async #expectOfAll(where: string, isThere: (person: Person) => unknown): Promise<void> {
    const behind = () => this.#stayers.filter((person) => !isThere(person));
    if (await this.#room.until(screensMsMax, () => behind().length === 0)) return;
    const screens = behind().map((person) => {
      const shown = lessonShownTo(person)?.caption ?? person.tab.selected?.type;
      return `${person.name} (${person.place?.at}) sees: ${shown}`;
    });
    throw new RoomFailure('screens differ', [`not all are ${where}`, ...screens].join('\n'));
  }
}

/** @param narrate gets a line for each change on the lecturer's screen */
export function playLecture(
  plan: LecturePlan,
  narrate: (line: string) => void = () => undefined,
): Promise<LectureOutcome> {
  const story = async (room: SimulatedRoom) => {
    const before = process.cpuUsage();
    const lecture = new Lecture(room, plan, narrate);
    const failure = await lecture.play().then(
      () => null,
      (error: Error) => (error instanceof RoomFailure ? error.message : String(error.stack)),
    );
    const { user, system } = process.cpuUsage(before);
    const seconds = Math.round(room.now / 1_000);
    return { failure, seconds, cpuSeconds: (user + system) / 1e6, replays: lecture.replays };
  };
  return SimulatedRoom.play(plan.seed, story, venues[plan.venue]);
}
