/** Self-signed certificates for this machine. Node can read certificates but not make them, so this file writes the DER. */
import {
  createECDH,
  createPrivateKey,
  createPublicKey,
  randomBytes,
  sign,
  X509Certificate,
  type KeyObject,
} from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TlsFiles } from '#signaling/hosting/tls.ts';

/** ITU-T X.690, and RFC 5280 for the last four. */
const tags = {
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  objectId: 0x06,
  utf8String: 0x0c,
  utcTime: 0x17,
  sequence: 0x30,
  set: 0x31,
  version: 0xa0,
  extensions: 0xa3,
  dnsName: 0x82,
  ipAddress: 0x87,
} as const;

const objectIds = {
  ecdsaWithSha256: '2a8648ce3d040302',
  commonName: '550403',
  subjectAltName: '551d11',
} as const;

const dayMs = 86_400_000;

/** One value of at most 65,535 bytes. */
function der(type: keyof typeof tags, ...parts: Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const size = content.length;
  const long = size < 256 ? [0x81, size] : [0x82, size >> 8, size & 0xff];
  return Buffer.concat([Buffer.of(tags[type], ...(size < 128 ? [size] : long)), content]);
}

const objectId = (name: keyof typeof objectIds): Buffer =>
  der('objectId', Buffer.from(objectIds[name], 'hex'));

/** As YYMMDDhhmmssZ. */
const utcTime = (ms: number): Buffer =>
  der('utcTime', Buffer.from(new Date(ms).toISOString().replace(/^\d\d|[-T:]|\.\d+/g, '')));

/** A key on P-256. Unlike `generateKeyPairSync`, it follows the seed of the tests. */
function drawPrivateKey(): KeyObject {
  const secret = randomBytes(32);
  const curve = createECDH('prime256v1');
  curve.setPrivateKey(secret);
  // One byte for the format, then both coordinates.
  const point = curve.getPublicKey();
  const x = point.toString('base64url', 1, 33);
  const y = point.toString('base64url', 33);
  const key = { kty: 'EC', crv: 'P-256', d: secret.toString('base64url'), x, y };
  return createPrivateKey({ format: 'jwk', key });
}

/** Writes a new certificate and its key into `folder`, under the names that Let's Encrypt uses. */
export function writeTlsCertificate(folder: string): TlsFiles {
  const privateKey = drawPrivateKey();
  const algorithm = der('sequence', objectId('ecdsaWithSha256'));
  const host = Buffer.from('localhost');
  const commonName = der('sequence', objectId('commonName'), der('utf8String', host));
  const name = der('sequence', der('set', commonName));
  const hosts = der('sequence', der('dnsName', host), der('ipAddress', Buffer.of(127, 0, 0, 1)));
  const altName = der('sequence', objectId('subjectAltName'), der('octetString', hosts));
  // RFC 5280 §4.1: version 3, serial number, algorithm, issuer, validity, subject, key, extensions.
  const body = der(
    'sequence',
    der('version', der('integer', Buffer.of(2))),
    der('integer', Buffer.of(1), randomBytes(8)),
    algorithm,
    name,
    der('sequence', utcTime(Date.now() - dayMs), utcTime(Date.now() + dayMs)),
    name,
    createPublicKey(privateKey).export({ type: 'spki', format: 'der' }),
    der('extensions', der('sequence', altName)),
  );
  const signature = der('bitString', Buffer.of(0), sign('sha256', body, privateKey));
  const cert = join(folder, 'fullchain.pem');
  const key = join(folder, 'privkey.pem');
  writeFileSync(cert, new X509Certificate(der('sequence', body, algorithm, signature)).toString());
  writeFileSync(key, privateKey.export({ type: 'pkcs8', format: 'pem' }));
  return { cert, key };
}
