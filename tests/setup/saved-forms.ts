/** A text as editors and shells save it. */
const withCrlf = (text: string): string => text.replaceAll('\n', '\r\n');
const utf16 = (text: string) => Buffer.from(`\uFEFF${withCrlf(text)}`, 'utf16le');

export const savedForms: readonly [name: string, save: (text: string) => Buffer<ArrayBuffer>][] = [
  ['UTF-8 with CRLF', (text) => Buffer.from(withCrlf(text))],
  ['UTF-8 with a byte order mark', (text) => Buffer.from(`\uFEFF${text}`)],
  ['UTF-16LE', utf16],
  ['UTF-16BE', (text) => utf16(text).swap16()],
];
