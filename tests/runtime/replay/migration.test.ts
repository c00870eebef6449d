/** What an old saved run shows in the cases that its fixtures do not have. Each test changes the lines of one. */
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { ownLieId } from '#protocols/shared/checking/behaviour.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { summarizeStoredMessage } from '#runtime/replay/recorded-messages.ts';
import { replaySavedRun } from '#runtime/replay/replay.ts';
import { toJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import type { SavedRunLine } from '#runtime/room/recording/saved-run-format.ts';
import { checksumOfValue } from '#runtime/tab/storage/checksum.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { changeCore, readFixture } from '../../formats/releases.ts';
import { present } from '../../setup/present.ts';
import { messagesSentDuring } from '../../ui/cluster/timeline/sent-messages.ts';

/** Replaces a line in the recording of the member `name`. */
type Change = (line: SavedRunLine, name: string) => SavedRunLine | SavedRunLine[];

async function play(fixture: string, change: Change = (line) => line) {
  const texts = gunzipSync(readFixture(`0.6.0/${fixture}.run.gz`)).toString();
  let name = '';
  const lines = texts
    .trimEnd()
    .split('\n')
    .flatMap((text) => {
      const line = JSON.parse(text) as SavedRunLine;
      if (line.type === 'life') name = line.name;
      return change(line, name);
    });
  const file = new Uint8Array(gzipSync(lines.map(toJsonLine).join('')));
  const replayed = await replaySavedRun(file, () => undefined);
  if (!replayed.ok) throw new Error(replayed.error);
  const run = await playSavedRun(file, replayed, () => undefined);
  const { picture } = present(run.moments.at(-1));
  const sent = messagesSentDuring(run);
  const seat = (wanted: string) => present(picture.seats.find((one) => one.name === wanted));
  return { ...run, picture, sent, seat };
}

test('a busy replica’s store and messages show, although the core has changed and its effects are checksums', async () => {
  const calm = await play('pbft');
  await changeCore('pbft');
  const busy = await play('pbft', (line) =>
    line.type === 'step' ? { ...line, effects: line.effects.map(checksumOfValue) } : line,
  );
  expect(busy.picture.store.entries).toEqual(calm.picture.store.entries);
  expect(busy.sent).toBeGreaterThan(0.9 * calm.sent);
  expect(busy.sent).toBeLessThanOrEqual(calm.sent);
});

test('a message keeps its name and shape if today’s protocol reads a field that it lacks', () => {
  const raft = protocolNamed('raft');
  const summarizeMessage = (message: unknown) => ({
    ...raft.summarizeMessage(message),
    heavy: (message as { added: unknown[] }).added.length > 0,
  });
  const message = { type: 'AppendEntriesResponse', term: 3, success: false };
  expect(summarizeStoredMessage({ ...raft, summarizeMessage }, message)).toMatchObject({
    name: 'AppendEntriesResponse',
    shape: 'refused',
  });
  expect(summarizeStoredMessage(raft, { type: 'Retired' }).name).toBe('Retired');
});

test('an idle replica is not silent, but one whose recording has ended is', async () => {
  let hasStopped = false;
  const { seat, events } = await play('pbft', (line, name) => {
    if (line.type === 'run') return { ...line, savedAt: line.savedAt + 3_600_000 };
    if (line.type === 'life' && name === 'Ben') return [line, { type: 'end', why: 'full' }];
    // Ana stops lying an hour after her last step.
    if (line.type === 'lies' && line.behaviours.length === 0) {
      hasStopped = true;
      return { ...line, at: line.at + 3_600_000 };
    }
    return hasStopped && name === 'Ana' ? [] : line;
  });
  expect(['Ana', 'Ben', 'Cleo'].map((name) => seat(name).stale)).toEqual([false, true, false]);
  expect(seat('Ana').hasLied).toBe(true);
  expect(events.at(-1)?.text).toBe("Ana's replica says it is honest again");
});

test('a written lie shows without running its code, and only its replica’s state is missing', async () => {
  const own = { what: ownLieId, to: null, with: [], when: null, source: '' };
  const { picture, seat } = await play('raft', (line) =>
    line.type === 'lies' ? { ...line, behaviours: [own] } : line,
  );
  expect(seat('Cleo')).toMatchObject({ liar: 'declared', hasLied: true, isUnrecorded: true });
  expect(picture.seats.filter(({ summary }) => summary)).toHaveLength(2);
});

test('a seat without a recording is not recorded, and neither running nor silent', async () => {
  const { seat } = await play('raft', (line, name) => (name === 'Ben' ? [] : line));
  expect(seat('Ben')).toMatchObject({ condition: 'unknown', isUnrecorded: true, stale: false });
});

describe('[T4] a membership', () => {
  const claimedBy = (names: readonly string[]): Change => {
    let voters: readonly string[] = [];
    return (line, name) => {
      if (line.type === 'life') voters = line.genesis.roster.slice(1).map(({ id }) => id);
      if (line.type !== 'step' || !names.includes(name)) return line;
      const note = { note: 'configurationInForce', index: 1, voters, votersOld: [], learners: [] };
      return { ...line, effects: [...line.effects, { type: 'note', note }] };
    };
  };

  test.each([
    ['is ignored if one recording of three has it', ['Ben'], 3],
    ['shows without a core if most recordings have it', ['Ben', 'Cleo'], 2],
  ])('%s', async (_, names, seats) => {
    expect((await play('raft', claimedBy(names))).picture.seats).toHaveLength(seats);
  });

  test('never changes in a protocol that has no such operation', async () => {
    expect((await play('pbft', claimedBy(['Ben', 'Cleo', 'Dan']))).picture.seats).toHaveLength(4);
  });
});
