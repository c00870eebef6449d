/** The lessons about two banks in a room. Ana's screen is the wall, and her tab has Hill Bank. */
import { expect, test } from 'vitest';
import { banksActivity } from '#features/banks/activity.ts';
import { bankRequestsPerSecondMax } from '#features/banks/in-room.ts';
import { accountKey } from '#features/banks/program/account-encoding.ts';
import { twoBanksOrderLesson } from '#features/workshop/lessons/content/practice/two-banks-order.ts';
import { twoBanksSumLesson } from '#features/workshop/lessons/content/practice/two-banks-sum.ts';
import { twoBanksTellerLesson } from '#features/workshop/lessons/content/practice/two-banks-teller.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import {
  becomeWall,
  pairRemote,
  playTurn,
  pressNext,
  resultPictureTextOn,
  roomLessonsOf,
  skipVote,
  slideOn,
  startLesson,
  waitForResult,
} from './helpers/lessons.ts';
import { sessionOf } from './helpers/screen.ts';
import { inLobby, plainDevices, screenWaitMsMax, waitFor } from './helpers/story.ts';

/** Ben has the role that acts first, and bots have the others. */
const onePhone = { people: plainDevices(2) };

async function begin(room: SimulatedRoom, lesson: Lesson): Promise<void> {
  await becomeWall(room);
  await startLesson(room, room.founder, lesson);
  await skipVote(room, room.founder);
}

const waitForStep = (room: SimulatedRoom, viewer: Person, step: number) =>
  waitFor(room, screenWaitMsMax, () => slideOn(viewer)?.step === step);

test('[SH2] Hill Bank answers only players, and only so often', () =>
  inLobby(async (room, [wall, ben]) => {
    await begin(room, twoBanksSumLesson);
    await waitFor(room, screenWaitMsMax, () => slideOn(ben)?.own?.button);
    const latecomer = room.invite();
    const { epoch } = await waitFor(room, screenWaitMsMax, () => slideOn(latecomer));
    async function answersTo(sender: Person): Promise<number> {
      const channel = sessionOf(sender).channel(banksActivity);
      const command = { op: 'get', key: accountKey(1) } as const;
      let answers = 0;
      channel.listen((_, { id }) => (answers += Number(id === 0)));
      for (let i = 0; i < 25; i++)
        channel.send(sessionOf(wall).id, { type: 'bankRequest', epoch, id: 0, command });
      await room.pass(1_000);
      return answers;
    }
    expect(await answersTo(latecomer)).toBe(0);
    const answers = await answersTo(ben);
    expect(answers).toBeGreaterThan(10);
    expect(answers).toBeLessThanOrEqual(bankRequestsPerSecondMax + 1);
  }, onePhone));

if (isFullSize) {
  test('[SH5] the presenter reloads between two reads: both banks start again, and the wrong sum is held', () =>
    inLobby(async (room, [wall, ben]) => {
      await begin(room, twoBanksSumLesson);
      await playTurn(room, ben);
      await waitForStep(room, ben, 2);
      const { epoch } = present(slideOn(ben));
      wall.tab.reload();
      await waitFor(room, 60_000, () => slideOn(ben)?.step === 2 && slideOn(ben)?.epoch !== epoch);
      await playTurn(room, ben);
      expect((await waitForResult(room, ben, 2)).caption).toMatch(/^Ben counted 410/);
      expect(resultPictureTextOn(ben)).toMatch(
        /has 90, paid.*read as 100.*has 110, read as 110.*: 410/,
      );
    }, onePhone));

  test('[SHS4, SH13] “stay blocked” stands under blocked accounts, also after a long talk', () =>
    inLobby(async (room, [wall, ben]) => {
      await begin(room, twoBanksTellerLesson);
      await playTurn(room, ben);
      expect((await waitForResult(room, wall, 1)).caption).toMatch(
        /^The accounts of Ben and .* stay blocked/,
      );
      await room.pass(30_000);
      for (const viewer of [wall, ben]) {
        expect(resultPictureTextOn(viewer)).toMatch(
          /Ben has 100, blocked, stopped.*waits: 1\d s.*Hill Bank.*100, blocked/,
        );
      }
      await pressNext(room, wall, 'Next step');
      await skipVote(room, wall);
      await playTurn(room, ben);
      await waitForResult(room, wall, 3);
      expect(resultPictureTextOn(wall)).toContain('Ben’s record: abort');
    }, onePhone));

  test('[SHS7] a remote takes over from a wall that is gone, and its tab has the next Hill Bank', () =>
    inLobby(
      async (room, [wall, ben, cleo]) => {
        const remote = await pairRemote(room);
        await begin(room, twoBanksOrderLesson);
        await waitFor(room, screenWaitMsMax, () => slideOn(ben)?.own?.button);
        const { epoch } = present(slideOn(ben));
        wall.tab.close();
        await room.pass(screenWaitMsMax);
        void roomLessonsOf(remote).controller?.takeOver();
        await waitFor(room, 60_000, () => (slideOn(ben)?.epoch ?? 0) > epoch);
        for (const payer of [ben, cleo]) await playTurn(room, payer);
        expect((await waitForResult(room, ben, 0)).caption).toMatch(
          /paid first, but the timestamps put/,
        );
      },
      { people: plainDevices(3) },
    ));
}
