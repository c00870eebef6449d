/** A text as editors and shells save it. */
const withCrlf = (text: string): string => text.replaceAll('\n', '\r\n');

/** UTF-16LE with a byte order mark and CRLF. */
export const asPowerShellSaves = (text: string) =>
  Buffer.from(`\uFEFF${withCrlf(text)}`, 'utf16le');

export const savedForms: readonly [name: string, save: (text: string) => Buffer<ArrayBuffer>][] = [
  ['UTF-8 with CRLF', (text) => Buffer.from(withCrlf(text))],
  ['UTF-8 with a byte order mark', (text) => Buffer.from(`\uFEFF${text}`)],
  ['UTF-16LE', asPowerShellSaves],
  ['UTF-16BE', (text) => asPowerShellSaves(text).swap16()],
];
