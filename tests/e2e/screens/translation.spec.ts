/**
 * A browser translates the page, and every screen goes on saying what it would say in English. One test compares a
 * translated tab with an English one beside it.
 */
import type { Page } from '@playwright/test';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { answerTextOf } from '../../features/workshop/lessons/lesson-text.ts';
import { present } from '../../setup/present.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { followLink } from '../helpers/navigation.ts';
import { fillUpWithBots, sendCommand, startEpoch, startRoom } from '../helpers/room.ts';
import { leaderNode } from '../helpers/screen.ts';
import {
  expectEnglishText,
  expectTranslated,
  englishTextOf,
  injectTranslator,
  pressByEnglishText,
  translatePage,
} from '../helpers/translator.ts';

const phone = { width: 360, height: 640 };
/** Names and data. In "What is for lunch?", the word is prose. */
const ownWords = /\b(Ana|Ben|Eva|Ida|S\d|[Pp]izza|soup|tea|(?<!for )lunch|Raft|PBFT|Synod)\b/;

test('a lesson is played to its verdict in another language', async ({ page }) => {
  await page.setViewportSize(phone);
  await page.goto(`/#/lessons/${twoAreLeftLesson.id}`);
  await expect(page.getByRole('group', { name: 'Answers' })).toBeVisible();
  await translatePage(page, 'Chrome');
  const caption = page.locator('.caption [role=status]');
  const stops = [
    [`B ${answerTextOf(twoAreLeftLesson, 0, 'right')}`, 'It is your turn.'],
    [/: Crash$/, 'It is your turn.'],
    [/^Ana: Write lunch = pizza$/, /not committed.*2 of 4/],
    [/^Next step$/, 'It is your turn.'],
    [/: Restart$/, /3 of 4.*is committed/],
    [/^See the verdict$/, twoAreLeftLesson.verdict],
  ] as const;
  for (const [button, meaning] of stops) {
    await pressByEnglishText(page, button);
    await expectEnglishText(caption, meaning);
    await expectTranslated(page, ownWords);
  }
});

/** Addresses that show the same at every visit, and buttons to press there. */
const visits: readonly (readonly [string, ...RegExp[]])[] = [
  ['about'],
  ['rooms'],
  ['learn'],
  ['protocols'],
  ['protocols/pbft'],
  ['explore'],
  ['generals', /^I retreat/, /^Four$/, /^Three, signed$/],
  ['network', /^Ben: tea/, /^Ana: tea/],
  ['scenarios/raft/figure-8-by-hand', /^Stand for election/, /^Deliver all/],
  ['nowhere'],
];

test('a translated page says what an English one says', { tag: '@tabs' }, async ({ context }) => {
  const english = await context.newPage();
  const foreign = await context.newPage();
  const both = async (act: (page: Page) => Promise<unknown>): Promise<void> => {
    for (const page of [english, foreign]) await act(page);
  };
  const expectSame = async (): Promise<void> => {
    await expect(async () => {
      const meaning = await englishTextOf(english.locator('body:has(h1)'));
      expect(meaning).not.toBe('');
      expect(await englishTextOf(foreign.locator('body'))).toBe(meaning);
    }).toPass({ intervals: [100] });
    await expectTranslated(foreign, ownWords);
  };
  await both((page) => page.setViewportSize(phone));
  await both((page) => page.goto('/#/start'));
  // The router misses a link that is followed while it starts.
  await both((page) => expect(page.locator('h1')).toBeVisible());
  await injectTranslator(english);
  await translatePage(foreign, 'Firefox');
  for (const [address, ...buttons] of visits) {
    const before = await englishTextOf(english.locator('h1'));
    await both((page) => followLink(page, `#/${address}`));
    await expect.poll(() => englishTextOf(english.locator('h1'))).not.toBe(before);
    await expectSame();
    for (const button of buttons) {
      await both((page) => pressByEnglishText(page, button));
      await expectSame();
    }
  }
});

/** Crashes the replica of the person or of a bot, and stays on the person's screen. */
const crash = (page: Page, name: string): Promise<void> =>
  page.evaluate((owner) => {
    for (const { session } of globalThis.synod.screens.members) {
      if (session.members.get(session.id)?.name === owner)
        session.controls.perform({ type: 'crash' });
    }
  }, name);

test('a translated room shows a crashed leader, and keeps names and values', async ({ page }) => {
  await startRoom(page, 'Ana');
  await fillUpWithBots(page, 3);
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  let old = '';
  await expect(async () => (old = present(await leaderNode(page)).name)).toPass();
  const verbatim = /\b(Ana|Bot \d|house|good|morning|Raft)\b/;
  await openDetails(page, 'Events');
  await translatePage(page, 'Chrome');
  await sendCommand(page, 'put house = good morning');
  await expectEnglishText(page.getByRole('log'), 'put house = good morning');
  await expectTranslated(page, verbatim);

  await crash(page, old);
  const labels = page.locator('.ring .label');
  await expectEnglishText(labels.filter({ hasText: old }), new RegExp(`^${old}( · you)? crashed$`));
  await expectEnglishText(labels.filter({ hasNotText: old }), /leader/);
  await expectTranslated(page, verbatim);
});
