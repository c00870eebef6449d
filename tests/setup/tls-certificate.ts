/** Self-signed certificates for this machine, by OpenSSL. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { TlsFiles } from '#signaling/network/tls.ts';
import { findProgram, missingPackages } from './programs.mjs';

/** The missing packages; empty if OpenSSL is installed. */
export const missingOpenSslPackages = missingPackages(['openssl']);

/** Writes a new certificate and its key into `folder`, under the names that Let's Encrypt uses. */
export function writeTlsCertificate(folder: string): TlsFiles {
  const cert = join(folder, 'fullchain.pem');
  const key = join(folder, 'privkey.pem');
  const command =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=localhost ' +
    '-addext subjectAltName=DNS:localhost,IP:127.0.0.1';
  const all = [...command.split(' '), '-out', cert, '-keyout', key];
  execFileSync(findProgram('openssl') ?? '', all, { stdio: 'ignore' });
  return { cert, key };
}
