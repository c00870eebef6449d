/** Attacks on the signaling server: exhaustion, and entry without permission. */
import { createServer } from 'node:http';
import { once } from 'node:events';
import { connect, type AddressInfo, type Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { connectedClientLimits } from '#signaling/limits/connected-client.ts';
import { socketCloseCodes, signalingLimits } from '#signaling/rules/messages.ts';
import {
  limitConnections,
  connectionLimits,
  httpServerOptions,
} from '#signaling/limits/connections.ts';
import { trustNoProxy } from '#signaling/hosting/client-address.ts';
import { outboxLimits } from '#signaling/limits/outbox.ts';
import { parseOriginRule, type OriginRule } from '#signaling/hosting/origin.ts';
import { nodePlatform } from '#signaling/platform.ts';
import { testIdentity } from './test-identity.ts';
import {
  readMetric,
  joinedRoomCode,
  openLiveServer,
  TestTab,
  type LiveServer,
} from './live-server.ts';
import { nonEmpty } from '../setup/present.ts';
import { isFullSize } from '../setup/suite-size.ts';

const ana = testIdentity('Ana');
const ben = testIdentity('Ben');
const error = (name: string) => ({ type: 'error', error: name });

let server: LiveServer;
const sockets: Socket[] = [];
beforeEach(async () => {
  server = await openLiveServer();
});
afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy();
  await server.close();
});

async function reopen(options: Parameters<typeof openLiveServer>[0]): Promise<void> {
  await server.close();
  server = await openLiveServer(options);
}

function rule(text: string | undefined): OriginRule {
  const made = parseOriginRule(text);
  if (typeof made === 'string') throw new Error(made);
  return made;
}

describe('pages of other addresses', () => {
  test('are refused in words; our own pages are admitted, and so are clients that are no page', async () => {
    await reopen({ origins: rule(undefined) });
    const strange = await TestTab.connect(server.url, { origin: 'https://evil.example' });
    expect(strange.welcome).toEqual(error('wrong-origin'));
    expect(await strange.ended()).toBe(socketCloseCodes.strangeOrigin);
    for (const options of [{ origin: `http://localhost:${server.port}` }, {}]) {
      expect((await TestTab.connect(server.url, options)).welcome).toMatchObject({
        type: 'welcome',
      });
    }
  });

  test('come in when ORIGINS names them', () => {
    const { admits } = rule('https://a.example, http://10.0.0.5:8080/');
    const host = 'synod.example';
    const origins = [
      'https://a.example',
      'http://10.0.0.5:8080',
      'https://synod.example',
      undefined,
    ];
    expect(origins.map((origin) => admits(origin, host))).toEqual([true, true, true, true]);
    const strange = [
      'http://a.example',
      'https://a.example.evil.example',
      'null',
      'https://synod.example:1',
      'x',
    ];
    expect(strange.map((origin) => admits(origin, host))).toEqual(strange.map(() => false));
    expect(rule('*').admits('null', host)).toBe(true);
  });

  test('an invalid entry of ORIGINS is reported in a sentence', () => {
    for (const text of ['synod.example', 'https://a.example/path']) {
      expect(parseOriginRule(text)).toMatch(/^ORIGINS has ".+", which is no origin/);
    }
  });
});

describe('slow clients', () => {
  test('a request whose head never ends, or comes byte by byte, loses its connection', async () => {
    const checked = {
      ...httpServerOptions,
      headersTimeout: 300,
      requestTimeout: 400,
      connectionsCheckingInterval: 50,
    };
    const server = createServer(checked, (_request, response) => response.end('ok'));
    server.listen(0);
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const open = (): Socket => {
      const socket = connect(port, 'localhost')
        .on('error', () => undefined)
        .resume();
      sockets.push(socket);
      return socket;
    };
    const mute = open();
    const dropping = open();
    mute.write('GET / HTTP/1.1\r\nHost: x\r\n');
    dropping.write('GET / HTTP/1.1\r\n');
    const drops = setInterval(() => dropping.write('X-A: b\r\n'), 50);
    // Not `once`, which rejects if the server resets a connection with unread bytes.
    await expect.poll(() => [mute.closed, dropping.closed]).toEqual([true, true]);
    clearInterval(drops);
    // On a busy machine, an honest request could exceed the short limits too.
    server.headersTimeout = 0;
    server.requestTimeout = 0;
    expect((await fetch(`http://localhost:${port}/`)).status).toBe(200);
    server.close();
    expect(httpServerOptions.headersTimeout).toBeLessThanOrEqual(10_000);
  });

  test('[T8] one address has no more TCP connections than a hall needs, and idle ones keep nobody out', async () => {
    const server = createServer((_request, response) => response.end('ok'));
    limitConnections(server, trustNoProxy, 5);
    server.listen(0);
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const opened = Array.from({ length: 8 }, () =>
      connect(port, '127.0.0.1')
        .on('error', () => undefined)
        .resume(),
    );
    sockets.push(...opened);
    let closed = 0;
    for (const socket of opened) socket.on('close', () => (closed += 1));
    while (closed < 3) await new Promise((resolve) => setTimeout(resolve, 10));
    expect((await fetch(`http://127.0.0.1:${port}/`)).status).toBe(200);
    server.close();
    expect(connectionLimits.perAddressMax).toBeGreaterThanOrEqual(64 * 7);
  });

  test('a socket that never enters a room is closed, others are not', async () => {
    let now = 0;
    await reopen({ pingEveryMs: 20, platform: { ...nodePlatform, now: () => now } });
    const idle = await TestTab.connect(server.url);
    const member = await TestTab.connect(server.url);
    await member.create(ana);
    now = connectedClientLimits.enterWithinMs + 1;
    expect(await idle.ended()).toBe(1006);
    await member.settle();
  });

  if (isFullSize) {
    test('tabs that stop reading are cut off before they fill the memory', async () => {
      const bytesMax = 1_048_576;
      await reopen({ waitingBytesMax: bytesMax });
      const names = ['s1', 's2', 's3', 's4', 's5', 's6', 'lazy 1', 'lazy 2'];
      const tabs = await Promise.all(names.map(() => TestTab.connect(server.url)));
      const people = names.map(testIdentity);
      const [first, ...others] = tabs as [TestTab, ...TestTab[]];
      const code = joinedRoomCode(await first.create(people[0] ?? ana));
      for (const [i, tab] of others.entries()) await tab.join(code, people[i + 1] ?? ana);
      const senders = tabs.slice(0, 6);
      const lazy = tabs.slice(6);
      for (const { socket } of lazy) socket.pause();
      const waiting = () => readMetric(server, 'waiting_bytes');
      const received = () => readMetric(server, 'messages_total{type="signal"}');
      const data = 'x'.repeat(signalingLimits.signalCharactersMax);
      // The kernel takes some MiB for each before anything waits here.
      for (let sent = 0; (await waiting()) <= bytesMax;) {
        const to = people[6 + (sent % 2)]?.member.id;
        senders[sent % 6]?.send({ type: 'signal', to, data });
        sent += 1;
        while ((await received()) < sent) await new Promise((resolve) => setImmediate(resolve));
      }
      // Far below what one alone may have waiting.
      expect(await waiting()).toBeLessThan(outboxLimits.forwardedBytesMax);
      const cutOff = () => readMetric(server, 'hang_ups_total{reason="not-reading"}');
      while ((await cutOff()) === 0) await new Promise((resolve) => setTimeout(resolve, 50));
      // What waited for somebody counts until their socket has gone.
      await expect.poll(waiting).toBeLessThanOrEqual(bytesMax);
      expect(senders.map(({ closeCode }) => closeCode)).toEqual(senders.map(() => null));
    });
  }
});

describe('metrics', () => {
  test('count events, with labels that no stranger can choose', async () => {
    const tab = await TestTab.connect(server.url);
    const code = joinedRoomCode(await tab.create(ana));
    tab.send('{"type":"evil\\"} 1"}');
    await tab.next();
    tab.send({ type: 'signal', to: ben.member.id, data: 'x' });
    await tab.next();
    const text = await server.signaling.registry.metrics();
    const lines = [
      'synod_rooms 1',
      'synod_members 1',
      'synod_sockets 1',
      'synod_connections_total 1',
      'synod_messages_total{type="create"} 1',
      'synod_messages_total{type="malformed"} 1',
      'synod_messages_total{type="signal"} 1',
      'synod_refusals_total{reason="bad-message"} 1',
      'synod_refusals_total{reason="not-there"} 1',
      'synod_relayed_bytes_total 0',
    ];
    for (const line of lines) expect(text.split('\n')).toContain(line);
    expect(text).not.toMatch(new RegExp(`synod_bus|evil|${code}|${ana.member.id}`));
    for (const line of nonEmpty(text.trimEnd().split(/\n+/))) {
      expect(line).toMatch(/^(# (HELP|TYPE) \w+ .+|\w+(\{\w+="[a-z-]+"\})? \d+(\.\d+)?)$/);
    }
    expect(text).toMatch(/^process_cpu_seconds_total [\d.]*[1-9]/m);
    expect(text).toMatch(/^process_resident_memory_bytes \d{7,}$/m);
  });
});
