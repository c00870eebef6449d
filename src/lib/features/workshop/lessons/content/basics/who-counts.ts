import {
  roleAct,
  majorityValue,
  allHaveLunch,
  isAnsweredOrStuck,
  healAction,
  writeLunchAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { memberMentionOf } from '../../lesson-run.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import { majorityRow, writesRow } from '../../scenes/quorums.ts';
import { markedCell, textCell, type StepPicture } from '../../scenes/step-picture.ts';
import { logsTable } from '../../scenes/tables.ts';

const isAmong = (ids: ReportedReplica['voters'], { name }: ReportedReplica): boolean =>
  ids.some((id) => memberMentionOf(id) === name);

function votersInReach({ all, Z, seats }: ObservedCluster): StepPicture {
  const reached = majorityRow(
    'Voters in reach of {Z}',
    all,
    (one) => !isAmong(one.cutTo, Z),
    seats,
  );
  return { panels: [tallyPanel('', [reached, writesRow(Z)])] };
}

/** A table of the logs, with the membership change written as "add Z", and a row that shows who may vote. */
function logsAndVoters(observed: ObservedCluster): StepPicture {
  const { all, Z } = observed;
  const voters = majorityValue(all, (one) => one.voters) ?? [];
  const table = logsTable(observed);
  const entries = table.rows.map(({ cellOf }) => ({
    label: 'log',
    cellOf: (one: ReportedReplica) => {
      const cell = cellOf(one);
      return cell?.text === 'new voters' ? markedCell(textCell('add {Z}', cell.state)) : cell;
    },
  }));
  const mayVote = (one: ReportedReplica) => {
    if (!isAmong(voters, one)) return textCell('no', 'missing');
    return one === Z ? markedCell({ ...textCell('yes'), was: 'no' }) : textCell('yes');
  };
  const rows = [...entries, { label: 'may vote', cellOf: mayVote }];
  return { hasRing: false, panels: [{ ...table, title: '', rows }] };
}

export const whoCountsLesson: Lesson = {
  id: 'who-counts',
  title: 'Who counts?',
  subject: 'Membership changes',
  chapter: 0,
  minutes: 6,
  goal: 'Find out whose votes count when a new replica arrives.',
  assumes: ['two-are-left'],
  notes: {
    belief: 'Whoever is here has a vote.',
    talk: 'What would go wrong if any replica could join and vote?',
  },
  steps: [
    {
      title: 'Cut',
      cluster: { protocol: 'raft', seats: 3, hasNewcomer: true },
      ask: {
        given:
          '{L}, {A} and {B} have a seat. {Z} came late and has none. {A} and {B} will be cut off. Then {Z} writes pizza, and {L} agrees.',
        text: 'Can {L} and {Z} commit pizza?',
        answers: ['Yes. Two of them agree.', 'Yes, if {Z} votes for it.', 'No. Pizza has to wait.'],
        right: 2,
        why: 'Only those with a seat count. {Z} may write, but not vote.',
        situation: { will: { A: 'be cut off', B: 'be cut off', Z: 'write pizza', L: 'agree' } },
      },
      caption: 'The replicas with a seat are the voters.',
      acts: [roleAct(['A', 'B'], 'Cut all links', { links: ['L', 'A', 'B', 'Z'], cut: 'both' })],
      show: votersInReach,
      waits: 'the leader to notice',
      until: ({ L }) => !L.leads,
    },
    {
      title: 'Write',
      caption: '{Z} has no seat, but anybody may send a command.',
      acts: [writeLunchAct('Z', 'pizza')],
      show: votersInReach,
      waits: 'an answer',
      until: isAnsweredOrStuck,
      settles: true,
      recap: 'Only voters count',
      result: ({ Z }) =>
        Z.answer
          ? unexpectedOutcome('Pizza was committed.')
          : 'Pizza waits. {Z} has no seat, and reaches only 1 of 3 voters. A majority is 2.',
    },
    {
      title: 'Heal',
      acts: [roleAct(['A', 'B'], 'Heal the links', healAction)],
      show: votersInReach,
      waits: 'pizza to be committed',
      until: ({ all }) => allHaveLunch(all, 'pizza'),
    },
    {
      title: 'Admit',
      caption: 'A new seat needs a majority of the voters too.',
      acts: [roleAct('Z', 'Ask for a seat', { voters: ['L', 'A', 'B', 'Z'] })],
      show: logsAndVoters,
      waits: '{Z} to get a seat',
      until: ({ all, Z }) =>
        Z.committed === Z.log.length && [Z, ...all].every(({ voters }) => voters.length === 4),
      recap: 'They admit a newcomer',
      result: () => 'Now {Z} may vote too. This change is committed in the log, just as pizza is.',
    },
  ],
  verdict:
    'Only listed voters count, and only they can change the list. That prevents a Sybil attack: one person who votes under many names.',
};
