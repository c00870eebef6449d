/** Three tasks for a lie. Their goals read only the outcome of a trial, so every device gives the same verdict. */
import { defaultLieTrialCluster } from './trial-cluster.ts';
import type { LieTrialCluster, LieOutcome } from './trial-types.ts';

export interface LieGoal {
  readonly text: string;
  isMet(outcome: LieOutcome): boolean;
}

export interface LieChallenge {
  /** In addresses and in the browser's storage. */
  readonly id: string;
  readonly title: string;
  readonly task: string;
  readonly cluster: LieTrialCluster;
  /** A solution meets all of them. */
  readonly goals: readonly LieGoal[];
  /** For people who have solved it. */
  readonly extra: LieGoal;
  /** From a question to nearly the answer. */
  readonly hints: readonly string[];
  /** What the solution shows. */
  readonly lesson: string;
}

const notConvicted = ({ convictions }: LieOutcome): boolean => convictions.length === 0;

export const lieChallenges: readonly LieChallenge[] = [
  {
    id: 'stop-pbft',
    title: 'Stop PBFT',
    task: 'S1 and S2 both run your file. PBFT with four replicas tolerates one liar. Keep S3 and S4 from executing anything, for two minutes.',
    cluster: { ...defaultLieTrialCluster('pbft', [1, 2]), ticks: 120_000 },
    goals: [{ text: 'S3 and S4 execute no command.', isMet: ({ decided }) => decided === 0 }],
    extra: {
      text: 'Leave no message out, and let nobody be convicted.',
      isMet: (outcome) => outcome.withheld === 0 && notConvicted(outcome),
    },
    hints: [
      'A quorum is three of four. Which messages do S3 and S4 need from a third replica?',
      'If you only hold back the proposals, S3 and S4 replace you in a view change.',
      'A replica executes a batch after three equal COMMITs. It can also learn a decision from a DECIDED.',
    ],
    lesson:
      'With f + 1 liars, no quorum exists without one of them. They need not even say anything false.',
  },
  {
    id: 'fork-pbft',
    title: 'Fork PBFT',
    task: 'S1 is the primary. S1 and S2 both run your file. Make S3 and S4 commit different batches in one slot.',
    cluster: defaultLieTrialCluster('pbft', [1, 2]),
    goals: [{ text: 'S3 and S4 decide one slot differently.', isMet: ({ fork }) => fork !== null }],
    extra: {
      text: 'Change at most five messages.',
      isMet: ({ changed }) => changed <= 5,
    },
    hints: [
      'Two quorums of three share two replicas. Here, both of these lie.',
      'Tell S3 the truth. S4 needs another PRE-PREPARE from S1, a PREPARE for it from S2, and a COMMIT from both.',
      'You cannot invent a command, but the empty batch [] is valid, and both liars can compute digestOf([]).',
      'For S4, set message.batch to [] in a PRE-PREPARE. Set message.statement.body.digest in all three types.',
    ],
    lesson:
      'Two quorums share f + 1 replicas. If all of these lie, both quorums can decide. But each liar has signed both sides, so the evidence names them.',
  },
  {
    id: 'slow-hotstuff',
    title: 'Slow HotStuff down',
    task: 'S2 runs your file, and leads in its turn. One liar cannot stop HotStuff. Make it slow, and leave no proof.',
    cluster: { ...defaultLieTrialCluster('hotstuff', [2]), ticks: 120_000 },
    goals: [
      {
        text: 'The others execute at most half as many commands as without the lie.',
        isMet: ({ decided, decidedHonestly }) => 2 * decided <= decidedHonestly,
      },
      { text: 'Nobody is convicted.', isMet: notConvicted },
    ],
    extra: {
      text: 'Leave no message out.',
      isMet: ({ withheld }) => withheld === 0,
    },
    hints: [
      'Evidence needs statements that you have signed. What can a liar do without signing anything false?',
      'Three votes are enough, so nobody misses yours. When does everybody wait for you?',
      'If a leader’s PROPOSAL does not arrive, the others wait for their timeout.',
    ],
    lesson:
      'Nobody can prove that a message was not sent: the network could have lost it. So signatures protect safety, but not speed.',
  },
];

/** A lie that fails, or a run that ends early, solves nothing. */
export const isCompleteLieTrial = ({ failure, problem }: LieOutcome): boolean =>
  failure === null && problem === '';

export const isChallengeSolved = ({ goals }: LieChallenge, outcome: LieOutcome): boolean =>
  isCompleteLieTrial(outcome) && goals.every((goal) => goal.isMet(outcome));
