/** The picture of a fork, in a room and in its saved run, and the command that verifies its transcript. */
import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import { performActionAtSeat, putAtSeat, startWithBots } from '../helpers/bots.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { startLying, verifyTranscript } from '../helpers/forensics.ts';
import { steadyPace } from '../helpers/room.ts';
import { replayInPage, saveRun, watchRoom } from '../helpers/saved-run.ts';
import { eventList, expectNodeStatus, readRoomView } from '../helpers/screen.ts';

/** Ana is the primary. She and the bot of the second seat fork the other two. Resolves to the name of that bot. */
async function fork(page: Page): Promise<string> {
  const [, partner = '', , victim = ''] = (await readRoomView(page, 'seats')).map(
    ({ name }) => name,
  );
  const behaviours = [{ what: 'PB5', to: null, with: [0], when: null }];
  await performActionAtSeat(page, 1, { type: 'behave', behaviours });
  await startLying(page, 'PB5', { along: [partner] });
  await startLying(page, 'PB1', { to: [victim], along: [partner] });
  await expect(page.getByRole('region', { name: 'Fault budget' })).toContainText('More than PBFT');
  await Promise.all([putAtSeat(page, 2, 'two', 'stories'), putAtSeat(page, 3, 'two', 'lists')]);
  return partner;
}

async function expectLedgers(within: Locator, liars: string): Promise<void> {
  await expect(within).toContainText(new RegExp(`The evidence names ${liars}:`));
  const ledgers = within.getByRole('region', { name: /^Ledger of / });
  await expect(ledgers).toHaveText([/ holds .*signed both/s, / holds .*signed both/s]);
  // After a stall the primary does not wait for the second command, and one ledger has none.
  await expect(ledgers.getByText(/two = (stories|lists)/).first()).toBeVisible();
}

function forgeSignatures(file: string): void {
  const forged = gunzipSync(readFileSync(file))
    .toString()
    .replace(/^.*"event":\{"type":"(convicted|forked)".*$/gm, (line) =>
      line.replace(/("signature":").{8}/g, '$1abababab'),
    );
  writeFileSync(file, gzipSync(forged));
}

test('[V2] two ledgers and their two liars are shown in the room, in its transcript, and in its saved run', async ({
  page,
}) => {
  await startWithBots(page, 4, { protocol: 'pbft', profile: steadyPace });
  const partner = await fork(page);
  const liars = (between: string) => `(Ana${between}${partner}|${partner}${between}Ana)`;
  await expectLedgers(page.getByRole('region', { name: 'Fork' }), liars(' and '));
  const { status, report } = await verifyTranscript(page);
  expect(report).toMatch(/FORK: .* decide slot \d+ differently/);
  expect(report).toMatch(new RegExp(`the evidence names ${liars(', ')}:`));
  expect(status).toBe(0);

  const file = await saveRun(page);
  await replayInPage(page, file);
  await watchRoom(page);
  const evidence = await openDetails(page, 'Lies');
  await expect(evidence).toContainText('Nobody is convicted');
  await page.keyboard.press('End');
  await expectLedgers(evidence, liars(' and '));
  await openDetails(page, 'Events');
  await expect(eventList(page)).toContainText('Ana is convicted');
  await expectNodeStatus(page, partner, /convicted/);

  // With false signatures, the same claims prove nothing.
  forgeSignatures(file);
  await replayInPage(page, file);
  await watchRoom(page);
  await page.keyboard.press('End');
  await expectNodeStatus(page, partner, /\blying\b(?! disk)/);
  await openDetails(page, 'Lies');
  await expect(evidence).toContainText('Nobody is convicted');
  await expect(page.getByRole('region', { name: 'Fork' })).toBeHidden();
});
