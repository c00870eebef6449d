import { describe, expect, test } from 'vitest';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { slowDisk } from '#protocols/shared/contract/disk-fault.ts';
import { protocolNamed, type RoomProtocolName, roomProtocolNames } from '#protocols/registry.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import { captionOf, headlineOf } from '#ui/cluster/headline/headline.ts';
import { titleText } from '#ui/cluster/headline/line.ts';
import { type HeadlineContext, newsMs, standstillMs } from '#ui/cluster/headline/situation.ts';
import type { LiarView } from '#ui/cluster/lies/evidence/forensics.ts';
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import {
  linkFaultFixture,
  logEntryFixture,
  seatFixture,
  summaryFixture,
  testMemberId,
} from '../model/fixtures.ts';

type Change = Partial<SeatView> & { readonly says?: Partial<ReplicaSummary> };

/** Ana, Ben, Cleo, Dan and more, as another tab sees them. Ana leads term 1 unless `changes` say otherwise. */
function pictureOf(protocol: RoomProtocolName, changes: readonly Change[]): StagePicture {
  const quorum = protocolNamed(protocol).quorum(changes.length);
  const seats = changes.map(({ says, ...change }, i) => {
    const role = i === 0 ? 'leader' : 'follower';
    const summary = summaryFixture({ role, leader: testMemberId(0), ...says });
    return seatFixture(i, { summary, confirmationsNeeded: change.mine ? 1 : 2, ...change });
  });
  const title = 'two votes for one slot';
  const convictions = seats.flatMap(({ id, liar }) =>
    liar === 'convicted'
      ? ({ accused: id, title, statements: [] } as unknown as ConvictionView)
      : [],
  );
  return {
    header: { epoch: 1, protocol, quorum, switches: [], partition: null },
    seats,
    convictions,
    flights: [],
    commands: [],
    store: { entries: [], total: 0, holder: '' },
    lie: null,
    isForked: false,
  };
}

const roomOf = (over: Partial<RoomHeader> = {}) =>
  ({
    writing: 'on',
    partition: null,
    nextEpoch: null,
    bug: null,
    frozen: false,
    facilitator: false,
    facilitatorName: 'Zoe',
    facilitation: { absences: [], frozenUntil: null, isByHand: false, isBetweenEpochs: false },
    ...over,
  }) as RoomHeader;

/** `before` was shown for a minute, and `now` has been shown for `ageMs`. */
function after(before: StagePicture, now: StagePicture, ageMs: number): HeadlineContext {
  const moments = [
    { at: 0, picture: before },
    { at: 60_000, picture: now },
  ];
  return { history: { run: { moments, events: [] }, now: 60_000 + ageMs } };
}

function words(picture: StagePicture, context?: HeadlineContext): string {
  const headline = headlineOf(picture, context);
  return `${titleText(headline)} | ${headline.reason}`;
}

const crashed: Change = { condition: 'crashed' };
const me: Change = { mine: true };
const cutFrom = (...peers: number[]): Change => ({
  faults: peers.map((peer) => linkFaultFixture(peer, { cut: 'both' })),
});
const followsBen = { term: 2, leader: testMemberId(1) };
const benLeads: Change = { says: { ...followsBen, role: 'leader' } };

describe('a calm cluster', () => {
  test.each([
    [
      'pbft',
      'Ana leads, and all four agree. | A commit needs 3 of 4 replicas, so 1 may fail or lie.',
    ],
    [
      'hotstuff',
      'Leaders take turns, and all four agree. | A commit needs 3 of 4 replicas, so 1 may fail or lie. A write takes 4 views, and the leader changes with each view.',
    ],
    [
      'honeybadger',
      'Nobody leads, and all four agree. | A commit needs 3 of 4 replicas, so 1 may fail or lie.',
    ],
    ['own', 'Ana leads, and all four agree. | A commit needs 3 of 4 replicas, so 1 may fail.'],
  ] as const)('under %s', (protocol, expected) => {
    expect(words(pictureOf(protocol, [{}, {}, {}, {}]))).toBe(expected);
  });

  test('says "you" to its own person, but not on a wall or in a caption', () => {
    const picture = pictureOf('raft', [me, {}]);
    expect(words(picture)).toBe(
      'You lead, and both agree. | A commit needs 2 of 2 replicas, so none may fail.',
    );
    expect(words(picture, { isPublic: true })).toMatch(/^Ana leads/);
    expect(captionOf(picture)).toBe('Ana leads, and both agree.');
  });

  test('says that all agree only if they do', () => {
    const candidate = pictureOf('raft', [{}, {}, { says: { role: 'candidate' } }]);
    expect(words(candidate)).toMatch(/^Ana leads, and 2 of 3 agree. \| Cleo does not follow now/);
    const log = (entry = logEntryFixture(1, 1)): Change => ({
      says: { commitIndex: 1, log: [entry] },
    });
    const other = { ...logEntryFixture(2, 1), index: 1 };
    expect(words(pictureOf('raft', [log(), log(), log(other)]))).toBe(
      'Ana leads. | Ana and Cleo report different commands for entry 1.',
    );
  });

  test('a replica is behind only if it lacks what was committed seconds ago', () => {
    const ahead: Change = { says: { commitIndex: 5 } };
    const before = pictureOf('raft', [{}, {}, {}]);
    const now = pictureOf('raft', [ahead, ahead, {}]);
    expect(headlineOf(now, after(before, now, 1_000)).topic).toBe('calm');
    expect(words(now, after(before, now, 5_000))).toMatch(/^Cleo is behind/);
  });

  test('says that the room rests', () => {
    const room = roomOf({ writing: 'resting' });
    expect(words(pictureOf('raft', [{}, {}, {}]), { room })).toContain('The room rests');
  });
});

describe('faults', () => {
  test('a start raises no alarm', () => {
    const unheard: Change = { summary: null, condition: 'unknown' };
    expect(headlineOf(pictureOf('raft', [unheard, unheard, me]))).toMatchObject({
      topic: 'starting',
      tone: 'grey',
      claims: { leader: null, canCommit: [], cannotCommit: [] },
    });
  });

  test('an election names its cause, and a new leader is news for a while', () => {
    const calm = pictureOf('raft', [{}, {}, {}]);
    const asking = pictureOf('raft', [crashed, { says: { role: 'candidate' } }, {}]);
    expect(words(asking)).toBe(
      'Ana has crashed. The others need a new leader. | Ben asks for votes. 2 of 3 must agree.',
    );
    const elected = pictureOf('raft', [crashed, benLeads, { says: followsBen }]);
    expect(words(elected, after(calm, elected, 1_000))).toBe(
      'Ben leads now. | Ana has crashed. A majority elected Ben for term 2.',
    );
    expect(words(elected, after(calm, elected, newsMs + 1))).toBe(
      'Ana has crashed. The others go on. | Ben leads. A commit needs 2 of 3 replicas, so no more may fail.',
    );
  });

  test('a primary that is still taking over is not mistaken for the former one', () => {
    const calm = pictureOf('pbft', [{}, {}, {}, {}]);
    const asking: Change = { says: { term: 2, role: 'candidate', leader: null } };
    const now = pictureOf('pbft', [crashed, benLeads, { says: followsBen }, asking]);
    expect(words(now, after(calm, now, 100))).toBe(
      'Ana has crashed. Ben claims to lead. | Too few follow. Dan asks for a new primary. 3 of 4 must agree.',
    );
  });

  describe.each(['raft', 'multipaxos', 'vr', 'zab', 'pbft'] as const)('under %s', (protocol) => {
    const lost: Change = { says: { term: 2, role: 'follower', leader: null } };
    const liar: Change = { ...lost, liar: protocol === 'pbft' ? 'convicted' : 'declared' };

    test.each<[string, Change[]]>([
      ['a crash', [crashed, benLeads, lost, lost]],
      ['the own crash', [{ ...me, ...crashed }, benLeads, lost, lost]],
      [
        'a partition',
        [
          { ...cutFrom(2, 3, 4, 5, 6), ...lost },
          { ...cutFrom(2, 3, 4, 5, 6), ...lost },
          benLeads,
          lost,
          lost,
          lost,
          lost,
        ],
      ],
      ['a lie', [liar, benLeads, lost, lost]],
      ['the start', [lost, benLeads, lost, lost]],
    ])('no headline asks for a leader above a crown, after %s', (_, changes) => {
      const picture = pictureOf(protocol, changes);
      const before = pictureOf(
        protocol,
        changes.map(() => ({})),
      );
      for (const context of [{}, after(before, picture, 100)]) {
        expect(words(picture, context)).toMatch(/claims to lead/);
        expect(words(picture, context)).not.toMatch(/needs? a new|choose a/);
        expect(headlineOf(picture, context).isLeaderless).toBe(false);
      }
    });

    test('the crown of a leader that is cut off is explained', () => {
      const picture = pictureOf(protocol, [cutFrom(1, 2, 3), lost, lost, lost]);
      expect(words(picture)).toContain('Ana still believes that it leads.');
      expect(headlineOf(picture).isLeaderless).toBe(true);
    });
  });

  test('backups of PBFT change their primary only for a command that waits', () => {
    const picture = pictureOf('pbft', [crashed, {}, {}, {}]);
    expect(words(picture, { room: roomOf({ writing: 'off' }) })).toContain(
      'once a command has waited too long. Write something',
    );
    // Nobody can write in *Look back*, or in a saved run.
    expect(words(picture, after(picture, picture, 0))).not.toContain('Write');
  });

  test('silence is no crash: the screen does not say that nobody can commit', () => {
    const silent = headlineOf(pictureOf('raft', [{ stale: true }, { stale: true }, me]));
    expect(silent).toMatchObject({ tone: 'grey', claims: { leader: null, cannotCommit: [] } });
    expect(words(pictureOf('raft', [crashed, crashed, me]))).toMatch(
      /^Nobody can commit: .* Ana and Ben have crashed. A commit needs 2 of 3 replicas.$/,
    );
  });

  test('a leader that has just cut itself off claims nothing, unless the screen simulates all', () => {
    const picture = pictureOf('raft', [
      { ...me, ...cutFrom(1, 2) },
      benLeads,
      { says: followsBen },
    ]);
    expect(words(picture, { room: roomOf() })).toContain(
      'cannot know who leads now. Alone, you cannot commit.',
    );
    expect(headlineOf(picture, { room: roomOf() }).claims.leader).toBeNull();
    expect(words(picture)).toMatch(/^You are cut off. The others go on. \| Ben leads./);
  });

  test('a partition names the side that can commit, and the leader that cannot', () => {
    const follower = { says: followsBen };
    const few = cutFrom(1, 2, 3);
    expect(words(pictureOf('raft', [few, benLeads, follower, follower, few]))).toBe(
      'The network is cut in two. Only Ben’s side can commit. | A commit needs 3 of 5 replicas. ' +
        'Ben leads that side. Ana still believes it leads term 1.',
    );
  });

  test('a side of one replica is a partition only if the picture says so, also without a room', () => {
    const picture = pictureOf('raft', [{}, {}, cutFrom(0, 1)]);
    expect(headlineOf(picture).topic).toBe('absence');
    const ids = picture.seats.map(({ id }) => id);
    const partition: PartitionSides = [ids.slice(2), ids.slice(0, 2)];
    const header = { ...picture.header, partition };
    expect(headlineOf({ ...picture, header }).topic).toBe('partition');
  });

  test('one cut link leaves open who can commit', () => {
    const picture = pictureOf('raft', [{}, cutFrom(2), {}]);
    expect(words(picture)).toMatch(/^The link between Ben and Cleo is cut. \| Ana leads\./);
    expect(headlineOf(picture).claims.canCommit).toEqual([]);
  });

  test('[CK3] it names the first wrong clock, the own one first, and the other faulty replicas', () => {
    const fast: Change = { clock: { rate: 10, offsetMs: 0 } };
    expect(words(pictureOf('raft', [{}, fast, { ...fast, ...me }]))).toBe(
      'Your clock runs fast. | Its timeouts end early. Ben has a fault too.',
    );
  });

  test('a slow tab is not called faulty', () => {
    const slow: Change = { slow: { why: 'late', ms: 1_200 } };
    expect(words(pictureOf('raft', [{}, slow, slow]))).toBe(
      'Ben’s tab is slow. | Messages reach it late. Cleo is slow too.',
    );
    const fast: Change = { clock: { rate: 10, offsetMs: 0 } };
    expect(words(pictureOf('raft', [{}, slow, fast]))).toMatch(
      /^Cleo’s clock runs fast\.(?!.*Ben)/,
    );
  });

  test('a slow disk is named beside a crash, if the quorum needs that disk', () => {
    const slow: Change = { disk: slowDisk(5_000) };
    expect(words(pictureOf('raft', [{}, crashed, slow]))).toMatch(/Cleo’s disk is slow\.$/);
    expect(words(pictureOf('raft', [{}, crashed, slow, {}, {}]))).not.toContain('disk');
  });

  test('a crash comes before a slow link, which stays in the line below', () => {
    const lossy: Change = { faults: [linkFaultFixture(0, { loss: 900 })] };
    expect(words(pictureOf('hotstuff', [{}, lossy, crashed, {}]))).toMatch(
      /^Cleo has crashed\. \| .* The link between Ana and Ben is slow or unreliable\.$/,
    );
  });

  test('a standstill needs a command that has waited while time ran, and a fault', () => {
    const lossy: Change = { faults: [linkFaultFixture(0, { loss: 900 })] };
    const topicAfter = (ageMs: number, changes: readonly Change[], isWriteWaiting = true) => {
      const calm = pictureOf('raft', changes);
      const now = { ...calm, header: { ...calm.header, isWriteWaiting } };
      return headlineOf(now, after(calm, now, ageMs)).topic;
    };
    expect(topicAfter(standstillMs, [{}, lossy, crashed])).toBe('standstill');
    expect(topicAfter(standstillMs - 1, [{}, lossy, crashed])).toBe('absence');
    expect(topicAfter(standstillMs, [{}, lossy, crashed], false)).toBe('absence');
    expect(topicAfter(standstillMs, [{}, lossy, { condition: 'frozen' }])).toBe('links');
    expect(topicAfter(standstillMs, [{}, {}, {}])).toBe('calm');
  });

  test('a frozen room still says how the cluster stands', () => {
    const picture = pictureOf('raft', [crashed, crashed, {}]);
    expect(words(picture, { room: roomOf({ frozen: true }) })).toMatch(
      /^The room is frozen. \| Nobody can commit.* until Zoe unfreezes it/,
    );
  });

  test('[T4] one replica cannot say that the room is frozen, or that it leads', () => {
    const forger: Change = { condition: 'frozen', says: { role: 'leader', term: 9 } };
    expect(words(pictureOf('raft', [{}, {}, forger]))).toMatch(
      /^Ana leads, and 2 of 3 agree. \| Cleo claims to lead too./,
    );
  });
});

describe('lies', () => {
  const convicted: Change = { liar: 'convicted' };

  test('a conviction is news before a partition, and then stays in the line below', () => {
    const few = cutFrom(2, 3);
    const before = pictureOf('pbft', [few, few, {}, {}]);
    const now = pictureOf('pbft', [few, few, {}, convicted]);
    expect(words(now, after(before, now, 1_000))).toMatch(
      /^Dan is convicted: two votes for one slot/,
    );
    const later = headlineOf(now, after(before, now, newsMs + 1));
    expect(later).toMatchObject({ topic: 'partition', offer: 'proof' });
    expect(later.reason).toMatch(/Dan is convicted.$/);
  });

  test('a screen that has lost the others does not say that they need a leader', () => {
    const silent: Change = { stale: true };
    const before = pictureOf('pbft', [{}, {}, {}, {}]);
    const now = pictureOf('pbft', [convicted, silent, silent, silent]);
    expect(words(now, after(before, now, 1_000))).toMatch(/\| Too few replicas are reachable/);
  });

  test('more liars than tolerated end all claims about commits', () => {
    const picture = pictureOf('pbft', [{}, {}, { liar: 'declared' }, convicted]);
    expect(words(picture)).toContain('PBFT tolerates only 1 liar here: errors are now possible.');
    expect(headlineOf(picture).claims).toMatchObject({ canCommit: [], cannotCommit: [] });
  });

  test('after a lie there is room for a crash, and none for another liar', () => {
    expect(words(pictureOf('pbft', [{}, {}, {}, {}]))).toMatch(/so 1 may fail or lie\.$/);
    expect(words(pictureOf('pbft', [{}, {}, {}, { hasLied: true }]))).toMatch(/so 1 may fail\.$/);
  });

  test('a headline about something else names too many liars once', () => {
    const reasonWith = (liar: Change) =>
      headlineOf(pictureOf('pbft', [{}, crashed, liar, convicted])).reason;
    expect(reasonWith(convicted)).toMatch(
      /Cleo and Dan are convicted. That is more liars than PBFT tolerates.$/,
    );
    expect(reasonWith({ hasLied: true })).toMatch(
      /Dan is convicted. Cleo and Dan chose to lie, which is more than PBFT tolerates.$/,
    );
  });

  test('a lie that has changed nothing needs no new cluster, also if its replica is silent', () => {
    const needsNewCluster = (hasLied: boolean) =>
      headlineOf(pictureOf('raft', [{}, {}, { liar: 'declared', stale: true, hasLied }]))
        .needsNewCluster;
    expect([false, true].map(needsNewCluster)).toEqual([false, true]);
  });

  test('a lie that waits does not push out the explanation of harm', () => {
    const sides = ['a', 'b'].map((digest, i) => ({ digest, seats: [testMemberId(i)] }));
    const fork: Change = { fork: { of: 'command', index: 3, sides } };
    const picture = pictureOf('raft', [fork, fork, { ...fork, ...me, liar: 'declared' }]);
    const liar = { isTold: false, waitsFor: 'your turn to lead' } as LiarView;
    expect(words(picture, { room: roomOf({ facilitator: true }), liar })).toContain(
      'nobody can prove who did it',
    );
  });

  test('a reason that is too long loses whole sentences, also if a name has a full stop', () => {
    const doctor: Change = { ...crashed, name: 'Dr. Wilhelmina Watson' };
    const picture = pictureOf('pbft', [crashed, doctor, { hasLied: true }, convicted]);
    expect(headlineOf(picture, { room: roomOf() }).reason).toMatch(/^Dan is convicted\./);
  });

  test('of two faults of one device, a reminder names the one that can hinder a commit', () => {
    const both: Change = { disk: { type: 'lying' }, clock: { rate: 0.5, offsetMs: 0 } };
    expect(words(pictureOf('raft', [{}, both, crashed]))).toMatch(/Ben’s clock runs slow\.$/);
  });

  test('a disk that has lost writes makes nobody a liar', () => {
    expect(words(pictureOf('raft', [{}, {}, { ...crashed, hasLostWrites: true }]))).toMatch(
      /Cleo lost writes, which is more than Raft tolerates.$/,
    );
  });

  test('a frozen room says how the freeze ends, also beside a broken cluster', () => {
    const picture = pictureOf('pbft', [{}, {}, convicted, convicted]);
    expect(words(picture, { room: roomOf({ frozen: true }) })).toContain('until Zoe unfreezes it');
  });

  test('the liar reads who got what, and a wall does not', () => {
    const versions = [
      { text: 'lunch = rice', isVerbatim: true, to: [1, 2].map(testMemberId) },
      { text: 'lunch = pasta', isVerbatim: true, to: [testMemberId(3)] },
    ];
    const picture: StagePicture = {
      ...pictureOf('pbft', [{ ...me, liar: 'declared' }, {}, {}, {}]),
      lie: {
        id: '1',
        liar: testMemberId(0),
        about: 'slot 7',
        what: 'proposals',
        versions,
        isSigned: true,
        isProven: false,
        isPrivate: true,
        outcomes: null,
        comparisons: [],
      },
    };
    expect(words(picture)).toBe(
      'You lie about slot 7. | Ben and Cleo get “rice”. Dan gets “pasta”. Nobody has a proof yet: one replica must see both.',
    );
    expect(words(picture, { isPublic: true })).toMatch(/^Ana is lying. \| Ana says so/);
  });

  test('a lying disk that has lost a committed write gets the offer of PBFT, and a planted bug does not', () => {
    const sides = ['a', 'b'].map((digest) => ({ digest, seats: [testMemberId(1)] }));
    const fork: Change = { fork: { of: 'command', index: 3, sides } };
    const lost = pictureOf('raft', [fork, { ...fork, hasLostWrites: true }, fork]);
    expect(words(lost)).toMatch(/^A committed write is lost: Ben replaced entry 3./);
    expect(headlineOf(lost).offer).toBe('pbft');
    const room = roomOf({ facilitator: true, bug: 'commit-old-term' });
    expect(headlineOf(pictureOf('raft', [fork, fork, fork]), { room })).toMatchObject({
      topic: 'harm',
      offer: null,
    });
  });

  test.each([
    [
      'command',
      ['aaaaaa111111', 'bbbbbb111111'],
      'The logs differ: Ben and Cleo disagree on entry 3.',
    ],
    [
      'command',
      ['aaaaaa111111', 'aaaaaa222222'],
      'The copies differ: Ben and Cleo disagree on the result of entry 3.',
    ],
    [
      'state',
      ['aaaaaa', 'bbbbbb'],
      'The copies differ: Ben and Cleo disagree on the state after entry 3.',
    ],
  ] as const)(
    '[DK5] only different commands mean that the logs differ: %s %j',
    (of, digests, title) => {
      const sides = digests.map((digest, i) => ({ digest, seats: [testMemberId(i + 1)] }));
      const fork: Change = { fork: { of, index: 3, sides } };
      expect(words(pictureOf('raft', [fork, fork, fork])).split(' | ')[0]).toBe(title);
    },
  );
});

describe.each(roomProtocolNames)('%s', (protocol) => {
  const faults: readonly Change[] = [
    {},
    crashed,
    { condition: 'paused' },
    { condition: 'wiped' },
    { stale: true },
    { summary: null, condition: 'unknown' },
    { says: { role: 'candidate' } },
    { says: { role: 'stopped', assumptionBroken: 'x' } },
    { liar: 'declared' },
    { liar: 'convicted' },
    { hasLied: true },
    { disk: { type: 'lying' } },
    { disk: slowDisk(5_000) },
    { faults: [linkFaultFixture(3, { loss: 900 })] },
    cutFrom(2),
    cutFrom(2, 3),
    cutFrom(0, 1, 2, 3),
  ];

  test('no other fault hides a crash', () => {
    const texts = faults.flatMap((fault) =>
      // A screen that has cut its link to Kim cannot know of the crash.
      (fault.faults ? [2] : [0, 1, 2]).flatMap((self) =>
        [0, 1].map((place) => {
          const changes = [fault, {}, {}, {}, {}, {}, {}].toSpliced(place, 0, {
            ...crashed,
            name: 'Kim',
          });
          const seats = changes.map((change, i) => ({
            ...change,
            mine: i === self && i !== place,
          }));
          return words(pictureOf(protocol, seats), { room: roomOf() });
        }),
      ),
    );
    // The explanation of harm needs all the room.
    const hiding = texts.filter((text) => !/Kim[^.]* crashed|detected false data/.test(text));
    expect(hiding).toEqual([]);
  });

  test('any two faults give a short headline in whole sentences, with the words of the screens', () => {
    const pictures = faults.flatMap((one) =>
      faults.flatMap((other) =>
        [0, 2].map((self) =>
          pictureOf(
            protocol,
            [one, other, {}, {}].map((change, i) => ({ ...change, mine: i === self })),
          ),
        ),
      ),
    );
    const headlines = pictures.map((picture) => headlineOf(picture, { room: roomOf() }));
    const forbidden =
      /\b(crown|halo|ring|node|computer|machine|seat|voter|heard|stale|caught|declared|undefined|null|NaN|f =)\b|\b[A-Z]{1,3}\d|\b[Yy]ou (is|has|was|\w*[^s]s)\b| {2}|\.\./;
    const bad = headlines.filter((headline) => {
      const title = titleText(headline);
      const isWhole = [title, headline.reason].every((text) => /^[A-Z\d].*[.…]$/.test(text));
      const isShort = title.length <= 70 && headline.reason.length <= 150;
      return !isWhole || !isShort || forbidden.test(`${title} ${headline.reason}`);
    });
    expect([...new Set(bad.map((one) => `${titleText(one)} | ${one.reason}`))]).toEqual([]);
    expect(new Set(headlines.map(({ topic }) => topic)).size).toBeGreaterThan(7);
  });
});
