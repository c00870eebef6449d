/** Messages that our tabs never send are refused, counted, and never sent back. */
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { connectedClientLimits } from '#signaling/limits/connected-client.ts';
import { parseMessageToServer } from '#signaling/rules/parse-inbound.ts';
import { socketCloseCodes, signalingErrors, signalingLimits } from '#signaling/rules/messages.ts';
import { testIdentity } from './test-identity.ts';
import { openLiveServer, TestTab, type LiveServer } from './live-server.ts';
import { nonEmpty } from '../setup/present.ts';

const { member } = testIdentity('Ana');
const proof = '00'.repeat(64);
const linked = { type: 'linked', members: [], guests: '' };
const create = { type: 'create', member, proof, version: '1' };

describe('parsing', () => {
  test('accepts what the schema allows, and normalizes the name', () => {
    expect(parseMessageToServer(JSON.stringify(linked))).toEqual(linked);
    const wide = { ...create, member: { ...member, name: '  A\u202ena ' } };
    expect(parseMessageToServer(JSON.stringify(wide))).toEqual(create);
  });

  const strange: Record<string, string> = {
    'no JSON': '{',
    nothing: '',
    'a number': '1',
    null: 'null',
    'an array': JSON.stringify([linked]),
    'an unknown type': '{"type":"constructor"}',
    'an entry without a version': JSON.stringify({ ...create, version: undefined }),
    'a key too many': JSON.stringify({ ...linked, more: 1 }),
    'a prototype key': '{"type":"leave","__proto__":{"x":1}}',
    'a constructor key': '{"type":"leave","constructor":1}',
    'a prototype key further in': JSON.stringify(create).replace('"id"', '"__proto__":1,"id"'),
    'depth without end': '['.repeat(30_000) + ']'.repeat(30_000),
    'depth in a field': `{"type":"linked","guests":"","members":${'['.repeat(9_999)}${']'.repeat(9_999)}}`,
    'a signal that is too long': JSON.stringify({
      type: 'signal',
      to: member.id,
      data: 'x'.repeat(signalingLimits.signalCharactersMax + 1),
    }),
    'a lock without a signature': '{"type":"lock","locked":true}',
    'an id that is a number': '{"type":"linked","guests":"","members":[9007199254740993]}',
    'a name of control characters': JSON.stringify({
      ...create,
      member: { ...member, name: '\u202e\u0007' },
    }),
    'a lone surrogate in a name': JSON.stringify({
      ...create,
      member: { ...member, name: '\ud800' },
    }),
    'an endless name': JSON.stringify({ ...create, member: { ...member, name: 'a'.repeat(25) } }),
    'a code of letters that codes do not have': JSON.stringify({
      ...create,
      type: 'join',
      code: '0OIL1U',
    }),
  };
  test.each(Object.entries(strange))('refuses %s', (_name, text) => {
    expect(parseMessageToServer(text)).toBeNull();
  });

  test('never throws, whatever the text', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.json()), (text) => {
        expect(() => parseMessageToServer(text)).not.toThrow();
      }),
      { numRuns: 500 },
    );
  });

  test('a message with one field changed is refused or still a message, and never throws', async () => {
    const fields = fc.constantFrom('type', 'member', 'proof', 'code', '__proto__', 'toString');
    await fc.assert(
      fc.property(fields, fc.jsonValue(), (field, value) => {
        const text = JSON.stringify(create).slice(0, -1);
        const result = parseMessageToServer(
          `${text},${JSON.stringify(field)}:${JSON.stringify(value)}}`,
        );
        expect([null, create]).toContainEqual(result);
      }),
      { numRuns: 300 },
    );
  });
});

describe('on the socket', () => {
  let server: LiveServer;
  let tab: TestTab;
  beforeAll(async () => {
    server = await openLiveServer();
    tab = await TestTab.connect(server.url);
  });
  afterAll(() => server.close());

  const badMessage = { type: 'error', error: 'bad-message' };

  test('every malformed message gets the same answer, and the last one ends the connection', async () => {
    const other = await TestTab.connect(server.url);
    for (let i = 0; i < connectedClientLimits.badMessagesMax; i += 1) {
      other.send('<img src=x onerror=alert(1)>');
      expect(await other.next()).toEqual(badMessage);
    }
    expect(await other.ended()).toBe(socketCloseCodes.misbehaved);
    expect(signalingErrors['bad-message']).toMatch(/^The server did not understand/);
  });

  test('a binary message is malformed without a room, without a receiver, or if it is too long', async () => {
    const other = await TestTab.connect(server.url);
    for (const bytes of [0, 16, 100, signalingLimits.relayBytesMax + 1]) {
      other.socket.send(Buffer.alloc(bytes));
      expect(await other.next()).toEqual(badMessage);
    }
  });

  test('an oversized message ends its connection before it is read', async () => {
    const other = await TestTab.connect(server.url);
    other.send('x'.repeat(signalingLimits.messageBytesMax + 1));
    expect(await other.ended()).toBe(1009);
  });

  test('a message of the largest size is read', async () => {
    const data = 'x'.repeat(signalingLimits.signalCharactersMax);
    tab.send({ type: 'signal', to: member.id, data });
    expect(await tab.next()).toEqual({ type: 'error', error: 'not-there', about: member.id });
  });

  test('nothing that was sent comes back, and others are still served', async () => {
    const texts = await fc.sample(fc.oneof(fc.string({ minLength: 8 }), fc.json()), 300);
    const perTab = connectedClientLimits.badMessagesMax - 1;
    for (let from = 0; from < texts.length; from += perTab) {
      const fuzzer = await TestTab.connect(server.url);
      for (const text of nonEmpty(texts.slice(from, from + perTab))) {
        fuzzer.send(text);
        expect(await fuzzer.next()).toEqual(badMessage);
      }
      fuzzer.socket.terminate();
    }
    await tab.settle();
  });
});
