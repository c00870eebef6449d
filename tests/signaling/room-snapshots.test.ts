/** Merging a room that went on separately in two processes, and malformed messages between processes. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  decodeBusEnvelope,
  encodeBusEnvelope,
  parseRoomBusMessage,
  type BusEnvelope,
} from '#signaling/cluster/bus-messages.ts';
import {
  createRoomDirectory,
  findRoom as roomIn,
  stepRoomDirectory,
  type RoomDirectory,
  type DirectoryEvent,
} from '#signaling/rules/directory.ts';
import {
  mergeRoomSnapshot,
  roomFromSnapshot,
  roomSnapshotOf,
} from '#signaling/cluster/room-snapshots.ts';
import type { SignalingRoom } from '#signaling/rules/room-state.ts';
import { testIdentity, signedPolicyOf, keylessMember } from './test-identity.ts';
import { nonEmpty } from '../setup/present.ts';

const code = '234567';
const one = 'aaaaaaaa';
const two = 'bbbbbbbb';
const founder = testIdentity('Ana');
const ana = founder.member;
const ben = keylessMember('Ben');
const cy = keylessMember('Cy');
const dee = keylessMember('Dee');
const name = { code, founder: ana.id };

/** Signed once: the test with random acts would spend its time on signatures. */
const policies = {
  approval: signedPolicyOf(code, founder, {
    number: 1,
    entry: 'approval',
    admitted: [{ member: cy }],
  }),
  noBen: signedPolicyOf(code, founder, { number: 2, removed: [{ member: ben }] }),
  locked: signedPolicyOf(code, founder, {
    number: 3,
    entry: 'locked',
    admitted: [{ member: ben }],
  }),
  open: signedPolicyOf(code, founder, { number: 4 }),
};

type Act =
  | [type: 'join' | 'leave' | 'disconnect', who: typeof ana, at?: number]
  | [type: 'upgrade', who: typeof ana, at: number]
  | [type: 'policy', which: keyof typeof policies];

/** The room as `process` sees it after these events. */
function roomAt(process: string, ...acts: Act[]): SignalingRoom {
  const directory: RoomDirectory = createRoomDirectory({ hasHalls: true });
  const numbers = new Map<string, number>();
  let joins = 0;
  const act = (event: object, who: typeof ana, at = 0): void => {
    const connection = `${process}.${numbers.get(who.id) ?? 0}`;
    stepRoomDirectory(directory, { ...name, at, connection, ...event } as DirectoryEvent, 0);
  };
  const entry = { version: '1', wiped: false, policy: null };
  act({ type: 'create', member: ana, ...entry }, ana);
  for (const [type, what, at] of acts) {
    if (type === 'policy') act({ type, policy: policies[what] }, ana);
    else if (type === 'upgrade')
      act({ ...entry, type: 'resume', member: what, version: '2' }, what, at);
    else if (type === 'join') {
      numbers.set(what.id, ++joins);
      act({ type, member: what, ...entry }, what, at);
    } else if (numbers.has(what.id) || what === ana) act({ type }, what);
  }
  return roomIn(directory, name) as SignalingRoom;
}

/** The results of both merges, each with the other's snapshot. */
function mergeBothWays(a: SignalingRoom, b: SignalingRoom) {
  const fromA = roomSnapshotOf(a);
  const fromB = roomSnapshotOf(b);
  const outputs = [
    mergeRoomSnapshot(a, fromB, { from: two, now: 0 }),
    mergeRoomSnapshot(b, fromA, { from: one, now: 0 }),
  ] as const;
  // Each answers the other's snapshot with its own.
  const againA = roomSnapshotOf(a);
  const againB = roomSnapshotOf(b);
  mergeRoomSnapshot(a, againB, { from: two, now: 0 });
  mergeRoomSnapshot(b, againA, { from: one, now: 0 });
  return { outputs, both: [roomSnapshotOf(a), roomSnapshotOf(b)] as const };
}

const idsIn = (state: ReturnType<typeof roomSnapshotOf>) =>
  state.present.map(({ member }) => member.id).sort();

describe('two copies that went on separately', () => {
  test('have the members of both, and notify their own of the others', () => {
    const { outputs, both } = mergeBothWays(
      roomAt(one, ['join', ben]),
      roomAt(two, ['leave', ana], ['join', cy]),
    );
    for (const state of nonEmpty(both))
      expect(idsIn(state)).toEqual([ana.id, ben.id, cy.id].sort());
    expect(outputs[0]).toEqual(
      [ana, ben].map((_, i) => ({ to: `${one}.${i}`, message: { type: 'arrived', member: cy } })),
    );
  });

  test('follow the version that a facilitator brought last', () => {
    const { both } = mergeBothWays(roomAt(one, ['join', ben]), roomAt(two, ['upgrade', ana, 5]));
    for (const state of nonEmpty(both)) {
      expect([state.roomVersion, idsIn(state)]).toEqual([{ version: '2', at: 5 }, [ana.id]]);
    }
  });

  test('[T2] follow the newer policy, whichever side has it', () => {
    const { outputs, both } = mergeBothWays(
      roomAt(one, ['policy', 'noBen']),
      roomAt(two, ['join', ben], ['join', cy]),
    );
    for (const state of nonEmpty(both)) expect(idsIn(state)).toEqual([ana.id, cy.id].sort());
    const message = { type: 'error', error: 'removed', policy: policies.noBen };
    expect(outputs[1]).toContainEqual({ to: `${two}.1`, message });
  });

  test('[T2] do not bring back a lock that a newer policy has ended', () => {
    const { both } = mergeBothWays(
      roomAt(one, ['policy', 'locked']),
      roomAt(two, ['policy', 'open']),
    );
    for (const state of nonEmpty(both)) expect(state.policy).toEqual(policies.open);
  });

  test('[T7] admit a guest who waited on one side and was let in on the other', () => {
    const waited = roomAt(two, ['policy', 'approval'], ['join', ben]);
    const { both } = mergeBothWays(roomAt(one, ['policy', 'locked']), waited);
    for (const state of nonEmpty(both)) expect(idsIn(state)).toContain(ben.id);
  });

  test('both choose the later of two connections of one member', () => {
    for (const [early, late] of [
      [5, 9],
      [9, 5],
    ] as const) {
      const { outputs, both } = mergeBothWays(
        roomAt(one, ['join', ben, early]),
        roomAt(two, ['join', ben, late]),
      );
      const right = early > late ? `${one}.1` : `${two}.1`;
      const wrong = early > late ? `${two}.1` : `${one}.1`;
      for (const { present } of nonEmpty(both)) {
        expect(present.find(({ member }) => member.id === ben.id)?.connection).toBe(right);
      }
      for (const outgoing of nonEmpty(outputs))
        expect(outgoing).toContainEqual({ to: wrong, close: 'replaced' });
    }
  });

  test('agree about who is in the room, whatever happened on each side', async () => {
    const people = [ana, ben, cy, dee];
    const who = fc.constantFrom(...people);
    const act = fc.oneof(
      fc.tuple(
        fc.constantFrom('join' as const, 'leave' as const, 'disconnect' as const),
        who,
        fc.nat(9),
      ),
      fc.tuple(fc.constant('policy'), fc.constantFrom(...Object.keys(policies))),
    );
    await fc.assert(
      fc.property(
        fc.array(act as fc.Arbitrary<Act>),
        fc.array(act as fc.Arbitrary<Act>),
        (a, b) => {
          const { both } = mergeBothWays(roomAt(one, ...a), roomAt(two, ...b));
          const [here, there] = both.map((state) => ({
            ...state,
            known: [],
            waiting: state.waiting.map(({ connection }) => connection).sort(),
            present: [...state.present].sort((x, y) => (x.member.id < y.member.id ? -1 : 1)),
          }));
          expect(here).toEqual(there);
        },
      ),
      { numRuns: 500 },
    );
  });
});

describe('between processes', () => {
  test('a room comes out as it went in', () => {
    const room = roomAt(one, ['join', ben], ['join', cy], ['policy', 'approval'], ['join', dee]);
    const message = { type: 'state', to: two, rooms: [roomSnapshotOf(room)] };
    const parsed = parseRoomBusMessage(JSON.stringify(message));
    expect(parsed).toEqual(message);
    const state = parsed?.type === 'state' ? parsed.rooms[0] : null;
    expect(state && roomFromSnapshot(code, state, 0)).toEqual(room);
  });

  test('an envelope comes out as it went in', () => {
    const signal = { type: 'signal', from: ben.id, data: 'offer ü' } as const;
    const envelopes: BusEnvelope[] = [
      { ...name, to: ana.id, payload: signal },
      { ...name, to: ana.id, payload: Buffer.of(0, 1, 255) },
    ];
    for (const envelope of envelopes)
      expect(decodeBusEnvelope(encodeBusEnvelope(envelope))).toEqual(envelope);
  });

  test('malformed input is no message and never throws', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.json()), (text) => {
        expect(parseRoomBusMessage(text)).toBeNull();
        expect(() => decodeBusEnvelope(Buffer.from(text))).not.toThrow();
      }),
      { numRuns: 500 },
    );
    expect(
      parseRoomBusMessage(JSON.stringify({ type: 'event', event: { type: 'lock', locked: 1 } })),
    ).toBeNull();
  });
});
