/** Implements the import `#quickjs` in a browser: fetches the WebAssembly binary. */
import address from '@jitl/quickjs-wasmfile-release-sync/wasm?url';
import { chunkLoadErrorText } from '#runtime/version/missing-chunks.ts';

export default async function fetchQuickJs(): Promise<Uint8Array> {
  const response = await fetch(address).catch(() => null);
  if (!response?.ok) throw new Error(chunkLoadErrorText);
  return new Uint8Array(await response.arrayBuffer());
}
