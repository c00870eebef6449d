/** The folders of fixtures, and a later release that opens them. */
import { readFileSync } from 'node:fs';
import { onTestFinished } from 'vitest';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { loadProtocol } from '#protocols/load.ts';
import { protocolNamed, type AnyProtocol, type ProtocolName } from '#protocols/registry.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';

const folder = 'tests/formats';

export const readFixture = (path: string): Buffer => readFileSync(`${folder}/${path}`);

export const readJsonFixture = <T>(path: string): T =>
  JSON.parse(readFixture(path).toString()) as T;

/** The paths of all fixtures, such as `0.6.0/raft.run.gz`. */
export const fixturePaths: readonly string[] = listFilesUnder(folder)
  .map((path) => path.slice(folder.length + 1))
  .filter((path) => path.includes('/') && !/\/(expected\.json|README\.md|\..*)$/.test(path));

/** What the fixture must show. */
export function expectedOf<T>(path: string): T {
  const [release, name = ''] = path.split('/');
  return readJsonFixture<Record<string, T>>(`${release}/expected.json`)[name] as T;
}

/** Changes the version of a protocol until the test ends, as a release does that has changed its core. */
export async function shiftProtocolVersion(name: ProtocolName, by: number): Promise<void> {
  const outline = protocolNamed(name);
  const { version } = outline;
  // The protocol copies its outline as it loads. If it loaded later, it would keep the shift after the test.
  for (const one of [outline, await loadProtocol(outline)]) {
    Object.assign(one, { version: version + by });
    onTestFinished(() => void Object.assign(one, { version }));
  }
}

/** Gives a protocol a core that differs from its first step on, until the test ends. Its messages get another field. */
export async function changeCore(name: ProtocolName): Promise<void> {
  const protocol = await loadProtocol(protocolNamed(name));
  const { create } = protocol;
  const changed = (effect: Effect<unknown, unknown>): Effect<unknown, unknown> =>
    effect.type === 'send'
      ? { ...effect, message: { ...Object(effect.message), added: 1 } }
      : effect;
  const timer = { type: 'setTimer', timer: 'added', ticksMin: 1, ticksMax: 1 } as const;
  const createChanged: AnyProtocol['create'] = (context) => {
    const core = create(context);
    return { state: core.state, step: (event) => [timer, ...core.step(event).map(changed)] };
  };
  Object.assign(protocol, { create: createChanged });
  onTestFinished(() => void Object.assign(protocol, { create }));
}
