/** Synod over https: by itself, and behind nginx as signaling/hosting describes it. Only ports and paths differ. */
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findProgram, missingPackages } from './programs.mjs';
import { writeTlsCertificate } from './tls-certificate.ts';
import { readHostingConfig, startExternalServer } from './external-server.ts';
import { freePort, ServerProcess, spawnServer, type ServerEnv } from './server-process.ts';

/** The missing packages; empty if all are installed. */
export const missingHostingPackages = missingPackages(['proxy', 'turn']);

export interface HostedSite {
  /** The https address of the proxy, without a final slash. */
  readonly url: string;
  readonly plainPort: number;
  /** Its self-signed certificate. */
  readonly ca: Buffer;
  stop(): Promise<void>;
}

/** Our server with `--cert`, without a proxy. */
export async function startHttpsServer(): Promise<Pick<HostedSite, 'url' | 'stop'>> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-tls-'));
  const { cert, key } = writeTlsCertificate(folder);
  const port = await freePort();
  const url = `https://localhost:${port}`;
  const { child, output } = spawnServer(['--port', `${port}`, '--cert', cert, '--key', key]);
  const exited = once(child, 'exit');
  await new Promise<void>((resolve, reject) => {
    child.stdout?.on('data', () => output.join('').includes(url) && resolve());
    child.once('exit', () => reject(new Error(`the server did not start:\n${output.join('')}`)));
  });
  return {
    url,
    async stop() {
      child.kill('SIGKILL');
      await exited;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

const temporaryFolders = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];

export async function startHosting(settings: ServerEnv): Promise<HostedSite> {
  const command = /signaling\/main\.ts (.*)$/m.exec(
    readHostingConfig('synod.service', { ' --port 3000': '' }),
  );
  const server = await ServerProcess.start(settings, command?.[1]?.split(' '));
  const plainPort = await freePort();
  const port = await freePort();
  let ca = Buffer.alloc(0);
  const argumentsIn = (folder: string): string[] => {
    ca = readFileSync(writeTlsCertificate(folder).cert);
    const site = readHostingConfig('nginx.conf', {
      '127.0.0.1:3000': `127.0.0.1:${server.port}`,
      'listen 80;': `listen 127.0.0.1:${plainPort};`,
      'listen 443 ': `listen 127.0.0.1:${port} `,
      '/etc/letsencrypt/live/synod.example': folder,
      '/var/log/nginx': folder,
    });
    const whole = `daemon off; master_process off; pid ${folder}/pid; error_log stderr;
      events { worker_connections 4096; }
      http {
        ${temporaryFolders.map((name) => `${name}_temp_path ${folder}/${name};`).join(' ')}
        access_log off;
        ${site}
      }`;
    writeFileSync(join(folder, 'nginx.conf'), whole);
    return ['-p', folder, '-c', join(folder, 'nginx.conf')];
  };
  const path = findProgram('proxy') ?? '';
  const stopProxy = await startExternalServer({
    path,
    argumentsIn,
    address: '127.0.0.1',
    port,
  }).catch(async (error: unknown) => {
    await server.kill();
    throw error;
  });
  return {
    url: `https://127.0.0.1:${port}`,
    plainPort,
    ca,
    async stop() {
      await stopProxy();
      await server.kill();
    },
  };
}
