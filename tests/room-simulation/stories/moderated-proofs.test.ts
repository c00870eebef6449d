/** Signatures cover keys and no names, so a proof survives moderation. */
import { describe, expect, test } from 'vitest';
import type { ProtocolName } from '#protocols/registry.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { startFirstLie } from '../fuzzer/first-lie-check.ts';
import { sendCommand, startNextEpoch, storeValue } from './helpers/actions.ts';
import { closeDesk, openDesk, sendEdit, stopAt, waitForRow } from './helpers/desk.ts';
import { saveTranscript, verifyTranscript } from './helpers/evidence.ts';
import { gunzipText, replayFile, saveRun } from './helpers/saved-run.ts';
import { convictedNamesOn, seatOn, sessionOf, viewOf } from './helpers/screen.ts';
import { expectOnScreens, inOrderedRoom, inRoom, plainDevices } from './helpers/story.ts';

const words = ['gnocchi', 'falafel'];
const namesIn = (some) => some.map(({ name }) => name);
const picturesOf = async (file) =>
  (await playSavedRun(file, null, () => undefined)).moments.map(({ picture }) => picture);

/** `text` in plain, in hex, and in base64 at each of the three alignments. */
function encodingsOf(text) {
  const base64 = (shift) => Buffer.from(' '.repeat(shift) + text).toString('base64');
  const aligned = [base64(0).slice(0, 8), base64(1).slice(2, 10), base64(2).slice(3, 11)];
  return [text, Buffer.from(text).toString('hex'), ...aligned];
}

async function tellTwoWords(room, liar, victim, told = words) {
  startFirstLie(liar, { victims: [seatOn(liar, victim).index], accomplices: [], words: told });
  await expectOnScreens(room, room.people, convictedNamesOn, [liar.name]);
  await room.pass(2_000);
}

/** Both files convict `liar` under the name of a removed guest, and have neither the name nor the words. */
async function expectConvictedAfterRemoval(room, liar) {
  const { founder } = room;
  void room.facilitatorActions.remove(sessionOf(liar).id);
  await room.pass(3_000);
  const guest = room.people.findLast((one) => one !== liar);
  const secrets = [liar.name, ...words.flatMap(encodingsOf)];
  guest.tab.reload();
  await room.pass(6_000);
  for (const saver of [founder, guest]) {
    const { file, gaps } = await saveRun(room, saver);
    const texts = gunzipText(file) + (await saveTranscript(room, saver));
    const { convictions } = await verifyTranscript(room, saver);
    expect(secrets.filter((secret) => texts.includes(secret))).toEqual([]);
    expect(new Set(namesIn((await picturesOf(file)).at(-1).convictions))).toEqual(
      new Set(['Removed guest']),
    );
    expect(convictions).toContainEqual(expect.stringMatching(/^E\d+: Removed guest$/));
    expect(gaps.join()).not.toContain('Proofs');
  }
}

describe('a removed liar stays convicted, without name and words', () => {
  const protocols = bySuiteSize<ProtocolName[]>({
    quick: ['pbft'],
    full: ['pbft', 'hotstuff', 'jolteon', 'basichotstuff', 'tendermint', 'honeybadger'],
  });

  test.each(protocols)('after two words in %s', (protocol) =>
    inOrderedRoom({ protocol }, async (room, [, ben, cleo]) => {
      await tellTwoWords(room, cleo, ben);
      await expectConvictedAfterRemoval(room, cleo);
    }),
  );

  const edits = [
    { protocol: 'pbft', kind: 'PRE-PREPARE', path: ['batch', 0] },
    { protocol: 'hotstuff', kind: 'PROPOSAL', path: ['block', 'batch', 0] },
  ].flatMap((edit) => ['own', 'another'].map((write) => ({ ...edit, write })));

  test.each(bySuiteSize({ quick: edits.slice(0, 1), full: edits }))(
    'after an edit of $write write at the desk in $protocol',
    ({ protocol, kind, path, write }) =>
      inOrderedRoom({ protocol }, async (room, [ana, ben, cleo, dan]) => {
        const seats = [ben, cleo, ana, dan].map((one) => sessionOf(one).id);
        const plan = { protocol, seats, switches: [], state: 'empty', bug: null } as const;
        void room.facilitatorActions.changeCluster(plan);
        void room.facilitatorActions.allowClockStops(true);
        void room.facilitatorActions.keepWriting(false);
        const heard = (one) => [viewOf(one).header.epoch, viewOf(one).header.alive];
        await expectOnScreens(room, room.people, heard, [2, 4]);
        const liar = ben;
        await openDesk(room, liar);
        await stopAt(room, liar, 'out', kind);
        if (write === 'own') sendCommand(liar, `put lunch = ${words[0]}`);
        else sendCommand(ana, 'put lunch = soup');
        const { id } = await waitForRow(room, liar, { kind, state: 'held' });
        // Under HotStuff, the last peer has made the parent block. A replica that lacks a block would ignore the edit.
        const [victim, ...original] = viewOf(liar).desk.peers.toReversed();
        const changes = [{ type: 'word', path, value: words[1] }] as const;
        await sendEdit(room, liar, { id, changes, original, edited: [victim] });
        await room.pass(1_000);
        closeDesk(liar);
        await expectOnScreens(room, room.people, convictedNamesOn, [liar.name]);
        await expectConvictedAfterRemoval(room, liar);
      }),
  );

  test('also if the words are parts of the proof', () =>
    inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo]) => {
      await tellTwoWords(room, cleo, ben, ['E1', 'E2']);
      void room.facilitatorActions.remove(sessionOf(cleo).id);
      await room.pass(3_000);
      const { convictions } = (await picturesOf((await saveRun(room, ana)).file)).at(-1);
      expect(namesIn(convictions)).toContain('Removed guest');
    }));
});

test('new names cost no proof and no recording', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo, dan]) => {
    await tellTwoWords(room, cleo, ben);
    void room.facilitatorActions.rename(sessionOf(cleo).id, 'Otter');
    void room.facilitatorActions.rename(sessionOf(dan).id, 'Zoe');
    await room.pass(2_000);
    const { file, missing } = await saveRun(room, ana);
    const { incarnations } = await replayFile(file);
    expect(gunzipText(file) + (await saveTranscript(room, ana))).not.toMatch(/Cleo|"Dan/);
    expect(missing).toEqual([]);
    expect(incarnations.map(({ head, isReproduced }) => [head.name, isReproduced]).sort()).toEqual(
      ['Ana', 'Ben', 'Otter', 'Zoe'].map((name) => [name, true]),
    );
    expect(namesIn((await picturesOf(file)).at(-1).convictions)).toContain('Otter');
    expect((await verifyTranscript(room, ana)).convictions.join()).toContain('Otter');
  }));

test.each(
  bySuiteSize<ProtocolName[]>({
    quick: ['raft'],
    full: ['raft', 'multipaxos', 'vr', 'pbft', 'hotstuff', 'tendermint', 'honeybadger'],
  }),
)('in %s, removing a seat that typed nothing costs only its own recording', (protocol) =>
  inOrderedRoom({ protocol }, async (room, [ana, ...guests]) => {
    const seats = [...guests, ana].map((one) => sessionOf(one).id);
    void room.facilitatorActions.changeCluster({
      protocol,
      seats,
      switches: [],
      state: 'empty',
      bug: null,
    });
    await expectOnScreens(room, room.people, (one) => viewOf(one).header.epoch, 2);
    await storeValue(room, ana, 'lunch', 'soup');
    await room.pass(3_000);
    const gone = guests.find((one) => seatOn(ana, one).summary.role === 'leader') ?? guests[0];
    void room.facilitatorActions.remove(sessionOf(gone).id);
    await room.pass(3_000);
    for (const isReloaded of [false, true]) {
      if (isReloaded) ana.tab.reload();
      await room.pass(6_000);
      const { file, missing } = await saveRun(room, ana);
      expect(missing.filter(({ why }) => why === 'hidden')).toEqual([]);
      expect(gunzipText(file)).not.toContain(gone.name);
    }
  }),
);

test('a seat that has left keeps its name: for a latecomer, after a reload, and in an earlier epoch of a file', () =>
  inRoom(
    async (room, [, ben, , dan]) => {
      const { id } = sessionOf(dan);
      dan.tab.close();
      await room.pass(3_000);
      const late = room.invite();
      ben.tab.reload();
      const seatedOn = ({ view }) => view && namesIn(view.seats).sort();
      await expectOnScreens(room, [ben, late], seatedOn, ['Ana', 'Ben', 'Cleo', 'Dan']);

      await startNextEpoch(room);
      ben.tab.reload();
      await room.pass(6_000);
      const firstNames = async () =>
        namesIn((await picturesOf((await saveRun(room, ben)).file))[0].seats).sort();
      expect(await firstNames()).toEqual(['Ana', 'Ben', 'Cleo', 'Dan']);
      void room.facilitatorActions.removeAll([id]);
      await room.pass(2_000);
      expect(await firstNames()).toEqual(['Ana', 'Ben', 'Cleo', 'Removed guest']);
    },
    { people: plainDevices(4) },
  ));
