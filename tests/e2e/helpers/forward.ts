/** What may stand between a guest and the server. Each listens on a free port of this machine. */
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer as createHttpServer, request, type Server as HttpServer } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeTlsCertificate } from '../../setup/tls-certificate.ts';

export interface Forward {
  readonly port: number;
  readonly close: () => void;
}

async function listen(server: Server): Promise<Forward> {
  await once(server.listen(0), 'listening');
  return { port: server.address().port, close: () => void server.close() };
}

function pipeToPort(socket: Socket, port: number, firstBytes = ''): void {
  const inner = connect(port, 'localhost');
  for (const end of [socket, inner]) end.on('error', () => undefined);
  inner.write(firstBytes);
  socket.pipe(inner).pipe(socket);
}

/** Passes the bytes on to `port` unchanged, like `ssh -R` and Docker's `-p`. */
export const forwardTcp = (port: number): Promise<Forward> =>
  listen(createServer((socket) => pipeToPort(socket, port)));

/** Ends TLS, and replaces `Host` by `localhost`, as some tunnels do. It adds no header, so its requests seem local. */
export function forwardHttps(port: number): Promise<Forward> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-tunnel-'));
  const { cert, key } = writeTlsCertificate(folder);
  const server = createHttpsServer({ cert: readFileSync(cert), key: readFileSync(key) });
  rmSync(folder, { recursive: true });
  return proxy(server, port, { replaced: { host: `localhost:${port}` } });
}

/** Answers with 429 where `refuses` says so, as a busy tunnel does. It is asked once for each request and WebSocket. */
export const forwardHttp = (port: number, refuses: (path: string) => boolean): Promise<Forward> =>
  proxy(createHttpServer(), port, { refuses });

function proxy(server: HttpServer, port: number, { replaced = {}, refuses = () => false }) {
  server.on('request', ({ url: path, headers }, response) => {
    if (refuses(path)) return response.writeHead(429).end();
    request({ port, path, headers: { ...headers, ...replaced } }, (answer) => {
      answer.pipe(response.writeHead(answer.statusCode, answer.headers));
    })
      .on('error', () => response.destroy())
      .end();
  });
  server.on('upgrade', ({ url, headers }, socket) => {
    if (refuses(url)) return socket.end('HTTP/1.1 429 Too Many Requests\r\n\r\n');
    const lines = Object.entries({ ...headers, ...replaced }).map((header) => header.join(': '));
    pipeToPort(socket, port, [`GET ${url} HTTP/1.1`, ...lines, '', ''].join('\r\n'));
  });
  return listen(server);
}
