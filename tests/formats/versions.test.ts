/**
 * Data of another version gets one sentence, and stays as it is. The samples spell out the parts by which a page
 * recognises a version, and have none of the other fields of today.
 */
import { gzipSync } from 'node:zlib';
import * as fakeIndexedDb from 'fake-indexeddb';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { pastVersion } from '#protocols/shared/checking/schedule.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { replaySavedRun } from '#runtime/replay/replay.ts';
import { checkTranscript } from '#runtime/replay/verify/transcript.ts';
import { parseScript } from '#runtime/simulator/scripts/script-check.ts';
import { parseScriptLink } from '#runtime/simulator/scripts/script-link.ts';
import { SeatRecords } from '#runtime/tab/storage/seat-records.ts';
import { browserStorage } from '#runtime/platform/site-data.ts';
import {
  formatVersionProblem,
  storedFormats,
  type StoredFormat,
} from '#runtime/version/formats.ts';
import { openBlob } from '#runtime/budget/input-file.ts';
import { readRunFile } from '#runtime/replay/run-file.ts';
import { agendaVersion, type Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import {
  readAgendaFile,
  parseAgendaLink,
  agendaLink,
} from '#features/workshop/ui/lessons/agendas/agenda-link.ts';
import {
  deleteAgenda,
  storedAgendaProblems,
  storedAgendas,
} from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';
import { linkPayloadOf } from '../runtime/budget/hostile-scripts.ts';
import { present } from '../setup/present.ts';
import { dumpDisk, restoreDisk } from './seat-disk.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  deleteAgenda('other');
});

/** Opens a sample with this version, and gives all that a person then reads. */
type OpenSample = (version: number) => Promise<unknown> | unknown;

const runFile = (version: number) =>
  new Uint8Array(gzipSync(`{"type":"run","version":${version},"unknown":1}\n`));

async function playRun(file: Uint8Array<ArrayBuffer>) {
  const outcome = await replaySavedRun(
    await readRunFile(await openBlob(new Blob([file]))),
    () => undefined,
  );
  return outcome.ok || outcome.error;
}

function playWorkshop(version: number) {
  const payload = Buffer.from(runFile(version)).toString('base64');
  const page = `<!doctype html><script id="run" type="application/gzip">${payload}</script>`;
  return playRun(new TextEncoder().encode(page));
}

function readPast(version: number | undefined) {
  const read = parseScript(JSON.stringify({ world: { past: { version, unknown: 1 } } }));
  return read.ok || read.error.replace('it continues a saved run. ', '');
}

const verify = (lines: string[]) =>
  checkTranscript(lines)
    .problems.map(({ reason }) => reason)
    .join();

const verifyHead = (version: number | undefined) =>
  verify([JSON.stringify({ type: 'genesis', version, unknown: 1 }), '{"type":"unknown"}']);

async function openSeat(version: number) {
  // The package `idb` finds IndexedDB's classes by their global names.
  for (const [name, value] of Object.entries(fakeIndexedDb)) {
    if (name.startsWith('IDB')) vi.stubGlobal(name, value);
  }
  const factory = new fakeIndexedDb.IDBFactory();
  const id = 'a'.repeat(32) as MemberId;
  const disk = { version, stores: { unknown: [['key', 'value']] } } as const;
  (await restoreDisk(factory, id, disk)).close();
  const opened = await SeatRecords.open({ ...browserThreadPlatform, indexedDB: () => factory }, id);
  expect(await dumpDisk(factory, id)).toEqual(disk);
  return opened.ok || opened.error;
}

const agendaOf = (version: number) => ({ version, items: [{ type: 'unknown' }] });

function listAgendas(version: number) {
  const note = JSON.stringify({ agenda: agendaOf(version) });
  browserStorage.set('synod-agenda/other', note);
  expect(storedAgendas().map(({ id }) => id)).not.toContain('other');
  const problems = storedAgendaProblems();
  expect(browserStorage.get('synod-agenda/other')).toBe(note);
  return problems.join();
}

const agenda: StoredFormat = { name: 'agenda', version: agendaVersion };

const samples: [title: string, format: StoredFormat, open: OpenSample][] = [
  ['the disk of a seat', storedFormats.seatDisk, openSeat],
  ['a saved run', storedFormats.savedRun, (version) => playRun(runFile(version))],
  ['the file of a workshop', storedFormats.savedRun, playWorkshop],
  ['a script that continues a saved run', { name: 'script', version: pastVersion }, readPast],
  ['a transcript', storedFormats.transcript, verifyHead],
  [
    'the link of a script',
    storedFormats.scriptLink,
    (version) => parseScriptLink(`${version}.1`, linkPayloadOf({ unknown: 1 })),
  ],
  [
    'the link of an agenda',
    agenda,
    (version) => parseAgendaLink(present(agendaLink(agendaOf(version) as unknown as Agenda))),
  ],
  [
    'the file of an agenda',
    agenda,
    (version) => readAgendaFile(new Blob([JSON.stringify(agendaOf(version))])),
  ],
  ['a kept agenda', agenda, listAgendas],
];

async function textOf(open: OpenSample, version: number): Promise<unknown> {
  try {
    return await open(version);
  } catch (error) {
    return (error as Error).message;
  }
}

describe.each(samples)('%s', (_title, { name, version, oldest = version }, open) => {
  test.each([
    ['an older', oldest - 1],
    ['a newer', version + 1],
  ])('of %s version gets one sentence', async (which, other) => {
    const sentence = new RegExp(`^This ${name} is from ${which} version of Synod, so [^.]+\\.$`);
    expect(await textOf(open, other)).toMatch(sentence);
  });

  test('of this version is not blamed on its version, even if it is damaged', async () => {
    expect(String(await textOf(open, version))).not.toMatch(/older|newer/);
  });
});

test('every format has a sample', () => {
  const sampled = samples.map(([, format]) => format);
  expect(Object.values(storedFormats).filter((format) => !sampled.includes(format))).toEqual([]);
});

test('data without a version is damaged, and not older', () => {
  expect(verifyHead(undefined)).toMatch(/^not a genesis/);
  expect(readPast(undefined)).toMatch(/is missing/);
});

test.each([undefined, null, '1', {}, NaN])('%j is no version', (found) => {
  expect(formatVersionProblem(storedFormats.savedRun, found)).toBeNull();
});
