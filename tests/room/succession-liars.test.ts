/** Nobody gets a room by a lie. Whatever happens to its tabs, one facilitator and one charter remain. */
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { encodeJson } from '#lib/host/wire.ts';
import { signCharter, type SignedCharter } from '#lib/room/charter.ts';
import { Random } from '#lib/simulator/random.ts';
import type { Succession } from '#signaling/messages.ts';
import { compare, goneMs, supportText } from '#signaling/succession.ts';
import {
  code,
  expectOne,
  fourTabs,
  heal,
  heals,
  roomOf,
  type Tab,
  WanderingRoom,
} from './wandering-room.ts';

vi.mock('#lib/room/seats/identity.ts', () => import('./symbolic-signatures.ts'));

beforeEach(() => vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** What `liar` signs in its own name on top of `former`: nobody can sign in another's. */
async function forge(
  liar: Tab,
  former: Succession,
  friends: readonly Tab[],
): Promise<SignedCharter> {
  const { random } = liar.room;
  const seen = random.pick(liar.heard);
  const last = former.at(-1);
  const said = { room: code, former: last?.signature ?? '', successor: liar.id };
  const supporters = await Promise.all(
    friends
      .filter(({ id }) => id !== liar.id && last?.named.includes(id))
      .map(async ({ keys }) => ({
        publicKey: bytesToHex(keys.publicKey),
        signature: bytesToHex(await keys.sign(utf8ToBytes(supportText(said)))),
      })),
  );
  const step = { edition: random.between(0, 9), number: Date.now(), named: [], supporters, former };
  return signCharter({ ...seen.charter, heals: 666 }, step, liar.keys);
}

/** The liars tell everybody different things, on top of any step that was ever signed. */
async function lie(liars: readonly Tab[]): Promise<void> {
  for (const liar of liars) {
    const { room } = liar;
    const steps = room.random.pick(liar.heard).succession;
    const own = steps.findIndex(({ publicKey }) => publicKey === bytesToHex(liar.keys.publicKey));
    const former = steps.slice(0, room.random.between(0, own < 0 ? steps.length : own));
    const bytes = encodeJson({ type: 'charter', signed: await forge(liar, former, liars) });
    for (const other of room.tabs) {
      if (room.random.chance(700)) room.post(liar, other, { kind: 'room', bytes });
    }
  }
}

test('an unnamed member cannot take the room over while a named one is here', async () => {
  const { room, leo, eva, ben, cleo } = await fourTabs();
  leo.close();
  await room.pass(1_000);
  const liar = room.comeLate();
  await liar.open();
  await room.pass(2_000);
  void liar.gossip?.keeper.claim(null);
  await room.pass(6_000, () => {
    for (const tab of [eva, ben, cleo]) expect(tab.facilitator).not.toBe(liar.id);
  });
  expectOne([eva, ben, cleo, liar], eva);
});

const runs = Array.from({ length: 8 }, (_, i) => i + 1);

describe('liars', () => {
  test.each(runs)(
    'however many, get nobody to follow them while the facilitator is here (seed %i)',
    async (seed) => {
      const room = await roomOf(6, seed);
      const liars = room.tabs.slice(6 - room.random.between(1, 4));
      const honest = room.tabs.filter((tab) => !liars.includes(tab));
      const [leo] = honest as [Tab];
      for (let i = 0; i < 15; i++) {
        await lie(liars);
        await heal(leo);
        await room.pass(room.random.between(250, 5_000), () => {
          expect(honest.map((tab) => tab.facilitator)).toEqual(honest.map(() => leo.id));
        });
      }
      await room.pass(5_000);
      expectOne(honest, leo);
      expect(heals(leo)).toBe(15);
    },
  );

  test.each(runs)(
    'fewer than the others, cannot end what these have agreed on (seed %i)',
    async (seed) => {
      const room = await roomOf(6, seed);
      const [leo, ...others] = room.tabs as [Tab, ...Tab[]];
      const liars = room.random.shuffle(others).slice(0, 2);
      const honest = others.filter((tab) => !liars.includes(tab));
      leo.close();
      await room.pass(4 * goneMs);
      const [eva] = honest as [Tab];
      for (const liar of liars) liar.asleep = true;
      eva.press();
      await room.pass(2_000);
      for (const liar of liars) liar.asleep = false;
      await room.pass(5_000);
      expectOne(others, eva);
      for (let i = 0; i < 15; i++) {
        await lie(liars);
        await room.pass(room.random.between(250, 5_000), () => {
          expect(honest.map((tab) => tab.facilitator)).toEqual(honest.map(() => eva.id));
        });
      }
    },
  );
});

describe('whatever happens to its tabs', () => {
  test.each(runs)('a room ends with one facilitator and one charter (seed %i)', async (seed) => {
    const room = await roomOf(5, seed);
    const { random, tabs } = room;
    room.faults = { loss: random.pick([0, 50, 200]), delayMsMax: random.pick([50, 1_500]) };
    for (let i = 0; i < 25; i++) {
      const tab = random.pick(tabs);
      const fate = random.between(0, 5);
      if (fate === 0) tab.part = random.between(0, 1);
      else if (fate === 1 && tab.gossip) tab.close();
      else if (fate === 1) await tab.open();
      else if (fate === 2) tab.asleep = !tab.asleep;
      else if (fate === 3) void tab.gossip?.keeper.claim(null);
      else if (fate === 4)
        void tab.gossip?.keeper.order(() => ({ handedTo: random.pick(tabs).id }));
      await heal(random.pick(tabs));
      await room.pass(random.between(250, 2 * goneMs));
      for (const one of tabs) if (one.isUp && random.chance(500)) one.press();
    }
    room.faults = { loss: 0, delayMsMax: 100 };
    for (const tab of tabs) {
      [tab.part, tab.asleep] = [random.between(2, 9), false];
      if (!tab.gossip) await tab.open();
    }
    // Everybody is linked again, so that lost messages are repeated.
    await room.pass(1_000);
    for (const tab of tabs) tab.part = 0;
    await room.pass(15_000);
    const last = tabs.find(({ id }) => id === tabs[0]?.facilitator) as Tab;
    expectOne(tabs, last);
  });
});

test('the ranking of successions is a total order', () => {
  const random = new Random(1, 'order');
  const room = new WanderingRoom(random, 4);
  const ids = room.tabs.map(({ id }) => id);
  const step = ({ publicKey }: Tab['keys']): Succession[number] => ({
    publicKey: bytesToHex(publicKey),
    number: 0,
    edition: random.between(0, 2),
    named: random.shuffle(ids).slice(0, random.between(0, 4)),
    supporters: Array.from({ length: random.between(0, 2) }, () => ({
      publicKey: '',
      signature: '',
    })),
    charter: '',
    signature: '',
  });
  const any = (): Succession =>
    random
      .shuffle(room.tabs)
      .slice(0, random.between(0, 4))
      .map(({ keys }) => step(keys));
  const sign = (a: Succession, b: Succession): number => Math.sign(compare(a, b, room.founder));
  for (let i = 0; i < 20_000; i++) {
    const [a, b, c] = [any(), any(), any()];
    expect(sign(a, b) + sign(b, a)).toBe(0);
    if (sign(a, b) >= 0 && sign(b, c) >= 0)
      expect(sign(a, c)).toBe(Math.max(sign(a, b), sign(b, c)));
  }
});
