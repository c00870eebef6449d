/** Which rooms a server gives up, over real sockets. */
import { afterEach, expect, test } from 'vitest';
import { MemoryBusHub } from './memory-bus.ts';
import { signalingSocketPath } from '#signaling/rules/messages.ts';
import { roomsPerAddressMax } from '#signaling/limits/room-quota.ts';
import { nodePlatform } from '#signaling/platform.ts';
import { testIdentity } from './test-identity.ts';
import {
  behindProxy,
  joinedRoomCode,
  fromAddress,
  openLiveServer,
  TestTab,
  type LiveServer,
} from './live-server.ts';

const ana = testIdentity('Ana');
const ben = testIdentity('Ben');
const eve = testIdentity('Eve');
const hall = '192.0.2.1';
const stranger = '192.0.2.66';

const servers: LiveServer[] = [];
afterEach(() => Promise.all(servers.splice(0).map((server) => server.close())));

/** Its clock is fast, so that one socket may enter room after room. */
async function open(options: Parameters<typeof openLiveServer>[0]): Promise<LiveServer> {
  let now = 0;
  const server = await openLiveServer({
    ...options,
    ...behindProxy,
    platform: { ...nodePlatform, now: () => (now += 200) },
    pingEveryMs: 600_000,
  });
  servers.push(server);
  return server;
}

const connect = ({ port }: LiveServer, address: string): Promise<TestTab> =>
  TestTab.connect(`ws://127.0.0.1:${port}${signalingSocketPath}`, fromAddress(address));

async function emptyRoom(server: LiveServer): Promise<string> {
  const anas = await connect(server, hall);
  const code = joinedRoomCode(await anas.create(ana));
  anas.send({ type: 'leave' });
  await anas.settle();
  return code;
}

/** Opens room after room on one socket, which leaves each for the next. */
async function openRooms(server: LiveServer, count: number): Promise<string[]> {
  const eves = await connect(server, stranger);
  const create = {
    type: 'create',
    member: eve.member,
    proof: eve.prove(eves.nonce, ''),
    version: '',
  };
  const codes: string[] = [];
  while (codes.length < count) {
    eves.send(create);
    codes.push(joinedRoomCode(await eves.next()));
  }
  return codes;
}

test('[T8] an address that opens rooms without end gets its quota, and loses only its own', async () => {
  const server = await open({});
  const code = await emptyRoom(server);
  await openRooms(server, roomsPerAddressMax + 10);
  expect(server.signaling.stats().rooms).toBe(1 + roomsPerAddressMax);
  expect(joinedRoomCode(await (await connect(server, hall)).join(code, ben))).toBe(code);
});

test('[T8] a full server takes a room from the address that has the most', async () => {
  const server = await open({ roomsMax: 6 });
  const code = await emptyRoom(server);
  await openRooms(server, 20);
  joinedRoomCode(await (await connect(server, hall)).create(ben));
  expect(server.signaling.stats().rooms).toBe(6);
  expect(joinedRoomCode(await (await connect(server, hall)).join(code, ben))).toBe(code);
});

test('[T8] rooms that a stranger fetches from another process count as its own', async () => {
  const hub = new MemoryBusHub();
  const one = await open({ bus: hub.bus() });
  const two = await open({ bus: hub.bus(), roomsMax: 4 });
  const code = await emptyRoom(two);
  const eves = await connect(two, stranger);
  for (const theirs of await openRooms(one, 3)) {
    joinedRoomCode(await eves.join(theirs, testIdentity('Spare'), { founder: eve.member.id }));
    eves.send({ type: 'leave' });
    await eves.settle();
  }
  await openRooms(two, 3);
  expect(two.signaling.stats().rooms).toBe(4);
  expect(joinedRoomCode(await (await connect(two, hall)).join(code, ben))).toBe(code);
});
