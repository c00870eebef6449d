/** Right files survive rooms with tolerated faults, and wrong ones do not. `npm run lab -- judge-mutants` tries changed files. */
import { expect, test } from 'vitest';
import { sampleSource } from '#protocols/own/sample.ts';
import {
  buggyRaftFiles,
  correctRaftFiles,
  partialRaftFiles,
} from '../../features/own-code/judge/files/index.ts';
import { applyReplacements } from '../../features/own-code/judge/files/replacements.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, isReleaseSize } from '../../setup/suite-size.ts';
import { mutantsReportOf } from '../file-trials/mutants-report.ts';
import { trialRoomNames } from '../file-trials/trial-rooms.ts';
import { playTrial } from '../file-trials/trial.ts';

/** The least that each room must reach. */
const depths = {
  lecture: { terms: 3, commits: 6, restarts: 4, lag: 1 },
  wifi: { terms: 2, commits: 12, restarts: 1, lag: 1 },
  fast: { terms: 4, commits: 60, restarts: 6, lag: 48 },
} as const;

if (isFullSize) {
  const files = [{ name: 'the sample', source: sampleSource }, ...correctRaftFiles];
  // The files take the rooms in turn. `npm run lab -- search` tries changes of each file in all three.
  const trials = files.map((file, i) => {
    const room = present(trialRoomNames[i % trialRoomNames.length]);
    return { ...file, room, seed: i + 1 };
  });
  test.each(isReleaseSize ? trials : trials.slice(0, trialRoomNames.length))(
    '$name survives the room $room',
    async (trial) => {
      const { failure, depth } = await playTrial(trial);
      expect(failure).toBeNull();
      for (const part of ['terms', 'commits', 'restarts', 'lag'] as const)
        expect(depth[part], part).toBeGreaterThanOrEqual(depths[trial.room][part]);
    },
  );
}

const fixedTimeouts = applyReplacements(sampleSource, [
  ['timing.electionMin, timing.electionMax', '150, 300'],
  ['timing.heartbeat', '50'],
]);
const wrongFiles = [
  { name: '150 to 300 ms', source: fixedTimeouts },
  ...partialRaftFiles,
  ...buggyRaftFiles,
];

const failures = [
  ['150 to 300 ms', 'lecture', /^missed duty: .* starts elections too early/],
  ['election-only', 'fast', /^error of a file: .* onRequest/],
  ['commits-at-once', 'lecture', /^broken rule: .* before a majority had confirmed it/],
  ['commits-with-half', 'fast', /^broken rule: .* before a majority had confirmed it/],
  ['only-log-on-disk', 'lecture', /^broken rule: /],
  ['never-backs-up', 'fast', /^missed duty: .* does not repair/],
  ['equal-timeouts', 'fast', /^missed duty: .* splits the vote/],
] as const;

if (isFullSize)
  test.each(failures)('the file %s does not survive the room %s', async (name, room, message) => {
    const { source } = present(wrongFiles.find((file) => file.name === name));
    const { failure } = await playTrial({ source, room, seed: 1 });
    expect(present(failure).message).toMatch(message);
  });

test('the report of changed files fails only for one that passes the judge and not a room, and says how to repeat it', () => {
  const survived = { room: 'fast', failure: null, depth: depths.fast } as const;
  const died = { ...survived, failure: { kind: 'no leader', message: 'no leader' } };
  const change = 'line 1 has “true” for “false”';
  const harmless = [
    { name: 'class-1', change, brokenRule: 'one-vote', rooms: [] },
    { name: 'class-2', change, brokenRule: null, rooms: [survived] },
  ] as const;
  const offender = { name: 'class-3', change, brokenRule: null, rooms: [survived, died] };
  expect(mutantsReportOf(harmless, 7).hasPassed).toBe(true);
  const { lines, hasPassed } = mutantsReportOf([...harmless, offender], 7);
  expect(hasPassed).toBe(false);
  expect(lines).toContain('    npm run lab -- judge-mutants --seed 7 --only class-3');
  expect(lines.at(-1)).toBe('1 survived, 1 did not');
});
