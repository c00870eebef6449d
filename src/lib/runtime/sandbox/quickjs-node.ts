/** Implements the import `#quickjs` in Node: reads the WebAssembly binary from its package. */
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';

export default function readQuickJs(): Promise<Uint8Array> {
  const { resolve } = createRequire(import.meta.url);
  return readFile(resolve('@jitl/quickjs-wasmfile-release-sync/wasm'));
}
