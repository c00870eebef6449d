/** signaling/hub.ts is a whole signaling server: it needs no limits, metrics or bus. */
import { createServer } from 'node:http';
import sirv from 'sirv';
import { redirectShortAddress } from '#signaling/hosting/short-address.ts';
import { openBareHub } from '../../signaling/bare-hub.ts';
import { expectDirectLinks } from '../helpers/direct-links.ts';
import { test } from '../helpers/fixtures.ts';
import {
  expectLinked,
  joinRoom,
  openLobby,
  startEpoch,
  waitCommitted,
  writeKey,
} from '../helpers/room.ts';

test(
  'the bare hub on a plain ws server carries a room to a commit, over direct and relayed links',
  { tag: '@tabs' },
  async ({ context, atEnd }) => {
    const serveFile = sirv('build');
    // Without a list at /addresses, index.html takes its host for a static one, and goes to a PeerServer.
    const site = createServer((request, response) => {
      if (request.url === '/addresses') response.end('[]');
      else if (!redirectShortAddress(request, response)) serveFile(request, response);
    });
    const { port, close } = await openBareHub({}, site);
    atEnd(close);
    const room = await openLobby(context, 2, { url: `http://localhost:${port}` });
    for (const { page } of room.tabs) await expectDirectLinks(page, 1);

    const zoe = { name: 'Zoe', page: await context.newPage() };
    await zoe.page.addInitScript(() => Reflect.deleteProperty(globalThis, 'RTCPeerConnection'));
    await joinRoom(zoe.page, room, zoe.name);
    const tabs = [...room.tabs, zoe];
    for (const { page } of tabs) await expectLinked(page, 3);

    await startEpoch({ tabs });
    await writeKey(zoe.page, 'lunch', 'soup');
    await waitCommitted(tabs, 'lunch', 'soup');
  },
);
