/** The port of `--metrics-port`. It is apart from the page's port, which every guest and every forward reaches. */
import type { RequestListener } from 'node:http';
import type { Registry } from 'prom-client';
import { isLocalRequest } from './client-address.ts';
import { isLoopbackHost } from './lan-addresses.ts';
import { pathOf, respondWithJson, respondWithText } from './respond.ts';

interface MonitoredServer {
  readonly stats: () => object;
  readonly registry: Registry;
}

/** Answers `/metrics`, and `/health` with counts. `host` is the address that the port listens on. */
export function createMonitoringHandler(
  { stats, registry }: MonitoredServer,
  host: string,
): RequestListener {
  return (request, response) => {
    // By DNS rebinding, another site's page in the operator's browser reaches a port on loopback.
    if (isLoopbackHost(host) && !isLocalRequest(request))
      return respondWithText(response, 403, 'Ask for localhost, or give --metrics-host.');
    const path = pathOf(request);
    if (path === '/health') return respondWithJson(response, { ok: true, ...stats() });
    if (path !== '/metrics')
      return respondWithText(response, 404, 'This port has only /metrics and /health.');
    response.setHeader('Content-Type', registry.contentType);
    response.setHeader('Cache-Control', 'no-store');
    void registry.metrics().then((text) => response.end(text));
  };
}
