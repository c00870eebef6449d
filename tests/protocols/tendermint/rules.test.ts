/** One replica of four, rule by rule. It is replica 3, which proposes in round 3 of height 1, unless a test says otherwise. */
import { describe, expect, test } from 'vitest';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { maySign, proposerOf } from '#protocols/tendermint/rules.ts';
import { relevanceOf } from '#protocols/tendermint/votes.ts';
import { r, roster } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import {
  A,
  B,
  TendermintTestBench,
  decision,
  messagesIn,
  noteEffectsIn,
  precommit,
  prevote,
  proofOf,
  proposal,
  noteReasonsIn,
  sentLines,
  emptyStatusMessage,
  timersIn,
} from './test-bench.ts';

describe('proposing and prevoting', () => {
  test('[TM1] the proposer changes with every round and every height', () => {
    const of = (height: number, round: number) => proposerOf(height, round, { voters: roster(4) });
    expect([of(1, 0), of(1, 1), of(2, 0), of(4, 2)]).toEqual([0, 1, 1, 1].map(r));
  });

  test('[TM1] [TM17] a request goes to all; the proposer proposes it, and the others start a timer', () => {
    expect(sentLines(new TendermintTestBench(0).request())).toEqual([
      'REQUEST',
      'PROPOSAL 0 A',
      'PREVOTE 0 A',
    ]);
    const other = new TendermintTestBench();
    expect(timersIn(other.request())).toEqual(['propose 300']);
    expect(sentLines(other.request())).toEqual([]);
  });

  test('[TM2] only the first proposal of the proposer counts', () => {
    const bench = new TendermintTestBench();
    expect(noteReasonsIn(bench.proposed(proposal(0, B, [], { by: 1 }), B))).toEqual([
      'not-proposer',
    ]);
    expect(sentLines(bench.offer(0, A))).toEqual(['PREVOTE 0 A']);
    const second = bench.offer(0, B);
    expect([noteReasonsIn(second), sentLines(second)]).toEqual([['second-digest'], []]);
  });

  test('[TM2] [TM6] a wrong batch from the proposer gets nil; from another replica it changes nothing', () => {
    const bench = new TendermintTestBench();
    expect(bench.receive(1, { type: 'PROPOSAL', statement: proposal(0, A), batch: B })).toEqual([]);
    expect(sentLines(bench.proposed(proposal(0, A), B))).toEqual(['PREVOTE 0 nil']);
  });

  test('[TM3] [TMS3] a locked replica prevotes nil for a new value, also after it has precommitted nil', () => {
    const bench = new TendermintTestBench().lock(0, A);
    bench.drawInto(1);
    bench.expire('propose');
    expect(sentLines(bench.prevotes([0, 1], 1, null))).toEqual(['PRECOMMIT 1 nil']);
    bench.drawInto(2);
    const effects = bench.offer(2, B);
    expect([sentLines(effects), noteReasonsIn(effects)]).toEqual([['PREVOTE 2 nil'], ['locked']]);
  });

  test.each([
    [0, 'nil'],
    [1, 'A'],
  ])(
    '[TM4] locked on A in round 1, a proof for A from round %i gets the prevote %s [TM5]',
    (round, vote) => {
      const bench = new TendermintTestBench().lock(1, A);
      bench.drawInto(2);
      expect(sentLines(bench.offer(2, A, proofOf(round, A)))).toEqual([`PREVOTE 2 ${vote}`]);
    },
  );

  test('[TM5] the locked value itself gets nil if it comes without a proof', () => {
    const bench = new TendermintTestBench().lock(0, A);
    bench.drawInto(1);
    expect(sentLines(bench.offer(1, A))).toEqual(['PREVOTE 1 nil']);
  });

  test('[TM4] a newer proof opens the lock, and the prevote names its round', () => {
    const bench = new TendermintTestBench().lock(0, A);
    bench.drawInto(2);
    const effects = bench.offer(2, B, proofOf(1, B));
    expect(messagesIn(effects)).toMatchObject([
      { statement: { body: { digest: digestOf(B), validRound: 1 } } },
    ]);
    expect(noteEffectsIn(effects)).toMatchObject([
      { note: 'lockOpened', lockedRound: 0, validRound: 1 },
    ]);
    expect(bench.lockedOn).toEqual([0, A]);
  });

  test('[TM4] [TMS5] an older proof opens no lock, whether it comes alone or with a proposal', () => {
    const bench = new TendermintTestBench().lock(2, B);
    bench.offer(1, A);
    bench.prevotes([0, 1, 2], 1, A);
    bench.drawInto(4);
    expect(noteReasonsIn(bench.offer(4, A, proofOf(1, A)))).toEqual(['older-proof']);
    expect([bench.lockedOn, bench.state.currentHeight.valid?.round]).toEqual([[2, B], 2]);
  });

  test.each([
    ['vr = r', proposal(1, A, proofOf(1, A))],
    ['vr > r', proposal(1, A, proofOf(0, A), { validRound: 2 })],
    ['no prevotes', proposal(1, A, [], { validRound: 0 })],
    ['2f prevotes', proposal(1, A, proofOf(0, A, [0, 1]))],
    ['one prevote twice', proposal(1, A, proofOf(0, A, [0, 1, 1]))],
    ['a stranger', proposal(1, A, proofOf(0, A, [0, 1, 7]))],
    ['another digest', proposal(1, A, proofOf(0, B))],
    ['two rounds', proposal(1, A, [...proofOf(0, A, [0, 1]), prevote(2, 1, A)])],
    ['two vr', proposal(1, A, [...proofOf(0, A, [0, 1]), prevote(2, 0, A, 0)])],
  ])('[TM6] [TMS10] a proof with %s gets nil at once', (_what, statement) => {
    const bench = new TendermintTestBench();
    bench.drawInto(1);
    expect(sentLines(bench.proposed(statement, A))[0]).toBe('PREVOTE 1 nil');
  });
});

describe('locking and precommitting', () => {
  test('[TM7] a quorum of prevotes locks, and the lock is on the disk before the precommit leaves [K2]', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    expect(bench.prevotes([0], 0, A)).toEqual([]);
    const effects = bench.prevotes([1], 0, A);
    expect(sentLines(effects)).toEqual(['PRECOMMIT 0 A']);
    expect(effects.findLastIndex(({ type }) => type === 'persist')).toBeLessThan(
      effects.findIndex(({ type }) => type === 'send'),
    );
    expect(bench.restarted().lockedOn).toEqual([0, A]);
  });

  test('[TM7] [TMS4] a proof of the current round moves the lock; its precommit carries the proof [TM14]', () => {
    const bench = new TendermintTestBench().lock(0, A);
    bench.drawInto(1);
    bench.offer(1, B);
    const effects = bench.prevotes([0, 1, 2], 1, B);
    expect(messagesIn(effects)).toMatchObject([{ type: 'PRECOMMIT', proof: proofOf(1, B) }]);
    expect(bench.lockedOn).toEqual([1, B]);
  });

  test('[TM7] [TM9] [TMS6] a proof after its nil precommit becomes the valid value, which it proposes in its turn [TM1]', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    expect(timersIn([...bench.prevotes([0], 0, A), ...bench.prevotes([1], 0, null)])).toEqual([
      'prevote 150',
    ]);
    expect(sentLines(bench.expire('prevote'))).toEqual(['PRECOMMIT 0 nil']);
    expect(sentLines(bench.prevotes([2], 0, A))).toEqual([]);
    expect(bench.lockedOn).toBeNull();
    const [proposed] = messagesIn(bench.restarted().drawInto(3));
    expect(proposed).toMatchObject({ batch: A, statement: { body: { round: 3, validRound: 0 } } });
  });

  test('[TM7] [TMS7] without the batch it does not lock; it fetches the batch, and the value becomes valid', () => {
    const bench = new TendermintTestBench();
    bench.prevotes([0, 1, 2], 0, A);
    expect(sentLines(bench.expire('propose'))).toEqual(['PREVOTE 0 nil', 'FETCH-BATCH']);
    bench.expire('prevote');
    bench.receive(2, { type: 'BATCH', batch: B });
    expect(bench.state.currentHeight.valid).toBeNull();
    bench.receive(2, { type: 'BATCH', batch: A });
    expect([bench.lockedOn, bench.state.currentHeight.valid?.digest]).toEqual([null, digestOf(A)]);
  });

  test('[TM6] [TM8] [TM10] [TM15] [TMS2] without a proposal: nil, nil, a wait, and the next round', () => {
    const bench = new TendermintTestBench();
    bench.request();
    expect(sentLines(bench.expire('propose'))).toEqual(['PREVOTE 0 nil']);
    expect(sentLines(bench.prevotes([1, 2], 0, null))).toEqual(['PRECOMMIT 0 nil']);
    expect(timersIn(bench.precommits([1, 2], 0, null))).toEqual(['precommit 150']);
    expect(timersIn(bench.precommits([0], 0, null))).toEqual([]);
    expect(bench.state.currentHeight.round).toBe(0);
    expect(timersIn(bench.expire('precommit'))).toEqual(['propose 300']);
    bench.offer(1, A);
    bench.prevotes([1, 2], 1, A);
    bench.precommits([1, 2], 1, A);
    expect(timersIn(bench.request(B))).toEqual(['propose 300']);
  });

  test('[TM13] [TMS12] a proof counts as a whole, although one signer sent another vote first', () => {
    const bench = new TendermintTestBench();
    bench.drawInto(1);
    bench.offer(1, A);
    bench.prevotes([0], 1, B);
    expect(noteEffectsIn(bench.prevotes([0, 1], 1, A))).toMatchObject([{ note: 'voteIgnored' }]);
    expect(bench.lockedOn).toBeNull();
    bench.precommits([2], 1, A, proofOf(1, A));
    expect(bench.lockedOn).toEqual([1, A]);
  });

  test('[TM18] [TMS13] after a restart it sends the same statements again, and is still locked', () => {
    const bench = new TendermintTestBench(1);
    bench.request(B);
    const before = [...bench.drawInto(1), ...bench.prevotes([0, 2], 1, B)];
    const again = bench.restarted();
    expect(sentLines(again.startEffects)).toEqual([
      'PROPOSAL 1 B',
      'PREVOTE 1 B',
      'PRECOMMIT 1 B',
      'STATUS',
    ]);
    expect(messagesIn(again.startEffects).slice(0, 3)).toEqual(messagesIn(before));
    expect(sentLines(again.request(A))).toEqual(['REQUEST']);
    expect(again.lockedOn).toEqual([1, B]);
    const { said } = again.state.currentHeight;
    expect([B, null].map((value) => maySign(precommit(1, 1, value).body, said))).toEqual([
      true,
      false,
    ]);
  });

  test.each(['voting', 'batch', 'decision'])(
    'a replica whose record %s is damaged stops signing',
    (name) => {
      const bench = new TendermintTestBench().lock(0, A);
      bench.precommits([0, 1], 0, A);
      for (const key of bench.disk.keys()) if (key.startsWith(name)) bench.disk.set(key, 7);
      expect(bench.restarted().state.stopReason).toContain('the disk does not hold');
    },
  );
});

describe('deciding, and later rounds', () => {
  test('[TM11] [TM16] [TMS8] a precommit of round 0 decides in round 2, and the next height has no lock', () => {
    const bench = new TendermintTestBench().lock(0, A);
    bench.precommits([0], 0, A);
    bench.drawInto(2);
    expect(bench.precommits([1], 0, A)).toContainEqual(
      expect.objectContaining({ type: 'apply', index: 1 }),
    );
    expect(bench.state.currentHeight).toMatchObject({ n: 2, round: 0, locked: null, valid: null });
    expect(bench.restarted().state.currentHeight.n).toBe(2);
  });

  test.each([6, 500])(
    '[TM12] [TMS9] it stays for f replicas in round %i, and follows f + 1',
    (round) => {
      const bench = new TendermintTestBench();
      bench.prevotes([0], round, null);
      expect(timersIn(bench.precommits([0], round, null))).toEqual([]);
      expect(bench.state.currentHeight.round).toBe(0);
      const effects = bench.precommits([2], round, null);
      expect([bench.state.currentHeight.round, sentLines(effects), timersIn(effects)]).toEqual([
        round,
        ['PROBE'],
        [`propose ${300 + 150 * round}`, 'network probe 150'],
      ]);
    },
  );

  test('[TM12] a proposal counts as a message of its round', () => {
    const bench = new TendermintTestBench();
    bench.offer(1, A);
    expect(sentLines(bench.prevotes([2], 1, null))).toEqual(['PREVOTE 1 A']);
  });

  test('[TM16] [K11] a flood of rounds and heights is not kept', () => {
    const bench = new TendermintTestBench();
    for (let i = 1; i < 200; i++) {
      bench.prevotes([1], i, A);
      bench.offer(4 * i + 1, batch(i));
      bench.receive(1, { type: 'PRECOMMIT', statement: precommit(1, i, B, i), proof: [] });
    }
    const sizes = [bench.state.currentHeight, bench.state.nextHeight].map(
      ({ rounds, futureVotes, batches }) => [rounds.size, futureVotes.size, batches.size],
    );
    expect(sizes).toEqual([
      [9, 1, 1],
      [1, 0, 0],
    ]);
  });

  test('[TM16] [TM19] votes of the next height wait; a later one makes it ask once; decisions execute in order', () => {
    const bench = new TendermintTestBench();
    const receive = (i: number, height: number) =>
      bench.receive(i, { type: 'PRECOMMIT', statement: precommit(i, 0, B, height), proof: [] });
    bench.proposed(proposal(0, B, [], { by: 1, height: 2 }), B);
    expect(sentLines([0, 1, 2].flatMap((i) => receive(i, 2)))).toEqual([]);
    expect(sentLines([...receive(0, 4), ...receive(1, 4)])).toEqual(['STATUS']);
    bench.receive(0, decision(3));
    expect(bench.state.executed).toBe(0);
    bench.receive(0, decision(1));
    expect(bench.state.executed).toBe(3);
  });

  test.each([
    ['2f precommits', decision(1, A, [0, 1])],
    ['one precommit twice', decision(1, A, [0, 1, 1])],
    ['another batch', { ...decision(1), batch: B }],
    [
      'precommits for nil',
      { ...decision(1), precommits: [0, 1, 2].map((i) => precommit(i, 0, null)) },
    ],
  ])('[TM13] a decision with %s is refused', (_what, message) => {
    expect(noteEffectsIn(new TendermintTestBench().receive(0, message))).toEqual([
      { note: 'proofRefused', from: r(0) },
    ]);
  });

  test('[TM17] an idle replica sets no timer, also if f replicas vote; f + 1 begin the height', () => {
    const bench = new TendermintTestBench();
    expect([
      ...bench.startEffects,
      ...bench.prevotes([1], 0, null),
      ...bench.precommits([1], 0, null),
    ]).toEqual([]);
    expect(timersIn(bench.prevotes([2], 0, null))).toEqual(['propose 300']);
  });

  test('only the votes that a quorum needs are verified, and all that could convict', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    const of = (round: number, value: typeof A | null) =>
      relevanceOf(bench.state, { type: 'PREVOTE', statement: prevote(2, round, value) });
    expect(of(0, A)).toMatchObject({ votesNeeded: 2 });
    bench.prevotes([0, 1], 0, A);
    expect([of(0, A), of(0, null), of(1, A)]).toEqual(['settled', 'needed', 'needed']);
  });
});

describe('[TM14] a replica that is stuck', () => {
  test('asks, and forwards its requests again', () => {
    const bench = new TendermintTestBench();
    bench.request();
    expect(sentLines(bench.expire('status'))).toEqual([]);
    bench.expire('propose');
    expect(sentLines(bench.expire('status'))).toEqual(['STATUS', 'REQUEST']);
  });

  test('gets the precommits that ended its round from a single replica, also after that one has restarted', () => {
    const ahead = new TendermintTestBench(2);
    ahead.precommits([0, 1, 3], 0, null);
    ahead.expire('precommit');
    const behind = new TendermintTestBench();
    for (const message of messagesIn(ahead.restarted().receive(3, emptyStatusMessage)))
      behind.receive(2, message);
    behind.expire('precommit');
    expect(behind.state.currentHeight.round).toBe(1);
  });

  test('gets the proposal, the proof and the votes of a round far ahead', () => {
    const ahead = new TendermintTestBench().lock(20, A);
    const behind = new TendermintTestBench(1);
    for (const message of messagesIn(ahead.receive(1, emptyStatusMessage)))
      behind.receive(3, message);
    expect(behind.lockedOn).toEqual([20, A]);
  });

  test('gets the decisions that it lacks, each once in a period [K11]', () => {
    const ahead = new TendermintTestBench();
    for (const height of [1, 2]) ahead.receive(0, decision(height));
    expect(
      sentLines([...ahead.receive(1, emptyStatusMessage), ...ahead.receive(1, emptyStatusMessage)]),
    ).toEqual(['DECISION', 'DECISION']);
  });
});
