/** The guards of one binary agreement, on one party. The rules are those of `protocols/commoncoin/README.md`. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { eventTable } from '#protocols/shared/contract/display/events.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { JobResult, Json } from '#protocols/shared/contract/replica.ts';
import {
  agreementKey,
  coinNameIn,
  giveInput,
  newAgreement,
  onCoin,
  onAgreementMessage,
  recoverAgreements,
  repeatStatements,
  type AgreementReplica,
} from '#protocols/shared/kit/agreement/agreement.ts';
import { type AgreementNote, agreementEvents } from '#protocols/shared/kit/agreement/events.ts';
import { doubleVote, falseShare } from '#protocols/shared/kit/agreement/evidence.ts';
import {
  agreementMessageSchemas,
  messageOf,
  statementSchema,
  type AgreementStatement,
} from '#protocols/shared/kit/agreement/messages.ts';
import * as rules from '#protocols/shared/kit/agreement/rules.ts';
import type { VerificationContext } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed, Statement } from '#protocols/shared/kit/signatures/signed.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import { r, roster } from '../../fixtures/ids.ts';
import { signed, signAll } from '../../pbft/statements.ts';

const instance = 7;
const bval = (round: number, value: Bit) => ({ kind: 'BVAL', instance, round, value }) as const;
const aux = (round: number, value: Bit) => ({ kind: 'AUX', instance, round, value }) as const;
const conf = (round: number, ...values: Bit[]) =>
  ({ kind: 'CONF', instance, round, values }) as const;
const share = (round: number) => ({ kind: 'COIN', instance, round }) as const;
const decided = (round: number, value: Bit) =>
  ({ kind: 'DECIDED', instance, round, value }) as const;
const from = (by: number, body: AgreementStatement) => signAll(r(by), messageOf(r(by), body));

/** Party 0. Its own statements come back only if a test lets it hear them. */
class Bench {
  agreement = newAgreement(instance);
  readonly disk = new Map<string, Json>();
  readonly notes: AgreementNote[] = [];
  /** The signers of the shares in each job. */
  readonly jobs: number[][] = [];
  readonly party: AgreementReplica;
  #said: AgreementStatement[] = [];

  constructor({ n = 4, hasConfPhase = true, usesFixedCoins = false } = {}) {
    const emit: AgreementReplica['emit'] = (effect) => {
      if (effect.type === 'persist') applyWrites(this.disk, effect.writes);
      if (effect.type === 'note') this.notes.push(effect.note);
      if (effect.type === 'ask' && effect.job.type === 'coin') {
        this.jobs.push(effect.job.shares.map(({ signer }) => Number(signer)));
      }
      if (effect.type !== 'send') return;
      const { body } = effect.message.statement;
      expect(this.recovered().sentStatements, '[K2] it is on the disk').toContainEqual(body);
      this.#said.push(body);
    };
    this.party = { self: r(0), voters: roster(n), rules, hasConfPhase, usesFixedCoins, emit };
  }

  /** What it has sent since the last call. */
  said(): AgreementStatement[] {
    return this.#said.splice(0);
  }

  input(value: Bit): AgreementStatement[] {
    giveInput(this.party, this.agreement, value);
    return this.said();
  }

  receive(signers: readonly number[], ...bodies: AgreementStatement[]): AgreementStatement[] {
    for (const body of bodies) {
      for (const by of signers) onAgreementMessage(this.party, this.agreement, from(by, body));
    }
    return this.said();
  }

  answer(answer: JobResult): AgreementStatement[] {
    onCoin(this.party, this.agreement, answer);
    return this.said();
  }

  coin(round: number, coin: Bit): AgreementStatement[] {
    return this.answer({ type: 'coin', body: share(round), coin });
  }

  /** The signers lead it through a round that leaves these values, up to its question for the coin. */
  reachCoin(round: number, values: Bit[], signers = [1, 2, 3]): void {
    const [first = 0] = values;
    const bvals = values.map((value) => bval(round, value));
    this.receive(signers, ...bvals, aux(round, first), conf(round, ...values), share(round));
  }

  recovered() {
    return recoverAgreements(this.disk)?.[0] ?? newAgreement(instance);
  }
}

const others = [1, 2, 3];

test.each([
  { n: 4, weak: 2, strong: 3, all: 3 },
  { n: 6, weak: 2, strong: 3, all: 5 },
  { n: 7, weak: 3, strong: 5, all: 5 },
])('of $n: f + 1 is $weak, 2f + 1 is $strong, and n − f is $all', ({ n, weak, strong, all }) => {
  const least = (holds: (count: number, n: number) => unknown) =>
    [0, 1, 2, 3, 4, 5, 6, 7].find((count) => holds(count, n));
  const hasUnion = (count: number) => rules.unionOf(Array<Bit[]>(count).fill([1]), [1], n);
  const { relaysBval, provesDecision, accepts, halts } = rules;
  expect([relaysBval, provesDecision, accepts, halts, hasUnion].map(least)).toEqual([
    weak,
    weak,
    strong,
    all,
    all,
  ]);
});

describe('a round', () => {
  test('[CC1] only the first input counts, and a value that it has passed on is one', () => {
    const bench = new Bench();
    const late = new Bench();
    expect([bench.input(1), bench.input(0)]).toEqual([[bval(1, 1)], []]);
    late.receive([1, 2], bval(1, 0));
    expect(late.input(1)).toEqual([]);
  });

  test('[CC2] [K9] [K10] it passes a value on once, at f + 1 voters', () => {
    const bench = new Bench();
    bench.input(1);
    expect(bench.receive([1, 1, 9], bval(1, 0))).toEqual([]);
    expect(bench.receive([2], bval(1, 0))).toEqual([bval(1, 0)]);
    expect(bench.receive([1, 2], bval(1, 0), bval(1, 1))).toEqual([]);
  });

  test('[CC2] it passes values on in past rounds, without an AUX, and in later ones when it gets there', () => {
    const bench = new Bench();
    expect(bench.receive(others, bval(2, 0))).toEqual([]);
    bench.reachCoin(1, [1]);
    expect(bench.coin(1, 0)).toEqual([bval(2, 1), bval(2, 0), aux(2, 0)]);
    expect(bench.receive(others, bval(1, 0))).toEqual([bval(1, 0)]);
    expect(bench.agreement.round).toBe(2);
  });

  test('[CC3] [CC4] it sends one AUX, for the first value with 2f + 1 BVAL', () => {
    const bench = new Bench();
    bench.receive([1, 2], bval(1, 0), bval(1, 1));
    expect(bench.receive([3], bval(1, 1))).toEqual([aux(1, 1)]);
    expect(bench.receive([3, 0], bval(1, 0))).toEqual([]);
    expect(bench.agreement.rounds.get(1)?.binValues).toEqual([1, 0]);
  });

  test('[CC5] an AUX counts once its value is accepted, and only the first of a signer', () => {
    const bench = new Bench();
    bench.receive(others, bval(1, 1));
    bench.receive([3], aux(1, 0));
    expect(bench.receive(others, aux(1, 1))).toEqual([]);
    expect(bench.receive(others, bval(1, 0))).toEqual([bval(1, 0), conf(1, 0, 1)]);
  });

  test('[CC6] [CC7] its share waits for n − f CONF within its values, the first of each signer', () => {
    const bench = new Bench();
    bench.receive(others, bval(1, 1));
    expect(bench.receive(others, aux(1, 1))).toEqual([conf(1, 1)]);
    bench.receive([3], conf(1, 0, 1));
    expect(bench.receive(others, conf(1, 1), share(1))).toEqual([]);
    expect(bench.jobs).toEqual([]);
    expect(bench.receive([0], conf(1, 1))).toEqual([share(1)]);
    expect(bench.notes).toEqual([{ note: 'valuesFixed', instance, round: 1, values: [1] }]);
    expect(bench.jobs).toEqual([[1, 2]]);
  });

  test('[CC6] U stays as it was when its share left', () => {
    const bench = new Bench();
    bench.reachCoin(1, [1]);
    bench.receive(others, bval(1, 0));
    bench.receive([0], conf(1, 0, 1));
    expect(bench.coin(1, 0)).toEqual([bval(2, 1)]);
  });

  test('without CONF, its share follows the AUX messages', () => {
    const bench = new Bench({ hasConfPhase: false });
    bench.receive(others, bval(1, 1));
    expect(bench.receive(others, aux(1, 1))).toEqual([share(1)]);
  });

  test.each<{ values: Bit[]; coin: Bit; next: AgreementStatement }>([
    { values: [0], coin: 0, next: decided(1, 0) },
    { values: [1], coin: 1, next: decided(1, 1) },
    { values: [0], coin: 1, next: bval(2, 0) },
    { values: [1], coin: 0, next: bval(2, 1) },
    { values: [0, 1], coin: 0, next: bval(2, 0) },
    { values: [0, 1], coin: 1, next: bval(2, 1) },
  ])('[CC8] with U = $values and the coin $coin, it sends $next.kind', ({ values, coin, next }) => {
    const bench = new Bench();
    bench.reachCoin(1, values);
    expect(bench.coin(1, coin)).toEqual([next]);
    expect(bench.notes.at(-1)).toEqual({ note: 'coinOpened', instance, round: 1, coin });
  });

  test('[CC11] the fixed coins are 1 and 0, and every third one is real', () => {
    expect([1, 2, 3, 4, 5, 6].map(rules.fixedCoin)).toEqual([1, 0, null, 1, 0, null]);
    const bench = new Bench({ usesFixedCoins: true });
    const votes = (round: number, value: Bit) => [bval(round, value), aux(round, value)];
    expect(bench.receive(others, ...votes(1, 0)).at(-1)).toEqual(bval(2, 0));
    expect(bench.receive(others, ...votes(2, 1)).at(-1)).toEqual(bval(3, 1));
    expect(bench.receive(others, ...votes(3, 1)).at(-1)).toEqual(conf(3, 1));
  });

  test('[K11] it keeps a limited number of rounds beyond its own', () => {
    const bench = new Bench();
    const last = 1 + limits.roundsAheadMax;
    bench.receive([1], aux(last, 0), aux(last + 1, 0));
    expect([...bench.agreement.rounds.keys()]).toEqual([last]);
  });
});

describe('[CC7] the coin', () => {
  function withoutShares(): Bench {
    const bench = new Bench();
    bench.receive(others, bval(1, 1), aux(1, 1), conf(1, 1));
    return bench;
  }

  test('is asked for once, with f + 1 shares', () => {
    const bench = withoutShares();
    bench.receive([3, 3], share(1));
    expect(bench.jobs).toEqual([]);
    bench.receive([1, 2], share(1));
    expect(bench.jobs).toEqual([[3, 1]]);
  });

  test('is asked for again without a false share, whose signer gets no second try', () => {
    const bench = withoutShares();
    bench.receive(others, share(1));
    bench.answer({ type: 'falseShares', body: share(1), signers: [r(1)] });
    expect(bench.notes.at(-1)).toEqual({ note: 'sharesRefused', instance, round: 1, of: [r(1)] });
    bench.answer({ type: 'falseShares', body: share(1), signers: [r(2)] });
    bench.receive([1, 2, 0], share(1));
    expect(bench.jobs).toEqual([
      [1, 2],
      [2, 3],
      [3, 0],
    ]);
  });

  test('counts only if it was asked for, in this round, and before the agreement has halted', () => {
    expect([new Bench().coin(1, 0), withoutShares().coin(1, 0)]).toEqual([[], []]);
    const bench = new Bench();
    bench.reachCoin(1, [1]);
    expect([bench.coin(2, 0), bench.answer({ type: 'flipped', value: 1 })]).toEqual([[], []]);
    bench.receive(others, decided(5, 1));
    expect(bench.coin(1, 0)).toEqual([]);
  });

  test('is not confused with the key of a batch', () => {
    const label = { kind: 'DECRYPT', instance, proposer: 1 } as const;
    const answers: JobResult[] = [
      { type: 'falseShares', body: label, signers: [] },
      { type: 'flipped', value: 1 },
      { type: 'falseShares', body: share(1), signers: [] },
      { type: 'coin', body: share(2), coin: 0 },
    ];
    expect(answers.map(coinNameIn)).toEqual([null, null, share(1), share(2)]);
  });
});

describe('[CC9] DECIDED', () => {
  test('[K10] is believed from f + 1 signers with one value, each by its first word', () => {
    const bench = new Bench();
    bench.receive([3], decided(1, 0));
    expect(bench.receive([1, 1, 3, 9], decided(1, 1))).toEqual([]);
    expect(bench.receive([2], decided(1, 1))).toEqual([decided(1, 1)]);
    expect(bench.agreement).toMatchObject({ ownDecision: decided(1, 1), isHalted: false });
  });

  test('names the latest round: of those with that value, or its own', () => {
    const bench = new Bench();
    const ahead = new Bench();
    bench.receive([3], decided(9, 0));
    bench.receive([1], decided(4, 1));
    expect(bench.receive([2], decided(2, 1))).toEqual([decided(4, 1)]);
    ahead.reachCoin(1, [1]);
    ahead.coin(1, 0);
    expect(ahead.receive([1, 2], decided(1, 1))).toEqual([decided(2, 1)]);
  });

  test('from n − f halts it: it keeps only its decision, and hears nothing more', () => {
    const bench = new Bench();
    bench.input(1);
    bench.receive(others, decided(1, 1));
    const halted = { sentStatements: [decided(1, 1)], ownDecision: decided(1, 1), isHalted: true };
    expect([bench.agreement, bench.recovered()]).toMatchObject([halted, halted]);
    expect(bench.receive(others, bval(1, 0))).toEqual([]);
  });

  test.each(['before', 'after'])(
    'that comes %s other messages stands for BVAL, AUX and CONF in later rounds only',
    (when) => {
      const bench = new Bench();
      if (when === 'before') bench.receive([3], decided(1, 1));
      bench.receive([1, 2], bval(1, 1), bval(2, 1), aux(2, 1), conf(2, 1));
      expect(bench.receive([3], decided(1, 1))).toEqual([]);
      bench.reachCoin(1, [1], [0, 1, 2]);
      expect(bench.coin(1, 0)).toEqual([bval(2, 1), aux(2, 1), conf(2, 1), share(2)]);
    },
  );

  test.each([
    [1, undefined],
    [2, [1]],
  ])('of round 1 counts in round %i as %j', (number, values) => {
    const bench = new Bench();
    bench.receive([3], decided(1, 1));
    bench.receive([1], bval(number, 0));
    const { auxes, confs } = bench.agreement.rounds.get(number) ?? {};
    expect([auxes?.get(r(3)), confs?.get(r(3))]).toEqual([values, values]);
  });

  test('lets a round go on that waits for its signer', () => {
    const bench = new Bench();
    bench.reachCoin(1, [1]);
    bench.coin(1, 0);
    bench.receive([1, 2], bval(2, 1));
    expect(bench.receive([3], decided(1, 1))).toEqual([aux(2, 1)]);
  });

  test('does not replace a vote that its signer has given', () => {
    const bench = new Bench();
    bench.receive([3], aux(2, 0), conf(2, 0), decided(1, 1));
    const { auxes, confs } = bench.agreement.rounds.get(2) ?? {};
    expect([auxes?.get(r(3)), confs?.get(r(3))]).toEqual([[0], [0]]);
  });

  test('a replica that was told goes on until the named round, and needs no coin there', () => {
    const bench = new Bench();
    bench.receive([1, 2], decided(2, 1));
    bench.reachCoin(1, [1]);
    expect(bench.coin(1, 1)).toEqual([bval(2, 1)]);
    bench.reachCoin(2, [1]);
    expect([bench.agreement.sentStatements.at(-1), bench.jobs.length]).toEqual([share(2), 1]);
  });

  test('[K11] if a liar names a round that never comes, it stops when CC8 decides for the second time', () => {
    const bench = new Bench({ n: 7 });
    bench.receive([1, 2], decided(1, 1));
    bench.receive([6], decided(limits.integerMax, 1));
    const coins: Bit[] = [0, 1, 0, 1];
    const said = coins.map((coin, i) => {
      bench.reachCoin(i + 1, [1], [0, 1, 2, 5, 6]);
      return bench.coin(i + 1, coin);
    });
    expect(said).toEqual([[bval(2, 1)], [bval(3, 1)], [bval(4, 1)], []]);
  });
});

describe('[CC12] a restart', () => {
  test('brings back its round and its statements, which it repeats and does not say twice', () => {
    const bench = new Bench();
    bench.reachCoin(1, [1]);
    bench.coin(1, 0);
    bench.reachCoin(2, [1]);
    const { sentStatements } = bench.agreement;
    bench.agreement = bench.recovered();
    expect(bench.agreement).toMatchObject({
      instance,
      round: 2,
      ownDecision: null,
      isHalted: false,
    });
    repeatStatements(bench.party, bench.agreement, [r(1)]);
    expect(bench.said()).toEqual(sentStatements);
    expect(bench.receive(others, bval(2, 0), aux(2, 0), conf(2, 0))).toEqual([bval(2, 0)]);
  });

  test('does not take the round that a decision names for its own', () => {
    const bench = new Bench();
    bench.receive([1, 2], decided(5, 1));
    expect(bench.recovered()).toMatchObject({ round: 1, ownDecision: decided(5, 1) });
  });

  test('[CC4] gives no AUX in a past round', () => {
    const bench = new Bench();
    bench.agreement.round = 2;
    expect(bench.receive(others, bval(1, 0))).toEqual([bval(1, 0)]);
  });

  test.each<[string, unknown]>([
    ['no record', 7],
    ['an unknown statement', { said: [{ kind: 'VAL' }], isHalted: false }],
    ['another instance', { said: [bval(1, 0), { ...aux(1, 0), instance: 8 }], isHalted: false }],
    ['a halt without a decision', { said: [bval(1, 0)], isHalted: true }],
  ])('refuses a disk with %s', (_, record) => {
    expect(recoverAgreements(new Map([[agreementKey(instance), record as Json]]))).toBeNull();
  });

  test('skips the records of others, and its keys sort by instance', () => {
    expect(recoverAgreements(new Map([['series', 7]]))).toEqual([]);
    expect(agreementKey(9) < agreementKey(10)).toBe(true);
  });
});

describe('[K7] the schemas', () => {
  const schema = v.variant('type', agreementMessageSchemas);
  const bodies = [
    bval(1, 0),
    aux(1, 1),
    conf(1, 0),
    conf(1, 1),
    conf(1, 0, 1),
    share(1),
    decided(1, 0),
  ];

  test.each(bodies)('take $kind, under its own type only', (body) => {
    const message = from(1, body);
    expect([v.is(schema, message), v.is(statementSchema, message.statement)]).toEqual([true, true]);
    expect(v.is(schema, { ...message, type: body.kind === 'AUX' ? 'BVAL' : 'AUX' })).toBe(false);
  });

  test.each([bval(0, 0), bval(1, 2 as Bit), conf(1), conf(1, 1, 0), conf(1, 1, 1), share(0)])(
    'refuse %j',
    (body) => expect(v.is(schema, from(1, body))).toBe(false),
  );
});

describe('evidence', () => {
  const signedBy1 = (bodies: readonly Statement[]) => bodies.map((body) => signed(r(1), body));
  const claim = (...bodies: Statement[]) =>
    doubleVote.provenClaim(signedBy1(bodies), {} as VerificationContext);

  test('[E2] two different AUX or CONF in a round, or two DECIDED, convict', () => {
    expect([doubleVote.id, claim(aux(2, 0), aux(2, 1))]).toEqual([
      'E2',
      'signed two different AUX messages in round 2 of agreement 7',
    ]);
    expect(claim(conf(2, 0), conf(2, 0, 1))).toContain('CONF');
    expect(claim(decided(1, 0), decided(2, 0))).toBe(
      'signed two different DECIDED messages in agreement 7',
    );
  });

  const foreign = (value: Bit) => ({ ...aux(1, value), kind: 'VOTE' });
  test.each<[string, Statement[]]>([
    ['one statement', [aux(1, 0)]],
    ['the same twice', [aux(1, 0), aux(1, 0)]],
    ['both BVAL', [bval(1, 0), bval(1, 1)]],
    ['two rounds', [aux(1, 0), aux(2, 1)]],
    ['two instances', [aux(1, 0), { ...aux(1, 1), instance: 8 } as Statement]],
    ['two kinds', [aux(1, 0), conf(1, 1)]],
    ['statements of no agreement', [foreign(0), foreign(1)]],
  ])('[E2] %s convict nobody', (_, bodies) => {
    expect(claim(...bodies)).toBeNull();
  });

  test('[E17] one statement with a share convicts, if that share is false', () => {
    const withShare = from(1, share(1)).statement;
    const convicts = (parts: Signed[], findFalseShares: VerificationContext['findFalseShares']) =>
      falseShare.provenClaim(parts, { findFalseShares } as VerificationContext);
    const all = (parts: readonly Signed[]) => parts;
    expect([falseShare.id, convicts([withShare], all)]).toEqual([
      'E17',
      expect.stringContaining('COIN'),
    ]);
    expect(convicts([withShare], () => [])).toBeNull();
    for (const parts of [[], [withShare, withShare], signedBy1([aux(1, 0)])]) {
      expect(convicts(parts, all)).toBeNull();
    }
  });
});

test('its events name the values, and each coin is told once', () => {
  const table = eventTable(agreementEvents(['tea', 'soup']));
  const tell = (note: AgreementNote) => {
    expect(v.is(table.schema, note)).toBe(true);
    return table.describe(note, { who: r(0), nameOf: () => 'Ana', waited: '' });
  };
  const at = { instance, round: 2 };
  expect(tell({ note: 'valuesFixed', ...at, values: [1] })?.text).toContain('only soup in');
  expect(tell({ note: 'valuesFixed', ...at, values: [0, 1] })?.text).toContain('tea and soup in');
  expect(tell({ note: 'sharesRefused', ...at, of: [r(1)] })?.text).toContain('from Ana');
  expect(tell({ note: 'coinOpened', ...at, coin: 0 })).toMatchObject({
    text: expect.stringContaining('tea'),
    dedupeKey: 'coinOpened 7 2',
  });
});
