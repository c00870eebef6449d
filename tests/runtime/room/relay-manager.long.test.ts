import { beforeEach, describe, expect, test } from 'vitest';
import { LoopbackHub } from '#runtime/mesh/loopback.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { newTestKeys } from '../mesh/test-member.ts';
import { waitUntil } from '../mesh/wait-until.ts';
import { RelayTestMember, type RelayTestRoom } from './relay-fixture.ts';
import { textSection } from './text-sections.ts';
import { nonEmpty } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { createMessagePorts } from '../mesh/message-ports.ts';

describe('the links of a room with more people than seats', () => {
  let room: RelayTestRoom;
  let voters: readonly RelayTestMember[];
  let watchers: readonly RelayTestMember[];

  /** Lets `ms` go by, and what is sent meanwhile arrive. */
  async function pass(ms: number): Promise<void> {
    for (let gone = 0; gone < ms; gone += 250) {
      room.clock.advance(250);
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
  }

  beforeEach(() => {
    room = {
      hub: new LoopbackHub(createMessagePorts()),
      clock: new ManualClock(),
      members: [],
      relayed: true,
      present: new Map(),
      tabs: new Map(),
    };
    const all = Array.from({ length: 9 }, () => new RelayTestMember(newTestKeys(), room));
    voters = all.slice(0, 3);
    watchers = all.slice(3);
    room.members = voters.map(({ id }) => id);
  });

  /** All join at once. */
  async function gather(): Promise<void> {
    for (const guest of [...voters, ...watchers]) guest.enter();
    for (let tries = 0; tries < 20 && tops([...voters, ...watchers]) > 1; tries++) await pass(500);
  }

  /** How many of `guests` have no parent that forwards to them. */
  const tops = (guests: readonly RelayTestMember[]): number =>
    guests.filter(({ id, relays }) => {
      const above = guests.find((other) => other.id === relays.messenger.parent);
      return !above?.relays.messenger.isChild(id);
    }).length;

  /** Within seconds the tree is complete. Then everybody writes, and everybody hears each message once. */
  async function expectHeard(guests: readonly RelayTestMember[]): Promise<void> {
    for (let tries = 0; tries < 20 && tops(guests) > 1; tries++) await pass(500);
    expect(tops(guests)).toBe(1);
    for (const guest of guests) guest.inbox.splice(0);
    for (const guest of guests) guest.broadcast('hello');
    const inbox = (): number => guests.reduce((sum, guest) => sum + guest.inbox.length, 0);
    await waitUntil('all have heard', () => inbox() >= guests.length * (guests.length - 1));
    await pass(500);
    for (const guest of guests) {
      const others = guests.filter((other) => other !== guest);
      expect([...guest.inbox].sort()).toEqual(others.map(({ id }) => `${id} hello`).sort());
    }
  }

  test('voters keep theirs, watchers keep a few, and everybody hears everybody once', async () => {
    room.relayed = false;
    await gather();
    const all = [...voters, ...watchers];
    for (let tries = 0; tries < 20 && all.some(({ peers }) => peers.length < 8); tries++) {
      await pass(500);
    }
    for (const { peers } of nonEmpty(all)) expect(peers).toHaveLength(8);
    room.relayed = true;
    await expectHeard(all);
    await pass(14_000);
    await expectHeard(all);
    for (const { peers, relays } of nonEmpty(voters))
      expect(peers).toEqual(expect.arrayContaining([relays.messenger.parent]));
    const ends = all.reduce((sum, { peers }) => sum + peers.length, 0);
    expect(ends).toBe(3 * 2 + 2 * (3 + 5));
  });

  if (isFullSize) {
    test('[T5] 64 members form the tree and hear each other, and nobody hits a limit', async () => {
      watchers = Array.from({ length: 61 }, () => new RelayTestMember(newTestKeys(), room));
      await gather();
      const all = [...voters, ...watchers];
      expect(tops(all)).toBe(1);
      const speakers = all.slice(-4);
      for (const guest of speakers) guest.broadcast('hello');
      await waitUntil('all have heard', () => all.flatMap(({ inbox }) => inbox).length === 4 * 63);
      for (const { guard } of nonEmpty(all)) {
        expect([guard.waitingBytes, guard.budgets.refused.size]).toEqual([0, 0]);
      }
    });
  }

  test('three running replicas show the store; others replace those that stop', async () => {
    room.members = [...voters, ...watchers.slice(0, 2)].map(({ id }) => id);
    await gather();
    const members = [...voters, ...watchers.slice(0, 2)];
    const reporters = async (): Promise<readonly number[]> => {
      for (const { inbox } of watchers) inbox.splice(0);
      for (const { relays } of members) relays.reportStore(() => textSection('store', 'store'));
      await pass(1_000);
      const { inbox } = watchers.at(-1) as RelayTestMember;
      return members.flatMap(({ id }, i) => (inbox.includes(`${id} store`) ? i : []));
    };
    const report = (condition: 'running' | 'crashed'): void => {
      for (const { relays } of members) {
        for (const [i, { id }] of members.entries())
          relays.reported(id, { condition: i === 0 ? condition : 'running', lag: null });
      }
    };
    report('running');
    await expect.poll(reporters).toEqual([0, 1, 2]);
    report('crashed');
    await expect.poll(reporters).toEqual([0, 1, 2, 3]);
  });

  test('all watchers hear a bot, by way of the person in whose tab it runs', async () => {
    const bot = new RelayTestMember(newTestKeys(), room);
    room.members = [...voters, bot].map(({ id }) => id);
    bot.runAsBotIn(voters[0] as RelayTestMember);
    await gather();
    const inbox = (): number => {
      bot.broadcast('hello');
      return watchers.filter((guest) => guest.inbox.includes(`${bot.id} hello`)).length;
    };
    for (let tries = 0; tries < 20 && inbox() < watchers.length; tries++) await pass(500);
    expect(inbox()).toBe(watchers.length);
    for (const watcher of watchers) watcher.broadcast('good day');
    await waitUntil('the bot hears them', () => bot.inbox.length >= watchers.length);
    expect([...bot.inbox].sort()).toEqual(watchers.map(({ id }) => `${id} good day`).sort());
  });

  const topOf = (guests: readonly RelayTestMember[]): RelayTestMember =>
    guests.find(({ relays }) => relays.messenger.parent === null) as RelayTestMember;

  test('the tree heals after a relay leaves', async () => {
    await gather();
    const top = topOf(watchers);
    top.closeTab();
    await pass(500);
    await expectHeard([...voters, ...watchers.filter((guest) => guest !== top)]);
  });

  if (isFullSize) {
    test('a reloaded relay is attached to again, though its old page said no goodbye', async () => {
      await gather();
      const top = topOf(watchers);
      top.sleep(true);
      const again = new RelayTestMember(top.keys, room, 2);
      again.enter();
      await pass(500);
      await expectHeard([...voters, ...watchers.filter((guest) => guest !== top), again]);
    });

    test('the tree heals when a relay sleeps, and takes it back when it wakes', async () => {
      await gather();
      const top = topOf(watchers);
      top.sleep(true);
      await pass(6_000);
      await expectHeard([...voters, ...watchers.filter((guest) => guest !== top)]);
      await pass(30_000);
      top.sleep(false);
      await pass(15_000);
      await expectHeard([...voters, ...watchers]);
    });

    test('a new member of the cluster is linked with all others, and a removed one drops its links', async () => {
      await gather();
      const [gone, ...rest] = voters;
      const [fresh] = watchers;
      if (!gone || !fresh) throw new Error('nobody is there');
      room.members = [...rest, fresh].map(({ id }) => id);
      await pass(2_000);
      for (const { id } of nonEmpty(rest)) expect(fresh.peers).toContain(id);
      await expectHeard([...voters, ...watchers]);
      await pass(14_000);
      // Only a relay keeps links to voters.
      const isRelay = rest.some(({ relays }) => relays.messenger.parent === gone.id);
      expect(rest.some(({ id }) => gone.peers.includes(id))).toBe(isRelay);
      await expectHeard([...voters, ...watchers]);
    });
  }
});
