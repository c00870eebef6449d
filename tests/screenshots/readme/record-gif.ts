/** Films pages in real time, and makes an animated GIF. */
import { setTimeout as sleep } from 'node:timers/promises';
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import { tabAt } from '../../e2e/helpers/room.ts';

export interface GifFrame<Picture> {
  readonly picture: Picture;
  /** Until the next frame was taken. */
  readonly ms: number;
}

/** A GIF has 256 colours. The last one marks the pixels that did not change. */
const unchanged = 255;

/** @param frames PNG files of one size */
export function encodeGif(frames: readonly GifFrame<Buffer>[]): Uint8Array {
  const pictures = frames.map(({ picture }) => PNG.sync.read(picture));
  const { width, height } = tabAt(pictures, 0);
  const samples = pictures.filter((_, i) => i % 8 === 0).map(({ data }) => data);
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

/** More frames would make the file large, and take the processor from the replicas. */
const frameMsMin = 330;

/** Calls `shoot` again and again while `act` runs. */
export async function film<Picture>(
  shoot: () => Promise<Picture>,
  act: () => Promise<void>,
): Promise<GifFrame<Picture>[]> {
  const frames: GifFrame<Picture>[] = [];
  const acting = { isOver: false };
  const record = async (): Promise<void> => {
    while (!acting.isOver) {
      const start = performance.now();
      const [picture] = await Promise.all([shoot(), sleep(frameMsMin)]);
      frames.push({ picture, ms: performance.now() - start });
    }
  };
  await Promise.all([record(), act().finally(() => (acting.isOver = true))]);
  return frames;
}
