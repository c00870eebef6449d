/** Captioned scenarios of Ben-Or. `tests/ui/screens/alone/scenarios.long.test.ts` checks what the captions say. */
import type { Scenario } from '#protocols/shared/checking/scenario.ts';
import {
  manualScript,
  presetFlips,
  presetInputs,
  oneLiarOfSixScript,
  splitVotePhase,
} from './schedules.ts';

const title = 'A network that never lets them decide';
const tickAfterPhase = (phase: number): number => 150 + 200 * phase;

const equivocationCaption = {
  at: 150,
  title: 'Two faces',
  text: 'S6 lies: it tells S1 “tea”, and all others “soup”. The messages of S1 do not arrive.',
};

export const scenarios: readonly Scenario[] = [
  {
    name: 'never-decided',
    title,
    intro:
      'Two replicas want tea, and one wants soup. The network lets each of them hear the other side first.',
    script: {
      ...manualScript(title, { nodes: 3 }, [
        [...presetFlips([1, 1], [1, 1], [0, 1]), ...presetInputs(0, 0, 1)],
        ...[1, 2, 3].flatMap(splitVotePhase),
      ]),
      bug: 'coin-off',
    },
    showsPicture: true,
    versions: [
      {
        title: 'Without a coin',
        bug: 'coin-off',
        stops: [
          {
            at: tickAfterPhase(1),
            title: 'No proposal',
            text: 'Nobody has seen a majority, so nobody proposes. By a fixed rule, each takes the value that it heard.',
          },
          {
            at: tickAfterPhase(2),
            title: 'As at first',
            text: 'The values are tea, tea and soup again. The network can repeat these two phases for ever.',
          },
        ],
      },
      {
        title: 'With coins',
        bug: null,
        stops: [
          {
            at: tickAfterPhase(1),
            title: 'First flips',
            text: 'Nobody has seen a majority, so each flips its own coin. The coins differ, and the network repeats its trick.',
          },
          {
            at: tickAfterPhase(2),
            title: 'Equal flips',
            text: 'All three coins show soup. This script fixes the flips; by chance, equal flips come in one phase of four.',
          },
          {
            at: tickAfterPhase(3),
            title: 'Decided',
            text: 'There is no other side to hear any more. All three decide soup.',
          },
        ],
      },
    ],
  },
  {
    name: 'one-liar-of-six',
    title: oneLiarOfSixScript.title,
    intro:
      'Ben-Or can tolerate liars, but these replicas use the thresholds for crashes. Does one liar break them?',
    script: { ...oneLiarOfSixScript, bug: 'crash-thresholds-for-liars' },
    showsPicture: true,
    versions: [
      {
        title: 'Crash thresholds',
        bug: 'crash-thresholds-for-liars',
        stops: [
          equivocationCaption,
          {
            at: 290,
            title: 'Two decisions',
            text: 'Two proposals were enough for S1 to decide tea, and one of them was the liar’s. The others adopted the liar’s soup, and decided that.',
          },
        ],
      },
      {
        title: 'Byzantine thresholds',
        bug: null,
        stops: [
          equivocationCaption,
          {
            at: 290,
            title: 'One decision',
            text: 'Now a decision needs four proposals, so S1 did not decide tea. All decide soup.',
          },
        ],
      },
    ],
  },
];
