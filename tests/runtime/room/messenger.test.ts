import { beforeEach, describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LinkStatus, MeshTransport, FrameSection } from '#runtime/mesh/transport.ts';
import { guardQueueMs, type MessageGuard } from '#runtime/room/guard/guard.ts';
import { RoomMessenger } from '#runtime/room/relays/messenger.ts';
import { isRelayAsk } from '#runtime/room/relays/relay-ask.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { newTestKeys, checkKey, verifyEd25519, type TestKeys } from '../mesh/test-member.ts';
import { flushPendingTasks, waitUntil } from '../mesh/wait-until.ts';
import { createPermissiveGuard, textSection, textOfSection } from './text-sections.ts';
import { weakMembers } from './weak-keys.ts';
import { nonEmpty } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';

/** Tabs with links between some of them. Links deliver at once. */
class Network {
  readonly clock = new ManualClock();
  readonly tabs = new Map<MemberId, Tab>();
  readonly links = new Set<string>();
  /** Changes what travels from one tab to another; `null`: nothing arrives. */
  tamper: (from: MemberId, bytes: Uint8Array) => Uint8Array | null = (_from, bytes) => bytes;

  link(one: Tab, other: Tab): void {
    this.links.add(`${one.id} ${other.id}`).add(`${other.id} ${one.id}`);
  }

  /** `chain[0]` is the root; each tab's parent is the one before it. */
  chain(...chain: readonly Tab[]): void {
    chain.slice(1).forEach((tab, i) => {
      this.link(chain[i] as Tab, tab);
      tab.messenger.attachTo((chain[i] as Tab).id);
    });
  }
}

class Tab {
  readonly received: string[] = [];
  readonly guard: MessageGuard;
  readonly messenger: RoomMessenger;
  messages = 0;
  hasScreen = true;
  readonly network: Network;
  readonly keys: TestKeys;

  constructor(network: Network, keys: TestKeys = newTestKeys()) {
    this.network = network;
    this.keys = keys;
    network.tabs.set(this.id, this);
    this.guard = createPermissiveGuard(this.id, network.clock);
    this.messenger = new RoomMessenger({
      self: this.id,
      room: 'ABCDEF',
      mesh: this.#mesh(),
      clock: network.clock,
      signer: keys,
      verify: verifyEd25519,
      isAcceptableKey: checkKey,
      incarnation: 1,
      knows: (member) => network.tabs.has(member),
      hasScreen: (member) => network.tabs.get(member)?.hasScreen ?? true,
      guard: this.guard,
      receive: (from, message) => this.received.push(`${from} ${textOfSection(message)}`),
    });
    this.messenger.clusterMembers = new Set();
  }

  get id(): MemberId {
    return this.keys.id;
  }

  #mesh(): MeshTransport {
    const { links, tabs } = this.network;
    const peers = (): MemberId[] => [...tabs.keys()].filter((id) => links.has(`${this.id} ${id}`));
    const receive = (to: MemberId, { kind, bytes }: FrameSection): void => {
      const tab = tabs.get(to);
      const arrived = this.network.tamper(this.id, bytes);
      if (!tab || !arrived) return;
      if (kind !== 'relayed' && kind !== 'relayedTrace')
        return void tab.received.push(`${this.id} ${kind}`);
      if (!isRelayAsk(arrived)) tab.messages++;
      tab.messenger.onSection(this.id, { kind, bytes: arrived });
    };
    return {
      kind: 'loopback',
      self: this.id,
      idle: () => true,
      links: () => peers().map((peer) => ({ peer, state: 'up' }) as LinkStatus),
      send: (to, sections) => {
        if (!links.has(`${this.id} ${to}`)) return 'no-link';
        for (const one of sections) receive(to, one);
        return 'queued';
      },
      onSections: () => undefined,
      onLink: () => undefined,
      leave: () => undefined,
    };
  }
}

describe('messages along the tree', () => {
  let network: Network;
  let tabs: readonly [Tab, Tab, Tab, Tab];

  beforeEach(() => {
    network = new Network();
    tabs = [new Tab(network), new Tab(network), new Tab(network), new Tab(network)];
  });

  test('reach everybody once, whoever writes, even if an extra branch makes a circle', async () => {
    network.chain(...tabs);
    const [top, , , leaf] = tabs;
    network.link(top, leaf);
    top.messenger.attachTo(leaf.id);
    await flushPendingTasks();
    leaf.messenger.broadcast(textSection('stepped', 'hello'));
    await flushPendingTasks();
    const others = tabs.filter((tab) => tab !== leaf);
    for (const { received } of nonEmpty(others)) expect(received).toEqual([`${leaf.id} hello`]);
    expect(leaf.received).toEqual([]);
  });

  test('for one member take the way its own messages came, and reach nobody else', async () => {
    network.chain(...tabs);
    const [top, second, third, leaf] = tabs;
    const side = new Tab(network);
    network.link(top, side);
    side.messenger.attachTo(top.id);
    leaf.messenger.broadcast(textSection('member', 'here'));
    await flushPendingTasks();
    const before = side.messages;
    side.messenger.send(leaf.id, [textSection('lessonReport', 'done')]);
    await flushPendingTasks();
    expect(leaf.received).toEqual([`${side.id} done`]);
    for (const tab of [top, second, third]) {
      expect(tab.received).toEqual([`${leaf.id} here`]);
    }
    expect(side.messages).toBe(before);
  });

  test.each(weakMembers)('are refused if the author has a key $kind', async (weak) => {
    const author = new Tab(network, weak);
    const [reader] = tabs;
    network.chain(author, reader);
    author.messenger.broadcast(textSection('steps', 'leader'));
    await flushPendingTasks();
    expect(reader.received).toEqual([]);
    expect([...reader.guard.budgets.refused.keys()]).toEqual([weak.id]);
  });

  test('a relay can drop a message, but cannot change it', async () => {
    network.chain(...tabs);
    const [top, liar, third, leaf] = tabs;
    network.tamper = (from, bytes) => {
      if (from !== liar.id || isRelayAsk(bytes)) return bytes;
      const forged = bytes.slice();
      forged[forged.length - 1] = (forged.at(-1) ?? 0) ^ 1;
      return forged;
    };
    top.messenger.broadcast(textSection('steps', 'leader'));
    await flushPendingTasks();
    expect(liar.received).toHaveLength(1);
    expect([...third.received, ...leaf.received]).toEqual([]);
    expect([...third.guard.budgets.refused.keys()]).toEqual([liar.id]);
  });

  test('messages of strangers are ignored', async () => {
    const [top, second] = tabs;
    network.chain(top, second);
    const stranger = new Tab(network);
    network.link(top, stranger);
    network.tabs.delete(stranger.id);
    stranger.messenger.attachTo(top.id);
    stranger.messenger.broadcast(textSection('stepped', 'hello'));
    await flushPendingTasks();
    expect([...top.received, ...second.received]).toEqual([]);
  });

  test('a latecomer gets the newest message of each author on each subject, and no older one after it', async () => {
    const [top, second, third, late] = tabs;
    network.chain(top, second, third);
    third.messenger.broadcast(textSection('member', 'one'));
    third.messenger.broadcast(textSection('member', 'two'));
    top.messenger.broadcast(textSection('stepped', 'gone by'));
    await flushPendingTasks();
    network.link(second, late);
    late.messenger.attachTo(second.id);
    await flushPendingTasks();
    expect(late.received).toEqual([`${third.id} two`]);
  });

  test('a new parent and its child replay only what the other lacks, and no older version', async () => {
    const [top, author, child] = tabs;
    network.chain(top, author, child);
    author.messenger.broadcast(textSection('device', 'known'));
    author.messenger.broadcast(textSection('member', 'old'));
    await waitUntil('all have both', () => top.received.length + child.received.length === 4);
    child.messenger.attachTo(null);
    child.messenger.broadcast(textSection('member', 'alone'));
    author.messenger.broadcast(textSection('member', 'new'));
    await waitUntil('the top has the new one', () => top.received.length === 3);
    network.chain(top, child);
    await waitUntil('both caught up', () => top.received.length + child.received.length === 7);
    expect(child.received.at(-1)).toBe(`${author.id} new`);
    expect(top.received.at(-1)).toBe(`${child.id} alone`);
    expect([top.messages, child.messages]).toEqual([4, 3]);
  });

  test('[K11] a member that claims again and again to lack them gets them once for each link', async () => {
    const [top, second, , late] = tabs;
    network.chain(top, second);
    second.messenger.broadcast(textSection('member', 'one'));
    await flushPendingTasks();
    network.link(top, late);
    network.tamper = (from, bytes) => (from === late.id ? bytes.subarray(0, 2) : bytes);
    for (let i = 0; i < 30; i++) late.messenger.attachTo(top.id);
    network.clock.advance(10_000);
    expect(late.messages).toBe(1);
    top.messenger.lost(late.id);
    late.messenger.attachTo(top.id);
    expect(late.messages).toBe(2);
  });

  test.each([[[0]], [[0, 3]], [[0, 1, 7]]])('the malformed request %j is refused', (bytes) => {
    const [top, liar] = tabs;
    top.messenger.onSection(liar.id, { kind: 'relayed', bytes: Uint8Array.from(bytes) });
    expect([...top.guard.budgets.refused.keys()]).toEqual([liar.id]);
  });

  if (isFullSize) {
    test('[T5] a forwarder that holds messages back and sends them at once does not harm their author', async () => {
      const [top, liar, victim] = tabs;
      network.chain(top, liar, victim);
      const held: Uint8Array[] = [];
      network.tamper = (from, bytes) => (from === top.id && held.push(bytes) ? null : bytes);
      for (let i = 0; i < 200; i++) top.messenger.broadcast(textSection('device', `${i}`));
      await waitUntil('all are written', () => held.length === 200);
      for (const bytes of [...held, ...held])
        victim.messenger.onSection(liar.id, { kind: 'relayed', bytes });
      await waitUntil('the newest is heard', () => {
        network.clock.advance(1_000);
        return victim.received.includes(`${top.id} 199`);
      });
      expect(victim.guard.budgets.isMuted(top.id)).toBe(false);
      expect(victim.guard.budgets.refused.size).toBe(0);
    });

    test('[T5] an author that floods is muted by its parent, and no forwarder is blamed', async () => {
      const [top, second, flooder] = tabs;
      network.chain(top, second, flooder);
      for (let i = 0; i < 200; i++) flooder.messenger.broadcast(textSection('device', `${i}`));
      await waitUntil('it is muted', () => second.guard.budgets.isMuted(flooder.id));
      await waitUntil('its burst is forwarded', () => top.received.length === 8);
      expect(top.guard.budgets.refused.size).toBe(0);
    });

    test('[T5] answers to a guest with many keys neither mute their author nor displace other answers', async () => {
      const [top, author, honest, last] = tabs;
      const keys = Array.from({ length: 8 }, () => new Tab(network));
      for (const child of [author, honest, last, ...keys]) network.chain(top, child);
      const isMuted = (): boolean => top.guard.budgets.isMuted(author.id);
      // Each key asks at the rate of `pairRequest`, for 20 s.
      for (let round = 0; round < 80; round++) {
        for (const { id } of keys) author.messenger.send(id, [textSection('pairAnswer', 'no')]);
        if (round === 70) author.messenger.send(honest.id, [textSection('pairAnswer', 'yes')]);
        // Messages keep their order, so this one arrives last.
        author.messenger.send(last.id, [textSection('slotsWanted', `${round}`)]);
        await waitUntil('the round is read', () => isMuted() || last.received.length > round);
        network.clock.advance(250);
      }
      network.clock.advance(guardQueueMs);
      expect(isMuted()).toBe(false);
      await waitUntil('the honest answer is heard', () => honest.received.length === 1);
    });
  }

  test('[T5] a forged message for a distant member stops at the first honest tab', async () => {
    const [top, second, liar] = tabs;
    network.chain(top, second, liar);
    network.tamper = (from, bytes) => (from === liar.id ? bytes.with(-1, 0) : bytes);
    liar.messenger.send(top.id, [textSection('lessonReport', 'forged')]);
    await waitUntil('it is refused', () => second.guard.budgets.refused.has(liar.id));
    expect(top.guard.budgets.refused.size).toBe(0);
  });

  test('members of the cluster hear each other over links only: a member that is cut off hears nothing', async () => {
    const [watcher, ana, ben, other] = tabs;
    for (const { messenger } of tabs) messenger.clusterMembers = new Set([ana.id, ben.id]);
    network.chain(watcher, ana);
    network.chain(watcher, ben);
    network.chain(watcher, other);
    ana.messenger.sendToScreens(textSection('steps', 'I lead'));
    other.messenger.broadcast(textSection('member', 'hello'));
    await flushPendingTasks();
    expect(other.received).toEqual([`${ana.id} I lead`]);
    expect(ben.received).toEqual([`${other.id} hello`]);
  });

  test('a bot without a screen gets relayed messages, but no relayed trace', async () => {
    const [ana, watcher, bot] = tabs;
    for (const { messenger } of tabs) messenger.clusterMembers = new Set([ana.id]);
    network.chain(ana, watcher, bot);
    bot.hasScreen = false;
    ana.messenger.sendToScreens(textSection('steps', 'I lead'));
    ana.messenger.broadcast(textSection('member', 'hello'));
    await waitUntil('both have passed', () => watcher.received.length === 2);
    await flushPendingTasks();
    expect(bot.received).toEqual([`${ana.id} hello`]);
  });

  test('hidden screens get traces in a small room, but not in a large one', () => {
    const [sender, seen, unseen] = tabs;
    sender.messenger.clusterMembers = null;
    for (const tab of [seen, unseen]) network.link(sender, tab);
    sender.messenger.unseen.add(unseen.id);
    sender.messenger.sendToScreens(textSection('steps', 'I lead'));
    expect([...seen.received, ...unseen.received]).toHaveLength(2);
    for (let i = 3; i < 9; i++) network.link(sender, new Tab(network));
    sender.messenger.sendToScreens(textSection('steps', 'still'));
    expect([seen.received, unseen.received]).toEqual([
      Array(2).fill(`${sender.id} trace`),
      [`${sender.id} trace`],
    ]);
  });
});
