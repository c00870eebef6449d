/** `ADDRESS/CODE` is short enough to type from a wall. It leads to the page's own address of that room. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { roomCodeAlphabet, roomCodeLength } from '../rules/messages.ts';

/** A path that ends with a room code in any case, and perhaps a slash. A proxy's prefix may stand before it. */
const shortPath = new RegExp(`/([${roomCodeAlphabet}]{${roomCodeLength}})(/?)$`, 'i');

/**
 * Redirects a request for a short address, and returns whether it was one.
 *
 * The answer does not depend on the rooms. Otherwise it would reveal codes, without the rate limit on wrong ones, and it
 * must never add the founder's id (T8). So the page enters the room as it does for any typed code.
 */
export function redirectShortAddress(request: IncomingMessage, response: ServerResponse): boolean {
  const [, code, slash] = shortPath.exec(request.url?.split('?')[0] ?? '') ?? [];
  if (code === undefined) return false;
  // A relative address keeps the host, and a prefix that a proxy has stripped. It takes only the code from the request.
  const location = `${slash ? '..' : '.'}/#/r/${code.toUpperCase()}`;
  response.writeHead(302, { Location: location, 'Cache-Control': 'no-store' }).end();
  return true;
}
