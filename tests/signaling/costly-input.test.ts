/** Input that is small for the budgets, and would be large for the processor or the memory. */
import type { Duplex } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { parseServerMessage } from '#runtime/room/entry/signaling-events.ts';
import { policyLimits } from '#signaling/rules/signed-policy.ts';
import { parseMessageToServer } from '#signaling/rules/parse-inbound.ts';
import { signalingLimits } from '#signaling/rules/messages.ts';
import { nodePlatform } from '#signaling/platform.ts';
import { repeatFrame } from './flooder.ts';
import { testIdentity, signedPolicyOf, keylessMember } from './test-identity.ts';
import { joinedRoomCode, openLiveServer, TestTab, type LiveServer } from './live-server.ts';

const ana = testIdentity('Ana');

let server: LiveServer;
let tab: TestTab;
/** The tab's TCP connection. */
let wire: Duplex;

beforeEach(async () => {
  // A fast clock, so that nobody waits for a budget.
  server = await openLiveServer({
    platform: { ...nodePlatform, now: () => 100 * performance.now() },
    silenceMs: Infinity,
  });
  tab = await TestTab.connect(server.url);
  wire = (tab.socket as unknown as { _socket: Duplex })._socket;
  joinedRoomCode(await tab.create(ana));
});
afterEach(async () => {
  vi.restoreAllMocks();
  tab.socket.terminate();
  await server.close();
});

test('[T8] thousands of tiny values are not parsed: by no server, and by no tab', async () => {
  const parse = vi.spyOn(JSON, 'parse');
  const members = Array.from({ length: 5_000 }, () => ({}));
  const text = JSON.stringify({ type: 'linked', before: '\\"\\', members });
  tab.send(text);
  expect(await tab.next()).toEqual({ type: 'error', error: 'bad-message' });
  expect(parseServerMessage(text)).toBeNull();
  expect(parse.mock.calls.some(([parsed]) => parsed === text)).toBe(false);
});

test('[T8] the longest honest messages are parsed', () => {
  const people = (length: number) =>
    Array.from({ length }, () => ({ member: keylessMember('[,{"') }));
  const policy = signedPolicyOf('234567', ana, {
    admitted: people(policyLimits.admittedMax),
    removed: people(policyLimits.removedMax),
    admittedGuests: people(policyLimits.admittedGuestsMax),
    hall: people(policyLimits.hallMembersMax),
    deputies: people(policyLimits.deputiesMax),
  });
  const room = { code: '234567', founder: ana.member.id };
  const entry = { member: ana.member, proof: '0'.repeat(128), version: '1'.repeat(64) };
  const resume = { type: 'resume', ...room, policy, ...entry };
  const signal = { type: 'signal', to: room.founder, data: '",'.repeat(20_000) };
  for (const one of [resume, signal])
    expect(parseMessageToServer(JSON.stringify(one))).toEqual(one);
  expect(JSON.stringify(resume).length).toBeLessThan(signalingLimits.messageBytesMax);
  const came = people(signalingLimits.presenceBatchMax).map(({ member: { id, name } }) => ({
    id,
    name,
    wiped: false,
  }));
  const waiting = { type: 'waiting', came, left: came.map(({ id }) => id) };
  expect(parseServerMessage(JSON.stringify(waiting))).toEqual(waiting);
});

test('[T8] a frame that waits keeps no other bytes in memory', async () => {
  const frame = Buffer.concat([Buffer.from(ana.member.id, 'hex'), Buffer.of(0)]);
  const send = vi.spyOn(WebSocket.prototype, 'send');
  wire.write(repeatFrame(Buffer.concat([Buffer.of(0x82, 0x80 | 17, 0, 0, 0, 0), frame]), 10));
  await tab.relayed(10);
  const retained = send.mock.calls.map(([data]) => (data as Buffer).buffer.byteLength);
  expect(new Set(retained)).toEqual(new Set([frame.length]));
});

test('[T8] a frame that comes byte by byte closes its socket', async () => {
  wire.write(Buffer.of(0x82, 0x80 | 126, 0xff, 0xff, 0, 0, 0, 0));
  for (let i = 0; i < 60_000 && tab.closeCode === null && wire.writable; i += 1) {
    wire.write(Buffer.of(0));
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect(await tab.ended()).toBe(1008);
});
