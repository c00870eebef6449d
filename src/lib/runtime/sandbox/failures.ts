/** The error messages for calls that fail in the sandbox. */
import { SandboxMemoryError, sandboxMemoryMiB, SandboxThrownError } from './engine.ts';

const endlessCodeText = 'This code does not end, or it does far too much work for one call.';
export const tooMuchOutputText = 'This call sends, stores or prints far too much.';
const tooMuchMemory = `The file needs more than its ${sandboxMemoryMiB} MiB of memory.`;
const tooDeep = 'Calls or data are nested too deeply. Does a function call itself without end?';

/** Hints for globals that exist in browsers or Node, but not in the sandbox. */
const hints: readonly (readonly [RegExp, string])[] = [
  [/^(Date|performance)$/, 'A file has no clock.'],
  [/^(set|clear)(Timeout|Interval|Immediate)$/, 'A replica has setTimer and cancelTimer instead.'],
  [/^(Promise|queueMicrotask)$/, 'Each function does its work at once, and returns.'],
  [/^(require|module|exports|process)$/, 'A file stands alone, and imports nothing.'],
  [/^structuredClone$/, 'Copy with { ...object } or [...list].'],
  [
    /^(fetch|XMLHttpRequest|WebSocket|importScripts|postMessage|window|self|document|navigator|indexedDB|localStorage|crypto)$/,
    'A file cannot reach the page, its storage or the network.',
  ],
];

function describeThrown(thrown: string): string {
  if (/^\w+Error: stack overflow/.test(thrown)) return tooDeep;
  if (/^InternalError: (out of memory|string too long)/.test(thrown)) return tooMuchMemory;
  const unknown = /^ReferenceError: '?([\w$]+)'? is not defined/.exec(thrown)?.[1];
  if (unknown !== undefined) {
    const hint = hints.find(([names]) => names.test(unknown))?.[1];
    return `The name ${unknown} is not defined.${hint ? ` ${hint}` : ''}`;
  }
  const early = /^ReferenceError: '?([\w$]+)'? is not initialized/.exec(thrown)?.[1];
  if (early !== undefined) return `This uses ${early} before the line that declares it has run.`;
  if (thrown === 'TypeError: not a function') return 'This calls something that is not a function.';
  const [, kind, reason = thrown] = /^(\w*Error): (.+)/s.exec(thrown) ?? [];
  const sentence = reason.replace(/(?<![.?!])$/, '.');
  if (kind === undefined || kind === 'Error') return `The file throws an error: ${sentence}`;
  return sentence.charAt(0).toUpperCase() + sentence.slice(1);
}

/** Explains an error to the file's author. Returns `null` if the sandboxed file did not cause it. */
export function describeSandboxError(error: unknown, fuelLeft: number): string | null {
  if (error instanceof SandboxThrownError)
    return describeThrown(error.message.slice(0, 1_000) || 'no reason');
  if (error instanceof SandboxMemoryError) return tooMuchMemory;
  if (error instanceof WebAssembly.RuntimeError) {
    return fuelLeft < 0 ? endlessCodeText : 'This code breaks the engine that runs it.';
  }
  // The browser's own stack ran out. Firefox calls that an `InternalError`.
  return /call stack|too much recursion/i.test(String(error)) ? tooDeep : null;
}
