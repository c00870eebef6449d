/** The commands and the page read a file in the same way, however it was saved. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { readHandedInFile } from '#cli/judging/handed-in-file.ts';
import { readDataFile, withFile } from '#cli/read-file.ts';
import { runReplayCommand } from '#cli/replay.ts';
import { readScriptFile } from '#cli/simulation/script-file.ts';
import { runVerifyCommand } from '#cli/verify.ts';
import { readSourceFile } from '#features/own-code/ui/editor/file-io.ts';
import { readAgendaFile } from '#features/workshop/ui/lessons/agendas/agenda-link.ts';
import { chunkBytes, openBlob } from '#runtime/budget/input-file.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { readRunFile } from '#runtime/replay/run-file.ts';
import { embeddedRunHtml } from '#runtime/replay/workshop-file.ts';
import { readGzipLines } from '#runtime/room/recording/gzip-lines.ts';
import { FileTextDecoder } from '#signaling/file-text.ts';
import { RunFile } from '#ui/screens/saved-run/replay-file.ts';
import { readFixture } from '../formats/releases.ts';
import { savedForms } from '../setup/saved-forms.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-forms-'));
afterAll(() => rmSync(folder, { recursive: true }));

function fileWith(content: string | Uint8Array): string {
  const path = join(folder, 'file');
  writeFileSync(path, content);
  return path;
}

/** The exit status and the output of a command. */
async function resultOf(command: () => Promise<number>) {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  log.mockClear();
  return { status: await command(), lines: log.mock.calls.flat() };
}

const verify = (content: string | Uint8Array) =>
  resultOf(() => runVerifyCommand(fileWith(content), 60));

async function linesOfRun(content: string | Uint8Array<ArrayBuffer>): Promise<string[]> {
  const run = await readRunFile(await openBlob(new Blob([content])));
  return [...readGzipLines(run)].flatMap(({ lines }) => lines);
}

const source = '// Übung 🙂\nlet term = 0;\n';
const agenda = JSON.stringify({ version: 1, title: 'Übung: café', items: [] }, null, 2);
const scriptPath = 'tests/formats/0.6.0-scripts/raft-bug.script';
const script = readFileSync(scriptPath, 'utf8');
const transcript = `${readFixture('0.6.0/pbft.ndjson').toString().split('\n', 3).join('\n')}\n`;
const packedRun = readFixture('record-5/raft.run.gz');
const run = gunzipSync(packedRun).toString();
const workshop = `<!doctype html>\n<p>Café</p>\n${embeddedRunHtml(packedRun)}`;
const runLines = run.trimEnd().split('\n');

describe.each(savedForms)('in %s', (_, save) => {
  test('the editor and the judge get the same source, up to the same limit', async () => {
    const longest = '\n'.repeat(inputBudgets.sourceFile.bytesMax);
    for (const text of [source, longest]) {
      expect(await readSourceFile(new Blob([save(text)]))).toBe(text);
      expect(await readHandedInFile(fileWith(save(text)), '.')).toBe(text);
    }
    const tooLong = save(`${longest};`);
    await expect(readSourceFile(new Blob([tooLong]))).rejects.toThrow('larger than 256 KiB.');
    await expect(readHandedInFile(fileWith(tooLong), '.')).rejects.toThrow('larger than 256 KiB.');
  });

  test('an agenda and a script open', async () => {
    expect(await readAgendaFile(new Blob([save(agenda)]))).toEqual(JSON.parse(agenda));
    expect(await readScriptFile(fileWith(save(script)))).toEqual(await readScriptFile(scriptPath));
  });

  test('a transcript gets the same report, also compressed', async () => {
    const plain = await verify(transcript);
    expect(plain.lines.at(-1)).toBe('every line is valid');
    expect(await verify(save(transcript))).toEqual(plain);
    expect(await verify(gzipSync(save(transcript)))).toEqual(plain);
  });

  test('a saved run has the same lines: unpacked, packed again, and in a workshop’s file', async () => {
    for (const content of [save(run), gzipSync(save(run)), save(workshop)])
      expect(await linesOfRun(content)).toEqual(runLines);
    const opened = await RunFile.open(new Blob([save(run)]), new AbortController().signal);
    expect(opened.hasChronicle).toBe(true);
  });

  test('a chunk may end after any byte', () => {
    const decoder = new FileTextDecoder('The file', 'refuse');
    const pieces = [...save(source)].map((byte) =>
      decoder.decode(Uint8Array.of(byte), { stream: true }),
    );
    expect(pieces.join('') + decoder.decode()).toBe(source);
  });
});

test('replay plays a workshop’s file', { timeout: 60_000 }, async () => {
  const path = fileWith(`<html>${embeddedRunHtml(readFixture('0.5.0/raft.run.gz'))}`);
  const { lines } = await resultOf(() => runReplayCommand(path));
  expect(lines[0]).toMatch(/\d+ steps/);
});

test('a run survives what an editor does to its line ends', async () => {
  expect(await linesOfRun(run.trimEnd())).toEqual(runLines);
  expect(await linesOfRun(`\n${run} \n\n`)).toEqual(runLines);
  const wrapped = workshop.replaceAll(/[\w+/]{75}/g, '$&\n');
  // The end of the first chunk falls into the tag, and then into the base64.
  for (const before of [40, 1_001]) {
    const padded = `<p>${' '.repeat(chunkBytes - before)}${wrapped}`;
    expect(await linesOfRun(padded)).toEqual(runLines);
  }
});

test.each([
  ['without a run', `<html>${embeddedRunHtml(null)}`],
  ['that is cut off', workshop.slice(0, 1_000)],
  ['with a wrong letter', workshop.replace('H4sI', 'H4s!')],
])('a workshop’s file %s is refused', async (_, page) => {
  await expect(linesOfRun(page)).rejects.toThrow('This page contains no saved run');
});

test('Windows-1252 is refused in data, and allowed in a student’s comment', async () => {
  const narrow = (text: string) => Buffer.from(text, 'latin1');
  const sentence = /has bytes that are not valid UTF-8.*Save it as UTF-8\.$/;
  await expect(readAgendaFile(new Blob([narrow(agenda)]))).rejects.toThrow(sentence);
  await expect(readScriptFile(fileWith(narrow(agenda)))).rejects.toThrow(sentence);
  await expect(verify(narrow(agenda))).rejects.toThrow(sentence);
  await expect(linesOfRun(narrow(agenda))).rejects.toThrow(sentence);
  await expect(linesOfRun(gzipSync(narrow(agenda)))).rejects.toThrow(sentence);
  expect(await linesOfRun(narrow(workshop))).toEqual(runLines);
  expect(await readHandedInFile(fileWith(narrow('// Übung\n1;')), '.')).toBe('// \uFFFDbung\n1;');
});

test('UTF-16 without a byte order mark is not judged, and gets a sentence', async () => {
  const path = fileWith(Buffer.from(source, 'utf16le'));
  await expect(readHandedInFile(path, '.')).rejects.toThrow('UTF-16 without a byte order mark');
});

test('[T9] a file past its limit is refused after its first chunk', async () => {
  const path = fileWith('');
  const rest = { [Symbol.asyncIterator]: () => expect.unreachable() };
  const size = inputBudgets.run.bytesMax + 4;
  for (const head of [Buffer.from('{'), Buffer.from('<'), gzipSync('')]) {
    const read = withFile(path, (file) => readRunFile({ ...file, head, size, rest }));
    await expect(read).rejects.toThrow(`${path} is larger than 1,088 MiB.`);
  }
});

test('[T9] a compressed file may not unpack past the limit, and may be damaged', async () => {
  const packed = gzipSync(' '.repeat(2_000_000));
  await expect(readDataFile(fileWith(packed), 2 ** 20)).rejects.toThrow('larger than 1 MiB.');
  await expect(readDataFile(fileWith(packed.subarray(0, 99)), 2 ** 20)).rejects.toThrow(
    'cannot be read: unexpected end of file',
  );
});

if (process.platform !== 'win32') {
  test('a pipe works like a file, and has the same limit', async () => {
    const pipe = join(folder, 'pipe');
    execFileSync('mkfifo', [pipe]);
    const through = async (text: string) =>
      (
        await Promise.all([
          readDataFile(pipe, 2 ** 19),
          writeFile(pipe, `\uFEFF${text}`, 'utf16le'),
        ])
      )[0];
    const longest = 'a'.repeat(2 ** 19);
    expect(await through(longest)).toBe(longest);
    await expect(through(`${longest}a`)).rejects.toThrow('larger than 512 KiB.');
  });
}
