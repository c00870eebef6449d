/** A text as the payload of a link: gzip, and then base64 for addresses. */
import { Gunzip, gzipSync, strFromU8, strToU8 } from 'fflate';
import { inputBudgets, formatThousands, formatMebibytes, OverBudgetError } from './limits.ts';

const { payloadCharactersMax, bytesMax } = inputBudgets.link;
/** Packed bytes that are read at once. They may expand to a thousand times as many. */
const sliceBytes = 1_024;

/** `null` if `text` or its payload is over the budget of a link. */
export function encodeLinkPayload(text: string): string | null {
  const bytes = strToU8(text);
  if (bytes.length > bytesMax) return null;
  const base64 = btoa(strFromU8(gzipSync(bytes, { mtime: 0 }), true));
  const payload = base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return payload.length > payloadCharactersMax ? null : payload;
}

/** Empty if `payload` is damaged. @throws OverBudgetError */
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
    const packed = strToU8(atob(payload.replaceAll('-', '+').replaceAll('_', '/')), true);
    for (let at = 0; at < packed.length && text.length <= bytesMax; at += sliceBytes) {
      gunzip.push(packed.subarray(at, at + sliceBytes), at + sliceBytes >= packed.length);
    }
  } catch {
    return '';
  }
  if (text.length <= bytesMax) return text;
  throw new OverBudgetError(`The link unpacks to more than ${formatMebibytes(bytesMax)}.`);
}
