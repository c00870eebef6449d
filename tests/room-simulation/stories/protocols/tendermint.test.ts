/** Tendermint in a room: one liar, two liars, and a closed tab. */
import { expect, test } from 'vitest';
import Rounds from '#ui/cluster/protocols/tendermint/Rounds.svelte';
import { present } from '../../../setup/present.ts';
import {
  cutOff,
  healLinks,
  startLying,
  runLoad,
  sendCommand,
  storeValue,
} from '../helpers/actions.ts';
import { evidenceOn, expectFork } from '../helpers/evidence.ts';
import { protocolDetailTextOn } from '../helpers/components.ts';
import {
  convictedNamesOn,
  expectEvent,
  expectStored,
  seatOn,
  replicaSummaryOf,
  peopleExcept,
} from '../helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  expectWithin,
  inOrderedRoom,
  screenWaitMsMax,
} from '../helpers/story.ts';

const tendermint = { protocol: 'tendermint' } as const;

test('[TMS12] four replicas commit under load with one liar, who is named', () =>
  inOrderedRoom(tendermint, async (room, [ana, ben]) => {
    const honest = peopleExcept(room.people, ben);
    await startLying(room, ben, { what: 'TL2' });
    await runLoad(room, room.people);
    await storeValue(room, ana, 'lunch', 'pizza');
    await expectStored(room, honest, { lunch: 'pizza' });
    await expectOnScreens(room, honest, convictedNamesOn, ['Ben']);
    await expectText(room, () => protocolDetailTextOn(ana, Rounds), 'decided pizza');
  }));

test('[TMS15] two liars forget their locks; the fork names both, and anybody can verify that', () =>
  inOrderedRoom(tendermint, async (room, [ana, ben, cleo, dan]) => {
    await startLying(room, cleo, { what: 'TL4', to: [ben], along: [dan] });
    await startLying(room, dan, { what: 'TL4', to: [ben], along: [cleo] });
    cutOff(ana, [ben]);
    // Ben never gets this command, so he proposes an empty batch in round 1.
    sendCommand(ana, 'put lunch = pizza');
    await expectStored(room, [ana], { lunch: 'pizza' });
    await expectText(
      room,
      () => protocolDetailTextOn(ben, Rounds),
      /of height 1\].*Ben decided empty/,
    );
    healLinks(ana);
    expect(await expectFork(room, [ana, ben], [cleo, dan])).toBe('height 1');
    await expectOnScreens(room, [ana, ben], evidenceOn, ['E14: Cleo', 'E14: Dan']);
  }));

test('[TMS17] three replicas commit under load, also when it is the turn of a closed tab', () =>
  inOrderedRoom(tendermint, async (room, [ana, ben, cleo, dan]) => {
    const rest = [ana, ben, cleo];
    dan.tab.close();
    // The fourth height is Dan's.
    while (replicaSummaryOf(ana).commitIndex < 3) await runLoad(room, rest);
    await storeValue(room, ana, 'after', 'the load');
    await expectStored(room, rest, { after: 'the load' });
    const histories = () => rest.map((owner) => seatOn(ana, owner)?.summary?.executed?.history);
    const own = present(replicaSummaryOf(ana).executed).history;
    await expectWithin(room, screenWaitMsMax, histories, [own, own, own]);
    await expectEvent(room, ana, 'no proposal came from Dan');
    expect(rest.flatMap(convictedNamesOn)).toEqual([]);
  }));
