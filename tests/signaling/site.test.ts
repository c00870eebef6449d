/** The page over plain HTTP. Requests are written by hand, since `fetch` normalizes paths. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { once } from 'node:events';
import { connect, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSiteHandler } from '#signaling/hosting/site.ts';

let parent: string;
let server: Server;
let port: number;

beforeAll(async () => {
  parent = mkdtempSync(join(tmpdir(), 'synod-site-'));
  const folder = join(parent, 'build');
  mkdirSync(join(folder, '_app/immutable'), { recursive: true });
  mkdirSync(join(folder, 'pictures'));
  mkdirSync(join(parent, 'build-secret'));
  writeFileSync(join(folder, 'served.html'), '<title>the page</title>');
  writeFileSync(join(folder, 'index.html'), '<title>for static hosts</title>');
  writeFileSync(join(folder, '404.html'), '<title>ways to go on</title>');
  writeFileSync(join(folder, 'favicon.svg'), '<svg/>');
  for (const name of ['embed.html', 'service-worker.js', 'pictures/preview.png']) {
    writeFileSync(join(folder, name), name);
  }
  writeFileSync(join(folder, '_app/immutable/replica.worker-3f2a.js'), 'export {};');
  writeFileSync(join(folder, '_app/immutable/client.worker-3f2a.js'), 'export {};');
  const script = join(folder, '_app/immutable/app.3f2a.js');
  writeFileSync(script, 'export {};');
  writeFileSync(`${script}.gz`, 'in gzip');
  writeFileSync(`${script}.br`, 'in brotli');
  writeFileSync(join(parent, 'secret.txt'), 'SECRET');
  writeFileSync(join(parent, 'build-secret/secret.txt'), 'SECRET');
  server = createServer(createSiteHandler({ folder }));
  server.listen(0);
  await once(server, 'listening');
  port = (server.address() as AddressInfo).port;
});

afterAll(() => {
  server.close();
  rmSync(parent, { recursive: true });
});

/** The whole answer, head and body, as text. */
async function ask(path: string, method = 'GET', head = '', host = 'localhost'): Promise<string> {
  const socket = connect(port, 'localhost');
  socket.write(`${method} ${path} HTTP/1.1\r\nHost: ${host}\r\nConnection: close\r\n${head}\r\n`);
  let answer = '';
  for await (const chunk of socket) answer += String(chunk);
  return answer;
}

test('the page answers at /', async () => {
  const answer = await ask('/?x=1');
  expect(answer).toMatch(/^HTTP\/1.1 200/);
  expect(answer).toMatch(/content-type: text\/html;charset=utf-8/i);
  expect(answer).toMatch(/cache-control: no-cache/i);
  expect(answer).toContain('the page');
});

test.each(['/synod', '/synod/', '/room/K7PQ2XY?x=1', '/v1.2/deep/er/', '//elsewhere.example/'])(
  '%s is no file: it gets the page, which finds its files there, too',
  async (path) => {
    expect(await ask(path)).toMatch(/^HTTP\/1.1 200[^]*the page/);
  },
);

test.each([
  ['/K7PQ2X', '/'],
  ['/k7pQ2x/', '/'],
  ['/K7PQ2X?f=0123&next=//elsewhere.example', '/'],
  ['/a/synod/k7pq2x', '/a/synod/'],
  ['/a/synod/K7PQ2X/', '/a/synod/'],
  ['//elsewhere.example/K7PQ2X', '//elsewhere.example/'],
])(
  '[T8] %s leads to the room at %s on the same host, with nothing but its code',
  async (path, page) => {
    const answer = await ask(path, 'GET', '', 'elsewhere.example');
    expect(answer).toMatch(/^HTTP\/1.1 302[^]*cache-control: no-store/i);
    const [, location = ''] = /^location: (.*)$/im.exec(answer) ?? [];
    for (const site of ['http://here.example', 'https://here.example/stripped']) {
      expect(new URL(location, site + path).href).toBe(`${site}${page}#/r/K7PQ2X`);
    }
  },
);

test('a short address hides no file and no other answer', async () => {
  expect(await ask('/health')).toContain('"ok":true');
  expect(await ask('/K7PQ2X/favicon.svg')).toContain('<svg/>');
  expect(await ask('/K7PQ2X/index.html')).toContain('the page');
  expect(await ask('/K7PQ2X/addresses')).toMatch(/\r\n\[\]$/);
  expect(await ask('/a.K7PQ2X')).toMatch(/^HTTP\/1.1 404/);
});

test('a proxy may keep its path before the names of our files', async () => {
  expect(await ask('/a/synod/_app/immutable/app.3f2a.js')).toMatch(/immutable[^]*export {};/);
  expect(await ask('/a/synod/favicon.svg')).toContain('<svg/>');
  expect(await ask('/a/synod/pictures/preview.png')).toMatch(/^HTTP\/1.1 200/);
  expect(await ask('/synod/addresses')).toMatch(/\r\n\[\]$/);
  for (const path of ['/x/health', '/x/metrics']) expect(await ask(path)).toContain('the page');
});

test('a person who opens a missing file gets a page that says so, and a program one sentence', async () => {
  const opened = await ask('/lessons.html', 'GET', 'Accept: text/html,*/*\r\n');
  expect(opened).toMatch(/^HTTP\/1.1 404[^]*text\/html[^]*ways to go on/);
  expect(await ask('/lessons.html')).toMatch(/^HTTP\/1.1 404[^]*There is no such file/);
});

test('a missing file is missing, not the page', async () => {
  for (const path of ['/missing.js', '/_app/immutable/old.1234.js', '/synod/_app/old.js']) {
    expect(await ask(path)).toMatch(/^HTTP\/1.1 404/);
  }
});

test('files have their type, and those with a digest in their name are cached for good', async () => {
  expect(await ask('/favicon.svg')).toMatch(/content-type: image\/svg\+xml/i);
  const script = await ask('/_app/immutable/app.3f2a.js');
  expect(script).toMatch(/content-type: text\/javascript/i);
  expect(script).toMatch(/cache-control: public, max-age=31536000, immutable/i);
});

test('clients that accept it get the compressed file, and caches keep the forms apart', async () => {
  const forms = [
    ['Accept-Encoding: gzip, deflate, br, zstd', 'br', 'in brotli'],
    // Plain http on a local network: browsers take brotli over https only.
    ['Accept-Encoding: gzip, deflate', 'gzip', 'in gzip'],
    ['Accept-Encoding: identity', null, 'export {};'],
  ] as const;
  const tags = new Set<string | undefined>();
  for (const [head, encoding, body] of forms) {
    const script = await ask('/_app/immutable/app.3f2a.js', 'GET', `${head}\r\n`);
    expect(/content-encoding: (.*)\r/i.exec(script)?.[1] ?? null).toBe(encoding);
    expect(script).toMatch(/vary: accept-encoding/i);
    expect(script).toMatch(/content-type: text\/javascript/i);
    expect(script).toMatch(/cache-control: public, max-age=31536000, immutable/i);
    expect(script.endsWith(body)).toBe(true);
    tags.add(/etag: (.*)\r/i.exec(script)?.[1]);
  }
  expect(tags.size).toBe(3);
  // Files without a compressed version are sent as they are.
  expect(await ask('/favicon.svg', 'GET', 'Accept-Encoding: br\r\n')).toContain('<svg/>');
});

test('the page cannot be framed, and a worker loads its own modules only', async () => {
  expect(await ask('/')).toMatch(/content-security-policy: frame-ancestors 'none'/i);
  const policy = /content-security-policy: default-src 'none'; script-src 'self'\r/i;
  expect(await ask('/_app/immutable/app.3f2a.js')).toMatch(policy);
});

test('a worker that runs files may fetch and compile the sandbox, and may not use eval', async () => {
  expect(await ask('/_app/immutable/replica.worker-3f2a.js')).toMatch(
    /policy: default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'\r/i,
  );
});

test('the worker of the client may compile libsodium, and may fetch nothing', async () => {
  expect(await ask('/_app/immutable/client.worker-3f2a.js')).toMatch(
    /policy: default-src 'none'; script-src 'self' 'wasm-unsafe-eval'\r/i,
  );
});

test('embed.html may be framed, and gets an origin of its own, from which it can load the code', async () => {
  const embed = await ask('/synod/embed.html');
  expect(embed).toMatch(/content-security-policy: sandbox allow-scripts/i);
  expect(embed).not.toMatch(/frame-ancestors|allow-same-origin|allow-top-navigation/);
  expect(await ask('/_app/immutable/app.3f2a.js')).toMatch(/access-control-allow-origin: \*/i);
  for (const path of ['/', '/addresses']) expect(await ask(path)).not.toMatch(/access-control/i);
});

test('the service worker may fetch our files only, and is never taken from a cache unasked', async () => {
  const answer = await ask('/service-worker.js?version=1');
  expect(answer).toMatch(/content-security-policy: default-src 'none'; connect-src 'self'\r/i);
  expect(answer).toMatch(/cache-control: no-cache/i);
});

test('nothing outside the folder is served, however the path is written', async () => {
  const paths = [
    '/../secret.txt',
    '/%2e%2e/secret.txt',
    '/..%2fsecret.txt',
    '/%2e%2e%2fsecret.txt',
    '/..%5csecret.txt',
    '/../build-secret/secret.txt',
    '/_app/../../secret.txt',
    '//secret.txt',
    '/%00',
    '/%',
    '/%c0%ae%c0%ae/secret.txt',
    'http://x/../secret.txt',
  ];
  for (const path of paths) expect(await ask(path), path).not.toContain('SECRET');
  expect(await ask('/')).toContain('the page');
});

test('a range is answered, as Safari needs it for a video', async () => {
  const part = (range: string) => ask('/favicon.svg', 'GET', `Range: bytes=${range}\r\n`);
  expect(await part('0-1')).toMatch(/^HTTP\/1.1 206[^]*bytes 0-1\/6[^]*\n<s$/);
  expect(await part('4-99')).toMatch(/bytes 4-5\/6/);
  expect(await part('99-')).toMatch(/^HTTP\/1.1 416/);
});

test('an invalid range gets the whole file', async () => {
  for (const range of ['bytes=5-2', 'bytes=a-b', 'bytes=-1', 'x']) {
    expect(await ask('/favicon.svg', 'GET', `Range: ${range}\r\n`)).toContain('<svg/>');
  }
});

test('only reading is allowed', async () => {
  expect(await ask('/', 'POST')).toMatch(/^HTTP\/1.1 405/);
  const head = await ask('/', 'HEAD');
  expect(head).toMatch(/^HTTP\/1.1 200/);
  expect(head).not.toContain('the page');
});

test('/health says only that the server is up', async () => {
  const answer = await ask('/health');
  expect(answer).toMatch(/cache-control: no-store/i);
  expect(answer).toMatch(/\r\n\{"ok":true\}$/);
});

test('without a build, a sentence says what to do', async () => {
  const bare = createServer(createSiteHandler({ folder: join(parent, 'nowhere') })).listen(0);
  await once(bare, 'listening');
  const response = await fetch(`http://localhost:${(bare.address() as AddressInfo).port}/`);
  expect(response.status).toBe(503);
  expect(await response.text()).toContain('npm run build');
  bare.close();
});

test('[T8] a very long path is refused before any pattern sees it', async () => {
  for (const part of ['.', '/', 'a']) {
    expect(await ask(`/_app/${part.repeat(16_000)}/`)).toMatch(/^HTTP\/1.1 414/);
  }
});

test('[T8] malformed paths name no file', async () => {
  const paths = ['/%E0%A4%A.js', '/a%00.js', '/_app/immutable/.', '/_app/..%2f..%2fsecret.txt'];
  for (const path of paths) expect(await ask(path), path).toMatch(/^HTTP\/1.1 404/);
});

test('every answer has the security headers', async () => {
  for (const path of ['/', '/missing.js']) {
    const answer = await ask(path);
    expect(answer).toMatch(/x-content-type-options: nosniff/i);
    expect(answer).toMatch(/cross-origin-resource-policy: same-origin/i);
    expect(answer).not.toMatch(/strict-transport-security|opener-policy/i);
  }
});
