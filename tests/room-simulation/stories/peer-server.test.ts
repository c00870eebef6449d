/** Rooms without a server of ours, at the package `peer` and at a server that behaves like the public one. */
import { describe, expect, test } from 'vitest';
import { greetingMsMax } from '#runtime/mesh/webrtc/peer-server-connection.ts';
import { peerIdOf } from '#signaling/rules/messages.ts';
import { present } from '../../setup/present.ts';
import { pressRun } from '../demo.ts';
import type { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import type { PeerServerKind, PeerSocket, SimulatedPeerServer } from '../world/peer-server.ts';
import { addYourPhone } from './helpers/demo-guests.ts';
import { expectText, expectWithin, plainDevices, waitFor } from './helpers/story.ts';

type Story = (room: SimulatedRoom, ana: Person, server: SimulatedPeerServer) => Promise<void>;

/** Ana has chosen a PeerServer on the page *Rooms*. No story may give it a reason to hang up. */
function atPeerServer(kind: PeerServerKind, story: Story): Promise<void> {
  return SimulatedRoom.play(1, async (room) => {
    const server = room.world.peerServer;
    server.kind = kind;
    const ana = room.invite();
    const app = await waitFor(room, 1_000, () => ana.tab.app);
    app.rendezvous.actions.choose({ server: 'https://peers.test/', ice: '' });
    await story(room, ana, server);
    expect(server.offences).toEqual([]);
  });
}

async function startRoom(room: SimulatedRoom): Promise<void> {
  void room.founder.tab.app?.startRoom(room.founder.name);
  await waitFor(room, 2_000, () => room.founder.view);
  room.shareLink();
}

/** Somebody who has typed the room's code, or `code`. Such an address names no founder. */
function inviteByCode(room: SimulatedRoom, code?: string): Person {
  const guest = room.invite();
  const address = guest.link.replace(/f=\w+&/, '');
  expect(address).not.toBe(guest.link);
  guest.link = code ? address.replace(/\/r\/\w+/, `/r/${code}`) : address;
  guest.tab.address = guest.link;
  return guest;
}

const signalingOf = ({ tab }: Person): string | undefined => tab.app?.signaling.state;

/** Waits until each of `people` is connected to signaling, and has a link to all the others. */
function expectTogether(room: SimulatedRoom, msMax: number, people = room.people): Promise<void> {
  const linksOf = ({ sessions }: Person) =>
    sessions[0]?.links.all().filter(({ state }) => state === 'up').length;
  return expectWithin(
    room,
    msMax,
    () => people.map((person) => [signalingOf(person), linksOf(person)]),
    people.map(() => ['connected', people.length - 1]),
  );
}

/** Tells whether `guest` was ever sent away. A simulated person then tries again at once. */
function watchRefusal(room: SimulatedRoom, guest: Person): () => boolean {
  let wasRefused = false;
  room.onPoll = () => (wasRefused ||= guest.place?.at === 'notice');
  return () => wasRefused;
}

const socketsOf = ({ sockets }: SimulatedPeerServer, { device }: Person): PeerSocket[] =>
  sockets.filter(({ page }) => page.device === device);

const isForHost = ({ claim }: PeerSocket): boolean => claim.id.endsWith('-0');

describe.each(['package', 'public'] as const)('at the %s server', (kind) => {
  test('each guest opens one socket, and has the same id after a reload', () =>
    atPeerServer(kind, async (room, _, server) => {
      await startRoom(room);
      await room.gather(plainDevices(7), 0);
      await expectTogether(room, 10_000);
      const guests = room.people.slice(1);
      expect(guests.map((guest) => socketsOf(server, guest).length)).toEqual(guests.map(() => 1));
      const last = present(guests.at(-1));
      last.tab.reload();
      await expectTogether(room, 10_000);
      const own = socketsOf(server, last).filter((socket) => !isForHost(socket));
      expect(own.map(({ claim }) => claim.id)).toEqual([own[0]?.claim.id, own[0]?.claim.id]);
    }));

  test('a tab whose slot somebody else has taken gets another', () =>
    atPeerServer(kind, async (room, ana, server) => {
      await startRoom(room);
      const ben = room.invite();
      await expectTogether(room, 10_000);
      const { id } = present(socketsOf(server, ben)[0]).claim;
      ben.tab.close();
      await room.pass(1_000);
      server.connect(present(ana.tab.page).thread, { id, token: 'theirs' }, () => undefined);
      ben.comeBack();
      await expectTogether(room, 10_000);
    }));

  test('the host gets its ids back from sockets that the server thinks alive', () =>
    atPeerServer(kind, async (room, ana, server) => {
      await startRoom(room);
      room.invite();
      await expectTogether(room, 10_000);
      for (const { connection } of socketsOf(server, ana)) connection.cut();
      ana.tab.reload('vanished');
      await expectTogether(room, 40_000);
      const { code } = present(ana.screen).session;
      expect(present(server.holderOf(peerIdOf(code, 0))).page).toBe(ana.tab.page?.thread);
    }));

  test('a guest who comes while the only member reloads is not told that there is no room', () =>
    atPeerServer(kind, async (room, ana) => {
      await startRoom(room);
      await expectTogether(room, 10_000);
      ana.tab.close();
      const wasRefused = watchRefusal(room, inviteByCode(room));
      await room.pass(3_000);
      ana.comeBack();
      await expectTogether(room, 15_000);
      expect(wasRefused()).toBe(false);
    }));

  test('a wrong code is refused soon, and the link of a closed room in the end', () =>
    atPeerServer(kind, async (room, ana) => {
      await startRoom(room);
      const ben = inviteByCode(room, '222222');
      await waitFor(room, 15_000, watchRefusal(room, ben));
      ben.tab.close();
      ana.tab.close();
      const cleo = room.invite();
      await expectText(room, () => cleo.tab.app?.problem ?? '', 'The room may have closed');
      await waitFor(room, greetingMsMax + 30_000, watchRefusal(room, cleo));
    }));
});

describe('at a server that greets late', () => {
  test.each([20_000, 60_000])('after %i ms, all get in, and read meanwhile why they wait', (ms) =>
    atPeerServer('public', async (room, ana, server) => {
      server.greetingMs = () => ms;
      await startRoom(room);
      const ben = room.invite();
      const waiting = 'The PeerServer has not answered yet';
      await expectText(room, () => ana.view?.header.signaling.text ?? '', waiting);
      await expectText(room, () => ben.tab.app?.problem ?? '', waiting);
      await waitFor(room, ms + 3_000 - room.now, () => signalingOf(ana) === 'connected');
      await expectTogether(room, 25_000);
      expect([ana, ben].map((person) => socketsOf(server, person).length)).toEqual([2, 1]);
    }),
  );

  test('a guest who is greeted long before the founder waits for her', () =>
    atPeerServer('public', async (room, _, server) => {
      server.greetingMs = (socket) => (isForHost(socket) ? 60_000 : 20_000);
      await startRoom(room);
      const wasRefused = watchRefusal(room, inviteByCode(room));
      await expectTogether(room, 90_000);
      expect(wasRefused()).toBe(false);
    }));

  test('a guest is not sent away by a host that still waits for its own slot', () =>
    atPeerServer('public', async (room, ana, server) => {
      server.greetingMs = (socket) =>
        socket.page.device === ana.device && !isForHost(socket) ? 30_000 : 0;
      await startRoom(room);
      const wasRefused = watchRefusal(room, inviteByCode(room));
      await expectTogether(room, 60_000);
      expect(wasRefused()).toBe(false);
    }));

  test('the others replace a host that has gone, and let a guest in', () =>
    atPeerServer('public', async (room, ana, server) => {
      await startRoom(room);
      await room.gather(plainDevices(2), 0);
      await expectTogether(room, 10_000);
      server.greetingMs = ({ page }) => (page.device.name === 'Ben' ? 25_000 : 60_000);
      ana.tab.close();
      await expectTogether(room, 55_000, room.people.slice(1));
      room.invite();
      await expectTogether(room, 90_000, room.people.slice(1));
    }));

  test('a socket that is never greeted is replaced', () =>
    atPeerServer('public', async (room, _, server) => {
      server.greetingMs = () => (room.now < 5_000 ? 10 * greetingMsMax : 0);
      await startRoom(room);
      await expectTogether(room, greetingMsMax + 25_000);
    }));

  test('a tab that leaves closes the sockets that still wait', () =>
    atPeerServer('public', async (room, ana, server) => {
      server.greetingMs = () => 60_000;
      await startRoom(room);
      await room.pass(1_000);
      ana.tab.navigate('#/');
      await expectWithin(room, 2_000, () => server.sockets.map(({ isOpen }) => isOpen), [
        false,
        false,
      ]);
    }));

  test('a demo in one browser does not wait', () =>
    atPeerServer('public', async (room, _, server) => {
      server.greetingMs = () => 60_000;
      await pressRun(room, 'raft', ['opens', 'opens']);
      const seatsOf = ({ view }: Person) => view?.seats.filter(({ summary }) => summary).length;
      await expectWithin(room, 8_000, () => room.people.map(seatsOf), [3, 3, 3]);
      addYourPhone(room.founder);
      await expectTogether(room, 90_000);
    }));
});

test('a tab does not fight for its ids with another page that has its token', () =>
  atPeerServer('public', async (room, ana, server) => {
    await startRoom(room);
    room.invite();
    await expectTogether(room, 10_000);
    const { thread } = present(ana.tab.page);
    const twins = socketsOf(server, ana).map(({ claim }) =>
      server.connect(thread, claim, () => undefined),
    );
    await room.pass(20_000);
    expect(twins.map(({ isOpen }) => isOpen)).toEqual([true, true]);
    for (const twin of twins) server.disconnect(twin);
    await expectTogether(room, 40_000);
  }));
