/** Shows an SVG file in an image, and turns it into a PNG. */
import type { SvgFile } from './element-to-svg.ts';

/** The largest canvas of an iPhone has 4096 × 4096 pixels. */
const pixelsMax = 16_000_000;

/** The page's policy allows `data:` addresses for images, but not `blob:`. */
export const svgDataUrl = ({ markup }: SvgFile): string =>
  `data:image/svg+xml,${encodeURIComponent(markup)}`;

/**
 * The file at its own size, or smaller if a phone's canvas could not hold that.
 * @throws if the browser cannot draw or encode it
 */
export async function svgToPng(file: SvgFile): Promise<Blob> {
  const image = new Image();
  image.src = svgDataUrl(file);
  await image.decode();
  const scale = Math.min(1, Math.sqrt(pixelsMax / (file.width * file.height)));
  const canvas = document.createElement('canvas');
  canvas.width = Math.floor(file.width * scale);
  canvas.height = Math.floor(file.height * scale);
  const context = canvas.getContext('2d');
  context?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const png = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
  // Safari frees the memory of a canvas late, and has little for all of them together.
  canvas.width = 0;
  if (!context || !png) throw new Error('The browser made no PNG.');
  return png;
}
