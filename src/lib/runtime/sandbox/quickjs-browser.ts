/** Implements the import `#quickjs` in a browser: fetches the WebAssembly binary. */
import address from '@jitl/quickjs-wasmfile-release-sync/wasm?url';
import { chunkLoadErrorText } from '#runtime/version/missing-chunks.ts';
import { download, retryDownload } from '#runtime/version/retry.ts';

export default async function fetchQuickJs(): Promise<Uint8Array> {
  const answer = await download(address);
  const bytes = typeof answer === 'number' ? await retryDownload(address) : answer;
  if (!bytes) throw new Error(chunkLoadErrorText);
  return new Uint8Array(bytes);
}
