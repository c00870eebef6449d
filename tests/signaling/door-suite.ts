/** Attacks on the door, over real sockets. Ana is at one process and Ben at another, over any bus. */
import { describe, expect, test } from 'vitest';
import type { RoomBus } from '#signaling/cluster/bus.ts';
import { closeReasons, signalingLimits, type ToTab } from '#signaling/rules/messages.ts';
import { rates } from '#signaling/rules/rate.ts';
import { nodePlatform } from '#signaling/server/platform.ts';
import { identity, orderOf, type Identity } from './identity.ts';
import { codeIn, type LiveServer, type Tab } from './live.ts';
import {
  ana,
  arrived,
  ben,
  connect,
  cy,
  dee,
  departed,
  error,
  meet,
  openPair,
} from './rooms-suite.ts';
import { isFullSize } from '../setup/size.ts';

const eve = identity('Eve');
const founder = ana.member.id;
/** Of a room that was on a server which has died. */
const old = { code: '234567', founder };

const namesIn = (answer: ToTab): readonly string[] =>
  answer.type === 'joined' ? answer.members.map(({ name }) => name) : [JSON.stringify(answer)];

/** Does `attempt` so often, from as many sockets as that takes. Resolves to the answers. */
async function repeat(
  server: LiveServer,
  times: number,
  attempt: (tab: Tab, i: number) => Promise<ToTab>,
) {
  const answers: ToTab[] = [];
  while (answers.length < times) {
    const tab = await connect(server);
    const end = Math.min(times, answers.length + rates.entriesPerSocket.burst);
    while (answers.length < end) answers.push(await attempt(tab, answers.length));
    tab.socket.terminate();
  }
  return answers;
}

/** Needs the `afterEach` of the rooms' suite. */
export function doorSuite(newBus: () => RoomBus): void {
  describe('policies', () => orders(newBus));
  describe('after a restart', () => restart(newBus));
  describe('codes', () => codes(newBus));
  describe('the door', () => door(newBus));
}

function orders(newBus: () => RoomBus): void {
  test('[T2] a guest cannot throw the founder out, with any policy that it can sign', async () => {
    const { anasTab, bensTab, two, code } = await meet(newBus);
    const real = orderOf(code, ana);
    const terms = { number: 9, entry: 'locked', removed: [cy] } as const;
    const asDeputy = orderOf(code, ana, { ...terms, deputies: [ben], by: ben });
    const forged = [
      orderOf(code, ben, { ...terms, removed: [ana] }),
      orderOf(code, ana, { ...terms, by: ben }),
      orderOf('234567', ana, terms),
      { ...real, door: asDeputy.door },
      { ...asDeputy, delegation: { ...asDeputy.delegation, signature: real.delegation.signature } },
      orderOf(code, ana, { deputies: [ben], by: ben, removed: [ana] }),
    ];
    for (const order of forged) {
      bensTab.carry(order);
      expect(await bensTab.next()).toEqual(error('bad-proof'));
      const other = await connect(two);
      expect(await other.resume({ code, founder, order }, eve)).toEqual(error('bad-proof'));
    }
    bensTab.send({ type: 'remove', member: founder });
    expect(await bensTab.next()).toEqual(error('bad-message'));
    await (await connect(two)).join(code, cy);
    expect(await anasTab.next()).toEqual(arrived(cy));
  });

  test('[T2] a removal comes as a signed policy, holds everywhere, and can be undone', async () => {
    const { anasTab, bensTab, one, two, code } = await meet(newBus);
    const order = orderOf(code, ana, { number: 1, removed: [ben] });
    anasTab.carry(order);
    expect(await bensTab.next()).toEqual({ ...error('removed'), order });
    expect(await bensTab.ended()).toBe(closeReasons.putOut);
    expect(await anasTab.next()).toEqual(departed(ben));
    const before = { code, founder, order: orderOf(code, ana) };
    expect(await (await connect(two)).resume(before, ben)).toEqual({ ...error('removed'), order });
    anasTab.carry(orderOf(code, ana, { number: 2 }));
    await anasTab.settle();
    expect(codeIn(await (await connect(one)).resume({ ...before, order }, ben))).toBe(code);
  });

  test('[T1] a withdrawal beats every policy of that deputy', async () => {
    const { anasTab, bensTab, one, two, code } = await meet(newBus);
    const bens = { deputies: [ben], by: ben, entry: 'locked' } as const;
    bensTab.carry(orderOf(code, ana, { ...bens, number: 1_000 }));
    await bensTab.settle();
    expect(await (await connect(two)).join(code, cy)).toEqual(error('room-locked'));
    anasTab.carry(orderOf(code, ana, { edition: 1 }));
    await anasTab.settle();
    expect(codeIn(await (await connect(one)).join(code, cy))).toBe(code);
    bensTab.carry(orderOf(code, ana, { ...bens, number: 2_000 }));
    await bensTab.settle();
    const joined = await (await connect(two)).join(code, dee);
    expect(joined).toMatchObject({ type: 'joined', code, delegation: { edition: 1 } });
  });
}

function restart(newBus: () => RoomBus): void {
  test('[T2] a removed member who is back first is put out before it learns of anybody', async () => {
    const { one, two } = await openPair(newBus);
    const evesTab = await connect(one);
    await evesTab.resume({ ...old, order: orderOf(old.code, ana) }, eve);
    const terms = { number: 1, entry: 'locked', admitted: [ben], removed: [eve] } as const;
    const order = orderOf(old.code, ana, terms);
    expect(namesIn(await (await connect(two)).resume({ ...old, order }, ben))).toEqual(['Ben']);
    expect(await evesTab.next()).toEqual({ ...error('removed'), order });
    const spare = await connect(one);
    expect(await spare.resume(old, cy)).toEqual({ ...error('room-locked'), order });
  });

  test('[T2] entries that the founder did not sign for make no room', async () => {
    const { one } = await openPair(newBus);
    const tab = await connect(one);
    expect(await tab.resume(old, eve)).toEqual(error('no-such-room'));
    expect(await tab.join(old.code, eve, { founder })).toEqual(error('no-such-room'));
    const order = orderOf(old.code, eve);
    expect(await tab.resume({ ...old, order }, eve)).toEqual(error('bad-proof'));
    expect(one.signaling.stats().rooms).toBe(0);
  });

  test('[T2] a stranger who takes the code first captures nobody and locks nobody out', async () => {
    const { one, two } = await openPair(newBus);
    const { code } = old;
    const evesTab = await connect(one);
    const locked = orderOf(code, eve, { number: 99, entry: 'locked' });
    await evesTab.resume({ code, founder: eve.member.id, order: locked }, eve);
    const back = await (await connect(two)).resume({ ...old, order: orderOf(code, ana) }, ben);
    expect(back).toMatchObject({ founder, members: [ben.member] });
    expect(namesIn(await (await connect(one)).join(code, cy, { founder }))).toEqual(['Ben', 'Cy']);
    expect(await (await connect(two)).join(code, dee)).toEqual(error('ambiguous-code'));
    evesTab.send({ type: 'signal', to: ben.member.id, data: 'x' });
    expect(await evesTab.next()).toEqual(error('not-there', ben));
  });
}

function codes(newBus: () => RoomBus): void {
  const { burst } = rates.guessesPerAddress;
  /** No budget grows back. */
  const timeless = { platform: { ...nodePlatform, now: () => 0 } };

  test('[T8] wrong codes slow typed codes, and neither the link nor a member that returns', async () => {
    const { one, code } = await meet(newBus, timeless);
    const answers = await repeat(one, burst + 1, (tab) => tab.join('222222', eve));
    expect(answers.at(-1)).toEqual(error('too-many-codes'));
    expect(await (await connect(one)).join(code, cy)).toEqual(error('too-many-codes'));
    expect(codeIn(await (await connect(one)).join(code, cy, { founder }))).toBe(code);
    expect(codeIn(await (await connect(one)).resume({ code, founder }, ben))).toBe(code);
  });

  if (isFullSize) {
    test('[T8] right codes cost nothing, unless the room may be the guesser’s own', async () => {
      const { anasTab, one, code } = await meet(newBus, timeless);
      // As strangers, they would use up the room's budget for newcomers.
      anasTab.carry(orderOf(code, ana, { entry: 'locked', admitted: [ben, cy, dee] }));
      await anasTab.settle();
      // One member alone would use up its own budget.
      const inTurn = (i: number): Identity => (i % 2 === 0 ? cy : dee);
      const right = await repeat(one, burst + 1, (tab, i) => tab.join(code, inTurn(i)));
      expect(right.filter(({ type }) => type !== 'joined')).toEqual([]);
      await (await connect(one)).resume({ code: old.code, founder: eve.member.id }, eve);
      const own = await repeat(one, burst + 1, (tab, i) => tab.join(old.code, inTurn(i)));
      expect(own.at(-1)).toEqual(error('too-many-codes'));
    });
  }

  test('[T8] no other entry tells whether a code is in use, or takes it over', async () => {
    const { two, code: used } = await meet(newBus);
    const tryOut = async (code: string, who: Identity) => {
      const tab = await connect(two);
      const wrong = { code, founder: dee.member.id };
      const refusals = [await tab.resume(wrong, who), await tab.join(code, who, wrong)];
      return [refusals, namesIn(await tab.resume({ code, founder: who.member.id }, who))];
    };
    expect(await tryOut(used, eve)).toEqual(await tryOut('222222', eve));
    expect(await (await connect(two)).join(used, cy)).toMatchObject({ founder });
  });
}

function door(newBus: () => RoomBus): void {
  test('[T7] a lock admits those on its list, and no key that only looked in before', async () => {
    const { anasTab, bensTab, one, two, code } = await meet(newBus);
    const spare = await connect(two);
    await spare.join(code, eve);
    for (const tab of [spare, bensTab]) tab.socket.terminate();
    anasTab.carry(orderOf(code, ana, { entry: 'locked', admitted: [ben] }));
    await anasTab.settle();
    expect(await (await connect(one)).join(code, eve, { founder })).toEqual(error('room-locked'));
    expect(codeIn(await (await connect(two)).resume({ code, founder }, ben))).toBe(code);
  });

  if (isFullSize) {
    test('[T7] 63 keys of a script keep nobody out, and displace nobody with a link', async () => {
      const { anasTab, one, two, code } = await meet(newBus);
      anasTab.send({ type: 'linked', members: [ben.member.id], guests: '' });
      const keys = Array.from({ length: signalingLimits.membersPerRoomMax - 1 }, (_, i) =>
        identity(`Bot ${i}x`),
      );
      await Promise.all(keys.map(async (key) => (await connect(two)).join(code, key)));
      const cysTab = await connect(one);
      expect(await cysTab.join(code, cy)).toMatchObject({ type: 'inHall' });
      // A person whom a facilitator knows takes the place of a socket.
      anasTab.send({ type: 'linked', members: [ben.member.id, dee.member.id], guests: '' });
      await anasTab.settle();
      const names = namesIn(await (await connect(one)).join(code, dee));
      expect(names).toEqual(expect.arrayContaining(['Ana', 'Ben', 'Dee']));
      expect(names).toHaveLength(signalingLimits.membersPerRoomMax);
    });
  }

  test('[T7] a guest who waits receives nothing and reaches nobody, until it is approved', async () => {
    const { anasTab, bensTab, one, two, code } = await meet(newBus);
    const order = orderOf(code, ana, { entry: 'approval', admitted: [ben] });
    await (await connect(two)).resume({ code, founder, order }, ana);
    expect(await anasTab.ended()).toBe(closeReasons.replaced);
    const again = await connect(one);
    const cysTab = await connect(two);
    await again.resume({ code, founder }, ana);
    expect(await cysTab.join(code, cy)).toEqual({ type: 'wait' });
    const came = [{ id: cy.member.id, name: 'Cy', wiped: false }];
    expect(await again.next()).toEqual({ type: 'waiting', came, left: [] });
    cysTab.send({ type: 'signal', to: ben.member.id, data: 'x' });
    expect(await cysTab.next()).toEqual(error('not-there', ben));
    again.send({ type: 'signal', to: cy.member.id, data: 'x' });
    expect(await again.next()).toEqual(error('not-there', cy));
    again.carry(orderOf(code, ana, { number: 1, entry: 'approval', admitted: [ben, cy] }));
    expect(namesIn(await cysTab.next())).toEqual(['Ana', 'Ben', 'Cy']);
    for (const who of [ana, ana, cy]) expect(await bensTab.next()).toEqual(arrived(who));
  });

  test('[T7] a member that wiped its disk waits at a locked door', async () => {
    const { anasTab, one, code } = await meet(newBus);
    anasTab.carry(orderOf(code, ana, { entry: 'locked', admitted: [ben] }));
    await anasTab.settle();
    const tab = await connect(one);
    expect(await tab.join(code, cy, { founder, wiped: true })).toEqual({ type: 'wait' });
    anasTab.carry(orderOf(code, ana, { number: 1, entry: 'locked', admitted: [ben, cy] }));
    expect(codeIn(await tab.next())).toBe(code);
  });
}
