/** The facilitator's partition: who sees which side, and that seeing helps no replica. */
import { afterEach, expect, test, vi } from 'vitest';
import type { ProtocolName } from '#protocols/registry.ts';
import { describeClusterChange } from '#ui/cluster/status/status-text.ts';
import { partitionSidesOf } from '#ui/cluster/model/partition.ts';
import { seatStaleMs } from '#runtime/cluster/seat-tracker.ts';
import { present } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import type { Person } from '../../person.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { performAction, sendCommand, writeKey } from '../helpers/actions.ts';
import {
  commandLineOn,
  epochOn,
  replicaSummaryOf,
  seatOn,
  sessionOf,
  storeKeysOn,
  viewOf,
} from '../helpers/screen.ts';
import {
  expectOnScreens,
  inOrderedRoom,
  inRoom,
  screenWaitMsMax,
  waitFor,
} from '../helpers/story.ts';

type Named = { readonly name: string };

/** Longer than a screen takes to show a silent replica as grey: without news, it is drawn every two seconds. */
const greyMs = seatStaleMs + 2_500;

const namesOf = (some: readonly Named[]) => some.map(({ name }) => name).sort();
const greyOn = ({ view }: Person) =>
  namesOf(view?.seats.filter(({ stale, summary }) => stale || !summary) ?? []).join(' ');
const sidesOn = ({ view }: Person) =>
  partitionSidesOf(view?.seats ?? [])
    .map((side) => namesOf(side).join(' '))
    .sort();

/** `facilitator` puts `few` on one side, and all other replicas on the other. */
async function cut(room: SimulatedRoom, facilitator: Person, few: readonly Named[]) {
  const { seats } = viewOf(facilitator);
  const idsOn = (isFew: boolean) =>
    seats.filter(({ name }) => namesOf(few).includes(name) === isFew).map(({ id }) => id);
  void present(facilitator.screen).facilitatorActions.partition([idsOn(true), idsOn(false)]);
  await room.pass(greyMs);
}

afterEach(() => vi.restoreAllMocks());

test.each(bySuiteSize<ProtocolName[]>({ quick: ['pbft'], full: ['raft', 'pbft', 'hotstuff'] }))(
  '%s: a facilitator sees the other side commit, while her replica and her client stay cut off',
  (protocol) =>
    inOrderedRoom({ protocol }, async (room, [ana, ben, cleo, dan]) => {
      await writeKey(room, ana, 'before', screenWaitMsMax);
      await cut(room, ana, [ana]);
      const compare = vi.spyOn(sessionOf(ana).forensics, 'compare');
      const { commitIndex } = replicaSummaryOf(ana);
      sendCommand(ana, 'put few = x');
      await writeKey(room, ben, 'many', 2 * screenWaitMsMax);
      await room.pass(greyMs);
      expect(room.people.map(greyOn)).toEqual(['', 'Ana', 'Ana', 'Ana']);
      expect(seatOn(ana, cleo)?.summary?.commitIndex).toBeGreaterThan(commitIndex);
      expect(replicaSummaryOf(ana).commitIndex).toBe(commitIndex);
      expect(storeKeysOn(ana)).toEqual(['before']);
      expect(commandLineOn(ana, 'put few = x')).toMatchObject({ state: 'waiting' });
      expect(new Set(compare.mock.calls.map(([from]) => from))).toEqual(
        new Set([sessionOf(ana).id]),
      );

      performAction(dan, { type: 'crash' });
      await expectOnScreens(room, [ana], (one) => seatOn(one, dan)?.condition, 'crashed');
    }),
);

test('a deputy sees both sides until she is withdrawn, and bots in the founder’s tab are cut off like anybody', () =>
  inRoom(
    async (room, [ana, ben, cleo]) => {
      await cut(room, ana, [ana, ben]);
      expect(room.people.map(greyOn)).toEqual(['', 'Bot 1 Bot 2 Cleo', 'Ana Ben']);
      await writeKey(room, cleo, 'many', screenWaitMsMax);
      expect(storeKeysOn(ana)).toEqual([]);
      void room.facilitatorActions.delegate(sessionOf(ben).id);
      await expectOnScreens(room, [ben], greyOn, '');
      void room.facilitatorActions.withdraw(sessionOf(ben).id);
      await expectOnScreens(room, [ben], greyOn, 'Bot 1 Bot 2 Cleo');
    },
    { bots: 2 },
  ));

test('a replica that is moved across changes the sides on all screens, also after a reload and for a closed tab', () =>
  inOrderedRoom({ protocol: 'raft', seats: 5 }, async (room, [ana, ben, cleo, dan, eva]) => {
    await cut(room, ana, [ana, ben]);
    await expectOnScreens(room, room.people, sidesOn, ['Ana Ben', 'Cleo Dan Eva']);
    for (const { tab } of [ana, cleo]) tab.reload();
    await expectOnScreens(room, [ana, cleo], epochOn, 1);
    await cut(room, ana, [ana, ben, cleo]);
    await expectOnScreens(room, room.people, sidesOn, ['Ana Ben Cleo', 'Dan Eva']);
    await writeKey(room, cleo, 'moved', screenWaitMsMax);
    await expectOnScreens(room, [ana, ben], storeKeysOn, ['moved']);
    expect([ana, cleo, dan].map(greyOn)).toEqual(['', 'Dan Eva', 'Ana Ben Cleo']);

    // Their tabs cannot declare the new cut, or take back the old one.
    for (const { tab } of [ben, eva]) tab.close();
    await cut(room, ana, [ana, eva]);
    dan.tab.reload();
    await expectOnScreens(room, [ana, cleo, dan], sidesOn, ['Ana Eva', 'Ben Cleo Dan']);
  }));

test('a cut by a person hides the replica from a facilitator too, and her orders still reach everybody', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await cut(room, ana, [ana]);
    performAction(ben, { type: 'cutAll' });
    await expectOnScreens(room, [ana], greyOn, 'Ben');
    performAction(ana, { type: 'cutAll' });
    await expectOnScreens(room, [ana], greyOn, 'Ben Cleo');
    void room.facilitatorActions.freeze(true);
    await waitFor(room, screenWaitMsMax, () => [ben, cleo].every((one) => one.view?.header.frozen));
    void room.facilitatorActions.healAll();
    await expectOnScreens(room, room.people, greyOn, '');
  }));

test('with relays, a facilitator and a watcher see both sides, and a guest with a seat sees one', () =>
  inRoom(async (room, [ana]) => {
    void sessionOf(ana).config.store.update(() => ({ relayed: true }));
    await expectOnScreens(room, [room.invite()], epochOn, 1);
    await cut(room, ana, [ana]);
    await expectOnScreens(room, room.people, sidesOn, ['Ana', 'Ben Cleo']);
    expect(room.people.map(greyOn)).toEqual(['', 'Ana', 'Ana', '']);
  }));

test('a change of the cluster waits for a facilitator without a quorum, and tells her to heal', () =>
  inRoom(async (room, [ana]) => {
    await cut(room, ana, [ana]);
    void room.facilitatorActions.changeCluster({ profile: 'fast' });
    const holdup = await waitFor(room, greyMs, () => describeClusterChange(viewOf(ana).header));
    expect(holdup.reason).toContain('Heal the network');
    void room.facilitatorActions.partition(null);
    await expectOnScreens(room, room.people, epochOn, 2);
  }));
