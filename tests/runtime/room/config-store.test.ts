/** Who can give orders in a room, as the config stores of honest tabs judge it. */
import { beforeEach, describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  type RoomConfig,
  signRoomConfig,
  type SignedRoomConfig,
  textSignerOf,
} from '#runtime/room/config/room-config.ts';
import {
  type RoomConfigUpdate,
  RoomConfigStore,
  type RoomConfigStoreOptions,
  configRetryWindowMs,
} from '#runtime/room/config/config-store.ts';
import {
  admissionOf,
  policyLimits,
  type SignedPolicy,
  initialOpenDoor,
  signDelegation,
} from '#signaling/rules/signed-policy.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { type TestKeys, newTestKeys } from '../mesh/test-member.ts';
import { signInitialConfig } from './sign-initial-config.ts';

const code = 'ABCDEF';
const ana = newTestKeys();
const ben = newTestKeys();
const cleo = newTestKeys();
const eve = newTestKeys();
let clock: ManualClock;
/** Ana is the founder, Ben a deputy, Cleo an honest guest. Eve signs by hand. */
let founder: RoomConfigStore;
let deputy: RoomConfigStore;
let guest: RoomConfigStore;

interface Hooks {
  readonly put?: () => unknown;
  readonly adopted?: (update: RoomConfigUpdate) => void;
}

function configStoreOf(keys: TestKeys, { put, adopted }: Hooks = {}): RoomConfigStore {
  const seat = { id: keys.id, signer: keys, put: put ?? (() => undefined) };
  return new RoomConfigStore({
    platform: browserThreadPlatform,
    seat: seat as unknown as RoomConfigStoreOptions['seat'],
    code,
    founder: ana.id,
    clock,
    activities: [],
    onNewest: () => undefined,
    adopted: adopted ?? (() => undefined),
  });
}

const newestOf = (configStore: RoomConfigStore): SignedRoomConfig =>
  configStore.newest as SignedRoomConfig;

/** Passes room configs on until all three follow the same one. */
async function spread(): Promise<void> {
  const all = [founder, deputy, guest];
  do {
    for (const from of all) {
      for (const to of all) if (from.newest) expect(await to.offer(from.newest)).toBeNull();
    }
    // An order without a change waits for the earlier ones, and writes nothing.
    for (const configStore of all) await configStore.update(() => ({}));
  } while (all.some((configStore) => configStore.newest !== founder.newest));
}

/** The room's next room config, with whatever `keys` put into it. */
function signedBy(
  keys: TestKeys,
  terms: Partial<Pick<SignedPolicy, 'delegation' | 'number' | 'door'>> = {},
  change: Partial<RoomConfig> = { frozen: 666 },
): Promise<SignedRoomConfig> {
  const { roomConfig, policy } = newestOf(guest);
  const { delegation, number, door } = policy;
  const next = { delegation, number: number + 1, door, ...terms };
  return signRoomConfig({ ...roomConfig, ...change }, next, keys);
}

async function expectRefused(signed: SignedRoomConfig, why: string): Promise<void> {
  const before = guest.newest;
  expect(await guest.offer(signed)).toContain(why);
  expect(guest.newest).toBe(before);
}

beforeEach(async () => {
  clock = new ManualClock();
  founder = configStoreOf(ana);
  deputy = configStoreOf(ben);
  guest = configStoreOf(cleo);
  await founder.delegate(() => [ben.id]);
  await spread();
});

describe('a guest', () => {
  test('[T1] gives no order and makes no deputy with its own config store', async () => {
    const before = guest.newest;
    await guest.update(() => ({ frozen: 1 }));
    await guest.updateDoor((door) => ({ ...door, removed: [ana.id] }));
    await guest.delegate(() => [cleo.id]);
    expect(guest.newest).toBe(before);
  });

  test("[T1] cannot sign an order under the founder's delegation", async () => {
    await expectRefused(await signedBy(eve), 'no facilitator');
  });

  test('[T1] cannot add itself to the delegation', async () => {
    const delegation = { ...newestOf(guest).policy.delegation, deputies: [eve.id] };
    await expectRefused(await signedBy(eve, { delegation }), 'false signature');
  });

  test('[T2] cannot pass as the founder, also to a tab that knows no room config yet', async () => {
    guest = configStoreOf(cleo);
    await expectRefused(await signInitialConfig(code, {}, eve), 'another founder');
  });

  test('[T2] cannot use a delegation that the founder gave it in another room', async () => {
    const terms = { room: 'GHJKMN', edition: 9, deputies: [eve.id] };
    const delegation = await signDelegation(terms, textSignerOf(ana));
    await expectRefused(await signedBy(eve, { delegation }), 'another room');
  });

  test('[T2] cannot change the door, the number or the room config of a real order', async () => {
    const { roomConfig, policy } = await signedBy(ana);
    const door = { ...initialOpenDoor, removed: [cleo.id] };
    await expectRefused({ roomConfig, policy: { ...policy, door } }, 'false signature');
    await expectRefused({ roomConfig, policy: { ...policy, number: 99 } }, 'false signature');
    await expectRefused({ roomConfig: { ...roomConfig, lies: false }, policy }, 'did not write');
  });

  test('[T2] cannot bring back an old order', async () => {
    await founder.updateDoor((door) => ({ ...door, removed: [cleo.id] }));
    const old = newestOf(founder);
    expect(await guest.isCurrentPolicy(old.policy)).toBe(true);
    await founder.updateDoor(() => initialOpenDoor);
    await spread();
    await guest.offer(old);
    expect(guest.newest).toBe(founder.newest);
    expect(await guest.isCurrentPolicy(old.policy)).toBe(false);
    expect(await guest.isCurrentPolicy((await signedBy(eve)).policy)).toBe(false);
  });
});

describe('a latecomer', () => {
  test('[T1] follows no withdrawn deputy, though that one is the first to reach it', async () => {
    const ofDeputy = await signedBy(ben, { door: { ...initialOpenDoor, removed: [eve.id] } });
    await founder.delegate(() => []);
    const late = configStoreOf(eve);
    await late.acceptDelegation(newestOf(founder).policy.delegation);
    expect(await late.offer(ofDeputy)).toBeNull();
    expect(late.newest).toBeNull();
    await late.offer(newestOf(founder));
    expect(late.newest).toBe(founder.newest);
  });

  test('[T2] believes no withdrawal that the founder did not sign', async () => {
    const ofDeputy = await signedBy(ben);
    const late = configStoreOf(eve);
    const terms = { room: code, edition: 9, deputies: [] };
    await late.acceptDelegation({ ...ofDeputy.policy.delegation, ...terms });
    await late.acceptDelegation(await signDelegation(terms, textSignerOf(eve)));
    await late.acceptDelegation(
      await signDelegation({ ...terms, room: 'GHJKMN' }, textSignerOf(ana)),
    );
    await late.offer(ofDeputy);
    expect(late.newest).toBe(ofDeputy);
  });
});

describe('a deputy', () => {
  test('[T1] leads at once', async () => {
    await deputy.update(() => ({ frozen: 1 }));
    await deputy.updateDoor((door) => ({ ...door, removed: [eve.id] }));
    await spread();
    expect(guest.newest).toMatchObject({
      roomConfig: { frozen: 1 },
      policy: { door: { removed: [eve.id] } },
    });
  });

  test('[T1] cannot delegate', async () => {
    await deputy.delegate(() => [ben.id, eve.id]);
    expect(deputy.facilitators).toEqual([ana.id, ben.id]);
    const terms = { room: code, edition: 9, deputies: [ben.id, eve.id] };
    const delegation = await signDelegation(terms, textSignerOf(ben));
    await expectRefused(await signedBy(ben, { delegation }), 'another founder');
  });

  test('[T1] cannot remove the founder, lock it out or call it a bot', async () => {
    const door = { ...initialOpenDoor, removed: [ana.id] };
    await expectRefused(await signedBy(ben, { door }), 'removal of a facilitator');
    const bots = [{ id: ana.id, tab: ben.id, name: 'Bot 1' }];
    await expectRefused(await signedBy(ben, {}, { bots }), 'a facilitator a bot');
    await deputy.updateDoor(() => ({ ...initialOpenDoor, entry: 'locked', removed: [ana.id] }));
    await spread();
    expect(admissionOf(newestOf(guest).policy, ana.id)).toBe('admitted');
  });

  test('[T1] cannot block the founder by using up numbers', async () => {
    const changes = [{ by: ana.id, count: Number.MAX_SAFE_INTEGER }];
    await guest.offer(await signedBy(ben, { number: policyLimits.numberMax }, { changes }));
    await spread();
    await founder.update(() => ({ frozen: 1 }));
    await spread();
    expect(guest.newest?.roomConfig.frozen).toBe(1);
  });

  test('[T1] is withdrawn, whatever the number of its order, and stays in a locked room', async () => {
    await founder.updateDoor((door) => ({ ...door, entry: 'locked' }));
    const late = await signedBy(ben, { number: policyLimits.numberMax });
    await guest.offer(late);
    await founder.delegate(() => []);
    await spread();
    await guest.offer(late);
    await deputy.update(() => ({ frozen: 1 }));
    await spread();
    expect(guest.facilitators).toEqual([ana.id]);
    expect(guest.newest?.roomConfig.frozen).toBeNull();
    expect(admissionOf(newestOf(guest).policy, ben.id)).toBe('admitted');
    await expectRefused(await signedBy(ben), 'no facilitator');
  });

  test('is not made if the list is full', async () => {
    const many = Array.from({ length: policyLimits.deputiesMax }, () => newTestKeys().id);
    await founder.delegate((deputies): MemberId[] => [...deputies, ...many]);
    expect(founder.facilitators).toEqual([ana.id, ben.id]);
  });
});

describe('when two facilitators order at once', () => {
  test('[T1] the founder wins the tie, and the change of the deputy is made again', async () => {
    await founder.update(() => ({ frozen: 1 }));
    await deputy.updateDoor((door) => ({ ...door, removed: [eve.id] }));
    for (const from of [deputy, founder, deputy]) await guest.offer(newestOf(from));
    expect(guest.newest).toBe(founder.newest);
    await spread();
    expect(guest.newest).toMatchObject({
      roomConfig: { frozen: 1 },
      policy: { door: { removed: [eve.id] } },
    });
  });

  test('each change is made exactly once', async () => {
    const heal = ({ heals }: RoomConfig) => ({ heals: heals + 1 });
    for (const configStore of [founder, founder, deputy, deputy, deputy])
      await configStore.update(heal);
    await spread();
    expect(guest.newest?.roomConfig.heals).toBe(5);
  });

  test('a change that was lost long ago is not made again', async () => {
    await deputy.update(() => ({ frozen: 1 }));
    clock.advance(configRetryWindowMs + 1);
    await founder.update(() => ({ lies: false }));
    await spread();
    expect(guest.newest?.roomConfig).toMatchObject({ frozen: null, lies: false });
  });
});

test('an order is not lost if the next one arrives while the disk still writes it', async () => {
  const order = async (change: Partial<RoomConfig>): Promise<unknown> => {
    await founder.update(() => change);
    return slow.offer(newestOf(founder));
  };
  let writes = 0;
  const updates: RoomConfigUpdate[] = [];
  const slow = configStoreOf(cleo, {
    put: () => ++writes === 2 && order({ lies: false }),
    adopted: (update) => updates.push(update),
  });
  await order({});
  await order({ heals: 1 });
  expect(updates.at(-1)).toMatchObject({
    before: { heals: 0 },
    roomConfig: { heals: 1, lies: false },
  });
});
