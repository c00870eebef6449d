/** An anonymous file has no room code, key, name or value, whatever the tabs answer. It still shows what was sent. */
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { protocolNames } from '#protocols/registry.ts';
import { replaySavedRun } from '#runtime/replay/replay.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { toJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { gzipText, SaveRunFixture } from './save-run-fixture.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { messagesSentDuring } from '../../ui/cluster/timeline/sent-messages.ts';

const names = ['Marked Ana', 'Marked Ben', 'Marked Eve', 'Marked Ida'];

/** All that people wrote, and all ids, keys, digests and signatures. */
function secretsIn(file: Bytes): Set<string> {
  const text = gunzipSync(file).toString();
  const written = /"(?:key|value|expected|name|room)":("[^"]+")/g;
  return new Set(
    [...text.matchAll(written), ...text.matchAll(/"([0-9a-f]{32,})/g)]
      .map(([, secret = '']) => secret)
      // Zeros stand for a key that was left out.
      .filter((secret) => !/^0+$/.test(secret)),
  );
}

/** The names of the messages that a stage shows, and how many it counts. */
async function messagesIn(file: Bytes) {
  const outcome = await replaySavedRun(file, () => undefined);
  if (!outcome.ok) throw new Error(outcome.error);
  const run = await playSavedRun(file, outcome, () => undefined);
  const flights = run.moments.flatMap(({ picture }) => picture.flights);
  return {
    sent: messagesSentDuring(run),
    names: new Set(flights.map(({ message }) => message.name)),
  };
}

test.each(sampleProtocols(protocolNames))(
  '[T9] an anonymous run of %s shows only what was sent',
  async (name) => {
    const room = new SaveRunFixture(name, names, bySuiteSize({ quick: 200, full: 500 }));
    const whole = (await room.save()).file;
    const { file, missing } = await room.save({ anonymous: true });
    expect(missing).toEqual([]);
    const secrets = secretsIn(whole);
    expect([...secrets]).toEqual(expect.arrayContaining(['"K7PQ2X"', '"Marked Eve"', r(1)]));
    const kept = secretsIn(file);
    expect([...secrets].filter((secret) => kept.has(secret))).toEqual([]);
    expect(gunzipSync(file).toString()).not.toMatch(/K7PQ2X|Marked|beefeee/);
    expect(await messagesIn(file)).toEqual(await messagesIn(whole));
  },
);

test('[T9] a hostile recording cannot put the code or a name into an anonymous file', async () => {
  const room = new SaveRunFixture('raft', names);
  const hex = Buffer.from('K7PQ2X Marked Ben').toString('hex');
  const fields = ['type', 'op', 'timer', 'role', 'reason', 'note', 'from', 'K7PQ2X'];
  const everywhere = Object.fromEntries(fields.map((field) => [field, 'K7PQ2X']));
  const event = {
    ...everywhere,
    message: { ...everywhere, to: [hex, `${hex}/${hex.slice(0, 12)}`] },
  };
  const behaviours = [{ what: 'PQ2', to: null, with: [], when: null }];
  const lines = [
    { ...room.head(2), code: hex.slice(0, 16) },
    { type: 'step', at: 1, event, effects: [event, { type: 'persist', writes: ['K7PQ2X'] }] },
    { type: 'step', at: 1, event: { type: 'start', durable: [['K7PQ2X', 1]] }, effects: [] },
    { type: 'lies', at: 1, behaviours },
    { type: 'disk', at: 1, records: [['K7PQ2X', hex]] },
    { type: 'proof', message: 'K7PQ2X' },
    { type: 'K7PQ2X' },
  ];
  room.answers.set(r(2), await gzipText(lines.map(toJsonLine).join('')));
  const { file, missing } = await room.save({ anonymous: true });
  const text = gunzipSync(file).toString();
  expect(missing).toMatchObject([{ name: 'Marked Eve', why: 'invalid' }]);
  expect(text).toContain('"type":"lies"');
  expect(text).not.toMatch(new RegExp(`PQ2|Marked|${hex.slice(0, 12)}|${r(2)}`));
});
