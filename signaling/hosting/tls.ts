/** Serves HTTPS with a certificate that the operator provides. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer, type Server, type ServerOptions } from 'node:https';
import { createSecureContext } from 'node:tls';
import { FileTextDecoder } from '../file-text.ts';
import type { ServerLog } from './log.ts';

/** Paths of PEM files. */
export interface TlsFiles {
  /** The certificate, followed by those of its chain. */
  readonly cert: string;
  /** The certificate's private key, without a passphrase. */
  readonly key: string;
}

interface Certificate {
  readonly cert: string;
  readonly key: string;
  readonly validTo: Date;
}

/** The text around PEM's blocks is a comment, so it may have any bytes. */
const readPemFile = (path: string): string | null =>
  attempt(() => new FileTextDecoder(path, 'replace').decode(readFileSync(path)));

/** @returns the certificate, or an error message */
function readCertificate(files: TlsFiles): Certificate | string {
  const cert = readPemFile(files.cert);
  if (cert === null) return `Cannot read the certificate ${files.cert}.`;
  const key = readPemFile(files.key);
  if (key === null) return `Cannot read the key ${files.key}.`;
  const parsed = attempt(() => createSecureContext({ cert }) && new X509Certificate(cert));
  if (!parsed) return `${files.cert} is no certificate in PEM format.`;
  const privateKey = attempt(() => createPrivateKey({ key, passphrase: '' }));
  if (!privateKey) return `${files.key} is no private key in PEM format without a passphrase.`;
  if (!parsed.checkPrivateKey(privateKey)) return `${files.key} is not the key of ${files.cert}.`;
  return { cert, key, validTo: new Date(parsed.validTo) };
}

function attempt<T>(act: () => T): T | null {
  try {
    return act();
  } catch {
    return null;
  }
}

/**
 * A server that reads its files again on SIGHUP. Open connections stay, and so does the old certificate if the new one
 * is wrong.
 *
 * @returns the server, or an error message
 */
export function createTlsServer(
  files: TlsFiles,
  options: ServerOptions,
  log: ServerLog,
): Server | string {
  const first = readCertificate(files);
  if (typeof first === 'string') return first;
  const server = createServer({ ...options, cert: first.cert, key: first.key });
  if (first.validTo.getTime() < Date.now()) {
    log.warn('The certificate has expired: browsers will refuse this server.');
  }
  process.on('SIGHUP', () => {
    const next = readCertificate(files);
    if (typeof next === 'string') return log.warn(`${next} The old certificate stays in use.`);
    server.setSecureContext({ cert: next.cert, key: next.key });
    log.warn('The certificate was read again.', { validTo: next.validTo.toISOString() });
  });
  return server;
}
