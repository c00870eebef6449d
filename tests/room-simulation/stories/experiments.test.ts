/** Classes do the experiments of the short workshop on a classroom's Wi-Fi, whether they obey or not. */
import { expect, test } from 'vitest';
import { shortWorkshop } from '#features/workshop/lessons/content/index.ts';
import { pbftLie } from '#protocols/pbft/faults/lie-ids.ts';
import type { ExperimentName } from '#runtime/hall/experiment-messages.ts';
import { describeGroupBoard } from '#ui/screens/groups/board-text.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, isReleaseSize } from '../../setup/suite-size.ts';
import { manners, type Manner } from '../lectures/student.ts';
import {
  closingCountsOn,
  countsTaughtBy,
  indexOfExperiment,
  SimulatedWorkshop,
} from '../lectures/workshop.ts';
import type { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { venues } from '../world/venue.ts';
import { groupWaitMsMax } from './helpers/groups.ts';
import { pairRemote } from './helpers/lessons.ts';
import { expectWithin, waitFor } from './helpers/story.ts';

interface ClassSetup {
  readonly students: number;
  readonly manner: Manner;
  readonly from: ExperimentName;
}
type Story = (workshop: SimulatedWorkshop, room: SimulatedRoom) => Promise<void>;

const inClass = ({ from, ...setup }: ClassSetup, story: Story) =>
  SimulatedRoom.play(
    1,
    async (room) => {
      const workshop = new SimulatedWorkshop(room);
      await workshop.open(shortWorkshop, { ...setup, index: indexOfExperiment(from) });
      await story(workshop, room);
    },
    venues.classroom,
  );

/** The story begins when one group has its roles. Nobody presses anything by themselves. */
const afterDeal = (from: ExperimentName, students: number, story: Story) =>
  inClass({ students, manner: 'idle', from }, async (workshop, room) => {
    await workshop.formOneGroup();
    await workshop.reachExperiment();
    await waitFor(room, groupWaitMsMax, () => holderOf(workshop, 'lie', 'crash'));
    await story(workshop, room);
  });

const roleOf = (person: Person) => person.groups?.experiment?.role;
const holderOf = ({ phones }: SimulatedWorkshop, ...acts: string[]) =>
  phones.find((one) => !one.device.isAsleep && acts.includes(roleOf(one)?.act ?? ''));
const press = (person: Person) => person.tab.app?.groupActions?.playRole();
const seatOf = ({ screen }: Person) =>
  screen?.session.run?.setting.voters.indexOf(screen.session.id);
const countOn = ({ founder }: SimulatedRoom) => founder.groups?.board?.counts.at(-1);

function lock({ tab, device }: Person): void {
  tab.setHidden(true);
  device.sleep();
}

async function lastSlideOf(workshop: SimulatedWorkshop, { founder }: SimulatedRoom) {
  void workshop.lessons.controls.dispatch({ type: 'finish' });
  await workshop.until('the last slide', () => closingCountsOn(founder));
  return present(closingCountsOn(founder));
}

test('a liar chooses its words and waits for its accomplice, and the slide draws that fork', () =>
  afterDeal('pbft-conspiracy', 4, async (workshop, room) => {
    const liar = present(holderOf(workshop, 'lie'));
    const accomplice = await waitFor(room, 5_000, () => holderOf(workshop, 'join the lie'));
    liar.tab.app?.groupActions?.chooseWords([2, 0]);
    press(liar);
    await room.pass(10_000);
    expect(liar.screen?.session.forensics.isLying).toBe(false);
    expect(describeGroupBoard(present(room.founder.groups))).toBe('0 of 1 done.');
    expect(workshop.lessons.controls.status?.nextRefusal).toBe('underWay');

    press(accomplice);
    const { seconds } = await workshop.finishExperiment();
    expect(seconds).toBeLessThan(15);
    await workshop.press('next');
    const { lie, names } = await waitFor(
      room,
      5_000,
      () =>
        accomplice.screen?.lessons?.view?.groupResults ??
        accomplice.guest?.state.view.lesson?.groupResults,
    );
    expect(lie?.words).toEqual([2, 0]);
    expect(lie?.seats).toMatchObject([
      { id: liar.memberId, role: 'liar', isConvicted: true },
      { id: accomplice.memberId, role: 'accomplice', isConvicted: true },
      { told: 0, says: 0, isConvicted: false },
      { told: 1, says: 1, isConvicted: false },
    ]);
    expect(names[0]).toContain(liar.name);
  }));

if (isFullSize) {
  test.each(isReleaseSize ? manners : (['random'] as const))(
    'a class of 12 finds all five answers: %s',
    { timeout: 900_000 },
    (manner) =>
      inClass({ students: 12, manner, from: 'leader-crash' }, async (workshop, room) => {
        await workshop.playToEnd();
        expect(workshop.surprises).toEqual([]);
        const groups = present(workshop.played[0]).outcomes.length;
        for (const person of room.people)
          expect(closingCountsOn(person)?.slice(0, 5)).toEqual(countsTaughtBy(groups));
      }),
  );

  test.each([
    { students: 3, conspirators: 2 },
    { students: 4, conspirators: 2 },
    { students: 5, conspirators: 3 },
    { students: 6, conspirators: 2 },
    { students: 7, conspirators: 3 },
  ])(
    'in one group of $students, one liar breaks only Raft, and $conspirators fork PBFT',
    { timeout: 300_000 },
    ({ students, conspirators }) =>
      inClass({ students, manner: 'obey', from: 'raft-liar' }, async (workshop) => {
        await workshop.formOneGroup();
        await workshop.playToEnd();
        const outcomes = workshop.played.flatMap((one) => one.outcomes);
        expect(outcomes.map(({ liars, hasEffect }) => [liars.length, hasEffect])).toEqual([
          [1, true],
          [1, false],
          [conspirators, true],
        ]);
        expect(present(outcomes[1]).liars[0]).not.toBe(present(outcomes[2]).liars[0]);
      }),
  );

  test('without a press, each leader crashes after 30 s, and a reload does not revive it', () =>
    afterDeal('lost-quorum', 4, async (workshop, room) => {
      const first = present(holderOf(workshop, 'crash'));
      const isCrashed = () => first.screen?.session.machine?.condition === 'crashed';
      await room.pass(25_000);
      expect(isCrashed()).toBe(false);
      await waitFor(room, 10_000, isCrashed);
      await room.pass(3_000);
      first.tab.reload();
      await workshop.finishExperiment();
      expect(isCrashed()).toBe(true);
      expect(workshop.surprises).toEqual([]);
    }));

  test.each([
    ['leader-crash', 'crash'],
    ['raft-liar', 'lie'],
    ['pbft-conspiracy', 'lie'],
    ['pbft-conspiracy', 'join the lie'],
  ] as const)('%s: the role “%s” moves on from a sleeping phone', (experiment, act) =>
    afterDeal(experiment, 4, async (workshop, room) => {
      const sleeper = await waitFor(room, 5_000, () => holderOf(workshop, act));
      lock(sleeper);
      const { outcomes } = await workshop.finishExperiment();
      expect(outcomes).toMatchObject([{ hasEffect: true }]);
    }),
  );

  test('a conspiracy whose victim sleeps through its word is told again, and is not counted as survived', () =>
    afterDeal('pbft-conspiracy', 4, async (workshop, room) => {
      press(await waitFor(room, 5_000, () => holderOf(workshop, 'join the lie')));
      await room.pass(6_000);
      const liar = present(holderOf(workshop, 'lie'));
      const { code } = present(liar.groups?.place);
      const victim = present(workshop.phones.find((one) => seatOf(one) === 3));
      lock(victim);
      press(liar);
      await room.pass(2_000);
      victim.comeBack();
      const { outcomes } = await workshop.finishExperiment();
      expect(present(liar.groups?.place).code).not.toBe(code);
      expect(outcomes).toMatchObject([{ hasEffect: true }]);
    }));

  test('a primary that has lost its view in its sleep gets a new cluster, and proposes its words there', () =>
    afterDeal('pbft-liar', 4, async (workshop, room) => {
      const liar = present(holderOf(workshop, 'lie'));
      lock(liar);
      await room.pass(8_000);
      liar.comeBack();
      await workshop.finishExperiment();
      expect(liar.groups?.experiment?.trial?.lie?.seats[0]).toMatchObject({
        id: liar.memberId,
        role: 'liar',
      });
    }));

  test.each(['before', 'during'])(
    'a remote that is paired after the first lie takes over %s the second, and shows both results',
    (when) =>
      afterDeal('raft-liar', 3, async (workshop, room) => {
        press(present(holderOf(workshop, 'lie')));
        await workshop.finishExperiment();
        await workshop.press('next');
        const lessons = present((await pairRemote(room)).screen?.lessons);
        await waitFor(room, 15_000, () => lessons.agenda);
        if (when === 'during') await workshop.reachExperiment();
        void lessons.controller?.takeOver();
        await room.pass(5_000);
        lock(room.founder);
        await room.pass(30_000);
        const counts = () => lessons.view?.groupResults?.counts.map(({ withEffect }) => withEffect);
        const splits = new Set<number | undefined>();
        await workshop.until('the second lie', () => {
          const { status } = lessons.controls;
          splits.add(lessons.handle.room.roomConfig?.split?.id);
          if (lessons.view?.title === 'PBFT, one liar' && counts()) return true;
          if (status?.nextRefusal === null) void lessons.controls.dispatch({ type: 'next' });
          return false;
        });
        await expectWithin(room, 2_000, counts, [1, 0]);
        expect([...splits].filter(Boolean)).toHaveLength(1);
      }),
  );

  test('a latecomer joins a broken group, and keeps nobody waiting', () =>
    afterDeal('raft-liar', 3, async (workshop, room) => {
      press(present(holderOf(workshop, 'lie')));
      await workshop.finishExperiment();
      const latecomer = workshop.invite('idle');
      await expectWithin(room, 30_000, () => latecomer.groups?.place?.number, 1);
      expect(workshop.lessons.controls.status?.nextRefusal).toBeNull();
    }));

  test('a gathering goes on after Back, Skip leaves out one experiment, and a split by hand is none', () =>
    inClass({ students: 2, manner: 'idle', from: 'lost-quorum' }, async (workshop, room) => {
      const split = () => room.founder.screen?.session.roomConfig?.split;
      await workshop.formOneGroup();
      await workshop.press('back');
      await workshop.press('next');
      expect(split()?.isGathering).toBe(true);
      await workshop.press('back');
      await workshop.press('skip');
      await workshop.press('closeVote');
      void room.facilitatorActions.split({ protocol: 'raft', instruction: '' });
      await room.pass(3_000);
      await workshop.press('next');
      await room.pass(3_000);
      expect(workshop.lessons.view).toMatchObject({ title: 'Raft, one liar', phase: 'voted' });
      expect(await lastSlideOf(workshop, room)).toHaveLength(5);
    }));

  test('after a reload, the wall waits for a group that is not back yet', () =>
    afterDeal('raft-liar', 4, async ({ phones }, room) => {
      phones.forEach(lock);
      room.founder.tab.reload();
      const isUnderWay = () =>
        room.founder.tab.app?.screens.members[0]?.handle.coordinator.isUnderWay;
      await room.pass(30_000);
      expect(isUnderWay()).toBe(true);
      await room.pass(45_000);
      expect(isUnderWay()).toBe(false);
    }));

  test('the lie stays with one person through reloads of its phone and of the wall, and a latecomer spoils nothing', () =>
    afterDeal('pbft-liar', 4, async (workshop, room) => {
      const liar = present(holderOf(workshop, 'lie'));
      liar.tab.reload();
      await waitFor(room, 15_000, () => liar.screen && roleOf(liar));
      workshop.invite('random');
      room.founder.tab.reload();
      await waitFor(room, 15_000, () => room.founder.groups?.board);
      const { outcomes } = await workshop.finishExperiment();
      expect(outcomes[0]).toMatchObject({ liars: [liar.memberId], hasEffect: false });
      await room.pass(40_000);
      expect(workshop.phones.filter(roleOf)).toEqual([]);
      expect(countOn(room)).toMatchObject({ withEffect: 0, apart: { clusters: 0 } });
    }));

  test('a second liar from the console takes its group out of the count, and a second try counts', () =>
    afterDeal('pbft-liar', 4, async (workshop, room) => {
      const liar = present(holderOf(workshop, 'lie'));
      const behaviours = [{ what: pbftLie.voteTwice, to: null, with: [], when: null }];
      const other = workshop.phones.find((one) => one !== liar);
      other?.screen?.session.controls.performRole({ type: 'behave', behaviours });
      press(liar);
      const counted = () => [countOn(room)?.clusters, countOn(room)?.apart.clusters];
      await expectWithin(room, 20_000, counted, [0, 1]);

      await workshop.press('next');
      await workshop.press('tryAgain');
      await expectWithin(room, 10_000, counted, [0, 0]);
      await workshop.finishExperiment();
      await workshop.press('next');
      expect(workshop.lessons.view?.groupResults).toMatchObject({
        picture: 'lie',
        lie: { group: 1 },
      });
      expect(await lastSlideOf(workshop, room)).toContain(countsTaughtBy(1)[1]);
    }));

  test('free play gives the controls back and is not counted, and a skipped experiment says so', () =>
    afterDeal('raft-liar', 3, async (workshop, room) => {
      const screens = () => workshop.phones.map(({ tab }) => tab.selected?.type);
      const [one] = workshop.phones as [Person];
      const crash = () => one.screen?.session.controls.perform({ type: 'crash' });
      const isCrashed = () => one.screen?.session.machine?.condition === 'crashed';
      crash();
      await room.pass(2_000);
      expect(isCrashed()).toBe(false);
      press(present(holderOf(workshop, 'lie')));
      await workshop.finishExperiment();

      void room.facilitatorActions.playFreely();
      const state = () => [countOn(room), room.founder.groups?.board?.groups[0]?.state];
      await expectWithin(room, groupWaitMsMax, state, [undefined, 'commits']);
      room.onPoll = () => workshop.phones.forEach(({ screen }) => screen?.show(true));
      await expectWithin(room, 5_000, screens, ['room', 'room', 'room']);
      crash();
      await waitFor(room, 2_000, isCrashed);

      await workshop.press('tryAgain');
      await expectWithin(room, groupWaitMsMax, screens, Array(3).fill('experiment'));
      await workshop.press('skip');
      await workshop.reachExperiment();
      await workshop.press('skip');
      expect(workshop.lessons.view?.groupResults).toMatchObject({ picture: 'lie', lie: null });
      expect((await lastSlideOf(workshop, room)).slice(0, 2)).toEqual([
        countsTaughtBy(1)[0],
        'One liar does not break PBFT. No group has a result for “PBFT, one liar”.',
      ]);
    }));
}
