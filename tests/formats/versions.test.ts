/**
 * Data of another version gets one sentence, and stays as it is. The samples spell out the parts by which a page
 * recognises a version, and have none of the other fields of today.
 */
import { gzipSync } from 'node:zlib';
import * as fakeIndexedDb from 'fake-indexeddb';
import { afterEach, describe, expect, test, vi } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';
import { replay } from '#runtime/replay/replay.ts';
import { checkTranscript } from '#runtime/replay/verify/transcript.ts';
import { scriptFrom } from '#runtime/simulator/scripts/script-check.ts';
import { scriptIn } from '#runtime/simulator/scripts/script-link.ts';
import { SeatRecords } from '#runtime/tab/storage/seat-records.ts';
import { browserStorage } from '#runtime/tab/storage/site-data.ts';
import { formatProblem, formats, type Format } from '#runtime/version/formats.ts';
import { runIn } from '#ui/screens/saved-run/workshop-file.ts';
import { agendaVersion, type Agenda } from '#features/workshop/lessons/agenda.ts';
import {
  agendaInFile,
  agendaInLink,
  agendaLink,
} from '#features/workshop/ui/lessons/agendas/agenda-link.ts';
import {
  dropAgenda,
  keptAgendaProblems,
  keptAgendas,
} from '#features/workshop/ui/lessons/agendas/kept-agendas.ts';
import { codeOf } from '../runtime/budget/scripts.ts';
import { genesis, transcript } from '../runtime/replay/verify/transcripts.ts';
import { present } from '../setup/present.ts';
import { dumpDisk, restoreDisk } from './seat-disk.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  dropAgenda('other');
});

/** Opens a sample with this version, and gives all that a person then reads. */
type OpenSample = (version: number) => Promise<unknown> | unknown;

const runFile = (version: number) =>
  new Uint8Array(gzipSync(`{"type":"run","version":${version},"unknown":1}\n`));

async function playRun(file: Uint8Array<ArrayBuffer>) {
  const outcome = await replay(await runIn(file, () => Promise.resolve()), () => undefined);
  return outcome.ok || outcome.error;
}

function playWorkshop(version: number) {
  const letters = Buffer.from(runFile(version)).toString('base64');
  const page = `<!doctype html><script id="run" type="application/gzip">${letters}</script>`;
  return playRun(new TextEncoder().encode(page));
}

function readPast(version: number | undefined) {
  const read = scriptFrom(JSON.stringify({ world: { past: { version, unknown: 1 } } }));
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
  const opened = await SeatRecords.open({ ...browserThread, indexedDB: () => factory }, id);
  expect(await dumpDisk(factory, id)).toEqual(disk);
  return opened.ok || opened.error;
}

const agendaOf = (version: number) => ({ version, items: [{ type: 'unknown' }] });

function listAgendas(version: number) {
  const note = JSON.stringify({ agenda: agendaOf(version) });
  browserStorage.set('synod-agenda/other', note);
  expect(keptAgendas().map(({ id }) => id)).not.toContain('other');
  const problems = keptAgendaProblems();
  expect(browserStorage.get('synod-agenda/other')).toBe(note);
  return problems.join();
}

const agenda: Format = { name: 'agenda', version: agendaVersion };

const samples: [title: string, format: Format, open: OpenSample][] = [
  ['the disk of a seat', formats.seatDisk, openSeat],
  ['a saved run', formats.savedRun, (version) => playRun(runFile(version))],
  ['the file of a workshop', formats.savedRun, playWorkshop],
  ['a script that continues a saved run', formats.savedRun, readPast],
  ['a transcript', formats.transcript, verifyHead],
  [
    'a transcript, by the version of its protocol',
    { ...formats.transcript, version: genesis.protocolVersion },
    (protocolVersion) => verify(transcript({ of: { ...genesis, protocolVersion } })),
  ],
  [
    'the link of a script',
    formats.scriptLink,
    (version) => scriptIn(`${version}.1`, codeOf({ unknown: 1 })),
  ],
  [
    'the link of an agenda',
    agenda,
    (version) => agendaInLink(present(agendaLink(agendaOf(version) as unknown as Agenda))),
  ],
  [
    'the file of an agenda',
    agenda,
    (version) => agendaInFile(new Blob([JSON.stringify(agendaOf(version))])),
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

describe.each(samples)('%s', (_title, { name, version }, open) => {
  test.each([
    ['an older', version - 1],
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
  expect(Object.values(formats).filter((format) => !sampled.includes(format))).toEqual([]);
});

test('data from before its format had a version counts as older', () => {
  expect(verifyHead(undefined)).toContain('older version');
  expect(readPast(undefined)).toContain('older version');
});

test.each([null, '1', {}, NaN])('%j is no version', (found) => {
  expect(formatProblem(formats.savedRun, found)).toBeNull();
});
