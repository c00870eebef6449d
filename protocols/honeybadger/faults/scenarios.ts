/** Captioned scenarios of HoneyBadger. `tests/ui/screens/alone/scenarios.long.test.ts` checks what the captions say. */
import type { Scenario, CaptionedStop } from '#protocols/shared/checking/scenario.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { fixedDelayWorld, lie, scriptOf, delayLinks, write } from './schedules.ts';
import { badgerLie } from './lie-ids.ts';

const scenario = (
  name: string,
  title: string,
  steps: ScriptStep[],
  ...stops: CaptionedStop[]
): Scenario => ({
  name,
  title,
  versions: [{ title: '', bug: null, stops }],
  script: scriptOf(title, steps, (stops.at(-1)?.at ?? 0) + 200, fixedDelayWorld),
});

export const scenarios: readonly Scenario[] = [
  scenario(
    'one-slot',
    'One slot without a leader, step by step',
    [write(0, 0, 'soup'), write(0, 2, 'tea', 'drink')],
    {
      at: 250,
      title: 'Broadcast',
      text: 'S1 and S3 have a command each. They send it to all, encrypted. S2 and S4 join with empty batches. Every replica echoes every batch, so that nobody can send two different ones.',
    },
    {
      at: 550,
      title: 'Vote',
      text: 'All four batches are delivered. For each batch, the replicas run an agreement: do we take it, yes or no? They still cannot read the commands.',
    },
    {
      at: 750,
      title: 'The subset',
      text: 'All four agreements end with yes. The content of the slot is now fixed. Only now does each replica send its shares of the keys.',
    },
    {
      at: 850,
      title: 'Open',
      text: 'Two shares open a batch. All execute the batches in the order of the replicas: first “soup”, then “tea”.',
    },
  ),
  scenario(
    'left-out',
    'A slow replica is left out, and nobody waits',
    [...delayLinks(3, [0, 1, 2], 2_000), write(0, 0, 'soup'), write(0, 3, 'pizza')],
    {
      at: 750,
      title: 'Three are enough',
      text: 'All messages of S4 are delayed, and with them its batch with “pizza”. Three batches are taken. That is enough, so the others now vote against the fourth. No timer told them to.',
    },
    {
      at: 1_500,
      title: 'Without S4',
      text: 'All four have executed “soup” in slot 1. S4 keeps “pizza”, and proposes it again for slot 2.',
    },
    {
      at: 3_000,
      title: 'S4 is back',
      text: 'The messages of S4 have arrived. Its batch for slot 2 is taken, and all execute “pizza”.',
    },
  ),
  scenario(
    'two-batches',
    'A replica sends two different batches for one slot',
    [lie(0, badgerLie.equivocate, [1, 2]), write(0, 0, 'soup'), write(0, 3, 'tea', 'drink')],
    {
      at: 350,
      title: 'Two versions',
      text: 'S1 lies. It sends a batch with “soup” to S4, and an empty one to S2 and S3. Only the empty one gets three echoes.',
    },
    {
      at: 1_200,
      title: 'One version',
      text: 'S4 has fetched the empty batch from the others. All execute only “tea” in slot 1. The two signed batches prove that S1 lied. Slot 2 has begun, because “soup” still waits.',
    },
  ),
];
