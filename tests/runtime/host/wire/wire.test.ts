import * as fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { signedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { raft } from '#protocols/raft/protocol.ts';
import {
  decodeJson,
  decodeReplies,
  decodeRequests,
  encodeJson,
  parseJsonBytes,
  requestEnvelopeSchema,
} from '#runtime/host/wire/wire.ts';

const id = (n: number): ReplicaId => n.toString(16).padStart(32, '0') as ReplicaId;
const cluster = '0123456789abcdef';
const unsigned = requestEnvelopeSchema(raft.clientMessage);
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const anything = v.unknown();

describe('JSON', () => {
  test('is decoded as it was sent', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        const plain = JSON.parse(JSON.stringify(value)) as unknown;
        expect(decodeJson(anything, encodeJson(value), 100_000)).toEqual({
          ok: true,
          value: plain,
        });
      }),
    );
  });

  test('above the size limit is refused before it is parsed', () => {
    const long = bytes(`"${'x'.repeat(10_000)}"`);
    expect(decodeJson(anything, long, 10_000)).toEqual({ ok: false, error: 'too large' });
  });

  test('nested a hundred thousand deep is refused', () => {
    const deep = '['.repeat(100_000) + ']'.repeat(100_000);
    expect(decodeJson(v.string(), bytes(deep), 1_000_000)).toMatchObject({ ok: false });
  });

  test('that is not UTF-8 is refused', () => {
    const broken = Uint8Array.of(0x22, 0xff, 0xfe, 0x22);
    expect(decodeJson(v.string(), broken, 100)).toMatchObject({ ok: false });
  });

  test('never throws, whatever the bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (noise) => {
        const { ok } = decodeJson(v.never(), noise, 10_000);
        const requests = decodeRequests(unsigned, noise, { from: id(1), cluster });
        expect([ok, requests.ok, decodeReplies(noise).ok]).toEqual([false, false, false]);
      }),
    );
  });
});

describe('requests', () => {
  const request = { client: `${id(1)}/0000abcd`, seq: 1, ackedBelow: 1 };
  const command = { op: 'put', key: 'k', value: 'x' };
  const encoded = encodeJson({ cluster, requests: [{ ...request, command }] });

  test('[K9] a member may only send requests of its own clients', () => {
    expect(decodeRequests(unsigned, encoded, { from: id(1), cluster }).ok).toBe(true);
    expect(decodeRequests(unsigned, encoded, { from: id(2), cluster })).toEqual({
      ok: false,
      error: "a request in another member's name",
    });
  });

  test('carry a proof only in a protocol with signatures', () => {
    const signed = requestEnvelopeSchema(signedRequestSchema);
    const proof = { key: 'ab'.repeat(32), signature: 'cd'.repeat(64) };
    const proved = encodeJson({ cluster, requests: [{ ...request, command, proof }] });
    expect(decodeRequests(signed, proved, { from: id(1), cluster }).ok).toBe(true);
    expect(decodeRequests(signed, encoded, { from: id(1), cluster }).ok).toBe(false);
    expect(decodeRequests(unsigned, proved, { from: id(1), cluster }).ok).toBe(false);
  });

  test('a lone surrogate is refused, because two commands would have the same digest', () => {
    const text = JSON.stringify({ cluster, requests: [{ ...request, command }] });
    const lone = text.replace('"value":"x"', String.raw`"value":"\ud800"`);
    expect(decodeRequests(unsigned, bytes(lone), { from: id(1), cluster }).ok).toBe(false);
  });
});

test('[T3] JSON that is cheap to send and dear to read is refused before it is parsed', () => {
  const refused = { ok: false, error: 'too deep or too dense' };
  expect(parseJsonBytes(bytes(`[${'{},'.repeat(300_000)}0]`))).toEqual(refused);
  expect(parseJsonBytes(bytes(`${'['.repeat(40)}${']'.repeat(40)}`))).toEqual(refused);
  const store = Array.from({ length: 50_000 }, () => ['a', '']);
  for (const honest of [store, [`\\"${'['.repeat(5_000)}`]]) {
    expect(parseJsonBytes(bytes(JSON.stringify(honest))).ok).toBe(true);
  }
});

test('[T5] a request of another epoch is no error, whatever its protocol', () => {
  const late = encodeJson({ cluster: 'f'.repeat(16), requests: ['of another form'] });
  expect(decodeRequests(unsigned, late, { from: id(1), cluster })).toEqual({
    ok: true,
    value: null,
  });
});
