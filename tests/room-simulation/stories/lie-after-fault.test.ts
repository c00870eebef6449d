/** A visitor tries the buttons from left to right: a fault, its opposite, and then the first lie on offer. */
import { describe, expect, test } from 'vitest';
import { protocolNamed, seatsForOneFault } from '#protocols/registry.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { protocolsWithLies } from '../../protocols/fixtures/harnesses.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { expectFirstLie, startFirstLie } from '../fuzzer/first-lie-check.ts';
import { headlineTextOn } from '../fuzzer/headline-check.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { performAction, press, startLying } from './helpers/actions.ts';
import { ownLiarViewOn } from './helpers/evidence.ts';
import {
  convictedNamesOn,
  peopleExcept,
  replicaSummaryOf,
  seatOn,
  viewOf,
  waitForLeader,
} from './helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  expectWithin,
  inOrderedRoom,
  inRoom,
} from './helpers/story.ts';

const opposites = { cutAll: 'healLinks', crash: 'restart', pause: 'wake' } as const;
const faults = ['cutAll', 'crash', 'pause'] as const;

async function leaveAndReturn(room: SimulatedRoom, person: Person, fault: keyof typeof opposites) {
  performAction(person, { type: fault });
  await room.pass(10_000);
  performAction(person, { type: opposites[fault] });
  await room.pass(4_000);
}

// Zab's liar must win an election, and Tendermint's may have used its turn to propose.
const rowsAfterFaults = protocolRows(protocolsWithLies, ['zab', 'tendermint']);

describe.each(bySuiteSize({ quick: ['pbft' as const], full: rowsAfterFaults }))(
  '%s',
  (protocol) => {
    const rules = { protocol, seats: Math.max(3, seatsForOneFault(protocol)), keepWriting: true };

    test.each(bySuiteSize({ quick: [true], full: [true, false] }))(
      'the first lie happens after all faults; the liar led: %s',
      (leads) =>
        inOrderedRoom(rules, async (room, [ana]) => {
          await room.pass(3_000);
          const liar =
            room.people.find((one) => isLeading(present(seatOn(one, one))) === leads) ?? ana;
          for (const fault of faults) await leaveAndReturn(room, liar, fault);
          expect(await expectFirstLie(room, liar)).toBe('told');
        }),
    );
  },
);

describe.each(protocolRows(['pbft', 'hotstuff', 'jolteon', 'basichotstuff', 'tendermint']))(
  '%s',
  (protocol) => {
    test('a leader that begins to lie while it is cut off is convicted after its return', () =>
      inOrderedRoom({ protocol, keepWriting: true }, async (room, [ana]) => {
        await room.pass(3_000);
        const liar = room.people.find((one) => isLeading(present(seatOn(one, one)))) ?? ana;
        performAction(liar, { type: 'cutAll' });
        startFirstLie(liar);
        await room.pass(10_000);
        performAction(liar, { type: 'healLinks' });
        const convicted = room.people.map(() => [liar.name]);
        await expectWithin(room, 15_000, () => room.people.map(convictedNamesOn), convicted);
      }));
  },
);

describe('PBFT', () => {
  const pbft = { protocol: 'pbft', keepWriting: true } as const;

  test('[P24] [P26] backups that are cut off in turn change no view, and a lie then convicts', () =>
    inOrderedRoom(pbft, async (room, [, ben, cleo]) => {
      for (const one of [cleo, ben]) await leaveAndReturn(room, one, 'cutAll');
      expect(room.people.map((one) => replicaSummaryOf(one).term)).toEqual([0, 0, 0, 0]);
      await expectFirstLie(room, ben);
      await expectOnScreens(room, room.people, convictedNamesOn, ['Ben']);
    }));

  test('[P13] with the paper’s rule, screens explain the backup that has left alone, and its lie comes in the next view', () =>
    inOrderedRoom({ ...pbft, switches: ['-complaints'] }, async (room, [ana, ben, cleo]) => {
      await leaveAndReturn(room, ben, 'cutAll');
      await expectText(
        room,
        () => headlineTextOn(ana),
        /Ben.? has left view 0, but the others stay\. .*votes again when/,
      );
      expect(await expectFirstLie(room, ben)).toBe('the next view');
      expect(headlineTextOn(ben)).toMatch(
        /^Your lie waits for the next view\. .* Only you have left this view/,
      );
      await press(room, ana, 'Crash');
      await expectOnScreens(room, [cleo], convictedNamesOn, ['Ben']);
    }));

  test.each([
    ['cutAll', 'a link to the others'],
    ['pause', 'your replica to run'],
  ] as const)('after %s, a lie waits for %s', (type, awaited) =>
    inOrderedRoom({ protocol: 'pbft' }, async (room, [, ben]) => {
      await startLying(room, ben, { what: 'PB23' });
      performAction(ben, { type });
      await expectOnScreens(room, [ben], (one) => ownLiarViewOn(one).waitsFor, awaited);
    }),
  );

  test('a room that changes to it has complaints', () =>
    inRoom(async (room) => {
      void room.facilitatorActions.repeatLieUnder('pbft');
      await expectOnScreens(room, room.people, (one) => viewOf(one).header.switches, [
        'complaints',
      ]);
    }));
});

const protocolsWithQuorum = protocolsWithLies.filter((name) => !protocolNamed(name).isUnordered);

describe.each(bySuiteSize({ quick: ['raft' as const], full: protocolRows(protocolsWithQuorum) }))(
  '%s, while a fault stands',
  (protocol) => {
    const rules = { protocol, seats: Math.max(3, seatsForOneFault(protocol)) };

    test.each([
      ['it is cut off', /^a link to the others$/],
      ['the others have crashed', /to come back$/],
      ['the others are wiped, and will not come back', /^a replica to lie to$/],
    ])('a lie that waits says that %s', (fault, sentence) =>
      inOrderedRoom(rules, async (room, [ana]) => {
        if (fault === 'it is cut off') performAction(ana, { type: 'cutAll' });
        else
          for (const one of peopleExcept(room.people, ana)) {
            performAction(one, { type: 'crash' });
            if (fault.includes('wiped')) performAction(one, { type: 'restartWiped' });
          }
        await room.pass(10_000);
        startFirstLie(ana);
        await expectText(room, () => ownLiarViewOn(ana).waitsFor ?? '', sentence);
      }),
    );
  },
);

test.each([
  [1, 'a replica to lie to'],
  [2, 'told'],
])('in a Raft of %i, the first lie ends as: %s', (seats, outcome) =>
  inOrderedRoom({ protocol: 'raft', seats }, async (room) => {
    const leader = await waitForLeader(room, room.people);
    const liar = room.people.find((one) => one !== leader) ?? leader;
    expect(await expectFirstLie(room, liar)).toBe(outcome);
  }),
);

test('in a Raft of 3, a word for a wiped follower waits for another replica, and not for its return', () =>
  inOrderedRoom({ protocol: 'raft', seats: 3 }, async (room) => {
    const leader = await waitForLeader(room, room.people);
    const [liar, victim] = peopleExcept(room.people, leader);
    performAction(present(victim), { type: 'crash' });
    performAction(present(victim), { type: 'restartWiped' });
    await room.pass(10_000);
    expect(await expectFirstLie(room, present(liar))).toBe('a replica to lie to');
  }));
