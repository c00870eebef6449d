/** The small control frames of a link: ping, pong, bye. */
import { type CloseReason, linkCloseReasons } from './close-reasons.ts';
import { frameType, type Bytes } from './framing.ts';

const pingBytes = 5;

/** `id` grows with each ping of a link, modulo 2^32. */
export function encodePingPong(type: 'ping' | 'pong', id: number): Bytes {
  const frame = new Uint8Array(pingBytes);
  frame[0] = frameType[type];
  new DataView(frame.buffer).setUint32(1, id, true);
  return frame;
}

/** The number in a ping or pong; `null` when malformed. */
export function decodePingId(frame: Uint8Array): number | null {
  if (frame.byteLength !== pingBytes) return null;
  return new DataView(frame.buffer, frame.byteOffset).getUint32(1, true);
}

export function encodeByeFrame(reason: CloseReason): Bytes {
  return Uint8Array.of(frameType.bye, linkCloseReasons.indexOf(reason));
}

/** Reads the reason from a `bye` frame; `null` if the frame is malformed. */
export function decodeByeReason(frame: Uint8Array): CloseReason | null {
  return frame.byteLength === 2 ? (linkCloseReasons[frame[1] ?? -1] ?? null) : null;
}
