/** The JavaScript that runs in the sandbox before every runtime and file. */
import type { FileRuntime } from '#protocols/shared/contract/sandbox.ts';
import { callResultVariable, lineMarksVariable } from './instrument.ts';

/**
 * Takes the host's function, the buffer that it shares with the host, the file, and the runtime. It returns the function
 * that serves calls. The buffer begins with the state of `Math.random` (Mulberry32); the marks of the probes follow.
 */
export const sandboxPrelude = `(host, shared, file, runtime) => {
  'use strict';
  for (const name of ['Date', 'Promise', 'WeakRef', 'FinalizationRegistry']) delete globalThis[name];

  const seed = new Uint32Array(shared, 0, 1);
  const { imul } = Math;
  Math.random = () => {
    let x = (seed[0] = seed[0] + 0x6d2b79f5) | 0;
    x = imul(x ^ (x >>> 15), x | 1);
    x ^= x + imul(x ^ (x >>> 7), x | 61);
    return ((x ^ (x >>> 14)) >>> 0) / 2 ** 32;
  };

  const plain = (_, value) => {
    if (value instanceof Set) return [...value];
    if (value instanceof Map) return Object.fromEntries(value);
    return typeof value === 'bigint' || value !== value ? String(value) : value;
  };
  const words = (value) => {
    if (typeof value !== 'object' || value instanceof Error) return String(value);
    try {
      return JSON.stringify(value, plain);
    } catch {
      return '(an object that contains itself)';
    }
  };
  const show = (values) => values.map(words).join(' ');

  const serve = runtime({ load: file(new Int32Array(shared, 4)), host, show });
  return (text) => serve(text) ?? '';
}`;

/**
 * Wraps the script in a function that takes the probes' marks and the globals. The script gets an inner scope, so it
 * may shadow names of the API.
 */
export function wrapSandboxScript(script: string, { globals, functions }: FileRuntime): string {
  const found = functions.map(
    (name) => `${name}: typeof ${name} === 'function' ? ${name} : void 0`,
  );
  const body = `'use strict'; let ${callResultVariable}; ${script}\n; return { ${found.join()} };`;
  return `(${lineMarksVariable}) => ({ ${globals.join()} }) => (() => { ${body} })()`;
}
