/**
 * Packs sections into frames and back. A frame is one data-channel message, which costs about 80 µs whatever its size.
 * So sections share a frame where possible, and only those too large for one are cut into chunks.
 *
 * | frame | first byte | then |
 * |---|---|---|
 * | sections | 1 | for each: kind (1), length (2), bytes |
 * | chunk | 2 | kind (1), 1 = first or 0 = later (1), on the first: total length (4), bytes |
 * | ping, pong | 3, 4 | number of the ping (4) |
 * | bye | 5 | index of the reason in close-reasons.ts (1) |
 * | hello, proof, ready | 6, 7, 8 | see hello.ts |
 * | moved | 9 | nothing: the last frame on this channel; the link moves to a better one |
 *
 * Numbers are little-endian. Nothing here throws on untrusted bytes.
 */
import { meshLimits } from './limits.ts';
import type { FrameSection, FrameSectionKind } from './transport.ts';

export const frameType = {
  sections: 1,
  chunk: 2,
  ping: 3,
  pong: 4,
  bye: 5,
  hello: 6,
  proof: 7,
  ready: 8,
  moved: 9,
} as const;

export type Bytes = Uint8Array<ArrayBuffer>;

const codeOf = {
  room: 0,
  consensus: 1,
  request: 2,
  reply: 3,
  trace: 4,
  carried: 5,
  relayed: 6,
  relayedTrace: 7,
} as const;
const kinds = Object.keys(codeOf) as readonly FrameSectionKind[];

const sectionHeaderBytes = 3;
const firstChunkHeaderBytes = 7;
const chunkHeaderBytes = 3;

/** Packs `sections`, in order, into as few frames as possible. Copies each byte once. */
export function packSections(sections: readonly FrameSection[]): Bytes[] {
  const frames: Bytes[] = [];
  let from = 0;
  while (from < sections.length) {
    const to = lastThatFits(sections, from);
    if (to > from) frames.push(packWhole(sections, from, to));
    else cut(sections[from] as FrameSection, frames);
    from = Math.max(to, from + 1);
  }
  return frames;
}

/** Index after the last section from `from` on that still fits in one frame. */
function lastThatFits(sections: readonly FrameSection[], from: number): number {
  let bytes = 1;
  const end = Math.min(sections.length, from + meshLimits.sectionsPerFrameMax);
  for (let i = from; i < end; i++) {
    bytes += sectionHeaderBytes + (sections[i] as FrameSection).bytes.byteLength;
    if (bytes > meshLimits.frameBytesMax) return i;
  }
  return end;
}

function packWhole(sections: readonly FrameSection[], from: number, to: number): Bytes {
  let size = 1;
  for (let i = from; i < to; i++) {
    size += sectionHeaderBytes + (sections[i] as FrameSection).bytes.byteLength;
  }
  const frame = new Uint8Array(size);
  frame[0] = frameType.sections;
  let at = 1;
  for (let i = from; i < to; i++) {
    const { kind, bytes } = sections[i] as FrameSection;
    frame[at] = codeOf[kind];
    frame[at + 1] = bytes.byteLength & 0xff;
    frame[at + 2] = bytes.byteLength >>> 8;
    frame.set(bytes, at + sectionHeaderBytes);
    at += sectionHeaderBytes + bytes.byteLength;
  }
  return frame;
}

function cut({ kind, bytes }: FrameSection, frames: Bytes[]): void {
  let sent = 0;
  while (sent < bytes.byteLength) {
    const header = sent === 0 ? firstChunkHeaderBytes : chunkHeaderBytes;
    const chunkBytes = Math.min(meshLimits.frameBytesMax - header, bytes.byteLength - sent);
    const frame = new Uint8Array(header + chunkBytes);
    frame[0] = frameType.chunk;
    frame[1] = codeOf[kind];
    frame[2] = sent === 0 ? 1 : 0;
    if (sent === 0) new DataView(frame.buffer).setUint32(3, bytes.byteLength, true);
    frame.set(bytes.subarray(sent, sent + chunkBytes), header);
    frames.push(frame);
    sent += chunkBytes;
  }
}

/** Splits a frame into its sections, which share the frame's memory. Returns `null` if it is malformed. */
export function unpackSections(frame: Uint8Array): FrameSection[] | null {
  const sections: FrameSection[] = [];
  let at = 1;
  while (at < frame.byteLength) {
    if (at + sectionHeaderBytes > frame.byteLength) return null;
    const kind = kinds[frame[at] as number];
    const size = (frame[at + 1] as number) | ((frame[at + 2] as number) << 8);
    const start = at + sectionHeaderBytes;
    if (kind === undefined || start + size > frame.byteLength) return null;
    if (sections.length === meshLimits.sectionsPerFrameMax) return null;
    sections.push({ kind, bytes: frame.subarray(start, start + size) });
    at = start + size;
  }
  return sections.length === 0 ? null : sections;
}

interface Unfinished {
  readonly size: number;
  /** The chunks so far; `null` if they were discarded. Nothing is preallocated, because `size` is untrusted. */
  chunks: Uint8Array[] | null;
  /** Bytes so far; less than `size`. */
  received: number;
}

export type ChunkAssemblyResult =
  | { readonly type: 'section'; readonly section: FrameSection }
  | { readonly type: 'incomplete' }
  | { readonly type: 'malformed' };

/** Bounds the total memory of a mesh's assemblers. Over the limit, the largest one discards its unfinished sections. */
export class ChunkAssemblerPool {
  readonly #open = new Set<ChunkAssembler>();

  create(): ChunkAssembler {
    const assembler: ChunkAssembler = new ChunkAssembler({
      grown: () => this.#trim(),
      closed: () => this.#open.delete(assembler),
    });
    this.#open.add(assembler);
    return assembler;
  }

  get bufferedBytes(): number {
    return [...this.#open].reduce((sum, { bufferedBytes }) => sum + bufferedBytes, 0);
  }

  #trim(): void {
    if (this.bufferedBytes <= meshLimits.unfinishedBytesMax) return;
    [...this.#open].reduce((a, b) => (a.bufferedBytes >= b.bufferedBytes ? a : b)).discard();
  }
}

interface AssemblerEvents {
  grown(): void;
  closed(): void;
}

/**
 * Joins the chunks of sections, for at most one section of each kind at a time: a channel keeps the order within a
 * kind, but kinds may overtake each other.
 */
export class ChunkAssembler {
  #unfinished = new Map<FrameSectionKind, Unfinished>();
  readonly #events: AssemblerEvents;

  constructor(events: AssemblerEvents) {
    this.#events = events;
  }

  get bufferedBytes(): number {
    let sum = 0;
    for (const { chunks, received } of this.#unfinished.values()) if (chunks) sum += received;
    return sum;
  }

  /** Discards the unfinished sections. Their remaining chunks are ignored without error: the sender may be honest. */
  discard(): void {
    for (const unfinished of this.#unfinished.values()) unfinished.chunks = null;
  }

  close(): void {
    this.#unfinished.clear();
    this.#events.closed();
  }

  add(frame: Uint8Array): ChunkAssemblyResult {
    const kind = kinds[frame[1] ?? kinds.length];
    if (kind === undefined) return { type: 'malformed' };
    const unfinished = frame[2] === 1 ? this.#begin(kind, frame) : this.#next(kind, frame);
    if (unfinished === null) {
      // All further chunks of a broken section are malformed too, until the next section begins.
      this.#unfinished.delete(kind);
      return { type: 'malformed' };
    }
    const { size, received, chunks } = unfinished;
    if (received < size) {
      this.#events.grown();
      return { type: 'incomplete' };
    }
    this.#unfinished.delete(kind);
    if (chunks === null) return { type: 'incomplete' };
    return { type: 'section', section: { kind, bytes: join(size, chunks) } };
  }

  #begin(kind: FrameSectionKind, frame: Uint8Array): Unfinished | null {
    if (this.#unfinished.has(kind) || frame.byteLength <= firstChunkHeaderBytes) return null;
    const size = new DataView(frame.buffer, frame.byteOffset).getUint32(3, true);
    const bytes = frame.subarray(firstChunkHeaderBytes);
    if (size > meshLimits.sectionBytesMax || bytes.byteLength > size) return null;
    const unfinished = { size, chunks: [bytes], received: bytes.byteLength };
    this.#unfinished.set(kind, unfinished);
    return unfinished;
  }

  #next(kind: FrameSectionKind, frame: Uint8Array): Unfinished | null {
    const unfinished = this.#unfinished.get(kind);
    if (unfinished === undefined || frame[2] !== 0) return null;
    const bytes = frame.subarray(chunkHeaderBytes);
    const full = frame.byteLength === meshLimits.frameBytesMax;
    // Only the last chunk may be short: thousands of tiny ones would cost more than their content.
    const last = unfinished.received + bytes.byteLength === unfinished.size;
    if (!last && (!full || unfinished.received + bytes.byteLength > unfinished.size)) return null;
    unfinished.chunks?.push(bytes);
    unfinished.received += bytes.byteLength;
    return unfinished;
  }
}

function join(size: number, chunks: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(size);
  let at = 0;
  for (const chunk of chunks) {
    whole.set(chunk, at);
    at += chunk.byteLength;
  }
  return whole;
}
