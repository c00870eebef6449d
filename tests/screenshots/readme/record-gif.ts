/** Records a part of a page in real time, as an animated GIF. */
import type { Locator } from '@playwright/test';
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import { tabAt } from '../../e2e/helpers/room.ts';

interface GifFrame {
  readonly png: Buffer;
  /** Until the next frame was taken. */
  readonly ms: number;
}

/** A GIF has 256 colours. The last one marks the pixels that did not change. */
const unchanged = 255;

function encode(frames: readonly GifFrame[]): Uint8Array {
  const pictures = frames.map(({ png }) => PNG.sync.read(png));
  const { width, height } = tabAt(pictures, 0);
  const samples = pictures.filter((_, i) => i % 20 === 0).map(({ data }) => data);
  const palette = gifenc.quantize(new Uint8Array(Buffer.concat(samples)), unchanged);
  const gif = gifenc.GIFEncoder();
  let before: Uint8Array | null = null;
  for (const [i, { data }] of pictures.entries()) {
    const colours = gifenc.applyPalette(new Uint8Array(data), palette);
    const changes = colours.map((colour, pixel) =>
      colour === before?.[pixel] ? unchanged : colour,
    );
    gif.writeFrame(changes, width, height, {
      ...(i === 0 && { palette: [...palette, [0, 0, 0]] }),
      delay: tabAt(frames, i).ms,
      transparent: i > 0,
      transparentIndex: unchanged,
      dispose: 1,
    });
    before = colours;
  }
  gif.finish();
  return gif.bytes();
}

/** Records `part` while `act` runs. */
export async function recordGif(part: Locator, act: () => Promise<void>): Promise<Uint8Array> {
  const clip = await part.boundingBox();
  if (!clip) throw new Error('the part to film is not in sight');
  const frames: GifFrame[] = [];
  const acting = { isOver: false };
  const record = async (): Promise<void> => {
    while (!acting.isOver) {
      const start = performance.now();
      const png = await part.page().screenshot({ clip });
      frames.push({ png, ms: performance.now() - start });
    }
  };
  await Promise.all([record(), act().finally(() => (acting.isOver = true))]);
  return encode(frames);
}
