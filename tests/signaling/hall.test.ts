/** The rules of a room's hall, with neither sockets nor a clock. */
import { describe, expect, test } from 'vitest';
import {
  mergeRoomSnapshot,
  roomFromSnapshot,
  roomSnapshotOf,
} from '#signaling/cluster/room-snapshots.ts';
import { policyText, packShortIds } from '#signaling/rules/signed-policy.ts';
import {
  createRoomDirectory,
  findRoom,
  stepRoomDirectory,
  type DirectoryEvent,
} from '#signaling/rules/directory.ts';
import { signalingLimits, type PresentMember } from '#signaling/rules/messages.ts';
import { isPolicySigned, verifyWithNoble } from '#signaling/rules/key-proof.ts';
import { guestsServedAt, type RoomOutput } from '#signaling/rules/room-state.ts';
import { present } from '../setup/present.ts';
import {
  testIdentity,
  signedPolicyOf,
  keylessMember,
  type TestPolicyOptions,
} from './test-identity.ts';

const code = '234567';
const founder = testIdentity('Ana');
const ana = founder.member;
const ben = keylessMember('Ben');
const cy = keylessMember('Cy');
const name = { code, founder: ana.id };
const { membersPerRoomMax, hallGuestsMax, presenceBatchMax } = signalingLimits;

const crowd = (count: number): PresentMember[] =>
  Array.from({ length: count }, (_, i) => keylessMember(`guest ${i}`));
const people = (...members: PresentMember[]) => members.map((member) => ({ member }));

/** Ana's room. A person's connection is `<process>.<name>`. */
function open({ hasHalls = true, process = 'one' } = {}) {
  const directory = createRoomDirectory({ hasHalls });
  let policies = 0;
  const act = (who: PresentMember, event: object): RoomOutput[] => {
    const usual = { ...name, at: 0, connection: `${process}.${who.name}` };
    return stepRoomDirectory(directory, { ...usual, ...event } as DirectoryEvent, 0);
  };
  const join = (member: PresentMember, more: object = {}) =>
    act(member, { type: 'join', member, version: '1', wiped: false, policy: null, ...more });
  const policy = (terms: TestPolicyOptions) =>
    act(ana, {
      type: 'policy',
      policy: signedPolicyOf(code, founder, { number: policies++, ...terms }),
    });
  join(ana, { type: 'create' });
  return { room: present(findRoom(directory, name)), act, join, policy };
}

/** Each item as `Ben inHall`, `Ben removed` or `Ben putOut`. */
const inShort = (outputs: readonly RoomOutput[]): string[] =>
  outputs.map((item) => {
    const to = item.to.split('.')[1];
    if ('close' in item) return `${to} ${item.close}`;
    return `${to} ${item.message.type === 'error' ? item.message.error : item.message.type}`;
  });

test('[T8] each guest counts once for the quotas of the facilitators, and not for a member', () => {
  const { room, join, policy } = open();
  policy({ hall: people(ben, cy), deputies: people(ben) });
  for (const member of [ben, cy, ...crowd(10)]) join(member);
  const served = [ana, ben, cy].map((who) => guestsServedAt(room, `one.${who.name}`));
  expect(served).toEqual([5, 5, 0]);
});

test('the signature of a policy covers the hall and the admitted guests', () => {
  const policy = signedPolicyOf(code, founder, { hall: people(ben), admittedGuests: people(cy) });
  const withoutHall = signedPolicyOf(code, founder, { admittedGuests: people(cy) }).door;
  const doors = [
    policy.door,
    { ...policy.door, admittedGuests: '' },
    withoutHall,
    { ...policy.door, hall: { members: [] } },
  ];
  const holds = doors.map((one) =>
    isPolicySigned({ ...policy, door: one } as typeof policy, name, verifyWithNoble),
  );
  expect(holds).toEqual([true, false, false, false]);
  const emptyHall = { ...withoutHall, hall: { members: [] } };
  expect(policyText({ ...policy, door: emptyHall })).not.toBe(
    policyText({ ...policy, door: withoutHall }),
  );
});

describe('who is in the hall', () => {
  test('the 65th is, and only the facilitator is notified; at a PeerServer it is refused', () => {
    const answers = [true, false].map((hasHalls) => {
      const { join, act } = open({ hasHalls });
      const members = crowd(membersPerRoomMax - 1);
      for (const member of members) join(member);
      act(ana, { type: 'linked', members: members.map(({ id }) => id), guests: '' });
      return inShort(join(ben));
    });
    expect(answers).toEqual([['Ana hall', 'Ben inHall'], ['Ben room-full']]);
  });

  test('a policy moves people both ways on their connections, and their names stay', () => {
    const { join, policy, room } = open();
    join(ben);
    join(cy);
    expect(inShort(policy({ hall: people(cy) }))).toEqual([
      'Ana departed',
      'Cy departed',
      'Ana hall',
      'Ben inHall',
    ]);
    expect(inShort(join(keylessMember('ben')))).toEqual(['ben name-taken']);
    expect(inShort(policy({ hall: people(ben) }))).toEqual([
      ...['Ana departed', 'Ana hall', 'Cy inHall'],
      ...['Ana hall', 'Ben joined', 'Ana arrived'],
    ]);
    join({ ...cy, name: 'Dee' });
    expect(room.hall.get(cy.id)?.member).toEqual(cy);
    policy({});
    expect([...room.present.keys()]).toEqual([ana.id, ben.id, cy.id]);
  });

  test('a facilitator who returns to full places moves a member into the hall', () => {
    const { join, act, room } = open();
    act(ana, { type: 'disconnect' });
    for (const member of crowd(membersPerRoomMax + 1)) join(member);
    expect(inShort(join(ana))).toContain('Ana joined');
    expect([room.present.size, room.hall.size]).toEqual([membersPerRoomMax, 2]);
  });

  test('a new deputy learns the hall, a former one forgets it, and the guests get each delegation', () => {
    const { join, policy } = open();
    policy({ hall: people(ben) });
    join(ben);
    join(cy);
    const named = policy({ hall: people(ben), edition: 1, deputies: people(ben) });
    expect(named).toMatchObject([
      { to: 'one.Ben', message: { came: [cy] } },
      { to: 'one.Cy', message: { type: 'inHall', delegation: { deputies: [ben.id] } } },
    ]);
    const [forgets] = policy({ hall: people(ben), edition: 2 });
    expect(forgets).toMatchObject({ to: 'one.Ben', message: { left: [cy.id] } });
  });

  test('a facilitator with a new version puts the guests out too', () => {
    const { join, policy } = open();
    policy({ hall: [] });
    join(ben);
    expect(inShort(join(ana, { version: '2' }))).toContain('Ben other-version');
  });

  test('two processes that were cut off from each other get the guests of both', () => {
    const sides = [open(), open({ process: 'two' })] as const;
    for (const { policy } of sides) policy({ hall: [] });
    sides[0].join(ben);
    sides[1].join(cy);
    const { room } = sides[0];
    mergeRoomSnapshot(room, roomSnapshotOf(sides[1].room), { from: 'two', now: 0 });
    expect([...room.hall.keys()]).toEqual([ben.id, cy.id]);
    expect(roomSnapshotOf(roomFromSnapshot(code, roomSnapshotOf(room), 0))).toEqual(
      roomSnapshotOf(room),
    );
  });
});

describe('a full hall', () => {
  function full() {
    const room = open();
    room.policy({ hall: people(ben) });
    room.join(ben);
    const guests = crowd(hallGuestsMax);
    const outputs = guests.flatMap((guest) => room.join(guest));
    return { ...room, guests, outputs };
  }

  test('enters at once with two messages for each guest, and a facilitator gets the list in batches', () => {
    const { room, outputs, join } = full();
    expect([room.hall.size, outputs.length]).toEqual([hallGuestsMax, 2 * hallGuestsMax]);
    const batches = inShort(join(ana)).filter((item) => item === 'Ana hall');
    expect(batches).toHaveLength(Math.ceil(hallGuestsMax / presenceBatchMax));
  });

  test('[T8] gives a newcomer the place of a socket, and never that of a guest whom a facilitator has reported', () => {
    const { act, join, guests } = full();
    const reportActive = (some: readonly PresentMember[]) =>
      act(ana, { type: 'linked', members: [], guests: packShortIds(some.map(({ id }) => id)) });
    reportActive(guests.filter((_, i) => i !== 1_000));
    expect(inShort(join(cy))).toEqual(
      expect.arrayContaining(['guest 1000 room-full', 'Cy inHall']),
    );
    reportActive([...guests, cy]);
    expect(inShort(join(keylessMember('Dee')))).toContain('Dee room-full');
  });

  test('can be locked: the guests on the list stay and return, and a removal holds against the list', () => {
    const { policy, join, act, guests, room } = full();
    const [first, second] = guests as [PresentMember, PresentMember];
    const terms = { hall: people(ben), admitted: people(ben), admittedGuests: people(...guests) };
    expect(policy({ ...terms, entry: 'locked' })).toEqual([]);
    act(first, { type: 'disconnect' });
    expect(inShort(join(cy))).toEqual(['Cy room-locked']);
    expect(inShort(join(first))).toContain('guest 0 inHall');
    const removal = policy({ ...terms, entry: 'locked', removed: people(second) });
    expect(inShort(removal)).toEqual(['guest 1 removed', 'guest 1 putOut', 'Ana hall']);
    expect(room.hall.size).toBe(hallGuestsMax - 1);
  });

  test('can wait for approval together, and one policy lets it in', () => {
    const { policy, join, room } = open();
    policy({ hall: [], entry: 'approval' });
    const guests = crowd(1_000);
    for (const guest of guests) join(guest);
    expect(room.waiting.size).toBe(guests.length);
    policy({ hall: [], entry: 'approval', admittedGuests: people(...guests) });
    expect([room.waiting.size, room.hall.size]).toEqual([0, guests.length]);
  });
});
