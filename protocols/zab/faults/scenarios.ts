/** A captioned scenario of Zab's four phases. `tests/ui/screens/alone/scenarios.long.test.ts` checks what the captions say. */
import type { Scenario } from '#protocols/shared/checking/scenario.ts';
import {
  manualScript,
  crash,
  deliver,
  deliverAll,
  dropAll,
  restart,
  fireTimer,
  write,
  type TickActions,
} from './schedules.ts';

const S1 = 0;
const S2 = 1;
const S3 = 2;
const S4 = 3;
const S5 = 4;
const followers = [S1, S3, S4];
const deliverToLeader = followers.map((follower) => deliver(follower, S2));
const deliverFromLeader = followers.map((follower) => deliver(S2, follower));

/** The stages of the scenario: each has a caption, and the moves that lead to it. */
const captionedStages: readonly (readonly [
  title: string,
  text: string,
  ...moves: TickActions[],
])[] = [
  [
    'The crash',
    'S5 led epoch 1, and has crashed. “pizza” is on three of five disks, but nobody knows that. “soup” is only on S5.',
    deliverAll,
    fireTimer('quiet', S1, S2, S3, S4, S5),
    deliverAll,
    write(S5, 'tea'),
    deliverAll,
    write(S5, 'pizza'),
    [deliver(S5, S1), deliver(S5, S2)],
    write(S5, 'soup'),
    [crash(S5), dropAll],
  ],
  [
    'Election',
    'Phase 0: each replica repeats the best history that it has heard of. S1 and S2 have the best, and the later one wins. S2 may not serve yet.',
    fireTimer('election', S1, S2, S3, S4),
    deliverAll,
    fireTimer('quiet', S1, S2, S3, S4),
  ],
  [
    'Discovery',
    'Phase 1: a majority has promised epoch 2 to S2, so epoch 1 can commit nothing more. None of them has a better history. The followers’ labels are still 1.',
    deliverToLeader,
    deliverFromLeader,
    deliverToLeader,
  ],
  [
    'Synchronisation',
    'Phase 2: S3 and S4 have copied “pizza”. Each follower wrote the label 2 together with the history, never before it.',
    deliverFromLeader,
  ],
  [
    'Broadcast',
    'Phase 3: a majority holds the history under label 2, so all of it is committed, “pizza” too. Raft would need a new entry for that. Only now does S2 serve.',
    deliverAll,
  ],
  [
    'S5 returns',
    'S5 has restarted, and passed phases 1 and 2. It has removed “soup”: the leader lacks it, so it was never committed.',
    restart(S5),
    fireTimer('heartbeat', S2),
    deliverAll,
  ],
];

const movesOf = (playedStages: typeof captionedStages): TickActions[] =>
  playedStages.flatMap(([, , ...moves]) => moves);
const title = 'Four phases: first equal logs, then new commands';

export const scenarios: readonly Scenario[] = [
  {
    name: 'four-phases',
    title,
    intro: 'A leader crashes with two open transactions. Which of them survives?',
    script: manualScript(title, 5, movesOf(captionedStages)),
    showsPicture: true,
    versions: [
      {
        title: '',
        bug: null,
        stops: captionedStages.map(([title, text], i) => ({
          title,
          text,
          at: 100 * movesOf(captionedStages.slice(0, i + 1)).length + 50,
        })),
      },
    ],
  },
];
