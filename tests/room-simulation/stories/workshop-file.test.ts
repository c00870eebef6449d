/** What the files of a workshop give away, and what they still show without names. */
import { expect, test } from 'vitest';
import { dealtLies } from '#protocols/registry.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { workshopFileContents } from '#features/workshop/ui/results/save.ts';
import { headlineOf } from '#ui/cluster/headline/headline.ts';
import { setupFromSavedRun } from '#ui/screens/saved-run/continue-run.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { performAction, runCommand, sendCommand, storeValue } from './helpers/actions.ts';
import {
  becomeWall,
  giveLecturerCommand,
  pressNext,
  roomLessonsOf,
  skipVote,
  startLesson,
  waitForResult,
} from './helpers/lessons.ts';
import { gunzipText, replayFile, replaySummaryOf, saveRun } from './helpers/saved-run.ts';
import { sessionOf, viewOf } from './helpers/screen.ts';
import { inRoom, plainDevices, waitFor } from './helpers/story.ts';

const play = (file) => playSavedRun(file, null, () => undefined);
const box = '“Include names and typed values”';

/** Presses *Save the workshop*, and returns what the page and its run are made of. */
async function saveWorkshopFile(room, person, { hasNames }) {
  const { handle, pastWithScenes, nameOf } = roomLessonsOf(person);
  const saver = { ...handle, saveRun: (options) => saveRun(room, person, options) };
  const options = { nameOf: hasNames ? nameOf : null };
  const { shown, run } = await workshopFileContents(saver, pastWithScenes, options);
  return { shown, file: run.file, text: JSON.stringify(shown) + gunzipText(run.file) };
}

test('[T9] the workshop’s file has names and typed values only on request, and its moments show without them', () =>
  inRoom(async (room, [wall, ben]) => {
    await storeValue(room, ben, 'note', 'call 555-0171');
    await runCommand(room, ben, 'delete note');
    await becomeWall(room);
    await startLesson(room, wall, twoAreLeftLesson);
    await skipVote(room, wall);
    await pressNext(room, wall, 'Let a bot do it');
    await waitForResult(room, wall, 0);
    await giveLecturerCommand(room, wall, { type: 'finish' });
    await room.pass(1_000);
    const secrets = ['Ben', 'Cleo', '555-0171', sessionOf(ben).code];

    const whole = await saveWorkshopFile(room, wall, { hasNames: true });
    expect(secrets.filter((secret) => whole.text.includes(secret))).toEqual(secrets);
    expect((await replaySummaryOf(whole.file)).state).toBe('equal');

    for (const saver of [wall, ben]) {
      const { shown, file, text } = await saveWorkshopFile(room, saver, { hasNames: false });
      expect(secrets.filter((secret) => text.includes(secret))).toEqual([]);
      const [{ scene, at }] = shown[0].results;
      const { moments, zeroAt } = await play(file);
      const { picture } = moments.findLast((moment) => zeroAt + moment.at <= at + 500);
      const namesOf = ({ seats }) =>
        seats.map(({ name, condition }) => `${name.at(-1)} ${condition}`);
      expect(namesOf(picture).sort()).toEqual(namesOf(scene).sort());
      expect(JSON.stringify(picture.seats)).toContain('"key":"lunch","value":"pizza"');
      expect((await replaySummaryOf(file)).gaps.join()).toContain(box);
      await expect(setupFromSavedRun(file, await replayFile(file), at)).rejects.toThrow(box);
    }
  }));

const words = ['crème = "brûlée"', 'ice cream 🍦'];
const fourWithPbft = { protocol: 'pbft', people: plainDevices(4) };
const lie = (liar, ...behaviours) => performAction(liar, { type: 'behave', behaviours });

/** Saves without names, and plays the file. It must convict whom the screen convicts, and have nothing of the proofs. */
async function playAnonymously(room, viewer) {
  await room.pass(3_000);
  const live = viewOf(viewer);
  const { file } = await saveRun(room, viewer, { anonymous: true });
  const run = await play(file);
  const { picture } = run.moments.at(-1);
  const verdictsOf = ({ seats }) => seats.map(({ liar }) => liar);
  expect(verdictsOf(picture)).toEqual(verdictsOf(live));
  expect(verdictsOf(picture)).toContain('convicted');
  expect(JSON.stringify(headlineOf(picture))).not.toContain('nobody has a proof');

  const signed = live.convictions.flatMap(({ statements }) => statements);
  const secrets = signed.flatMap(({ signature, subject }) => [signature, subject.digest]);
  const text = gunzipText(file);
  const starts = [...secrets, ...words].map((secret) => secret.slice(0, 8));
  expect(starts.filter((start) => text.includes(start))).toEqual([]);
  return { picture, fork: picture.forensics.fork };
}

test('an anonymous run shows a conviction, without the liar’s words or signatures', () =>
  inRoom(async (room, [ana, , cleo]) => {
    lie(cleo, { what: dealtLies.twoWords.pbft, to: [3], with: [], when: null, words });
    await waitFor(room, 20_000, () => viewOf(ana).convictions.length > 0);
    const { picture } = await playAnonymously(room, ana);
    expect(picture.convictions[0].story).toMatch(/^Replica \d told .*word \d.*word \d/);
  }, fourWithPbft));

test('an anonymous run shows a fork and its culprits', () =>
  inRoom(async (room, [ana, ben, cleo, dan]) => {
    const voteForAll = { what: 'PB5', to: null, when: null };
    lie(ana, { ...voteForAll, with: [1] }, { what: 'PB1', to: [3], with: [1], when: null });
    lie(ben, { ...voteForAll, with: [0] });
    await room.pass(2_000);
    sendCommand(cleo, words[0]);
    sendCommand(dan, words[1]);
    await waitFor(room, 20_000, () => viewOf(dan).isForked);
    const { picture, fork } = await playAnonymously(room, dan);
    expect(picture.isForked).toBe(true);
    const convicted = picture.seats.filter(({ liar }) => liar === 'convicted');
    expect(fork.liars.toSorted()).toEqual(convicted.map(({ name }) => name));
  }, fourWithPbft));
