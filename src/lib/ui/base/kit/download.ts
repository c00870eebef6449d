/** Hands a file to the browser, which saves it. */

export function downloadFile(file: Blob, name: string): void {
  const url = URL.createObjectURL(file);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}

/** Downloads `file` with a name made from the letters and digits of `title`, in any alphabet. */
export function downloadWithTitle(file: Blob, title: string, ending: string): void {
  const words = title.match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['synod'];
  downloadFile(file, `${Array.from(words.join('-')).slice(0, 50).join('')}.${ending}`);
}
