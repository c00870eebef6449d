/** The address in the invitation of a lecturer who runs the server on her laptop. */
import { expect, test } from 'vitest';
import { publicAddressOf } from '#signaling/hosting/public-url.ts';
import type { LanAddress } from '#signaling/rules/lan-address.ts';
import { awaitsFirstGuest } from '#ui/screens/lobby/join-help.ts';
import { present } from '../../../setup/present.ts';
import type { Person } from '../../person.ts';
import { viewOf } from '../helpers/screen.ts';
import { expectOnScreens, inLobby, inRoom, waitFor } from '../helpers/story.ts';

const laptop = { people: [{ runsServer: true }] };
const at = (name: string, host: string): LanAddress => ({
  url: `http://${host}:3000/`,
  name,
  kind: 'physical',
});
const siteOf = ({ tab }: Person) => present(tab.app).rendezvous.site;
const invitedHostOn = ({ view }: Person) => view && new URL(view.header.inviteUrl).hostname;

test('the invitation follows the laptop into another network, also across a restart of the server', () =>
  inRoom(async (room, [ana]) => {
    const { server } = room.world;
    server.addresses = [at('en0', '192.168.77.10')];
    await expectOnScreens(room, [ana], invitedHostOn, '192.168.77.10');
    expect(siteOf(ana).hasChanged).toBe(false);
    server.addresses = [];
    await expectOnScreens(room, [ana], invitedHostOn, 'localhost');
    expect(siteOf(ana).warning).toContain('Other devices cannot open');
    server.stop('killed');
    await room.pass(10_000);
    server.addresses = [at('en0', '192.168.78.20')];
    server.start();
    await expectOnScreens(room, [ana], invitedHostOn, '192.168.78.20');
    expect(siteOf(ana).hasChanged).toBe(true);
  }, laptop));

test('a chosen interface holds after a reload and with a new address, for as long as it exists', () =>
  inLobby(async (room, [ana]) => {
    const { server } = room.world;
    const best = at('en0', '192.168.77.10');
    server.addresses = [best, at('en1', '10.0.0.5')];
    await expectOnScreens(room, [ana], invitedHostOn, '192.168.77.10');
    siteOf(ana).choose('en1');
    await expectOnScreens(room, [ana], invitedHostOn, '10.0.0.5');
    ana.tab.reload();
    server.addresses = [best, at('en1', '10.0.0.6')];
    await expectOnScreens(room, [ana], invitedHostOn, '10.0.0.6');
    server.addresses = [best];
    await expectOnScreens(room, [ana], invitedHostOn, '192.168.77.10');
  }, laptop));

test('with a public address, every tab invites to it, also the one at localhost', () =>
  inLobby(async (room, [ana]) => {
    expect(siteOf(ana).isPublic).toBe(false);
    const url = 'http://203.0.113.7:8080/class/';
    room.world.server.addresses = [publicAddressOf(new URL(url))];
    const people = [ana, room.invite()];
    const invitedTo = ({ view }) => view?.header.inviteUrl.split('#')[0];
    await expectOnScreens(room, people, invitedTo, url);
    expect(people.map((person) => siteOf(person).isPublic)).toEqual([true, true]);
    expect(siteOf(ana).warning).toBe('');
  }, laptop));

const refusals = [
  ...[401, 403, 404, 407, 408, 429, 502].map((status) => ({ status, body: 'Refused' })),
  { status: 200, body: '<h1>This tunnel is offline</h1>' },
  { status: 200, body: '{"error":"offline"}' },
  { status: 403, body: '[]' },
  'hangs',
];

test.each(refusals)(
  'a guest whose tunnel answers %j stays with its server, and gets in when that answers',
  (refusal) =>
    inLobby(async (room) => {
      const { server } = room.world;
      const url = 'https://tunnel.example/';
      Object.assign(server, {
        refusal,
        proxy: 'refuses',
        addresses: [publicAddressOf(new URL(url))],
      });
      const ben = room.invite();
      await room.pass(25_000);
      const { rendezvous, problem } = present(ben.tab.app);
      expect([rendezvous.place, problem]).toEqual([
        null,
        'The server does not answer yet. Trying again.',
      ]);
      server.proxy = 'passes';
      await waitFor(room, 30_000, () => ben.view);
      server.refusal = null;
      await waitFor(room, 60_000, () => ben.view?.header.inviteUrl.startsWith(url));
      expect([...room.world.usedIceServers]).toEqual([]);
    }),
);

test('the help of an empty lobby ends with the first guest', () =>
  inLobby(async (room, [ana]) => {
    const awaitsGuest = (person: Person) => awaitsFirstGuest(viewOf(person));
    expect(awaitsGuest(ana)).toBe(true);
    room.invite();
    await expectOnScreens(room, [ana], awaitsGuest, false);
  }, laptop));
