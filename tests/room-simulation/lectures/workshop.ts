/**
 * A class plays an agenda. The lecturer changes no setting, and presses only *Next*. Each experiment is judged by the
 * cores, for a comparison with the wall and the last slide.
 */
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { shortWorkshop } from '#features/workshop/lessons/content/index.ts';
import type { StepCommand } from '#features/workshop/lessons/runner/commands.ts';
import { describeFinding, workshopSummaryOf } from '#features/workshop/lessons/summary.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { ExperimentName } from '#runtime/hall/experiment-messages.ts';
import type { GroupChoice } from '#runtime/hall/group-messages.ts';
import { present } from '../../setup/present.ts';
import type { Person } from '../person.ts';
import { RoomFailure, type SimulatedRoom } from '../simulated-room.ts';
import { Student, type Manner } from './student.ts';
import { TrueExperiment, type TrueOutcome } from './true-experiment.ts';

/** The longest wait for anything, in ms. */
const waitMsMax = 200_000;

/** One try of an experiment, and the simulated seconds until *Next* was free. */
export interface PlayedExperiment {
  readonly name: ExperimentName;
  readonly outcomes: readonly TrueOutcome[];
  readonly seconds: number;
}

/** The place of an experiment in the short workshop. */
export const indexOfExperiment = (name: ExperimentName): number =>
  shortWorkshop.items.findIndex((item) => item.type === 'groups' && item.experiment === name);

export class SimulatedWorkshop {
  readonly played: PlayedExperiment[] = [];
  readonly #room: SimulatedRoom;
  #students: readonly Student[] = [];
  #pressedAt = 0;
  #truth: TrueExperiment | null = null;

  constructor(room: SimulatedRoom) {
    this.#room = room;
  }

  get phones(): readonly Person[] {
    return this.#students.map(({ person }) => person);
  }

  /** How many of the answers that people have pressed were right. */
  get predictions(): { readonly right: number; readonly all: number } {
    const marks = this.lessons.past
      .flatMap(({ polls }) => polls)
      .flatMap(({ turns, right }) =>
        this.#students.flatMap(({ attendee }) => {
          const vote = attendee.votes.get(present(turns[0]));
          return vote ? vote.answer === right : [];
        }),
      );
    return { right: marks.filter(Boolean).length, all: marks.length };
  }

  get lessons() {
    return present(this.#room.founder.screen?.lessons);
  }

  /** Each experiment in which a group had another outcome than the workshop teaches. */
  get surprises(): readonly PlayedExperiment[] {
    return this.played.filter(({ name, outcomes }) =>
      outcomes.some(({ hasEffect }) => hasEffect !== (name !== 'pbft-liar')),
    );
  }

  /** Opens the room, waits for the students, and starts the item at `index`. Their phones do not draw. */
  async open(
    agenda: Agenda,
    { students, manner, index = 0 }: { students: number; manner: Manner; index?: number },
  ): Promise<void> {
    const room = this.#room;
    await room.open({ people: [{}], bots: 0, keepWriting: true, fillsSeats: true });
    for (let i = 0; i < students; i++) {
      this.invite(manner);
      await room.pass(250);
    }
    await this.until('everybody', () =>
      this.phones.every((one) => one.view ?? one.guest?.state.name),
    );
    await room.pass(5_000);
    room.onPoll = () => {
      this.#truth?.look();
      for (const student of this.#students) {
        student.person.tab.app?.screens.current?.show(false);
        student.look(room.now);
      }
    };
    present(room.founder.screen).seatChoice.setLarge(true);
    void this.lessons.controls.dispatch({ type: 'start', choice: { agenda, index }, holder: null });
    this.#pressedAt = room.now;
  }

  invite(manner: Manner): Person {
    const student = new Student(this.#room.invite({ isLarge: false }), manner);
    this.#students = [...this.#students, student];
    return student.person;
  }

  /** Presses *Next* until people gather, and lets all of them form one group. */
  async formOneGroup(): Promise<void> {
    while (!this.#room.founder.groups) await this.#pressNext();
    const [first, ...others] = this.phones;
    const choose = (one: Person, choice: GroupChoice) =>
      this.until('a group', () => {
        if (!one.groups?.request) one.tab.app?.groupActions?.choose(choice);
        return one.groups?.place;
      });
    await choose(present(first), 'new');
    for (const one of others) await choose(one, present(first?.groups?.place).number);
  }

  /** Presses *Next* until the last slide is on all screens. */
  async playToEnd(): Promise<void> {
    while (await this.#waitForLecturersTurn()) {
      const { view } = this.lessons;
      if (view?.isUnexpected) throw new RoomFailure('result', `${view.title}: ${view.caption}`);
      this.#checkPicture();
      await this.#pressNext();
      if (this.#runningExperiment) await this.finishExperiment();
    }
    await this.until('the last slide', () =>
      this.#room.people.every((one) => one.device.isAsleep || closingCountsOn(one)),
    );
  }

  /** Presses *Next* until the groups begin an experiment. */
  async reachExperiment(): Promise<void> {
    do await this.#pressNext();
    while (!this.#runningExperiment);
  }

  /**
   * Waits until *Next* is free.
   * @throws RoomFailure unless the wall then has the count of the cores
   */
  async finishExperiment(): Promise<PlayedExperiment> {
    const room = this.#room;
    const name = present(this.#runningExperiment);
    const began = room.now;
    this.#truth = new TrueExperiment(room, name);
    await this.until(name, () => this.lessons.controls.status?.nextRefusal === null);
    const seconds = Math.round((room.now - began) / 1_000);
    // The wall redraws twice a second.
    await room.pass(1_000);
    const { outcomes } = this.#truth;
    const played = { name, outcomes, seconds };
    this.played.push(played);
    const count = present(room.founder.groups?.board?.counts.at(-1));
    const truth = {
      experiment: name,
      clusters: outcomes.length,
      withEffect: outcomes.filter(({ hasEffect }) => hasEffect).length,
      apart: { clusters: 0, broken: 0 },
    };
    if (isSame(count, truth)) return played;
    const groups = room.founder.groups?.board?.groups.filter(({ isDone }) => !isDone);
    throw new RoomFailure('count', JSON.stringify({ count, outcomes, groups }));
  }

  async press(type: StepCommand): Promise<void> {
    const { controls } = this.lessons;
    await this.until(type, () => controls.status?.isSettled);
    void controls.dispatch({ type });
    this.#pressedAt = this.#room.now;
    await this.#room.pass(1_000);
  }

  async until(what: string, holds: () => unknown): Promise<void> {
    if (await this.#room.until(waitMsMax, holds)) return;
    throw new RoomFailure(
      'workshop',
      `waited in vain for ${what} at “${this.lessons.view?.caption}”`,
    );
  }

  async #pressNext(): Promise<void> {
    await this.#waitForLecturersTurn();
    await this.press(this.lessons.view?.phase === 'ask' ? 'closeVote' : 'next');
  }

  get #runningExperiment(): ExperimentName | undefined {
    const split = this.#room.founder.screen?.session.roomConfig?.split;
    return split?.isGathering ? undefined : split?.experiment;
  }

  /** @throws RoomFailure if a slide after a lie draws none, or other words than the cores have */
  #checkPicture(): void {
    const results = this.lessons.view?.groupResults;
    if (!results || !this.#truth) return;
    const copies = results.lie && this.#truth.copiesIn(results.lie);
    if (!copies || !isSame(copies.drawn, copies.real))
      throw new RoomFailure('picture', JSON.stringify({ copies, lie: results.lie }));
  }

  /** Resolves to `false` when the agenda is over. A lecturer gives a vote and a gathering 15 s. */
  async #waitForLecturersTurn(): Promise<boolean> {
    const room = this.#room;
    const isOver = () => this.lessons.controls.status?.nextRefusal === 'over';
    await this.until('the next slide', () => {
      const { view, controls } = this.lessons;
      const needsTime = view?.phase === 'ask' || room.founder.groups?.board?.isGathering;
      const isStill = view && ['ask', 'voted', 'result', 'verdict'].includes(view.phase);
      const isDue = isStill && (!needsTime || room.now - this.#pressedAt >= 15_000);
      return isOver() || (isDue && controls.status?.nextRefusal === null);
    });
    return !isOver();
  }
}

/** The counts of the last slide; `undefined` on any other screen. */
export function closingCountsOn({ guest, screen }: Person): readonly string[] | undefined {
  const lessons = screen?.lessons;
  const ofMember = lessons?.workshop?.run === null ? workshopSummaryOf(lessons.past, null) : null;
  return (guest?.state.view.summary ?? ofMember)?.findings.map(describeFinding);
}

/** The rows of the last slide, if each of so many groups had the outcomes that the workshop teaches. */
export function countsTaughtBy(groups: number): readonly string[] {
  const of = (protocol: string) =>
    `of ${groups} ${protocol} ${groups === 1 ? 'cluster' : 'clusters'}`;
  return [
    `One liar breaks Raft. ${groups} ${of('Raft')} broke when a replica lied.`,
    `One liar does not break PBFT. 0 ${of('PBFT')} broke when a replica lied.`,
    `Too many liars break PBFT too. ${groups} ${of('PBFT')} broke when too many lied.`,
    `${groups} ${of('Raft')} replaced a crashed leader.`,
    `${groups} ${of('Raft')} stopped without a quorum.`,
  ];
}
