/** Rooms of real tabs, opened and used through the screen. */
import type { BrowserContext, Locator, Page } from '@playwright/test';
import { timingOf, type PaceChoice } from '#protocols/shared/contract/timing.ts';
import { familyOf, protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { openDetails } from './details.ts';
import { expect } from './expect.ts';
import { waitTimeoutMs } from './timeout.ts';
import { drawIntervalMs, leaderNode, readMemberId, readRoomView } from './screen.ts';
import { present } from '../../setup/present.ts';

/** The first opens the room. */
const names = ['Ana', 'Ben', 'Cleo', 'Dan', 'Eva', 'Finn', 'Gus'] as const;

/** Names with invisible joiners: an emoji, and a Persian half-space. */
export const namesWithJoiners = ['👩\u200d🚀 Zoe', 'علی\u200cرضا'] as const;

/** For `waitForFunction`, which otherwise looks once a frame: a background tab has few. */
const promptly = { polling: 50, timeout: waitTimeoutMs };

/**
 * Brings the tab of `what` to the front and presses it. Chromium draws a background tab only once a second, and
 * Playwright waits until an element is in the same place for two frames.
 */
export async function press(what: Locator): Promise<void> {
  await what.page().bringToFront();
  await what.click({ timeout: waitTimeoutMs });
}

/** Longest election timeout of a pace, in ms. */
export const electionTimeoutMs = (profile: PaceChoice): number =>
  timingOf(profile).electionTicksMax;

/**
 * A pace whose election timeouts, 4 to 8 s, outlast a stall. Slow clocks would not keep a leader of Raft: it steps down
 * after a stall that is longer than the shortest timeout by the true clock (K13).
 */
export const steadyPace: PaceChoice = { tripMs: 380 };

export interface NamedTab {
  readonly name: string;
  readonly page: Page;
}

export interface TabRoom {
  readonly code: string;
  /** Of the server, without a slash; empty for the configured one. */
  readonly url: string;
  /** In the order of the roster. */
  readonly tabs: readonly NamedTab[];
}

export interface RoomOptions {
  readonly protocol?: RoomProtocolName;
  readonly profile?: PaceChoice;
  readonly url?: string;
  /** Whether the room writes by itself, as it does for people. By default it does not, so that a test can count entries. */
  readonly keepWriting?: boolean;
}

/** Of the radio buttons in the lobby and for the next epoch. */
const paceTitles = { lecture: /Lecture/, wifi: /Wi-Fi/, fast: /Fast/ } as const;

const form = (page: Page, button: string): Locator =>
  page.locator('form', { has: page.getByRole('button', { name: button, exact: true }) });

/** Sets the switch *Keep writing* as the facilitator, also in a lobby. */
export async function setKeepWriting(page: Page, isOn: boolean): Promise<void> {
  await page.waitForFunction(() => globalThis.synod.screen?.session.isFacilitator, null, promptly);
  await page.evaluate((on) => globalThis.synod.screen?.facilitatorActions.keepWriting(on), isOn);
}

/** As the facilitator in a lobby. *Start* then adds only the bots that the protocol cannot run without. */
export async function askForNoBots(page: Page): Promise<void> {
  await page.evaluate(() => globalThis.synod.screen?.facilitatorActions.chooseSeats(1));
}

/** Opens a room from the page *Rooms*; resolves to its code. */
export async function startRoom(
  page: Page,
  name: string,
  url = '',
  { keepWriting = false }: Pick<RoomOptions, 'keepWriting'> = {},
): Promise<string> {
  await page.goto(`${url}/#/rooms`);
  const start = form(page, 'Start a room');
  await start.getByLabel('Your name').fill(name);
  await press(start.getByRole('button'));
  await expect(page).toHaveURL(/#\/r\/[0-9A-Z]{6}$/);
  await setKeepWriting(page, keepWriting);
  return page.url().slice(-6);
}

/** Enters a name on a page that asks for one. */
export async function enterName(page: Page, name: string): Promise<void> {
  const join = page.locator('form:has(#guest)');
  await join.getByLabel('Your name').fill(name);
  await press(join.getByRole('button'));
}

/** Types a code or a link into the form for it, and sends it. */
export async function enterCode(page: Page, typed: string): Promise<void> {
  await page.getByLabel('Room code').fill(typed);
  await press(buttonNamed(page, 'Join the room'));
}

export async function openLink(page: Page, { url, code }: Pick<TabRoom, 'code' | 'url'>) {
  await page.goto(`${url}/#/r/${code}`);
}

/** Enters a name. If the browser keeps free seats of the room, the page offers those first. */
export async function joinAsNewMember(page: Page, name: string): Promise<void> {
  const anew = buttonNamed(page, 'Join as somebody new');
  await expect(anew.or(buttonNamed(page, 'Join'))).toBeVisible();
  if (await anew.isVisible()) await press(anew);
  await enterName(page, name);
}

/** Opens the link of a room and gives a name. */
export async function joinRoom(page: Page, room: Pick<TabRoom, 'code' | 'url'>, name: string) {
  await openLink(page, room);
  await enterName(page, name);
}

/**
 * Waits until the facilitator's tab knows of `n` members. Seats are in the order of arrival, and a guest who is still
 * making a key could be overtaken by the next.
 */
async function expectArrived(page: Page, n: number): Promise<void> {
  await page.waitForFunction(
    (count) => globalThis.synod.screen?.session.members.present().length === count,
    n,
    promptly,
  );
}

/** `n` tabs in the lobby of a new room, all linked. *Start* adds only the bots that the protocol cannot run without. */
export async function openLobby(
  context: BrowserContext,
  n: number,
  { protocol = 'raft', profile = 'wifi', url = '', keepWriting = false }: RoomOptions = {},
): Promise<TabRoom> {
  const tabs: NamedTab[] = [];
  for (const name of names.slice(0, n)) tabs.push({ name, page: await context.newPage() });
  const [first, ...others] = tabs;
  if (!first) throw new Error('a room needs a tab');
  const code = await startRoom(first.page, first.name, url, { keepWriting });
  const room = { code, url, tabs };
  await Promise.all(others.map(({ page }) => openLink(page, room)));
  for (const [i, { page, name }] of others.entries()) {
    await enterName(page, name);
    await expectArrived(first.page, i + 2);
  }
  await askForNoBots(first.page);
  if (profile !== 'wifi') await choosePace(first.page, profile);
  if (protocol !== 'raft') await chooseProtocol(first.page, protocol);
  for (const { page } of tabs) await expectLinked(page, n);
  return room;
}

/** Opens a folded row of the lobby, or of *Change the cluster*. In a phone's lobby, it opens *Settings* first. */
export async function unfoldRow(
  page: Page,
  title: 'Seat or screen' | 'Timeouts' | 'Options' | 'Seats' | 'Keys and values',
): Promise<void> {
  await openSettings(page);
  const row = page.getByRole('button', { name: new RegExp(`^${title} `) });
  if ((await row.getAttribute('aria-expanded')) === 'false') await press(row);
}

async function openSettings(page: Page): Promise<void> {
  const settings = page.getByRole('button', { name: /^Settings / });
  const rows = page.getByRole('button', { name: /^Timeouts / });
  await expect(rows.or(settings).first()).toBeVisible();
  if (!(await rows.isVisible())) await press(settings);
}

/** Closes the sheet *Settings* of a phone's lobby, if it is open. */
async function closeSettings(page: Page): Promise<void> {
  const close = page.getByRole('dialog', { name: 'Settings' }).getByLabel('Close');
  if (await close.isVisible()) await press(close);
}

/** The lobby has a button only for the timeouts that it has measured itself. */
async function choosePace(page: Page, pace: PaceChoice): Promise<void> {
  if (typeof pace !== 'string') {
    return page.evaluate(
      (chosen) => globalThis.synod.screen?.facilitatorActions.chooseProfile(chosen),
      pace,
    );
  }
  await unfoldRow(page, 'Timeouts');
  await press(page.getByRole('radio', { name: paceTitles[pace] }));
  await closeSettings(page);
}

/** Chooses a protocol as the facilitator, in the lobby or for the next epoch. */
export async function chooseProtocol(page: Page, protocol: RoomProtocolName): Promise<void> {
  const { title, forms } = familyOf(protocol);
  const name = new RegExp(`^${title} `);
  await openSettings(page);
  const card = page
    .getByRole('group', { name: 'Protocol', exact: true })
    .getByRole('radio', { name });
  if (await card.isVisible()) await press(card);
  else {
    await press(page.getByRole('button', { name: /^\d+ more/ }));
    await press(page.getByRole('dialog', { name: 'More protocols' }).getByRole('button', { name }));
  }
  await expect(card).toBeChecked();
  const form = forms.find((one) => one.name === protocol);
  if (form && form !== forms[0]) {
    await unfoldDetails(page);
    const group = page.getByRole('group', { name: `Which ${title}` });
    await press(group.getByRole('radio', { name: new RegExp(`^${form.title}`) }));
  }
  await closeSettings(page);
  // A radio button is checked at once. The rest of a lobby follows when the room has the choice.
  const start = page.getByRole('button', { name: `Start ${protocolNamed(protocol).title}` });
  await expect(start).toBeVisible();
}

/** Opens the forms and options of the protocol. */
export const unfoldDetails = (page: Page): Promise<void> => unfoldRow(page, 'Options');

/** Makes a laptop in the lobby a wall. One with an agenda or a remote is one already. */
export async function beScreen(page: Page): Promise<void> {
  await page.waitForFunction(() => globalThis.synod.screen?.view, null, promptly);
  if (!(await page.evaluate(() => globalThis.synod.screen?.seatChoice.wantsSeat))) return;
  await unfoldRow(page, 'Seat or screen');
  await press(page.getByRole('radio', { name: /Be a screen/ }));
}

/** Turns on the option of the protocol whose title begins so. Its box is checked once the room has the choice. */
export async function turnOnOption(page: Page, title: string): Promise<void> {
  await unfoldDetails(page);
  const box = page.getByRole('checkbox', { name: new RegExp(`^${title}`) });
  await press(box);
  await expect(box).toBeChecked();
  await closeSettings(page);
}

/** Chooses so many `seats`, as the facilitator in the lobby. *Start* gives the free ones to bots. */
export async function fillUpWithBots(page: Page, seats: number): Promise<void> {
  const shown = page.getByRole('status').filter({ hasText: /^\d+ seats?$/ });
  for (let size = Number.parseInt(await shown.innerText(), 10); size !== seats;) {
    await press(buttonNamed(page, size < seats ? 'One seat more' : 'One seat fewer'));
    size += Math.sign(seats - size);
    await expect(shown).toHaveText(new RegExp(`^${size} `));
  }
}

/** All that a guest sees of a lobby at first. */
export const welcomeOn = (page: Page): Locator =>
  page.getByRole('heading', { name: /, you are in\.$/ });

/** Brings a guest from the welcome to the whole lobby. A facilitator has it already. */
export async function showWholeLobby(page: Page): Promise<void> {
  await expect(welcomeOn(page).or(buttonNamed(page, 'Details'))).toBeVisible();
  if (!(await welcomeOn(page).isVisible())) return;
  await press(buttonNamed(page, 'Room'));
  await press(buttonNamed(page, 'Show invitation and settings'));
}

/** Opens *Details* of a lobby, which has the links between the devices. */
export async function openLobbyDetails(page: Page): Promise<void> {
  await showWholeLobby(page);
  await press(buttonNamed(page, 'Details'));
}

/** The lobby shows `n` people, with or without a seat, and all are connected with each other. */
export async function expectLinked(page: Page, n: number): Promise<void> {
  await expect(page.getByRole('img', { name: /^Room code/ }).or(welcomeOn(page))).toBeVisible();
  const linkedPeople = async () => {
    const members = await readRoomView(page, 'members');
    const isLinked = ({ id, linkedWith }: (typeof members)[number]) =>
      members.every((other) => other.id === id || linkedWith.includes(other.id));
    return members.every(isLinked) ? members.filter(({ bot }) => bot === '').length : 'not linked';
  };
  await expect.poll(linkedPeople, { intervals: [drawIntervalMs] }).toBe(n);
}

/** Presses Start and waits until every tab has left the lobby. */
export async function startEpoch({ tabs }: Pick<TabRoom, 'tabs'>): Promise<void> {
  await press(tabAt(tabs, 0).page.getByRole('button', { name: /^Start / }));
  for (const { page } of tabs) await expectEpoch(page, 1);
}

/** Waits until the screen has drawn epoch `epoch`. Only the inspector says its number. */
export async function expectEpoch(page: Page, epoch: number): Promise<void> {
  await page.waitForFunction(
    (number) => globalThis.synod?.screen?.view?.header.epoch === number,
    epoch,
    promptly,
  );
}

/** A running room of `n` replicas with a leader that everybody follows. */
export async function openRoom(
  context: BrowserContext,
  n: number,
  options: RoomOptions = {},
): Promise<TabRoom> {
  const room = await openLobby(context, n, options);
  await startEpoch(room);
  await waitForLeader(room.tabs);
  return room;
}

export interface LeaderTab extends NamedTab {
  readonly term: number;
}

/** Waits until the screens of all of `tabs` name the same leader, one of them, with its term. */
export async function waitForLeader(tabs: readonly NamedTab[], timeout = waitTimeoutMs) {
  let found: LeaderTab | null = null;
  const look = async (): Promise<string> => {
    const seen = await Promise.all(tabs.map(({ page }) => leaderNode(page)));
    const [first] = seen;
    const tab = tabs.find(({ name }) => name === first?.name);
    const agreed = seen.every(
      (other) => other?.name === first?.name && other?.term === first?.term,
    );
    found = first && tab && agreed ? { ...tab, term: first.term } : null;
    return found ? 'one leader' : JSON.stringify(seen);
  };
  await expect.poll(look, { timeout, intervals: [drawIntervalMs] }).toBe('one leader');
  return found as unknown as LeaderTab;
}

export const tabsExcept = (
  tabs: readonly NamedTab[],
  ...gone: readonly NamedTab[]
): readonly NamedTab[] => tabs.filter(({ name }) => !gone.some((tab) => tab.name === name));

/** The tab at `index`, which must be there. */
export function tabAt<T extends object>(tabs: readonly T[], index: number): T {
  const tab = tabs[index];
  if (!tab) throw new Error(`there is no tab ${index}`);
  return tab;
}

// Tests send many commands and look for them on every tab. Searching by role would take a third of their time.

/** Types a command and sends it. */
export async function sendCommand(page: Page, command: string): Promise<void> {
  const form = commandFormOn(page);
  await form.locator('input').fill(command);
  await press(form.locator('button'));
}

const commandFormOn = (page: Page): Locator => page.locator('form:has(input[data-command])');

/** The line beside the field, while it is about `command`. It has the newest command, without a `put`. */
export const commandOutcomeLine = (page: Page, command: string): Locator =>
  page
    .locator('[role=status]')
    .filter({ has: page.locator('code', { hasText: command.replace(/^put /, '') }) });

/** Sends `put key = value` and waits for the answer. */
export async function writeKey(page: Page, key: string, value: string): Promise<void> {
  const [before] = present(await commandFormOn(page).getAttribute('data-newest')).split(' ');
  await sendCommand(page, `put ${key} = ${value}`);
  // Until it is drawn, an equal command that is done already would count.
  await expect(commandFormOn(page)).not.toHaveAttribute(
    'data-newest',
    new RegExp(`^${before}( |$)`),
    promptly,
  );
  await expectCommandDone(page, `put ${key} = ${value}`);
}

/** Waits until the newest command begins with `command`, and is acknowledged. */
export async function expectCommandDone(page: Page, command: string): Promise<void> {
  await expect
    .poll(() => commandFormOn(page).getAttribute('data-newest'))
    .toContain(` done ${command}`);
}

/** The value of `key` in the replicated state, under *Details: Log*. */
export const storedValueCell = (page: Page, key: string): Locator =>
  page
    .locator(`table:has(caption:has-text("Keys and values")) tr:has(th:text-is("${key}")) td`)
    .filter({ visible: true });

/** Waits until every one of `tabs` shows `key = value` in its state. Their inspectors stay open. */
export async function waitCommitted(
  tabs: readonly NamedTab[],
  key: string,
  value: string,
): Promise<void> {
  for (const { page } of tabs) {
    await openDetails(page, 'Log');
    await expect(storedValueCell(page, key)).toHaveText(value);
  }
}

export function buttonNamed(page: Page, name: string): Locator {
  // The name of an answer begins with its letter.
  const answer = page.getByRole('group', { name: 'Answers' }).getByRole('button');
  return page
    .getByRole('button', { name, exact: true })
    .or(answer.filter({ has: page.getByText(name, { exact: true }) }));
}

/** Opens the popover *More faults*, and presses the button with `label` in it. */
export async function pressInMoreFaults(page: Page, label: string): Promise<void> {
  const popover = page.getByRole('group', { name: 'More faults' });
  if (!(await popover.isVisible())) await press(buttonNamed(page, 'More faults'));
  await press(popover.getByRole('button', { name: label, exact: true }));
}

/** Opens *My links*. It stays open until a press outside *My replica*. */
export async function openMyLinks(page: Page): Promise<Locator> {
  const links = page.getByRole('region', { name: 'My links' });
  if (!(await links.isVisible())) await pressInMoreFaults(page, 'My links');
  return links;
}

/** Cuts the links of `page` to `others`, on its own screen. */
export async function cutOff(page: Page, others: readonly NamedTab[]): Promise<void> {
  await openMyLinks(page);
  for (const { name } of others) await press(buttonNamed(page, `Cut off ${name}`));
}

/** Adds a latecomer, who is an observer, to a running room. */
export async function joinLate(room: TabRoom, page: Page, name: string): Promise<NamedTab> {
  await openLink(page, room);
  await joinAsNewMember(page, name);
  await expect(page.getByText('You watch.')).toBeVisible();
  return { name, page };
}

/** Waits until the facilitator's `page` has the key of `guest`. Without it, the guest gets no seat in the next epoch. */
export async function expectGuestKnown(page: Page, guest: Page): Promise<void> {
  const id = await readMemberId(guest);
  const isKnown = async () =>
    (await readRoomView(page, 'members')).some((one) => one.id === id && one.hasLinked);
  await expect.poll(isKnown, { intervals: [drawIntervalMs] }).toBe(true);
}

/** Closes a tab, and waits in `other` until its seat is free. A page looks only once for the seats that it offers. */
export async function closeTab(page: Page, other: Page): Promise<void> {
  const lock = `synod-seat-${await readMemberId(page)}`;
  await page.close();
  await other.evaluate((name) => navigator.locks.request(name, () => undefined), lock);
}
