/** The rules of the rooms, with neither sockets nor a clock. */
import { describe, expect, test } from 'vitest';
import {
  createDirectory,
  emptyRoomMs,
  expire,
  leastMissed,
  step,
  type RoomDirectory,
} from '#signaling/directory.ts';
import type { DirectoryEvent } from '#signaling/directory.ts';
import { signalingLimits, type PresentMember } from '#signaling/messages.ts';
import { knownMax, removedMax } from '#signaling/room.ts';
import { stranger } from './identity.ts';

const code = '234567';
const [ana, ben, cy] = [stranger('Ana'), stranger('Ben'), stranger('Cy')];

type Part<E> = E extends DirectoryEvent
  ? Omit<E, 'at' | 'code' | 'connection'> & { connection: number; code?: string }
  : never;

/** Steps an event in the room `code`. Connections are numbers here. */
function act(directory: RoomDirectory, event: Part<DirectoryEvent>, now: number) {
  const connection = String(event.connection);
  const outgoing = step(directory, { code, at: now, ...event, connection } as DirectoryEvent, now);
  return outgoing.map((item) => ({ ...item, to: Number(item.to) }));
}

function open(directory: RoomDirectory = createDirectory()): RoomDirectory {
  act(directory, { type: 'create', connection: 1, member: ana, code }, 0);
  return directory;
}

const join = (directory: RoomDirectory, connection: number, member: PresentMember, now = 0) =>
  act(directory, { type: 'join', connection, member, code }, now);

const resume = (
  directory: RoomDirectory,
  connection: number,
  member: PresentMember,
  locked = false,
) => act(directory, { type: 'resume', connection, member, code, facilitator: ana.id, locked }, 0);

const refusal = (to: number, error: string, about?: string) => [
  { to, message: { type: 'error', error, ...(about ? { about } : {}) } },
];

const joined = (members: PresentMember[], locked = false) => ({
  type: 'joined',
  code,
  facilitator: ana.id,
  locked,
  members,
});

describe('entering', () => {
  test('the member that opens a room is its facilitator', () => {
    const directory = createDirectory();
    const outgoing = act(directory, { type: 'create', connection: 1, member: ana, code }, 0);
    expect(outgoing).toEqual([{ to: 1, message: joined([ana]) }]);
  });

  test('a newcomer is told who is there, and they are told who came', () => {
    expect(join(open(), 2, ben)).toEqual([
      { to: 2, message: joined([ana, ben]) },
      { to: 1, message: { type: 'arrived', member: ben } },
    ]);
  });

  test('a code that names no room is refused', () => {
    expect(join(createDirectory(), 2, ben)).toEqual(refusal(2, 'no-such-room'));
  });

  test('a full room refuses one more, and is open again when one leaves', () => {
    const directory = open();
    for (let i = 2; i <= signalingLimits.membersPerRoomMax; i += 1)
      join(directory, i, stranger(`m${i}`));
    expect(join(directory, 100, ben)).toEqual(refusal(100, 'room-full'));
    act(directory, { type: 'disconnect', connection: 2 }, 0);
    expect(join(directory, 100, ben)[0]).toMatchObject({ message: { type: 'joined' } });
  });

  test('a full room lets one of its own come back on a new connection', () => {
    const directory = open();
    for (let i = 2; i <= signalingLimits.membersPerRoomMax; i += 1)
      join(directory, i, stranger(`m${i}`));
    expect(join(directory, 100, ana)).toContainEqual({ to: 1, close: 'replaced' });
  });

  test('a name is taken whatever its case, its width or its spaces', () => {
    const directory = open();
    for (const name of ['Ana', 'ANA', 'ａｎａ']) {
      expect(join(directory, 2, stranger(name))).toEqual(refusal(2, 'name-taken'));
    }
    join(directory, 3, stranger('Jo  Ann'));
    expect(join(directory, 4, stranger('jo ann'))).toEqual(refusal(4, 'name-taken'));
  });

  test('one connection that changes its member leaves as the first one', () => {
    const directory = open();
    join(directory, 2, ben);
    expect(join(directory, 2, cy)).toContainEqual({
      to: 1,
      message: { type: 'departed', member: ben.id },
    });
    expect([...(directory.rooms.get(code)?.present.keys() ?? [])]).toEqual([ana.id, cy.id]);
    expect(directory.rooms.get(code)?.seats.get('2')).toBe(cy.id);
  });

  test('a full server gives up the room that has been empty longest', () => {
    const directory = open();
    expect(leastMissed(directory)).toBeNull();
    act(directory, { type: 'create', connection: 2, member: ben, code: '222222' }, 0);
    act(directory, { type: 'disconnect', connection: 2, code: '222222' }, 10);
    act(directory, { type: 'disconnect', connection: 1 }, 20);
    expect(leastMissed(directory)).toBe('222222');
  });
});

describe('coming back', () => {
  test('a member on a new connection replaces its stale one, which then has no member', () => {
    const directory = open();
    join(directory, 2, ben);
    const outgoing = join(directory, 3, ben);
    expect(outgoing[0]).toEqual({ to: 2, close: 'replaced' });
    expect(outgoing).toContainEqual({ to: 1, message: { type: 'arrived', member: ben } });
    const lock = { type: 'lock', connection: 2, locked: true } as const;
    expect(act(directory, lock, 0)).toEqual(refusal(2, 'not-allowed'));
    expect(act(directory, { type: 'disconnect', connection: 2 }, 0)).toEqual([]);
    expect(directory.rooms.get(code)?.present.get(ben.id)?.connection).toBe('3');
  });

  test('the others are told who went; a sleeping member keeps its name', () => {
    const directory = open();
    join(directory, 2, ben);
    expect(act(directory, { type: 'disconnect', connection: 2 }, 0)).toEqual([
      { to: 1, message: { type: 'departed', member: ben.id } },
    ]);
    expect(join(directory, 3, stranger('ben'))).toEqual(refusal(3, 'name-taken'));
    expect(resume(directory, 4, ben)[0]).toMatchObject({ to: 4, message: { type: 'joined' } });
  });

  test('the name of a member that left for good is free', () => {
    const directory = open();
    join(directory, 2, ben);
    act(directory, { type: 'leave', connection: 2 }, 0);
    expect(join(directory, 3, stranger('ben'))[0]).toMatchObject({ message: { type: 'joined' } });
    expect(act(directory, { type: 'leave', connection: 2 }, 0)).toEqual([]);
  });

  test('an empty room is kept for thirty minutes', () => {
    const directory = open();
    act(directory, { type: 'disconnect', connection: 1 }, 1_000);
    expire(directory, 1_000 + emptyRoomMs - 1);
    expect(directory.rooms.size).toBe(1);
    expire(directory, 1_000 + emptyRoomMs);
    expect(directory.rooms.size).toBe(0);
  });

  test('a room with somebody in it never expires', () => {
    const directory = open();
    expire(directory, 100 * emptyRoomMs);
    expect(directory.rooms.size).toBe(1);
  });
});

describe('a server that was restarted', () => {
  test('makes the room again from a resume, with the facilitator named in it', () => {
    const directory = createDirectory();
    expect(resume(directory, 5, ben)).toEqual([{ to: 5, message: joined([ben]) }]);
    const lock = { type: 'lock', connection: 5, locked: true } as const;
    expect(act(directory, lock, 0)).toEqual(refusal(5, 'not-allowed'));
    expect(resume(directory, 6, ana)[0]).toEqual({ to: 6, message: joined([ben, ana]) });
    expect(act(directory, { ...lock, connection: 6 }, 0)).toHaveLength(2);
  });

  test('cannot know who was in a locked room: it accepts a resume, but no join', () => {
    const directory = createDirectory();
    resume(directory, 5, ben, true);
    expect(resume(directory, 6, cy)[0]).toEqual({ to: 6, message: joined([ben, cy], true) });
    expect(join(directory, 7, stranger('Dee'))).toEqual(refusal(7, 'room-locked'));
  });

  test('accepts no resume once the facilitator has locked the room again', () => {
    const directory = createDirectory();
    resume(directory, 5, ana, true);
    act(directory, { type: 'lock', connection: 5, locked: true }, 0);
    expect(resume(directory, 6, cy)).toEqual(refusal(6, 'room-locked'));
  });
});

describe('the facilitator', () => {
  test('locks the room: newcomers stay out, earlier members may come back', () => {
    const directory = open();
    join(directory, 2, ben);
    act(directory, { type: 'disconnect', connection: 2 }, 0);
    expect(act(directory, { type: 'lock', connection: 1, locked: true }, 0)).toEqual([
      { to: 1, message: { type: 'locked', locked: true } },
    ]);
    expect(join(directory, 3, cy)).toEqual(refusal(3, 'room-locked'));
    expect(resume(directory, 3, cy)).toEqual(refusal(3, 'room-locked'));
    expect(join(directory, 4, ben)[0]).toEqual({ to: 4, message: joined([ana, ben], true) });
    act(directory, { type: 'lock', connection: 1, locked: false }, 0);
    expect(join(directory, 5, cy)[0]).toMatchObject({ message: { type: 'joined' } });
  });

  test('is never locked out of its own room', () => {
    const directory = open();
    act(directory, { type: 'lock', connection: 1, locked: true }, 0);
    act(directory, { type: 'leave', connection: 1 }, 0);
    expect(join(directory, 2, ana)[0]).toMatchObject({ message: { type: 'joined' } });
  });

  test('removes a member, who stays out under every name, and the others are told', () => {
    const directory = open();
    join(directory, 2, ben);
    const remove = { type: 'remove', connection: 1, member: ben.id } as const;
    expect(act(directory, remove, 0)).toEqual([
      ...refusal(2, 'removed'),
      { to: 2, close: 'removed' },
      { to: 1, message: { type: 'departed', member: ben.id } },
    ]);
    expect(join(directory, 3, { ...ben, name: 'Benno' })).toEqual(refusal(3, 'removed'));
    expect(resume(directory, 3, ben)).toEqual(refusal(3, 'removed'));
    expect(join(directory, 4, stranger('Ben'))[0]).toMatchObject({ message: { type: 'joined' } });
  });

  test('can remove a member that is asleep or has not come back yet', () => {
    const directory = open();
    act(directory, { type: 'remove', connection: 1, member: ben.id }, 0);
    expect(join(directory, 2, ben)).toEqual(refusal(2, 'removed'));
  });

  test('cannot remove itself', () => {
    const remove = { type: 'remove', connection: 1, member: ana.id } as const;
    expect(act(open(), remove, 0)).toEqual(refusal(1, 'bad-message'));
  });

  test('is the only one who may lock or remove, and only from inside', () => {
    const directory = open();
    join(directory, 2, ben);
    for (const connection of [2, 99]) {
      const lock = { type: 'lock', connection, locked: true } as const;
      const remove = { type: 'remove', connection, member: ana.id } as const;
      expect(act(directory, lock, 0)).toEqual(refusal(connection, 'not-allowed'));
      expect(act(directory, remove, 0)).toEqual(refusal(connection, 'not-allowed'));
    }
  });
});

describe('memory', () => {
  test('is bounded when new keys come and go, and never forgets present members', () => {
    const directory = open();
    for (let i = 0; i < 2 * knownMax; i += 1) {
      join(directory, 2, stranger(`m${i}`));
      act(directory, { type: 'disconnect', connection: 2 }, 0);
    }
    const room = directory.rooms.get(code);
    expect(room?.known.size).toBe(knownMax);
    expect(room?.known.has(ana.id)).toBe(true);
    expect(room?.seats.size).toBe(1);
  });

  test('is bounded when a facilitator removes without end', () => {
    const directory = open();
    for (let i = 0; i < 2 * removedMax; i += 1) {
      act(directory, { type: 'remove', connection: 1, member: stranger('x').id }, 0);
    }
    expect(directory.rooms.get(code)?.removed.size).toBe(removedMax);
  });
});
