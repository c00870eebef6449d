/** The files of signaling/hosting in a real nginx and a real coturn, and https without a proxy. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import type { ClientOptions } from 'ws';
import { textLog } from '#signaling/hosting/log.ts';
import type { IceServers } from '#signaling/rules/messages.ts';
import { turnServersFor, turnLimits } from '#signaling/hosting/ice.ts';
import { socketQuotaLimits } from '#signaling/limits/socket-quota.ts';
import { createTlsServer } from '#signaling/hosting/tls.ts';
import { savedForms } from '../setup/saved-forms.ts';
import { writeTlsCertificate } from '../setup/tls-certificate.ts';
import { missingHostingPackages, startHosting, type HostedSite } from '../setup/hosting.ts';
import { readHostingConfig } from '../setup/external-server.ts';
import { freePort, spawnServer } from '../setup/server-process.ts';
import { startTurnServer, turnSecret, type TurnServer } from '../setup/turn.ts';
import { testIdentity } from './test-identity.ts';
import { joinedRoomCode, TestTab } from './live-server.ts';
import { turnSuccessCode, TurnClient } from './turn-client.ts';
import { present } from '../setup/present.ts';

const ana = testIdentity('Ana');
const ben = testIdentity('Ben');

const open: { close(): void }[] = [];
afterEach(() => {
  for (const one of open.splice(0)) one.close();
});

async function ask(url: string, ca: Buffer) {
  const [answer] = (await once(get(url, { ca, agent: false }), 'response')) as [IncomingMessage];
  return { status: answer.statusCode, headers: answer.headers, body: await text(answer) };
}

async function connect(url: string, options: ClientOptions): Promise<TestTab> {
  const tab = await TestTab.connect(`${url.replace('https', 'wss')}/signal`, {
    origin: url,
    ...options,
  });
  open.push({ close: () => tab.socket.terminate() });
  return tab;
}

describe.skipIf(missingHostingPackages !== '')(
  `the recipe${missingHostingPackages && ` (needs ${missingHostingPackages})`}`,
  () => {
    let turn: TurnServer;
    let hosting: HostedSite;
    beforeAll(async () => {
      turn = await startTurnServer('127.0.0.1');
      hosting = await startHosting(turn.settings);
    });
    afterAll(() => Promise.all([hosting.stop(), turn.stop()]));

    function turnClient([server]: IceServers): TurnClient {
      const client = new TurnClient(turn.port, server);
      open.push(client);
      return client;
    }

    async function credentialOfMember(name: string): Promise<IceServers> {
      const tab = await connect(hosting.url, { ca: hosting.ca });
      expect(JSON.stringify(tab.welcome)).not.toMatch(/turn:|credential/);
      joinedRoomCode(await tab.create(testIdentity(name)));
      return tab.turns[0] ?? [];
    }

    test('two tabs meet over wss, and relay a frame', async () => {
      const { url, ca } = hosting;
      const anas = await connect(url, { ca });
      const bens = await connect(url, { ca });
      const code = joinedRoomCode(await anas.create(ana));
      expect(await bens.join(code, ben)).toMatchObject({ type: 'joined', code });
      anas.socket.send(Buffer.concat([Buffer.from(ben.member.id, 'hex'), Buffer.of(1)]));
      await bens.relayed(1);
    });

    test('plain HTTP leads to https, and strangers learn nothing about the server', async () => {
      const { url, ca, plainPort } = hosting;
      const plain = await fetch(`http://127.0.0.1:${plainPort}/a`, { redirect: 'manual' });
      expect(plain.headers.get('location')).toBe('https://127.0.0.1/a');
      const health = await ask(`${url}/health`, ca);
      expect(health.body).toBe('{"ok":true}');
      expect(health.headers['strict-transport-security']).toMatch(/^max-age=\d{8}/);
      expect((await ask(`${url}/metrics`, ca)).status).toBe(403);
      expect((await ask(`${url}/addresses`, ca)).body).toBe('[]');
    });

    test('[T8] limits count against the real address, whatever a client writes in its headers', async () => {
      const { url, ca } = hosting;
      const neighbour = await connect(url, { ca, localAddress: '127.0.0.2' });
      const asMany = Array.from(
        { length: socketQuotaLimits.outsidePerAddressMax + 1 },
        (_, i) => i,
      );
      const tabs: TestTab[] = [];
      for (const i of asMany) {
        const headers = { 'X-Forwarded-For': `10.0.${i >> 8}.${i % 256}` };
        tabs.push(await connect(url, { ca, headers, localAddress: '127.0.0.3' }));
      }
      await present(tabs[0]).ended();
      expect(await neighbour.create(ana)).toMatchObject({ type: 'joined' });
    });

    test('[T8] a member gets a relay to the internet, and none into a private network', async () => {
      const client = turnClient(await credentialOfMember('Cy'));
      expect(await client.allocate()).toBe(turnSuccessCode);
      expect(await client.permit('9.9.9.9')).toBe(turnSuccessCode);
      const peers = [
        '10.0.0.1',
        '172.16.0.1',
        '192.168.1.1',
        '169.254.169.254',
        '127.0.0.1',
        '0.0.0.0',
      ];
      for (const peer of peers) expect(await client.permit(peer), peer).toBe(403);
      expect(await turnClient(await credentialOfMember('Dee')).allocate('tcp')).toBe(442);
    });

    test('[T8] a credential that has expired, or whose time was changed, opens no relay', async () => {
      const ice = { stun: [], turn: [{ urls: 'turn:x' }], secret: turnSecret };
      const [old] = turnServersFor(
        ice,
        'a',
        Date.now() - 1_000 * (turnLimits.lifetimeSeconds + 60),
      );
      const [fresh] = turnServersFor(ice, 'a', Date.now());
      if (!old || !fresh) throw new Error('there is one server');
      expect(await turnClient([fresh]).allocate()).toBe(turnSuccessCode);
      expect(await turnClient([old]).allocate()).toBe(401);
      expect(await turnClient([{ ...old, username: fresh.username }]).allocate()).toBe(401);
    });

    test('[T8] a member has a quota of relays, also with a renewed credential', async () => {
      const quota = Number(/^user-quota=(\d+)$/m.exec(readHostingConfig('turnserver.conf'))?.[1]);
      const ice = { stun: [], turn: [{ urls: 'turn:x' }], secret: turnSecret };
      const allocate = (member: string, ms: number) =>
        turnClient(turnServersFor(ice, member, Date.now() + ms)).allocate();
      for (let i = 0; i < quota; i += 1) expect(await allocate('eve', 0)).toBe(turnSuccessCode);
      expect(await allocate('eve', turnLimits.renewEveryMs)).toBe(486);
      expect(await allocate('ben', 0)).toBe(turnSuccessCode);
    });
  },
);

describe('a certificate', () => {
  let folder: string;
  let server: ChildProcess | undefined;
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'synod-tls-'));
  });
  afterAll(() => {
    server?.kill('SIGKILL');
    rmSync(folder, { recursive: true });
  });

  test('serves https and wss, and is renewed on SIGHUP while its sockets stay open', async () => {
    const { cert, key } = writeTlsCertificate(folder);
    const port = await freePort();
    const { child, output } = spawnServer(['--port', `${port}`, '--cert', cert, '--key', key]);
    server = child;
    const waitForOutput = (text: string) => expect.poll(() => output.join('')).toContain(text);
    const url = `https://localhost:${port}`;
    await waitForOutput(url);
    const first = readFileSync(cert);
    expect((await ask(`${url}/health`, first)).headers).toHaveProperty('strict-transport-security');
    await expect(fetch(`http://localhost:${port}/health`)).rejects.toThrow('fetch failed');
    const anas = await connect(url, { ca: first });
    const code = joinedRoomCode(await anas.create(ana));

    writeFileSync(cert, 'half written');
    child.kill('SIGHUP');
    await waitForOutput('The old certificate stays in use.');
    expect((await ask(`${url}/health`, first)).status).toBe(200);

    writeTlsCertificate(folder);
    child.kill('SIGHUP');
    await waitForOutput('The certificate was read again.');
    joinedRoomCode(await (await connect(url, { ca: readFileSync(cert) })).join(code, ben));
    expect(await anas.next()).toMatchObject({ type: 'arrived' });
  });

  test.each(savedForms)('may be saved in %s', (_, save) => {
    const files = writeTlsCertificate(folder);
    for (const file of [files.cert, files.key])
      writeFileSync(file, save(readFileSync(file, 'utf8')));
    expect(createTlsServer(files, {}, textLog)).not.toBeTypeOf('string');
  });

  test('that cannot be used is answered by a sentence that names the file', () => {
    const { cert, key } = writeTlsCertificate(folder);
    mkdirSync(join(folder, 'other'));
    const other = writeTlsCertificate(join(folder, 'other'));
    const problems = [
      [{ cert: 'missing.pem', key }, 'Cannot read the certificate missing.pem.'],
      [{ cert, key: folder }, `Cannot read the key ${folder}.`],
      [{ cert: key, key }, `${key} is no certificate in PEM format.`],
      [{ cert, key: cert }, `${cert} is no private key in PEM format without a passphrase.`],
      [{ cert, key: other.key }, `${other.key} is not the key of ${cert}.`],
    ] as const;
    for (const [files, sentence] of problems)
      expect(createTlsServer(files, {}, textLog)).toBe(sentence);
  });
});
