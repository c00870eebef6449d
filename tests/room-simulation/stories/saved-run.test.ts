/** A room saves the recordings of its replicas in one file, which plays again. */
import { gzipSync } from 'node:zlib';
import { bytesToHex } from '@noble/hashes/utils.js';
import { render } from 'svelte/server';
import { expect, test, vi } from 'vitest';
import type { ProtocolName } from '#protocols/registry.ts';
import { describeMissingRecording } from '#runtime/room/recording/saved-run-format.ts';
import { toJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import SaveRun from '#ui/screens/saved-run/SaveRun.svelte';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { sendPut } from '../simulated-room.ts';
import { countArrowsAgainst } from './helpers/arrows.ts';
import { startLying, performAction, press, writeKey } from './helpers/actions.ts';
import { replayFile, replaySummaryOf, saveRun, gunzipText } from './helpers/saved-run.ts';
import { storeKeysOn, seatOn, sessionOf, viewOf } from './helpers/screen.ts';
import { expectOnScreens, inRoom, plainDevices } from './helpers/story.ts';

test('a run with a crash, a cut and a lie is saved without a secret key, and every step is equal when it plays again', () =>
  inRoom(
    async (room, [ana, ben, cleo, dan]) => {
      await writeKey(room, ana, 'before');
      await press(room, dan, 'Crash');
      await expectOnScreens(room, [ana], (one) => seatOn(one, dan)?.condition, 'crashed');
      await writeKey(room, ana, 'during');
      await press(room, dan, 'Restart');
      await expectOnScreens(room, [dan], storeKeysOn, ['before', 'during']);
      const peer = sessionOf(ben).id;
      performAction(cleo, { type: 'setLink', fault: { peer, cut: 'both' } });
      await startLying(room, ben, { what: 'G9' });
      await writeKey(room, cleo, 'lie', 15_000);
      performAction(cleo, { type: 'healLinks' });
      await writeKey(room, ana, 'end', 15_000);
      await expectOnScreens(room, [ana, cleo, dan], storeKeysOn, [
        'before',
        'during',
        'end',
        'lie',
      ]);

      const { file, missing } = await saveRun(room, ana);
      const text = gunzipText(file);
      const secrets = room.people.map((one) => sessionOf(one).seat.identity.secretKey);
      expect(secrets.map(({ length }) => length)).toEqual([32, 32, 32, 32]);
      expect(secrets.map(bytesToHex).filter((secret) => text.includes(secret))).toEqual([]);
      expect(missing).toEqual([]);
      expect(text).toContain('"type":"lies"');
      const { title, incarnations } = await replaySummaryOf(file);
      expect(title).toMatch(/steps of 5 recordings: every effect and every write is equal/);
      expect(incarnations.map(({ title }) => title)).toContain('Dan, start 2: PBFT, epoch 1');
    },
    { protocol: 'pbft', people: plainDevices(4) },
  ));

test.each(bySuiteSize<ProtocolName[]>({ quick: ['raft'], full: ['raft', 'pbft', 'hotstuff'] }))(
  'when all write at once in %s, the arrows of Steps are right in a tab and in the saved run',
  (protocol) =>
    inRoom(
      async (room, [ana, ben]) => {
        for (const key of ['a', 'b', 'c']) {
          for (const person of room.people) sendPut(person, key);
          await room.pass(1_000);
        }
        const { file } = await saveRun(room, ana);
        const { moments } = await playSavedRun(file, await replayFile(file), () => undefined);
        const live = countArrowsAgainst(gunzipText(file), present(viewOf(ben).steps));
        const saved = countArrowsAgainst(gunzipText(file), moments.at(-1).picture.steps);
        expect([live.wrong, live.missing, saved.wrong, saved.missing]).toEqual([0, 0, 0, 0]);
        expect(live.right).toBeGreaterThan(20);
        expect(saved.right).toBeGreaterThanOrEqual(live.right);
      },
      { protocol, people: plainDevices(4) },
    ),
);

test('[T4] a guest saves only their own recording, and the screen says so', () =>
  inRoom(
    async (room, [ana, ben]) => {
      await writeKey(room, ana, 'lunch');
      const { incarnations } = await replayFile((await saveRun(room, ben)).file);
      expect(incarnations.map(({ head }) => head.name)).toEqual(['Ben']);
      const isWarned = [ana, ben].map((one) => {
        const { recorded, facilitator } = viewOf(one).header;
        const props = { recorded, isFacilitator: facilitator, onSave: async () => [] };
        return render(SaveRun, { props }).body.includes('You save only your own replica’s');
      });
      expect(isWarned).toEqual([false, true]);
    },
    { people: plainDevices(2) },
  ));

test('[T4] a false answer to Save this run counts against its sender', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await writeKey(room, ana, 'lunch');
    const headOf = async (saver: typeof ana) =>
      present((await replayFile((await saveRun(room, saver)).file)).incarnations[0]).head;
    // Cleo answers with her true head, and then speaks for Ben.
    const bytes = new Uint8Array(
      gzipSync(toJsonLine(await headOf(cleo)) + toJsonLine(await headOf(ben))),
    );
    const answer = { first: 0, total: bytes.length, bytes };
    vi.spyOn(sessionOf(cleo).recordings.incarnations, 'read').mockResolvedValue(answer);

    const { file, missing } = await saveRun(room, ana);
    expect(missing.map(describeMissingRecording)).toEqual([
      expect.stringContaining('The recording of Cleo is missing or incomplete'),
    ]);
    const { incarnations } = await replaySummaryOf(file);
    expect(incarnations.filter(({ title }) => title.startsWith('Ben'))).toMatchObject([
      { state: 'equal', result: expect.stringContaining('all equal') },
    ]);
  }));

test('a run that leaves out names has no code, name, key, value, id or public key', () =>
  inRoom(
    async (room, [ana]) => {
      performAction(ana, { type: 'send', command: { op: 'put', key: 'lunch', value: 'soup' } });
      await expectOnScreens(room, room.people, storeKeysOn, ['lunch']);
      const { roster } = present(sessionOf(ana).run).genesis;
      const ofMembers = roster.flatMap(({ id, publicKey }) => [
        id,
        publicKey,
        sessionOf(ana).nameOf(id),
      ]);
      const secrets = [viewOf(ana).header.code, 'lunch', 'soup', ...ofMembers];
      const secretsIn = async (anonymous: boolean) => {
        const text = gunzipText((await saveRun(room, ana, { anonymous })).file);
        return secrets.filter((secret) => text.includes(secret));
      };
      expect(await secretsIn(false)).toEqual(secrets);
      expect(await secretsIn(true)).toEqual([]);
    },
    { protocol: 'multipaxos' },
  ));
