import { raftLie } from '#protocols/raft/faults/lie-ids.ts';
import { pbftLie } from '#protocols/pbft/faults/lie-ids.ts';
import { forgedCommand } from '#protocols/shared/contract/service/forged-command.ts';
import {
  roleAct,
  allHaveLunch,
  writeLunchAct,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
} from '../../lesson.ts';
import {
  equivocationPicture,
  firstProposalsOf,
  votesForProposals,
} from '../../scenes/equivocation.ts';
import { textCell, valueCell, type StepPicture } from '../../scenes/step-picture.ts';

const write = asSimultaneousAct(writeLunchAct('A', 'pizza'));
const invented = forgedCommand.value;

const haveAllCommitted = ({ A, B, C, D }: ObservedCluster): boolean =>
  allHaveLunch([A, C, D], 'pizza') && B.committed >= A.committed;

/** Each honest replica's lunch. The lie is an arrow, once L reports that it has proposed the write as a lying leader. */
function lieAndLunches({ L, A, B, C, D, historyOf }: ObservedCluster): StepPicture {
  const hasLied = historyOf(L).some(
    ({ replica }) => replica.isLying && replica.leads && replica.firstEntry !== '',
  );
  const facts = [A, B, C, D].flatMap((of) => {
    const { lunch } = of.store;
    if (!lunch) return [];
    const cell = valueCell(lunch, 'done');
    return { of, cell: lunch === invented ? { ...cell, isWrong: true, note: 'honest' } : cell };
  });
  const lie = textCell(`lie: ${invented}`, 'fault');
  return { hasWaits: false, facts, arrows: hasLied ? [[L, B, lie]] : [] };
}

export const oneLiarLesson: Lesson = {
  id: 'one-liar',
  title: 'One liar in five',
  subject: 'Byzantine faults',
  chapter: 7,
  minutes: 7,
  goal: 'Compare what one lying replica can do in Raft and in PBFT.',
  assumes: ['one-list'],
  notes: {
    belief: 'Five replicas tolerate two bad ones.',
    talk: 'Who runs the replicas of your systems? Could one of them lie? PBFT helps here because a command counts only with the signature of its client, which no replica can forge. Two quorums of four need six honest votes, and there are only four. If no proposal gets a quorum, the replicas replace the leader.',
  },
  commands: [forgedCommand],
  steps: [
    {
      title: 'Raft',
      cluster: { protocol: 'raft', seats: 5 },
      ask: {
        given:
          'Five Raft replicas keep working if two of them crash. Now nobody crashes, but the leader will lie.',
        text: 'How many liars does Raft tolerate?',
        answers: ['None.', 'One.', 'Two.'],
        right: 0,
        why: 'Raft assumes that every message is true. Followers never compare what they got.',
      },
      caption: 'Only {L} may lie. The other four follow all rules.',
      acts: [roleAct('L', 'Lie to {B}', { lie: raftLie.equivocate, to: 'B' }), write],
      show: lieAndLunches,
      waits: 'pizza to be committed',
      until: haveAllCommitted,
      settles: true,
      recap: 'Raft trusts',
      result: ({ B }) =>
        allHaveLunch([B], invented)
          ? `{L} lied to {B}. A Raft follower must trust its leader, so {B} has committed ${invented}. The others have pizza.`
          : unexpectedOutcome('{B} got the true command.'),
    },
    {
      title: 'PBFT',
      cluster: { protocol: 'pbft', seats: 5 },
      caption:
        'Now they run PBFT. Each command needs its client’s signature, which nobody else can make.',
      acts: [roleAct('L', 'Lie to {B}', { lie: pbftLie.forgeRequest, to: 'B' }), write],
      show: lieAndLunches,
      waits: 'each replica to show its lunch',
      until: haveAllCommitted,
      result: ({ B }) =>
        allHaveLunch([B], 'pizza')
          ? `{L} lied to {B} again, but no client had signed ${invented}. So {B} has committed pizza, like the others. PBFT commits only commands from clients: this is validity.`
          : unexpectedOutcome('{B} has not committed pizza.'),
    },
    {
      title: 'Two proposals',
      // With this profile, the liar waits long enough for the second command of a slow phone.
      cluster: { protocol: 'pbft', seats: 5, profile: 'lecture' },
      caption: 'A slot is a place in the log. Signing two proposals for it convicts {L}.',
      acts: [
        roleAct('L', 'Send conflicting proposals', { lie: pbftLie.equivocate, to: ['C', 'D'] }),
        write,
        asSimultaneousAct(writeLunchAct('D', 'soup')),
      ],
      show: (observed) => ({
        ...equivocationPicture(observed),
        panels: [votesForProposals(observed)],
      }),
      waits: 'the others to compare proposals',
      until: ({ L, all, convicted }) =>
        convicted.includes(L) && all.every((one) => one === L || one.firstEntry !== ''),
      recap: 'PBFT counts',
      result: (observed) =>
        firstProposalsOf(observed).length === 2
          ? '{L} proposed pizza to some, and soup to others: this is equivocation. A commit needs 4 votes, a quorum. Honest replicas vote only once, so pizza and soup cannot both get 4.'
          : unexpectedOutcome('The others do not report two different proposals.'),
    },
  ],
  verdict:
    'One Byzantine replica, a liar, breaks Raft. Under one PBFT leader, conflicting proposals never both get a quorum. So PBFT is safe even without convicting the liar.',
};
