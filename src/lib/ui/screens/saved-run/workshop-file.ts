/**
 * The recorded run inside the file of a workshop (results/workshop-page.ts). The file's links open Synod, which then
 * asks the file for that run.
 */
import { strFromU8, strToU8 } from 'fflate';

const runTag = '<script id="run" type="application/gzip">';

/** The message with which Synod asks the workshop's file, which opened it, for the run. */
export const runRequestMessage = 'synod: run wanted';

/**
 * The HTML that ends a workshop's file: the run, if any, and a script that sends it to the Synod site that the file
 * links to.
 */
export function embeddedRunHtml(run: Uint8Array | null): string {
  return `${runTag}${run ? btoa(strFromU8(run, true)) : ''}</script>
<script>onmessage = ({ data, origin, source }) => {
  if (data === '${runRequestMessage}' && origin === document.querySelector('[rel=opener]').origin) source.postMessage(run.outerHTML, origin);
};</script>`;
}

/** The chunk size for decoding the embedded run, in bytes. Base64 requires a multiple of 4. */
const chunkBytes = 262_144;
/** The run's tag must be within this many bytes of the start of the page. */
const textBytesMax = 4_194_304;

/**
 * Extracts the saved run from a workshop's HTML page. If `bytes` are not HTML, returns them unchanged.
 * @param pause called between the chunks
 * @throws if the page has no run
 */
export async function extractSavedRun(
  bytes: Uint8Array<ArrayBuffer>,
  pause: () => Promise<unknown>,
): Promise<Uint8Array<ArrayBuffer>> {
  const tagBegin = '<'.charCodeAt(0);
  if (bytes[0] !== tagBegin) return bytes;
  const tag = strFromU8(bytes.subarray(0, textBytesMax), true).indexOf(runTag);
  const start = tag + runTag.length;
  const base64 = bytes.subarray(start, bytes.indexOf(tagBegin, start));
  const noRun = new Error('This page contains no saved run of Synod, or it is damaged.');
  if (tag < 0 || base64.length === 0) throw noRun;
  const run = new Uint8Array(Math.ceil((3 * base64.length) / 4));
  let length = 0;
  for (let at = 0; at < base64.length; at += chunkBytes) {
    try {
      const chunk = strToU8(atob(strFromU8(base64.subarray(at, at + chunkBytes), true)), true);
      run.set(chunk, length);
      length += chunk.length;
    } catch {
      throw noRun;
    }
    await pause();
  }
  return run.subarray(0, length);
}
