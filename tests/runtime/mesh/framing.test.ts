import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { encodeByeFrame, decodeByeReason } from '#runtime/mesh/control-frames.ts';
import {
  ChunkAssemblerPool,
  frameType,
  packSections,
  unpackSections,
  type Bytes,
} from '#runtime/mesh/framing.ts';
import { linkCloseReasons } from '#runtime/mesh/close-reasons.ts';
import { decodeHello } from '#runtime/mesh/hello.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { parseNegotiationStep } from '#runtime/mesh/signaling.ts';
import type { FrameSection, FrameSectionKind } from '#runtime/mesh/transport.ts';
import { patternBytes, sectionOfKind } from './test-member.ts';
import { nonEmpty } from '../../setup/present.ts';

const kinds: readonly FrameSectionKind[] = [
  'room',
  'consensus',
  'request',
  'reply',
  'trace',
  'carried',
  'relayed',
  'relayedTrace',
];

/** The sections that a receiver gets from frames; `bad` counts malformed ones. */
function receive(frames: readonly Uint8Array[]): { sections: FrameSection[]; bad: number } {
  const assembler = new ChunkAssemblerPool().create();
  const sections: FrameSection[] = [];
  let bad = 0;
  for (const frame of frames) {
    if (frame[0] === frameType.sections) {
      const found = unpackSections(frame);
      if (found === null) bad++;
      else sections.push(...found);
    } else {
      const assembly = assembler.add(frame);
      if (assembly.type === 'section') sections.push(assembly.section);
      if (assembly.type === 'malformed') bad++;
    }
  }
  return { sections, bad };
}

const plain = (sections: readonly FrameSection[]): unknown =>
  sections.map(({ kind, bytes }) => [kind, Buffer.from(bytes).toString('hex')]);

describe('frames', () => {
  test('packed sections are unpacked unchanged, and no frame is larger than 16 KiB', async () => {
    const anySection = fc.record({
      kind: fc.constantFrom(...kinds),
      bytes: fc
        .tuple(
          fc.oneof(fc.nat(300), fc.integer({ min: 16_370, max: 16_400 }), fc.nat(50_000)),
          fc.nat(255),
        )
        .map(([size, seed]) => patternBytes(size, seed)),
    });
    await fc.assert(
      fc.property(fc.array(anySection, { maxLength: 12 }), (sections) => {
        const frames = packSections(sections);
        expect(frames.filter(({ byteLength }) => byteLength > meshLimits.frameBytesMax)).toEqual(
          [],
        );
        const { sections: found, bad } = receive(frames);
        expect(bad).toBe(0);
        expect(plain(found)).toEqual(plain(sections));
      }),
      { numRuns: 40 },
    );
  });

  test('small sections share a frame, and are not copied when they arrive', () => {
    const frames = packSections(kinds.map((kind, i) => sectionOfKind(kind, patternBytes(50, i))));
    expect(frames).toHaveLength(1);
    const frame = frames[0] as Bytes;
    expect(
      nonEmpty(unpackSections(frame)).every(({ bytes }) => bytes.buffer === frame.buffer),
    ).toBe(true);
  });

  test('chunks are joined even if another kind overtakes them', () => {
    const large = packSections([sectionOfKind('consensus', patternBytes(50_000, 1))]);
    const urgent = packSections([sectionOfKind('room', patternBytes(40_000, 2))]);
    const [first, ...rest] = large as [Bytes, ...Bytes[]];
    const { sections, bad } = receive([first, ...urgent, ...rest]);
    expect(bad).toBe(0);
    expect(sections.map(({ kind, bytes }) => [kind, bytes.byteLength])).toEqual([
      ['room', 40_000],
      ['consensus', 50_000],
    ]);
  });

  test('no frame throws, and none yields more bytes than it has', async () => {
    const types = fc.constantFrom<number>(...Object.values(frameType), 0, 99);
    const anyFrame = fc
      .tuple(types, fc.uint8Array({ maxLength: 400 }))
      .map(([type, rest]) => new Uint8Array([type, ...rest]));
    await fc.assert(
      fc.property(fc.array(anyFrame, { maxLength: 10 }), (frames) => {
        const { sections } = receive(frames);
        const carried = frames.reduce((sum, { byteLength }) => sum + byteLength, 0);
        const made = sections.reduce((sum, { bytes }) => sum + bytes.byteLength, 0);
        expect(made).toBeLessThanOrEqual(carried);
        for (const frame of frames)
          [decodeHello(frame), decodeByeReason(frame)].forEach(() => undefined);
      }),
      { numRuns: 500 },
    );
  });

  test.each([
    ['an unknown kind', [[1, 9, 0, 0]]],
    ['a length past the end', [[1, 1, 5, 0, 1, 2]]],
    ['a header cut short', [[1, 1, 0]]],
    ['no section at all', [[1]]],
    ['a later chunk without a first', [[2, 1, 0, 1, 2, 3]]],
    ['an empty first chunk', [[2, 1, 1, 9, 0, 0, 0]]],
    ['more bytes than announced', [[2, 1, 1, 1, 0, 0, 0, 1, 2]]],
    ['a size nobody may send', [[2, 1, 1, 0, 0, 0, 255, 1]]],
    ['a chunk of an unknown kind', [[2, 9, 1, 9, 0, 0, 0, 1]]],
    ['an empty frame', [[]]],
    [
      'a first chunk inside another section',
      [
        [2, 1, 1, 9, 0, 0, 0, 1],
        [2, 1, 1, 9, 0, 0, 0, 1],
      ],
    ],
    [
      'a short chunk in the middle',
      [
        [2, 1, 1, 9, 0, 0, 0, 1],
        [2, 1, 0, 1],
      ],
    ],
  ])('%s is malformed and makes nothing', (_what, frames) => {
    const { sections, bad } = receive(frames.map((bytes) => new Uint8Array(bytes)));
    expect([sections.length, bad]).toEqual([0, 1]);
  });

  test('after a broken section the next one of its kind is whole again', () => {
    const [, , ...broken] = packSections([sectionOfKind('consensus', patternBytes(60_000, 1))]);
    const { sections, bad } = receive([
      ...broken,
      ...packSections([sectionOfKind('consensus', patternBytes(40_000, 2))]),
    ]);
    expect(bad).toBe(broken.length);
    expect(plain(sections)).toEqual(plain([sectionOfKind('consensus', patternBytes(40_000, 2))]));
  });
});

describe('the reason of a goodbye', () => {
  test('comes back as it was', () => {
    expect(linkCloseReasons.map((reason) => decodeByeReason(encodeByeFrame(reason)))).toEqual(
      linkCloseReasons,
    );
  });

  test('[T6] is never a text of the peer', () => {
    const [type = 0] = encodeByeFrame('it left the room');
    expect(decodeByeReason(Uint8Array.of(type, ...new TextEncoder().encode('RUDE')))).toBe(null);
    expect(decodeByeReason(Uint8Array.of(type, linkCloseReasons.length))).toBe(null);
  });
});

test('only steps of a negotiation are accepted from the signaling server', () => {
  const attempt = '0123456789abcdef';
  const take = (signal: unknown): unknown =>
    parseNegotiationStep(JSON.stringify({ attempt, signal }));
  expect(take({ type: 'offer', sdp: 'v=0' })).not.toBe(null);
  expect(take({ type: 'renegotiate', renegotiate: true })).toBe(null);
  expect(take({ type: 'transceiverRequest', transceiverRequest: { kind: 'video' } })).toBe(null);
  expect(take({ type: 'offer', sdp: 'x'.repeat(50_001) })).toBe(null);
  expect(
    take({ type: 'candidate', candidate: { candidate: '', sdpMLineIndex: 1e9, sdpMid: '' } }),
  ).toBe(null);
  expect(parseNegotiationStep('{"__proto__":{}}')).toBe(null);
  expect(parseNegotiationStep('[')).toBe(null);
});

test('[T5] unfinished sections of many peers are bounded in sum, and a smaller one still arrives', () => {
  const assemblers = new ChunkAssemblerPool();
  const framesOf = (size: number) => packSections([{ kind: 'room', bytes: new Uint8Array(size) }]);
  const honest = assemblers.create();
  const [first, last] = framesOf(20_000) as [Uint8Array, Uint8Array];
  honest.add(first);
  const endless = framesOf(meshLimits.sectionBytesMax).slice(0, -1);
  for (let peer = 0; peer < 20; peer++) {
    const assembler = assemblers.create();
    expect(nonEmpty(endless).every((frame) => assembler.add(frame).type === 'incomplete')).toBe(
      true,
    );
  }
  expect(assemblers.bufferedBytes).toBeLessThanOrEqual(meshLimits.unfinishedBytesMax);
  expect(honest.add(last).type).toBe('section');
});
