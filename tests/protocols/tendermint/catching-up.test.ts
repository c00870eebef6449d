/** TM14, TM19: when a replica asks, what it is given, and what it keeps over a restart. It is replica 3 of four. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { bytesOfBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { statementBytesMax } from '#protocols/shared/slots/setting.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import type { TendermintMessage } from '#protocols/tendermint/messages.ts';
import type { TendermintEffect } from '#protocols/tendermint/state.ts';
import { anySize } from '../fixtures/answer-sizes.ts';
import { put, r } from '../fixtures/ids.ts';
import { batch, signedRequest } from '../pbft/statements.ts';
import { signedBy, checkpoint, stableCheckpoints } from '../pbft/forensic-statements.ts';
import {
  A,
  addressedMessages,
  B,
  TendermintTestBench,
  decision,
  messagesIn,
  noteEffectsIn,
  precommit,
  prevote,
  proofOf,
  proposal,
  sentLines,
  emptyStatusMessage,
} from './test-bench.ts';

const others = [0, 1, 2];
const statusTicks = (effects: readonly TendermintEffect[]) =>
  effects.flatMap((effect) =>
    effect.type === 'setTimer' && effect.timer === 'status' ? effect.ticksMin : [],
  );
const precommitted = (
  i: number,
  height: number,
  value: typeof A | null = A,
): TendermintMessage => ({
  type: 'PRECOMMIT',
  statement: precommit(i, 0, value, height),
  proof: [],
});
const fetchBatch = (height: number, value = A) =>
  ({ type: 'FETCH-BATCH', height, digest: digestOf(value) }) as const;

describe('positions', () => {
  test.each<[string, TendermintMessage, number | null]>([
    ['a precommit for a value', precommitted(1, 2), 2],
    ['a precommit for nil', precommitted(1, 2, null), 1],
    [
      'a proposal',
      { type: 'PROPOSAL', statement: proposal(0, A, [], { by: 1, height: 2 }), batch: A },
      1,
    ],
    ['a prevote in the first height', { type: 'PREVOTE', statement: prevote(1, 0, A) }, null],
    ['a STATUS', { ...emptyStatusMessage, height: 5 }, 4],
  ])('%s shows how far its sender is', (_, message, position) => {
    const bench = new TendermintTestBench();
    bench.receive(1, message);
    expect(bench.state.peerHeights.get(r(1)) ?? null).toBe(position);
  });

  test('they never fall, and only other voters have one', () => {
    const bench = new TendermintTestBench();
    for (const [i, height] of [
      [1, 2],
      [1, 1],
      [3, 2],
      [7, 2],
    ] as const)
      bench.receive(0, precommitted(i, height));
    expect([...bench.state.peerHeights]).toEqual([[r(1), 2]]);
  });

  test('an unverified statement shows the position of its sender, and counts for nothing', () => {
    const bench = new TendermintTestBench();
    const messages = [
      precommitted(2, 1),
      { type: 'CHECKPOINT', statement: signedBy(2, checkpoint(16, 's')) } as const,
      emptyStatusMessage,
    ];
    for (const message of messages) bench.step({ type: 'unverified', from: r(1), message });
    const { peerHeights, peerCheckpoints, currentHeight } = bench.state;
    expect([
      [...peerHeights],
      [...peerCheckpoints],
      currentHeight.rounds.get(0)?.precommits.size,
    ]).toEqual([[[r(1), 1]], [[r(1), 16]], 0]);
  });
});

describe('a replica asks', () => {
  test('the signer of a statement beyond the next height at once, and again when it has got that far', () => {
    const bench = new TendermintTestBench();
    expect(addressedMessages(bench.receive(0, precommitted(1, 3)))).toEqual([
      { ...emptyStatusMessage, reply: false, to: [1] },
    ]);
    expect(sentLines(bench.decideUpTo(1).receive(1, precommitted(1, 6)))).toEqual([]);
    expect(sentLines(bench.decideUpTo(2).receive(1, precommitted(1, 7)))).toEqual(['STATUS']);
    bench.expire('status');
    expect(sentLines(bench.receive(1, precommitted(1, 7)))).toEqual([]);
    bench.receive(1, precommitted(1, 10 ** 9));
    expect(bench.state.catchUpHeight).toBe(3 + limits.slotsInWindowMax);
  });

  test('all others if f + 1 are ahead, but not if f are', () => {
    const bench = new TendermintTestBench();
    const ahead = { ...emptyStatusMessage, height: 2 };
    expect(statusTicks(bench.receive(0, ahead))).toEqual([]);
    expect(statusTicks(bench.receive(1, ahead))).toEqual([150]);
    expect(addressedMessages(bench.expire('status'))).toEqual([
      { ...emptyStatusMessage, reply: false, to: others },
    ]);
  });

  test('with its round, its proposal and its valid value', () => {
    const bench = new TendermintTestBench().lock(1, A);
    expect(messagesIn(bench.restarted().startEffects).slice(-1)).toEqual([
      { ...emptyStatusMessage, round: 1, lacksFrom: 2, reply: false },
    ]);
    expect(
      messagesIn(bench.receive(1, { ...emptyStatusMessage, reply: false })).at(-1),
    ).toMatchObject({
      hasProposal: true,
    });
  });

  test('less and less often while nothing moves, and soon again after progress', () => {
    const bench = new TendermintTestBench();
    expect(statusTicks(bench.offer(0, A))).toEqual([150]);
    expect([1, 2, 3].map(() => statusTicks(bench.expire('status')))).toEqual([[300], [600], [600]]);
    expect(bench.prevotes([0], 0, A)).toEqual([]);
    expect(statusTicks(bench.prevotes([1], 0, A))).toEqual([150]);
    expect(statusTicks(bench.drawInto(1))).toEqual([]);
  });

  test('[K13] a sleep begins its wait again', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    expect(statusTicks(bench.step({ type: 'wake', elapsedTicks: 9_000 }))).toEqual([150]);
  });

  test('nobody while it makes progress', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    bench.prevotes([0, 1], 0, A);
    const effects = bench.expire('status');
    expect([sentLines(effects), statusTicks(effects)]).toEqual([[], [150]]);
  });

  test('on an idle chain only those that may have missed the last decision, until they answer', () => {
    const bench = new TendermintTestBench().decideUpTo(1);
    bench.receive(0, precommitted(0, 1));
    bench.receive(1, { ...emptyStatusMessage, height: 2 });
    expect(addressedMessages(bench.expire('status'))).toMatchObject([
      { type: 'STATUS', height: 2, to: [2] },
    ]);
    bench.receive(2, { ...emptyStatusMessage, height: 2 });
    expect(bench.expire('status')).toEqual([]);
  });

  test('one signer for a missing batch, once, and all at its status timer', () => {
    const bench = new TendermintTestBench();
    bench.drawInto(1);
    bench.receive(0, { type: 'RELAY', statements: proofOf(0, B, [0, 1, 3]) });
    const effects = bench.receive(0, { type: 'RELAY', statements: proofOf(1, A, [0, 2, 3]) });
    expect(addressedMessages(effects)).toEqual([{ ...fetchBatch(1), to: [2] }]);
    expect(addressedMessages(bench.expire('status')).slice(1)).toEqual(
      [B, A].map((value) => ({ ...fetchBatch(1, value), to: others })),
    );
  });

  test('a signer of the decision for its batch, and decides when that arrives', () => {
    const bench = new TendermintTestBench();
    expect(sentLines(bench.precommits([2, 0, 1], 0, A))).toEqual([]);
    expect(addressedMessages(bench.expire('propose')).at(-1)).toEqual({
      ...fetchBatch(1),
      to: [1],
    });
    bench.receive(1, { type: 'BATCH', batch: A });
    expect(bench.state.executed).toBe(1);
  });

  test('another replica for the state if the first does not answer', () => {
    const bench = new TendermintTestBench();
    const asked = (effects: readonly TendermintEffect[]) =>
      addressedMessages(effects).filter(({ type }) => type === 'FETCH-DECIDED');
    expect(
      asked(bench.receive(0, { type: 'STABLE', checkpoints: stableCheckpoints(16) })),
    ).toMatchObject([{ to: [0] }]);
    expect(asked(bench.expire('fetch'))).toMatchObject([{ to: [1] }]);
  });

  test('for decisions as soon as a checkpoint far ahead is proven', () => {
    const bench = new TendermintTestBench();
    const effects = stableCheckpoints(160).flatMap((statement, i) =>
      bench.receive(i, { type: 'CHECKPOINT', statement }),
    );
    expect(sentLines(effects)).toEqual(['FETCH-DECIDED']);
  });
});

describe('a replica that is asked', () => {
  test('answers a question with its own STATUS, four times in a period and height [K11]', () => {
    const bench = new TendermintTestBench();
    const question = { ...emptyStatusMessage, reply: false };
    expect(addressedMessages(bench.receive(1, question))).toEqual([
      { ...emptyStatusMessage, to: [1] },
    ]);
    expect(sentLines([1, 1, 1, 1, 7, 3].flatMap((i) => bench.receive(i, question)))).toHaveLength(
      3,
    );
    bench.expire('answers');
    expect(sentLines(bench.receive(1, question))).toEqual(['STATUS']);
  });

  test.each([
    [
      'is in an earlier round',
      { round: 1, hasProposal: true },
      ['RELAY 2', 'RELAY 3', 'PROPOSAL', 'RELAY 7'],
    ],
    ['lacks the proposal', { round: 2, lacksFrom: 3 }, ['PROPOSAL', 'RELAY 7']],
    ['lacks the proof', { round: 2, hasProposal: true, lacksFrom: 2 }, ['RELAY 3', 'RELAY 7']],
    ['is in a later round', { round: 3, lacksFrom: 3 }, []],
    ['is in a later height', { height: 2 }, []],
  ])('passes on what an asker lacks that %s', (_, theirs, expected) => {
    const answers = addressedMessages(
      new TendermintTestBench().lock(2, A).receive(1, { ...emptyStatusMessage, ...theirs }),
    );
    expect(
      answers.map((one) => (one.type === 'RELAY' ? `RELAY ${one.statements.length}` : one.type)),
    ).toEqual(expected);
    expect(answers.map(({ to }) => to)).toEqual(expected.map(() => [1]));
  });

  test('gives one in an earlier height the decisions from there on, and its proposal once [K11]', () => {
    const bench = new TendermintTestBench().decideUpTo(2);
    bench.proposed(proposal(0, batch(3), [], { by: 2, height: 3 }), batch(3));
    const question = { ...emptyStatusMessage, height: 2, round: 5, hasProposal: true };
    const first = addressedMessages(bench.receive(1, question));
    expect(first).toMatchObject([
      { ...decision(2), to: [1] },
      { type: 'PROPOSAL' },
      { type: 'RELAY' },
    ]);
    expect(sentLines(bench.receive(1, question))).toEqual(['RELAY']);
  });

  test('[K24] only says that it is ahead if the decisions are large', () => {
    const text = 'x'.repeat(limits.valueCharactersMax);
    const large = (n: number) =>
      [1, 2, 3, 4, 5, 6].map((i) => signedRequest(6 * n + i, put('k', text)));
    expect(
      sentLines(new TendermintTestBench().decideUpTo(4, large).receive(1, emptyStatusMessage)),
    ).toEqual(['AHEAD']);
  });

  test('gives the decisions up to its stable checkpoint only to a replica that fetches them', () => {
    const bench = new TendermintTestBench().decideUpTo(17);
    bench.confirm(16);
    expect([bench.state.decisions.keys(), sentLines(bench.receive(1, emptyStatusMessage))]).toEqual(
      [[17], ['AHEAD']],
    );
    expect(
      sentLines(
        bench.receive(2, {
          type: 'FETCH-DECIDED',
          stable: 0,
          executed: 15,
          size: anySize,
          takesState: false,
        }),
      ),
    ).toEqual(['DECISION', 'STABLE', 'DECISION', 'AHEAD']);
  });

  test('[K11] counts the precommits too when it keeps old decisions for others', () => {
    const bench = new TendermintTestBench().decideUpTo(16, () => []);
    bench.confirm(16);
    expect(bench.state.historySegments[0]?.sizeBytes).toBe(
      16 * (bytesOfBatch([]) + 3 * statementBytesMax),
    );
  });

  test('gives a batch of its height or a decision, each once in a period [K11]', () => {
    const bench = new TendermintTestBench().decideUpTo(1);
    bench.proposed(proposal(0, B, [], { by: 1, height: 2 }), B);
    const answers = (...questions: TendermintMessage[]) =>
      addressedMessages(questions.flatMap((one) => bench.receive(1, one)));
    expect(answers(fetchBatch(3, B), fetchBatch(2, A))).toEqual([]);
    expect(answers(fetchBatch(2, B), fetchBatch(2, B))).toEqual([
      { type: 'BATCH', batch: B, to: [1] },
    ]);
    expect(answers(fetchBatch(1), fetchBatch(1, B))).toEqual([{ ...decision(1), to: [1] }]);
  });
});

describe('[TM19] decisions', () => {
  test('one without precommits is refused; a known or a distant one is dropped without a word', () => {
    const bench = new TendermintTestBench().decideUpTo(1);
    expect(noteEffectsIn(bench.receive(0, decision(2, B, [])))).toEqual([
      { note: 'proofRefused', from: r(0) },
    ]);
    for (const height of [1, 2 * limits.slotsInWindowMax + 1])
      expect(bench.receive(0, decision(height))).toEqual([]);
  });

  test('without a stable checkpoint, it neither executes nor votes beyond its window', () => {
    const last = limits.slotsInWindowMax;
    const bench = new TendermintTestBench(0).decideUpTo(last);
    expect(sentLines(bench.request(batch(99)))).toEqual(['REQUEST']);
    bench.receive(0, decision(last + 1));
    expect(bench.state.executed).toBe(last);
    bench.receive(2, { type: 'CHECKPOINT', statement: signedBy(2, checkpoint(16, 'other')) });
    const body = {
      kind: 'CHECKPOINT',
      n: 16,
      digest: bench.state.snapshots.get(16)?.digest ?? '',
    } as const;
    for (const i of [1, 3]) bench.receive(i, { type: 'CHECKPOINT', statement: signedBy(i, body) });
    expect(bench.state.executed).toBe(last + 1);
  });

  test('an answer names no leader: the proposer changes with every height', () => {
    const replies = new TendermintTestBench()
      .receive(0, decision(1))
      .filter(({ type }) => type === 'reply');
    expect(replies).toMatchObject([{ reply: { type: 'done', leader: null } }]);
  });
});

describe('[TM18] the disk', () => {
  const writtenIn = (effects: readonly TendermintEffect[]) =>
    effects
      .flatMap((effect) => (effect.type === 'persist' ? effect.writes : []))
      .map((write) => ('key' in write ? write.key.split('/')[0] : ''));

  test('a batch is written once, also across a restart', () => {
    const bench = new TendermintTestBench();
    bench.offer(0, A);
    expect(writtenIn(bench.prevotes([0, 1], 0, A))).toEqual(['batch', 'voting']);
    for (const one of [bench.restarted(), bench])
      expect(writtenIn(one.precommits([0, 1], 0, A))).toEqual(['decision']);
  });

  test('a restart tells its round and its lock, and a first start nothing', () => {
    const told = (bench: TendermintTestBench) => noteEffectsIn(bench.restarted().startEffects);
    expect(told(new TendermintTestBench().lock(1, A))).toEqual([
      { note: 'recovered', height: 1, round: 1, lockedRound: 1 },
    ]);
    expect(told(new TendermintTestBench().lock(1, A).decideUpTo(1))).toEqual([
      { note: 'recovered', height: 2, round: 0, lockedRound: null },
    ]);
  });

  test('a restart goes on from the stable checkpoint, which has replaced the records of its heights', () => {
    const bench = new TendermintTestBench().decideUpTo(15);
    bench.request(batch(16));
    bench.decideUpTo(17).confirm(16);
    expect([...bench.disk.keys()].filter((key) => /^(batch|decision)/.test(key))).toHaveLength(2);
    const again = bench.restarted();
    expect([
      again.state.stopReason,
      again.state.currentHeight.n,
      again.state.previousHeight?.n,
    ]).toEqual([null, 18, 17]);
    expect(again.service.digest()).toBe(bench.service.digest());
  });

  test('a restart signs a checkpoint once', () => {
    expect(sentLines(new TendermintTestBench().decideUpTo(16).restarted().startEffects)).toEqual([
      'CHECKPOINT',
      'STATUS',
    ]);
  });

  test('a replica stops if the decision below its votes is missing', () => {
    const bench = new TendermintTestBench(1).decideUpTo(1);
    bench.request(B);
    for (const key of bench.disk.keys()) if (key.startsWith('decision/')) bench.disk.delete(key);
    expect(bench.restarted().state.stopReason).toContain('decision');
  });

  test('a replica stops if its state is not that of its stable checkpoint', () => {
    const bench = new TendermintTestBench().decideUpTo(16);
    bench.confirm(16);
    for (const [key, value] of bench.disk) if (typeof value === 'string') bench.disk.set(key, '{}');
    expect(bench.restarted().state.stopReason).toContain('stable');
  });

  test('a replica that has stopped cancels its timers, refuses requests, and signs nothing, also after a restart', () => {
    const bench = new TendermintTestBench().decideUpTo(16);
    bench.request(batch(17));
    expect(bench.receive(0, { type: 'STABLE', checkpoints: stableCheckpoints(16) })).toContainEqual(
      {
        type: 'cancelTimer',
        timer: 'propose',
      },
    );
    const again = bench.restarted();
    expect(again.startEffects.map(({ type }) => type)).toEqual(['note']);
    for (const one of [bench, again]) {
      expect([...one.receive(1, emptyStatusMessage), ...one.expire('status')]).toEqual([]);
      expect(one.request(batch(18))).toMatchObject([
        { type: 'note' },
        { reply: { reason: 'stopped-voting' } },
      ]);
    }
  });

  test('a replica that stops in the middle of a step signs nothing more', () => {
    const bench = new TendermintTestBench(0).decideUpTo(15);
    bench.request(batch(17));
    bench.receive(1, { type: 'STABLE', checkpoints: stableCheckpoints(16) });
    const effects = bench.receive(1, decision(16));
    expect([bench.state.stopReason, sentLines(effects)]).toEqual([
      expect.any(String),
      ['CHECKPOINT'],
    ]);
  });

  test('a replica stops if a decision has no precommits', () => {
    const bench = new TendermintTestBench().decideUpTo(1);
    for (const key of bench.disk.keys()) if (key.startsWith('decision/')) bench.disk.set(key, []);
    expect(bench.restarted().state.stopReason).toContain('batch');
  });

  test('after a restart from a checkpoint, screens get no earlier height', () => {
    const bench = new TendermintTestBench().decideUpTo(16);
    bench.confirm(16);
    const { previousHeight, currentHeight, nextHeight } = bench.restarted().state;
    expect([previousHeight, currentHeight.n, nextHeight.n]).toEqual([null, 17, 18]);
  });

  test('a person cannot choose the proposer', () => {
    const effects = new TendermintTestBench().step({
      type: 'operate',
      operation: { type: 'transferLeadership', to: r(0) },
    });
    expect(noteEffectsIn(effects)).toEqual([
      { note: 'operationRefused', operation: 'transferLeadership' },
    ]);
  });
});
