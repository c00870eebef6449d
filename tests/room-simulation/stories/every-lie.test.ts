/**
 * One of four tells every lie of the menu, one after the other, while all write. The simulator checks each lie
 * in the cores alone. Here it also passes the guard, the budgets and the screens of a room. Under HotStuff every
 * replica leads in turn, so one liar gets an occasion for each lie. A room that mutes a member fails every story.
 */
import { expect, test } from 'vitest';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { startLying, runLoad, performAction, press } from './helpers/actions.ts';
import { ownLiarViewOn } from './helpers/evidence.ts';
import { convictedNamesOn, sessionOf, viewOf, peopleExcept } from './helpers/screen.ts';
import { expectOnScreens, inRoom, plainDevices } from './helpers/story.ts';

const menu = harnessOf('hotstuff').behaviours;
/** Some lies need several requests in one turn of the liar, or a proposal that comes after its view. */
const roundsMax = 4;
/** Longer than the first timeout of a view. */
const lateMs = 4_000;

const liesToldBy = (liar: Person): number => sessionOf(liar).forensics.lies.at(-1)?.number ?? 0;
const declaredOn = (viewer: Person) =>
  viewOf(viewer).forensics?.budget.declared.map(({ name, what }) => [
    name,
    /\((\w+)\)/.exec(what)?.[1],
  ]);

/** `late` misses some writes, and then reaches only the liar. */
async function catchUpFromLiar(room: SimulatedRoom, late: Person, liar: Person): Promise<void> {
  const others = peopleExcept(room.people, late);
  performAction(late, { type: 'cutAll' });
  await runLoad(room, others);
  performAction(late, { type: 'setLink', fault: { peer: sessionOf(liar).id, cut: null } });
  await runLoad(room, others, { durationMs: lateMs });
  performAction(late, { type: 'healLinks' });
}

/** All write during the lie `what`. Resolves to `null` if it has changed a message, or else to what its screen says. */
async function endure(room: SimulatedRoom, liar: Person, what: string): Promise<string | null> {
  const honest = peopleExcept(room.people, liar);
  const late = present(honest[0]);
  const toldBefore = liesToldBy(liar);
  await startLying(room, liar, { what });
  await expectOnScreens(room, honest, declaredOn, [[liar.name, what]]);
  const lie = present(menu.find(({ id }) => id === what));
  if (lie.waitsFor === 'catching up') await catchUpFromLiar(room, late, liar);
  await runLoad(room, room.people, { inFlight: 2 });
  for (let round = 1; round < roundsMax && liesToldBy(liar) === toldBefore; round++) {
    performAction(late, { type: 'setLink', fault: { peer: sessionOf(liar).id, delayMs: lateMs } });
    await runLoad(room, room.people, { inFlight: 6 });
  }
  const { waitsFor } = ownLiarViewOn(liar);
  performAction(late, { type: 'healLinks' });
  await press(room, liar, 'Stop lying');
  await expectOnScreens(room, room.people, declaredOn, []);
  return liesToldBy(liar) > toldBefore ? null : `${what} waits for ${waitsFor}`;
}

test('hotstuff: the room goes on, mutes nobody, and convicts only the liar', () =>
  inRoom(
    async (room, [, ben]) => {
      const untold: string[] = [];
      for (const what of bySuiteSize({ quick: ['HB1', 'G1'], full: menu.map(({ id }) => id) })) {
        const excuse = await endure(room, ben, what);
        if (excuse) untold.push(excuse);
      }
      // The liar need not give up a view here. The simulator's `lies.long.test.ts` has that.
      expect(untold.filter((excuse) => excuse !== 'HB11 waits for a timeout')).toEqual([]);
      await expectOnScreens(room, peopleExcept(room.people, ben), convictedNamesOn, ['Ben']);
    },
    { protocol: 'hotstuff', pace: 'fast', people: plainDevices(4) },
  ));
