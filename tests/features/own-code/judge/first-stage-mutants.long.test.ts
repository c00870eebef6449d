/** Stage 1 fails each mechanical change to its solution, unless the change is listed here with a reason. */
import { expect, test } from 'vitest';
import { judgeFiles } from '#features/own-code/judge/judge.ts';
import { sandbox } from '../../../runtime/sandbox/sandbox-fixtures.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';
import { solutionOf } from '../ui/code/task-demands.ts';
import { solutionMutantsOf } from './solution-mutants.ts';

const survivorsByReason = {
  'Equivalent: only the order of terms matters, and each election sets `votes` first': [
    'top: 0 → 1',
    'top: 0 → 1 (2)',
    'top: 0 → -1 (2)',
  ],
  'Equivalent: the term stays, only a Vote has `granted`, and `null + me` is `me`': [
    'onMessage: m.term > saved.term → m.term >= saved.term',
    "onMessage: m.type === 'Vote' → true",
    'becomeLeader: leader = me → leader += me',
  ],
  'Equivalent: `onVote` ignores the sender, and `onAppended` is empty': [
    'onMessage: from → me (2)',
    'onMessage: from → me (4)',
    "onMessage: m.type === 'Appended' → true",
    "onMessage: m.type === 'Appended' → false",
    "onMessage: m.type === 'Appended' → m.type !== 'Appended'",
    `onMessage: 'Appended' → ""`,
    'onMessage: onAppended(from, m); → ;',
    "onMessage: if (m.type === 'Appended') onAppended(from, m); → ;",
  ],
  'Harmless: a leader sends one more heartbeat': [
    "onTimer: name === 'heartbeat' && role === 'leader' → name === 'heartbeat' || role === 'leader'",
    "onTimer: name === 'heartbeat' → true",
  ],
  'Not in the task: whom a candidate or a leader names as `leader`': [
    'startElection: leader = null; → ;',
    'becomeLeader: leader = me; → ;',
  ],
  'Stage 2: no leader steps down yet': [
    "onTimer: name === 'election' → true",
    "onTimer: role === 'leader' → true",
  ],
  'Stage 2: no message of an older term arrives yet': [
    'onMessage: m.term > saved.term → true',
    'onRequestVote: saved.term → m.term',
    'onAppend: saved.term → m.term',
  ],
  'Stage 2: nobody refuses a vote yet, and a late one only makes the leader send a heartbeat': [
    "onVote: role !== 'candidate' || !m.granted → false",
    "onVote: role !== 'candidate' || !m.granted → role !== 'candidate' && !m.granted",
    "onVote: role !== 'candidate' → false",
    "onVote: if (role !== 'candidate' || !m.granted) return; → ;",
  ],
  'Stage 3: the skeleton gives `sendAppend`, and nobody reads its indices yet': [
    'sendAppend: 0 → 1',
    'sendAppend: 0 → 1 (2)',
    'sendAppend: 0 → 1 (3)',
  ],
};
const survivors = Object.values(survivorsByReason).flat();

/** The mutants that only one run or one check finds. The quick size has only these. */
const sentences = {
  'startElection: votes = 1 → votes += 1': 'S1 leads term 2 with only 2 of 4 votes.',
  'startElection: 1 → 2': 'S1 stood for election, and went from term 0 to term 2.',
  'startElection: 0 → 1': 'S1 asked for votes with lastLogIndex 1 and lastLogTerm 0',
  'onMessage: saved.term = m.term → saved.term += m.term': 'of term 2, but is in term 3.',
  "onAppend: role = 'follower'; → ;": 'but is still a candidate.',
  'onAppend: answer(true, 0); → ;': 'the leader of term 1, but did not answer it.',
  'onAppend: true → false': 'but answered without success.',
  'onAppend: 0 → 1': 'answered with matchIndex 1, but has no such entry.',
};

const mutants = await solutionMutantsOf(solutionOf(1));
const failureOf = (source: string) => judgeFiles(sandbox, [source], { upTo: 1 }).failure;

test('each listed mutant exists', () => {
  const names = mutants.map(({ name }) => name);
  expect(names).toEqual(
    expect.arrayContaining(nonEmpty([...survivors, ...Object.keys(sentences)])),
  );
});

test.each(Object.entries(sentences))('%s is explained', (name, sentence) => {
  const { source } = present(mutants.find((mutant) => mutant.name === name));
  expect(failureOf(source)?.sentence).toContain(sentence);
});

if (isFullSize) {
  test.each(mutants)('$name', ({ name, source }) => {
    const failure = failureOf(source);
    expect(failure === null, failure?.sentence).toBe(survivors.includes(name));
  });
}
