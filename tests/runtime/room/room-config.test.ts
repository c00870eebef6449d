import { bytesToHex } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { describe, expect, test, vi } from 'vitest';
import {
  roomConfigProblem,
  signGenesis,
  signRoomConfig,
} from '#runtime/room/config/room-config.ts';
import {
  clusterIdOf,
  genesisDigest,
  genesisSchema,
  rosterProblem,
  epochSettingOf,
  protocolVersionProblem,
  type Genesis,
} from '#runtime/membership/genesis.ts';
import { createIdentitySigner } from '#runtime/room/seats/identity.ts';
import { signInitialConfig } from './sign-initial-config.ts';
import { weakMembers } from './weak-keys.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { createIdentity } from '../../setup/identities.ts';

const ana = createIdentity(browserThreadPlatform);
const ben = createIdentity(browserThreadPlatform);
const room = 'K7PQ2X';
const named = { platform: browserThreadPlatform, code: room, founder: ana.id };
const seat = (
  { id, publicKey }: Pick<typeof ana, 'id' | 'publicKey'>,
  name: string,
): Genesis['roster'][number] => ({
  id,
  publicKey: bytesToHex(publicKey),
  name,
});
const genesis: Genesis = {
  version: 1,
  room,
  epoch: 1,
  protocol: 'raft',
  protocolVersion: 1,
  bug: null,
  switches: [],
  profile: 'fast',
  roster: [seat(ana, 'Ana'), seat(ben, 'Ben')],
  founder: ana.id,
  members: [],
  carried: null,
  createdAt: 1,
};

async function signed(change: Partial<Genesis> = {}, by = ana) {
  const signer = await createIdentitySigner(browserThreadPlatform, by);
  const founding = await signGenesis({ ...genesis, ...change }, signer);
  return signInitialConfig(room, { genesis: founding }, signer);
}

test('a page runs an epoch of an older version of its protocol, and refuses a newer one', () => {
  const { version } = protocolNamed('raft');
  const problem = (protocolVersion: number) =>
    protocolVersionProblem({ ...genesis, protocolVersion });
  expect(problem(version)).toBeNull();
  expect(problem(version - 1)).toBeNull();
  expect(problem(version + 1)).toMatch(/^This cluster runs a newer Raft/);
});

describe('a room config', () => {
  test('of the facilitator is valid', async () => {
    expect(await roomConfigProblem(await signed(), named)).toBeNull();
  });

  test('of another room is not', async () => {
    expect(await roomConfigProblem(await signed(), { ...named, code: 'AAAAAA' })).toContain(
      'another room',
    );
  });

  test('that was changed after it was signed is not', async () => {
    const honest = await signed();
    const forged = { ...honest, roomConfig: { ...honest.roomConfig, frozen: 7 } };
    expect(await roomConfigProblem(forged, named)).toContain('did not write');
  });

  test('needs only one signature check under a known delegation, but a changed one is verified', async () => {
    const verify = vi.fn(browserThreadPlatform.crypto.verify);
    const counted = { ...named, platform: { crypto: { ...browserThreadPlatform.crypto, verify } } };
    const signer = await createIdentitySigner(browserThreadPlatform, ana);
    const known = await signInitialConfig(room, {}, signer);
    const { delegation, door } = known.policy;
    const next = await signRoomConfig(known.roomConfig, { delegation, door, number: 1 }, signer);
    expect(await roomConfigProblem(next, counted, known)).toBeNull();
    expect(verify).toHaveBeenCalledOnce();
    const forged = await signRoomConfig(
      known.roomConfig,
      { delegation: { ...delegation, deputies: [ben.id] }, door, number: 1 },
      await createIdentitySigner(browserThreadPlatform, ben),
    );
    expect(await roomConfigProblem(forged, named, known)).toContain('false signature');
  });

  test('whose genesis has a false signature is not', async () => {
    const founding = await signGenesis(
      genesis,
      await createIdentitySigner(browserThreadPlatform, ben),
    );
    const claimed = { ...founding, publicKey: bytesToHex(ana.publicKey) };
    const mixed = await signInitialConfig(
      room,
      { genesis: claimed },
      await createIdentitySigner(browserThreadPlatform, ana),
    );
    expect(await roomConfigProblem(mixed, named)).toContain('genesis with a false signature');
  });

  test("whose roster gives somebody's seat to another key is not", async () => {
    const stolen = { ...seat(ana, 'Ana'), publicKey: bytesToHex(ben.publicKey) };
    expect(await roomConfigProblem(await signed({ roster: [stolen] }), named)).toContain(
      'roster whose ids',
    );
    const known = await signed();
    expect(await roomConfigProblem(await signed({ roster: [stolen] }), named, known)).toContain(
      'roster whose ids',
    );
  });
});

describe.each(weakMembers)('a room config is refused with a key $kind', (weak) => {
  test('as its founder', async () => {
    const config = await signInitialConfig(room, {}, weak);
    expect(await roomConfigProblem(config, { ...named, founder: weak.id })).toContain(
      'false signature',
    );
  });

  test('as the signer of its genesis', async () => {
    const signer = await createIdentitySigner(browserThreadPlatform, ana);
    const config = await signInitialConfig(
      room,
      { genesis: await signGenesis(genesis, weak) },
      signer,
    );
    expect(await roomConfigProblem(config, named)).toContain('genesis with a false signature');
  });

  test('in its roster, also beside seats that are known', async () => {
    const config = await signed({ roster: [...genesis.roster, seat(weak, 'Eva')] });
    const known = await signed();
    expect(await roomConfigProblem(config, named)).toContain('roster whose ids');
    expect(await roomConfigProblem(config, named, known)).toContain('roster whose ids');
  });
});

describe('a genesis', () => {
  test('names its cluster by its whole content', () => {
    expect(clusterIdOf(genesis)).toBe(genesisDigest(genesis).slice(0, 16));
    const others: Partial<Genesis>[] = [
      { epoch: 2 },
      { profile: 'wifi' },
      { profile: { tripMs: 45 } },
      { roster: [...genesis.roster].reverse() },
      { carried: { cluster: '0'.repeat(64), index: 3, state: '1'.repeat(64) } },
      { createdAt: 2 },
    ];
    const digests = others.map((change) => genesisDigest({ ...genesis, ...change }));
    expect(new Set([...digests, genesisDigest(genesis)]).size).toBe(others.length + 1);
  });

  test('may take its timing profile from a round trip, within bounds', () => {
    const measured = { ...genesis, profile: { tripMs: 130 } };
    expect(v.is(genesisSchema, measured)).toBe(true);
    expect(epochSettingOf(measured).timing).toMatchObject({ electionTicksMin: 1_500 });
    for (const tripMs of [0, -1, 1.5, 5_001, 2 ** 52]) {
      expect(v.is(genesisSchema, { ...genesis, profile: { tripMs } })).toBe(false);
    }
  });

  test('with switches that exclude each other is invalid', () => {
    const both = { ...genesis, protocol: 'hotstuff', switches: ['reputation', 'steady-leaders'] };
    expect(v.is(genesisSchema, { ...both, switches: ['reputation'] })).toBe(true);
    expect(v.is(genesisSchema, both)).toBe(false);
    expect(v.is(genesisSchema, { ...both, protocol: 'pbft' })).toBe(true);
  });

  test('needs as many seats as its protocol takes', () => {
    expect(rosterProblem('raft', 5)).toBeNull();
    expect(rosterProblem('raft', 0)).toContain('at least one replica');
    expect(rosterProblem('raft', 32)).toContain('at most 31');
  });
});
