/** The table of layers, and the lint rule that applies it. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { specifierProblem } from './import-rules.mjs';
import { packageProgram } from './programs.mjs';

test.each([
  ['protocols/raft/replica.ts', '#protocols/pbft/rules.ts'],
  ['protocols/raft/replica.ts', '#runtime/host/host.ts'],
  ['protocols/raft/replica.ts', 'idb'],
  ['protocols/shared/kit/x.ts', '#protocols/raft/messages.ts'],
  ['protocols/shared/kit/x.ts', '#protocols/registry.ts'],
  ['signaling/rules/room.ts', 'express'],
  ['signaling/hub.ts', 'node:http'],
  ['signaling/hub.ts', './hosting/metrics.ts'],
  ['signaling/hub.ts', './limits/budgets.ts'],
  ['signaling/limits/limits.ts', '../cluster/bus.ts'],
  ['signaling/main.ts', 'peer'],
  ['signaling/main.ts', '#protocols/registry.ts'],
  ['src/lib/runtime/room/x.ts', '#protocols/raft/replica.ts'],
  ['src/lib/runtime/room/x.ts', '#features/own-code/judge/judge.ts'],
  ['src/lib/runtime/room/x.ts', '#ui/cluster/model/seat-view.ts'],
  ['src/lib/runtime/room/x.ts', '../../../../tests/setup/suite-size.ts'],
  ['src/lib/ui/base/kit/x.ts', '#ui/cluster/model/seat-view.ts'],
  ['src/lib/ui/screens/room/X.svelte', '#features/printer/ui/A.svelte'],
  ['src/lib/ui/cluster/protocols/pbft/x.ts', '#protocols/raft/a.ts'],
  ['src/lib/ui/cluster/stage/x.ts', '#ui/cluster/protocols/pbft/a.ts'],
  ['src/lib/features/printer/x.ts', '#features/own-code/judge/judge.ts'],
  ['src/lib/runtime/hall/x.ts', '#runtime/room/messages.ts'],
  ['src/lib/runtime/mesh/x.ts', '#runtime/tab/lifecycle.ts'],
  ['src/lib/runtime/room/x.ts', '#runtime/groups/coordinator.ts'],
  ['src/lib/runtime/platform/x.ts', '#runtime/mesh/channel.ts'],
  ['src/lib/app/room/x.ts', '#runtime/unlisted/a.ts'],
  ['src/lib/app/room/x.ts', '#runtime/room/session.ts'],
  ['src/lib/features/banks/x.ts', '#runtime/room/joined-room.ts'],
  ['src/lib/features/workshop/x.ts', '#app/shell/a.ts'],
])('%s must not import %s', (from, specifier) => {
  expect(specifierProblem(from, specifier)).toContain('import');
});

test.each([
  ['protocols/raft/replica.ts', '../shared/contract/ids.ts'],
  ['protocols/raft/faults/bugs.ts', '#protocols/raft/rules.ts'],
  ['src/lib/ui/screens/room/a.ts', '../../base/kit/keys.ts'],
  ['src/routes/+page.svelte', '../lib/ui/base/kit/keys.ts'],
])('%s must spell %s in another way', (from, specifier) => {
  expect(specifierProblem(from, specifier)).toMatch(/^write /);
});

test.each([
  ['protocols/raft/replica.ts', '#protocols/shared/contract/replica.ts'],
  ['protocols/raft/messages.ts', 'valibot'],
  ['protocols/registry.ts', './raft/outline.ts'],
  ['src/lib/runtime/tab/x.ts', '#protocols/registry.ts'],
  ['src/lib/ui/cluster/protocols/pbft/x.ts', '#protocols/pbft/a.ts'],
  ['src/lib/ui/cluster/protocols/registry.ts', './pbft/vote-matrix.ts'],
  ['src/lib/features/workshop/x.ts', '#features/printer/in-room.ts'],
  ['src/routes/+page.svelte', '#app/home/Home.svelte'],
  ['tests/raft.test.ts', '#protocols/raft/rules.ts'],
  ['protocols/raft/replica.ts', '#protocols/shared/contract/ids.ts'],
  ['protocols/raft/faults/bugs.ts', '../rules.ts'],
  ['src/lib/ui/screens/room/a.ts', '#ui/base/kit/shortcuts.ts'],
])('%s may import %s', (from, specifier) => {
  expect(specifierProblem(from, specifier)).toBeNull();
});

/** Writes `files` into Raft's folder of a temporary project with our lint rule, and returns Oxlint's output. */
function lintInRaft(files: Record<string, string>): string {
  const root = realpathSync.native(mkdtempSync(join(tmpdir(), 'synod-lint-')));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const path of ['.oxlintrc.json', 'package.json', 'src/cli/setup', 'tests/setup']) {
    cpSync(path, join(root, path), { recursive: true });
  }
  const folder = join(root, 'protocols/raft');
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const args = [packageProgram('oxlint/bin/oxlint'), '--format=unix', 'protocols'];
  return spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' }).stdout;
}

test('Oxlint reports a forbidden import in each form', () => {
  const session = `'#runtime/room/session.ts'`;
  const forbidden = {
    'static.ts': `import { RoomSession } from ${session};`,
    'type.ts': `import type { RoomSession } from ${session};`,
    'inline-type.ts': `type Session = import(${session}).RoomSession;`,
    'dynamic.ts': `import(${session});`,
    'export.ts': `export { RoomSession } from ${session};`,
    'export-all.ts': `export * from ${session};`,
    'worker.ts': `new URL('../../src/lib/runtime/room/session.ts', import.meta.url);`,
    'state.svelte.ts': `import ${session};`,
    'Page.svelte': `<script module></script><script lang="ts">import ${session};</script>`,
  };
  const output = lintInRaft({ ...forbidden, 'allowed.ts': `import './rules.ts';` });
  const reported = output.match(/[\w.-]+(?=:\d+:\d+: .*synod\(imports\))/g);
  expect(new Set(reported), output).toEqual(new Set(Object.keys(forbidden)));
});
