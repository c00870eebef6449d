/** The table of ballots and acceptors, at the moments of the scenarios. */
import { expect, test } from 'vitest';
import { scenarios } from '#protocols/paxos/faults/scenarios.ts';
import {
  currentSlotOf,
  ballotGridOf,
  chosenAndKnownTimes,
} from '#ui/cluster/protocols/paxos/ballot-grid.ts';
import { playTimeline } from '../../screens/alone/timeline-helpers.ts';
import { present } from '../../../setup/present.ts';

async function shown(name: string, bug: string | null = null) {
  const { script } = scenarios.find((one) => one.name === name) ?? expect.fail();
  const { moments } = (await playTimeline({ ...script, bug })).run;
  const tableAt = (now: number) => {
    const { seats } = moments.findLast(({ at }) => at <= now)?.picture ?? expect.fail();
    return ballotGridOf(seats, currentSlotOf(seats) ?? 0);
  };
  return { moments, tableAt };
}

test('a value is chosen before anybody knows it; promises close its row, and the next row copies its card', async () => {
  const { moments, tableAt } = await shown('chosen-and-unknown');
  expect(tableAt(390).text).toBe('Nothing is chosen yet.');
  expect(tableAt(590).text).toBe('“put lunch = pizza” is chosen, and nobody knows it yet.');
  const { rows, text } = tableAt(890);
  expect(text).toContain('Eva wanted put lunch = soup, but must propose put lunch = pizza');
  expect(rows[1]?.cells.map(({ isClosed }) => isClosed)).toEqual([true, false, true, false, true]);
  expect(rows[0]?.cells[2]?.card).toEqual(present(rows[1]).chosen);
  expect(tableAt(1_000).slot).toBe(1);
  const { chosenAt, knownAt } = chosenAndKnownTimes(moments, 1, 1_000);
  expect([chosenAt, knownAt].map((at) => Math.floor((at ?? 0) / 100))).toEqual([4, 9]);
  expect(chosenAndKnownTimes(moments, 1, 590).knownAt).toBeNull();
});

test('two chosen values are named', async () => {
  expect((await shown('chosen-and-unknown', 'own-value')).tableAt(1_000).text).toContain(
    'are both chosen',
  );
});

test('the ballots of a duel alternate, until one proposer waits', async () => {
  const { rows, text } = (await shown('duel')).tableAt(1_350);
  expect(rows.map(({ side }) => side).join('')).toBe('1010101010');
  expect(text).toMatch(/duel: 10 ballots without a choice\. Back-off holds Ben\./);
});

test('three equal votes of five are not chosen in a fast step', async () => {
  const { rows, chosen } = (await shown('collision')).tableAt(590);
  expect([chosen, rows[0]?.note]).toEqual([null, 'fast: 4 equal votes needed']);
  expect(new Set(rows[0]?.cells.map(({ card }) => card?.colour)).size).toBe(2);
});
