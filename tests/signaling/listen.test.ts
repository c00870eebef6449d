/** Which port the server takes. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, expect, test, vi } from 'vitest';
import { listenOnPort } from '#signaling/hosting/listen.ts';

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close();
});

function newServer(): Server {
  const server = createServer();
  servers.push(server);
  return server;
}

const print = (): void => undefined;

test('a port is busy if another program has it only at localhost', async () => {
  const other = newServer().listen(0, '127.0.0.1');
  await once(other, 'listening');
  const { port } = other.address() as AddressInfo;
  const server = newServer();
  const attempts = vi.spyOn(server, 'listen');
  await expect(listenOnPort(server, { port, host: undefined, print })).rejects.toThrow(
    'EADDRINUSE',
  );
  // Linux would refuse this attempt, but macOS and Windows would not.
  expect(attempts).not.toHaveBeenCalled();
});

test('if the system has reserved the usual ports, it chooses one', async () => {
  const server = newServer();
  const reserved = Object.assign(new Error('permission denied'), { code: 'EACCES' });
  const attempts = vi.spyOn(server, 'listen').mockImplementationOnce(() => {
    server.emit('error', reserved);
    return server;
  });
  const port = await listenOnPort(server, { port: undefined, host: '127.0.0.1', print });
  expect(attempts.mock.lastCall).toMatchObject([{ port: 0 }, expect.any(Function)]);
  expect(server.address()).toMatchObject({ port });
});
