/**
 * Tells a page at `localhost` the LAN addresses of its machine, and tells nobody else.
 *
 * The page's own port cannot do that: a visitor of a TCP forward also comes from loopback, and may send any header. So
 * `/addresses` only names a second port, which listens on loopback, and which a forward does not carry.
 */
import { randomBytes } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { loopbackHeader, type LoopbackAnswer } from '../rules/lan-address.ts';
import { hasLoopbackName, isLocalRequest } from './client-address.ts';
import { findAddresses, isWildcardHost, lanAddressesOf, serverUrlOf } from './lan-addresses.ts';
import { listenOnPort } from './listen.ts';
import { respondWithJson, respondWithText } from './respond.ts';

/** Answers a request for `/addresses`. */
export type AddressesHandler = (request: IncomingMessage, response: ServerResponse) => void;

/** For a page whose own address is the right one. */
export const respondWithoutAddresses: AddressesHandler = (_, response) =>
  respondWithJson(response, []);

/**
 * Opens the loopback port of `site`, which must be listening, and closes it with `site`.
 *
 * @param tlsServer if `site` has https, a further server with its certificate. WebKit lets no https page ask loopback over
 *   http. The plain port stays, because a person may have accepted a self-signed certificate for one port only.
 */
export async function openLoopbackPort(
  site: Server,
  tlsServer?: Server,
): Promise<AddressesHandler> {
  const { address: host, port: sitePort } = site.address() as AddressInfo;
  // At one address, the server is either out of others' reach, or no page has it as `localhost`.
  if (!isWildcardHost(host)) return respondWithoutAddresses;
  const scheme = tlsServer ? 'https' : 'http';
  const own = new URL(serverUrlOf(scheme, 'localhost', sitePort));
  const id = randomBytes(16).toString('hex');

  /** A page at another port is another program's, or comes through a mapped port, where our addresses may not work. */
  function isOwnPage(origin: string): boolean {
    const url = URL.parse(origin);
    return url?.protocol === own.protocol && url.port === own.port && hasLoopbackName(url.host);
  }

  const answerWithAddresses: AddressesHandler = (request, response) => {
    const { origin = '' } = request.headers;
    if (!isLocalRequest(request) || !isOwnPage(origin))
      return respondWithText(response, 403, `This port is only for Synod's page at ${own.href}.`);
    response.setHeader('Access-Control-Allow-Origin', origin);
    void findAddresses(host).then((found) => {
      const answer: LoopbackAnswer = { id, addresses: lanAddressesOf(found, scheme, sitePort) };
      respondWithJson(response, answer);
    });
  };
  const ports: number[] = [];
  for (const server of tlsServer ? [createServer(), tlsServer] : [createServer()]) {
    server.on('request', answerWithAddresses);
    ports.push(await listenOnPort(server, { port: 0, host: '127.0.0.1' }));
    site.once('close', () => server.close());
  }

  return (request, response) => {
    if (isLocalRequest(request) && isOwnPage(`${scheme}://${request.headers.host}`))
      response.setHeader(loopbackHeader, [id, ...ports].join(' '));
    respondWithoutAddresses(request, response);
  };
}
