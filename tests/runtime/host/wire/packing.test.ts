/** Packed texts are restored, and a peer's bytes never cost more than the limit. */
import { deflateSync } from 'fflate';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { packText, unpackMessages } from '#runtime/host/wire/packing.ts';

const mebibyte = 1_048_576;
/** A packed message with the content `body` that announces `size` bytes. */
function announced(size: number, body: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(5 + body.byteLength);
  new DataView(bytes.buffer).setUint32(1, size, true);
  bytes.set(body, 5);
  return bytes;
}
/** The unpacked text. */
function unpackText(bytes: Uint8Array, bytesMax: number) {
  const unpacked = unpackMessages(bytes, bytesMax);
  return unpacked.ok ? { ok: true, text: new TextDecoder().decode(unpacked.plain) } : unpacked;
}
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

describe('a packed text', () => {
  test('is restored, whatever its content and length', async () => {
    const json = fc.json().map((text) => text.padEnd(1));
    const long = fc
      .tuple(fc.string({ unit: 'grapheme' }), fc.nat(4_000))
      .map(([text, times]) => JSON.stringify(text.repeat(times)));
    await fc.assert(
      fc.property(fc.oneof(json, long), (text) => {
        expect(unpackText(packText(text), 64 * mebibyte)).toEqual({ ok: true, text });
      }),
    );
  });

  test('is plain JSON if it is short, and much smaller if it is long and repetitive', () => {
    const short = JSON.stringify({ type: 'RequestVote', term: 3 });
    expect(new TextDecoder().decode(packText(short))).toBe(short);
    const entries = Array.from({ length: 64 }, (_, i) => ({
      term: 3,
      request: { client: 'c'.repeat(41), seq: i },
    }));
    const long = JSON.stringify(entries);
    expect(packText(long).byteLength).toBeLessThan(long.length / 5);
  });

  test('stays plain when deflating would make it longer', () => {
    const random = crypto.getRandomValues(new Uint8Array(4_000));
    const text = JSON.stringify(String.fromCharCode(...random.map((byte) => 35 + (byte % 57))));
    expect(packText(text).byteLength).toBeLessThanOrEqual(text.length);
    expect(unpackText(packText(text), mebibyte)).toEqual({ ok: true, text });
  });

  test('stays plain when it is long even if deflated, so that receivers never inflate much', () => {
    const text = JSON.stringify(Array.from({ length: 40_000 }, (_, i) => (i * 7_919) % 104_729));
    const packed = packText(text);
    expect(packed.byteLength).toBe(text.length);
    expect(unpackText(packed, mebibyte)).toEqual({ ok: true, text });
  });

  test('of the maximum size passes, one byte more does not', () => {
    const text = 'x'.repeat(5_000);
    expect(unpackText(packText(text), 5_000)).toEqual({ ok: true, text });
    expect(unpackText(packText(text), 4_999)).toEqual({ ok: false, error: 'too large' });
  });
});

describe('foreign bytes', () => {
  test('that announce too much are not inflated', () => {
    const honest = deflateSync(new Uint8Array(2 * mebibyte).fill(0x20));
    expect(unpackText(announced(2 * mebibyte, honest), mebibyte)).toEqual({
      ok: false,
      error: 'too large',
    });
    expect(unpackText(announced(2 ** 32 - 1, honest), mebibyte)).toMatchObject({ ok: false });
  });

  test('that hold more than they announce are refused', () => {
    const bomb = deflateSync(new Uint8Array(8 * mebibyte).fill(0x20), { level: 9 });
    expect(unpackText(announced(10, bomb), mebibyte)).toEqual({ ok: false, error: 'damaged' });
  });

  const long = deflateSync(utf8('x'.repeat(4_000)));
  test.each([
    ['no header', new Uint8Array([0])],
    ['half a header', new Uint8Array([0, 1, 0])],
    ['no stream', announced(10, new Uint8Array())],
    ['an incomplete stream', announced(4_000, long.slice(0, 6))],
    ['less than announced', announced(4_001, long)],
    ['a block type that does not exist', announced(10, new Uint8Array([7, 7, 7]))],
    ['several blocks', announced(4_000, new Uint8Array([0, 0, 0, 255, 255, ...long]))],
    ['too long a stream', announced(10, new Uint8Array(32_769))],
  ])('with %s are damaged', (_, bytes) => {
    expect(unpackText(bytes, mebibyte)).toEqual({ ok: false, error: 'damaged' });
  });

  test('never throw', async () => {
    await fc.assert(
      fc.property(fc.nat(20_000), fc.uint8Array({ maxLength: 3_000 }), (size, bytes) => {
        const { ok } = unpackText(announced(size, bytes), 10_000);
        expect([true, false]).toContain(ok);
      }),
    );
  });
});
