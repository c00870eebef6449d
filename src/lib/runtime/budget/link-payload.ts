/** Encodes a text for use in a URL, and decodes it: gzip, then URL-safe base64. */
import { fromBase64url, toBase64url } from '@exodus/bytes/base64.js';
import { Gunzip, gzipSync, strToU8 } from 'fflate';
import { inputBudgets, formatThousands, formatBytes, OverBudgetError } from './limits.ts';

const { payloadCharactersMax, bytesMax } = inputBudgets.link;
/** How many compressed bytes are decompressed at once. They may expand by a factor of 1,000. */
const sliceBytes = 1_024;

/** Compresses `text` for a URL. Returns `null` if the text or the result is too large for a link. */
export function encodeLinkPayload(text: string): string | null {
  const bytes = strToU8(text);
  if (bytes.length > bytesMax) return null;
  const payload = toBase64url(gzipSync(bytes, { mtime: 0 }));
  return payload.length > payloadCharactersMax ? null : payload;
}

/**
 * Reverses {@link encodeLinkPayload}. Returns an empty string if `payload` is damaged.
 * @throws OverBudgetError if the payload or its text is too large
 */
export function decodeLinkPayload(payload: string): string {
  if (payload.length > payloadCharactersMax) {
    throw new OverBudgetError(
      `The link has more than ${formatThousands(payloadCharactersMax)} letters.`,
    );
  }
  const decoder = new TextDecoder();
  let text = '';
  const gunzip = new Gunzip((plain) => (text += decoder.decode(plain, { stream: true })));
  try {
    const packed = fromBase64url(payload);
    for (let at = 0; at < packed.length && text.length <= bytesMax; at += sliceBytes) {
      gunzip.push(packed.subarray(at, at + sliceBytes), at + sliceBytes >= packed.length);
    }
  } catch {
    return '';
  }
  if (text.length <= bytesMax) return text;
  throw new OverBudgetError(`The link unpacks to more than ${formatBytes(bytesMax)}.`);
}
