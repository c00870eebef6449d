/**
 * One of four tells every lie of the menu, one after the other, while all write. The simulator checks each lie
 * in the cores alone. Here it also passes the guard, the budgets and the screens of a room. Under HotStuff every
 * replica leads in turn, so one liar gets an occasion for each lie. A room that mutes a member fails every story.
 */
import { expect, test } from 'vitest';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { present } from '../../setup/present.ts';
import { size } from '../../setup/size.ts';
import type { Classroom } from '../classroom.ts';
import type { Person } from '../person.ts';
import { lie, load, perform, press } from './helpers/actions.ts';
import { convictedOn, sessionOf, viewOf, without } from './helpers/screen.ts';
import { expectOnScreens, inRoom, people } from './helpers/story.ts';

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

/** All write during the lie `what`. Resolves to whether it has changed a message. */
async function endure(room: Classroom, liar: Person, what: string): Promise<boolean> {
  const honest = without(room.people, liar);
  const late = present(honest[0]);
  const toldBefore = liesToldBy(liar);
  await lie(room, liar, { what });
  await expectOnScreens(room, honest, declaredOn, [[liar.name, what]]);
  await load(room, room.people, { inFlight: 2 });
  for (let round = 1; round < roundsMax && liesToldBy(liar) === toldBefore; round++) {
    perform(late, { type: 'setLink', fault: { peer: sessionOf(liar).id, delayMs: lateMs } });
    await load(room, room.people, { inFlight: 6 });
  }
  perform(late, { type: 'healLinks' });
  await press(room, liar, 'Stop lying');
  await expectOnScreens(room, room.people, declaredOn, []);
  return liesToldBy(liar) > toldBefore;
}

test('hotstuff: the room goes on, mutes nobody, and convicts only the liar', () =>
  inRoom(
    async (room, [, ben]) => {
      const menu = harnessOf('hotstuff').behaviours.map(({ id }) => id);
      const untold: string[] = [];
      for (const what of size({ quick: ['HB1', 'G1'], full: menu })) {
        if (!(await endure(room, ben, what))) untold.push(what);
      }
      expect(untold).toEqual([]);
      await expectOnScreens(room, without(room.people, ben), convictedOn, ['Ben']);
    },
    { protocol: 'hotstuff', pace: 'fast', people: people(4) },
  ));
