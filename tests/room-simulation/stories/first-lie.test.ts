/** Somebody presses *Lie…* and *Start lying* in a room that writes by itself, and types nothing. */
import { describe, expect, test } from 'vitest';
import type { ProtocolName } from '#protocols/registry.ts';
import { logTailMax } from '#protocols/shared/contract/display/summary.ts';
import { disputedEntryOf } from '#ui/cluster/headline/dispute.ts';
import { lieDrawnMsMax } from '#ui/cluster/lies/told/drawn-lie.ts';
import { loadLieMenu, lyingWith } from '#ui/cluster/lies/menu/lie-and-bug-menus.ts';
import { momentOfProof } from '#ui/cluster/lies/evidence/proof-moment.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import { stripLogsOf } from '#ui/cluster/stage/log/log-strip.ts';
import { stagePictureAt } from '#ui/cluster/time/stage-history.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { protocolsWithLies } from '../../protocols/fixtures/harnesses.ts';
import { ofSampledProtocols, protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { forecastOn } from '../fuzzer/forecast-check.ts';
import type { Person } from '../person.ts';
import { sendPut, type SimulatedRoom } from '../simulated-room.ts';
import { performAction, press, startLying, writeKey } from './helpers/actions.ts';
import { evidenceOn, ownLiarViewOn } from './helpers/evidence.ts';
import { replayFile, saveRun } from './helpers/saved-run.ts';
import {
  convictedNamesOn,
  peopleExcept,
  replicaSummaryOf,
  seatOn,
  sessionOf,
  viewOf,
  waitForLeader,
} from './helpers/screen.ts';
import { expectOnScreens, expectWithin, inOrderedRoom, waitFor } from './helpers/story.ts';
import { harmIn } from '#runtime/cluster/verdicts.ts';

const menus = new Map(
  await Promise.all(
    protocolsWithLies.map(async (name) => [name, await loadLieMenu(name)] as const),
  ),
);

/** At the Wi-Fi timeouts. People are promised 10 s. */
const convictedMsMax = 4_000;

/** @param isLeader the role at the moment when the menu opened */
function startFirstLie(liar: Person, isLeader = isLeading(present(seatOn(liar, liar)))): void {
  const own = ownLiarViewOn(liar);
  const menu = present(menus.get(viewOf(liar).header.protocol as ProtocolName));
  const [first] = menu({ n: own.n, f: own.f, liarCount: 1, isLeader });
  performAction(liar, { type: 'behave', behaviours: lyingWith(own, present(first)) });
}

const expectConviction = (room: SimulatedRoom, liar: Person, msMax = convictedMsMax) =>
  expectWithin(
    room,
    msMax,
    () => room.people.map((one) => [convictedNamesOn(one), viewOf(one).lie?.isProven]),
    room.people.map(() => [[liar.name], true]),
  );

/** The lie on the ring of `viewer`, with names. */
function drawingOn(viewer: Person) {
  const { lie, seats } = viewOf(viewer);
  const names = (ids: readonly string[]) => ids.map((id) => seats.find((s) => s.id === id)?.name);
  return (
    lie && {
      ...lie,
      liar: lie.liar && names([lie.liar])[0],
      versions: lie.versions.map(({ text, to }) => [text, ...names(to)].join(' | ')),
      comparisons: lie.comparisons.map((pair) => names(pair).join(' and ')),
    }
  );
}

const seats = bySuiteSize({ quick: [0, 2], full: [0, 1, 2, 3] });

describe.each(protocolRows(['pbft', 'hotstuff', 'jolteon', 'basichotstuff', 'tendermint']))(
  '%s',
  (protocol) => {
    const rules = { protocol, keepWriting: true };

    test.each(seats)(
      'seat %i: every screen convicts the liar, and the cluster goes on committing',
      (seat) =>
        inOrderedRoom(rules, async (room) => {
          await room.pass(1_700);
          const liar = present(room.people[seat]);
          startFirstLie(liar);
          await expectConviction(room, liar);
          await writeKey(room, present(peopleExcept(room.people, liar)[0]), 'after', 15_000);
        }),
    );

    test.each(bySuiteSize({ quick: [2], full: [1, 2, 3] }))(
      'a leader’s lie also convicts while seat %i has crashed',
      (seat) =>
        inOrderedRoom(rules, async (room, [ana]) => {
          const crashed = present(room.people[seat]);
          await press(room, crashed, 'Crash');
          await expectOnScreens(room, [ana], (one) => seatOn(one, crashed)?.condition, 'crashed');
          startFirstLie(ana, true);
          const running = peopleExcept(room.people, crashed);
          const convicted = running.map(() => ['Ana']);
          // A view whose leader has crashed ends by a timeout.
          await expectWithin(room, 30_000, () => running.map(convictedNamesOn), convicted);
        }),
    );

    test.each([true, false])('also if its role has changed; it leads now: %s', (leads) =>
      inOrderedRoom(rules, async (room) => {
        await room.pass(1_700);
        const liar = await waitFor(room, 5_000, () =>
          room.people.find((one) => isLeading(present(seatOn(one, one))) === leads),
        );
        startFirstLie(liar, !leads);
        await expectConviction(room, liar);
      }),
    );
  },
);

const variants = [
  ['hotstuff', ['steady-leaders'], 2],
  ['hotstuff', ['aggregate-certificates'], 3],
  ['hotstuff', ['reputation'], 0],
  ['honeybadger', [], 1],
  ['commoncoin', [], 1],
] as const;

test.each(variants.slice(0, bySuiteSize({ quick: 1, full: variants.length })))(
  '%s with %j: every screen convicts seat %i',
  (protocol, switches, seat) =>
    inOrderedRoom({ protocol, switches, keepWriting: true }, async (room) => {
      const liar = present(room.people[seat]);
      startFirstLie(liar);
      await expectConviction(room, liar, 10_000);
    }),
);

test('hotstuff: the liar is convicted although the next proposal reaches its victim late', () =>
  inOrderedRoom(
    { protocol: 'hotstuff', keepWriting: true },
    async (room) => {
      const dan = present(room.people[3]);
      startFirstLie(dan);
      await expectConviction(room, dan, 10_000);
    },
    23,
  ));

const twoVotes = [
  ['pbft', 'PB23'],
  ['hotstuff', 'HB20'],
  ['basichotstuff', 'HB20'],
  ['tendermint', 'TL10'],
] as const;

test.each(ofSampledProtocols(twoVotes))(
  '%s [%s]: two votes convict even if both come after the decision',
  (protocol, what) =>
    inOrderedRoom({ protocol }, async (room, [ana, , , dan]) => {
      for (const other of peopleExcept(room.people, dan)) {
        performAction(dan, {
          type: 'setLink',
          fault: { peer: sessionOf(other).id, delayMs: 1_000 },
        });
      }
      await startLying(room, dan, { what });
      // A replica of HotStuff does not vote for a block whose child has come first.
      for (const key of ['first', 'second', 'third']) await writeKey(room, ana, key, 10_000);
      await expectOnScreens(room, room.people, evidenceOn, ['E2: Dan']);
    }),
);

describe('the drawing', () => {
  const pbft = { protocol: 'pbft', keepWriting: true } as const;

  test('[PB24] shows who was told what and who compared, also through a view change', () =>
    inOrderedRoom(pbft, async (room, [ana, ben, cleo, dan]) => {
      // A PREPARE that overtakes the proposal is not answered with the other version. These delays prevent that.
      for (const [from, to] of [
        [ben, cleo],
        [dan, cleo],
        [cleo, ben],
        [cleo, dan],
      ] as const) {
        performAction(from, { type: 'setLink', fault: { peer: sessionOf(to).id, delayMs: 100 } });
      }
      await room.pass(1_700);
      await startLying(room, ana, { what: 'PB24', to: [ben, dan] });
      await expectConviction(room, ana);
      await room.pass(500);
      const drawn = present(drawingOn(ben));
      expect(drawn).toMatchObject({ liar: 'Ana', what: 'proposals', isSigned: true });
      expect(drawn.about).toMatch(/^slot \d+$/);
      expect(drawn.versions.map((one) => one.replace(/^\w+ = \w+/, '…')).sort()).toEqual([
        '… | Ben | Dan',
        '… | Cleo',
      ]);
      expect(drawn.comparisons).toEqual(['Cleo and Ben', 'Cleo and Dan']);
      const conviction = present(viewOf(ben).convictions[0]);
      const waiting = () => protocolUiOf('pbft').waitingSlot?.(conviction, viewOf(ben).seats);
      // A vote that completes no quorum comes with the regular report. Cleo counts no commit for the other version.
      await expectWithin<unknown>(room, 1_000, () => waiting()?.rows.map(({ votes }) => votes), [
        [3, 2],
        [2, 0],
        [3, 2],
      ]);

      await room.pass(7_000);
      expect(replicaSummaryOf(ben).term).toBe(1);
      expect(drawingOn(ben)).toEqual({ ...drawn, outcomes: expect.anything() });
      expect(waiting()).toBeNull();
      await press(room, ana, 'Stop lying');
      await expectWithin(room, 4_000, () => room.people.map(drawingOn), [null, null, null, null]);
      expect(seatOn(ben, ana)).toMatchObject({ liar: 'convicted' });

      const { run } = present(ben.screen).timeTravel;
      const then = stagePictureAt(run, present(momentOfProof(run, conviction)));
      expect(present(present(then).lie).comparisons).toHaveLength(drawn.comparisons.length);
    }));

  test('is the same in the saved run, from the proof on and for a minute', () =>
    inOrderedRoom(pbft, async (room, [ana, ben]) => {
      await room.pass(1_700);
      startFirstLie(ana);
      await expectConviction(room, ana);
      await room.pass(5_000);
      const { liar, about, what, versions, outcomes } = present(viewOf(ben).lie);
      await room.pass(lieDrawnMsMax);

      const { file } = await saveRun(room, ana);
      const { moments } = await playSavedRun(file, await replayFile(file), () => undefined);
      const proven = moments.filter(({ picture }) => picture.convictions.length > 0);
      const end = present(proven[0]).at + lieDrawnMsMax;
      const drawn = moments.filter(({ picture }) => picture.lie);
      expect(drawn.map(({ at }) => at)).toEqual(proven.flatMap(({ at }) => (at < end ? at : [])));
      expect(present(moments.at(-1)).at).toBeGreaterThan(end);
      const { lie } = present(drawn.at(-1)).picture;
      expect(lie).toMatchObject({ liar, about, what, outcomes, isProven: true });
      // Each replica that finds the evidence lists the versions in the order in which it got them.
      expect(new Set(present(lie).versions)).toEqual(new Set(versions));
      expect(present(lie).comparisons).not.toEqual([]);
    }));

  test('[PB23] shows both votes with each replica that got them', () =>
    inOrderedRoom(pbft, async (room, [ana, ben]) => {
      await room.pass(1_700);
      await startLying(room, ben, { what: 'PB23' });
      await expectConviction(room, ben);
      await room.pass(1_000);
      const drawing = present(drawingOn(ana));
      expect(drawing).toMatchObject({ what: 'votes', comparisons: ['Ana', 'Cleo', 'Dan'] });
      expect(drawing.versions.toSorted()).toEqual([
        expect.stringMatching(/^lunch = \w+ \| Ana/),
        'something else | Ana | Cleo | Dan',
      ]);
    }));

  test('[HB20] shows a command, also if the liar’s next vote is for an empty block', () =>
    inOrderedRoom({ protocol: 'hotstuff' }, async (room, [ana, ben]) => {
      for (const other of peopleExcept(room.people, ana)) {
        performAction(ana, { type: 'setLink', fault: { peer: sessionOf(other).id, delayMs: 600 } });
      }
      sendPut(ben, { key: 'first', value: 'tea' });
      await waitFor(room, 5_000, () => replicaSummaryOf(ben).lastIndex > 0);
      await startLying(room, ben, { what: 'HB20' });
      await room.pass(4_000);
      await writeKey(room, ben, 'second', 15_000);
      await expectConviction(room, ben);
      expect(present(drawingOn(ana)).versions).toContainEqual(expect.stringMatching(/^second = /));
    }));

  test('[RB5] without a proof, only the liar has it', () =>
    inOrderedRoom({ protocol: 'raft', seats: 3 }, async (room) => {
      const leader = await waitForLeader(room, room.people);
      await writeKey(room, leader, 'first');
      await startLying(room, leader, {
        what: 'RB5',
        to: peopleExcept(room.people, leader).slice(0, 1),
      });
      await room.pass(1_000);
      expect(ownLiarViewOn(leader)).toMatchObject({
        doing: 'You send a false command.',
        waitsFor: 'the next command',
      });
      expect(drawingOn(leader)).toBeNull();
      await writeKey(room, present(peopleExcept(room.people, leader)[1]), 'second');
      await room.pass(1_000);
      const drawn = present(drawingOn(leader));
      expect(drawn).toMatchObject({ isSigned: false, isProven: false, comparisons: [] });
      expect(drawn.versions).toContainEqual(expect.stringMatching(/^lunch = chili \| \w+$/));
      expect(ownLiarViewOn(leader).waitsFor).toBeNull();
      // The others see where the logs have forked, but not who was told what.
      const onlyFork = {
        liar: null,
        versions: [],
        forkedSlot: expect.stringMatching(/^entry \d+$/),
      };
      expect(peopleExcept(room.people, leader).map(drawingOn)).toMatchObject([onlyFork, onlyFork]);
    }));

  test('[T6] no screen has it while roles are secret', () =>
    inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben]) => {
      for (const one of room.people) sessionOf(one).setSecret(true);
      await startLying(room, ben, { what: 'PB23' });
      await writeKey(room, ana, 'first');
      await expectOnScreens(room, [ana], convictedNamesOn, ['Ben']);
      expect(room.people.map(drawingOn)).toEqual([null, null, null, null]);
    }));
});

test('[PB1] a lie says what it waits for, and waits again when it begins again', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben]) => {
    const waitsFor = (liar: Person) => ownLiarViewOn(liar).waitsFor;
    await startLying(room, ben, { what: 'PB1' });
    await expectOnScreens(room, [ben], waitsFor, 'your turn to lead');
    await startLying(room, ben, { what: 'PB23' });
    await writeKey(room, ana, 'first');
    await expectOnScreens(room, [ben], waitsFor, null);
    await press(room, ben, 'Stop lying');
    await room.pass(500);
    await startLying(room, ben, { what: 'PB23' });
    await expectOnScreens(room, [ben], waitsFor, 'the next command');
  }));

test('[PB1] a deposed primary is no longer told that it equivocates', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben]) => {
    await startLying(room, ana, { what: 'PB1' });
    await writeKey(room, ben, 'first', 15_000);
    await expectOnScreens(room, [ana], forecastOn, 'Your lie waits for your turn to lead.');
  }));

/** Every screen soon shows two replicas that have committed different commands, and convicts nobody. */
async function expectHarm(room: SimulatedRoom, liar: Person): Promise<void> {
  await writeKey(room, room.founder, 'first', 15_000);
  await room.pass(1_000);
  startFirstLie(liar);
  const harms = () => nonEmpty(room.people).map((one) => harmIn(viewOf(one))?.type);
  await expectWithin<unknown>(room, 10_000, harms, Array(3).fill('disagreement'));
  expect(room.people.flatMap(convictedNamesOn)).toEqual([]);
}

describe('where no liar is tolerated', () => {
  const three = { seats: 3, keepWriting: true };

  // Paxos has no leader.
  describe.each(protocolRows(['raft', 'vr', 'zab', 'multipaxos', 'paxos', 'fastpaxos'], ['paxos']))(
    '%s',
    (protocol) => {
      test.each([0, 1, 2])('seat %i does harm that all screens show', (seat) =>
        inOrderedRoom({ ...three, protocol }, (room) =>
          expectHarm(room, present(room.people[seat])),
        ),
      );
    },
  );

  test.each([0, 1])('raft: the entry that seat %i has falsified stays in the strip', (seat) =>
    inOrderedRoom({ ...three, protocol: 'raft' }, async (room, [ana]) => {
      await expectHarm(room, present(room.people[seat]));
      for (let i = 0; i <= logTailMax; i++) await writeKey(room, ana, `k${i}`, 15_000);
      await room.pass(2_000);
      for (const viewer of nonEmpty(room.people)) {
        const picture = viewOf(viewer);
        const { history } = present(viewer.screen).timeTravel;
        const input = { seats: picture.seats, disputed: disputedEntryOf({ picture, history }) };
        const { cards } = present(stripLogsOf(input, protocolUiOf('raft'), () => 2)[0]);
        const { place, state, versions } = present(cards[0]);
        expect(harmIn(picture)).toMatchObject({ place: `entry ${place}` });
        expect([cards.length, state, versions.length]).toEqual([2, 'fork', 2]);
        expect(versions.map(({ text }) => text).join()).toContain('sushi');
      }
    }),
  );
});

test('a Raft follower tells its two words although the writes never pause', () =>
  inOrderedRoom({ protocol: 'raft', pace: 'lecture' }, async (room) => {
    const [liar] = peopleExcept(room.people, await waitForLeader(room, room.people)) as [Person];
    const write = async (round: number) => {
      sendPut(present(room.people[round % room.people.length]), { key: 'busy', value: `${round}` });
      await room.pass(500);
    };
    for (let round = 0; round < 8; round++) await write(round);
    startFirstLie(liar);
    for (let round = 8; round < 68; round++) await write(round);
    expect(ownLiarViewOn(liar).isTold).toBe(true);
  }));
