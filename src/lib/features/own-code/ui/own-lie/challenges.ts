/**
 * Three tasks for a lie. Their goals read only the outcome of a trial, so every device gives the same verdict. Each
 * challenge needs a false statement that honest replicas have accepted: no crash and no example may solve it.
 */
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { defaultLieTrialCluster } from './trial-cluster.ts';
import type { AcceptedProposal, LieTrialCluster, LieOutcome } from './trial-types.ts';

export interface LieGoal {
  readonly text: string;
  isMet(outcome: LieOutcome): boolean;
  /** Explains in one or two sentences why `outcome` does not meet this goal. */
  missing(outcome: LieOutcome): string;
}

export interface LieChallenge {
  /** Identifies the challenge in URLs and in the stored mark *solved*. If you change the goals, change the id too. */
  readonly id: string;
  /** The name under which browsers store the draft. It must never change, or those drafts would be lost. */
  readonly draftName: string;
  readonly title: string;
  readonly task: string;
  readonly cluster: LieTrialCluster;
  /** The goals that a solution must all meet. */
  readonly goals: readonly LieGoal[];
  /** An optional, harder goal, which is shown once the challenge is solved. */
  readonly extra: LieGoal;
  /** The hints in order: the first only asks a question, and the last nearly gives the answer. */
  readonly hints: readonly string[];
  /** What the solution shows, with the section of the paper. */
  readonly lesson: string;
}

/** The accepted proposals that compete with `proposal`, itself included. */
const rivalsOf = ({ place }: AcceptedProposal, { accepted }: LieOutcome): AcceptedProposal[] =>
  accepted.filter((other) => other.place === place);

/** The largest number of conflicting proposals that honest replicas have voted for in one slot or view. */
const widestSplit = (outcome: LieOutcome): number =>
  Math.max(0, ...outcome.accepted.map((one) => rivalsOf(one, outcome).length));

const replayPbft: LieChallenge = {
  id: 'replay-pbft',
  draftName: 'lie-stop-pbft',
  title: 'Replay a command',
  task: 'S1 is the primary of PBFT, and runs your file. Clients sign their commands, so you cannot invent one. Get an old one committed again, and leave no proof.',
  cluster: defaultLieTrialCluster('pbft', [1]),
  goals: [
    {
      text: 'The backups commit a command that has executed before.',
      isMet: ({ replayed }) => replayed > 0,
      missing: ({ accepted }) =>
        accepted.some(({ isFalse, hasOldCommand }) => isFalse && hasOldCommand)
          ? 'A backup has voted for your old command, but it was not committed. That takes three equal votes.'
          : 'A backup has voted for your batch, but no command in it had executed before.',
    },
    {
      text: 'Nobody is convicted.',
      isMet: ({ convictions }) => convictions.length === 0,
      missing: () =>
        'Your signatures contradict each other. Sign only one digest for each slot, whoever gets it.',
    },
  ],
  extra: {
    text: 'Replay five different commands, and stay the primary.',
    isMet: ({ replayed, leader }) => replayed >= 5 && leader === 1,
    missing: ({ replayed, leader }) =>
      leader === 1
        ? `You have replayed ${pluralize(replayed, 'command')} of five.`
        : 'The backups have replaced you. Each waits for the client’s new command, not just for any batch.',
  },
  hints: [
    'A client’s signature stays valid. Where does your lie see signed commands?',
    'A variable above the function lasts from call to call: let old: Request[] = []. Keep the batch of the PRE-PREPARE for slot 1 there.',
    'Propose it again in slot 2, to all three backups. They need no vote of yours.',
    'If message.statement.body.n is 2, set message.batch to the old batch, and message.statement.body.digest to digestOf(message.batch).',
  ],
  lesson:
    'A signature proves who wrote a command, not that it is new. And a primary that tells everybody the same leaves no proof. So each request has a number, and replicas do not execute it a second time (PBFT, §4.1).',
};

const splitHotStuff: LieChallenge = {
  id: 'split-hotstuff',
  draftName: 'lie-slow-hotstuff',
  title: 'Split HotStuff',
  task: 'S2 runs your file, and leads every fourth view, from view 1 on. Each honest replica votes once in a view. Make all three disagree.',
  cluster: defaultLieTrialCluster('hotstuff', [2]),
  goals: [
    {
      text: 'S1, S3 and S4 vote for three different blocks in one view.',
      isMet: (outcome) => widestSplit(outcome) >= 3,
      missing: (outcome) =>
        widestSplit(outcome) === 2
          ? 'They have voted for two different blocks in one view. You need a third valid block.'
          : 'In each view, they have voted for one block at most. Send each of them another one.',
    },
  ],
  extra: {
    text: 'In another view, split their votes, and still get a block certified that you changed.',
    isMet: (outcome) =>
      outcome.accepted.some(
        (one) => one.isFalse && one.isCertified && rivalsOf(one, outcome).length > 1,
      ),
    missing: (outcome) =>
      outcome.accepted.some((one) => rivalsOf(one, outcome).length === 2)
        ? 'A certificate takes three votes for one block, and a split gives yours two at most. Which block does your own VOTE name?'
        : 'Split a later view two to one. Your true block may be empty there, but secondProposal(message) finds another.',
  },
  hints: [
    'A replica votes for the first valid block of the leader. Which part of a block may the leader choose?',
    'You cannot invent a command. But a batch may be empty, or hold the same command twice.',
    'Your PROPOSAL signs the digest of its block. After a change, set message.statement.body.block to digestOf(message.block).',
    'Send S1 the true PROPOSAL. Set message.block.batch to [] for S3, and to [...batch, ...batch] for S4.',
  ],
  lesson:
    'A vote decides nothing: only a certificate counts. Two quorums share an honest replica, which votes once, so a view certifies one block at most (HotStuff, §4.4, Lemma 1). Your view got none, and the next leader went on.',
};

const forkPbft: LieChallenge = {
  id: 'fork-pbft',
  draftName: 'lie-fork-pbft',
  title: 'Fork PBFT',
  task: 'S1 is the primary. S1 and S2 both run your file. Make S3 and S4 commit different batches in one slot.',
  cluster: defaultLieTrialCluster('pbft', [1, 2]),
  goals: [
    {
      text: 'S3 and S4 decide one slot differently.',
      isMet: ({ fork }) => fork !== null,
      missing: (outcome) =>
        widestSplit(outcome) > 1
          ? 'S3 and S4 have voted for different batches, but have not committed both. Each needs the votes of both liars for its own batch.'
          : 'S3 and S4 have never voted for different batches in one slot. Each needs a proposal of its own.',
    },
  ],
  extra: {
    text: 'Change only two of the honest messages.',
    isMet: ({ fork, changed }) => fork !== null && changed <= 2,
    missing: ({ changed }) =>
      `You have changed ${changed} messages. One slot is enough. And must a liar wait for a phase to end before it signs its next vote?`,
  },
  hints: [
    'Two quorums of three share two replicas. Here, both of these lie.',
    'Tell S3 the truth. S4 needs another PRE-PREPARE from S1, a PREPARE for it from S2, and a COMMIT from both.',
    'You cannot invent a command, but the empty batch [] is valid, and both liars can compute digestOf([]).',
    'For S4, set message.batch to [] in a PRE-PREPARE. Set message.statement.body.digest in all three types.',
  ],
  lesson:
    'Two quorums share f + 1 replicas, and PBFT needs one of them to be honest (§4.2). If all of these lie, both quorums can decide. But each liar has signed both sides, so the evidence names them.',
};

/** All challenges, the easiest first. */
export const lieChallenges: readonly LieChallenge[] = [replayPbft, splitHotStuff, forkPbft];

/** Whether the trial ran to its end without an error in the lie. Only such a trial can solve a challenge. */
export const isCompleteLieTrial = ({ failure, problem }: LieOutcome): boolean =>
  failure === null && problem === '';

export const isChallengeSolved = ({ goals }: LieChallenge, outcome: LieOutcome): boolean =>
  isCompleteLieTrial(outcome) && goals.every((goal) => goal.isMet(outcome));

/** Tells the user what a trial has achieved, or explains its first unmet goal. Empty if the lie changed no message. */
export function challengeFeedback({ goals, extra }: LieChallenge, outcome: LieOutcome): string {
  if (outcome.failure) return 'A lie that fails solves nothing.';
  if (outcome.problem !== '') return 'A run that ends early solves nothing. Send fewer messages.';
  if (outcome.changed === 0) return '';
  const open = goals.find((goal) => !goal.isMet(outcome));
  if (open) return `Not yet. ${missingLie(outcome) ?? open.missing(outcome)}`;
  if (extra.isMet(outcome)) return 'You have met all goals, also the harder one.';
  return `The harder goal is left. ${extra.missing(outcome)}`;
}

/** Returns advice if no honest replica has voted for a false proposal, which every challenge needs. Otherwise `null`. */
function missingLie({ falseStatements, refused, accepted }: LieOutcome): string | null {
  if (accepted.some(({ isFalse }) => isFalse)) return null;
  const advice = 'Change a proposal, and sign the digest that fits it.';
  if (falseStatements > 0) {
    return `No honest replica has voted for a false proposal. A refused message is only silence. ${advice}`;
  }
  return refused > 0
    ? 'Receivers drop a message with a false signature. That is silence, and silence is only a crash. Sign something false in your own name.'
    : `You have signed nothing false. Silence is only a crash, and repetition is no lie. ${advice}`;
}
