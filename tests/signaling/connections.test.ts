/** Hostile HTTP, and whose address counts. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type RequestListener, type Server } from 'node:http';
import { connect, type AddressInfo, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { afterEach, describe, expect, test } from 'vitest';
import {
  clientAddressOf,
  isLocalRequest,
  trustNoProxy,
  parseProxies,
  type ProxyPredicate,
} from '#signaling/hosting/client-address.ts';
import {
  connectionLimits,
  serveWithRateLimit,
  httpServerOptions,
} from '#signaling/limits/connections.ts';
import { createSiteHandler } from '#signaling/hosting/site.ts';
import { parseServerOptions } from '#signaling/hosting/options.ts';
import { ServerProcess } from '../setup/server-process.ts';
import { TestTab } from './live-server.ts';
import { isFullSize } from '../setup/suite-size.ts';

const undo: (() => unknown)[] = [];
afterEach(async () => {
  for (const one of undo.splice(0)) await one();
});

async function listening(answer: RequestListener): Promise<{ server: Server; port: number }> {
  const server = createServer(httpServerOptions);
  serveWithRateLimit(server, trustNoProxy, answer);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  undo.push(() => server.close().closeAllConnections());
  return { server, port: (server.address() as AddressInfo).port };
}

function write(port: number, text: string): Socket {
  const socket = connect(port, '127.0.0.1').on('error', () => undefined);
  socket.write(text, 'latin1');
  return socket;
}

const closed = (socket: Socket) => new Promise((resolve) => socket.resume().on('close', resolve));

describe('requests', () => {
  test.each([
    ['with a host', 'GET / HTTP/1.1\r\nHost: x\r\n\r\n'],
    ['without one', 'GET / HTTP/1.1\r\n\r\n'],
    ['with an expectation', 'GET / HTTP/1.1\r\nExpect: x\r\n\r\n'],
  ])('[T8] thousands in one write, %s, are not even parsed', async (_what, request) => {
    const { server, port } = await listening((_request, response) => response.end());
    let parsed = 0;
    for (const event of ['request', 'checkExpectation']) server.on(event, () => parsed++);
    await closed(write(port, request.repeat(2_000)));
    expect(parsed).toBeGreaterThan(0);
    expect(parsed).toBeLessThan(4 * connectionLimits.pipelinedMax);
  });

  test('[T8] one with a body loses its connection; many in a row keep theirs', async () => {
    const { port } = await listening((_request, response) => response.end('ok'));
    await closed(write(port, 'GET / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n'));
    const socket = write(port, '');
    for (let i = 0; i < 4 * connectionLimits.pipelinedMax; i += 1) {
      socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n');
      expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1.1 200/);
    }
    socket.destroy();
  });

  test('[T8] downloads that are broken off leave no file open', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'synod-site-'));
    undo.push(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'served.html'), Buffer.alloc(32 * 1_048_576));
    const site = createSiteHandler({ folder });
    const files: Readable[] = [];
    const { port } = await listening((request, response) => {
      response.once('pipe', (file) => files.push(file));
      site(request, response);
    });
    const socket = write(port, 'GET / HTTP/1.1\r\nHost: x\r\n\r\n'.repeat(2));
    await expect.poll(() => files).toHaveLength(2);
    socket.resetAndDestroy();
    await expect.poll(() => files.map(({ closed }) => closed)).toEqual([true, true]);
  });

  if (isFullSize) {
    test('[T8] neither broken upgrades nor an error of our own end the process', async () => {
      const throwing = `process.on('SIGUSR2', () => void Promise.reject(new Error('our mistake')))`;
      const preload = `--import=data:text/javascript,${encodeURIComponent(throwing)}`;
      const server = await ServerProcess.start({ NODE_OPTIONS: preload });
      undo.push(() => server.kill());
      process.kill(server.pid, 'SIGUSR2');
      const upgrade =
        'Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n' +
        'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n';
      const headers = Array.from({ length: 2_000 }, (_, i) => `${i.toString(36)}:x\r\n`).join('');
      const requests = [
        `GET /signal HTTP/1.1\r\nHost: x\r\n${headers}${upgrade}`,
        `GET /signal HTTP/1.1\r\nHost: x\r\n${upgrade}\xff\xff0123456789abcdef`,
        `GET //[/other?room=%&x HTTP/1.1\r\nHost: x\r\n${upgrade}`,
        'CONNECT x:1 HTTP/1.1\r\n\r\n',
      ];
      for (const request of requests) await closed(write(server.port, request).end());
      const tab = await TestTab.connect(`${server.url.replace('http', 'ws')}/signal`);
      expect(tab.welcome).toMatchObject({ type: 'welcome' });
    });
  }
});

describe('addresses', () => {
  const from = (remoteAddress: string, forwarded?: string, host = 'localhost') =>
    ({
      socket: { remoteAddress },
      headers: { host, 'x-forwarded-for': forwarded },
    }) as unknown as IncomingMessage;
  const proxies = (text: string) => parseProxies(text) as ProxyPredicate;

  test('[T8] only a proxy can name a client, and only in the entry that it added', () => {
    const forwarded = '6.6.6.6, 192.0.2.7';
    expect(clientAddressOf(from('::ffff:127.0.0.1', forwarded), proxies(''))).toBe('192.0.2.7');
    expect(clientAddressOf(from('127.0.0.1', forwarded), trustNoProxy)).toBe('127.0.0.1');
    expect(clientAddressOf(from('198.51.100.1', forwarded), proxies(''))).toBe('198.51.100.1');
    expect(clientAddressOf(from('10.0.3.4', forwarded), proxies('10.0.0.0/16, ::1'))).toBe(
      '192.0.2.7',
    );
    expect(clientAddressOf(from('127.0.0.1', forwarded), proxies('10.0.0.0/16'))).toBe('127.0.0.1');
    expect(clientAddressOf(from('127.0.0.1', 'anything'), proxies(''))).toBe('127.0.0.1');
  });

  test('[T8] a request from the Wi-Fi, through a proxy or for another name is not local', () => {
    expect(isLocalRequest(from('::1'))).toBe(true);
    const requests = [
      from('10.1.2.3'),
      from('::1', '10.1.2.3'),
      from('::1', undefined, 'a.example'),
    ];
    expect(requests.map(isLocalRequest)).toEqual([false, false, false]);
  });

  test.each([
    ['HTTPS://Synod.Example:443', 'https://synod.example/'],
    ['http://203.0.113.7:8080', 'http://203.0.113.7:8080/'],
    ['https://synod.example/class', 'https://synod.example/class/'],
  ])('--public-url %s is %s', (typed, href) => {
    expect(parseServerOptions(['--public-url', typed], {}).publicUrl.href).toBe(href);
  });

  test.each([
    [['--public-url', ''], {}, /begins with https/],
    [['--public-url', 'synod.example:8080'], {}, /begins with https/],
    [['--public-url', 'javascript:alert(1)'], {}, /begins with https/],
    [['--public-url', 'https://ana:secret@synod.example/'], {}, /without a user, a password/],
    [['--public-url', 'https://synod.example/#/r/K7PQ2X'], {}, /\? or #/],
    [['--behind-proxy'], { PROXIES: 'proxy.example' }, /^PROXIES is a list/],
    [['--behind-proxy'], { PROXIES: '10.0.0.0/33' }, /^PROXIES is a list/],
    [[], { PROXIES: '10.0.0.1' }, /needs --behind-proxy/],
    [[], { METRICS_PORT: 'yes' }, /from 0 to 65535/],
    [['--metrics-host', '::1'], {}, /needs --metrics-port/],
    [['--cert', 'a.pem'], {}, /both --cert and --key/],
  ])('the mistake in %j %j is named', (args, env, sentence) => {
    expect(parseServerOptions(args, env)).toMatch(sentence);
  });
});
