/** The rules of the rooms, with neither sockets nor a clock. */
import { describe, expect, test } from 'vitest';
import {
  createRoomDirectory,
  emptyRoomKeptMs,
  expiredRooms,
  roomToEvict,
  findRoom,
  roomsPerCodeMax,
  roomsWithCode,
  stepRoomDirectory,
  type DirectoryEvent,
  type RoomDirectory,
} from '#signaling/rules/directory.ts';
import { signalingLimits, type PresentMember } from '#signaling/rules/messages.ts';
import { signalingRates } from '#signaling/rules/token-bucket.ts';
import { knownNamesMax } from '#signaling/rules/room-state.ts';
import {
  testIdentity,
  signedPolicyOf,
  keylessMember,
  type TestPolicyOptions,
} from './test-identity.ts';
import { nonEmpty } from '../setup/present.ts';

const code = '234567';
const founder = testIdentity('Ana');
const ana = founder.member;
const ben = keylessMember('Ben');
const cy = keylessMember('Cy');
const name = { code, founder: ana.id };
const { membersPerRoomMax, waitingPerRoomMax } = signalingLimits;

type Part<E> = E extends DirectoryEvent
  ? Partial<Omit<E, 'connection'>> & Pick<E, 'type'> & { connection: number }
  : never;

/** Steps an event in Ana's room. Connections are numbers here. */
function act(directory: RoomDirectory, event: Part<DirectoryEvent>, now = 0) {
  const usual = { ...name, at: now, version: '1', wiped: false, policy: null };
  const whole = { ...usual, ...event, connection: String(event.connection) } as DirectoryEvent;
  return stepRoomDirectory(directory, whole, now).map((item) => ({ ...item, to: Number(item.to) }));
}

function open(directory: RoomDirectory = createRoomDirectory()): RoomDirectory {
  act(directory, { type: 'create', connection: 1, member: ana });
  return directory;
}

const join = (directory: RoomDirectory, connection: number, member: PresentMember) =>
  act(directory, { type: 'join', connection, member });

const resume = (directory: RoomDirectory, connection: number, member: PresentMember) =>
  act(directory, { type: 'resume', connection, member, policy: signedPolicyOf(code, founder) });

const policy = (directory: RoomDirectory, terms: TestPolicyOptions) =>
  act(directory, { type: 'policy', connection: 1, policy: signedPolicyOf(code, founder, terms) });

/** Ana's room, and 63 others on the connections 2 to 64. */
function full() {
  const directory = open();
  const others = Array.from({ length: membersPerRoomMax - 1 }, (_, i) => keylessMember(`m${i}`));
  for (const [i, member] of others.entries()) join(directory, i + 2, member);
  const link = (members: readonly PresentMember[]) =>
    act(directory, {
      type: 'linked',
      connection: 1,
      members: members.map(({ id }) => id),
      guests: '',
    });
  return { directory, others, link };
}

const isPresent = (directory: RoomDirectory, { id }: PresentMember): boolean =>
  findRoom(directory, name)?.present.has(id) ?? false;

const refusal = (to: number, error: string, about?: string) => [
  { to, message: { type: 'error', error, ...(about ? { about } : {}) } },
];

const joined = (members: PresentMember[]) => ({ type: 'joined', ...name, members });

describe('entering', () => {
  test('the member that opens a room is its founder', () => {
    const directory = createRoomDirectory();
    const outgoing = act(directory, { type: 'create', connection: 1, member: ana, code }, 0);
    expect(outgoing).toEqual([{ to: 1, message: joined([ana]) }]);
  });

  test('a newcomer learns who is there, and they learn who came', () => {
    expect(join(open(), 2, ben)).toEqual([
      { to: 2, message: joined([ana, ben]) },
      { to: 1, message: { type: 'arrived', member: ben } },
    ]);
  });

  test('a code that names no room is refused', () => {
    expect(join(createRoomDirectory(), 2, ben)).toEqual(refusal(2, 'no-such-room'));
  });

  test('a name is taken whatever its case, its width or its spaces', () => {
    const directory = open();
    for (const name of ['Ana', 'ANA', 'ａｎａ']) {
      expect(join(directory, 2, keylessMember(name))).toEqual(refusal(2, 'name-taken'));
    }
    join(directory, 3, keylessMember('Jo  Ann'));
    expect(join(directory, 4, keylessMember('jo ann'))).toEqual(refusal(4, 'name-taken'));
  });

  test('one connection that changes its member leaves as the first one', () => {
    const directory = open();
    join(directory, 2, ben);
    expect(join(directory, 2, cy)).toContainEqual({
      to: 1,
      message: { type: 'departed', member: ben.id },
    });
    expect([...(findRoom(directory, name)?.present.keys() ?? [])]).toEqual([ana.id, cy.id]);
    expect(findRoom(directory, name)?.membersByConnection.get('2')).toBe(cy.id);
  });

  test('a full server gives up the room that has been empty longest', () => {
    const directory = open();
    expect(roomToEvict(directory.rooms.values())).toBeNull();
    act(directory, { type: 'create', connection: 2, member: ana, code: '222222' }, 0);
    act(directory, { type: 'disconnect', connection: 2, code: '222222' }, 10);
    act(directory, { type: 'disconnect', connection: 1 }, 20);
    expect(roomToEvict(directory.rooms.values())?.code).toBe('222222');
  });
});

describe('coming back', () => {
  test('a member on a new connection replaces its stale one, which then has no member', () => {
    const directory = open();
    join(directory, 2, ben);
    const outgoing = join(directory, 3, ben);
    expect(outgoing[0]).toEqual({ to: 2, close: 'replaced' });
    expect(outgoing).toContainEqual({ to: 1, message: { type: 'arrived', member: ben } });
    expect(act(directory, { type: 'disconnect', connection: 2 }, 0)).toEqual([]);
    expect(findRoom(directory, name)?.present.get(ben.id)?.connection).toBe('3');
  });

  test('the others learn who went; a sleeping member keeps its name', () => {
    const directory = open();
    join(directory, 2, ben);
    expect(act(directory, { type: 'disconnect', connection: 2 }, 0)).toEqual([
      { to: 1, message: { type: 'departed', member: ben.id } },
    ]);
    expect(join(directory, 3, keylessMember('ben'))).toEqual(refusal(3, 'name-taken'));
    expect(resume(directory, 4, ben)[0]).toMatchObject({ to: 4, message: { type: 'joined' } });
  });

  test('the name of a member that left for good is free', () => {
    const directory = open();
    join(directory, 2, ben);
    act(directory, { type: 'leave', connection: 2 }, 0);
    expect(join(directory, 3, keylessMember('ben'))[0]).toMatchObject({
      message: { type: 'joined' },
    });
    expect(act(directory, { type: 'leave', connection: 2 }, 0)).toEqual([]);
  });

  test('[T6] a key keeps its first name, also after it has left', () => {
    const directory = open();
    join(directory, 2, ben);
    act(directory, { type: 'leave', connection: 2 });
    expect(join(directory, 3, { ...ben, name: 'Cy' })[0]).toEqual({
      to: 3,
      message: joined([ana, ben]),
    });
  });

  test('[T2] after a restart nobody is locked out by somebody who took their name first', () => {
    const directory = createRoomDirectory();
    resume(directory, 2, keylessMember('Ben'));
    resume(directory, 3, ben);
    expect(isPresent(directory, ben)).toBe(true);
  });

  test('an empty room is kept for thirty minutes', () => {
    const directory = open();
    act(directory, { type: 'disconnect', connection: 1 }, 1_000);
    expect(expiredRooms(directory, 1_000 + emptyRoomKeptMs - 1)).toEqual([]);
    expect(expiredRooms(directory, 1_000 + emptyRoomKeptMs)).toHaveLength(1);
  });

  test('a room with somebody in it never expires', () => {
    const directory = open();
    expect(expiredRooms(directory, 100 * emptyRoomKeptMs)).toEqual([]);
  });
});

describe('a full room', () => {
  test('refuses one more if all have links, and is open again when one leaves', () => {
    const { directory, others, link } = full();
    link(others);
    expect(join(directory, 100, ben)).toEqual(refusal(100, 'room-full'));
    act(directory, { type: 'disconnect', connection: 2 });
    expect(join(directory, 100, ben)[0]).toMatchObject({ message: { type: 'joined' } });
  });

  test('lets one of its own come back on a new connection', () => {
    expect(join(full().directory, 100, ana)).toContainEqual({ to: 1, close: 'replaced' });
  });

  test('[T7] gives the place of a socket without a link to a newcomer, who keeps it once it has a link', () => {
    const { directory, others, link } = full();
    join(directory, 100, ben);
    for (let i = 0; i < 20; i += 1) join(directory, 200 + i, keylessMember(`s${i}`));
    link([ben]);
    for (let i = 20; i < 150; i += 1) join(directory, 200 + i, keylessMember(`s${i}`));
    expect(isPresent(directory, ben)).toBe(true);
    expect(nonEmpty(others.slice(0, 30)).every((early) => isPresent(directory, early))).toBe(true);
    expect(findRoom(directory, name)?.present.size).toBe(membersPerRoomMax);
  });

  test('[T7] without its facilitator lets no newcomer displace anybody, but takes back those with links', () => {
    const { directory, link } = full();
    link([cy]);
    act(directory, { type: 'disconnect', connection: 1 });
    join(directory, 99, keylessMember('last'));
    expect(join(directory, 100, ben)).toEqual(refusal(100, 'room-full'));
    resume(directory, 101, cy);
    expect(isPresent(directory, cy)).toBe(true);
  });

  test('[T7] always has a place for its facilitator', () => {
    const { directory, others, link } = full();
    link([...others, ben]);
    act(directory, { type: 'disconnect', connection: 1 });
    join(directory, 99, ben);
    resume(directory, 100, ana);
    expect([ana, ben].map((one) => isPresent(directory, one))).toEqual([true, false]);
  });

  test('[T7] believes only a facilitator about links', () => {
    const linked = { type: 'linked', connection: 2, members: [ben.id], guests: '' } as const;
    expect(act(full().directory, linked)).toEqual(refusal(2, 'not-allowed'));
  });
});

describe('a script that comes and goes with new keys', () => {
  test('[T7] is slowed before the tabs run out of connections; members and approved guests are not', () => {
    const directory = open();
    act(directory, { type: 'linked', connection: 1, members: [ben.id], guests: '' });
    for (let i = 0; i < signalingRates.newcomersPerRoom.burst; i += 1)
      join(directory, 2, keylessMember(`s${i}`));
    expect(join(directory, 3, cy)).toEqual(refusal(3, 'room-busy'));
    resume(directory, 4, ben);
    policy(directory, {
      number: 1,
      entry: 'approval',
      admitted: [{ member: ben }, { member: cy }],
    });
    join(directory, 3, cy);
    expect([ben, cy].map((one) => isPresent(directory, one))).toEqual([true, true]);
  });
});

describe('guests who wait', () => {
  test('[T7] are bounded, and sockets that stay shut nobody out', () => {
    const directory = open();
    policy(directory, { entry: 'approval' });
    for (let i = 0; i < waitingPerRoomMax; i += 1) join(directory, 200 + i, keylessMember(`s${i}`));
    const outgoing = join(directory, 2, ben);
    expect(outgoing).toContainEqual(refusal(200, 'too-fast')[0]);
    expect(outgoing).toContainEqual({ to: 2, message: { type: 'wait' } });
    expect(findRoom(directory, name)?.waiting.size).toBe(waitingPerRoomMax);
  });

  test('[T7] are shown to a facilitator who comes back, and to a new deputy', () => {
    const directory = open();
    join(directory, 2, ben);
    const closed = { entry: 'approval', admitted: [{ member: ben }] } as const;
    policy(directory, closed);
    join(directory, 3, cy);
    const message = { type: 'waiting', came: [{ id: cy.id, name: 'Cy', wiped: false }], left: [] };
    expect(join(directory, 4, ana)).toContainEqual({ to: 4, message });
    const delegated = policy(directory, { ...closed, edition: 1, deputies: [{ member: ben }] });
    expect(delegated).toEqual([{ to: 2, message }]);
  });
});

describe('what nobody sees', () => {
  test('[T7] entries with a taken name do not use up the budget for newcomers', () => {
    const directory = open();
    const eve = keylessMember('Ana');
    for (let i = 0; i < signalingRates.newcomersPerRoom.burst; i += 1) join(directory, 2, eve);
    expect(join(directory, 3, ben)[0]).toMatchObject({ message: { type: 'joined' } });
  });

  test('[T8] the rooms that a guesser loses do not tell whether their code is in use', () => {
    const survivingRooms = (directory: RoomDirectory): boolean[] => {
      const keys = Array.from({ length: roomsPerCodeMax }, () => keylessMember('Eve'));
      for (const member of keys) {
        act(directory, { type: 'resume', connection: 2, member, founder: member.id });
        act(directory, { type: 'disconnect', connection: 2, founder: member.id });
      }
      return keys.map(({ id }) => findRoom(directory, { code, founder: id }) !== undefined);
    };
    expect(survivingRooms(open())).toEqual(survivingRooms(createRoomDirectory()));
  });
});

describe('memory', () => {
  test('is bounded when new keys come and go, and never forgets present members', () => {
    const directory = open();
    for (let i = 0; i < 2 * knownNamesMax; i += 1) {
      act(directory, { type: 'join', connection: 2, member: keylessMember(`m${i}`) }, i * 1_000);
      act(directory, { type: 'disconnect', connection: 2 }, 0);
    }
    const room = findRoom(directory, name);
    expect(room?.known.size).toBe(knownNamesMax);
    expect(room?.known.has(ana.id)).toBe(true);
    expect(room?.membersByConnection.size).toBe(1);
  });

  test('is bounded when many founders resume one code and go', () => {
    const directory = open();
    act(directory, { type: 'disconnect', connection: 1 });
    for (let i = 0; i < 4 * roomsPerCodeMax; i += 1) {
      const member = keylessMember('Eve');
      act(directory, { type: 'resume', connection: 2, member, founder: member.id });
      act(directory, { type: 'disconnect', connection: 2, founder: member.id });
    }
    expect(roomsWithCode(directory, code).length).toBeLessThanOrEqual(roomsPerCodeMax + 1);
    expect(findRoom(directory, name)).toBeDefined();
  });
});

describe('versions', () => {
  const enterWith = (
    directory: RoomDirectory,
    connection: number,
    member: PresentMember,
    version: string,
  ) =>
    act(directory, {
      type: 'resume',
      connection,
      member,
      version,
      policy: signedPolicyOf(code, founder),
    });

  test('a guest with another version is refused, and nobody else is notified', () => {
    const directory = open();
    expect(enterWith(directory, 2, ben, '2')).toEqual(refusal(2, 'other-version'));
    expect(join(directory, 3, cy)).toContainEqual({ to: 3, message: joined([ana, cy]) });
  });

  test('a founder who reloads takes the room to the new version, and the others follow', () => {
    const directory = open();
    join(directory, 2, ben);
    const outgoing = enterWith(directory, 3, ana, '2');
    expect(outgoing).toContainEqual(refusal(2, 'other-version')[0]);
    expect(outgoing).toContainEqual({ to: 3, message: joined([ana]) });
    expect(enterWith(directory, 4, ben, '2')).toContainEqual({
      to: 4,
      message: joined([ana, ben]),
    });
  });

  test('a guest who is first at a restarted server does not set the version', () => {
    const directory = createRoomDirectory();
    enterWith(directory, 1, ben, 'false');
    enterWith(directory, 2, cy, '1');
    enterWith(directory, 3, ana, '1');
    expect([ana, ben, cy].map((one) => isPresent(directory, one))).toEqual([true, false, true]);
  });

  test('a deputy sets the version only while no other facilitator is present', () => {
    const directory = open();
    policy(directory, { edition: 1, deputies: [{ member: ben }] });
    expect(enterWith(directory, 2, ben, '2')).toEqual(refusal(2, 'other-version'));
    act(directory, { type: 'disconnect', connection: 1 });
    enterWith(directory, 3, ben, '2');
    expect(isPresent(directory, ben)).toBe(true);
    expect(enterWith(directory, 4, cy, '1')).toEqual(refusal(4, 'other-version'));
  });
});
