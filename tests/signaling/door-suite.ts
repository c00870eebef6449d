/** Attacks on the door, over real sockets. Ana is at one process and Ben at another, over any bus. */
import { describe, expect, test } from 'vitest';
import type { RoomBus } from '#signaling/cluster/bus.ts';
import { socketCloseCodes, signalingLimits, type MessageToTab } from '#signaling/rules/messages.ts';
import { signalingRates } from '#signaling/rules/token-bucket.ts';
import { nodePlatform } from '#signaling/platform.ts';
import { testIdentity, signedPolicyOf, type TestIdentity } from './test-identity.ts';
import { joinedRoomCode, type LiveServer, type TestTab } from './live-server.ts';
import {
  ana,
  arrivedMessage,
  ben,
  connectTab,
  cy,
  dee,
  departedMessage,
  errorMessage,
  openRoomAcrossServers,
  openServerPair,
} from './rooms-suite.ts';
import { isFullSize } from '../setup/suite-size.ts';

const eve = testIdentity('Eve');
const founder = ana.member.id;
/** Of a room that was on a server which has died. */
const old = { code: '234567', founder };

const namesIn = (answer: MessageToTab): readonly string[] =>
  answer.type === 'joined' ? answer.members.map(({ name }) => name) : [JSON.stringify(answer)];

/** Does `attempt` so often, from as many sockets as that takes. Resolves to the answers. */
async function repeat(
  server: LiveServer,
  times: number,
  attempt: (tab: TestTab, i: number) => Promise<MessageToTab>,
) {
  const answers: MessageToTab[] = [];
  while (answers.length < times) {
    const tab = await connectTab(server);
    const end = Math.min(times, answers.length + signalingRates.entriesPerSocket.burst);
    while (answers.length < end) answers.push(await attempt(tab, answers.length));
    tab.socket.terminate();
  }
  return answers;
}

/** Needs the `afterEach` of the rooms' suite. */
export function doorSuite(newBus: () => RoomBus | null): void {
  describe('policies', () => policies(newBus));
  describe('after a restart', () => restart(newBus));
  describe('codes', () => codes(newBus));
  describe('the door', () => door(newBus));
}

function policies(newBus: () => RoomBus | null): void {
  test('[T2] a guest cannot throw the founder out, with any policy that it can sign', async () => {
    const { anasTab, bensTab, two, code } = await openRoomAcrossServers(newBus);
    const real = signedPolicyOf(code, ana);
    const terms = { number: 9, entry: 'locked', removed: [cy] } as const;
    const asDeputy = signedPolicyOf(code, ana, { ...terms, deputies: [ben], by: ben });
    const forged = [
      signedPolicyOf(code, ben, { ...terms, removed: [ana] }),
      signedPolicyOf(code, ana, { ...terms, by: ben }),
      signedPolicyOf('234567', ana, terms),
      { ...real, door: asDeputy.door },
      { ...asDeputy, delegation: { ...asDeputy.delegation, signature: real.delegation.signature } },
      signedPolicyOf(code, ana, { deputies: [ben], by: ben, removed: [ana] }),
    ];
    for (const policy of forged) {
      bensTab.sendPolicy(policy);
      expect(await bensTab.next()).toEqual(errorMessage('bad-proof'));
      const other = await connectTab(two);
      expect(await other.resume({ code, founder, policy }, eve)).toEqual(errorMessage('bad-proof'));
    }
    bensTab.send({ type: 'remove', member: founder });
    expect(await bensTab.next()).toEqual(errorMessage('bad-message'));
    await (await connectTab(two)).join(code, cy);
    expect(await anasTab.next()).toEqual(arrivedMessage(cy));
  });

  test('[T2] a removal comes as a signed policy, holds everywhere, and can be undone', async () => {
    const { anasTab, bensTab, one, two, code } = await openRoomAcrossServers(newBus);
    const policy = signedPolicyOf(code, ana, { number: 1, removed: [ben] });
    anasTab.sendPolicy(policy);
    expect(await bensTab.next()).toEqual({ ...errorMessage('removed'), policy });
    expect(await bensTab.ended()).toBe(socketCloseCodes.putOut);
    expect(await anasTab.next()).toEqual(departedMessage(ben));
    const before = { code, founder, policy: signedPolicyOf(code, ana) };
    expect(await (await connectTab(two)).resume(before, ben)).toEqual({
      ...errorMessage('removed'),
      policy,
    });
    anasTab.sendPolicy(signedPolicyOf(code, ana, { number: 2 }));
    await anasTab.settle();
    expect(joinedRoomCode(await (await connectTab(one)).resume({ ...before, policy }, ben))).toBe(
      code,
    );
  });

  test('[T1] a withdrawal beats every policy of that deputy', async () => {
    const { anasTab, bensTab, one, two, code } = await openRoomAcrossServers(newBus);
    const bens = { deputies: [ben], by: ben, entry: 'locked' } as const;
    bensTab.sendPolicy(signedPolicyOf(code, ana, { ...bens, number: 1_000 }));
    await bensTab.settle();
    expect(await (await connectTab(two)).join(code, cy)).toEqual(errorMessage('room-locked'));
    anasTab.sendPolicy(signedPolicyOf(code, ana, { edition: 1 }));
    await anasTab.settle();
    expect(joinedRoomCode(await (await connectTab(one)).join(code, cy))).toBe(code);
    bensTab.sendPolicy(signedPolicyOf(code, ana, { ...bens, number: 2_000 }));
    await bensTab.settle();
    const joined = await (await connectTab(two)).join(code, dee);
    expect(joined).toMatchObject({ type: 'joined', code, delegation: { edition: 1 } });
  });
}

function restart(newBus: () => RoomBus | null): void {
  test('[T2] a removed member who is back first is put out before it learns of anybody', async () => {
    const { one, two } = await openServerPair(newBus);
    const evesTab = await connectTab(one);
    await evesTab.resume({ ...old, policy: signedPolicyOf(old.code, ana) }, eve);
    const terms = { number: 1, entry: 'locked', admitted: [ben], removed: [eve] } as const;
    const policy = signedPolicyOf(old.code, ana, terms);
    expect(namesIn(await (await connectTab(two)).resume({ ...old, policy }, ben))).toEqual(['Ben']);
    expect(await evesTab.next()).toEqual({ ...errorMessage('removed'), policy });
    const spare = await connectTab(one);
    expect(await spare.resume(old, cy)).toEqual({ ...errorMessage('room-locked'), policy });
  });

  test('[T2] entries that the founder did not sign for make no room', async () => {
    const { one } = await openServerPair(newBus);
    const tab = await connectTab(one);
    expect(await tab.resume(old, eve)).toEqual(errorMessage('no-such-room'));
    expect(await tab.join(old.code, eve, { founder })).toEqual(errorMessage('no-such-room'));
    const policy = signedPolicyOf(old.code, eve);
    expect(await tab.resume({ ...old, policy }, eve)).toEqual(errorMessage('bad-proof'));
    expect(one.signaling.stats().rooms).toBe(0);
  });

  test('[T2] a stranger who takes the code first captures nobody and locks nobody out', async () => {
    const { one, two } = await openServerPair(newBus);
    const { code } = old;
    const evesTab = await connectTab(one);
    const locked = signedPolicyOf(code, eve, { number: 99, entry: 'locked' });
    await evesTab.resume({ code, founder: eve.member.id, policy: locked }, eve);
    const back = await (
      await connectTab(two)
    ).resume({ ...old, policy: signedPolicyOf(code, ana) }, ben);
    expect(back).toMatchObject({ founder, members: [ben.member] });
    expect(namesIn(await (await connectTab(one)).join(code, cy, { founder }))).toEqual([
      'Ben',
      'Cy',
    ]);
    expect(await (await connectTab(two)).join(code, dee)).toEqual(errorMessage('ambiguous-code'));
    evesTab.send({ type: 'signal', to: ben.member.id, data: 'x' });
    expect(await evesTab.next()).toEqual(errorMessage('not-there', ben));
  });
}

function codes(newBus: () => RoomBus | null): void {
  const { burst } = signalingRates.guessesPerAddress;
  /** No budget grows back. */
  const timeless = { platform: { ...nodePlatform, now: () => 0 } };

  test('[T8] wrong codes slow typed codes, and neither the link nor a member that returns', async () => {
    const { one, code } = await openRoomAcrossServers(newBus, timeless);
    const answers = await repeat(one, burst + 1, (tab) => tab.join('222222', eve));
    expect(answers.at(-1)).toEqual(errorMessage('too-many-codes'));
    expect(await (await connectTab(one)).join(code, cy)).toEqual(errorMessage('too-many-codes'));
    expect(joinedRoomCode(await (await connectTab(one)).join(code, cy, { founder }))).toBe(code);
    expect(joinedRoomCode(await (await connectTab(one)).resume({ code, founder }, ben))).toBe(code);
  });

  if (isFullSize) {
    test('[T8] right codes cost nothing, unless the room may be the guesser’s own', async () => {
      const { anasTab, one, code } = await openRoomAcrossServers(newBus, timeless);
      // As strangers, they would use up the room's budget for newcomers.
      anasTab.sendPolicy(signedPolicyOf(code, ana, { entry: 'locked', admitted: [ben, cy, dee] }));
      await anasTab.settle();
      // One member alone would use up its own budget.
      const inTurn = (i: number): TestIdentity => (i % 2 === 0 ? cy : dee);
      const right = await repeat(one, burst + 1, (tab, i) => tab.join(code, inTurn(i)));
      expect(right.filter(({ type }) => type !== 'joined')).toEqual([]);
      await (await connectTab(one)).resume({ code: old.code, founder: eve.member.id }, eve);
      const own = await repeat(one, burst + 1, (tab, i) => tab.join(old.code, inTurn(i)));
      expect(own.at(-1)).toEqual(errorMessage('too-many-codes'));
    });
  }

  test('[T8] no other entry tells whether a code is in use, or takes it over', async () => {
    const { two, code: used } = await openRoomAcrossServers(newBus);
    const tryOut = async (code: string, who: TestIdentity) => {
      const tab = await connectTab(two);
      const wrong = { code, founder: dee.member.id };
      const refusals = [await tab.resume(wrong, who), await tab.join(code, who, wrong)];
      return [refusals, namesIn(await tab.resume({ code, founder: who.member.id }, who))];
    };
    expect(await tryOut(used, eve)).toEqual(await tryOut('222222', eve));
    expect(await (await connectTab(two)).join(used, cy)).toMatchObject({ founder });
  });
}

function door(newBus: () => RoomBus | null): void {
  test('[T7] a lock admits those on its list, and no key that only looked in before', async () => {
    const { anasTab, bensTab, one, two, code } = await openRoomAcrossServers(newBus);
    const spare = await connectTab(two);
    await spare.join(code, eve);
    for (const tab of [spare, bensTab]) tab.socket.terminate();
    anasTab.sendPolicy(signedPolicyOf(code, ana, { entry: 'locked', admitted: [ben] }));
    await anasTab.settle();
    expect(await (await connectTab(one)).join(code, eve, { founder })).toEqual(
      errorMessage('room-locked'),
    );
    expect(joinedRoomCode(await (await connectTab(two)).resume({ code, founder }, ben))).toBe(code);
  });

  if (isFullSize) {
    test('[T7] 63 keys of a script keep nobody out, and displace nobody with a link', async () => {
      const { anasTab, one, two, code } = await openRoomAcrossServers(newBus);
      anasTab.send({ type: 'linked', members: [ben.member.id], guests: '' });
      const keys = Array.from({ length: signalingLimits.membersPerRoomMax - 1 }, (_, i) =>
        testIdentity(`Bot ${i}x`),
      );
      await Promise.all(keys.map(async (key) => (await connectTab(two)).join(code, key)));
      const cysTab = await connectTab(one);
      expect(await cysTab.join(code, cy)).toMatchObject({ type: 'inHall' });
      // A person whom a facilitator knows takes the place of a socket.
      anasTab.send({ type: 'linked', members: [ben.member.id, dee.member.id], guests: '' });
      await anasTab.settle();
      const names = namesIn(await (await connectTab(one)).join(code, dee));
      expect(names).toEqual(expect.arrayContaining(['Ana', 'Ben', 'Dee']));
      expect(names).toHaveLength(signalingLimits.membersPerRoomMax);
    });
  }

  test('[T7] a guest who waits receives nothing and reaches nobody, until it is approved', async () => {
    const { anasTab, bensTab, one, two, code } = await openRoomAcrossServers(newBus);
    const policy = signedPolicyOf(code, ana, { entry: 'approval', admitted: [ben] });
    await (await connectTab(two)).resume({ code, founder, policy }, ana);
    expect(await anasTab.ended()).toBe(socketCloseCodes.replaced);
    const again = await connectTab(one);
    const cysTab = await connectTab(two);
    await again.resume({ code, founder }, ana);
    expect(await cysTab.join(code, cy)).toEqual({ type: 'wait' });
    const came = [{ id: cy.member.id, name: 'Cy', wiped: false }];
    expect(await again.next()).toEqual({ type: 'waiting', came, left: [] });
    cysTab.send({ type: 'signal', to: ben.member.id, data: 'x' });
    expect(await cysTab.next()).toEqual(errorMessage('not-there', ben));
    again.send({ type: 'signal', to: cy.member.id, data: 'x' });
    expect(await again.next()).toEqual(errorMessage('not-there', cy));
    again.sendPolicy(
      signedPolicyOf(code, ana, { number: 1, entry: 'approval', admitted: [ben, cy] }),
    );
    expect(namesIn(await cysTab.next())).toEqual(['Ana', 'Ben', 'Cy']);
    for (const who of [ana, ana, cy]) expect(await bensTab.next()).toEqual(arrivedMessage(who));
  });

  test('[T7] a member that wiped its disk waits at a locked door', async () => {
    const { anasTab, one, code } = await openRoomAcrossServers(newBus);
    anasTab.sendPolicy(signedPolicyOf(code, ana, { entry: 'locked', admitted: [ben] }));
    await anasTab.settle();
    const tab = await connectTab(one);
    expect(await tab.join(code, cy, { founder, wiped: true })).toEqual({ type: 'wait' });
    anasTab.sendPolicy(
      signedPolicyOf(code, ana, { number: 1, entry: 'locked', admitted: [ben, cy] }),
    );
    expect(joinedRoomCode(await tab.next())).toBe(code);
  });
}
