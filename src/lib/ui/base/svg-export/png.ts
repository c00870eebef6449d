/** Shows an SVG file in an image, and turns it into a PNG. */
import type { SvgFile } from './element-to-svg.ts';

/** The largest canvas of an iPhone has 4096 × 4096 pixels. */
const pixelsMax = 16_000_000;

/** Milder guards change only the lowest bits of some pixels. Nobody sees that, so `tolerance` lets it pass. */
const probe = { size: 16, rgba: [64, 128, 192, 255], tolerance: 24 } as const;

/** The page's policy allows `data:` addresses for images, but not `blob:`. */
export const svgDataUrl = ({ markup }: SvgFile): string =>
  `data:image/svg+xml,${encodeURIComponent(markup)}`;

/** What `draw` puts on a canvas of the given size, as PNG. */
async function encodePng(
  width: number,
  height: number,
  draw: (context: CanvasRenderingContext2D) => void,
): Promise<Blob> {
  const context = newContext(width, height);
  draw(context);
  const png = await new Promise<Blob | null>((resolve) => context.canvas.toBlob(resolve));
  // Safari frees the memory of a canvas late, and has little for all of them together.
  context.canvas.width = 0;
  if (!png) throw new Error('The browser made no PNG.');
  return png;
}

function newContext(width: number, height: number): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d');
  if (!context) throw new Error('The browser has no canvas.');
  return context;
}

/**
 * Whether the browser replaces what a page reads from a canvas by noise or by a blank, against fingerprinting. The test
 * encodes a square of one colour, and reads it back.
 */
async function isCanvasGuarded(): Promise<boolean> {
  const { size, rgba, tolerance } = probe;
  const png = await encodePng(size, size, (context) => {
    context.fillStyle = `rgb(${rgba.slice(0, 3).join()})`;
    context.fillRect(0, 0, size, size);
  });
  const context = newContext(size, size);
  context.drawImage(await createImageBitmap(png), 0, 0);
  const { data } = context.getImageData(0, 0, size, size);
  return data.some((value, i) => Math.abs(value - (rgba[i % 4] as number)) > tolerance);
}

/**
 * The file at its own size, or smaller if a phone's canvas could not hold that.
 * @returns `null` if the browser guards its canvas, so that the PNG would not show the picture
 * @throws if the browser cannot draw or encode it
 */
export async function svgToPng(file: SvgFile): Promise<Blob | null> {
  if (await isCanvasGuarded()) return null;
  const image = new Image();
  image.src = svgDataUrl(file);
  await image.decode();
  const scale = Math.min(1, Math.sqrt(pixelsMax / (file.width * file.height)));
  const width = Math.floor(file.width * scale);
  const height = Math.floor(file.height * scale);
  return encodePng(width, height, (context) => context.drawImage(image, 0, 0, width, height));
}
