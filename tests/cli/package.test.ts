import { execSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

test('the command of a package that was made without scripts says how to make a whole one', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'synod-package-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const path of ['package.json', 'src/cli'])
    cpSync(path, join(cwd, path), { recursive: true });
  const tarball = String(execSync('npm pack --ignore-scripts --silent', { cwd })).trim();
  execSync(`tar -xzf ${tarball}`, { cwd });

  const { bin } = JSON.parse(readFileSync('package.json', 'utf8'));
  const command = [join(cwd, 'package', bin.synod), 'start'];
  const { stderr, status } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  expect(stderr).toContain('npm pack --ignore-scripts=false');
  expect(status).toBe(1);
});
