/** The last stage of the Dockerfile, imitated in a folder: it copies only a part of the sources and packages. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { projectRoot } from '#cli/setup/files.mjs';
import { nonEmpty, present } from '../setup/present.ts';
import { importsReachableFrom } from '../setup/reachable-imports.ts';

const image = mkdtempSync(join(tmpdir(), 'synod-image-'));
afterAll(() => rmSync(image, { recursive: true }));

const stages = readFileSync(join(projectRoot, 'Dockerfile'), 'utf8').split(/^FROM /m);
const lastStage = present(stages.at(-1));
const entryPoint = present(/^ENTRYPOINT (.+)$/m.exec(lastStage)?.[1]);
const [, ...args] = JSON.parse(entryPoint) as string[];

test('the image installs exactly the packages that the server imports, also those that it loads on demand', () => {
  const imported = args
    .filter((arg) => !arg.startsWith('--'))
    .flatMap((entry) => importsReachableFrom(entry))
    .filter((specifier) => !specifier.startsWith('node:') && !specifier.endsWith('.ts'))
    .map((specifier) => /^(@[^/]+\/)?[^/]+/.exec(specifier)?.[0]);
  const installed = present(/^ARG SERVER_PACKAGES="(.+)"$/m.exec(lastStage)?.[1]).split(' ');
  expect(new Set(installed)).toEqual(new Set(imported));
});

test('the files that the image copies are enough to load the server', () => {
  // Each file keeps its path. `COPY --from` takes the built page, which the server does not import.
  const copies = [...lastStage.matchAll(/^COPY (?!--from)(.+) \S+$/gm)];
  for (const path of nonEmpty(copies).flatMap(([, sources]) => present(sources).split(' '))) {
    cpSync(join(projectRoot, path), join(image, path), { recursive: true });
  }
  symlinkSync(join(projectRoot, 'node_modules'), join(image, 'node_modules'), 'junction');

  const help = execFileSync(process.execPath, [...args, '--help'], {
    cwd: image,
    encoding: 'utf8',
  });
  expect(help).toContain('--port');
});
