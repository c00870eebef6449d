/** `signaling/main.ts` as a process. */
import { once } from 'node:events';
import { get } from 'node:http';
import { createServer } from 'node:net';
import type { ChildProcess } from 'node:child_process';
import { networkInterfaces } from 'node:os';
import { afterEach, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { findAddresses } from '#signaling/hosting/lan-addresses.ts';
import { freePort, spawnServer, type ServerEnv } from '../setup/server-process.ts';
import { isFullSize } from '../setup/suite-size.ts';

const running: ChildProcess[] = [];
afterEach(() => {
  for (const child of running.splice(0)) child.kill('SIGKILL');
});

/** Starts one and gives back its output once that holds `until`, or once it has ended. */
async function start(args: readonly string[], until: string, settings: ServerEnv = {}) {
  const { child, output } = spawnServer(args, settings);
  running.push(child);
  let ended = false;
  // Not `exit`, which may come before its last words do.
  child.once('close', () => (ended = true));
  while (!output.join('').includes(until) && !ended) {
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  return { child, text: output.join('') };
}

const portIn = (text: string): number => Number(/http:\/\/localhost:(\d+)\//.exec(text)?.[1]);

if (isFullSize) {
  test('the second server finds the port busy, says so, and takes the next free one', async () => {
    const first = await start([], 'Ctrl+C');
    const second = await start([], 'Ctrl+C');
    const port = portIn(first.text);
    expect(second.text).toContain(`Port ${port} is busy, trying ${port + 1}.`);
    expect(portIn(second.text)).toBeGreaterThan(port);
    for (const { text } of [first, second]) {
      const response = await fetch(`http://localhost:${portIn(text)}/health`);
      expect(await response.json()).toMatchObject({ ok: true });
    }
  });

  test('a port that was asked for and is busy is not replaced', async () => {
    const taken = createServer().listen(0);
    await once(taken, 'listening');
    const address = taken.address();
    const port = typeof address === 'object' ? String(address?.port) : '';
    const { child, text } = await start(['--port', port], 'Ctrl+C');
    expect(text.trim()).toBe(`Port ${port} is busy. Choose another one, or none at all.`);
    expect(child.exitCode).toBe(1);
    taken.close();
  });

  test('invalid arguments are answered by a sentence', async () => {
    expect((await start(['--port', '70000'], '.')).text).toContain('from 0 to 65535');
    expect((await start(['--colour', 'red'], ']')).text).toContain('Usage: npm start');
  });

  test('an invalid bus address is answered by a sentence', async () => {
    const { text } = await start([], '.', { SIGNALING_BUS: 'localhost' });
    expect(text).toContain('SIGNALING_BUS is an address such as redis://');
  });

  test('it starts even without its Redis; with --log json each line is JSON', async () => {
    const args = ['--port', '0', '--metrics-port', '0', '--log', 'json'];
    const { child, output } = spawnServer(args, { SIGNALING_BUS: 'redis://127.0.0.1:1' });
    running.push(child);
    const lines = () => output.join('').split('\n').filter(Boolean);
    while (!['listening', 'is down'].every((word) => output.join('').includes(word))) {
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    const port = String(/"metricsPort":(\d+)/.exec(output.join(''))?.[1]);
    const health: unknown = await (await fetch(`http://127.0.0.1:${port}/health`)).json();
    expect(health).toMatchObject({ bus: { kind: 'redis', connected: false, others: 0 } });
    child.kill('SIGTERM');
    await once(child, 'close');
    const entries = lines().map((line) => JSON.parse(line) as Record<string, unknown>);
    const listening = entries.find(({ msg }) => msg === 'listening');
    expect(listening).toMatchObject({ name: 'synod', level: 30, bus: 'redis' });
    expect(entries.map(({ msg }) => msg)).toEqual(expect.arrayContaining(['stopping', 'stopped']));
    expect(entries.find(({ level }) => level === 40)?.['msg']).toMatch(/^The bus is down/);
  });
}

test('it names the LAN address and draws it as a QR code, and ends well when asked to', async () => {
  const { child, text } = await start(['--port', '0'], 'Ctrl+C');
  const hasLan = Object.values(networkInterfaces())
    .flat()
    .some((address) => address?.family === 'IPv4' && !address.internal);
  expect(text).toMatch(hasLan ? /network: {2,}http:\/\/\d+\.\d+\.\d+\.\d+:\d+\// : /No network/);
  expect(text).toContain('Links through this server, halls and newcomers need it.');
  expect(text.includes('█▀')).toBe(hasLan);
  child.kill('SIGTERM');
  // Windows has no such signal: there, `kill` ends a process at once.
  const exit = process.platform === 'win32' ? [null, 'SIGTERM'] : [0, null];
  expect(await once(child, 'exit')).toEqual(exit);
});

/** Asks as the client of a plain forward can: from loopback, and with any headers. */
async function ask(port: number, path: string, host: string, more = {}) {
  const options = { host: '127.0.0.1', port, path, headers: { host, ...more } };
  const [answer] = await once(get(options), 'response');
  const { statusCode: status, headers } = answer;
  return { status, headers, body: (await answer.toArray()).join('') };
}

async function firstMessageFor(port: number, origin: string, host: string, query = '') {
  const socket = new WebSocket(`ws://localhost:${port}/signal${query}`, {
    origin,
    headers: { host },
  });
  const [data] = await once(socket, 'message');
  socket.terminate();
  return JSON.parse(String(data));
}

test('[T8] the page’s port has no metrics, counts or LAN addresses, even for a request that seems local', async () => {
  const metricsPort = await freePort();
  const { text } = await start(['--port', '0'], 'Ctrl+C', { METRICS_PORT: String(metricsPort) });
  const port = portIn(text);
  const local = `localhost:${port}`;
  const origin = `http://${local}`;
  expect(await ask(port, '/metrics', local)).toMatchObject({ status: 403 });
  expect(await ask(port, '/health', local)).toMatchObject({ body: '{"ok":true}' });
  expect(await ask(port, '/addresses', local, { origin })).toMatchObject({ body: '[]' });
  expect(await firstMessageFor(port, origin, local)).toMatchObject({ iceServers: [] });
  const { iceServers } = await firstMessageFor(port, origin, local, '?stun=198.51.100.7');
  expect(iceServers).toEqual([{ urls: expect.stringMatching(/^stun:198\.51\.100\.7:\d+$/) }]);

  expect((await ask(metricsPort, '/metrics', 'localhost')).body).toContain('synod_rooms 0\n');
  const health = JSON.parse((await ask(metricsPort, '/health', 'localhost')).body);
  expect(health).toMatchObject({ ok: true, rooms: 0, bus: null });
  expect(await ask(metricsPort, '/metrics', 'rebound.example')).toMatchObject({ status: 403 });
});

test('[T8] the loopback port gives the LAN addresses only to the server’s own page at localhost', async () => {
  const port = portIn((await start(['--port', '0'], 'Ctrl+C')).text);
  const loopbackFor = async (host: string, more = {}) =>
    (await ask(port, '/addresses', host, more)).headers['synod-loopback'];
  const local = `localhost:${port}`;
  expect(await loopbackFor(`tunnel.example:${port}`)).toBeUndefined();
  expect(await loopbackFor(`localhost:${port + 1}`)).toBeUndefined();
  expect(await loopbackFor(local, { 'x-forwarded-for': '127.0.0.1' })).toBeUndefined();
  const [id, loopbackPort] = (await loopbackFor(local)).split(' ');
  const askLoopback = (headers: object, host = `127.0.0.1:${loopbackPort}`) =>
    ask(Number(loopbackPort), '/addresses', host, headers);

  const origin = `http://${local}`;
  const { headers, body } = await askLoopback({ origin });
  expect(headers['access-control-allow-origin']).toBe(origin);
  const addresses = (await findAddresses()).map(({ name }) => ({ name }));
  expect(JSON.parse(body)).toMatchObject({ id, addresses });

  const otherSites = [`localhost:${port + 1}`, `localhost.example:${port}`, `a.example:${port}`];
  const refused = await Promise.all([
    ...otherSites.map((site) => askLoopback({ origin: `http://${site}` })),
    askLoopback({ origin: 'null' }),
    askLoopback({}),
    askLoopback({ origin }, `rebound.example:${loopbackPort}`),
  ]);
  expect(refused.map(({ status }) => status)).toEqual([403, 403, 403, 403, 403, 403]);
});

test('[T8] with --public-url, it names only that address, and takes no request for a local one', async () => {
  const url = 'https://tunnel.example/class/';
  const { text } = await start(['--port', '0', '--public-url', url], 'Ctrl+C');
  expect(text).toMatch(new RegExp(`guests anywhere: +${url}\\n[^]*█▀`));
  expect(text).not.toContain('this network');
  const port = portIn(text);
  const local = `localhost:${port}`;
  for (const host of [local, 'tunnel.example']) {
    expect(await ask(port, '/metrics', host)).toMatchObject({ status: 403 });
    expect(await ask(port, '/health', host)).toMatchObject({ body: '{"ok":true}' });
    const { body } = await ask(port, '/class/addresses', host);
    expect(JSON.parse(body)).toEqual([{ url, name: '--public-url', kind: 'public' }]);
    const welcome = await firstMessageFor(port, 'https://tunnel.example', host);
    expect(welcome).toMatchObject({ type: 'welcome', iceServers: [] });
  }
  expect(await firstMessageFor(port, `http://${local}`, local)).toMatchObject({ iceServers: [] });
  const stranger = await firstMessageFor(port, 'https://other.example', local);
  expect(stranger).toMatchObject({ error: 'wrong-origin' });
});

/** Sends a signal to its own process at the first output. */
const endsAtFirstOutput = `
  const { log } = console;
  console.log = (...words) => {
    log(...words);
    process.kill(process.pid, 'SIGTERM');
  };`;

if (isFullSize) {
  test('a signal right after its first output still ends it properly', async () => {
    const preload = `--import=data:text/javascript,${encodeURIComponent(endsAtFirstOutput)}`;
    const { child } = spawnServer(['--port', '0'], { NODE_OPTIONS: preload });
    running.push(child);
    expect(await once(child, 'exit')).toEqual([0, null]);
  });
}
