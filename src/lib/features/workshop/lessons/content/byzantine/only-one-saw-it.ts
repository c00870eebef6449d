import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import {
  allHaveLunch,
  asSimultaneousAct,
  crashAction,
  healAction,
  isReplicaUp,
  putAction,
  roleAct,
  unexpectedOutcome,
  type Lesson,
  type LessonStep,
  type ObservedCluster,
} from '../../lesson.ts';
import {
  causesAboveFirstWrite,
  firstCommittedWrite,
  pizzaAndSoupCommands,
} from '../../scenes/missing-rule.ts';
import { textCell, valueCell, type SeatRow, type StepPicture } from '../../scenes/step-picture.ts';
import { logsTable } from '../../scenes/tables.ts';
import {
  findSlotRun,
  slotFields,
  slotRow,
  votesRow,
  votingPhases,
} from '../../walk-throughs/pbft-slot.ts';
import {
  messagesWith,
  sendersOf,
  votesAt,
  type Transmission,
} from '../../walk-throughs/transmissions.ts';
import {
  namesOfReplicas,
  quorumCountRow,
  rolesWith,
  walkThrough,
} from '../../walk-throughs/walk-through.ts';

function findFirstView(observed: ObservedCluster) {
  const slot = findSlotRun(observed, 0);
  if (!slot) return null;
  // The COMMITs alone show who is stuck.
  return { ...slot, phases: votingPhases(slot).slice(1), observed };
}
const firstView = walkThrough(findFirstView);

/** Finds the recorded messages of the view change after which the remaining replicas commit slot 1 (PBFT §4.4). */
function findViewChange(observed: ObservedCluster) {
  const view = observed.A.terms[0] ?? 0;
  const slot = view > 0 ? findSlotRun(observed, view) : null;
  const newView = slot?.proposals.find(({ from }) => from === slot.primary);
  if (!slot || !newView) return null;
  const { primary } = slot;
  const viewChanges = messagesWith(observed.transmissions(), { name: 'VIEW-CHANGE', term: view });
  const phases = [
    { name: 'VIEW-CHANGE', rule: '3 of 4 send their proofs', messages: viewChanges },
    // Backups also forward NEW-VIEW to replicas that still ask for it; those copies are shown as side messages.
    {
      name: 'NEW-VIEW',
      rule: '1 proof suffices; highest view wins',
      messages: slot.proposals,
      aside: { label: 'forwarded copy', has: ({ from }: Transmission) => from !== primary },
    },
    ...votingPhases(slot),
  ];
  return {
    ...slot,
    phases,
    newView,
    viewChanges,
    observed,
    roleOf: rolesWith(primary, 'primary', 'backup'),
  };
}
const viewChange = walkThrough(findViewChange);

const proofsRow = (viewChanges: readonly Transmission[], { digest }: Transmission): SeatRow => ({
  label: 'slot 1: proof',
  cellOf(from) {
    const [sent] = messagesWith(viewChanges, { from });
    if (!sent) return null;
    return sent.index === 1 && sent.digest === digest
      ? { ...valueCell('pizza'), note: `view ${sent.earlierTerm}` }
      : textCell('no proof', 'missing');
  },
});

/** The view that each replica leads, in the rotation that contains `view`. */
const turnsRow = ({ L, A, B, C, seats }: ObservedCluster, view: number): SeatRow => ({
  label: 'primary of',
  cellOf(one) {
    const turn = view - (view % seats) + [L, A, B, C].indexOf(one);
    return textCell(`view ${turn}`, turn === view ? 'leads' : 'plain');
  },
});

const firstSlot = (observed: ObservedCluster): StepPicture => ({
  hasWaits: false,
  panels: [logsTable(observed, { place: 'slot', rowsMax: 1 })],
});

const preparedByOne = { protocol: 'pbft', seats: 4, scenario: 'commit-phase' } as const;

const preparedRow: SeatRow = {
  label: 'prepared in view 0',
  cellOf: ({ notes }) =>
    notes.some(({ note, number }) => note === 'prepared' && number === 0)
      ? valueCell('pizza')
      : textCell('nothing', 'missing'),
};

const commitCountRow: SeatRow = {
  label: 'COMMITs: 3 needed',
  cellOf: ({ heldVotes: [commits] }) => {
    if (!commits) return null;
    const { from, round } = commits;
    const state = from.length >= byzantineQuorum(preparedByOne.seats) ? 'done' : 'open';
    return { ...textCell(`${from.length}`, state), note: `in view ${round}` };
  },
};

/** PBFT §4.2: the same view change without the commit phase, and with it. */
const commitPhaseSteps: readonly LessonStep[] = [
  {
    title: 'Two phases',
    cluster: { ...preparedByOne, bug: 'no-commit-phase' },
    ask: {
      given:
        'We start again, now without COMMIT votes. Only {C} prepares pizza in slot 1, executes it, and crashes.',
      text: 'What can the next view put there?',
      situation: { will: { C: 'execute pizza, crash' } },
      answers: ['Any command.', 'Only pizza.', 'Nothing, until {C} is back.'],
      right: 0,
      why: 'The new primary hears from three replicas, and none of them has prepared pizza.',
    },
    caption: 'This PBFT lacks the commit phase: a prepared command counts as committed.',
    acts: [roleAct('C', 'Prepare pizza, crash, and let {A} write soup', { play: [0, 1_200] })],
    show: (observed) =>
      causesAboveFirstWrite(observed, 'Without the commit phase', [preparedRow], 'slot 1'),
    waits: 'the new view',
    until: ({ L, A, B }) => [L, A, B].every(({ committed }) => committed > 0),
    settles: true,
    result: ({ A, C }) =>
      firstCommittedWrite(C) === 'pizza' && firstCommittedWrite(A) === 'soup'
        ? '{C} has committed pizza, which nobody else had prepared. {L}, {A} and {B} have committed soup in the same slot: the logs contradict each other.'
        : unexpectedOutcome('Slot 1 has no two committed commands.'),
  },
  {
    title: 'Three phases',
    cluster: preparedByOne,
    caption: 'Now PBFT has its commit phase: a replica waits for three COMMIT votes.',
    acts: [roleAct('C', 'Play the same steps again', { play: [0, 1_200] })],
    show: (observed) =>
      causesAboveFirstWrite(
        observed,
        'With the commit phase',
        [preparedRow, commitCountRow],
        'slot 1',
      ),
    waits: 'the new view',
    until: ({ L, A, B }) => [L, A, B].every(({ committed }) => committed > 0),
    result: ({ A, C }) =>
      C.committed === 0 && firstCommittedWrite(A) === 'soup'
        ? '{C} had too few COMMIT votes, and never executed pizza. {L}, {A} and {B} have committed soup, and that contradicts nobody.'
        : unexpectedOutcome('Slot 1 has another command than soup.'),
  },
];

export const onlyOneSawItLesson: Lesson = {
  id: 'only-one-saw-it',
  title: 'Only one saw it happen',
  subject: 'View change in PBFT',
  chapter: 8,
  minutes: 10,
  goal: 'Follow each message of a view change in PBFT, after only one replica has committed a command.',
  assumes: ['trust-nobody'],
  notes: {
    belief: 'Once a command is prepared, a replica could execute it.',
    talk: 'The new primary may lie too. What do the backups check in its NEW-VIEW? Why does a replica join a view change when f + 1 others ask for it?',
  },
  commands: pizzaAndSoupCommands,
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'pbft', seats: 4, profile: 'lecture' },
      caption: 'Four replicas run PBFT. {L} is the primary of view 0.',
      acts: [
        roleAct('C', 'Stop sending', { links: 'all', cut: 'out' }),
        asSimultaneousAct(
          roleAct(
            'L',
            'Stop receiving, write pizza',
            { links: 'all', cut: 'in' },
            putAction('lunch', 'pizza'),
          ),
        ),
      ],
      waits: 'somebody to execute pizza',
      until: (observed) => {
        const { A, B, C, stillSeconds } = observed;
        const commits = findFirstView(observed)?.commits ?? [];
        return (
          allHaveLunch([C], 'pizza') &&
          [A, B].every((one) => votesAt(commits, one) >= 2) &&
          stillSeconds >= 1
        );
      },
    },
    firstView.review({
      title: 'Stuck',
      adds: [0],
      show: (run) => ({
        carries: slotFields(run),
        roleOf: rolesWith(run.observed.L, 'primary', 'backup'),
        rows: [votesRow(run, 'commits'), slotRow(run, 'commits')],
      }),
      result: ({ commits, observed: { L, A, B, C } }) =>
        [L, A, B].some(({ committed }) => committed > 0) ||
        [A, B, C].map((one) => votesAt(commits, one)).join() !== '2,2,3'
          ? unexpectedOutcome('{C} is not the only replica with three COMMITs.')
          : '{L} cannot receive, and {C} cannot send. So only {C} counted 3 COMMITs, and committed pizza in slot 1. {A} and {B} are only prepared.',
    }),
    {
      title: 'Crash',
      ask: {
        given:
          '{C} will crash. The others will give up on this view, and turn to the next primary.',
        text: 'What must they report?',
        answers: [
          'What they have committed.',
          'Only that they are alive.',
          'What they have prepared.',
        ],
        situation: { will: {} },
        right: 2,
        why: '{C} committed only after a quorum prepared. Every quorum includes an honest one of them.',
      },
      caption: 'A backup whose command waits too long gives up on the primary.',
      acts: [roleAct('C', 'Crash', crashAction)],
      show: firstSlot,
      waits: 'the timers to run out',
      until: ({ A, B, C }) => !isReplicaUp(C) && A.term > 0 && B.term > 0,
    },
    {
      title: 'Heal',
      caption: 'A new view needs three replicas.',
      acts: [roleAct('L', 'Heal the links', healAction)],
      show: () => ({ hasWaits: false }),
      waits: 'a new view',
      until: (observed) => {
        const { L, A, B } = observed;
        return [L, A, B].every(({ committed }) => committed > 0) && viewChange.isRecorded(observed);
      },
    },
    viewChange.review({
      title: 'Give up',
      adds: [0],
      settles: true,
      show: ({ view, seats, primary, viewChanges, newView, roleOf, observed }) => ({
        carries: [
          `view ${view}`,
          `checkpoint ${viewChanges[0]?.commit ?? 0}`,
          'proofs of prepared slots',
          'signature',
        ].map((text) => textCell(text)),
        roleOf,
        rows: [
          turnsRow(observed, view),
          proofsRow(viewChanges, newView),
          quorumCountRow('senders', { needed: byzantineQuorum(seats), of: seats }, (one) =>
            one === primary ? votesAt(viewChanges, one) : null,
          ),
        ],
      }),
      result: ({ viewChanges, primary }) =>
        `${namesOfReplicas(sendersOf(viewChanges))} sent VIEW-CHANGE. Each proves what it has prepared since the last checkpoint, an agreed state. Primaries rotate without an election: ${primary.name} is next.`,
    }),
    viewChange.review({
      title: 'New view',
      ask: {
        given: 'The next primary has three VIEW-CHANGEs. None shows a commit.',
        text: 'What does it propose for slot 1?',
        answers: ['A command of its own choice.', 'Pizza, as before.', 'Nothing at all.'],
        right: 1,
        why: 'A prepared command may be committed somewhere. Nobody can forge its proof: three signed votes.',
      },
      adds: [1],
      settles: true,
      show: (run) => ({
        carries: [
          `view ${run.view}`,
          `${run.newView.signatures} VIEW-CHANGEs`,
          'PRE-PREPARE: slot 1, pizza',
          'signature',
        ].map((text) => textCell(text)),
        roleOf: run.roleOf,
        rows: [proofsRow(run.viewChanges, run.newView), slotRow(run, 'proposals')],
      }),
      result: ({ primary }) =>
        `${primary.name} sent NEW-VIEW with pizza. One proof is enough, and the highest view wins. Backups check this against the enclosed VIEW-CHANGEs.`,
    }),
    viewChange.review({
      title: 'Agree',
      adds: [2, 3],
      recap: 'A view change',
      show: (run) => ({
        carries: slotFields(run),
        roleOf: run.roleOf,
        rows: [votesRow(run, 'commits'), slotRow(run, 'commits')],
      }),
      result: ({ view, commits }) =>
        `View ${view} went on as usual. After the PREPAREs, ${namesOfReplicas(sendersOf(commits))} sent COMMIT. They have pizza in the same slot as {C}.`,
    }),
    ...commitPhaseSteps,
  ],
  verdict:
    'A replica commits a command only after a quorum has prepared it. So the next primary gets a proof, and must propose that command again.',
};
