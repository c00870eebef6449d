/** Members that share a tab: the links of the tab's person carry those of the others. */
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { LoopbackHub, type LoopbackSource } from '#runtime/mesh/loopback.ts';
import { MemberMultiplexer } from '#runtime/mesh/member-multiplexer.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { meshContract } from './contract.ts';
import {
  type TestKeys,
  newTestKeys,
  newSortedTestKeys,
  patternBytes,
  sectionOfKind,
  TestMember,
} from './test-member.ts';
import { waitUntil, waitUntilLinked } from './wait-until.ts';
import { createMessagePorts } from './message-ports.ts';

/** Tabs connected by a network. */
class Network {
  readonly #hub = new LoopbackHub(createMessagePorts());
  readonly #tabOf = new Map<MemberId, MemberId>();
  readonly sources: LoopbackSource[] = [];
  readonly persons: TestMember[] = [];

  /** A tab with its person, who is linked with the persons of all other tabs. */
  open(keys: TestKeys = newTestKeys()): Tab {
    const tabOf = (member: MemberId): MemberId => this.#tabOf.get(member) ?? member;
    const multiplexer = new MemberMultiplexer({
      self: keys.id,
      tabOf,
      clock: new PlainClock(),
      ports: createMessagePorts(),
    });
    const source = this.#hub.source(keys.id);
    this.sources.push(source);
    const person = new TestMember(keys, multiplexer.own(source));
    multiplexer.connect(person.mesh);
    for (const other of this.persons) {
      person.mesh.announce(other.id);
      other.mesh.announce(person.id);
    }
    this.persons.push(person);
    const addBot = (id: MemberId): ReturnType<MemberMultiplexer['botSource']> => {
      this.#tabOf.set(id, keys.id);
      return multiplexer.botSource(id);
    };
    return { person, addBot };
  }

  /** As when the room config no longer names a bot. */
  forget(bot: MemberId): void {
    this.#tabOf.delete(bot);
  }
}

interface Tab {
  readonly person: TestMember;
  /** Channels for a new member of this tab. */
  readonly addBot: (id: MemberId) => ReturnType<MemberMultiplexer['botSource']>;
}

meshContract('the links that other members of the tab carry', async () => {
  const network = new Network();
  // Enough for every test. Members meet once there is a link between their tabs, as in a room.
  const tabs = [network.open(), network.open(), network.open()] as const;
  await waitUntilLinked(...network.persons);
  let joined = 0;
  return {
    source: ({ id }) => (tabs[joined++ % tabs.length] ?? tabs[0]).addBot(id),
    sever: () => network.sources.forEach((source) => source.sever()),
  };
});

function meet(...members: readonly TestMember[]): void {
  for (const one of members) for (const other of members) one.mesh.announce(other.id);
}

describe('two tabs, one of them with two bots', () => {
  async function gather(): Promise<TestMember[]> {
    const network = new Network();
    const leo = network.open();
    const zoe = network.open();
    await waitUntilLinked(leo.person, zoe.person);
    const bots = newSortedTestKeys(2).map((keys) => new TestMember(keys, leo.addBot(keys.id)));
    const all = [leo.person, zoe.person, ...bots];
    meet(...all);
    await waitUntilLinked(...all);
    return all;
  }

  test('all are linked with each other, and report the path', async () => {
    const [leo, zoe, one, other] = (await gather()) as [
      TestMember,
      TestMember,
      TestMember,
      TestMember,
    ];
    expect(zoe.link(leo)?.path).toBe('memory');
    expect(zoe.link(one)?.path).toBe('carried');
    expect(one.link(zoe)?.path).toBe('carried');
    expect([leo.link(one)?.path, one.link(other)?.path]).toEqual(['memory', 'memory']);
    zoe.mesh.send(other.id, [sectionOfKind('consensus', patternBytes(40_000, 1))]);
    await waitUntil('it has arrived', () => other.received.length === 1);
    expect(other.received[0]?.from).toBe(zoe.id);
    // Neither the tab's person nor the other bot gets it.
    expect([...leo.received, ...one.received]).toEqual([]);
  });

  test('when the tab leaves, its bots are gone with it', async () => {
    const [leo, zoe, one] = (await gather()) as [TestMember, TestMember, TestMember];
    leo.mesh.leave('its tab was closed or reloaded');
    await waitUntil('all are gone', () => zoe.link(one)?.state === 'down');
    expect(zoe.link(one)?.why).toBe('the link to its tab does not reach it');
  });
});

test('a message to a bot that has just lost its tab ends the link, and is not carried by that link itself', async () => {
  const network = new Network();
  const leo = network.open();
  const { person: zoe } = network.open();
  await waitUntilLinked(leo.person, zoe);
  const keys = newTestKeys();
  const bot = new TestMember(keys, leo.addBot(keys.id));
  meet(bot, zoe);
  await waitUntilLinked(bot, zoe);
  network.forget(bot.id);
  zoe.mesh.send(bot.id, [sectionOfKind('consensus', patternBytes(10, 1))]);
  expect(zoe.link(bot)?.why).toBe('the link to its tab does not reach it');
});

test('a tab speaks for its own members only', async () => {
  const network = new Network();
  // The lower id opens channels.
  const [bot, ofZoe] = newSortedTestKeys(2) as [TestKeys, TestKeys];
  const leo = network.open();
  const zoe = network.open(ofZoe);
  const eve = network.open();
  await waitUntilLinked(leo.person, zoe.person, eve.person);
  const member = new TestMember(bot, leo.addBot(bot.id));
  meet(member, zoe.person);
  await waitUntilLinked(member, zoe.person);
  const before = zoe.person.link(member);
  const carried = [zoe.person.id, bot.id].flatMap((id) => [...Buffer.from(id, 'hex')]);
  // A forged attempt to open another channel for the bot, which would end the existing one.
  const open = [1, ...patternBytes(8, 1), ...newTestKeys().publicKey];
  eve.person.mesh.send(zoe.person.id, [
    sectionOfKind('carried', new Uint8Array([...carried, ...open])),
    sectionOfKind('consensus', patternBytes(1, 0)),
  ]);
  await waitUntil('it has arrived', () => zoe.person.received.length === 1);
  expect(zoe.person.link(member)).toMatchObject({ state: 'up', path: before?.path });
  member.mesh.send(zoe.person.id, [sectionOfKind('consensus', patternBytes(1, 7))]);
  await waitUntil('the bot is heard', () => zoe.person.received.length === 2);
});
