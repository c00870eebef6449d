/** A text as the payload of a link: gzip, and then base64 for addresses. */
import { Gunzip, gzipSync, strFromU8, strToU8 } from 'fflate';
import { budgets, grouped, mebibytes, OverBudget } from './limits.ts';

const { lettersMax, bytesMax } = budgets.link;
/** Packed bytes that are read at once. They may expand to a thousand times as many. */
const sliceBytes = 1_024;

/** `null` if `text` or its payload is over the budget of a link. */
export function linkLetters(text: string): string | null {
  const bytes = strToU8(text);
  if (bytes.length > bytesMax) return null;
  const letters = btoa(strFromU8(gzipSync(bytes, { mtime: 0 }), true));
  const code = letters.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return code.length > lettersMax ? null : code;
}

/** Empty if `code` is damaged. @throws OverBudget */
export function linkText(code: string): string {
  if (code.length > lettersMax) {
    throw new OverBudget(`The link has more than ${grouped(lettersMax)} letters.`);
  }
  const decoder = new TextDecoder();
  let text = '';
  const gunzip = new Gunzip((plain) => (text += decoder.decode(plain, { stream: true })));
  try {
    const packed = strToU8(atob(code.replaceAll('-', '+').replaceAll('_', '/')), true);
    for (let at = 0; at < packed.length && text.length <= bytesMax; at += sliceBytes) {
      gunzip.push(packed.subarray(at, at + sliceBytes), at + sliceBytes >= packed.length);
    }
  } catch {
    return '';
  }
  if (text.length <= bytesMax) return text;
  throw new OverBudget(`The link unpacks to more than ${mebibytes(bytesMax)}.`);
}
