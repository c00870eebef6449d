/** After a removal or a hiding, all screens show the same store, whenever they came (T6). */
import { expect, test } from 'vitest';
import type { RoomProtocolName } from '#protocols/registry.ts';
import { present } from '../../../setup/present.ts';
import { bySuiteSize, isFullSize } from '../../../setup/suite-size.ts';
import type { Person } from '../../person.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { press, runCommand, runLoad, startNextEpoch } from '../helpers/actions.ts';
import { saveTranscript } from '../helpers/evidence.ts';
import { sessionOf, traceOn } from '../helpers/screen.ts';
import { expectOnScreens, inRoom, plainDevices } from '../helpers/story.ts';

const entriesOn = ({ view }: Person): string[] =>
  view?.store.entries.map(({ key, value }) => `${key}=${value}`).sort() ?? [];

async function expectStore(
  room: SimulatedRoom,
  viewers: readonly Person[],
  entries: readonly string[],
) {
  await expectOnScreens(room, viewers, entriesOn, entries.toSorted());
  await expectOnScreens(room, viewers, (viewer) => traceOn(viewer, 'RUDE'), null);
}

/** Each command is on the screens before the next one. */
async function runAll(room: SimulatedRoom, commands: readonly (readonly [Person, string])[]) {
  for (const [person, typed] of commands) {
    await runCommand(room, person, typed);
    await room.pass(400);
  }
}

test.each(
  bySuiteSize<readonly RoomProtocolName[]>({
    quick: ['raft'],
    full: ['raft', 'noconsensus', 'pbft', 'hotstuff', 'paxos'],
  }),
)(
  '[T6] under %s, old, reloaded and late screens hide the same entries of a removed guest',
  (protocol) =>
    inRoom(
      async (room, [ana, ben, cleo, dan]) => {
        await runAll(room, [
          [dan, 'put RUDEKEY = RUDEVALUE'],
          [ben, 'get RUDEKEY'],
          [ben, 'put chat = hi'],
          [dan, 'append chat = RUDE'],
          [cleo, 'append chat = !'],
          [ben, 'put story = once'],
          [cleo, 'append story = upon'],
          [dan, 'put dinner = RUDE'],
          [ben, 'put dinner = stew'],
        ]);
        void room.facilitatorActions.remove(sessionOf(dan).id);
        const left = ['(hidden)=(hidden)', 'chat=(hidden)', 'story=onceupon', 'dinner=stew'];
        await expectStore(room, [ana, ben, cleo], left);
        const eva = room.invite();
        await expectOnScreens(room, [eva], entriesOn, left.toSorted());
        if (protocol !== 'noconsensus') await startNextEpoch(room);
        for (const person of [ana, ben]) person.tab.reload();
        const everybody = [ana, ben, cleo, eva, room.invite()];
        await expectOnScreens(room, everybody, entriesOn, left.toSorted());
        await runCommand(room, cleo, 'append story = time');
        await expectStore(room, everybody, left.with(2, 'story=onceupontime'));
      },
      { protocol, people: plainDevices(4) },
    ),
);

test('[T6] a hidden part stays hidden on a late screen, in a value that has grown without a facilitator', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await runAll(room, [
      [ben, 'put chat = hi'],
      [cleo, 'append chat = RUDE'],
    ]);
    const rows = present(ana.screen).filterText(room.facilitatorActions.written());
    void room.facilitatorActions.hide(
      present(rows.find(({ text }) => text === 'RUDE')).fingerprints,
      true,
    );
    await startNextEpoch(room);
    await room.pass(2_000);
    ana.tab.close();
    await runAll(room, [
      [ben, 'append chat = !'],
      [ben, 'put tea = green'],
    ]);
    await expectStore(room, [ben, cleo, room.invite()], ['chat=(hidden)', 'tea=green']);
  }));

test('[T6] a removal after a reload and a new epoch leaves the entry of somebody who has gone', () =>
  inRoom(
    async (room, [ana, ben, cleo, dan]) => {
      await runAll(room, [
        [cleo, 'put tea = green'],
        [dan, 'put RUDE = RUDE'],
      ]);
      cleo.tab.close();
      await room.pass(10_000);
      await startNextEpoch(room);
      await room.pass(3_000);
      ana.tab.reload();
      const eva = room.invite();
      await expectOnScreens(room, [ana, eva], entriesOn, ['RUDE=RUDE', 'tea=green']);
      void room.facilitatorActions.remove(sessionOf(dan).id);
      await expectStore(room, [ana, ben, eva], ['(hidden)=(hidden)', 'tea=green']);
    },
    { people: plainDevices(4) },
  ));

if (isFullSize) {
  test('[T6] a facilitator whose replica got the store by a snapshot learns its writers from the others', () =>
    inRoom(
      async (room, [ana, ben, cleo, dan]) => {
        await runCommand(room, dan, 'put RUDE = RUDE');
        await press(room, ana, 'Crash');
        await runLoad(room, [ben], { inFlight: 1, durationMs: 4_000 });
        await runAll(room, [
          [ben, 'put story = once'],
          [cleo, 'append story = upon'],
        ]);
        await runLoad(room, [ben], { inFlight: 1, durationMs: 4_000 });
        await press(room, ana, 'Restart');
        await expectOnScreens(
          room,
          [ana],
          (one) => entriesOn(one).includes('story=onceupon'),
          true,
        );
        void room.facilitatorActions.remove(sessionOf(dan).id);
        await room.pass(6_000);
        expect([ana, ben].map((one) => entriesOn(one).includes('story=onceupon'))).toEqual([
          true,
          true,
        ]);
      },
      { protocol: 'pbft', people: plainDevices(4) },
    ));
}

test('[T6] no file of what was signed has the name of a removed guest', () =>
  inRoom(
    async (room, [ana, ben, , dan]) => {
      await runCommand(room, dan, 'put RUDE = RUDE');
      expect(await saveTranscript(room, ben)).toContain('"Dan"');
      void room.facilitatorActions.remove(sessionOf(dan).id);
      await expectStore(room, [ana, ben], ['(hidden)=(hidden)']);
      expect(await saveTranscript(room, ben)).not.toMatch(/"Dan"|RUDE/);
    },
    { protocol: 'pbft', people: plainDevices(4) },
  ));
