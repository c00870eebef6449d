/** The rules of a room's hall, with neither sockets nor a clock. */
import { describe, expect, test } from 'vitest';
import { merge, roomOf, stateOf } from '#signaling/cluster/room-copies.ts';
import { orderText, packIds } from '#signaling/rules/authority.ts';
import { createDirectory, roomAt, step, type DirectoryEvent } from '#signaling/rules/directory.ts';
import { signalingLimits, type PresentMember } from '#signaling/rules/messages.ts';
import { isValidSignature, verifyInScript } from '#signaling/rules/proof.ts';
import type { RoomOutput } from '#signaling/rules/room-state.ts';
import { present } from '../setup/present.ts';
import { identity, orderOf, stranger, type OrderTerms } from './identity.ts';

const code = '234567';
const founder = identity('Ana');
const ana = founder.member;
const ben = stranger('Ben');
const cy = stranger('Cy');
const name = { code, founder: ana.id };
const { membersPerRoomMax, hallGuestsMax, newsMax } = signalingLimits;

const crowd = (count: number): PresentMember[] =>
  Array.from({ length: count }, (_, i) => stranger(`guest ${i}`));
const people = (...members: PresentMember[]) => members.map((member) => ({ member }));

/** Ana's room. A person's connection is `<process>.<name>`. */
function open({ hasHalls = true, process = 'one' } = {}) {
  const directory = createDirectory(1, { hasHalls });
  let orders = 0;
  const act = (who: PresentMember, event: object): RoomOutput[] => {
    const usual = { ...name, at: 0, connection: `${process}.${who.name}` };
    return step(directory, { ...usual, ...event } as DirectoryEvent, 0);
  };
  const join = (member: PresentMember, more: object = {}) =>
    act(member, { type: 'join', member, version: '1', wiped: false, order: null, ...more });
  const order = (terms: OrderTerms) =>
    act(ana, { type: 'order', order: orderOf(code, founder, { number: orders++, ...terms }) });
  join(ana, { type: 'create' });
  return { room: present(roomAt(directory, name)), act, join, order };
}

/** Each item as `Ben inHall`, `Ben removed` or `Ben putOut`. */
const inShort = (outputs: readonly RoomOutput[]): string[] =>
  outputs.map((item) => {
    const to = item.to.split('.')[1];
    if ('close' in item) return `${to} ${item.close}`;
    return `${to} ${item.message.type === 'error' ? item.message.error : item.message.type}`;
  });

test('the signature of a policy covers the hall and the admitted guests', () => {
  const order = orderOf(code, founder, { hall: people(ben), admittedGuests: people(cy) });
  const withoutHall = orderOf(code, founder, { admittedGuests: people(cy) }).door;
  const doors = [
    order.door,
    { ...order.door, admittedGuests: '' },
    withoutHall,
    { ...order.door, hall: { members: [] } },
  ];
  const holds = doors.map((one) =>
    isValidSignature({ ...order, door: one } as typeof order, name, verifyInScript),
  );
  expect(holds).toEqual([true, false, false, false]);
  const emptyHall = { ...withoutHall, hall: { members: [] } };
  expect(orderText({ ...order, door: emptyHall })).not.toBe(
    orderText({ ...order, door: withoutHall }),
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
    const { join, order, room } = open();
    join(ben);
    join(cy);
    expect(inShort(order({ hall: people(cy) }))).toEqual([
      'Ana departed',
      'Cy departed',
      'Ana hall',
      'Ben inHall',
    ]);
    expect(inShort(join(stranger('ben')))).toEqual(['ben name-taken']);
    expect(inShort(order({ hall: people(ben) }))).toEqual([
      ...['Ana departed', 'Ana hall', 'Cy inHall'],
      ...['Ana hall', 'Ben joined', 'Ana arrived'],
    ]);
    join({ ...cy, name: 'Dee' });
    expect(room.hall.get(cy.id)?.member).toEqual(cy);
    order({});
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
    const { join, order } = open();
    order({ hall: people(ben) });
    join(ben);
    join(cy);
    const named = order({ hall: people(ben), edition: 1, deputies: people(ben) });
    expect(named).toMatchObject([
      { to: 'one.Ben', message: { came: [cy] } },
      { to: 'one.Cy', message: { type: 'inHall', delegation: { deputies: [ben.id] } } },
    ]);
    const [forgets] = order({ hall: people(ben), edition: 2 });
    expect(forgets).toMatchObject({ to: 'one.Ben', message: { left: [cy.id] } });
  });

  test('a facilitator with a new version puts the guests out too', () => {
    const { join, order } = open();
    order({ hall: [] });
    join(ben);
    expect(inShort(join(ana, { version: '2' }))).toContain('Ben other-version');
  });

  test('two processes that were cut off from each other get the guests of both', () => {
    const sides = [open(), open({ process: 'two' })] as const;
    for (const { order } of sides) order({ hall: [] });
    sides[0].join(ben);
    sides[1].join(cy);
    const { room } = sides[0];
    merge(room, stateOf(sides[1].room), { from: 'two', now: 0 });
    expect([...room.hall.keys()]).toEqual([ben.id, cy.id]);
    expect(stateOf(roomOf(code, stateOf(room), 0))).toEqual(stateOf(room));
  });
});

describe('a full hall', () => {
  function full() {
    const room = open();
    room.order({ hall: people(ben) });
    room.join(ben);
    const guests = crowd(hallGuestsMax);
    const outputs = guests.flatMap((guest) => room.join(guest));
    return { ...room, guests, outputs };
  }

  test('enters at once with two messages for each guest, and a facilitator gets the list in batches', () => {
    const { room, outputs, join } = full();
    expect([room.hall.size, outputs.length]).toEqual([hallGuestsMax, 2 * hallGuestsMax]);
    const batches = inShort(join(ana)).filter((item) => item === 'Ana hall');
    expect(batches).toHaveLength(Math.ceil(hallGuestsMax / newsMax));
  });

  test('[T8] gives a newcomer the place of a socket, and never that of a guest whom a facilitator has reported', () => {
    const { act, join, guests } = full();
    const heard = (some: readonly PresentMember[]) =>
      act(ana, { type: 'linked', members: [], guests: packIds(some.map(({ id }) => id)) });
    heard(guests.filter((_, i) => i !== 1_000));
    expect(inShort(join(cy))).toEqual(
      expect.arrayContaining(['guest 1000 room-full', 'Cy inHall']),
    );
    heard([...guests, cy]);
    expect(inShort(join(stranger('Dee')))).toContain('Dee room-full');
  });

  test('can be locked: the guests on the list stay and return, and a removal holds against the list', () => {
    const { order, join, act, guests, room } = full();
    const [first, second] = guests as [PresentMember, PresentMember];
    const terms = { hall: people(ben), admitted: people(ben), admittedGuests: people(...guests) };
    expect(order({ ...terms, entry: 'locked' })).toEqual([]);
    act(first, { type: 'disconnect' });
    expect(inShort(join(cy))).toEqual(['Cy room-locked']);
    expect(inShort(join(first))).toContain('guest 0 inHall');
    const removal = order({ ...terms, entry: 'locked', removed: people(second) });
    expect(inShort(removal)).toEqual(['guest 1 removed', 'guest 1 putOut', 'Ana hall']);
    expect(room.hall.size).toBe(hallGuestsMax - 1);
  });

  test('can wait for approval together, and one policy lets it in', () => {
    const { order, join, room } = open();
    order({ hall: [], entry: 'approval' });
    const guests = crowd(1_000);
    for (const guest of guests) join(guest);
    expect(room.waiting.size).toBe(guests.length);
    order({ hall: [], entry: 'approval', admittedGuests: people(...guests) });
    expect([room.waiting.size, room.hall.size]).toEqual([0, guests.length]);
  });
});
