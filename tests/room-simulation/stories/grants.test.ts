/** T10 in a room: who gives a latecomer its quota, who takes it back, and how a deputy ends an epoch. */
import { expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { requestEpoch, runCommand, startNextEpoch, writeKey } from './helpers/actions.ts';
import { epochOn, expectSameLogs, sessionOf, storeKeysOn, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  inOrderedRoom,
  inRoom,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const essay = 'x'.repeat(limits.valueCharactersMax);
const withEssays = { commandBytesMax: Infinity };
/** The quota of strangers has room for one essay, and not for two: the second needs a grant. */
const ownShare = ['done', 'done'];

async function writeTwoEssays(room: SimulatedRoom, person: Person): Promise<string[]> {
  const states: string[] = [];
  for (const key of ['first', 'second']) {
    states.push((await runCommand(room, person, `put ${person.name}-${key} = ${essay}`)).state);
  }
  return states;
}

async function arriveLate(room: SimulatedRoom): Promise<Person> {
  const latecomer = room.invite();
  await waitFor(room, screenWaitMsMax, () => latecomer.view?.seats.some(({ summary }) => summary));
  // Seats wait five seconds for an absent founder.
  await room.pass(8_000);
  return latecomer;
}

const ordersInLog = async (room: SimulatedRoom, viewer: Person): Promise<string[]> =>
  (await expectSameLogs(room, [viewer])).join().match(/(add|remove)(?= a (new )?writer)/g) ?? [];

test('[T10] the founder grants a latecomer once, also across her reload, and withdraws a removed one', () =>
  inRoom(async (room, [ana, ben]) => {
    const dan = await arriveLate(room);
    expect(await writeTwoEssays(room, dan)).toEqual(ownShare);
    const { id } = sessionOf(dan);
    ana.tab.reload();
    await room.pass(screenWaitMsMax);
    expect(await ordersInLog(room, ben)).toEqual(['add']);
    void room.facilitatorActions.remove(id);
    await room.pass(5_000);
    expect(await ordersInLog(room, ben)).toEqual(['add', 'remove']);
  }, withEssays));

test('[T10] a watcher who is there when an epoch begins needs no entry in its log', () =>
  inRoom(async (room, people) => {
    const seats = people.slice(0, 3).map((one) => sessionOf(one).id);
    const dan = await arriveLate(room);
    await startNextEpoch(room, { seats, state: 'empty' });
    expect(await writeTwoEssays(room, dan)).toEqual(ownShare);
    expect(await ordersInLog(room, dan)).toEqual([]);
  }, withEssays));

test('[T10] a latecomer writes during a lesson, whose log gets no grant', () =>
  inRoom(async (room, [ana, ben]) => {
    const { config, id } = sessionOf(ana);
    void config.store.update(() => ({ presenter: id }));
    const dan = room.invite();
    await room.pass(screenWaitMsMax);
    present(sessionOf(dan).run).submit({ op: 'put', key: 'late', value: 'x' });
    await expectOnScreens(room, [ben], storeKeysOn, ['late']);
    expect(await ordersInLog(room, ben)).toEqual([]);
  }));

test.each(bySuiteSize({ quick: ['raft'] as const, full: ['raft', 'pbft', 'hotstuff'] as const }))(
  '[T10] %s: a latecomer gets its grant in a lesson too, if the quota of strangers is used up',
  (protocol) =>
    inOrderedRoom({ protocol, ...withEssays }, async (room, [ana]) => {
      const { config, id } = sessionOf(ana);
      void config.store.update(() => ({ presenter: id }));
      expect(await writeTwoEssays(room, await arriveLate(room))).toEqual(ownShare);
    }),
);

const protocols = bySuiteSize({
  quick: ['raft', 'pbft'] as const,
  full: protocolRows(protocolNames.filter((name) => hasLog(protocolNamed(name)))),
});

test.each(protocols)(
  '[T10] %s without its founder: the seats grant a latecomer, and end the epoch for a new deputy',
  (protocol) =>
    inOrderedRoom({ protocol, ...withEssays }, async (room, [ana, ben, cleo, dan]) => {
      await writeKey(room, cleo, 'before', screenWaitMsMax);
      void room.facilitatorActions.delegate(sessionOf(ben).id);
      await waitFor(room, 1_000, () => viewOf(ben).header.facilitator);
      ana.tab.close();
      const eva = room.invite();
      await room.pass(screenWaitMsMax);
      expect(await writeTwoEssays(room, eva)).toEqual(ownShare);

      const left = [ben, cleo, dan, eva];
      requestEpoch(ben, { seats: left.map((one) => sessionOf(one).id) });
      await expectOnScreens(room, left, epochOn, 2);
      await expectOnScreens(room, left, (one) => storeKeysOn(one).includes('before'), true);
    }),
);

test('[T1] [T10] the stop of a withdrawn deputy has no effect', () =>
  inRoom(async (room, [, ben, cleo]) => {
    const { id } = sessionOf(ben);
    void room.facilitatorActions.delegate(id);
    await waitFor(room, 1_000, () => viewOf(ben).header.facilitator);
    await startNextEpoch(room);
    void room.facilitatorActions.withdraw(id);
    await waitFor(room, 1_000, () => !viewOf(ben).header.facilitator);
    present(sessionOf(ben).run).submit({ op: 'stop', successor: 'mine' });
    await writeKey(room, ben, 'after', screenWaitMsMax);
    await writeKey(room, cleo, 'later');
    expect(epochOn(cleo)).toBe(2);
  }));
