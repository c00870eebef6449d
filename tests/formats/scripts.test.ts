/** Links and files of scripts from earlier releases open, and their steps and automatic writes keep their meaning. */
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { readScriptFile } from '#cli/simulation/script-file.ts';
import { tabStorage } from '#runtime/platform/site-data.ts';
import { withEndDigest } from '#runtime/simulator/scripts/end-digest.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { parseScriptLink } from '#runtime/simulator/scripts/script-link.ts';
import { keptRunAt } from '#ui/screens/alone/script/kept-runs.ts';
import { protocolOfScript } from '#ui/screens/alone/script/script-text.ts';
import { SimulatedCluster } from '#ui/screens/alone/simulated-cluster.svelte.ts';
import { nonEmpty, present } from '../setup/present.ts';
import { expectedOf, fixturePaths, readJsonFixture } from './releases.ts';
import { pictureAt } from './script-picture.ts';

async function open(file: string) {
  if (file.endsWith('.script')) return readScriptFile(file);
  const [, , version = '', code = ''] = readFileSync(file, 'utf8').trim().split('/');
  return parseScriptLink(version, code);
}

const scripts = fixturePaths.filter((path) => /^0\..*\.(link|script)$/.test(path));

test.each(scripts)('%s opens, and shows what it showed', async (path) => {
  const { script, endDigest } = await open(`tests/formats/${path}`);
  expect(endDigest === undefined).toBe(path.startsWith('0.6.0'));
  const harness = await protocolOfScript(script).harness();
  const playback = playbackOf(script, harness, { hasForensics: true });
  playback.simulation.start();
  const shows = Object.entries(expectedOf(path).shows);
  expect(shows.at(-1)?.[0]).toBe(`${script.until}`);
  for (const [tick, picture] of nonEmpty(shows)) {
    expect(pictureAt(playback, Number(tick)), `at tick ${tick}`).toMatchObject(picture);
  }
});

// Time stands still in these, so only a change of the digest itself or of a core's rules can fail them.
test.each(listFilesUnder('tests/formats/script-digests'))(
  '%s still has its digest',
  async (file) => {
    const { script, endDigest } = await open(file);
    const today = await withEndDigest(script, await protocolOfScript(script).harness());
    expect(today.endDigest).toBe(endDigest);
  },
);

test('the branches that a tab of 0.7.0 has kept come back', async () => {
  const path = '0.7.0/branches.json';
  const { address, sessionStorage } = readJsonFixture(path);
  const cluster = new SimulatedCluster();
  onTestFinished(() => cluster.close());
  for (const [key, text] of Object.entries(sessionStorage)) tabStorage.set(key, text);
  await cluster.restore(present(keptRunAt(address)));
  const branches = [];
  for (const { number, script } of cluster.branches) {
    await cluster.goTo(number, script.until);
    branches.push({
      protocol: cluster.timeline.genesis.protocol,
      conditions: cluster.frame.replicas.map(({ condition }) => condition),
      liars: cluster.machines.map(({ liar }) => liar),
    });
  }
  expect(branches).toEqual(expectedOf(path).branches);
});
