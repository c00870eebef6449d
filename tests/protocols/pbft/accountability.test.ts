/** What the room and the verifier ask PBFT about statements, and the exact limits of each kind of evidence (V1). */
import { describe, expect, test } from 'vitest';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { pbftAccountability as accountability } from '#protocols/pbft/evidence.ts';
import type { PbftStatement, ViewChange } from '#protocols/pbft/messages.ts';
import { pbft } from '#protocols/pbft/protocol.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { r, putSummary } from '../fixtures/ids.ts';
import { benchInView } from './fixtures.ts';
import * as made from './statements.ts';
import {
  signedBy,
  certificate,
  checkpoint,
  commit,
  digest,
  newView,
  prepare,
  prePrepare,
  verificationContextOf,
  viewChange,
} from './forensic-statements.ts';

type Part = Signed<PbftStatement>;
const verification = verificationContextOf(4);
const [a, b] = ['a', 'b'].map((name) => shortDigest(digest(name)));

const convicts = (id: string, parts: readonly Part[]): string | null | undefined =>
  accountability.kinds.find((kind) => kind.id === id)?.provenClaim(parts, verification);

const seen = certificate(0, 1, 'a');
const V = [0, 1, 2].map((i) => signedBy(i, viewChange(1)));

describe.each<[string, Part[], string]>([
  [
    'E1',
    [signedBy(0, prePrepare(0, 1, 'a')), signedBy(0, prePrepare(0, 1, 'b'))],
    `proposed ${a} and ${b}`,
  ],
  [
    'E2',
    [signedBy(1, prepare(0, 1, 'a')), signedBy(1, prepare(0, 1, 'b'))],
    `PREPARE for ${a} and ${b}`,
  ],
  [
    'E2',
    [signedBy(1, prepare(0, 1, 'a')), signedBy(1, commit(0, 1, 'b'))],
    `PREPARE for ${a} and COMMIT for ${b}`,
  ],
  ['E4', [signedBy(1, newView(1, []))], 'too few view changes'],
  ['E5', [signedBy(1, viewChange(1, { stable: 16 }))], 'an unproven checkpoint'],
  ['E6', [signedBy(1, newView(1, V)), signedBy(1, newView(1, V.toReversed()))], 'view 1'],
  ['E7', [signedBy(2, commit(0, 1, 'a')), signedBy(2, viewChange(1))], `COMMIT for ${a}`],
  ['E8', [signedBy(3, viewChange(1)), signedBy(3, viewChange(1, { prepared: [seen] }))], 'view 1'],
])('[%s]', (id, parts, words) => {
  const [first, ...rest] = parts as [Part, ...Part[]];
  const stranger = signedBy(first.signer === r(3) ? 2 : 3, first.body);

  test(`says: ${words}`, () => {
    expect(convicts(id, parts)).toContain(words);
  });

  test('needs exactly its statements, of one signer, of the right kinds', () => {
    const other = signedBy(parseInt(first.signer, 16), checkpoint(1, 'c'));
    const wrong = [
      [],
      parts.slice(0, -1),
      [...parts, first],
      [other, ...rest],
      [...parts.slice(0, -1), other],
      parts.map(() => other),
    ];
    if (rest.length > 0) wrong.push([stranger, ...rest], [first, first]);
    expect(wrong.map((some) => convicts(id, some))).toEqual(wrong.map(() => null));
  });
});

test.each<[string, string, Part[]]>([
  ['E1', 'two slots', [signedBy(0, prePrepare(0, 1, 'a')), signedBy(0, prePrepare(0, 2, 'b'))]],
  ['E1', 'two views', [signedBy(0, prePrepare(0, 1, 'a')), signedBy(0, prePrepare(4, 1, 'b'))]],
  ['E1', 'two votes', [signedBy(0, commit(0, 1, 'a')), signedBy(0, commit(0, 1, 'b'))]],
  ['E2', 'two slots', [signedBy(1, commit(0, 1, 'a')), signedBy(1, commit(0, 2, 'b'))]],
  ['E4', 'a signer that is not the primary', [signedBy(2, newView(1, []))]],
  ['E6', 'two views', [signedBy(1, newView(1, V)), signedBy(1, newView(5, V))]],
  [
    'E6',
    'a signer that is not the primary',
    [signedBy(2, newView(1, V)), signedBy(2, newView(1, []))],
  ],
  ['E8', 'two views', [signedBy(3, viewChange(1)), signedBy(3, viewChange(2))]],
])('[%s] [V1] does not follow from %s', (id, _what, parts) => {
  expect(convicts(id, parts)).toBeNull();
});

test.each<[string, Partial<ViewChange>]>([
  ['another slot', { prepared: [certificate(1, 2, 'a')] }],
  ['that slot in an earlier view', { prepared: [certificate(0, 1, 'a')] }],
])('[E7] a certificate for %s does not excuse a hidden commit', (_what, shown) => {
  expect(
    convicts('E7', [signedBy(2, commit(1, 1, 'a')), signedBy(2, viewChange(2, shown))]),
  ).not.toBeNull();
});

test('a watch finds a contradiction after other statements of the same kind', () => {
  const watch = accountability.createWatch(verification);
  const honest = [
    checkpoint(8, 'a'),
    checkpoint(16, 'a'),
    viewChange(1),
    viewChange(2),
    checkpoint(1, 'a'),
  ];
  const lies = [checkpoint(8, 'b'), viewChange(1, { prepared: [seen] })];
  expect(
    [...honest, ...lies]
      .flatMap((body) => watch.addVerified(signedBy(3, body)))
      .map(({ kind }) => kind),
  ).toEqual(['E3', 'E8']);
});

test('a NEW-VIEW holds its view changes with their certificates, and its proposals', () => {
  const inner = signedBy(0, viewChange(1, { prepared: [seen] }));
  const proposal = signedBy(1, prePrepare(1, 1, 'a'));
  const whole = signedBy(1, newView(1, [inner], [proposal]));
  expect([...accountability.statementsIn(whole)]).toEqual([
    seen.prePrepare,
    ...seen.prepares,
    inner,
    proposal,
    whole,
  ]);
});

test('proposals and votes have a subject, and only COMMITs decide', () => {
  const bodies = [prePrepare(2, 1, 'a'), commit(2, 1, 'a'), checkpoint(1, 'a'), viewChange(1)];
  const subject = {
    place: 'slot 1 in view 2',
    digest: digest('a'),
    position: { field: 'index', value: 1 },
  };
  expect(bodies.map(accountability.subjectOf)).toEqual([
    { act: 'proposal', ...subject },
    { act: 'vote', ...subject },
    null,
    null,
  ]);
  expect(bodies.map(accountability.decisionKeyOf)).toEqual([
    null,
    `2 1 ${digest('a')}`,
    null,
    null,
  ]);
});

test('a summary lists the proposals whose batch is known', () => {
  const bench = benchInView(2, { prepared: [made.certificate(0, 1, made.batch(1))] });
  bench.prePrepare(2, 2, made.batch(2));
  bench.commit([3], 2, 3, []);
  expect(accountability.proposalsIn(pbft.summarize(bench.state))).toEqual([
    {
      place: 'slot 2 in view 2',
      digest: shortDigest(digestOf(made.batch(2))),
      batch: putSummary('x', '2'),
      isReceived: true,
    },
  ]);
});

describe('certificates', () => {
  const of = (body: PbftStatement, signers = [0, 1, 2]): Part[] =>
    signers.map((i) => signedBy(i, body));
  const decided = of(commit(0, 1, 'a'));
  const prepares = of(prepare(0, 1, 'b'));

  test('of a decision are the COMMITs of its slot', () => {
    const all = [[], prepares, of(commit(0, 2, 'a')), decided];
    expect(accountability.certificatesFor(all, { n: 1, digest: digest('a') })).toEqual([decided]);
  });

  test.each([commit(1, 1, 'a'), commit(0, 2, 'a'), commit(0, 1, 'b'), prepare(0, 1, 'a')])(
    '[P9] have no room for a $kind of slot $n in view $view',
    (body) => {
      expect(
        accountability.certificateProblem([...decided, signedBy(3, body)], verification),
      ).not.toBeNull();
    },
  );

  test.each<[string, Part[]]>([
    ['another slot', of(commit(0, 2, 'b'))],
    ['the same digest', of(commit(1, 1, 'a'))],
    ['PREPAREs', prepares],
    ['nothing', []],
  ])('[PI1] do not conflict with one of %s, and name nobody', (_what, other) => {
    for (const pair of [
      [decided, other],
      [other, decided],
    ] as const) {
      expect(accountability.conflictingSlotOf(...pair)).toBeNull();
      expect(accountability.findCulprits(pair, [], verification)).toMatchObject({
        evidence: [],
        explanation: expect.stringMatching(/^the(se| two)/),
      });
    }
  });

  test('[PI1] conflict if they have two digests for one slot, in any views', () => {
    expect(accountability.conflictingSlotOf(decided, of(commit(3, 1, 'b')))).toBe('slot 1');
  });

  describe('[V2] of views 1 and 3', () => {
    const pair = [of(commit(1, 1, 'a')), of(commit(3, 1, 'b'))] as const;
    const dropping = (view: number) =>
      signedBy(view % 4, newView(view, of(viewChange(view)) as typeof V));
    const verdictWith = (...atHand: Part[]) =>
      accountability.findCulprits(pair, atHand, verification);

    test('rest on the first NEW-VIEW after the first that gives up the slot', () => {
      expect(verdictWith(dropping(3), dropping(2))).toMatchObject({
        verdict: 'liars',
        grounds: [dropping(2)],
      });
    });

    test('are explained by no NEW-VIEW before or after them, and by none that keeps the slot', () => {
      const kept = of(viewChange(2, { prepared: [certificate(1, 1, 'a')] })) as typeof V;
      const keeping = signedBy(2, newView(2, kept, [signedBy(2, prePrepare(2, 1, 'a'))]));
      expect(verdictWith(dropping(1), dropping(4), keeping)).toEqual({
        verdict: 'cannot tell',
        evidence: [],
        explanation: expect.stringContaining('no NEW-VIEW'),
      });
    });
  });
});
