/** Writes a .gz and a .br beside each file of a build, for servers that send compressed files. */
import { readFile, writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import { listFilesUnder } from './files.mjs';

/**
 * `release` makes the files about a tenth smaller than `quick`, and takes more than ten times as long.
 * @typedef {'quick' | 'release'} Compression
 */

const levels = { quick: { gzip: 6, brotli: 5 }, release: { gzip: 9, brotli: 11 } };
/** Files above this size, such as the TypeScript compiler, get a lower Brotli level: the highest would take ten seconds. */
const large = { bytes: 2_000_000, brotli: 9 };
const compressible = /\.(html|js|json|css|svg|wasm|txt)$/;

/**
 * @param {Uint8Array} bytes
 * @param {Compression} compression
 */
export function brotliOf(bytes, compression) {
  const { brotli } = levels[compression];
  const quality = bytes.length > large.bytes ? Math.min(brotli, large.brotli) : brotli;
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: quality,
    [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
  };
  return promisify(brotliCompress)(bytes, { params });
}

/**
 * @param {string} file
 * @param {Compression} compression
 */
async function compressFile(file, compression) {
  const bytes = await readFile(file);
  await writeFile(`${file}.gz`, await promisify(gzip)(bytes, { level: levels[compression].gzip }));
  await writeFile(`${file}.br`, await brotliOf(bytes, compression));
}

/**
 * `index.html.br` is written last, so it shows that the folder is complete.
 * @param {string} folder absolute
 * @param {Compression} compression
 */
export async function compressFolder(folder, compression) {
  const page = `${folder}/index.html`;
  const waiting = listFilesUnder(folder).filter((file) => compressible.test(file) && file !== page);
  // Node has four threads for zlib. Opening all files at once could exceed a limit of 256 file descriptors.
  const threads = Array.from({ length: 4 }, async () => {
    for (let file = waiting.pop(); file; file = waiting.pop())
      await compressFile(file, compression);
  });
  await Promise.all(threads);
  await compressFile(page, compression);
}
