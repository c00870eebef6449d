/** What the room and the verifier ask HotStuff about statements, and the exact limits of each kind of evidence (V1). */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { threeChainRule } from '#protocols/hotstuff/certificates.ts';
import { accountabilityOf } from '#protocols/hotstuff/evidence.ts';
import type { HotStuffStatement } from '#protocols/hotstuff/messages.ts';
import { hotStuff } from '#protocols/hotstuff/protocol.ts';
import {
  chainedMessageCounts,
  messagesPer,
  basicMessageCounts,
} from '#protocols/hotstuff/summary.ts';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import type { VerificationContext } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { r, roster } from '../fixtures/ids.ts';
import { signedBy, digest, verificationContextOf } from '../pbft/forensic-statements.ts';
import { proposal, timeout, vote } from './forensic-statements.ts';

type Part = Signed<HotStuffStatement>;
const accountability = accountabilityOf(threeChainRule);
const [a, b] = ['a', 'b'].map((name) => shortDigest(digest(name)));

/** Certificates are aggregates, and every share is false. */
const verification: VerificationContext = {
  ...verificationContextOf(4),
  switches: ['aggregate-certificates'],
  findFalseShares: (statements) => statements,
};

const convicts = (id: string, parts: readonly Part[], context = verification) =>
  accountability.kinds.find((kind) => kind.id === id)?.provenClaim(parts, context);

const withShare = (body: HotStuffStatement): Part => ({
  ...signedBy(1, body),
  share: 'a'.repeat(96),
});

describe.each<[string, Part[], string]>([
  ['E1', [signedBy(1, proposal(1, 'a')), signedBy(1, proposal(1, 'b'))], `proposed ${a} and ${b}`],
  ['E2', [signedBy(1, vote(5, 'a')), signedBy(1, vote(5, 'b'))], `voted for ${a} and ${b}`],
  ['E2', [signedBy(1, vote(5, 'a')), signedBy(1, vote(5, 'a', 1))], `two stories of ${a}`],
  [
    'E10',
    [signedBy(1, vote(5, 'a')), signedBy(1, vote(6, 'b', 2))],
    'locked on view 3 when it voted in view 5',
  ],
  [
    'E11',
    [signedBy(1, vote(5, 'a')), signedBy(1, timeout(5, 2))],
    'view 4, and gave up view 5 as if 2',
  ],
  [
    'E11',
    [signedBy(1, timeout(6, 2)), signedBy(1, timeout(5, 4))],
    'view 4, and gave up view 6 as if 2',
  ],
  ['E12', [signedBy(1, proposal(5, 'a', 2, 3))], 'upon view 2'],
  ['E13', [signedBy(1, proposal(2, 'a'))], 'in view 2'],
  ['E17', [withShare(vote(5, 'a'))], `${a} in view 5`],
])('[%s]', (id, parts, words) => {
  const [first, ...rest] = parts as [Part, ...Part[]];

  test(`says: ${words}`, () => {
    expect(convicts(id, parts)).toContain(words);
  });

  test('needs exactly its statements, of one signer, of the right kinds', () => {
    const other = withShare(id === 'E11' ? proposal(5, 'c') : timeout(first.body.view, 0));
    const wrong = [
      [],
      parts.slice(0, -1),
      [...parts, first],
      [other, ...rest],
      [...parts.slice(0, -1), other],
    ];
    if (rest.length > 0) wrong.push([signedBy(3, first.body), ...rest], [first, first]);
    expect(wrong.map((some) => convicts(id, some))).toEqual(wrong.map(() => null));
  });
});

test('[E17] [V1] needs a share, aggregates, and a check of the share that fails', () => {
  const shared = [withShare(vote(5, 'a'))];
  expect([
    convicts('E17', [signedBy(1, vote(5, 'a'))]),
    convicts('E17', shared, { ...verification, switches: [] }),
    convicts('E17', shared, { ...verification, findFalseShares: () => [] }),
  ]).toEqual([null, null, null]);
});

test.each<[string, string, Part[]]>([
  ['E1', 'two views', [signedBy(1, proposal(1, 'a')), signedBy(1, proposal(5, 'b'))]],
  ['E10', 'one view', [signedBy(1, vote(5, 'a')), signedBy(1, vote(5, 'b', 2))]],
])('[%s] does not follow from %s', (id, _what, parts) => {
  expect(convicts(id, parts)).toBeNull();
});

test('proposals and votes have a subject, only votes decide, and no statement holds another', () => {
  const bodies = [proposal(2, 'a'), vote(2, 'a'), timeout(2)];
  const subject = { place: 'view 2', digest: digest('a'), position: { field: 'term', value: 2 } };
  expect(bodies.map(accountability.subjectOf)).toEqual([
    { act: 'proposal', ...subject },
    { act: 'vote', ...subject },
    null,
  ]);
  expect(bodies.map(accountability.decisionKeyOf)).toEqual([
    null,
    expect.stringContaining(digest('a')),
    null,
  ]);
  for (const statement of bodies.map((body) => signedBy(1, body))) {
    expect([...accountability.statementsIn(statement)]).toEqual([
      v.parse(accountability.statement, statement),
    ]);
  }
});

test('the formulas for seven replicas', () => {
  const [chained, phased] = [chainedMessageCounts, basicMessageCounts].map(({ formulas }) =>
    formulas[0]?.perDecision(7),
  );
  expect([chained, messagesPer('timeout', 7)]).toEqual([{ PROPOSAL: 6, VOTE: 6 }, { TIMEOUT: 42 }]);
  expect(phased).toEqual({
    PROPOSAL: 6,
    VOTE: 18,
    'PRE-COMMIT': 6,
    COMMIT: 6,
    DECIDE: 6,
    'NEW-VIEW': 6,
  });
  expect(chainedMessageCounts.kinds.map(({ id }) => id)).toEqual(['PROPOSAL', 'VOTE']);
});

test.each<[ProtocolName, string[], number[], number]>([
  ['hotstuff', [], [], 0],
  ['hotstuff', [], [0], 2],
  ['hotstuff', [], [0, 1], 3],
  ['hotstuff', [], [0, 3], 5],
  ['jolteon', [], [0, 3], 3],
  ['basichotstuff', [], [0, 1], 2],
  ['basichotstuff', [], [0, 2], 1],
  ['hotstuff', ['steady-leaders'], [0], 5],
])(
  '[C25] the forecast of %s with switches %j and %j of seven absent',
  (name, switches, gone, timeouts) => {
    const outage = {
      voters: roster(7),
      failedVoters: new Set(gone.map(r)),
      leader: r(0),
      timing: profiles.fast,
      switches,
    };
    expect(protocolNamed(name).outageDelayTicks?.(outage)).toBe(
      timeouts * profiles.fast.electionTicksMax,
    );
  },
);

test.each([
  [{ note: 'proposed', view: 2, commands: 0 }, null, '2'],
  [
    { note: 'certified', phase: 'prepare', view: 2, block: 'a'.repeat(64) },
    'certified prepare 2',
    '2',
  ],
  [{ note: 'viewEntered', view: 2, leader: null, by: 'timeouts' }, 'viewEntered 2', null],
  [{ note: 'timedOut', view: 2, leader: null, reason: 'late' }, 'timedOut 2', null],
] as const)(
  'screens tell %j with its decision, and once if all replicas report it',
  (note, dedupeKey, decisionKey) => {
    expect(
      hotStuff.events.describe(note, { who: r(1), nameOf: () => 'Ana', waited: '' }),
    ).toMatchObject({ dedupeKey, decisionKey });
  },
);
