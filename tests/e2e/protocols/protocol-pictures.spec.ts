/** Each protocol's own pictures are drawn in a real page, with a simulated cluster. A new picture needs a line here. */
import type { Locator, Page } from '@playwright/test';
import { protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import { controlReplica } from '../helpers/alone.ts';
import { expectAccessible } from '../helpers/axe.ts';
import { startWithBots } from '../helpers/bots.ts';
import { openMyPart, playFastest } from '../helpers/controls.ts';
import { openDetails } from '../helpers/details.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { buttonNamed, press } from '../helpers/room.ts';

/** The role and the name of a picture, and words that it shows once the cluster has worked. */
type ExpectedElement = readonly [
  role: Parameters<Page['getByRole']>[0],
  name: RegExp,
  words: RegExp,
];

/** `losses` is drawn only in a room (noconsensus.spec.ts), and `wall` is in every-protocol.spec.ts. */
const parts = ['closeUp', 'copies', 'mine'] as const;
type Sights = Partial<Record<(typeof parts)[number], ExpectedElement>>;

const ballots: Sights = { closeUp: ['region', /^Ballots of slot \d+$/, /chosen here/] };
const tree: Sights = { closeUp: ['region', /^Block tree$/, /put \w+ = \w+\s*committed/] };

const sights: Partial<Record<ProtocolName, Sights>> = {
  paxos: ballots,
  multipaxos: ballots,
  fastpaxos: ballots,
  vr: { closeUp: ['region', /^The labels in view 0$/, /Ana\s*leads v0/] },
  zab: { closeUp: ['table', /^Phases$/, /(broadcast.*){3}/s] },
  pbft: { closeUp: ['region', /^Slot \d+, as \w+ sees it$/, /(C\s*counted.*){3}/s] },
  tendermint: { closeUp: ['region', /^Rounds of height \d+$/, /decided \w+/] },
  hotstuff: tree,
  jolteon: tree,
  basichotstuff: tree,
  honeybadger: { closeUp: ['table', /^Batches$/, /taken.*put \w+/s] },
  noconsensus: { copies: ['region', /^The copy of each replica$/, /lunch/] },
  generals: {
    closeUp: ['region', /^Who heard what$/, /attack|retreat/],
    mine: ['list', /^What you were told$/, /“Ana said: (attack|retreat)\.”/],
  },
  benor: {
    closeUp: ['list', /^Instances by their last phase$/, /expected \d/],
    mine: ['group', /^What I know$/, /Phase \d+: \d of \d\s+(reports|proposals) are in/],
  },
  commoncoin: {
    closeUp: ['region', /^The coin$/, /Instance \d+, round \d+/],
    mine: ['region', /^My coin$/, /Round \d+: /],
  },
};

const speed = (page: Page): Locator => page.getByLabel(/^Speed/);
const choose = (page: Page, name: string) => press(page.getByRole('radio', { name, exact: true }));

test('every picture of the registry has its line', () => {
  const having = (of: (name: ProtocolName) => Partial<Record<keyof Sights, unknown>>) =>
    protocolNames.flatMap((name) =>
      parts.filter((part) => of(name)[part]).map((part) => `${name} ${part}`),
    );
  expect(having((name) => sights[name] ?? {})).toEqual(having(protocolUiOf));
});

/** The check takes seconds, so it is made only for pictures with much markup of their own. */
const checkedByAxe: readonly ProtocolName[] = ['tendermint', 'honeybadger', 'generals', 'benor'];

for (const protocol of protocolNames.filter((name) => sights[name])) {
  test(`${protocol}: its pictures are drawn`, async ({ page }) => {
    await page.goto(`/#/alone/${protocol}`);
    // Ana is the commander of the generals, and hears nothing.
    await controlReplica(page, 'Ben');
    await openDetails(page, 'Log');
    await playFastest(page);
    const hasMine = sights[protocol]?.mine !== undefined;
    if (hasMine) await openMyPart(page);
    for (const [role, name, words] of Object.values(sights[protocol] ?? {}))
      await expect(page.getByRole(role, { name })).toContainText(words);
    if (!checkedByAxe.includes(protocol)) return;
    await speed(page).press('Home');
    if (hasMine) await openMyPart(page);
    await expectAccessible(page);
  });
}

test('the ballots of Paxos lead back to an earlier slot', async ({ page }) => {
  const ballotsOf = (slot: number) =>
    page.getByRole('region', { name: `Ballots of slot ${slot}`, exact: true });
  await page.goto('/#/alone/multipaxos');
  await openDetails(page, 'Log');
  await press(buttonNamed(page, 'Look back'));
  await speed(page).press('Home');
  const shown = await page
    .getByRole('region', { name: /^Ballots of slot/ })
    .getAttribute('aria-label');
  await press(buttonNamed(page, 'Earlier slot'));
  await expect(ballotsOf(Number(shown?.split(' ').at(-1)) - 1)).toContainText('chosen here');
});

test('the matrix of PBFT shows a slot as another replica sees it, chosen by keyboard', async ({
  page,
}) => {
  await page.goto('/#/alone/pbft');
  await openDetails(page, 'Log');
  const witness = page.getByLabel('As seen by');
  await witness.selectOption({ index: 0 });
  await witness.press('ArrowDown');
  await expect(page.getByRole('region', { name: /^Slot \d+, as Ben sees it$/ })).toBeVisible();
});

test('Viewstamped Replication shows how a new primary chose its log', async ({ page }) => {
  await page.goto('/#/scenarios/vr/whose-log');
  await choose(page, 'The choice');
  const choice = page.getByRole('region', { name: /^The choice of a log for view/ });
  await expect(choice).toContainText(/Newest label\?.*chosen.*S\d chose/s);
});

test('a room of students’ files shows whether a replica has broken a rule', async ({ page }) => {
  await startWithBots(page, 3, { protocol: 'own' });
  await openDetails(page, 'Log');
  const breaches = page.getByRole('region', { name: 'Broken rules' });
  await expect(breaches).toHaveText('No replica reports a broken rule.');
});
