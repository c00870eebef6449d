/** HotStuff in a room: its tree on every screen, views that are given up, its options, and its liars. */
import { describe, expect, test } from 'vitest';
import type { TreeSummary } from '#protocols/hotstuff/summary.ts';
import ChainedTree from '#ui/cluster/protocols/hotstuff/ChainedTree.svelte';
import { present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import {
  cutOff,
  healLinks,
  startLying,
  runLoad,
  press,
  sendCommand,
  storeValue,
} from '../helpers/actions.ts';
import {
  evidenceOn,
  expectFork,
  faultBudgetOn,
  forensicsOn,
  verifyTranscript,
} from '../helpers/evidence.ts';
import { protocolDetailTextOn } from '../helpers/components.ts';
import {
  convictedNamesOn,
  expectEvent,
  expectSameLogs,
  expectStored,
  replicaSummaryOf,
  viewOf,
  peopleExcept,
} from '../helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  inLobby,
  inRoom,
  inOrderedRoom,
  plainDevices,
} from '../helpers/story.ts';

const hotstuff = { protocol: 'hotstuff' } as const;
const fast = { ...hotstuff, pace: 'fast' } as const;
const treeOn = (viewer: Person): string => protocolDetailTextOn(viewer, ChainedTree);
const rests = 'Nothing to order: the chain rests.';

/** Views turn only while commands wait. So `writers` go on writing until `isDone`. */
async function writeUntil(room: SimulatedRoom, writers: readonly Person[], isDone: () => boolean) {
  for (let n = 0; n < 40 && !isDone(); n++) {
    for (const writer of writers) sendCommand(writer, `put ${writer.name} = ${n}`);
    await room.pass(500);
  }
  expect(isDone(), isDone.toString()).toBe(true);
}

test('[C5] [C6] every screen shows blocks, certificates, locks and commits', () =>
  inOrderedRoom(hotstuff, async (room, [ana, ben, cleo, dan]) => {
    const all = [ana, ben, cleo, dan];
    for (const viewer of all) {
      expect(treeOn(viewer)).toContain('Ben will lead view 1, next Cleo, Dan and Ana.');
      expect(treeOn(viewer)).toContain(rests);
      expect(treeOn(viewer)).toContain('genesis');
    }
    await storeValue(room, ben, 'colour', 'teal');
    await room.pass(1_000);
    for (const viewer of all) {
      const tree = treeOn(viewer);
      expect(tree).toMatch(
        /\[b1, view 1, height 1, by Ben, on genesis: put colour = teal\. QC 3 of 4: \w+, \w+ and \w+\. Committed and executed by all 4\./,
      );
      expect(tree).toMatch(/\[Pipeline, [^\]]*pre-commit b\d, commit b\d, decide b\d\]/);
      expect(tree).toMatch(/commit\s*(all 4|3 replicas)/);
      expect(tree).toMatch(/lock\s*(all 4|3 replicas)/);
      expect(tree).toContain(rests);
    }
  }));

test('[C20] [C21] a leader’s tab is closed: timeouts are counted, and their certificate is shown', () =>
  inOrderedRoom(hotstuff, async (room, [ana, ben, cleo, dan]) => {
    const tree = () => treeOn(ana);
    ben.tab.close();
    cutOff(dan, [cleo]);
    await press(room, dan, 'Pause');
    sendCommand(ana, 'put after = it went');
    await expectText(room, tree, 'Gave up on view 1: Ana and Cleo (2 of 3, one more).');

    // Only Ana hears three replicas, so view after view is given up.
    await press(room, dan, 'Wake');
    await expectText(
      room,
      tree,
      /View \d+ ended by timeouts of Ana, Cleo and Dan \(TC\); highest certificate among them: (only that of genesis|view \d+)\./,
    );
    await expectText(room, tree, 'no block, given up by Ana, Cleo and Dan');
    await expectText(room, tree, /\[Pipeline, [^\]]*view \d+: prepare b\d+/);
  }));

test('[CI10] [C35] a tab is closed: its view is given up, and the next seat stands in', () =>
  inOrderedRoom(fast, async (room, [ana, ben, cleo, dan]) => {
    await storeValue(room, ben, 'before', 'it went');
    cleo.tab.close();
    await storeValue(room, ben, 'first', 'without it');
    await storeValue(room, dan, 'second', 'without it');
    await expectStored(room, [ana, ben, dan], { before: 'it went', second: 'without it' });
    await expectEvent(room, ana, /gives up view \d+, which Cleo leads/);
    const { blocks } = replicaSummaryOf(ana).detail as TreeSummary;
    const inCleosTurns = blocks.filter(({ view }) => view % 4 === 2);
    expect(inCleosTurns.at(-1)?.proposer).toBe(3);
    expect([ana, ben, dan].flatMap(convictedNamesOn)).toEqual([]);
  }));

test('[C6] [C28] of two rotations only the later choice is on; two people and two bots commit by it', () =>
  inRoom(
    async (room, [ana, ben]) => {
      expect(viewOf(ben).header).toMatchObject({
        protocolTitle: 'Jolteon',
        switches: ['skip-failed-leaders', 'steady-leaders'],
      });
      await runLoad(room, [ana, ben]);
      await storeValue(room, ben, 'after', 'the load');
      await expectStored(room, [ana, ben], { after: 'the load' });
      await expectSameLogs(room, [ana, ben]);
      expect([ana, ben].map(convictedNamesOn)).toEqual([[], []]);
      const { blocks } = replicaSummaryOf(ben).detail as TreeSummary;
      expect(blocks.length).toBeGreaterThan(4);
      const inTurn = blocks.map(({ view }) => Math.floor(view / 4) % 4);
      expect(blocks.map(({ proposer }) => proposer)).toEqual(inTurn);
    },
    {
      protocol: 'jolteon',
      switches: ['reputation', 'steady-leaders'],
      people: plainDevices(2),
      bots: 2,
    },
  ));

describe('leaders by reputation', () => {
  const rulesOn = (viewer: Person) => {
    const { epoch, switches } = viewOf(viewer).header;
    return [epoch, ...switches.filter((name) => name !== 'skip-failed-leaders')];
  };
  const seven = { people: plainDevices(2), bots: 5 };
  const linear = 'linear-view-change';

  test('the lobby turns them on when the eighth comes, unless the facilitator chooses otherwise', () =>
    inLobby(async (room, [, ben]) => {
      const { facilitatorActions } = room;
      void facilitatorActions.chooseProtocol('jolteon');
      await room.pass(1_000);
      expect(rulesOn(ben)).toEqual([0]);
      room.invite();
      await expectOnScreens(room, [ben], rulesOn, [0, 'reputation']);
      void facilitatorActions.turnSwitch('steady-leaders', true);
      await expectOnScreens(room, [ben], rulesOn, [0, 'steady-leaders']);
      void facilitatorActions.turnSwitch('steady-leaders', false);
      await expectOnScreens(room, [ben], rulesOn, [0, 'reputation']);
      void facilitatorActions.turnSwitch('reputation', false);
      await expectOnScreens(room, [ben], rulesOn, [0]);
    }, seven));

  if (!isFullSize) return;

  test.each([
    ['follow the size of each epoch', [], [], ['reputation']],
    ['stay off if the facilitator says so', ['-reputation'], [], []],
    ['stay on if the facilitator says so', ['reputation'], ['reputation'], ['reputation']],
  ])('they %s', (_, switches, small, large) =>
    inRoom(
      async (room, [, ben]) => {
        expect(rulesOn(ben)).toEqual([1, linear, ...small]);
        void room.facilitatorActions.changeCluster({ size: 8 });
        await expectOnScreens(room, [ben], rulesOn, [2, linear, ...large]);
        void room.facilitatorActions.changeCluster({ size: 7 });
        await expectOnScreens(room, [ben], rulesOn, [3, linear, ...small]);
      },
      { ...hotstuff, ...seven, switches },
    ),
  );

  test('a change to HotStuff turns them on, and a liar is told; a lesson names its own switches', () =>
    inRoom(async (room, [, ben]) => {
      const { facilitatorActions } = room;
      void facilitatorActions.changeCluster({ ...hotstuff, size: 8 });
      await expectOnScreens(room, [ben], rulesOn, [2, linear, 'reputation']);
      await storeValue(room, ben, 'x', '1');
      await startLying(room, ben, { what: 'HB1' });
      await expectText(room, () => forensicsOn(ben).liar?.waitsFor ?? '', 'only fast voters');
      const seats = viewOf(ben).seats.map(({ id }) => id);
      void facilitatorActions.newEpoch({
        ...hotstuff,
        profile: 'wifi',
        seats,
        state: 'empty',
        bug: null,
        switches: [],
      });
      await expectOnScreens(room, [ben], rulesOn, [3]);
    }, seven));
});

describe('liars', () => {
  test('[HB1, E1] the room survives a leader with two proposals, which together convict it', () =>
    inOrderedRoom(fast, async (room, [ana, ben, cleo, dan]) => {
      const rest = [ana, cleo, dan];
      await startLying(room, ben, { what: 'HB1' });
      await expectOnScreens(room, rest, faultBudgetOn, { declared: 1, f: 1 });
      await writeUntil(room, [ana], () => evidenceOn(ana).includes('E1: Ben'));
      expect(forensicsOn(ana).convictions.filter(({ kind }) => kind === 'E1')).toMatchObject([
        { name: 'Ben', statements: [{ kind: 'PROPOSAL' }, { kind: 'PROPOSAL' }] },
      ]);
      const unsent = present(forensicsOn(ben).liar).lies.flatMap(({ instead }) => instead);
      expect(unsent.map(({ message }) => message).join()).toContain('PROPOSAL: view');
      await storeValue(room, cleo, 'despite', 'the lie');
      await expectStored(room, rest, { despite: 'the lie' });
      await expectOnScreens(room, rest, convictedNamesOn, ['Ben']);
      expect((await verifyTranscript(room, cleo)).convictions).toContain('E1: Ben');
    }));

  test('[HB11, HB5, E11] a leader that hides its certificates, and gives up views as if there were none, is named', () =>
    inOrderedRoom(fast, async (room, [ana, ben, cleo, dan]) => {
      const rest = [ana, ben, dan];
      const isNamedOn = (viewer: Person) => evidenceOn(viewer).includes('E11: Cleo');
      await startLying(room, cleo, { what: 'HB11' });
      await startLying(room, cleo, { what: 'HB5' });
      await writeUntil(room, [ana], () => isNamedOn(ana));
      await storeValue(room, ben, 'despite', 'both lies');
      await expectStored(room, rest, { despite: 'both lies' });
      await expectOnScreens(room, rest, isNamedOn, true);
      await expectOnScreens(room, rest, convictedNamesOn, ['Cleo']);
    }));

  test('[BH13, HB15] two liars fork HotStuff: two ledgers are shown, and the evidence names exactly those two', () =>
    inOrderedRoom(fast, async (room, [ana, ben, cleo, dan]) => {
      await storeValue(room, dan, 'before', 'the fork');
      await expectStored(room, room.people, { before: 'the fork' });
      cutOff(cleo, [dan]);
      await startLying(room, ana, { what: 'HB15', to: [cleo], along: [ben] });
      await startLying(room, ben, { what: 'HB15', to: [cleo], along: [ana] });
      // The screens of the liars hear both sides, and tell everybody when the ledgers differ.
      await writeUntil(room, [cleo, dan], () => forensicsOn(cleo).fork !== null);
      healLinks(cleo);
      expect(await expectFork(room, [cleo, dan], [ana, ben])).toMatch(/^view \d+$/);
    }));

  if (isFullSize) {
    test('[HB19, E17] with certificates that are BLS aggregates, a replica that adds a false share is named', () =>
      inOrderedRoom(
        { ...hotstuff, switches: ['aggregate-certificates'] },
        async (room, [ana, ben]) => {
          const rest = peopleExcept(room.people, ben);
          await storeValue(room, ben, 'first', 'signed together');
          await expectStored(room, room.people, { first: 'signed together' });
          expect(room.people.flatMap(convictedNamesOn)).toEqual([]);
          await startLying(room, ben, { what: 'HB19' });
          // A leader checks a share only if it is among the first three.
          await writeUntil(room, [ana], () => convictedNamesOn(ana).length > 0);
          await expectOnScreens(room, rest, evidenceOn, ['E17: Ben']);
          await storeValue(room, ana, 'despite', 'the false share');
          expect(present(forensicsOn(ana).convictions[0]).claim).toMatch(
            /^voted for \w{8} in view \d+ with a share that is none of its key/,
          );
        },
      ));
  }
});
