/** A page has the protocols' outlines without their cores, and a replica's worker has no protocol until it loads one. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadProtocol } from '#protocols/load.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { importsReachableFrom } from '../setup/reachable-imports.ts';

const matching = (paths: readonly string[], pattern: RegExp): string[] =>
  paths.filter((path) => pattern.test(path));
const folders = [...new Set(protocolNames.map((name) => protocolNamed(name).folder))];
const coreOf = (folder: string): string[] =>
  importsReachableFrom(`protocols/${folder}/protocol.ts`, 'at once');
const inProtocol = /^protocols\/(?!shared\/)\w+\//;

test.each(protocolNames)('%s loads with its core, and is what its outline says', async (name) => {
  const outline = protocolNamed(name);
  expect(await loadProtocol(outline)).toMatchObject({ ...outline, create: expect.any(Function) });
});

test('a protocol in the wrong folder gets a clear error', async () => {
  await expect(loadProtocol({ name: 'raft', folder: 'zab' })).rejects.toThrow(
    'zab/protocol.ts does not export the protocol raft.',
  );
});

test("a member's page has no file with the handlers of a protocol", () => {
  const page = importsReachableFrom('src/lib/app/room/member-bundle.ts', 'at once');
  const hasHandlers = (path: string): boolean =>
    /^export function on[A-Z]/m.test(readFileSync(path, 'utf8'));
  expect(matching(coreOf('raft'), inProtocol).filter(hasHandlers)).not.toEqual([]);
  expect(page).toContain('protocols/raft/outline.ts');
  expect(matching(page, inProtocol).filter(hasHandlers)).toEqual([]);
});

test.each(['replica', 'client'])(
  "the %s's worker starts without protocols, BLS and libsodium",
  (kind) => {
    const worker = importsReachableFrom(`src/lib/runtime/tab/${kind}/${kind}.worker.ts`, 'at once');
    expect(worker).toContain('protocols/shared/contract/limits.ts');
    expect([
      ...matching(worker, inProtocol),
      ...matching(worker, /registry|bls|libsodium/),
    ]).toEqual([]);
  },
);

test('a replica that signs, or lies, loads neither the registry nor BLS for that', () => {
  const loaded = ['replica-signing', 'make-liar'].flatMap((name) =>
    importsReachableFrom(`src/lib/runtime/tab/replica/${name}.ts`, 'at once'),
  );
  expect(matching(loaded, /registry|bls/)).toEqual([]);
});

test.each(folders.filter((folder) => folder !== 'small'))(
  'the core in %s imports no other protocol',
  (folder) => {
    const others = matching(coreOf(folder), inProtocol).filter(
      (path) => !path.includes(`/${folder}/`),
    );
    expect(others).toEqual([]);
  },
);
