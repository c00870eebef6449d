/** TypeScript, away from the page's thread. It says that it is ready, and then answers each query in order. */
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

// The first query reads the library, which takes longer than any later one.
service.problems({ source: '', declarations: '', at: 0 });
self.postMessage('ready');
