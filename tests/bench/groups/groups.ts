/** `npm run lab -- bench groups`: a simulated hall splits into groups, and returns. README.md explains each figure. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { parseChoiceOption } from '#cli/options.ts';
import { buildFolder, computeBuildVersion, ensureBuild } from '#cli/setup/build.mjs';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { signalingLimits } from '#signaling/rules/messages.ts';
import { memberFilesPathOf, type MemberFiles } from '#runtime/version/member-files.ts';
import { seedsIn } from '../../room-simulation/seeds.ts';
import type { CodeFiles } from '../../room-simulation/world/code-cache.ts';
import { median, type BenchOptions, type ResultRow } from '../core/measure.ts';
import { splitAndReturn, splitSituations, type SplitSetup } from './split-and-return.ts';

const usualProtocols: readonly ProtocolName[] = ['raft', 'pbft'];

const seconds = (ms: number): string => (ms === Infinity ? 'gave up' : (ms / 1_000).toFixed(1));
const kB = (bytes: number): string => (bytes / 1_000).toFixed(0);
const medianAndMax = (bytes: readonly number[]): string =>
  `${kB(median(bytes))} / ${kB(Math.max(...bytes))}`;

/** Over plain http, a browser accepts no Brotli, and needs libsodium. */
async function readCodeFiles(): Promise<CodeFiles> {
  await ensureBuild();
  const read = (path: string): Buffer => readFileSync(join(buildFolder, path));
  const sizeOf = (path: string): number => gzipSync(read(path)).length;
  const list = read(memberFilesPathOf(computeBuildVersion()));
  const parts = JSON.parse(list.toString()) as MemberFiles;
  return { parts, bytes: Object.fromEntries(parts.all.map((path) => [path, sizeOf(path)])) };
}

function bytesOf({ parts, bytes }: CodeFiles, ...names: (keyof MemberFiles)[]): number {
  const paths = new Set(names.flatMap((name) => parts[name] ?? []));
  return [...paths].reduce((sum, path) => sum + (bytes[path] ?? 0), 0);
}

async function rowOf(setup: SplitSetup): Promise<ResultRow> {
  const { situation, protocol, people, seed, code } = setup;
  const title = `${situation}, ${protocol}, ${people} people, seed ${seed}`;
  const progress = (step: string): void => setup.progress(`${title}: ${step}`);
  const run = await splitAndReturn({ ...setup, progress });
  return {
    situation,
    protocol,
    people,
    seed,
    'all commit, s': seconds(run.committedMs),
    'wall, s': seconds(run.wallMs),
    'back, s': seconds(run.backMs),
    'group, kB': medianAndMax(run.bytes.map(({ group }) => group)),
    'big room, kB': medianAndMax(run.bytes.map(({ room }) => room)),
    'code, kB': `${kB(bytesOf(code, 'page', 'workers', protocol))} of ${kB(bytesOf(code, 'all'))}`,
    'prefetch, s': situation === 'code' ? seconds(run.prefetchMs) : '-',
    'formed anew': run.formedAnew,
    'refused or slowed': run.limitsHit.join(', ') || 'nothing',
  };
}

function sizesFor(situation: SplitSetup['situation'], { people }: BenchOptions): readonly number[] {
  if (situation !== 'no-hall') return people ?? [20, 200];
  return people?.filter((count) => count < signalingLimits.membersPerRoomMax) ?? [20, 40];
}

export async function* measureGroups(options: BenchOptions): AsyncGenerator<ResultRow> {
  const { progress } = options;
  const situations = (options.situations ?? ['code', 'no-code']).map((name) =>
    parseChoiceOption('--situations', name, splitSituations),
  );
  const protocols = (options.protocol ?? usualProtocols).filter((name) =>
    hasLog(protocolNamed(name)),
  );
  if (protocols.length === 0) return;
  const code = await readCodeFiles();
  for (const situation of situations) {
    for (const protocol of protocols) {
      for (const people of sizesFor(situation, options)) {
        for (const seed of seedsIn(options.seeds ?? [1, 1]))
          yield await rowOf({ situation, protocol, people, seed, code, progress });
      }
    }
  }
}
