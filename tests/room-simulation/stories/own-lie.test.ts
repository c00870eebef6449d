/** A lie that a person has typed, in a running room of PBFT and in its saved run. */
import { expect, test } from 'vitest';
import { ownLieId } from '#protocols/shared/checking/behaviour.ts';
import { formatFailure } from '#protocols/shared/contract/sandbox.ts';
import { lieSourceOf } from '../../runtime/lie/solutions.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { performAction, writeKey } from './helpers/actions.ts';
import { replaySummaryOf, saveRun, gunzipText } from './helpers/saved-run.ts';
import { convictedNamesOn, storeKeysOn, peopleExcept, sessionOf } from './helpers/screen.ts';
import { declaredFaultsOn, ownLiarViewOn } from './helpers/evidence.ts';
import { expectOnScreens, inRoom, plainDevices, waitFor } from './helpers/story.ts';

const fourWithPbft = { protocol: 'pbft', people: plainDevices(4) } as const;

async function startLying(room: SimulatedRoom, liar: Person, source: string): Promise<void> {
  const behaviour = { what: ownLieId, to: null, with: [], when: null, source };
  performAction(liar, { type: 'behave', behaviours: [behaviour] });
  await waitFor(
    room,
    5_000,
    () => ownLiarViewOn(liar).lying.length > 0 && !ownLiarViewOn(liar).isLoading,
  );
  await room.pass(1_000);
}

test('an own lie is declared with its first changed message, is convicted, ends when lies are forbidden, and replays', () =>
  inRoom(async (room, [ana, ben]) => {
    const twoVotes = lieSourceOf(`  if (message.type !== 'PREPARE') return [message];
  const other = JSON.parse(JSON.stringify(message));
  other.statement.body.digest = digestOf('a secret soup');
  return [message, other];`);
    await startLying(room, ben, twoVotes);
    expect(ownLiarViewOn(ben).isDeclared).toBe(false);
    expect(declaredFaultsOn(ana)).toEqual([]);

    await writeKey(room, ana, 'lunch');
    await expectOnScreens(room, peopleExcept(room.people, ben), convictedNamesOn, ['Ben']);
    await expectOnScreens(room, room.people, declaredFaultsOn, ['Ben lies (X1)']);

    void room.facilitatorActions.allowLies(false);
    await expectOnScreens(room, room.people, declaredFaultsOn, []);
    const { lying, refusedBecause, lies } = ownLiarViewOn(ben);
    expect([lying, refusedBecause]).toEqual([[], 'The facilitator does not allow lies.']);
    expect(lies).not.toEqual([]);
    await writeKey(room, ana, 'drink');
    await expectOnScreens(room, [ben], storeKeysOn, ['drink', 'lunch']);
    await room.pass(1_000);
    expect(ownLiarViewOn(ben).lies).toEqual(lies);

    const { file } = await saveRun(room, ana);
    expect(gunzipText(file)).toContain('a secret soup');
    const { title } = await replaySummaryOf(file, 'run');
    expect(title).toContain('every effect and every write is equal');
  }, fourWithPbft));

test('an own lie ends with an error if it sends a command that is too long for a room', () =>
  inRoom(async (room, [ana, ben]) => {
    const longValues =
      lieSourceOf(`  for (const { command } of message.requests ?? []) command.value = 'x'.repeat(1600);
  return [message];`);
    await startLying(room, ben, longValues);
    await writeKey(room, ben, 'lunch');
    const failure = await waitFor(room, 5_000, () => ownLiarViewOn(ben).own?.failure);
    expect(failure.text).toBe('A command in a room has at most 1600 bytes.');
    expect(declaredFaultsOn(ana)).toEqual([]);
  }, fourWithPbft));

test('an own lie that hangs ends with its line, is never declared, and its replica goes on', () =>
  inRoom(async (room, [ana, ben]) => {
    await startLying(
      room,
      ben,
      lieSourceOf(`  while (message.type === 'COMMIT');\n  return [message];`),
    );
    await writeKey(room, ana, 'lunch');
    const failure = await waitFor(room, 5_000, () => ownLiarViewOn(ben).own?.failure);
    expect(formatFailure(failure)).toMatch(/^Line 2: .* does not end/);
    await writeKey(room, ana, 'drink');
    await expectOnScreens(room, [ben], storeKeysOn, ['drink', 'lunch']);
    expect(declaredFaultsOn(ana)).toEqual([]);
  }, fourWithPbft));

test('what an own lie prints does not quote a guest who was removed', () =>
  inRoom(async (room, [ana, , cleo]) => {
    const printing =
      lieSourceOf(`  console.log('I send', JSON.stringify(message.requests ?? message.batch));
  return message.type === 'PRE-PREPARE' || message.type === 'REQUEST' ? [message, message] : [message];`);
    await startLying(room, ana, printing);
    await writeKey(room, cleo, 'RUDE');
    const quotesOn = (viewer: Person) =>
      JSON.stringify(ownLiarViewOn(viewer).own?.sent).includes('RUDE');
    await expectOnScreens(room, [ana], quotesOn, true);
    void room.facilitatorActions.remove(sessionOf(cleo).id);
    await expectOnScreens(room, [ana], quotesOn, false);
  }, fourWithPbft));
