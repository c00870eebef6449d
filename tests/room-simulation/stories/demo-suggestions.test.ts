/** A demo suggests the next thing to try. A visitor who only follows it sees a fork and a conviction. */
import { describe, expect, test } from 'vitest';
import type { RoomProtocolName } from '#protocols/registry.ts';
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { putLunch } from '#runtime/controls/sample-commands.ts';
import { isForked, isLeading } from '#runtime/cluster/seat-view.ts';
import { experimentsIn, suggestionOf } from '#ui/screens/room/suggestions/suggestion.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { pressRun, type TabFate } from '../demo.ts';
import { startFirstLie } from '../fuzzer/first-lie-check.ts';
import { headlineTextOn } from '../fuzzer/headline-check.ts';
import { panelTextsOf } from '../fuzzer/look-back-check.ts';
import type { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { followSuggestion } from '../suggestions.ts';
import { performAction, startLying } from './helpers/actions.ts';
import { addYourPhone, seatPhone } from './helpers/demo-guests.ts';
import { viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inRoom,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const labelOn = ({ view }: Person) => view?.suggestion?.button?.label;

/** Plays a demo from its first commit. The visitor has landed in the last tab that opened. */
function inDemo(
  protocol: RoomProtocolName,
  fates: readonly TabFate[],
  story: (room: SimulatedRoom, visitor: Person) => Promise<void>,
  seed = 1,
): Promise<void> {
  return SimulatedRoom.play(seed, async (room) => {
    await pressRun(room, protocol, fates);
    const visitor = present(room.people.at(-1));
    await waitFor(room, screenWaitMsMax, () => visitor.view?.store.total);
    for (const { tab } of room.people) tab.setHidden(tab !== visitor.tab);
    await story(room, visitor);
  });
}

const nextStepOn = (visitor: Person) =>
  visitor.view?.suggestion?.text.startsWith('Type another word') ? 'Edit' : labelOn(visitor);

/** One receiver of the held proposal gets sushi, and the others the original. */
function sendTwoWords(visitor: Person): void {
  const rows = viewOf(visitor).desk?.desk?.rows;
  const { id, heldFor } = present(rows?.find(({ state }) => state === 'held'));
  present(visitor.screen).deskActions.actAtDesk({
    type: 'send',
    id,
    changes: [{ type: 'word', path: ['batch', 0], value: 'sushi' }],
    original: heldFor.slice(1),
    edited: heldFor.slice(0, 1),
  });
}

/** Follows the suggestions until that of the phone, and returns the buttons without the names in them. */
async function followAll(room: SimulatedRoom, visitor: Person, readingMs: number) {
  const labels: string[] = [];
  while (labels.length < 20) {
    const label = await waitFor(room, 2 * screenWaitMsMax, () => nextStepOn(visitor));
    if (label === 'Add a phone') break;
    // The room's own writes may bring the primary a proposal before the visitor does.
    if (!label.startsWith('Write') || !viewOf(visitor).desk)
      labels.push(label.replace(/^(Restart|Write) .*/, '$1'));
    if (label === 'Edit') sendTwoWords(visitor);
    else await followSuggestion(room, visitor);
    await waitFor(room, screenWaitMsMax, () => nextStepOn(visitor) !== label);
    await room.pass(readingMs);
  }
  return labels;
}

const faults = [
  'Write',
  'Crash the leader',
  'Restart',
  'See the timeline',
  'Partition it',
  'Heal it',
];
const byHand = ['Lie by hand', 'Open its messages', 'Edit', 'Go on'];
const toLie = [...faults, 'Make it lie…'];

describe.each([
  ['raft', 2, [...toLie, 'Try it under PBFT', ...byHand]],
  ['pbft', 3, [...toLie, ...byHand, 'Try it under Raft', 'Make it lie…', 'Start again']],
  ['hotstuff', 3, [...toLie, 'Try it under Raft', 'Start again']],
] as const)('under %s', (protocol, others, path) => {
  const fatesWith = (opened: number) =>
    Array.from({ length: others }, (_, i): TabFate => (i < opened ? 'opens' : 'blocked'));

  test.each([
    { opened: 0, readingMs: 0 },
    { opened: others, readingMs: 1_000 },
    ...bySuiteSize({ quick: [], full: [0, 4_000] }).map((readingMs) => ({ opened: 1, readingMs })),
  ])(
    'the suggestions lead to both results of a lie, with $opened more tabs and $readingMs ms for each',
    ({ opened, readingMs }) =>
      inDemo(protocol, fatesWith(opened), async (room, visitor) => {
        expect(await followAll(room, visitor, readingMs)).toEqual(path);
        const { convictions, seats } = viewOf(visitor);
        expect(convictions.length > 0).toBe(protocol === 'raft');
        expect(seats.some(isForked)).toBe(false);
      }),
  );
});

test('what the visitor has done with other buttons is not suggested, in any tab and after a reload', () =>
  inDemo('raft', ['opens', 'blocked'], async (room, ben) => {
    const ana = present(room.people[0]);
    performAction(ben, { type: 'send', command: putLunch('gnocchi') });
    await expectOnScreens(room, [ben], labelOn, 'Crash the leader');
    ana.tab.setHidden(false);
    ben.tab.reload();
    await expectOnScreens(room, [ana, ben], labelOn, 'Crash the leader');
  }));

test('a crashed follower is restarted first, and does not count as the leader', () =>
  inDemo('raft', ['opens', 'opens'], async (room, visitor) => {
    await followSuggestion(room, visitor);
    await expectOnScreens(room, [visitor], labelOn, 'Crash the leader');
    const { name } = present(viewOf(visitor).seats.find((seat) => !isLeading(seat)));
    performAction(present(room.people.find((one) => one.name === name)), { type: 'crash' });
    await expectOnScreens(room, [visitor], labelOn, `Restart ${name}`);
    await followSuggestion(room, visitor);
    await expectOnScreens(room, [visitor], labelOn, 'Crash the leader');
  }));

test('a visitor who lies at once goes on to the other protocol, to the desk, and then to the phone', () =>
  inDemo('raft', ['blocked', 'blocked'], async (room, ana) => {
    present(startFirstLie(ana));
    await expectOnScreens(room, [ana], labelOn, 'Try it under PBFT');
    expect(await followAll(room, ana, 0)).toEqual(['Try it under PBFT', ...byHand]);
  }));

test('a lie without a result is watched for a while, and then stopped', () =>
  inDemo('raft', ['blocked', 'blocked'], async (room, ana) => {
    await startLying(room, ana, { what: genericLie.silentToAll });
    await expectOnScreens(room, [ana], labelOn, undefined);
    await expectWithin(room, 25_000, () => labelOn(ana), 'Stop this lie');
    await followSuggestion(room, ana);
    await expectOnScreens(room, [ana], labelOn, 'Write “soup”');
  }));

test('a lie is not given up before it is told, also after an earlier one was', () =>
  inDemo('raft', ['blocked', 'blocked'], async (room, ana) => {
    await startLying(room, ana, { what: genericLie.delay });
    await waitFor(room, screenWaitMsMax, () => viewOf(ana).forensics?.liar?.isTold);
    present(ana.screen).facilitatorActions.keepWriting(false);
    await room.pass(3_000);
    performAction(ana, { type: 'behave', behaviours: [] });
    await startLying(room, ana, { what: genericLie.falseReplies });
    await room.pass(25_000);
    expect(ana.view?.suggestion?.text).toMatch(/^The lie is not told yet\. It waits for /);
    await followSuggestion(room, ana);
    await waitFor(room, screenWaitMsMax, () => viewOf(ana).forensics?.liar?.isTold);
    await room.pass(10_000);
    expect(ana.view?.suggestion?.text).toBe('Watch what the lie does to the copies.');
    await expectWithin(room, 15_000, () => labelOn(ana), 'Stop this lie');
  }));

test('a read is no write, and neither is a write without an answer', () =>
  inDemo('raft', ['opens', 'blocked'], async (room, ben) => {
    const isWritten = () => experimentsIn(viewOf(ben)).includes('write');
    const newest = () => viewOf(ben).commands.at(-1)?.state;
    performAction(ben, { type: 'send', command: { op: 'get', key: 'lunch', read: 'log' } });
    await expectWithin(room, screenWaitMsMax, newest, 'done');
    expect(isWritten()).toBe(false);
    performAction(ben, { type: 'cutAll' });
    performAction(ben, { type: 'send', command: putLunch('gnocchi') });
    await expectWithin(room, screenWaitMsMax, newest, 'waiting');
    expect(isWritten()).toBe(false);
    performAction(ben, { type: 'healMine' });
    await expectWithin(room, screenWaitMsMax, isWritten, true);
  }));

test('no fault is suggested while a tab is closed', () =>
  inDemo('raft', ['opens', 'opens'], async (room, visitor) => {
    present(room.people[1]).tab.close();
    const suggestionOn = ({ view }: Person) => [view?.suggestion?.text, view?.suggestion?.button];
    await expectOnScreens(room, [visitor], suggestionOn, [
      'The next step waits for Ben.',
      undefined,
    ]);
  }));

test.each([0, 1])(
  'a cut at tab %i is healed before a restart, which the screen could not see',
  (cut) =>
    inDemo('raft', ['opens', 'blocked'], async (room, ben) => {
      const cutOff = present(room.people[cut]);
      performAction(present(room.people[0]), { type: 'crash' });
      await expectOnScreens(room, [ben], labelOn, 'Restart Ana');
      performAction(cutOff, { type: 'cutAll' });
      await expectOnScreens(room, [ben], labelOn, `Heal ${cutOff.name}`);
      await followSuggestion(room, ben);
      await expectOnScreens(room, [ben], labelOn, 'Restart Ana');
    }),
);

test('a change of the cluster that waits for a quorum leads to the repair', () =>
  inDemo('raft', ['opens', 'blocked'], async (room, ben) => {
    for (const person of room.people) performAction(person, { type: 'crash' });
    void present(ben.screen).facilitatorActions.changeCluster({ protocol: 'pbft' });
    await waitFor(room, screenWaitMsMax, () => ben.view?.header.nextEpoch);
    await expectOnScreens(room, [ben], labelOn, 'Restart Ana');
    await followSuggestion(room, ben);
    await expectOnScreens(room, [ben], ({ view }) => view?.header.protocol, 'pbft');
  }));

const blocked = ['blocked', 'blocked', 'blocked'] as const;
const textOn = ({ view }: Person) => view?.suggestion?.text;

/** Follows the suggestions from the first lie up to the button `label`. */
async function followUpTo(room: SimulatedRoom, ana: Person, label: string): Promise<void> {
  present(startFirstLie(ana));
  await expectOnScreens(room, [ana], labelOn, 'Lie by hand');
  for (let step = 'Lie by hand'; step !== label;) {
    await followSuggestion(room, ana);
    await waitFor(room, screenWaitMsMax, () => nextStepOn(ana) !== step);
    step = await waitFor(room, screenWaitMsMax, () => nextStepOn(ana));
  }
}

test('a view change is no new cluster', () =>
  inDemo('pbft', blocked, async (room, ana) => {
    await followUpTo(room, ana, 'Open its messages');
    const view = viewOf(ana);
    const changing = { role: 'candidate', term: 1, leader: null };
    const seats = view.seats.map((seat) => ({
      ...seat,
      summary: { ...seat.summary, ...changing },
    }));
    const { text } = suggestionOf({ ...view, seats }, { tried: ['fork', 'conviction'] });
    expect(text).toBe('The next step waits for a primary.');
  }));

test('no lie has failed before a proof, and a word that is committed later is explained', () =>
  inDemo('pbft', blocked, async (room, ana) => {
    await followUpTo(room, ana, 'Edit');
    present(ana.screen).facilitatorActions.keepWriting(false);
    sendTwoWords(ana);
    await expectOnScreens(room, [ana], labelOn, 'Go on');
    await followSuggestion(room, ana);
    const isSushi = () => viewOf(ana).store.entries.some(({ value }) => value === 'sushi');
    await waitFor(room, 60_000, isSushi);
    await room.pass(1_000);
    expect(textOn(ana)).not.toContain('failed');
    expect(panelTextsOf(present(ana.screen), null).Lies).toMatch(
      /sushi.?” is a valid write too, so it was committed later, in slot \d/,
    );
  }));

test('a lie that nothing proves has not failed', () =>
  inDemo('pbft', blocked, async (room, ana) => {
    await followUpTo(room, ana, 'Open its messages');
    await startLying(room, ana, { what: genericLie.delay });
    await waitFor(room, screenWaitMsMax, () => viewOf(ana).seats.some(({ hasLied }) => hasLied));
    performAction(ana, { type: 'behave', behaviours: [] });
    await expectOnScreens(room, [ana], textOn, 'Can you lie better by hand, message by message?');
  }));

test('a partition can be healed also while the line follows a lie', () =>
  inDemo('raft', ['blocked', 'blocked'], async (room, ana) => {
    present(startFirstLie(ana));
    await expectOnScreens(room, [ana], labelOn, 'Try it under PBFT');
    const [one, ...others] = viewOf(ana).seats.map(({ id }) => id);
    void present(ana.screen).facilitatorActions.partition([[one], others]);
    await expectOnScreens(room, [ana], labelOn, 'Heal it');
  }));

test('the first suggestion has a way straight to the lie', () =>
  inDemo('raft', ['blocked', 'blocked'], async (room, ana) => {
    await expectOnScreens(
      room,
      [ana],
      ({ view }) => view.suggestion?.shortcut?.label,
      'Skip to the lie',
    );
    await followSuggestion(room, ana, 'shortcut');
    await expectOnScreens(room, [ana], labelOn, 'Try it under PBFT');
  }));

test('Look back shows a conviction under HotStuff as it was, after a change to Raft', () =>
  inDemo('hotstuff', blocked, async (room, ana) => {
    const screen = present(ana.screen);
    present(startFirstLie(ana));
    await expectOnScreens(room, [ana], labelOn, 'Try it under Raft');
    const { at } = present(screen.timeTravel.run.moments.at(-1));
    const then = { ...panelTextsOf(screen, null), Events: expect.stringContaining('You are here') };
    expect(headlineTextOn(ana)).toContain('convicted');
    await followSuggestion(room, ana);
    await expectOnScreens(room, [ana], labelOn, 'Start again');
    expect(panelTextsOf(screen, null).Lies).not.toEqual(then.Lies);
    expect(panelTextsOf(screen, at)).toMatchObject(then);
  }));

test('a conviction beside harm does not count as a lie that has failed', () =>
  inDemo('pbft', ['blocked', 'blocked', 'blocked'], async (room, ana) => {
    present(startFirstLie(ana));
    await expectOnScreens(room, [ana], labelOn, 'Lie by hand');
    const view = viewOf(ana);
    // These liars are more than PBFT tolerates, so a replica that has stopped voting shows harm.
    const harmed = view.seats.map((seat) => ({
      ...seat,
      hasLied: true,
      summary: { ...present(seat.summary), assumptionBroken: 'two commits' },
    }));
    expect(experimentsIn(view)).toContain('conviction');
    expect(experimentsIn({ ...view, seats: harmed })).not.toContain('conviction');
  }));

test('a guest neither holds the line back by a crash or by new lies, nor makes it skip a step', () =>
  inDemo('hotstuff', ['blocked', 'blocked', 'blocked'], async (room, ana) => {
    room.shareLink();
    addYourPhone(ana);
    const zoe = await seatPhone(room, 'Zoe');
    await waitFor(room, screenWaitMsMax, () => labelOn(ana));
    await followSuggestion(room, ana);
    await expectOnScreens(room, [ana], labelOn, 'Crash the leader');
    await startLying(room, zoe, { what: genericLie.silentToAll });
    await room.pass(2_000);
    expect(labelOn(ana)).toBe('Crash the leader');
    performAction(zoe, { type: 'crash' });
    await room.pass(5_000);
    expect(labelOn(ana)).toBe('Crash the leader');
  }));

test('the line stays closed in all tabs, until one shows it again', () =>
  inDemo('raft', ['opens', 'blocked'], async (room, ben) => {
    const ana = present(room.people[0]);
    const isClosedOn = ({ view }: Person) => view?.suggestion?.isClosed;
    present(ben.screen).setSuggestionsClosed(true);
    ana.tab.setHidden(false);
    await expectOnScreens(room, room.people, isClosedOn, true);
    present(ana.screen).setSuggestionsClosed(false);
    await expectOnScreens(room, room.people, isClosedOn, false);
  }));

test('a room that a facilitator leads suggests nothing', () =>
  inRoom(async (room) => {
    await expectOnScreens(room, room.people, ({ view }) => view?.suggestion, null);
  }));
