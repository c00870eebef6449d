/** A lie that a person types: in a room of one tab with bots, in its saved run, and in a challenge of the page. */
import type { Page } from '@playwright/test';
import { lieLink } from '#features/own-code/ui/own-lie/lie-link.ts';
import {
  lieThatForksPbft,
  lieSourceOf,
  lieThatSplitsHotStuff,
} from '../../runtime/lie/solutions.ts';
import { present } from '../../setup/present.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots } from '../helpers/bots.ts';
import { controlButton, pressInRoomMenu } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { openMyLies } from '../helpers/forensics.ts';
import { loadFresh } from '../helpers/navigation.ts';
import { buttonNamed, press, storedValueCell, writeKey } from '../helpers/room.ts';
import { saveRun, watchRoom } from '../helpers/saved-run.ts';
import { expectNodeStatus } from '../helpers/screen.ts';

const editorOf = (page: Page) => page.getByRole('textbox', { name: 'lie.ts' });
const myLies = (page: Page) => page.getByRole('region', { name: 'My lies' });

async function type(page: Page, source: string): Promise<void> {
  await editorOf(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

async function openEditor(page: Page): Promise<void> {
  await press(controlButton(page, 'Lie…'));
  await press(buttonNamed(page, 'Other lies'));
  await press(buttonNamed(page, 'Write your own lie…'));
}

async function startLying(page: Page, source: string): Promise<void> {
  await type(page, source);
  await press(page.getByRole('dialog').getByRole('button', { name: 'Start lying' }));
  await expect(editorOf(page)).toBeHidden();
  await expect(await openMyLies(page)).toContainText(/Your lie has changed nothing yet/);
}

test('an own lie is typed in a room, shows its messages, ends when lies are forbidden, and replays', async ({
  page,
}) => {
  await startWithBots(page, 4, { protocol: 'pbft' });
  await openEditor(page);
  await type(page, lieSourceOf('message.soup = 1;\nreturn [message];'));
  await press(page.getByRole('dialog').getByRole('button', { name: 'Start lying' }));
  await expect(page.getByRole('alert')).toContainText(/^Line 3: .* has no field soup/);

  const twoVotes = lieSourceOf(`  if (message.type !== 'COMMIT') return [message];
  const other = JSON.parse(JSON.stringify(message));
  other.statement.body.digest = digestOf('a secret soup');
  return [message, other];`);
  await startLying(page, twoVotes);
  await writeKey(page, 'lunch', 'pizza');
  await expectNodeStatus(page, 'Ana', /convicted/);
  await pressInRoomMenu(page, 'Forbid lies');
  await expect(myLies(page)).toContainText('Your replica is honest again');
  await press(buttonNamed(page, 'Edit it, and see its messages'));
  const messages = page.getByRole('region', { name: 'Messages', exact: true });
  await expect(messages).toContainText('What your replica has sent');
  await expect(messages).toContainText(/statement\.body\.digest\s+\w{8}…\s*\(differs\)/);
  await expect(page.getByRole('dialog')).toContainText('The facilitator does not allow lies.');
  await press(buttonNamed(page, 'Close'));
  await pressInRoomMenu(page, 'Allow lies');

  const file = await saveRun(page);
  await loadFresh(page, '/#/rooms');
  await page.getByLabel('Play a saved run again').setInputFiles(file);
  await press(buttonNamed(page, 'Run the code and replay'));
  await expect(page.getByText(/every effect and every write is equal/)).toBeVisible();
  await watchRoom(page);
  await page.keyboard.press('End');
  await expectNodeStatus(page, 'Ana', /convicted/);
});

test('an own lie that hangs in a real worker ends with its line, and its replica goes on', async ({
  page,
}) => {
  await startWithBots(page, 4, { protocol: 'pbft' });
  await openEditor(page);
  // In the trial, no replica has a key that begins like a real one.
  const hanging = lieSourceOf(`  const isLive = !signerOf(me).startsWith('00000000');
  while (isLive && message.type === 'COMMIT');
  return [message];`);
  await startLying(page, hanging);
  await writeKey(page, 'lunch', 'rice');
  await expect(myLies(page)).toContainText(/Your own lie has ended\. Line 3: .* does not end/);
  await writeKey(page, 'drink', 'milk');
  await openDetails(page, 'Log');
  await expect(storedValueCell(page, 'drink')).toHaveText('milk');
});

test('a challenge is solved in the page, and a lie from a link runs only after a press', async ({
  page,
}) => {
  await page.goto('/#/code/lie');
  await press(page.getByRole('link', { name: '3. Fork PBFT' }));
  const goals = page.getByRole('list', { name: 'Goals' });
  await expect(goals).toContainText('Not yet');
  await press(buttonNamed(page, 'Show a hint'));
  await type(page, lieSourceOf('return [];'));
  await press(buttonNamed(page, 'Try it'));
  await expect(page.getByText('Silence is only a crash')).toBeVisible();
  await type(page, lieThatForksPbft());
  await press(buttonNamed(page, 'Try it'));
  await expect(page.getByText('Solved.')).toBeVisible();
  await expect(page.getByText('S3 and S4 have decided slot 1 differently.')).toBeVisible();
  await expect(page.getByText('No type errors')).toBeVisible();
  await expectAccessible(page);
  await page.reload();
  await expect(editorOf(page)).toContainText('digestOf([])');
  await expect(page.getByRole('link', { name: /Fork PBFT.*solved/ })).toBeVisible();

  const link = present(
    lieLink({ subject: 'split-hotstuff', liars: [], source: lieThatSplitsHotStuff }),
  );
  const workers: string[] = [];
  await page.goto('about:blank');
  page.on('worker', (worker) => workers.push(worker.url()));
  await page.goto(`/${link}`);
  await expect(page.getByText('It runs only when you press a button.')).toBeVisible();
  await expect(editorOf(page)).toContainText('PROPOSAL');
  expect(workers).toEqual([]);
  await press(buttonNamed(page, 'Try it'));
  await expect(page.getByText('Solved.')).toBeVisible();
});

test('a challenge opens its stored text, and the mark “solved” of other goals does not count', async ({
  page,
}) => {
  const source = lieSourceOf('// My old lie.\nreturn [];');
  const record = JSON.stringify({ source, isForeign: false, passed: { 'stop-pbft': 'digest' } });
  await page.addInitScript(
    (text) => localStorage.setItem('synod-code:lie-stop-pbft', text),
    record,
  );
  await page.goto('/#/code/lie/replay-pbft');
  await expect(editorOf(page)).toContainText('My old lie');
  await expect(page.getByText('Silence is only a crash')).toBeVisible();
  await expect(page.getByRole('link', { name: '1. Replay a command', exact: true })).toBeVisible();
});
