/** The epoch that waits in a room config, and the orders that change it. */
import { bytesToHex } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { initialOpenDoor } from '#signaling/rules/signed-policy.ts';
import {
  type RoomConfig,
  roomConfigProblem,
  initialRoomConfig,
  type NextEpoch,
  signGenesis,
} from '#runtime/room/config/room-config.ts';
import {
  thresholdKeysFor,
  withEpochStarted,
  withNextEpoch,
  withoutRemovedSeats,
} from '#runtime/room/config/next-epoch.ts';
import { type Genesis, genesisSchema } from '#runtime/membership/genesis.ts';
import { type TestKeys, newTestKeys } from '../mesh/test-member.ts';
import { signInitialConfig } from './sign-initial-config.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';

const { randomBytes } = browserThreadPlatform;

const room = 'ABCDEF';
const ana = newTestKeys();
const ben = newTestKeys();
const cleo = newTestKeys();
const dan = newTestKeys();
const eva = newTestKeys();
const seatOf = ({ id, publicKey }: TestKeys) => ({
  id,
  publicKey: bytesToHex(publicKey),
  name: 'Ana',
});

function nextOf(seats: readonly TestKeys[], change: Partial<Genesis> = {}): NextEpoch {
  const roster = seats.map(seatOf);
  const draft: Genesis = {
    version: 1,
    room,
    epoch: 2,
    protocol: 'raft',
    protocolVersion: 1,
    profile: 'wifi',
    roster,
    ...thresholdKeysFor(change.protocol ?? 'raft', roster, randomBytes),
    founder: ana.id,
    members: [],
    carried: null,
    bug: null,
    switches: [],
    createdAt: 1,
    ...change,
  };
  return { draft, bots: [], toHall: [] };
}

const waiting = (next: NextEpoch): RoomConfig => withNextEpoch(initialRoomConfig(room), next);
const seatsIn = (next: NextEpoch | null) => next?.draft.roster.map(({ id }) => id);

test('an equal plan keeps the draft with its random keys, and another plan replaces it', () => {
  const dealt = () => nextOf([ana, ben, cleo, dan], { protocol: 'commoncoin' });
  const roomConfig = waiting(dealt());
  expect(withNextEpoch(roomConfig, dealt())).toEqual(roomConfig);
  expect(seatsIn(withNextEpoch(roomConfig, nextOf([ana])).next)).toEqual([ana.id]);
});

test('the order ends a freeze', () => {
  const frozen = { ...initialRoomConfig(room), frozen: 1, byHand: true };
  expect(withNextEpoch(frozen, nextOf([ana]))).toMatchObject({ frozen: null, byHand: false });
});

test('removed people and bots lose their seats, as long as the protocol has enough', () => {
  const raft = { ...nextOf([ana, ben, cleo, dan]), bots: [cleo.id, dan.id] };
  const bots = [{ id: dan.id, tab: ana.id, name: 'Bot 2' }];
  expect(seatsIn(withoutRemovedSeats(raft, [ben.id], bots, randomBytes))).toEqual([ana.id, dan.id]);
  const dealt = nextOf([ana, ben, cleo, dan, eva], { protocol: 'commoncoin' });
  const left = withoutRemovedSeats(dealt, [ben.id, cleo.id], [], randomBytes);
  expect(seatsIn(left)).toEqual([ana.id, cleo.id, dan.id, eva.id]);
  expect(v.is(genesisSchema, left.draft)).toBe(true);
});

test('voters go to the hall with the epoch that begins, unless it has a seat for them after all', async () => {
  const first = waiting({ ...nextOf([ana, cleo]), toHall: [ben.id] });
  const roomConfig = withNextEpoch(first, { ...nextOf([ana]), toHall: [cleo.id] });
  const door = { ...initialOpenDoor, hall: { members: [ben.id, cleo.id, dan.id] } };
  const signed = await signGenesis(nextOf([ana, cleo]).draft, ana);
  const after = withEpochStarted({ roomConfig, door }, signed, ana.id, []);
  expect(after.roomConfig).toMatchObject({ genesis: signed, next: null });
  expect(after.door.hall?.members).toEqual([cleo.id, dan.id]);
});

test('a draft that would not hold as a genesis is refused', async () => {
  const genesis = await signGenesis(nextOf([ana], { epoch: 1 }).draft, ana);
  const problemOf = async (next: NextEpoch) =>
    roomConfigProblem(await signInitialConfig(room, { genesis, next }, ana), {
      code: room,
      founder: ana.id,
      platform: browserThreadPlatform,
    });
  expect(await problemOf(nextOf([ana, ben]))).toBeNull();
  expect(await problemOf(nextOf([ana], { epoch: 1 }))).toContain('does not follow');
  expect(await problemOf(nextOf([ana], { room: 'AAAAAA' }))).toContain('does not follow');
  expect(await problemOf(nextOf([ana], { founder: ben.id }))).toContain('does not follow');
  expect(await problemOf(nextOf([{ ...ben, id: cleo.id }]))).toContain('roster whose ids');
});
