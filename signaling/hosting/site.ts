/** Serves the built page, the short addresses of rooms, `/health` and `/addresses` over HTTP. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { TLSSocket } from 'node:tls';
import sirv from 'sirv';
import { momentQuery } from '../rules/moment-query.ts';
import { respondWithoutAddresses, type AddressesHandler } from './loopback-port.ts';
import { pathOf, respondWithJson, respondWithText } from './respond.ts';
import { redirectShortAddress } from './short-address.ts';

export interface SiteOptions {
  /** The folder that `npm run build` writes. */
  readonly folder: string;
  /** By default, the list is empty. */
  readonly answerAddresses?: AddressesHandler;
}

/**
 * Tells a page which address to put into an invitation: a JSON array with the address of `--public-url`, or an empty one.
 * Anybody can ask, so it never has LAN addresses: see loopback-port.ts.
 */
export const serverAddressesPath = '/addresses';

/** The page with the mark by which it knows that it has a Synod server. Static hosts serve `index.html`, which lacks it. */
const pagePath = '/served.html';

/** Bounds the time spent in regular expressions. Our longest path has about 60 characters, plus a proxy's prefix. */
const pathCharactersMax = 512;
/** Only paths without escapes and without dot segments or dotfiles are passed to sirv. */
const filePath = /^(\/[\w-][\w.-]*)+$/;

const securityHeaders = {
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Permissions-Policy': 'camera=(), microphone=(), geolocation=()',
};
/** The response headers for HTTPS. Over plain HTTP, browsers would ignore the extra ones and log a warning. */
const httpsHeaders = {
  ...securityHeaders,
  // Browsers will use only HTTPS for this host for half a year.
  'Strict-Transport-Security': 'max-age=15552000',
  'Cross-Origin-Opener-Policy': 'same-origin',
};

/** The path that a proxy may put before our own paths. */
const proxyPrefix = /^.*?(?=\/_app\/|\/pictures\/[^/]+$|\/[^/]*$)/;

/** File names under here carry a digest of their content. */
const immutablePrefix = '/_app/immutable/';

export function createSiteHandler({
  folder,
  answerAddresses = respondWithoutAddresses,
}: SiteOptions): RequestListener {
  // `dev` looks at the disk for each request, so that a new build is served without a restart.
  const serveFile = sirv(folder, {
    dev: true,
    etag: true,
    gzip: true,
    brotli: true,
    setHeaders,
  });
  return (request, response) => {
    const headers = request.socket instanceof TLSSocket ? httpsHeaders : securityHeaders;
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.setHeader('Allow', 'GET, HEAD');
      return respondWithText(response, 405, 'This server answers GET and HEAD only.');
    }
    const path = pathOf(request);
    if (request.url === path + momentQuery) response.removeHeader('Cross-Origin-Opener-Policy');
    if (path.length > pathCharactersMax)
      return respondWithText(response, 414, 'This address is too long.');
    if (path === '/health') return respondWithJson(response, { ok: true });
    if (path === '/metrics')
      return respondWithText(response, 403, 'Metrics are only at the port of --metrics-port.');
    const localPath = path.replace(proxyPrefix, '');
    if (localPath === serverAddressesPath) return answerAddresses(request, response);
    if (redirectShortAddress(request, response)) return;
    if (!existsSync(join(folder, pagePath))) {
      return respondWithText(
        response,
        503,
        'The page is not built yet. Run "npm run build", then reload.',
      );
    }
    if (!isSimpleRange(request.headers.range)) delete request.headers.range;
    const missing = (): void => respondNotFound(request, response, folder);
    // A path without a file extension is the page, which finds its files by relative addresses.
    const isPage =
      localPath === '/index.html' || !localPath.includes('.', localPath.lastIndexOf('/'));
    if (!isPage && !filePath.test(localPath)) return missing();
    request.url = isPage ? pagePath : localPath;
    response.once('pipe', (file: Readable) => closeFileWithSocket(file, request));
    serveFile(request, response, missing);
  };
}

/** Whether sirv can serve this `Range` header: it throws on a reversed range. Safari needs ranges to play video. */
function isSimpleRange(range = ''): boolean {
  const [, first, last] = /^bytes=(\d{1,9})-([1-9]\d{0,8})?$/.exec(range) ?? [];
  return first !== undefined && Number(first) <= Number(last ?? first);
}

/** Responds with 404: a page with links for a browser's navigation, and plain text otherwise. */
function respondNotFound(request: IncomingMessage, response: ServerResponse, folder: string): void {
  const asPlainText = (): void => respondWithText(response, 404, 'There is no such file.');
  if (!request.headers.accept?.includes('text/html')) return asPlainText();
  readFile(join(folder, '404.html')).then((page) => {
    response.writeHead(404, { 'Content-Type': 'text/html; charset=utf-8' }).end(page);
  }, asPlainText);
}

/** sirv leaks the file descriptor if the client disconnects, and ignores read errors. Either could crash the process. */
function closeFileWithSocket(file: Readable, { socket }: IncomingMessage): void {
  const close = (): void => void file.destroy();
  if (socket.destroyed) close();
  socket.once('close', close);
  file.once('close', () => socket.off('close', close));
  file.on('error', () => socket.destroy());
}

/** The default Content Security Policy for workers, sent with their script. It allows only our own modules. */
const workerPolicy = "default-src 'none'; script-src 'self'";
/** Also allows WebAssembly: the client and replica workers compile libsodium where WebCrypto is missing. */
const webAssemblyPolicy = `${workerPolicy} 'wasm-unsafe-eval'`;
const clientWorkerPattern = /\/client\.worker\b[^/]*$/;
/** The policy for workers that run user code, which must fetch and compile the sandbox. No policy allows `eval`. */
const sandboxPolicy = `${webAssemblyPolicy}; connect-src 'self'`;
export const sandboxWorkerPattern = /\/(replica|replay|step|judge|trial)\.worker\b[^/]*$/;
/** The service worker may fetch only our own files, which it caches. */
const serviceWorkerPolicy = "default-src 'none'; connect-src 'self'";
/** The page's Content Security Policy is in its `<head>`, but `frame-ancestors` works only as a header. */
const pagePolicy = "frame-ancestors 'none'";

/** Any site may put embed.html in an iframe. `sandbox` gives it an opaque origin, without access to keys or seats. */
const embedPolicy =
  'sandbox allow-scripts allow-forms allow-downloads allow-popups allow-popups-to-escape-sandbox';
const embedPath = '/embed.html';

function contentSecurityPolicyOf(path: string): string {
  if (path === embedPath) return embedPolicy;
  if (path === '/service-worker.js') return serviceWorkerPolicy;
  if (!path.endsWith('.js')) return pagePolicy;
  if (clientWorkerPattern.test(path)) return webAssemblyPolicy;
  return sandboxWorkerPattern.test(path) ? sandboxPolicy : workerPolicy;
}

function setHeaders(response: ServerResponse, path: string): void {
  response.setHeader('Content-Security-Policy', contentSecurityPolicyOf(path));
  // The default MIME type of `.ts` is MPEG video.
  if (path.endsWith('.ts')) response.setHeader('Content-Type', 'text/plain; charset=utf-8');
  const immutable = path.startsWith(immutablePrefix);
  response.setHeader(
    'Cache-Control',
    immutable ? 'public, max-age=31536000, immutable' : 'no-cache',
  );
  // The sandboxed embed has an opaque origin, so it needs CORS for our own files. These files are public.
  if (immutable) response.setHeader('Access-Control-Allow-Origin', '*');
  if (immutable || path === embedPath) {
    response.setHeader('Cross-Origin-Resource-Policy', 'cross-origin');
  }
  // Browsers refuse a sandboxed document with this header, if it is opened in a tab.
  if (path === embedPath) response.removeHeader('Cross-Origin-Opener-Policy');
}
