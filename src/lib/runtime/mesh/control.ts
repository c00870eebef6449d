/** The small control frames of a link: ping, pong, bye. */
import { type CloseReason, farewells } from './close-reasons.ts';
import { frameType, type Bytes } from './framing.ts';

const beatBytes = 5;

/** `id` grows with each ping of a link, modulo 2^32. */
export function beat(type: 'ping' | 'pong', id: number): Bytes {
  const frame = new Uint8Array(beatBytes);
  frame[0] = frameType[type];
  new DataView(frame.buffer).setUint32(1, id, true);
  return frame;
}

/** The number in a ping or pong; `null` when malformed. */
export function beatId(frame: Uint8Array): number | null {
  if (frame.byteLength !== beatBytes) return null;
  return new DataView(frame.buffer, frame.byteOffset).getUint32(1, true);
}

export function bye(reason: CloseReason): Bytes {
  return Uint8Array.of(frameType.bye, farewells.indexOf(reason));
}

/** `null` when malformed. */
export function byeReason(frame: Uint8Array): CloseReason | null {
  return frame.byteLength === 2 ? (farewells[frame[1] ?? -1] ?? null) : null;
}
