/**
 * The recorded run inside the file of a workshop (results/workshop-page.ts). The file's links open Synod, which then
 * asks the file for that run.
 */
import { fromBase64, toBase64 } from '@exodus/bytes/base64.js';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { FileContentError } from '#signaling/file-text.ts';

const runTag = '<script id="run" type="application/gzip">';

/** The message with which Synod asks the workshop's file, which opened it, for the run. */
export const runRequestMessage = 'synod: run wanted';

/**
 * The HTML that ends a workshop's file: the run, if any, and a script that sends it to the Synod site that the file
 * links to.
 */
export function embeddedRunHtml(run: Uint8Array | null): string {
  return `${runTag}${run ? toBase64(run) : ''}</script>
<script>onmessage = ({ data, origin, source }) => {
  if (data === '${runRequestMessage}' && origin === document.querySelector('[rel=opener]').origin) source.postMessage(run.outerHTML, origin);
};</script>`;
}

const noRunError = (): FileContentError =>
  new FileContentError('This page contains no saved run of Synod, or it is damaged.');

/** Yields the text of the run's element, in pieces. */
async function* runElementIn(page: AsyncIterable<string>): AsyncGenerator<string> {
  /** The end of the text so far, in which the tag may have begun; `null` after the tag. */
  let before: string | null = '';
  for await (let text of page) {
    if (before !== null) {
      const seen: string = before + text;
      const at = seen.indexOf(runTag);
      before = at < 0 ? seen.slice(-runTag.length) : null;
      if (at < 0) continue;
      text = seen.slice(at + runTag.length);
    }
    const end = text.indexOf('<');
    yield end < 0 ? text : text.slice(0, end);
    if (end >= 0) return;
  }
  throw noRunError();
}

/**
 * Yields the saved run within a workshop's file, in chunks.
 * @param page the file's text, in pieces
 * @throws FileContentError if the page has no run
 */
export async function* readEmbeddedRun(page: AsyncIterable<string>): AsyncGenerator<Bytes> {
  let open = '';
  let isEmpty = true;
  for await (const text of runElementIn(page)) {
    // An editor or a mail program may have wrapped the long line.
    const base64 = open + text.replaceAll(/\s/g, '');
    const end = base64.length - (base64.length % 4);
    open = base64.slice(end);
    isEmpty &&= end === 0;
    try {
      yield fromBase64(base64.slice(0, end));
    } catch {
      throw noRunError();
    }
  }
  if (isEmpty || open !== '') throw noRunError();
}
