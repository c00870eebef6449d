/** Bots as real replicas: the members of two tabs in one page, joined by one link, with their own workers and disks. */
import { afterEach, expect, test, vi } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { LoopbackHub } from '#runtime/mesh/loopback.ts';
import { Bots } from '#runtime/room/seats/bots.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import { DoorKeeper } from '#runtime/room/entry/door-keeper.ts';
import { hallOf } from '#runtime/room/entry/hall-hosting.ts';
import { Facilitator } from '#runtime/room/config/facilitator.ts';
import { openMember, type Member } from '#runtime/room/member.ts';
import { createSeat, forgetAll, offers, type Seat } from '#runtime/room/seats/seats.ts';
import { WorkerClock } from '#runtime/tab/clock.ts';
import { seatOfTab } from '#runtime/tab/storage/seat-index.ts';
import { type FacilitatorActions, ordersOf } from '#ui/panels/facilitator/orders.ts';
import { browserMember } from '#runtime/platform/browser-member.ts';
import { present } from '../../../setup/present.ts';
import { createPorts } from '../../../runtime/mesh/ports.ts';

const code = 'K7PQ2X';
const pace = { lagMs: 0, pageLagMs: 0, presence: 'visible', sleeps: 0, sleptMs: 0 } as const;

interface Tab extends Member {
  readonly seat: Seat;
  readonly bots: Bots;
  readonly orders: FacilitatorActions;
}

let tabs: Tab[] = [];
afterEach(async () => {
  for (const { bots, session, seat } of tabs) {
    bots.leave('it left the room', 'kept');
    session.leave('it left the room');
    seat.close();
  }
  tabs = [];
  expect(await forgetAll(browserMember)).toMatchObject({ left: [] });
});

async function take(name: string, role: 'facilitator' | 'member'): Promise<Seat> {
  const created = await createSeat(browserMember, { room: code, name, role });
  if (!created.ok) throw new Error(created.error);
  return created.seat;
}

/** A tab whose person holds `seat`, connected to the others by a network. */
async function open(seat: Seat, hub: LoopbackHub, founder = seat.id): Promise<Tab> {
  const clock = new WorkerClock(browserMember);
  const bots = new Bots({
    platform: browserMember,
    seat,
    clock,
    pace: () => pace,
    isMeant: () => true,
  });
  const member = openMember({
    platform: browserMember,
    source: bots.source(hub.source(seat.id)),
    seat,
    clock,
    patience: clock,
    code,
    founder,
    activities: [],
    wantsSeat: true,
    cameBackWiped: false,
    pace: () => pace,
    facts: null,
  });
  const { session, mesh } = member;
  const facilitator = new Facilitator(session, () => '');
  const noServer = { connected: false, on: () => () => {}, carry() {}, reportLinked() {} };
  const hall = hallOf(session, facilitator, {
    ...noServer,
    relay() {},
    onHallFrame: () => () => {},
  });
  const visit: RoomHandle = {
    code,
    session,
    facilitator,
    door: new DoorKeeper(session, facilitator, noServer, hall),
    hall,
    via: 'server',
    group: null,
    home: null,
    bots,
    leave: (reason) => session.leave(reason),
  };
  await session.begin();
  await bots.begin(member, visit);
  for (const other of tabs) {
    mesh.announce(other.seat.id);
    other.mesh.announce(seat.id);
  }
  const tab = { ...member, seat, bots, orders: ordersOf(visit, (why) => expect(why).toBe('')) };
  tabs.push(tab);
  return tab;
}

const soon = { timeout: 15_000, interval: 50 };

async function write({ session }: Tab, value: string): Promise<void> {
  const run = session.run;
  if (!run) throw new Error('nothing runs');
  const done = new Promise<void>((resolve) => {
    const stop = session.listen((news) => {
      if (news.type !== 'settled') return;
      stop();
      resolve();
    });
  });
  run.submit({ op: 'put', key: 'written', value });
  await done;
}

/** The leader, as this tab's replica knows it. */
function leaderOf({ session }: Tab): Promise<MemberId> {
  return new Promise((resolve) => {
    const stop = session.listen((news) => {
      const leader = news.type === 'steps' && news.from === session.id && news.batch.summary.leader;
      if (!leader) return;
      stop();
      resolve(leader);
    });
  });
}

/** Leo, who runs Raft with two bots, and Ben, who came late. */
async function gather(): Promise<[leo: Tab, ben: Tab]> {
  const hub = new LoopbackHub(createPorts());
  const leo = await open(await take('Leo', 'facilitator'), hub);
  await leo.orders.addBots(2);
  await vi.waitUntil(() => leo.session.relays.messenger.linked().length === 2, soon);
  await leo.orders.start();
  await write(leo, 'by Leo');
  const ben = await open(await take('Ben', 'member'), hub, leo.seat.id);
  await vi.waitUntil(() => ben.session.relays.messenger.linked().length === 3, soon);
  return [leo, ben];
}

test('Ben gets the seat of a bot of Raft while the cluster runs, and the bot is forgotten', async () => {
  const [leo, ben] = await gather();
  const by = await leaderOf(leo);
  const bot = leo.bots.sessions.slice(1).find(({ id }) => id !== by)?.id;
  if (!bot) throw new Error('there is no bot');
  const person = { id: ben.seat.id, name: 'Ben' };
  const seat = { id: bot, name: '' };
  await leo.orders.giveSeat({ person, bot: seat, forecast: '', by });
  const isKnown = () => leo.session.roomConfig?.bots.some(({ id }) => id === bot);
  await vi.waitUntil(() => !isKnown(), soon);
  expect(leo.session.run?.membership.voters).toContain(ben.seat.id);
  expect(present(leo.session.run).membership.voters).not.toContain(bot);
  expect(leo.bots.sessions).toHaveLength(2);
  expect(leo.session.run?.genesis.epoch).toBe(1);
  await write(ben, 'by Ben');
});

test('a start that follows the choices of the lobby at once has them all', async () => {
  const { orders, session } = await open(
    await take('Leo', 'facilitator'),
    new LoopbackHub(createPorts()),
  );
  await orders.addBots(2);
  await vi.waitUntil(() => session.relays.messenger.linked().length === 2, soon);
  void orders.chooseProfile('lecture');
  void orders.chooseProtocol('vr');
  await orders.start();
  expect(session.roomConfig?.genesis?.genesis).toMatchObject({
    protocol: 'vr',
    profile: 'lecture',
  });
});

test('bots leave and return with their tab, and their seats are offered to nobody else', async () => {
  const hub = new LoopbackHub(createPorts());
  const leo = await open(await take('Leo', 'facilitator'), hub);
  await leo.orders.addBots(2);
  const ids = leo.bots.sessions.map(({ id }) => id);
  expect(seatOfTab(browserMember, code)).toBe(leo.seat.id);
  leo.bots.leave('its tab was closed or reloaded', 'kept');
  leo.session.leave('its tab was closed or reloaded');
  expect(await offers(browserMember, code)).toEqual([]);
  tabs = [];
  const again = await open(leo.seat, hub);
  expect(again.bots.sessions.map(({ id }) => id)).toEqual(ids);
  expect(again.bots.sessions.map(({ options }) => options.seat.pageIncarnation)).toEqual([1, 2, 2]);
  await again.orders.remove(ids[1] as (typeof ids)[number]);
  expect(again.session.roomConfig?.bots.map(({ id }) => id)).toEqual([ids[2]]);
  expect((await indexedDB.databases()).map(({ name }) => name).join()).not.toContain(ids[1]);
});
