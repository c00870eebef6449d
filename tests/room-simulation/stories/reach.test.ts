/** Each tab of a demo can act on every replica of its browser, and on no other. */
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { seatsForOneFault } from '#protocols/registry.ts';
import { reachChannelName } from '#app/tabs/reach-channel.ts';
import { silentMsMax } from '#app/tabs/replica-reach.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { dockLineText } from '#ui/panels/controls/dock-line.ts';
import { present } from '../../setup/present.ts';
import { pressRun, type TabFate } from '../demo.ts';
import { menuLieOn } from '../fuzzer/first-lie-check.ts';
import { withoutIsolates } from '../fuzzer/headline-check.ts';
import { parseFuzzPlan } from '../fuzzer/plan.ts';
import { playFuzzPlan } from '../fuzzer/play-plan.ts';
import { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { performAction, startNextEpoch } from './helpers/actions.ts';
import { addYourPhone } from './helpers/demo-guests.ts';
import { convictedNamesOn, seatOn, sessionOf, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  expectWithin,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

type Protocol = 'raft' | 'pbft' | 'hotstuff';
type Tabs = readonly [Person, Person, Person, Person];

/** The fate of each further tab. A phone opens none. */
const browsers = {
  tabs: (): TabFate => 'opens',
  'a popup blocker': (i: number): TabFate => (i === 0 ? 'opens' : 'blocked'),
  'a phone': (): TabFate => 'blocked',
};

function inDemo(
  protocol: Protocol,
  browser: keyof typeof browsers,
  story: (room: SimulatedRoom, tabs: Tabs) => Promise<void>,
): Promise<void> {
  return SimulatedRoom.play(1, async (room) => {
    const seats = seatsForOneFault(protocol);
    const fates = Array.from({ length: seats - 1 }, (_, i) => browsers[browser](i));
    await pressRun(room, protocol, fates);
    await expectOnScreens(room, room.people, ({ view }) => (view?.store.total ?? 0) > 0, true);
    await expectOnScreens(room, room.people, (tab) => inReachOn(tab).length, seats);
    await story(room, [...room.people] as unknown as Tabs);
  });
}

/** A person sees one tab, and the browser hides the others. */
function lookAt(room: SimulatedRoom, shown: Person): void {
  for (const person of room.people) person.tab.setHidden(person !== shown);
}

const inReachOn = ({ view }: Person) =>
  view?.seats.filter(({ isInReach }) => isInReach).map(({ name }) => name) ?? [];
const cardOn = ({ view }: Person) => view?.docked?.view.replica;
const lineOn = (viewer: Person) => withoutIsolates(dockLineText(present(cardOn(viewer)).line));
const giveDock = ({ screen }: Person, id: MemberId | null) => present(screen).giveDock(id);
const conditionOf = (owner: Person) => sessionOf(owner).machine?.condition;

const trueSession = (room: SimulatedRoom, id: MemberId) =>
  present(room.people.flatMap(({ sessions }) => sessions).find((session) => session.id === id));

async function pressAtDock(room: SimulatedRoom, viewer: Person, label: string): Promise<void> {
  const action = await waitFor(room, 2_000, () => {
    const { buttons = [], moreButtons = [] } = cardOn(viewer) ?? {};
    const press = [...buttons, ...moreButtons].find((one) => one.label === label)?.press;
    return press?.type === 'perform' && press.action;
  });
  present(viewer.screen).reach.performAt(present(viewOf(viewer).docked).seat.id, action);
}

/** Presses *Lie…* and *Start lying*. Resolves to the names of those who are told the second word. */
async function lieAtDock(room: SimulatedRoom, viewer: Person): Promise<readonly string[]> {
  const view = () => ({ ...viewOf(viewer), ...viewOf(viewer).docked?.view });
  const { action } = await waitFor(room, screenWaitMsMax, () => menuLieOn(view(), 0));
  present(viewer.screen).reach.performAt(present(view().docked).seat.id, action);
  return present(action.behaviours[0]?.to).map((place) => present(view().seats[place]).name);
}

/** The leader, unless that is the viewer's own replica. */
async function otherLeaderOn(room: SimulatedRoom, viewer: Person) {
  const leader = await waitFor(room, screenWaitMsMax, () => viewOf(viewer).seats.find(isLeading));
  return leader.mine ? present(viewOf(viewer).seats.find(({ mine }) => !mine)) : leader;
}

describe.each(['raft', 'pbft', 'hotstuff'] as const)('%s', (protocol) => {
  test.each(['tabs', 'a popup blocker', 'a phone'] as const)(
    'with %s, one tab crashes another replica, restarts it and makes it lie',
    (browser) =>
      inDemo(protocol, browser, async (room) => {
        const visitor = present(room.people.at(-1));
        lookAt(room, visitor);
        const { id, name } = await otherLeaderOn(room, visitor);
        giveDock(visitor, id);
        await expectText(room, () => lineOn(visitor), `Without ${name}`, 1_000);

        await pressAtDock(room, visitor, 'Crash');
        await expectText(room, () => lineOn(visitor), /^Crashed/, 1_000);
        expect(trueSession(room, id).machine?.condition).toBe('crashed');
        expect(conditionOf(visitor)).toBe('running');
        await pressAtDock(room, visitor, 'Restart');
        await room.pass(5_000);
        expect(trueSession(room, id).machine?.condition).toBe('running');

        await lieAtDock(room, visitor);
        await expectOnScreens(room, [visitor], ({ view }) => view?.lie?.liar, id);
        if (protocol === 'raft') await waitFor(room, 30_000, () => seatOn(visitor, { name })?.fork);
        else await expectOnScreens(room, [visitor], convictedNamesOn, [name]);
        await pressAtDock(room, visitor, 'Stop lying');
        await expectWithin(room, 1_000, () => trueSession(room, id).forensics.isLying, false);
        await expectOnScreens(room, [visitor], ({ view }) => view?.lie, null);
      }),
  );

  test('the card is true, and acts, across a partition and from a replica that is cut off', () =>
    inDemo(protocol, 'tabs', async (room, [ana, ben]) => {
      lookAt(room, ben);
      const benId = sessionOf(ben).id;
      const others = viewOf(ben).seats.flatMap(({ id }) => (id === benId ? [] : id));
      void ben.screen?.facilitatorActions.partition([[benId], others]);
      await waitFor(room, screenWaitMsMax, () => sessionOf(ana).links.isOnOtherSide(benId));
      performAction(ben, { type: 'cutAll' });
      await waitFor(room, screenWaitMsMax, () => seatOn(ben, { name: 'Ana' })?.stale);

      giveDock(ben, sessionOf(ana).id);
      await pressAtDock(room, ben, 'Crash');
      await expectText(room, () => lineOn(ben), /^Crashed/, 1_000);
      expect(conditionOf(ana)).toBe('crashed');
      // No trace has told this screen of the crash.
      expect(present(seatOn(ben, { name: 'Ana' })).condition).not.toBe('crashed');
    }));
});

test.each(['tabs', 'a phone'] as const)(
  'with %s, another replica forks Raft, tells the same lie under PBFT, and keeps the dock',
  (browser) =>
    inDemo('raft', browser, async (room) => {
      const visitor = present(room.people.at(-1));
      lookAt(room, visitor);
      const { id, name } = await otherLeaderOn(room, visitor);
      giveDock(visitor, id);
      const victims = await lieAtDock(room, visitor);
      expect(victims).not.toContain(name);
      await waitFor(room, 30_000, () => seatOn(visitor, { name })?.fork);
      void visitor.screen?.facilitatorActions.repeatLieUnder('pbft');
      await expectWithin(room, 30_000, () => convictedNamesOn(visitor), [name]);
      expect(viewOf(visitor).docked?.seat.id).toBe(id);
      await pressAtDock(room, visitor, 'Stop lying');
    }),
);

test('a lie that neither a log nor a proof shows is drawn where its dock is, and only once', () =>
  inDemo('pbft', 'tabs', async (room, [ana, ben, eva]) => {
    const { id } = sessionOf(eva);
    giveDock(ben, id);
    await room.pass(500);
    const silence = { what: 'G1', to: null, with: [], when: null };
    ben.screen?.reach.performAt(id, { type: 'behave', behaviours: [silence] });
    await expectOnScreens(room, [ben, eva], ({ view }) => view?.lie?.isPrivate, true);
    expect(viewOf(ana).lie).toBeNull();

    ben.screen?.closeLie();
    giveDock(ben, null);
    giveDock(ben, id);
    await room.pass(2_000);
    expect(viewOf(ben).lie).toBeNull();
  }));

test.each(['goodbye', 'vanished'] as const)(
  'a tab that closes (%s) is a fault: its replica leaves reach, the card says so, and both return with the tab',
  (ending) =>
    inDemo('raft', 'tabs', async (room, [ana, ben]) => {
      const { id } = sessionOf(ana);
      giveDock(ben, id);
      ana.tab.close(ending);
      await expectText(room, () => lineOn(ben), /^Out of reach/, silentMsMax + 1_000);
      expect(inReachOn(ben)).toEqual(['Ben', 'Eva']);
      expect(cardOn(ben)?.buttons.map(({ press }) => press.type)).toEqual(Array(4).fill('refuse'));
      await waitFor(room, screenWaitMsMax, () => seatOn(ben, { name: 'Ana' })?.stale);

      ana.reopens = viewOf(ben).header.tabUrl;
      ana.comeBack();
      await waitFor(room, screenWaitMsMax, () => ana.view && conditionOf(ana) === 'running');
      await pressAtDock(room, ben, 'Crash');
      await expectWithin(room, 1_000, () => conditionOf(ana), 'crashed');
    }),
);

test('a frozen tab leaves reach, and performs no old action when it wakes', () =>
  inDemo('raft', 'tabs', async (room, [ana, ben]) => {
    giveDock(ben, sessionOf(ana).id);
    await room.pass(500);
    ana.tab.freeze();
    await pressAtDock(room, ben, 'Crash');
    await room.pass(20_000);
    expect(lineOn(ben)).toMatch(/^Out of reach/);
    ana.tab.show();
    await expectText(room, () => lineOn(ben), /with(out)? Ana/i);
    expect(conditionOf(ana)).toBe('running');
  }));

test('a bot keeps the dock when it moves to another tab, and gives it back when it loses its seat', () =>
  inDemo('pbft', 'a popup blocker', async (room, [ana, ben]) => {
    const { id } = present(seatOn(ben, { name: 'Bot 2' }));
    giveDock(ben, id);
    ana.tab.close();
    await waitFor(room, screenWaitMsMax, () => ben.sessions.length === 3);
    await room.pass(3_000);
    await pressAtDock(room, ben, 'Pause');
    await expectText(room, () => lineOn(ben), /^Paused/, 1_000);

    const seats = viewOf(ben).seats.flatMap((seat) => (seat.id === id ? [] : seat.id));
    void ben.screen?.facilitatorActions.changeCluster({
      protocol: 'raft',
      state: 'empty',
      seats,
      size: 3,
    });
    await expectOnScreens(room, [ben], ({ view }) => view?.header.protocol, 'raft');
    expect(ben.screen?.reach.docked).toBeNull();
  }));

test('while lies are forbidden, the card says so, and no other tab starts one', () =>
  inDemo('raft', 'tabs', async (room, [ana, ben]) => {
    giveDock(ben, sessionOf(ana).id);
    void ben.screen?.facilitatorActions.allowLies(false);
    const lieButton = () => cardOn(ben)?.buttons.find(({ control }) => control === 'Lie')?.press;
    const refusal = { type: 'refuse', why: 'The facilitator does not allow lies.' } as const;
    await expectWithin(room, 2_000, lieButton, refusal);
    const behaviours = [{ what: 'G1', to: null, with: [], when: null }];
    ben.screen?.reach.performAt(sessionOf(ana).id, { type: 'behave', behaviours });
    await room.pass(1_000);
    expect(sessionOf(ana).forensics.isLying).toBe(false);
  }));

/** What a console can do: use the screen's own methods, and post to the channel. */
function attack(attacker: Person, victim: Person, action: unknown = { type: 'crash' }): void {
  const { platform, code, run } = sessionOf(attacker);
  const member = sessionOf(victim).id;
  const channel = platform.openChannel(reachChannelName(code, present(run).setting.cluster));
  const sentAt = Math.floor(victim.device.wallClock);
  channel?.postMessage({ type: 'here', member });
  channel?.postMessage({ type: 'perform', member, action, sentAt });
  giveDock(attacker, member);
}

test('the channel carries faults between the tabs of a demo, and nothing else', () =>
  inDemo('raft', 'tabs', async (room, [ana, ben]) => {
    let sent = 0;
    sessionOf(ana).listen(({ type }) => type === 'sent' && sent++);
    attack(ben, ana, { type: 'send', command: { op: 'put', key: 'a', value: 'b' } });
    attack(ben, ana, { type: 'setDevice', device: { clock: { rate: -1, offsetMs: 0 } } });
    await room.pass(1_000);
    expect([sent, sessionOf(ana).controls.device.clock.rate]).toEqual([0, 1]);
    attack(ben, ana);
    await expectWithin(room, 1_000, () => conditionOf(ana), 'crashed');
  }));

test('a guest’s browser and the laptop cannot act on each other, even with a forged list of demos', () =>
  inDemo('raft', 'tabs', async (room, [ana, ben]) => {
    room.shareLink();
    addYourPhone(ana);
    const guest = room.invite();
    const { code, platform } = await waitFor(room, screenWaitMsMax, () => guest.screen?.session);
    platform.browserStorage.set('synod-demo', code);
    await waitFor(room, screenWaitMsMax, () =>
      sessionOf(ana).links.hasProvedKey(sessionOf(guest).id),
    );
    await waitFor(room, screenWaitMsMax, () => conditionOf(guest) === 'running');
    await room.pass(2_000);
    expect(viewOf(guest).header.isDemo).toBe(true);
    expect(inReachOn(guest)).toEqual([guest.name]);
    expect(inReachOn(ben)).toEqual(['Ana', 'Ben', 'Eva']);

    for (const [attacker, victim] of [
      [guest, ana],
      [ben, guest],
    ] as const) {
      attack(attacker, victim);
      await room.pass(500);
      attacker.screen?.reach.performAt(sessionOf(victim).id, { type: 'crash' });
      await room.pass(2_000);
      expect(conditionOf(victim)).toBe('running');
    }
  }));

test('in an ordinary room, a facilitator reaches her bots, and no other tab of her browser', () =>
  inRoom(
    async (room, [ana, ben]) => {
      const second = new Person(room.world, ana.browser, ben.link, 'Zoe');
      room.people.push(second);
      await waitFor(
        room,
        screenWaitMsMax,
        () => second.memberId && sessionOf(ana).links.hasProvedKey(second.memberId),
      );
      await startNextEpoch(room);
      await waitFor(room, screenWaitMsMax, () => conditionOf(second) === 'running');
      await room.pass(2_000);
      expect(inReachOn(ana).toSorted()).toEqual(['Ana', 'Bot 1']);
      expect([inReachOn(ben), inReachOn(second)]).toEqual([['Ben'], ['Zoe']]);
      attack(ana, second);
      attack(second, ana);
      await room.pass(1_000);
      expect([conditionOf(ana), conditionOf(second)]).toEqual(['running', 'running']);

      giveDock(ana, present(seatOn(ana, { name: 'Bot 1' })).id);
      await pressAtDock(room, ana, 'Crash');
      await expectOnScreens(
        room,
        [ben],
        (one) => seatOn(one, { name: 'Bot 1' })?.condition,
        'crashed',
      );
    },
    { people: plainDevices(2), bots: 1 },
  ));

test('the fuzzer presses the buttons of another replica', async () => {
  const acts = ['crash', 'crash', 'cut', 'cut', 'lie'].map((act) => `${act} at the dock 0 0 3000`);
  const steps = ['write 0 0 3000', 'give the dock 1 2 300', ...acts, 'read the screens 0 0 0'];
  const { plan, failure } = await playFuzzPlan(
    parseFuzzPlan(`1 pbft wifi writing demo; Ana, Ben, bot, bot; ${steps.join(', ')}`),
  );
  expect(failure).toBeNull();
  expect(plan.steps).toHaveLength(steps.length);
});
