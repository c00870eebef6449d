/** The protocols that decide one of two values: Ben-Or, the common coin, and the generals. */
import type { Component } from 'svelte';
import { describe, expect, test } from 'vitest';
import { manualFlipSwitch } from '#protocols/benor/setting.ts';
import { manualSharesSwitch } from '#protocols/commoncoin/setting.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { startedInstancesOf } from '#ui/cluster/model/consensus-instances.ts';
import MyCoin from '#ui/cluster/protocols/benor/MyCoin.svelte';
import Votes from '#ui/cluster/protocols/benor/Votes.svelte';
import MyCoinShare from '#ui/cluster/protocols/commoncoin/MyCoinShare.svelte';
import Rounds from '#ui/cluster/protocols/commoncoin/Rounds.svelte';
import MyOrders from '#ui/cluster/protocols/generals/MyOrders.svelte';
import OrderMatrix from '#ui/cluster/protocols/generals/OrderMatrix.svelte';
import type { OwnReplicaProps } from '#ui/cluster/protocols/protocol-ui.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import {
  startLying,
  startNextEpoch,
  performAction,
  press,
  storeValue,
} from '../helpers/actions.ts';
import { verifyTranscript } from '../helpers/evidence.ts';
import { protocolDetailTextOn, renderToText } from '../helpers/components.ts';
import {
  convictedNamesOn,
  expectEvent,
  expectStored,
  seatOn,
  sessionOf,
  replicaSummaryOf,
  viewOf,
} from '../helpers/screen.ts';
import { waitForLessons } from '../helpers/lessons.ts';
import { replayFile, saveRun } from '../helpers/saved-run.ts';
import {
  expectOnScreens,
  expectText,
  expectWithin,
  inLobby,
  inOrderedRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from '../helpers/story.ts';

const valuesOn = (viewer: Person) =>
  present(protocolNamed(viewOf(viewer).header.protocol).instances).values;

/** The open instance of this person's replica; `undefined` while the page loads. */
const openOn = (person: Person) => seatOn(person, person)?.summary?.instances?.open;

/** What this person's replica has decided, oldest first. */
const decisionsOn = (person: Person): string[] =>
  startedInstancesOf(replicaSummaryOf(person)).flatMap(({ decision }) =>
    decision === null ? [] : valuesOn(person)[decision],
  );

/** The text of the picture that a person has of the own replica. */
function ownPictureOn(viewer: Person, picture: Component<OwnReplicaProps>): string {
  const { seats, header } = viewOf(viewer);
  const seat = present(seatOn(viewer, viewer));
  return renderToText(picture, {
    seat,
    seats,
    switches: header.switches,
    operate: () => undefined,
  });
}

/** Waits until the screen asks for an input, and gives it. */
async function choose(room: SimulatedRoom, person: Person, word: string): Promise<void> {
  await waitFor(room, screenWaitMsMax, () => openOn(person)?.wantsInput);
  const { instance } = present(openOn(person));
  const value = valuesOn(person)[0] === word ? 0 : 1;
  performAction(person, { type: 'operate', operation: { type: 'propose', instance, value } });
}

/** Waits until the screen asks for a flip or a share, and gives it. */
async function toss(room: SimulatedRoom, person: Person): Promise<void> {
  await waitFor(room, screenWaitMsMax, () => openOn(person)?.wantsToss);
  performAction(person, { type: 'operate', operation: { type: 'toss' } });
}

/** The `owners` flip or give their shares whenever they are asked, until `observer` has decided. */
async function tossUntilDecided(room: SimulatedRoom, owners: readonly Person[], observer: Person) {
  for (let looks = 0; looks < 60 && decisionsOn(observer).length === 0; looks++) {
    for (const owner of owners) if (openOn(owner)?.wantsToss) await toss(room, owner);
    await room.pass(500);
  }
}

test('Ben-Or: three people flip their coins, agree, and go on after a crash', () =>
  inOrderedRoom(
    { protocol: 'benor', switches: [manualFlipSwitch], seats: 3 },
    async (room, [ana, ben, cleo]) => {
      // Only these two have an input, so each hears the other side, and must flip until the coins agree.
      await choose(room, ana, 'tea');
      const others = [ben, cleo].map((one) => sessionOf(one).id);
      await expectWithin<unknown>(room, screenWaitMsMax, () => openOn(ana)?.waitsFor, others);
      await choose(room, ben, 'soup');
      await expectText(room, () => ownPictureOn(ana, MyCoin), 'so chance decides what you want');
      await tossUntilDecided(room, [ana, ben], cleo);
      const first = present(decisionsOn(cleo)[0]);
      await expectOnScreens(room, room.people, decisionsOn, [first]);
      await expectEvent(room, cleo, 'flips a coin in phase');

      await press(room, ben, 'Crash');
      for (const person of [ana, cleo]) await choose(room, person, 'soup');
      await expectOnScreens(room, [ana, cleo], decisionsOn, [first, 'soup']);
      await press(room, ben, 'Restart');
      await expectOnScreens(room, [ben], decisionsOn, [first, 'soup']);
      await expectText(
        room,
        () => protocolDetailTextOn(ben, Votes),
        '2 instances ended on average',
      );
    },
  ));

if (isFullSize) {
  test('[CC7] [CL3] two true shares open the coin, also after a reload; a false one convicts; the run plays again', () =>
    inOrderedRoom(
      { protocol: 'commoncoin', switches: [manualSharesSwitch.name] },
      async (room, [ana, ben, cleo, dan]) => {
        await startLying(room, dan, { what: 'CL3' });
        for (const person of room.people) await choose(room, person, 'soup');
        await toss(room, ana);
        await toss(room, dan);
        await expectOnScreens(room, [ana, cleo], convictedNamesOn, ['Dan']);
        await expectText(room, () => ownPictureOn(cleo, MyCoinShare), /Dan ?: false share/);
        expect(ownPictureOn(cleo, MyCoinShare)).toContain(
          'Round 1: One more share opens the coin.',
        );
        expect(protocolDetailTextOn(cleo, Rounds)).toContain(
          'The votes are final: only soup can still be decided',
        );

        // Ben opens his part of the key again, and hears the lost votes again.
        ben.tab.reload();
        await toss(room, ben);
        await expectEvent(room, cleo, 'The coin of round 1 is open');
        await tossUntilDecided(room, [ben, cleo], cleo);
        await expectOnScreens(room, [ana, ben, cleo], decisionsOn, ['soup']);
        expect((await verifyTranscript(room, ana)).convictions.join()).toMatch(/^\w+: Dan$/);
        const { incarnations } = await replayFile((await saveRun(room, ana)).file);
        // Ben has a recording from before his reload too.
        expect(incarnations.map(({ difference }) => difference)).toEqual(Array(5).fill(null));
      },
    ));
}

describe('the generals', () => {
  test('four outvote an oral lie, and the store waits for them', () =>
    inOrderedRoom({ protocol: 'raft' }, async (room, [ana, ben, cleo, dan]) => {
      await storeValue(room, ana, 'lunch', 'soup');
      await startNextEpoch(room, { protocol: 'generals' });
      // The generals never repeat a message, so all must run before the order.
      const heard = (viewer: Person) => [viewOf(viewer).header.epoch, viewOf(viewer).header.alive];
      await expectOnScreens(room, room.people, heard, [2, 4]);
      await startLying(room, ben, { what: 'GL2' });
      await choose(room, ana, 'attack');
      await expectOnScreens(room, [cleo, dan], decisionsOn, ['attack']);
      expect(ownPictureOn(cleo, MyOrders).match(/“.*?”/g)).toEqual([
        '“Attack.”',
        '“Ana said: retreat.”',
        '“Ana said: attack.”',
      ]);
      expect(protocolDetailTextOn(cleo, OrderMatrix)).toContain(
        'Assumption: every honest message arrives within',
      );
      expect(convictedNamesOn(cleo)).toEqual([]);

      await startNextEpoch(room, { protocol: 'raft' });
      await expectOnScreens(room, room.people, heard, [3, 4]);
      await expectStored(room, room.people, { lunch: 'soup' });
    }));

  test('in the lesson, a commander who lies and orders with one press gives two orders', () =>
    inLobby(
      async (room, [ana]) => {
        const lessons = await waitForLessons(room, ana);
        const choice = { lesson: 'whom-do-you-believe' };
        void lessons.controls.dispatch({ type: 'start', choice, holder: null });
        const isAtThirdResult = (): boolean => {
          const run = lessons.controller?.workshop.run;
          if (!run) return false;
          const { step, phase, isLate } = run;
          const waitsForPeople = phase === 'voted' || (phase === 'act' && !isLate);
          const isEarlierEnd = step < 2 && (phase === 'watch' || phase === 'result');
          if (phase === 'ask') void lessons.controls.dispatch({ type: 'closeVote' });
          else if (waitsForPeople || isEarlierEnd) void lessons.controls.dispatch({ type: 'next' });
          return step === 2 && phase === 'result';
        };
        await waitFor(room, 60_000, isAtThirdResult);
        await expectText(room, () => present(lessons.view).caption, 'The two signatures convict');
      },
      { people: plainDevices(1) },
    ));
});
