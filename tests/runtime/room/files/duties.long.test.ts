/** What a file does not do for progress. `audit.long.test.ts` shows that no right file is named. */
import { expect, test } from 'vitest';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { Duty } from '#protocols/own/room-outline.ts';
import { RoomReplica } from '#protocols/own/room-replica.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { codeSkeletonOf } from '#features/own-code/ui/code/course/skeleton.ts';
import { applyReplacements } from '../../../features/own-code/judge/files/replacements.ts';
import { sandbox } from '../../sandbox/sandbox-fixtures.ts';
import { numberedMemberId } from '../guard/guard-fixture.ts';
import { StudentFileCluster } from './student-file-cluster.ts';

const sampleWith = (old: string, replacement: string): string =>
  applyReplacements(sampleSource, [[old, replacement]]);

const electionTimer = "setTimer('election', timing.electionMin, timing.electionMax);";

const overstating = sampleWith('matchIndex: index', 'matchIndex: index + 1');

const missing: readonly (readonly [duty: Duty, what: string, source: string])[] = [
  ['stands', 'the first skeleton', codeSkeletonOf(1)],
  ['stores', 'the second skeleton', codeSkeletonOf(2)],
  ['stores', 'the third skeleton', codeSkeletonOf(3)],
  [
    'stores',
    'an entry without its command',
    sampleWith('term, command }', 'term, command: null }'),
  ],
  ['waits', 'a very short timeout', sampleWith(electionTimer, "setTimer('election', 5, 9);")],
  [
    'waits',
    'a timer that no heartbeat restarts',
    sampleWith('becomeFollower(from);\n    waitForLeader();', 'becomeFollower(from);'),
  ],
  ['varies', 'one timeout', sampleWith(electionTimer, "setTimer('election', timing.electionMin);")],
  ['heartbeats', 'no timer for them', sampleWith("setTimer('heartbeat', timing.heartbeat);", '')],
  ['describes', 'a wrong prevLogTerm', sampleWith('Term: termAt(prevLogIndex)', 'Term: 0')],
  ['sends', 'no entries', sampleWith('prevLogIndex + 16', 'prevLogIndex')],
  [
    'repairs',
    'no way back',
    sampleWith('const before = nextIndex[from];', 'if (!m.success) return;\n  const before = 1e9;')
      // Each new entry is sent as if the followers had all before it.
      .replace(
        '  sendToAll();\n}\n\nfunction sendToAll',
        '  nextIndex.fill(saved.log.length + 1);\n$&',
      ),
  ],
  ['commits', 'no commit', sampleWith('commitUpTo(onMajority)', '{}')],
  ['commits', 'another command', sampleWith('saved.log[commitIndex - 1].command', 'null')],
  ['tells', 'no leaderCommit', sampleWith('leaderCommit: commitIndex', 'leaderCommit: 0')],
  [
    'answers',
    'no Appended',
    sampleWith("send(from, { type: 'Appended', term: saved.term, success: true,", 'void ({'),
  ],
  ['confirms', 'matchIndex 0', sampleWith('matchIndex: index', 'matchIndex: 0')],
  ['confirms', 'one entry too many', overstating],
  ['applies', 'no commit', sampleWith('commitUpTo(Math.min(m.leaderCommit, index));', '')],
  ['leads', 'votes that are not counted', sampleWith('votes.add(from);', '')],
  ['votes', 'a vote that is never free', sampleWith('saved.votedFor === null ||', '')],
  [
    'standsAgain',
    'one election only',
    sampleWith('  }\n  waitForLeader();\n}', '  }\n}').replace("m.type === 'Vote'", 'false'),
  ],
];

test.each(missing)('three replicas miss the duty “%s” with %s', (duty, _, source) => {
  const sources = [source, source, source];
  const cluster = new StudentFileCluster({ sources, seed: 1, isCalm: true });
  cluster.run(12 * profiles.fast.electionTicksMax, () => cluster.missedAt(0, 1, 2).includes(duty));
  expect(cluster.missedAt(0, 1, 2)).toContain(duty);
});

test('a follower that confirms too much is named, and ends no right leader', () => {
  const late = overstating.replace('timing.electionMin,', 'timing.electionMax,');
  const sources = [sampleSource, sampleSource, late];
  const cluster = new StudentFileCluster({ sources, seed: 1, isCalm: true }).run(1_500);
  expect([cluster.missedAt(0, 1), cluster.missedAt(2)]).toEqual([[], ['confirms']]);
  expect(cluster.commitIndex).toBeGreaterThan(1);
});

test('a follower need not name its place in the answer to a heartbeat', () => {
  const source = sampleWith('matchIndex: index', 'matchIndex: m.entries.length > 0 ? index : 0');
  const cluster = new StudentFileCluster({
    sources: [source, source, source],
    seed: 1,
    isCalm: true,
  });
  expect(cluster.run(2_500).missedAt(0, 1, 2)).toEqual([]);
});

test('a timeout that has grown with a failed election may stay long after a vote', () => {
  const source = applyReplacements(sampleSource, [
    [
      electionTimer,
      "setTimer('election', factor * timing.electionMin, factor * timing.electionMax);",
    ],
    ['let commitIndex = 0;', 'let commitIndex = 0;\nlet factor = 1;'],
    ['saved.term++;', 'saved.term++;\n  factor = 8;'],
  ]);
  const voters = [0, 1, 2].map(numberedMemberId);
  const self = numberedMemberId(0);
  const context = { self, voters, timing: profiles.fast, service: new Service() };
  const replica = new RoomReplica(context, { sandbox, source }, {});
  replica.step({ type: 'start', durable: new Map(), incarnation: 1 });
  replica.step({ type: 'answer', answer: { type: 'flipped', value: 1 } });
  replica.step({ type: 'timeout', timer: 'election' });
  const message = { type: 'RequestVote', term: 2, lastLogIndex: 0, lastLogTerm: 0 } as const;
  replica.step({ type: 'receive', from: numberedMemberId(1), message });
  expect(replica.state).toMatchObject({ role: 'follower', term: 2, missedDuty: null });
});
