import { beforeEach, describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LinkStatus, MeshTransport, Section } from '#runtime/mesh/transport.ts';
import { queueMs, type Guard } from '#runtime/room/guard/guard.ts';
import { Messenger } from '#runtime/room/relays/messenger.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { newKeys, verify, type Keys } from '../mesh/members.ts';
import { settled, until } from '../mesh/until.ts';
import { guardOf, worded, wordsOf } from './words.ts';
import { nonEmpty } from '../../setup/present.ts';
import { isFullSize } from '../../setup/size.ts';

/** Tabs with links between some of them. Links deliver at once. */
class Street {
  readonly clock = new ManualClock();
  readonly houses = new Map<MemberId, House>();
  readonly links = new Set<string>();
  /** Changes what travels from one tab to another; `null`: nothing arrives. */
  tamper: (from: MemberId, bytes: Uint8Array) => Uint8Array | null = (_from, bytes) => bytes;

  link(one: House, other: House): void {
    this.links.add(`${one.id} ${other.id}`).add(`${other.id} ${one.id}`);
  }

  /** `chain[0]` is the root; each tab's parent is the one before it. */
  chain(...chain: readonly House[]): void {
    chain.slice(1).forEach((house, i) => {
      this.link(chain[i] as House, house);
      house.messenger.attachTo((chain[i] as House).id);
    });
  }
}

class House {
  readonly heard: string[] = [];
  readonly guard: Guard;
  readonly messenger: Messenger;
  messages = 0;

  constructor(
    readonly street: Street,
    readonly keys: Keys = newKeys(),
  ) {
    street.houses.set(this.id, this);
    this.guard = guardOf(this.id, street.clock);
    this.messenger = new Messenger({
      self: this.id,
      room: 'ABCDEF',
      mesh: this.#mesh(),
      clock: street.clock,
      signer: keys,
      verify,
      incarnation: 1,
      knows: (member) => street.houses.has(member),
      guard: this.guard,
      receive: (from, message) => this.heard.push(`${from} ${wordsOf(message)}`),
    });
    this.messenger.clusterMembers = new Set();
  }

  get id(): MemberId {
    return this.keys.id;
  }

  #mesh(): MeshTransport {
    const { links, houses } = this.street;
    const peers = (): MemberId[] =>
      [...houses.keys()].filter((id) => links.has(`${this.id} ${id}`));
    const receive = (to: MemberId, { kind, bytes }: Section): void => {
      const house = houses.get(to);
      const arrived = this.street.tamper(this.id, bytes);
      if (!house || !arrived) return;
      if (kind !== 'relayed' && kind !== 'relayedTrace')
        return void house.heard.push(`${this.id} ${kind}`);
      house.messages++;
      house.messenger.onSection(this.id, { kind, bytes: arrived });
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
  let street: Street;
  let houses: readonly [House, House, House, House];

  beforeEach(() => {
    street = new Street();
    houses = [new House(street), new House(street), new House(street), new House(street)];
  });

  test('reach everybody once, whoever writes, even if an extra branch makes a circle', async () => {
    street.chain(...houses);
    const [top, , , leaf] = houses;
    street.link(top, leaf);
    top.messenger.attachTo(leaf.id);
    await settled();
    leaf.messenger.broadcast(worded('stepped', 'hello'));
    await settled();
    const others = houses.filter((house) => house !== leaf);
    for (const { heard } of nonEmpty(others)) expect(heard).toEqual([`${leaf.id} hello`]);
    expect(leaf.heard).toEqual([]);
  });

  test('for one member take the way its own messages came, and reach nobody else', async () => {
    street.chain(...houses);
    const [top, second, third, leaf] = houses;
    const side = new House(street);
    street.link(top, side);
    side.messenger.attachTo(top.id);
    leaf.messenger.broadcast(worded('member', 'here'));
    await settled();
    const before = side.messages;
    side.messenger.say(leaf.id, [worded('lessonReport', 'done')]);
    await settled();
    expect(leaf.heard).toEqual([`${side.id} done`]);
    for (const house of [top, second, third]) {
      expect(house.heard).toEqual([`${leaf.id} here`]);
    }
    expect(side.messages).toBe(before);
  });

  test('a relay can drop a message, but cannot change it', async () => {
    street.chain(...houses);
    const [top, liar, third, leaf] = houses;
    street.tamper = (from, bytes) => {
      if (from !== liar.id || bytes.length === 1) return bytes;
      const forged = bytes.slice();
      forged[forged.length - 1] = (forged.at(-1) ?? 0) ^ 1;
      return forged;
    };
    top.messenger.broadcast(worded('steps', 'leader'));
    await settled();
    expect(liar.heard).toHaveLength(1);
    expect([...third.heard, ...leaf.heard]).toEqual([]);
    expect([...third.guard.budgets.refused.keys()]).toEqual([liar.id]);
  });

  test('messages of strangers are ignored', async () => {
    const [top, second] = houses;
    street.chain(top, second);
    const stranger = new House(street);
    street.link(top, stranger);
    street.houses.delete(stranger.id);
    stranger.messenger.attachTo(top.id);
    stranger.messenger.broadcast(worded('stepped', 'hello'));
    await settled();
    expect([...top.heard, ...second.heard]).toEqual([]);
  });

  test('a latecomer gets the newest message of each author on each subject, and no older one after it', async () => {
    const [top, second, third, late] = houses;
    street.chain(top, second, third);
    third.messenger.broadcast(worded('member', 'one'));
    third.messenger.broadcast(worded('member', 'two'));
    top.messenger.broadcast(worded('stepped', 'gone by'));
    await settled();
    street.link(second, late);
    late.messenger.attachTo(second.id);
    await settled();
    expect(late.heard).toEqual([`${third.id} two`]);
  });

  test('[K11] a member that asks for them again and again gets them only a few times', async () => {
    const [top, second, , late] = houses;
    street.chain(top, second);
    second.messenger.broadcast(worded('member', 'one'));
    await settled();
    street.link(top, late);
    for (let i = 0; i < 30; i++) late.messenger.attachTo(top.id);
    expect(late.messages).toBeLessThan(10);
    street.clock.advance(10_000);
    late.messages = 0;
    late.messenger.attachTo(top.id);
    expect(late.messages).toBeGreaterThan(0);
  });

  if (isFullSize) {
    test('[T5] a forwarder that holds messages back and sends them at once does not harm their author', async () => {
      const [top, liar, victim] = houses;
      street.chain(top, liar, victim);
      const held: Uint8Array[] = [];
      street.tamper = (from, bytes) => (from === top.id && held.push(bytes) ? null : bytes);
      for (let i = 0; i < 200; i++) top.messenger.broadcast(worded('device', `${i}`));
      await until('all are written', () => held.length === 200);
      for (const bytes of [...held, ...held])
        victim.messenger.onSection(liar.id, { kind: 'relayed', bytes });
      await until('the newest is heard', () => {
        street.clock.advance(1_000);
        return victim.heard.includes(`${top.id} 199`);
      });
      expect(victim.guard.budgets.isMuted(top.id)).toBe(false);
      expect(victim.guard.budgets.refused.size).toBe(0);
    });

    test('[T5] an author that floods is muted by its parent, and no forwarder is blamed', async () => {
      const [top, second, flooder] = houses;
      street.chain(top, second, flooder);
      for (let i = 0; i < 200; i++) flooder.messenger.broadcast(worded('device', `${i}`));
      await until('it is muted', () => second.guard.budgets.isMuted(flooder.id));
      await until('its burst is forwarded', () => top.heard.length === 8);
      expect(top.guard.budgets.refused.size).toBe(0);
    });

    test('[T5] answers to a guest with many keys neither mute their author nor displace other answers', async () => {
      const [top, author, honest, last] = houses;
      const keys = Array.from({ length: 8 }, () => new House(street));
      for (const child of [author, honest, last, ...keys]) street.chain(top, child);
      const isMuted = (): boolean => top.guard.budgets.isMuted(author.id);
      // Each key asks at the rate of `pairRequest`, for 20 s.
      for (let round = 0; round < 80; round++) {
        for (const { id } of keys) author.messenger.say(id, [worded('pairAnswer', 'no')]);
        if (round === 70) author.messenger.say(honest.id, [worded('pairAnswer', 'yes')]);
        // Messages keep their order, so this one arrives last.
        author.messenger.say(last.id, [worded('slotsWanted', `${round}`)]);
        await until('the round is read', () => isMuted() || last.heard.length > round);
        street.clock.advance(250);
      }
      street.clock.advance(queueMs);
      expect(isMuted()).toBe(false);
      await until('the honest answer is heard', () => honest.heard.length === 1);
    });
  }

  test('[T5] a forged message for a distant member stops at the first honest tab', async () => {
    const [top, second, liar] = houses;
    street.chain(top, second, liar);
    street.tamper = (from, bytes) => (from === liar.id ? bytes.with(-1, 0) : bytes);
    liar.messenger.say(top.id, [worded('lessonReport', 'forged')]);
    await until('it is refused', () => second.guard.budgets.refused.has(liar.id));
    expect(top.guard.budgets.refused.size).toBe(0);
  });

  test('members of the cluster hear each other over links only: a member that is cut off hears nothing', async () => {
    const [watcher, ana, ben, other] = houses;
    for (const { messenger } of houses) messenger.clusterMembers = new Set([ana.id, ben.id]);
    street.chain(watcher, ana);
    street.chain(watcher, ben);
    street.chain(watcher, other);
    ana.messenger.tellScreens(worded('steps', 'I lead'));
    other.messenger.broadcast(worded('member', 'hello'));
    await settled();
    expect(other.heard).toEqual([`${ana.id} I lead`]);
    expect(ben.heard).toEqual([`${other.id} hello`]);
  });

  test('hidden screens get traces in a small room, but not in a large one', () => {
    const [teller, seen, unseen] = houses;
    teller.messenger.clusterMembers = null;
    for (const house of [seen, unseen]) street.link(teller, house);
    teller.messenger.unseen.add(unseen.id);
    teller.messenger.tellScreens(worded('steps', 'I lead'));
    expect([...seen.heard, ...unseen.heard]).toHaveLength(2);
    for (let i = 3; i < 9; i++) street.link(teller, new House(street));
    teller.messenger.tellScreens(worded('steps', 'still'));
    expect([seen.heard, unseen.heard]).toEqual([
      Array(2).fill(`${teller.id} trace`),
      [`${teller.id} trace`],
    ]);
  });
});
