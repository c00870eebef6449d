/** Downloads a text as a file, and reads a source file from the user's device. */
import { inputBudgets, formatThousands, OverBudgetError } from '#runtime/budget/limits.ts';
import { downloadFile } from '#ui/base/kit/download.ts';

export function downloadText(text: string, name: string): void {
  // Use a binary MIME type: with a text type, some browsers add `.txt` to the name.
  downloadFile(new Blob([text], { type: 'application/octet-stream' }), name);
}

/** The text of `file`, with `\n` at the ends of lines. Rejects with a sentence if it is too large or is no text. */
export async function readSourceFile(file: Blob): Promise<string> {
  const { bytesMax } = inputBudgets.sourceFile;
  if (file.size > bytesMax) {
    throw new OverBudgetError(`This file has more than ${formatThousands(bytesMax)} bytes.`);
  }
  const text = await file.text();
  if (text.includes('\0')) throw new Error('This file is no text in UTF-8.');
  return text.replaceAll(/\r\n?/g, '\n');
}
