/** The picture of the lie with two words: what the faces show, how long it stays, and *Try it under PBFT*. */
import { describe, expect, test } from 'vitest';
import type { LieWords } from '#protocols/shared/checking/behaviour.ts';
import { lieDrawnMsMax } from '#ui/cluster/lies/told/drawn-lie.ts';
import { briefTextOf } from '#ui/cluster/lies/told/lie-versions.ts';
import { describeFace, facesOf } from '#ui/cluster/model/faces.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { startFirstLie } from '../fuzzer/first-lie-check.ts';
import { headlineTextOn } from '../fuzzer/headline-check.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { performAction, press, runCommand } from './helpers/actions.ts';
import { ownLiarViewOn } from './helpers/evidence.ts';
import { convictedNamesOn, peopleExcept, seatOn, sessionOf, viewOf } from './helpers/screen.ts';
import { expectOnScreens, expectWithin, inOrderedRoom, waitFor } from './helpers/story.ts';

const words: LieWords = ['gnocchi', 'falafel'];

function tell(liar: Person, victims: readonly Person[], told = words): void {
  const places = victims.map((one) => present(seatOn(liar, one)).index);
  present(startFirstLie(liar, { victims: places, accomplices: [], words: told }));
}

/** The faces on the ring of `viewer`, in the order of the seats. */
function facesOn(viewer: Person): readonly string[] {
  const { seats, lie } = viewOf(viewer);
  return [...facesOf(seats, [], lie?.outcomes).bySeat.values()].map(describeFace);
}

/** The word on each arrow, with the names of its receivers. */
function arrowsOn(viewer: Person) {
  const { seats, lie } = viewOf(viewer);
  const namesOf = (ids: readonly string[]) =>
    seats.flatMap(({ id, name }) => (ids.includes(id) ? name : [])).sort();
  return Object.fromEntries(
    (lie?.versions ?? []).map((one) => [briefTextOf(one), namesOf(one.to)]),
  );
}

/** What each core has executed in the entry that the picture names: `slot 3`, or `view 7`. */
function executedByCores(room: SimulatedRoom, about: string): readonly string[] {
  const [noun, number] = about.split(' ');
  return room.people.map((one) => {
    const core = room.world.inspectReplicas().find(({ id }) => id === sessionOf(one).id);
    const { log, commitIndex } = present(core).summary;
    const entry = log.find(
      ({ index, term }) => (noun === 'view' ? term : index) === Number(number),
    );
    if (!entry || entry.index > commitIndex) return 'nothing';
    return entry.batch.command?.op === 'put' ? entry.batch.command.value : 'no command';
  });
}

const ways = bySuiteSize({
  quick: [[0, 2]],
  full: [[0], [1], [2], [0, 1], [0, 2], [1, 2]],
}).flatMap((split) => [true, false].map((leads) => ({ split, leads })));

describe.each(['raft', 'pbft', 'hotstuff'] as const)('%s', (protocol) => {
  test.each(ways)(
    'all faces show the disputed slot, also after later writes: $split, leads: $leads',
    ({ split, leads }) =>
      inOrderedRoom({ protocol }, async (room, [ana]) => {
        await runCommand(room, ana, 'put lunch = soup');
        await room.pass(3_000);
        const { people } = room;
        const liar = present(people.find((one) => isLeading(present(seatOn(one, one))) === leads));
        const others = peopleExcept(people, liar);
        tell(
          liar,
          others.filter((_, i) => split.includes(i)),
        );
        await room.pass(15_000);
        const truth = executedByCores(room, present(viewOf(liar).lie).about);
        const ofOthers = new Set(truth.filter((_, i) => people[i] !== liar));
        expect(ofOthers.size).toBe(protocol === 'raft' ? 2 : 1);
        await expectOnScreens(room, people, facesOn, truth);

        const [writer, ...watchers] = others;
        await runCommand(room, present(writer), 'put lunch = rice');
        await room.pass(3_000);
        expect(viewOf(present(writer)).lie).toBeNull();
        expect(facesOn(present(writer))).toContain('rice');
        await expectOnScreens(room, [liar, ...watchers], facesOn, truth);
      }),
  );
});

test.each([14, 15])(
  'the faces show a disputed slot that a checkpoint discards at once, after %i writes',
  (writes) =>
    inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, , cleo]) => {
      for (let i = 0; i < writes; i++) await runCommand(room, ana, `put lunch = ${i}`);
      tell(ana, [cleo]);
      await room.pass(5_000);
      expect(viewOf(ana).seats.map(({ summary }) => summary?.snapshotIndex)).toEqual([
        16, 16, 16, 16,
      ]);
      expect(viewOf(ana).lie?.about).toBe(`slot ${writes + 1}`);
      expect(arrowsOn(ana)).toEqual({ gnocchi: ['Ben', 'Dan'], falafel: ['Cleo'] });
      await expectOnScreens(
        room,
        room.people,
        facesOn,
        room.people.map(() => words[0]),
      );
    }),
);

/** Ana, the primary, tells Cleo the second word, and all screens draw the proof. */
function afterLieUnderPbft(story: Parameters<typeof inOrderedRoom>[1]): Promise<void> {
  return inOrderedRoom({ protocol: 'pbft', keepWriting: true }, async (room, people) => {
    const [ana, , cleo] = people;
    tell(ana, [cleo]);
    await expectOnScreens(room, room.people, (one) => viewOf(one).lie?.isProven, true);
    await story(room, people);
  });
}

const drawersIn = ({ people }: SimulatedRoom): readonly string[] =>
  people.flatMap((one) => (viewOf(one).lie ? one.name : []));

describe('the picture', () => {
  test('stays with the liar through automatic writes and a freeze, until it is closed', () =>
    afterLieUnderPbft(async (room, [ana]) => {
      await room.pass(lieDrawnMsMax + 30_000);
      void room.facilitatorActions.freeze(true);
      await room.pass(2_000);
      expect(drawersIn(room)).toEqual(['Ana']);
      expect(facesOn(ana)).toEqual(Array(4).fill('gnocchi'));
      present(ana.screen).closeLie();
      await expectWithin(room, 1_000, () => drawersIn(room), []);
    }));

  const ends: Record<string, (room: SimulatedRoom, ana: Person, dan: Person) => unknown> = {
    'Stop lying': (room, ana) => press(room, ana, 'Stop lying'),
    'a crash': (room, _, dan) => press(room, dan, 'Crash'),
    'a cut': (room, _, dan) => press(room, dan, 'Cut off'),
    'a slow link': (_, ana, dan) =>
      performAction(dan, { type: 'setLink', fault: { peer: sessionOf(ana).id, delayMs: 50 } }),
    'a partition'({ people, facilitatorActions }) {
      const ids = people.map((one) => sessionOf(one).id);
      void facilitatorActions.partition([ids.slice(0, 2), ids.slice(2)]);
    },
  };

  test.each(bySuiteSize({ quick: ['Stop lying', 'a cut'], full: Object.keys(ends) }))(
    'ends on all screens after %s',
    (name) =>
      afterLieUnderPbft(async (room, [ana, , , dan]) => {
        await room.pass(3_000);
        await present(ends[name])(room, ana, dan);
        await expectWithin(room, 1_500, () => drawersIn(room), []);
        await room.pass(10_000);
        expect(drawersIn(room)).toEqual([]);
      }),
  );
});

describe('after a fork under Raft', () => {
  /** Ben tells Ana the first word, and Cleo the second. */
  function afterFork(story: Parameters<typeof inOrderedRoom>[1]): Promise<void> {
    return inOrderedRoom({ protocol: 'raft', seats: 3 }, async (room, people) => {
      const [ana, ben, cleo] = people;
      await runCommand(room, ana, 'put lunch = soup');
      tell(ben, [cleo]);
      await expectOnScreens(room, room.people, arrowsOn, { gnocchi: ['Ana'], falafel: ['Cleo'] });
      await story(room, people);
    });
  }

  const titleOn = (viewer: Person) => /^[^.]*\./.exec(headlineTextOn(viewer))?.[0];

  test('the headline names the words', () =>
    afterFork(async (room, [, ben, cleo]) => {
      const start = 'The copies differ:';
      await expectOnScreens(
        room,
        [ben],
        titleOn,
        `${start} Ana has gnocchi, and Cleo has falafel.`,
      );
      await expectOnScreens(
        room,
        [cleo],
        titleOn,
        `${start} You have falafel, and Ana has gnocchi.`,
      );
    }));

  test.each([false, true])(
    'Try it under PBFT tells the same lie; it was stopped: %s',
    (isStopped) =>
      afterFork(async (room, [, ben]) => {
        if (isStopped) await press(room, ben, 'Stop lying');
        void room.facilitatorActions.repeatLieUnder('pbft');
        await expectOnScreens(room, room.people, convictedNamesOn, ['Ben']);
        const arrows = { gnocchi: ['Ana', 'Bot 1'], falafel: ['Cleo'] };
        await expectOnScreens(room, room.people, arrowsOn, arrows);
        await expectOnScreens(room, room.people, facesOn, Array(4).fill('gnocchi'));
        expect(viewOf(ben).lie).toMatchObject({ what: 'proposals' });
      }),
  );

  test('Try it under PBFT tells the newer of two lies to the same replicas', () =>
    afterFork(async (room, [, ben, cleo]) => {
      tell(ben, [cleo], ['bread', 'tea']);
      await room.pass(5_000);
      void room.facilitatorActions.repeatLieUnder('pbft');
      await expectOnScreens(room, room.people, arrowsOn, {
        bread: ['Ana', 'Bot 1'],
        tea: ['Cleo'],
      });
    }));

  test.each(['another change', 'lies are forbidden'])('nobody lies again if %s', (reason) =>
    afterFork(async (room, [, ben]) => {
      const { facilitatorActions } = room;
      if (reason === 'another change') {
        const seats = [ben, ...peopleExcept(room.people, ben)].map((one) => sessionOf(one).id);
        void facilitatorActions.changeCluster({ protocol: 'pbft', state: 'empty', seats });
      } else {
        void facilitatorActions
          .allowLies(false)
          .then(() => facilitatorActions.repeatLieUnder('pbft'));
      }
      await waitFor(room, 15_000, () => viewOf(ben).header.protocol === 'pbft');
      await room.pass(15_000);
      expect(viewOf(ben).seats[0]?.name).toBe('Ben');
      expect(ownLiarViewOn(ben)).toMatchObject({ lying: [], lies: [] });
    }),
  );
});
