/** Bots as real replicas: the members of two tabs in one page, joined by one link, with their own workers and disks. */
import { afterEach, expect, test, vi } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { GroupCoordinator } from '#runtime/groups/coordinator.ts';
import { LoopbackHub } from '#runtime/mesh/loopback.ts';
import { Bots } from '#runtime/room/seats/bots.ts';
import { ProxyLog } from '#runtime/room/moderation/proxy-log.ts';
import { RollCall } from '#runtime/room/roll-call/roll-call.ts';
import { DoorController } from '#runtime/room/entry/door-controller.ts';
import { createHallHost } from '#runtime/room/entry/hall-hosting.ts';
import { Facilitator } from '#runtime/room/config/facilitator.ts';
import { openConnectedMember, type ConnectedMember } from '#runtime/room/connected-member.ts';
import {
  createSeat,
  forgetAllSeats,
  listResumableSeats,
  type Seat,
} from '#runtime/room/seats/seats.ts';
import { WorkerClock } from '#runtime/platform/clock.ts';
import { seatOfTab } from '#runtime/tab/storage/seat-index.ts';
import {
  type FacilitatorActions,
  facilitatorActionsOf,
} from '#ui/panels/facilitator/facilitator-actions.ts';
import { browserMemberPlatform } from '#runtime/tab/browser-member.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { present } from '../../../setup/present.ts';
import { createMessagePorts } from '../../../runtime/mesh/message-ports.ts';

const code = 'K7PQ2X';
const lag = { lagMs: 0, pageLagMs: 0, presence: 'visible', sleeps: 0, sleptMs: 0 } as const;

interface Tab extends ConnectedMember {
  readonly seat: Seat;
  readonly bots: Bots;
  readonly facilitatorActions: FacilitatorActions;
}

let tabs: Tab[] = [];
afterEach(async () => {
  for (const { bots, session, seat } of tabs) {
    bots.leave('it left the room', 'kept');
    session.leave('it left the room');
    seat.close();
  }
  tabs = [];
  expect(await forgetAllSeats(browserMemberPlatform)).toMatchObject({ left: [] });
});

async function take(name: string, role: 'facilitator' | 'member'): Promise<Seat> {
  const created = await createSeat(browserMemberPlatform, { room: code, name, role });
  if (!created.ok) throw new Error(created.error);
  return created.seat;
}

/** A tab whose person holds `seat`, connected to the others by a network. */
async function open(seat: Seat, hub: LoopbackHub, founder = seat.id): Promise<Tab> {
  const clock = new WorkerClock(browserMemberPlatform);
  const bots = new Bots({
    platform: browserMemberPlatform,
    seat,
    clock,
    activities: [],
    lag: () => lag,
    isLinkAllowed: () => true,
  });
  const member = openConnectedMember({
    platform: browserMemberPlatform,
    source: bots.source(hub.source(seat.id)),
    seat,
    clock,
    timeoutClock: clock,
    code,
    founder,
    activities: [],
    wantsSeat: true,
    cameBackWiped: false,
    lag: () => lag,
    facts: null,
  });
  const { session, mesh } = member;
  const facilitator = new Facilitator(session);
  const noServer = { connected: false, on: () => () => {}, sendPolicy() {}, reportLinked() {} };
  const connection = { ...noServer, relay() {}, onHallFrame: () => () => {} };
  const hall = createHallHost(session, new ProxyLog(session, facilitator), connection, () => []);
  const door = new DoorController(session, facilitator, noServer, hall);
  const handle: JoinedRoom = {
    session,
    seat,
    facilitator,
    door,
    hall,
    rollCall: new RollCall(session, door, hall),
    via: 'server',
    group: null,
    coordinator: new GroupCoordinator(session, hall),
    bots,
    leave: (reason) => session.leave(reason),
  };
  await session.begin();
  await bots.begin(member, handle);
  for (const other of tabs) {
    mesh.announce(other.seat.id);
    other.mesh.announce(seat.id);
  }
  const tab = {
    ...member,
    seat,
    bots,
    facilitatorActions: facilitatorActionsOf(handle, (why) => expect(why).toBe('')),
  };
  tabs.push(tab);
  return tab;
}

const soon = { timeout: 15_000, interval: 50 };

async function write({ session }: Tab, value: string): Promise<void> {
  const run = session.run;
  if (!run) throw new Error('nothing runs');
  const done = new Promise<void>((resolve) => {
    const stop = session.listen((event) => {
      if (event.type !== 'settled') return;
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
    const stop = session.listen((event) => {
      const leader =
        event.type === 'steps' && event.from === session.id && event.batch.summary.leader;
      if (!leader) return;
      stop();
      resolve(leader);
    });
  });
}

/** Leo, who runs Raft with two bots, and Ben, who came late. */
async function gather(): Promise<[leo: Tab, ben: Tab]> {
  const hub = new LoopbackHub(createMessagePorts());
  const leo = await open(await take('Leo', 'facilitator'), hub);
  await leo.facilitatorActions.addBots(2);
  await vi.waitUntil(() => leo.session.network.relays.messenger.linked().length === 2, soon);
  await leo.facilitatorActions.start();
  await write(leo, 'by Leo');
  const ben = await open(await take('Ben', 'member'), hub, leo.seat.id);
  await vi.waitUntil(() => ben.session.network.relays.messenger.linked().length === 3, soon);
  return [leo, ben];
}

test('Ben gets the seat of a bot of Raft while the cluster runs, and the bot is forgotten', async () => {
  const [leo, ben] = await gather();
  const by = await leaderOf(leo);
  const bot = leo.bots.sessions.slice(1).find(({ id }) => id !== by)?.id;
  if (!bot) throw new Error('there is no bot');
  const person = { id: ben.seat.id, name: 'Ben' };
  const seat = { id: bot, name: '' };
  await leo.facilitatorActions.giveSeat({ person, bot: seat, by });
  const isKnown = () => leo.session.roomConfig?.bots.some(({ id }) => id === bot);
  await vi.waitUntil(() => !isKnown(), soon);
  expect(leo.session.run?.membership.voters).toContain(ben.seat.id);
  expect(present(leo.session.run).membership.voters).not.toContain(bot);
  expect(leo.bots.sessions).toHaveLength(2);
  expect(leo.session.run?.genesis.epoch).toBe(1);
  await write(ben, 'by Ben');
});

test('a start that follows the choices of the lobby at once has them all', async () => {
  const { facilitatorActions, session } = await open(
    await take('Leo', 'facilitator'),
    new LoopbackHub(createMessagePorts()),
  );
  await facilitatorActions.addBots(2);
  await vi.waitUntil(() => session.network.relays.messenger.linked().length === 2, soon);
  void facilitatorActions.chooseProfile('lecture');
  void facilitatorActions.chooseProtocol('vr');
  await facilitatorActions.start();
  expect(session.roomConfig?.genesis?.genesis).toMatchObject({
    protocol: 'vr',
    profile: 'lecture',
  });
});

test('bots leave and return with their tab, and their seats are offered to nobody else', async () => {
  const hub = new LoopbackHub(createMessagePorts());
  const leo = await open(await take('Leo', 'facilitator'), hub);
  await leo.facilitatorActions.addBots(2);
  const ids = leo.bots.sessions.map(({ id }) => id);
  expect(seatOfTab(browserMemberPlatform, code)).toBe(leo.seat.id);
  leo.bots.leave('its tab was closed or reloaded', 'kept');
  leo.session.leave('its tab was closed or reloaded');
  expect(await listResumableSeats(browserMemberPlatform, code)).toEqual([]);
  tabs = [];
  const again = await open(leo.seat, hub);
  expect(again.bots.sessions.map(({ id }) => id)).toEqual(ids);
  expect(again.bots.handles.map(({ seat }) => seat.pageIncarnation)).toEqual([2, 2]);
  await again.facilitatorActions.remove(ids[1] as (typeof ids)[number]);
  expect(again.session.roomConfig?.bots.map(({ id }) => id)).toEqual([ids[2]]);
  expect((await indexedDB.databases()).map(({ name }) => name).join()).not.toContain(ids[1]);
});
