/** The roles of an experiment, and what reports can make of its outcome and its count. */
import { describe, expect, test } from 'vitest';
import { experimentResultOf } from '#runtime/groups/experiments/results.ts';
import { dealRoles } from '#runtime/groups/experiments/roles.ts';
import { isOrWasMember } from '#runtime/groups/picture.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { advanceTrial } from '#runtime/groups/experiments/trial.ts';
import { groupQuorum } from '#runtime/groups/rules.ts';
import {
  experimentNames,
  experiments,
  type ExperimentName,
} from '#runtime/hall/experiment-messages.ts';
import type { GroupClusterReport, GroupReplicaReport } from '#runtime/hall/group-messages.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { present } from '../../setup/present.ts';
import { committingGroup, replicaReport } from './committing-group.ts';

const words = [2, 0] as const;
const told = words;
const counted = (hasEffect: boolean) => ({ hasEffect, hasFurtherLiars: false });

/** A group that has its roles. Seat 0 leads. */
function trying(experiment: ExperimentName, people: number) {
  const members = committingGroup(people, experiments[experiment].protocol);
  const { group, picture, witnesses } = members;
  const isMember = (id: MemberId) => isOrWasMember(group, id);
  /** @param waitedMs for how long the group has been in its state */
  const advance = (waitedMs = 0) => {
    const scene = { experiment, picture: picture(), witnesses: present(witnesses()) };
    const trial = advanceTrial(group.trial, { ...scene, isMember, waitIn: () => waitedMs });
    if (trial !== 'stuck') group.trial = trial;
    return trial === 'stuck' ? trial : trial.outcome;
  };
  const report = (
    seat: number,
    own: Partial<GroupReplicaReport>,
    rest: Partial<GroupClusterReport> = {},
  ) => members.say(seat, { replicas: [replicaReport(seat, own)], ...rest });
  advance();
  return { ...members, advance, report, seats: [...Array(people).keys()] };
}

/** All members report what the lie really does. `forged` changes the word in single reports. */
function afterLie(experiment: ExperimentName, people: number, forged: Record<number, number> = {}) {
  const one = trying(experiment, people);
  const { accomplices, victims } = present(one.group.trial.deal);
  const liars = [0, ...accomplices];
  const forks = experiment !== 'pbft-liar';
  for (const seat of one.seats) {
    const says = forged[seat] ?? words[forks && victims.includes(seat) ? 1 : 0];
    one.report(
      seat,
      { says, lies: liars.includes(seat) },
      {
        liars: liars.length,
        convicted: liars,
        harm: forks ? 'forked' : null,
        ...(seat === 0 && { told }),
      },
    );
  }
  return one;
}

describe('the roles', () => {
  function dealt(experiment: ExperimentName, people: number, away: readonly number[] = []) {
    const { statuses, picture } = committingGroup(people, experiments[experiment].protocol);
    for (const seat of away) statuses.delete(r(seat));
    return dealRoles(experiment, 'a'.repeat(16), { ...picture(), leader: 1 });
  }

  /** The liars, and the honest replicas that are told each word. */
  function sidesOf(experiment: ExperimentName, people: number, away: readonly number[] = []) {
    const { actor, accomplices, victims } = present(dealt(experiment, people, away));
    const roles = [actor, ...accomplices, ...victims, ...away];
    expect([actor, new Set(roles).size]).toEqual([1, roles.length]);
    return { liars: 1 + accomplices.length, first: people - roles.length, second: victims.length };
  }

  const rows = [
    { people: 4, away: [], liars: 2 },
    { people: 5, away: [], liars: 3 },
    { people: 6, away: [], liars: 2 },
    { people: 7, away: [], liars: 3 },
    { people: 6, away: [0], liars: 3 },
    { people: 7, away: [6], liars: 4 },
  ];

  test.each(rows)(
    'a conspiracy among $people, with $away away, has $liars liars, and each word exactly a quorum',
    ({ people, away, liars }) => {
      const side = groupQuorum('pbft', people) - liars;
      expect(sidesOf('pbft-conspiracy', people, away)).toEqual({
        liars,
        first: side,
        second: side,
      });
    },
  );

  test.each(rows)(
    'one liar of PBFT among $people, with $away away, gets a quorum for only the first word',
    ({ people, away }) => {
      const { liars, first, second } = sidesOf('pbft-liar', people, away);
      const quorum = groupQuorum('pbft', people);
      expect([liars, liars + first]).toEqual([1, quorum]);
      expect(second).toBeGreaterThan(0);
      expect(liars + second).toBeLessThan(quorum);
    },
  );

  test.each([
    [3, [], 1, 1],
    [4, [], 2, 1],
    [5, [], 2, 2],
    [6, [], 3, 2],
    [7, [], 3, 3],
    [5, [3, 4], 1, 1],
  ])(
    'the liar of Raft among %i, with %j away, tells %i the first word and %i the second',
    (people, away, first, second) => {
      expect(sidesOf('raft-liar', people, away)).toEqual({ liars: 1, first, second });
    },
  );

  test.each([3, 4, 5, 6, 7])('a crash among %i goes to the leader', (people) => {
    for (const experiment of ['leader-crash', 'lost-quorum'] as const)
      expect(sidesOf(experiment, people)).toEqual({ liars: 1, first: people - 1, second: 0 });
  });

  test.each(experimentNames)(
    '%s has none without a leader, or if one more fault would be too many',
    (experiment) => {
      const { protocol } = experiments[experiment];
      const leaderless = { ...committingGroup(5, protocol).picture(), leader: null };
      expect(dealRoles(experiment, 'a'.repeat(16), leaderless)).toBeNull();
      expect(dealt(experiment, protocol === 'raft' ? 3 : 4, [2])).toBeNull();
    },
  );
});

describe('a group that plays its roles', () => {
  test.each([
    ['raft-liar', true, [null, 0, 0, 1]],
    ['pbft-liar', false, [null, 0, 0, 0]],
    ['pbft-conspiracy', true, [null, null, 0, 1]],
  ] as const)(
    'is done with %s at once, and its lie is the example',
    (experiment, isBroken, says) => {
      const { advance, group } = afterLie(experiment, 4);
      expect(advance()).toEqual(counted(isBroken));
      const { count, example } = experimentResultOf(experiment, [group]);
      expect(count).toMatchObject({ clusters: 1, withEffect: Number(isBroken) });
      expect(example).toMatchObject({ words, seats: says.map((word) => ({ says: word })) });
    },
  );

  test('has replaced its leader only when the others commit under another', () => {
    const { advance, report } = trying('leader-crash', 3);
    report(0, { condition: 'crashed' });
    expect(advance()).toBeNull();
    for (const seat of [1, 2]) report(seat, { leader: 2 });
    expect(advance()).toEqual(counted(true));
  });

  test('says so if nobody takes over', () => {
    const { advance, report } = trying('leader-crash', 3);
    report(0, { condition: 'crashed' });
    for (const seat of [1, 2]) report(seat, { leader: null, commits: false });
    expect([advance(), advance(Infinity)]).toEqual([null, counted(false)]);
  });

  test('loses its quorum with the third leader of five', () => {
    const { advance, report, seats } = trying('lost-quorum', 5);
    const outcomes = [0, 1, 2].map((leader) => {
      for (const seat of seats.slice(leader)) report(seat, { leader });
      advance();
      report(leader, { condition: 'crashed' });
      for (const seat of seats.slice(leader + 1)) report(seat, { leader: null, commits: false });
      return advance();
    });
    expect(outcomes).toEqual([null, null, counted(true)]);
  });

  test('begins again if the phone of its liar stays away', () => {
    const { advance, statuses } = trying('pbft-liar', 4);
    statuses.delete(r(0));
    expect([advance(), advance(15_000)]).toEqual([null, 'stuck']);
  });

  test('keeps its outcome and its lie when all phones reload', () => {
    const { advance, report, seats, group } = afterLie('raft-liar', 5);
    advance();
    const before = group.trial;
    for (const seat of seats) report(seat, {});
    advance();
    expect(group.trial).toEqual(before);
  });
});

test('a group in which most see further liars is counted apart, for good', () => {
  const { advance, report, seats, group } = afterLie('pbft-liar', 4);
  advance();
  for (const seat of [0, 1, 2]) report(seat, {}, { liars: 2, harm: 'forked' });
  advance();
  for (const seat of seats) report(seat, {}, { liars: 1 });
  advance();
  expect(experimentResultOf('pbft-liar', [group])).toEqual({
    count: {
      experiment: 'pbft-liar',
      clusters: 0,
      withEffect: 0,
      apart: { clusters: 1, broken: 1 },
    },
    example: null,
  });
});

describe('[T4] one member', () => {
  const claims = { harm: 'forked', liars: 4, convicted: [0, 1, 2, 3], told } as const;
  const rows = experimentNames.flatMap((experiment) =>
    [0, 3].flatMap((forger) =>
      (['running', 'crashed', 'paused', 'forked', 'stopped'] as const).map(
        (condition) => [experiment, forger, condition] as const,
      ),
    ),
  );

  test.each(rows)(
    'gives %s no outcome if it has seat %i, and calls all replicas %s',
    (experiment, forger, condition) => {
      const { advance, say, seats } = trying(experiment, 4);
      const replicas = seats.map((seat) =>
        replicaReport(seat, { condition, leader: 3, lies: true, says: words[1] }),
      );
      say(forger, { ...claims, replicas });
      expect(advance()).toBeNull();
      expect([null, 'stuck']).toContain(advance(Infinity));
    },
  );

  test('cannot break a group that has survived, or have it counted apart', () => {
    const { advance, report } = afterLie('pbft-liar', 4);
    advance();
    report(3, { condition: 'forked', says: words[1] }, claims);
    expect(advance(Infinity)).toEqual(counted(false));
  });

  test('cannot hide a fork', () => {
    const { advance, report } = afterLie('raft-liar', 3);
    report(2, { says: words[0] });
    expect(advance(Infinity)).toEqual(counted(true));
  });

  test.each(['raft-liar', 'pbft-liar'] as const)(
    'gives %s no outcome by words that nobody else has seen',
    (experiment) => {
      const { advance, report, seats, group } = trying(experiment, 4);
      // The others have received only its declaration.
      for (const seat of seats) report(seat, {}, { liars: 1 });
      report(0, { lies: true, says: words[0] }, { liars: 1, told });
      expect([advance(30_000), advance(Infinity)]).toEqual([null, 'stuck']);
      expect(experimentResultOf(experiment, [group])).toMatchObject({
        count: { clusters: 0 },
        example: null,
      });
    },
  );

  test('cannot put a stranger into the picture, even if all others agree', () => {
    const { advance, group, say } = trying('raft-liar', 3);
    const seats = [r(0), r(1), r(9)];
    for (const seat of [0, 1, 2])
      say(seat, { seats, replicas: [replicaReport(seat)], liars: 1, harm: 'forked', told });
    expect(advance(Infinity)).toEqual(counted(true));
    expect(group.trial.lie).toBeNull();
  });

  test('cannot choose the words of the lie without its role', () => {
    const { advance, report, group } = trying('raft-liar', 4);
    report(3, {}, { told });
    advance();
    expect(group.trial.lie).toBeNull();
  });

  test.each([
    ['raft-liar', 1, words[1]],
    ['raft-liar', 3, words[0]],
    ['pbft-liar', 3, words[1]],
    ['pbft-conspiracy', 2, words[1]],
  ] as const)('puts no false copy on the wall in %s, from seat %i', (experiment, seat, says) => {
    const forged = afterLie(experiment, 4, { [seat]: says });
    const honest = afterLie(experiment, 7);
    expect(forged.advance(Infinity)).toEqual(honest.advance());
    expect(experimentResultOf(experiment, [forged.group]).example).toBeNull();
    const { count, example } = experimentResultOf(experiment, [forged.group, honest.group]);
    expect([count.clusters, example]).toEqual([2, honest.group.trial.lie]);
  });

  test.each([
    ['other words', [1, 0]],
    ['its words in the other order', [0, 2]],
  ] as const)(
    'loses the wall to an honest group if it is the liar, and reports %s',
    (_, claimed) => {
      for (const experiment of ['raft-liar', 'pbft-liar'] as const) {
        const { advance, report, group } = afterLie(experiment, 4);
        report(0, { lies: true }, { liars: 1, told: claimed });
        expect(advance(Infinity)).toEqual(counted(experiment === 'raft-liar'));
        const honest = afterLie(experiment, 7);
        honest.advance();
        const { example } = experimentResultOf(experiment, [group, honest.group]);
        expect(example).toEqual(honest.group.trial.lie);
      }
    },
  );
});

test.each([
  [false, counted(false)],
  [true, 'stuck'],
])(
  'a conspiracy without a fork counts unless a tab was interrupted (%s)',
  (isInterrupted, outcome) => {
    const { advance, report, seats } = trying('pbft-conspiracy', 4);
    for (const seat of seats) {
      const own = {
        ...(seat === 0 && { told }),
        ...(seat === 3 && isInterrupted && { wasInterrupted: true as const }),
      };
      report(seat, { says: words[0] }, { liars: 2, convicted: [0, 1], ...own });
    }
    expect([advance(), advance(Infinity)]).toEqual([null, outcome]);
  },
);

test('the count leaves out groups that are not done or empty, and the example is nearest to four seats', () => {
  const done = [7, 3, 5, 3].map((people) => afterLie('raft-liar', people));
  for (const { advance } of done) advance();
  present(done[1]).group.members = [];
  const groups = [...done, trying('raft-liar', 3)].map(({ group }) => group);
  const { count, example } = experimentResultOf('raft-liar', groups);
  expect([count.withEffect, count.clusters, example?.seats.length]).toEqual([3, 3, 5]);
});
