/** Downloads a text as a file, and reads a source file from the user's device. */
import { openBlob, readSourceText } from '#runtime/budget/input-file.ts';
import { downloadFile } from '#ui/base/kit/download.ts';

export function downloadText(text: string, name: string): void {
  // Use a binary MIME type: with a text type, some browsers add `.txt` to the name.
  downloadFile(new Blob([text], { type: 'application/octet-stream' }), name);
}

/**
 * Reads `file` and normalises its line endings to LF. Rejects with a message for the user if the file is too large or
 * is not text.
 */
export async function readSourceFile(file: Blob): Promise<string> {
  return readSourceText(await openBlob(file));
}
