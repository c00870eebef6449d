/** Captioned scenarios of Paxos. `tests/ui/screens/alone/scenarios.long.test.ts` checks what the captions say. */
import type { Scenario, CaptionedStop } from '#protocols/shared/checking/scenario.ts';
import { stepsAt, type Script } from '#protocols/shared/checking/schedule.ts';
import { timers } from '../state.ts';
import {
  manualSteps,
  chosenButNotLearned,
  deliverFrom,
  deliverAll,
  equalDelayWorld,
  newLeaderFindsGaps,
  fireTimer,
  scriptOf,
  triggerElection,
  clientWrite,
} from './schedules.ts';

const captionAt = (at: number, title: string, text: string): CaptionedStop => ({ at, title, text });

function scenarioOf(
  name: string,
  script: Script,
  intro: string,
  stops: readonly CaptionedStop[],
): Scenario {
  return {
    name,
    title: script.title,
    intro,
    script,
    showsPicture: true,
    versions: [{ title: '', bug: null, stops }],
  };
}

const valueChosenCaption = captionAt(
  590,
  'Chosen',
  'Ana, Ben and Ida have accepted “pizza” in ballot 1, so it is chosen. Ben has crashed before their answers came. Nobody knows it.',
);

const unlearnedValueScenario: Scenario = {
  ...scenarioOf(
    'chosen-and-unknown',
    chosenButNotLearned,
    'Ben wants pizza, and Eva will want soup.',
    [],
  ),
  versions: [
    {
      title: 'With the rule',
      bug: null,
      stops: [
        valueChosenCaption,
        captionAt(
          890,
          'Eva asks',
          'Eva wants “soup”, and has three promises for ballot 2. Ana has reported “pizza”. Eva cannot know who else has it, so she must propose it.',
        ),
        captionAt(
          1_000,
          'Known',
          'Ballot 2 has chosen “pizza” again, and now the replicas know it. “Soup” has the next slot.',
        ),
      ],
    },
    {
      title: 'Without the rule',
      bug: 'own-value',
      stops: [
        valueChosenCaption,
        captionAt(
          1_000,
          'Two values',
          'Eva has ignored the report of Ana. Ballot 1 has chosen “pizza” and ballot 2 “soup”, for the same slot.',
        ),
      ],
    },
  ],
};

/** Cuts the losing proposer's back-off short eight times, to keep the duel going (SPS5). */
const earlyRetrySteps = Array.from({ length: 8 }, (_, i) =>
  stepsAt(220 + 120 * i, fireTimer(1 + (i % 2), timers.retry)),
);
const duelingProposers: Script = {
  ...scriptOf(
    ['paxos', 5, 'Two proposers duel'],
    [...stepsAt(0, clientWrite(1, 'pizza'), clientWrite(2, 'soup')), ...earlyRetrySteps.flat()],
    equalDelayWorld,
  ),
  until: 2_400,
};

/** Two values reach the acceptors in different orders, and neither gets a fast quorum (FPS3). */
const fastVotesCollide = scriptOf(
  ['fastpaxos', 5, 'Two values collide'],
  manualSteps(
    triggerElection(0, 5),
    deliverAll,
    clientWrite(1, 'pizza'),
    clientWrite(4, 'soup'),
    [...deliverFrom(1, 0, 2), ...deliverFrom(4, 3)],
    deliverAll,
    [fireTimer(0, timers.heartbeat), deliverAll],
  ),
);

export const scenarios: readonly Scenario[] = [
  unlearnedValueScenario,
  scenarioOf(
    'duel',
    duelingProposers,
    'Ben and Eva write at the same time. At first, neither waits after a lost ballot.',
    [
      captionAt(
        1_200,
        'Duel',
        'Each Prepare has arrived before the Accept of the other. After ten ballots nothing is chosen, and nobody broke a rule. From now on, the loser waits.',
      ),
      captionAt(
        2_400,
        'Back-off',
        'Ben has waited, so Eva had time for both phases. The other value has the next slot.',
      ),
    ],
  ),
  scenarioOf('gaps', newLeaderFindsGaps, 'Ana will lead, and send three commands.', [
    {
      at: 790,
      title: 'Crash',
      text: 'Ana has proposed slots 1, 2 and 3, and has crashed. Only slot 3 has reached Ben.',
      slot: 3,
    },
    {
      at: 1_100,
      title: 'No-ops',
      text: 'Ben leads. “Pizza” may be chosen, so it keeps slot 3. No promise reports slots 1 and 2, so they get no-ops.',
      slot: 3,
    },
  ]),
  scenarioOf(
    'collision',
    fastVotesCollide,
    'Ana will open the fast path. Then Ben and Leo write at the same time.',
    [
      captionAt(
        590,
        'Collision',
        'Each acceptor has voted for the first value that it got: three for “pizza”, two for “soup”. A fast step needs four equal votes.',
      ),
      captionAt(
        800,
        'Recovery',
        'Ana has taken the votes as promises, and has proposed one of the values in a classic step. The other has the next slot.',
      ),
    ],
  ),
];
