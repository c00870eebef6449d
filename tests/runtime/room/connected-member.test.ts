/** Real sessions in a lobby, over the links alone: no server checks anything for them. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { noLinkFault } from '#runtime/controls/link-fault.ts';
import { LoopbackHub } from '#runtime/mesh/loopback.ts';
import { roomAbandonedAfterMs } from '#runtime/room/config/facilitator-presence.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import { firstMuteMs, mutedCloseReason } from '#runtime/room/guard/member-budgets.ts';
import {
  disconnectGraceMs,
  type ConnectedMember,
  openConnectedMember,
} from '#runtime/room/connected-member.ts';
import type { RoomMessage } from '#runtime/room/messages.ts';
import type { Seat } from '#runtime/room/seats/seats.ts';
import { browserMemberPlatform } from '#runtime/tab/browser-member.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { type TestKeys, newTestKeys } from '../mesh/test-member.ts';
import { waitUntil } from '../mesh/wait-until.ts';
import { signInitialConfig } from './sign-initial-config.ts';
import { sectionOfSize } from './guard/guard-fixture.ts';
import { createMessagePorts } from '../mesh/message-ports.ts';

const code = 'ABCDEF';
const founder = newTestKeys();
let hub: LoopbackHub;
let clock: ManualClock;
let members: ConnectedMember[];
let disks: Map<string, unknown>;
let ana: ConnectedMember;
let ben: ConnectedMember;
let eve: ConnectedMember;

/** Opens the room in a new page, which dials everybody. */
async function enter(keys: TestKeys, name: string): Promise<ConnectedMember> {
  const seat = {
    id: keys.id,
    signer: keys,
    name,
    pageIncarnation: members.length + 1,
    get: async (key: string) => ({ ok: true, value: disks.get(keys.id + key) }),
    put: async (key: string, value: unknown) => void disks.set(keys.id + key, value),
  };
  const member = openConnectedMember({
    platform: { ...browserMemberPlatform, onTabEvent: () => () => undefined },
    source: hub.source(keys.id),
    seat: seat as unknown as Seat,
    clock,
    timeoutClock: clock,
    code,
    founder: founder.id,
    activities: [],
    wantsSeat: true,
    cameBackWiped: false,
    lag: () => null,
    facts: null,
  });
  await member.session.begin();
  for (const { mesh, session } of members) {
    mesh.announce(keys.id);
    member.mesh.announce(session.id);
  }
  members.push(member);
  return member;
}

const linksOf = ({ mesh }: ConnectedMember): MemberId[] =>
  mesh.links().flatMap(({ peer, state }) => (state === 'up' ? peer : []));

/** Lets time pass in steps, so that heartbeats get their answers. */
async function pass(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 250) {
    clock.advance(250);
    await new Promise((resolve) => setTimeout(resolve));
  }
}

const allFollowAna = (...others: ConnectedMember[]): Promise<void> =>
  waitUntil('all have the newest order', () =>
    others.every(({ session }) => session.policy?.signature === ana.session.policy?.signature),
  );

async function expectRefused(stranger: ConnectedMember, why: string): Promise<void> {
  const whyAt = ({ mesh }: ConnectedMember) =>
    mesh.links().find(({ peer }) => peer === stranger.session.id)?.why;
  await waitUntil('both refuse it', () => whyAt(ana) === why && whyAt(ben) === why);
  expect(linksOf(stranger)).not.toContain(ana.session.id);
}

beforeEach(async () => {
  hub = new LoopbackHub(createMessagePorts());
  clock = new ManualClock();
  members = [];
  disks = new Map();
  ana = await enter(founder, 'Ana');
  ben = await enter(newTestKeys(), 'Ben');
  eve = await enter(newTestKeys(), 'Eve');
  await waitUntil('all are linked', () => members.every((one) => linksOf(one).length === 2));
  await allFollowAna(ben, eve);
});

afterEach(() => {
  for (const { session } of members) session.leave('it left the room');
});

test('[T2] a removed member gets the signed policy, then loses its links, and gets no new ones', async () => {
  const { id, seat } = eve.session;
  await ana.session.config.store.updateDoor((door) => ({ ...door, removed: [id] }));
  await allFollowAna(ben, eve);
  await pass(disconnectGraceMs);
  await waitUntil('its links are gone', () => linksOf(eve).length === 0);
  eve.session.leave('it left the room');
  const again = await enter({ id, ...seat.signer }, 'Eve');
  await expectRefused(again, 'a facilitator removed this member');
});

test('[T2] a lock holds on the links: a spare key stays out, and a member on the list comes back', async () => {
  const admitted = [ben.session.id, eve.session.id];
  await ana.session.config.store.updateDoor((door) => ({ ...door, entry: 'locked', admitted }));
  await allFollowAna(ben, eve);
  const { id, seat } = eve.session;
  eve.session.leave('it left the room');
  await expectRefused(await enter(newTestKeys(), 'Spare'), 'the room is locked');
  const again = await enter({ id, ...seat.signer }, 'Eve');
  await waitUntil('it is back', () => linksOf(again).includes(ana.session.id));
});

test('[T1] a guest who claims to be the founder gets nothing, also from a tab that knows no room config', async () => {
  // So it is in a group's room, if a guest is there before the member to whom it was delegated.
  for (const { session } of [ana, ben, eve]) session.leave('it left the room');
  const keys = newTestKeys();
  const cleo = await enter(newTestKeys(), 'Cleo');
  const mallory = await enter(keys, 'Mallory');
  await waitUntil('they are linked', () => linksOf(mallory).includes(cleo.session.id));
  mallory.session.network.router.broadcast({
    type: 'roomConfig',
    signed: await signInitialConfig(code, {}, keys),
  });
  await waitUntil('it is refused', () => cleo.session.network.guard.budgets.refused.has(keys.id));
  expect([cleo.session.roomConfig, cleo.session.facilitators]).toEqual([null, [founder.id]]);
});

test('[T1] without the founder a freeze ends, whatever a guest reports, and then all is as before', async () => {
  await ana.session.config.store.update(() => ({ frozen: 1 }));
  await allFollowAna(ben, eve);
  await waitUntil('it is frozen', () => ben.session.isFrozen);
  ana.session.leave('it left the room');
  await waitUntil('Ana is gone', () => linksOf(ben).length === 1);
  const lie = {
    type: 'member',
    wantsSeat: true,
    linkedWith: [founder.id],
  } satisfies RoomMessage;
  eve.session.presence.introduce = () => eve.session.network.router.broadcast(lie);
  eve.session.presence.introduce();
  await pass(roomAbandonedAfterMs + 2_000);
  expect(ben.session.isFrozen).toBe(false);
  expect(ben.session.facilitators).toEqual([founder.id]);

  ana = await enter(founder, 'Ana');
  await waitUntil('Ana is back', () => linksOf(ben).length === 2);
  await pass(1_000);
  expect([ana, ben].map(({ session }) => session.isFrozen)).toEqual([true, true]);
});

test('[T5] a flood at one guest closes that link for a minute, also after a reload, and the facilitator is told', async () => {
  const keys = newTestKeys();
  const mallory = await enter(keys, 'Mallory');
  await waitUntil('it is linked', () => linksOf(mallory).length === 3);
  const junk = { kind: 'room', bytes: new Uint8Array(8) } as const;
  mallory.mesh.send(ben.session.id, Array<typeof junk>(100).fill(junk));
  await waitUntil('Ben closes the link', () => !linksOf(ben).includes(keys.id));
  await pass(1_000);
  const { floodReports } = ana.session.network;
  await waitUntil('Ana is told', () => floodReports.reportersOf(keys.id).length > 0);
  expect(floodReports.reportersOf(keys.id)).toEqual([ben.session.id]);
  expect(linksOf(ana)).toContain(keys.id);

  mallory.session.leave('its tab was closed or reloaded');
  members = members.filter((member) => member !== mallory);
  const again = await enter(keys, 'Mallory');
  const why = () => again.mesh.links().find(({ peer }) => peer === ben.session.id)?.why ?? '';
  await waitUntil('Ben refuses it', () => why().includes(mutedCloseReason));
  await pass(firstMuteMs);
  await waitUntil('Ben listens again', () => linksOf(ben).includes(keys.id));
});

test('[T5] reports with numbers that a liar has driven beyond their bounds mute nobody', async () => {
  const end = { cluster: '0'.repeat(16), index: 2 ** 53, state: '0'.repeat(64) };
  for (let i = 0; i < 30; i++)
    eve.session.network.router.send(ben.session.id, { type: 'ended', ...end });
  const { budgets } = ben.session.network.guard;
  await waitUntil('all are refused', () => budgets.refused.get(eve.session.id) === 30);
  expect(budgets.isMuted(eve.session.id)).toBe(false);
});

test('[T6] a replica that is secretly cut off answers a watcher no more than a crashed one does', () => {
  const { session } = ben;
  let requests = 0;
  const run = { membership: { members: [] }, isReadyFor: () => true, deliver: () => requests++ };
  const ask = (): void => {
    session.epochs.run = run as unknown as EpochRun;
    session.network.relays.messenger.onSection(eve.session.id, sectionOfSize('request'));
    session.epochs.run = null;
  };
  session.mesh.setFault({ ...noLinkFault(ana.session.id), cut: 'both' });
  ask();
  session.setSecret(true);
  ask();
  expect(requests).toBe(1);
});
