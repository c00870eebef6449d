/** In a large cluster a screen gets only what it shows. Ana has a laptop, and all others have phones. */
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { afterEach, expect, test, vi } from 'vitest';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import type { TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import { sectionOfBody } from '#runtime/room/guard/sections.ts';
import { encodeDelta } from '#runtime/room/traces/delta.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { bySuiteSize, isFullSize } from '../../setup/suite-size.ts';
import { forecastOn } from '../fuzzer/forecast-check.ts';
import { headlineOn } from '../fuzzer/headline-check.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { measureTraffic } from '../traffic.ts';
import { letPhoneLead } from '../venue/situations.ts';
import { cutOff, healLinks, press, sendCommand, startLying, writeKey } from './helpers/actions.ts';
import {
  convictedNamesOn,
  expectEvent,
  expectSameLogs,
  nodeStatusOn,
  peopleExcept,
  sessionOf,
  viewOf,
  waitForLeader,
} from './helpers/screen.ts';
import { expectOnScreens, expectWithin, inRoom, waitFor } from './helpers/story.ts';

const seats = 10;
const people = Array.from({ length: seats }, (_, place) => ({ isLarge: place === 0 }));

const greyOn = (viewer: Person): number => viewOf(viewer).seats.filter(({ stale }) => stale).length;

/** The batches of the replica of `owner` in the next 6 s: as it publishes them, and as `viewer` gets them. */
async function compareBatches(room: SimulatedRoom, owner: Person, viewer: Person) {
  const record = (person: Person) => {
    const batches: TraceBatch<unknown>[] = [];
    const stop = sessionOf(person).listen((event) => {
      if (event.type === 'steps' && event.from === owner.memberId) batches.push(event.batch);
    });
    return { batches, stop };
  };
  const own = record(owner);
  const other = record(viewer);
  await room.pass(5_500);
  own.stop();
  await room.pass(500);
  other.stop();
  const published = nonEmpty(own.batches);
  return {
    published,
    got: other.batches.filter(({ at }) => published.some((one) => one.at === at)),
  };
}

afterEach(() => vi.restoreAllMocks());

const protocols = bySuiteSize<readonly ProtocolName[]>({
  quick: ['hotstuff'],
  full: protocolRows(protocolNames),
});

test.each(protocols)('%s: a phone gets every summary, digest and notable event', (protocol) =>
  inRoom(
    async (room, [, ben, cleo]) => {
      const { events } = protocolNamed(protocol);
      const shown = ({ summary, digests, sent, events: steps }: TraceBatch<unknown>) => {
        const effects = steps.flatMap((step) => step.effects);
        const notes = effects.filter((one) => one.type === 'note' && !events.isRoutine(one.note));
        return { summary, digests, sent, notes };
      };
      const { published, got } = await compareBatches(room, ben, cleo);
      expect(got.map(shown)).toEqual(published.map(shown));
    },
    { protocol, people, keepWriting: true },
  ),
);

// With whole batches, a link carried 940 bytes a second under Raft.
const linkBudgets = [
  ['raft', 240],
  ['pbft', 300],
  ['hotstuff', 420],
] as const;

test.each(linkBudgets.slice(0, bySuiteSize({ quick: 1, full: linkBudgets.length })))(
  '%s: a link carries less than %i bytes a second besides the protocol',
  (protocol, bytesMax) =>
    inRoom(
      async (room) => {
        await room.pass(5_000);
        const { rest } = await measureTraffic(() => room.pass(10_000));
        const linkSeconds = 10 * seats * (seats - 1);
        expect(rest.bytes / linkSeconds).toBeLessThan(bytesMax);
        expect(rest.messages / linkSeconds).toBeLessThan(0.9);
        expect(room.people.map(greyOn)).toEqual(people.map(() => 0));
      },
      { protocol, people, keepWriting: true },
    ),
);

if (isFullSize) {
  test('the lecturer, a wall and an open inspector get all of each batch', () =>
    inRoom(
      async (room, [ana, ben, cleo]) => {
        const wall = room.invite({}, 'watch');
        present(cleo.screen).setInspecting(true);
        await waitFor(
          room,
          15_000,
          () => wall.view?.seats.filter((one) => one.summary).length === seats,
        );
        for (const viewer of [ana, wall, cleo]) {
          const { published, got } = await compareBatches(room, ben, viewer);
          expect(got).toEqual(published);
        }
        expect([ana, wall, ben].map((one) => viewOf(one).isPastCoarse)).toEqual([
          false,
          false,
          true,
        ]);

        present(cleo.screen).setInspecting(false);
        await room.pass(1_000);
        const { got } = await compareBatches(room, ben, cleo);
        expect(nonEmpty(got).every(({ events }) => events.length === 1)).toBe(true);
      },
      { people },
    ));

  test('a phone gets whole batches until the cluster has grown large', () =>
    inRoom(
      async (room, [, ben, cleo]) => {
        const { published, got } = await compareBatches(room, ben, cleo);
        expect(got).toEqual(published);
        expect(viewOf(cleo).isPastCoarse).toBe(false);

        const late = room.invite({ isLarge: false });
        await waitFor(room, 15_000, () => late.view?.seats.length);
        const leader = await waitForLeader(room, peopleExcept(room.people, late));
        const voters = room.people.map((one) => sessionOf(one).id);
        for (const next of [
          { voters: voters.slice(0, -1), learners: voters.slice(-1) },
          { voters, learners: [] },
        ]) {
          const operation = { type: 'changeMembership', ...next } as const;
          sessionOf(leader).controls.perform({ type: 'operate', operation });
          await room.pass(5_000);
        }
        expect(viewOf(cleo).isPastCoarse).toBe(true);
        expect((await compareBatches(room, ben, cleo)).got.length).toBeLessThanOrEqual(3);
      },
      { people: people.slice(0, 8) },
    ));

  test('after the crash of the leader, a phone says what the lecturer’s laptop says, and nobody turns grey', () =>
    inRoom(
      async (room, [ana]) => {
        // Ana leads first, and the screen of a leader says “you”.
        await letPhoneLead(room);
        const crashed = await waitForLeader(room, room.people);
        await room.pass(4_000);
        const grey = new Set<number>();
        room.onPoll = () => room.people.forEach((one) => grey.add(greyOn(one)));
        await press(room, crashed, 'Crash');
        await expectOnScreens(room, room.people, (one) => nodeStatusOn(one, crashed), 'crashed');
        const next = await waitForLeader(room, peopleExcept(room.people, crashed));
        const phone = present(peopleExcept(room.people, ana, crashed, next)[0]);
        await expectEvent(room, phone, new RegExp(`^${next.name} .*lead`, 'm'));
        await room.pass(4_000);
        expect(present(headlineOn(phone)).title).toEqual(present(headlineOn(ana)).title);
        expect(forecastOn(phone)).toBe(forecastOn(ana));
        await waitFor(room, 5_000, () =>
          viewOf(phone).flights.some(({ from }) => from === next.memberId),
        );
        expect([...grey]).toEqual([0]);
      },
      { people, keepWriting: true },
      // With this seed Ana does not become the leader again.
      8,
    ));

  test('a phone sees all logs again after a partition, its own cut, a reload and a time in the background', () =>
    inRoom(
      async (room, [ana, ben, cleo]) => {
        const expectAllLogs = async () => {
          await expectWithin(room, 4_000, () => ben.view && greyOn(ben), 0);
          await expectSameLogs(room, room.people);
        };
        const idsOf = (some: readonly Person[]) => some.map((one) => sessionOf(one).id);
        const many = peopleExcept(room.people, ben, cleo);
        await writeKey(room, ana, 'before', 15_000);
        void room.facilitatorActions.partition([idsOf([ben, cleo]), idsOf(many)]);
        await expectWithin(room, 8_000, () => [ana, ben].map(greyOn), [0, many.length]);
        await writeKey(room, ana, 'partition', 15_000);
        void room.facilitatorActions.partition(null);
        await expectAllLogs();

        cutOff(ben, peopleExcept(room.people, ben));
        await expectWithin(room, 8_000, () => greyOn(ben), seats - 1);
        await writeKey(room, ana, 'cut', 15_000);
        healLinks(ben);
        await expectAllLogs();

        ben.tab.reload();
        await writeKey(room, ana, 'reload', 15_000);
        await expectAllLogs();

        ben.tab.setHidden(true);
        await room.pass(3_000);
        await writeKey(room, ana, 'hidden', 15_000);
        await room.pass(3_000);
        ben.tab.setHidden(false);
        await expectAllLogs();
      },
      { people },
    ));
}

test('every phone draws who was told which version of a lie', () =>
  inRoom(
    async (room, [ana, ben, cleo, dan]) => {
      await writeKey(room, ben, 'before');
      await startLying(room, ana, { what: 'PB1', to: [cleo, dan] });
      sendCommand(ben, 'put lunch = soup');
      await expectOnScreens(room, room.people, convictedNamesOn, ['Ana']);
      const told = (viewer: Person) =>
        viewOf(viewer)
          .lie?.versions.map(({ to }) => to.length)
          .toSorted((a, b) => a - b);
      await expectOnScreens(room, room.people, told, [2, 7]);
    },
    { protocol: 'pbft', people },
  ));

test('[T3] a guest gets each keyframe only once, and a delta inside a delta is refused', () =>
  inRoom(
    async (room, [, ben, cleo]) => {
      await room.pass(5_000);
      const { id, network, traces } = sessionOf(cleo);
      const onDelta = vi.spyOn(traces.receiver, 'onDelta');
      room.onPoll = () =>
        sessionOf(cleo).network.router.send(sessionOf(ben).id, { type: 'keyframeWanted' });
      const { published, got } = await compareBatches(room, ben, cleo);
      room.onPoll = () => undefined;
      expect(got).toHaveLength(published.length);
      const fromBen = onDelta.mock.calls.filter(([from]) => from === ben.memberId);
      expect(fromBen.length).toBeLessThanOrEqual(7);

      const refuse = vi.spyOn(network.guard.budgets, 'refuse');
      const wrap = (text: Uint8Array) => sectionOfBody('traceDelta', present(encodeDelta(text)));
      sessionOf(ben).mesh.send(id, [wrap(wrap(utf8ToBytes('{"type":"steps"}')).bytes)]);
      await room.pass(500);
      expect(refuse.mock.calls).toEqual([[ben.memberId, 'invalid']]);
    },
    { people },
  ));
