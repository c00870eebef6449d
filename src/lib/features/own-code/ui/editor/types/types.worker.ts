/** The worker that runs TypeScript's language service. It posts `ready`, and then answers each query in order. */
import type { TypeScriptRequest } from './worker-client.ts';
import { createTypeScriptService } from './language-service.ts';

const texts = import.meta.glob<string>(
  [
    '/node_modules/typescript/lib/lib.{decorators,es5,es201,es2020,es2021,es2022,es2023}*.d.ts',
    '!**/*.full.d.ts',
  ],
  { query: '?raw', import: 'default', eager: true, exhaustive: true },
);
const library = Object.entries(texts).map(
  ([path, text]) => [path.slice(path.lastIndexOf('/')), text] as const,
);
const service = createTypeScriptService(new Map(library));

self.onmessage = ({ data: { kind, query } }: MessageEvent<TypeScriptRequest>) => {
  try {
    self.postMessage(service[kind](query));
  } catch {
    // A deeply nested file overflows TypeScript's stack.
    self.postMessage(null);
  }
};

// Warm up before reporting `ready`: the first query parses the standard library, and is the slowest.
service.problems({ source: '', declarations: '', at: 0 });
self.postMessage('ready');
