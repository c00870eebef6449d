/** A lie that a person has typed, in a running room of PBFT and in its saved run. */
import { expect, test } from 'vitest';
import { ownLieId } from '#protocols/shared/checking/behaviour.ts';
import { failureInWords } from '#protocols/shared/contract/sandbox.ts';
import { lieOf } from '../../runtime/lie/solutions.ts';
import type { Classroom } from '../classroom.ts';
import type { Person } from '../person.ts';
import { perform, write } from './helpers/actions.ts';
import { replayWordsOf, saveRun, textIn } from './helpers/saved.ts';
import { convictedOn, keysOn, without } from './helpers/screen.ts';
import { declaredOn, liarOn } from './helpers/evidence.ts';
import { expectOnScreens, inRoom, people, waitFor } from './helpers/story.ts';

const fourWithPbft = { protocol: 'pbft', people: people(4) } as const;

async function startLying(room: Classroom, liar: Person, source: string): Promise<void> {
  const behaviour = { what: ownLieId, to: null, with: [], when: null, source };
  perform(liar, { type: 'behave', behaviours: [behaviour] });
  await waitFor(room, 5_000, () => liarOn(liar).lying.length > 0 && !liarOn(liar).isLoading);
  await room.pass(1_000);
}

test('an own lie is declared with its first changed message, is convicted, ends when lies are forbidden, and replays', () =>
  inRoom(async (room, [ana, ben]) => {
    const twoVotes = lieOf(`  if (message.type !== 'PREPARE') return [message];
  const other = JSON.parse(JSON.stringify(message));
  other.statement.body.digest = digestOf('a secret soup');
  return [message, other];`);
    await startLying(room, ben, twoVotes);
    expect(liarOn(ben).isDeclared).toBe(false);
    expect(declaredOn(ana)).toEqual([]);

    await write(room, ana, 'lunch');
    await expectOnScreens(room, without(room.people, ben), convictedOn, ['Ben']);
    await expectOnScreens(room, room.people, declaredOn, ['Ben lies (X1)']);

    void room.orders.allowLies(false);
    await expectOnScreens(room, room.people, declaredOn, []);
    const { lying, refusedBecause, lies } = liarOn(ben);
    expect([lying, refusedBecause]).toEqual([[], 'The facilitator does not allow lies.']);
    expect(lies).not.toEqual([]);
    await write(room, ana, 'drink');
    await expectOnScreens(room, [ben], keysOn, ['drink', 'lunch']);
    await room.pass(1_000);
    expect(liarOn(ben).lies).toEqual(lies);

    const { file } = await saveRun(room, ana);
    expect(textIn(file)).toContain('a secret soup');
    const { title } = await replayWordsOf(file, 'run');
    expect(title).toContain('every effect and every write is equal');
  }, fourWithPbft));

test('an own lie that hangs ends with its line, is never declared, and its replica goes on', () =>
  inRoom(async (room, [ana, ben]) => {
    await startLying(room, ben, lieOf(`  while (message.type === 'COMMIT');\n  return [message];`));
    await write(room, ana, 'lunch');
    const failure = await waitFor(room, 5_000, () => liarOn(ben).own?.failure);
    expect(failureInWords(failure)).toMatch(/^Line 2: .* does not end/);
    await write(room, ana, 'drink');
    await expectOnScreens(room, [ben], keysOn, ['drink', 'lunch']);
    expect(declaredOn(ana)).toEqual([]);
  }, fourWithPbft));
