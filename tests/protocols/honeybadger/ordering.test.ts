/** The guards of one slot from its start to its execution, on one replica. */
import { describe, expect, test } from 'vitest';
import { fitsOneBatch, pauseAfter } from '#protocols/honeybadger/rules.ts';
import { settingOf } from '#protocols/honeybadger/setting.ts';
import { c, put, r, roster, putSummary } from '../fixtures/ids.ts';
import { batch, signedRequest } from '../pbft/statements.ts';
import {
  at,
  BadgerTestBench,
  agreementMessage,
  jobsIn,
  decryptLabelOf,
  messagesIn,
  noteEffectsIn,
  sentLines,
  sharesMessage,
  statusMessage,
  timersIn,
  valMessage,
  vote,
  type Effects,
} from './test-bench.ts';

const one = at(1, 1);
const inClear = { switches: ['no-encryption'] };
const proposed = (effects: Effects) => messagesIn(effects, 'VAL').map(({ payload }) => payload);
const encrypted = (n: number, ciphertext: string) =>
  ({ type: 'encrypted', body: decryptLabelOf(at(n, 0)), ciphertext }) as const;

describe('[HBR1] the own batch', () => {
  test('is encrypted once, for its slot and place, and proposed once', () => {
    const bench = new BadgerTestBench();
    const effects = bench.request(1);
    expect(jobsIn(effects)).toEqual([
      { type: 'encrypt', body: decryptLabelOf(at(1, 0)), batch: batch(1) },
    ]);
    expect(noteEffectsIn(effects)).toEqual([
      { note: 'proposed', n: 1, batch: putSummary('x', '1') },
    ]);
    expect([sentLines(effects), jobsIn(bench.request(2))]).toEqual([[], []]);
    expect(sentLines(bench.answer(encrypted(1, 'aa')))).toEqual(['VAL 123', 'ECHO 0123']);
    expect(sentLines(bench.answer(encrypted(1, 'bb')))).toEqual([]);
  });

  test('is not proposed if its slot has ended while the host encrypted', () => {
    const bench = new BadgerTestBench();
    bench.request(1);
    expect(jobsIn(bench.announceExecuted(1, []))).toMatchObject([{ body: { instance: 2 } }]);
    expect(sentLines(bench.answer(encrypted(1, 'aa')))).toEqual([]);
    expect(sentLines(bench.answer(encrypted(9, 'aa')))).toEqual([]);
  });

  test('is drawn only if not all requests fit, and once', () => {
    const options = { ...inClear, requestsPerSlot: 7 };
    expect(proposed(new BadgerTestBench(options).request(1, 2))[0]).toHaveLength(2);
    const bench = new BadgerTestBench(options);
    expect(bench.answer({ type: 'flipped', value: 1 })).toEqual([]);
    expect(jobsIn(bench.request(1, 2, 3))).toEqual([{ type: 'flip', below: 2 ** 32 }]);
    expect(jobsIn(bench.request(4))).toEqual([]);
    expect(proposed(bench.answer({ type: 'flipped', value: 1 }))[0]).toHaveLength(2);
    expect(bench.answer({ type: 'flipped', value: 2 })).toEqual([]);
  });

  test('[K11] has a request of each member, however many another one has sent', () => {
    const word = signedRequest(1, put('y', 'word'), c(1));
    const flood = [1, 2, 3, 4, 5, 6].map((seq) => signedRequest(seq));
    for (const value of [1, 2, 3, 4, 5]) {
      const bench = new BadgerTestBench({ ...inClear, requestsPerSlot: 8 });
      bench.step({ type: 'request', requests: [...flood, word] });
      expect(proposed(bench.answer({ type: 'flipped', value }))[0]).toContainEqual(word);
    }
  });

  test('has a limit in bytes', () => {
    const long = [1, 2, 3].map((seq) => signedRequest(seq, put('x', 'v'.repeat(16_384))));
    const setting = settingOf(roster(4), []);
    expect([2, 3].map((count) => fitsOneBatch(long.slice(0, count), setting))).toEqual([
      true,
      false,
    ]);
  });
});

describe('[HBR10] a replica without requests', () => {
  test.each([
    ['an encrypted batch', valMessage(one, 'a')],
    ['a batch in clear', valMessage(one, batch(1))],
    ['a STATUS that says that requests wait', statusMessage({ hasRequests: true })],
  ])('proposes an empty batch for %s', (_, message) => {
    const effects = new BadgerTestBench().receive(1, message);
    expect(proposed(effects)).toEqual([[]]);
    expect(noteEffectsIn(effects)).toEqual([{ note: 'proposed', n: 1, batch: {} }]);
  });

  test.each([
    ['an empty batch', valMessage(one, [])],
    ['an ECHO', vote('ECHO', 1, one, 'aa')],
    ['a vote', agreementMessage(1, { kind: 'BVAL', instance: 101, round: 1, value: 1 })],
    ['a share', sharesMessage(1, one)],
    ['a STATUS without requests', statusMessage()],
    ['requests that wait for another slot', statusMessage({ hasRequests: true, executed: 1 })],
  ])('[K11] proposes nothing for %s', (_, message) => {
    expect(proposed(new BadgerTestBench().receive(1, message))).toEqual([]);
  });

  test('[K11] keeps no slot for the requests of a replica that is behind', () => {
    const bench = new BadgerTestBench({ checkpointEvery: 2 });
    bench.advance(2);
    bench.receive(3, statusMessage({ hasRequests: true }));
    expect([...bench.state.slots.keys()]).toEqual([2]);
  });
});

test.each([
  [2, 1],
  [3, 0],
])('[HBR14] if f + 1 are in slot %i, it makes %i proposals for slot 1', (executed, count) => {
  const bench = new BadgerTestBench(inClear);
  bench.receiveEach([1, 2], () => statusMessage({ executed }));
  expect(proposed(bench.request(1))).toHaveLength(count);
});

test('[HBR11] beyond its window it neither proposes nor executes', () => {
  const bench = new BadgerTestBench({ ...inClear, checkpointEvery: 2 });
  for (const n of [1, 2, 3, 4, 5]) bench.announceExecuted(n, []);
  expect([bench.state.executed, proposed(bench.request(1))]).toEqual([4, []]);
});

describe('the common subset', () => {
  const against = (effects: Effects) =>
    messagesIn(effects, 'BVAL').flatMap(({ statement: { body } }) =>
      body.value === 0 ? body.instance : [],
    );

  test('[HBR5] it votes against missing batches once n − f agreements have output 1', () => {
    const bench = new BadgerTestBench();
    for (const place of [1, 2, 3]) expect(against(bench.deliver(at(1, place), []))).toEqual([]);
    for (const place of [1, 2]) expect(against(bench.decide(at(1, place), 1))).toEqual([]);
    expect(against(bench.decide(at(1, 3), 1))).toEqual([100]);
  });

  test('[HBR5] an output of 0 does not count for that', () => {
    const bench = new BadgerTestBench();
    const outputs = [bench.decide(one, 1), bench.decide(at(1, 2), 1), bench.decide(at(1, 3), 0)];
    expect(against(outputs.flat())).toEqual([]);
  });

  test('[HBR6] [HBR7] it waits for all outputs and all batches, and only then gives its shares, once', () => {
    const bench = new BadgerTestBench();
    const before = [
      ...bench.deliver(one, 'aa'),
      ...bench.deliver(at(1, 2), []),
      ...[1, 2, 3].flatMap((place) => bench.decide(at(1, place), 1)),
    ];
    expect(bench.state.slots.get(1)?.subset).toBeNull();
    const agreed = bench.decide(at(1, 0), 0);
    expect(noteEffectsIn(agreed)).toEqual([
      { note: 'subsetAgreed', n: 1, batches: 3, without: [r(0)] },
    ]);
    const asked = bench.receive(3, statusMessage());
    expect(messagesIn([...before, ...agreed, ...asked], 'SHARES')).toEqual([]);
    const effects = bench.deliver(at(1, 3), 'bb');
    expect(sentLines(effects)).toContain('SHARES 0123');
    expect(messagesIn(effects, 'SHARES')).toMatchObject([
      { shares: [{ body: decryptLabelOf(one) }, { body: decryptLabelOf(at(1, 3)) }] },
    ]);
    expect(noteEffectsIn(effects)).toEqual([]);
  });
});

describe('[HBR7] opening a batch', () => {
  const signers = (effects: Effects) =>
    jobsIn(effects).map((job) => 'shares' in job && job.shares.map(({ signer }) => signer));
  const body = decryptLabelOf(one);

  test('takes f + 1 shares and one job, and then the slot executes', () => {
    const bench = new BadgerTestBench();
    expect(jobsIn(bench.runSlot('aa'))).toEqual([]);
    const effects = bench.receive(2, sharesMessage(2, one));
    expect(jobsIn(effects)).toMatchObject([{ type: 'decrypt', ciphertext: 'aa' }]);
    expect(signers(effects)).toEqual([[r(0), r(2)]]);
    expect([jobsIn(bench.receive(3, sharesMessage(3, one))), bench.state.executed]).toEqual([
      [],
      0,
    ]);
    expect(noteEffectsIn(bench.answer({ type: 'decrypted', body, batch: batch(1) }))).toEqual([]);
    expect(bench.state.slots.get(1)?.executedBatch).toEqual(batch(1));
  });

  test('waits for the subset, and uses no more shares than it needs', () => {
    const bench = new BadgerTestBench();
    bench.deliver(one, 'aa');
    expect(jobsIn(bench.receiveEach([1, 2, 3], (by) => sharesMessage(by, one)))).toEqual([]);
    expect(signers(bench.runSlot('aa'))).toEqual([[r(1), r(2)]]);
  });

  test('replaces a false share, whose signer gets no second try', () => {
    const bench = new BadgerTestBench();
    bench.runSlot('aa');
    bench.receive(2, sharesMessage(2, one));
    expect(noteEffectsIn(bench.answer({ type: 'falseShares', body, signers: [r(2)] }))).toEqual([
      { note: 'sharesRefused', n: 1, of: [r(2)], secret: 'batch' },
    ]);
    expect(jobsIn(bench.receive(2, sharesMessage(2, one, 'b'.repeat(96))))).toEqual([]);
    expect(signers(bench.receive(3, sharesMessage(3, one)))).toEqual([[r(0), r(3)]]);
  });

  test('reports a batch that holds nothing', () => {
    const bench = new BadgerTestBench();
    bench.runSlot('aa');
    bench.receive(2, sharesMessage(2, one));
    const notes = noteEffectsIn(bench.answer({ type: 'decrypted', body, batch: [] }));
    expect(notes).toEqual([{ note: 'garbageIgnored', n: 1, of: r(1) }]);
    expect(bench.state.executed).toBe(1);
  });

  test('[HBR11] ignores an answer for a slot up to the stable checkpoint', () => {
    const bench = new BadgerTestBench({ checkpointEvery: 2 });
    bench.advance(2);
    for (const n of [1, 2]) {
      expect(
        bench.answer({ type: 'decrypted', body: decryptLabelOf(at(n, 1)), batch: [] }),
      ).toEqual([]);
    }
  });
});

test('[CC7] of all that its agreements report, screens hear only of false shares', () => {
  const bench = new BadgerTestBench({ switches: ['real-coins'] });
  const round = { instance: 101, round: 1 };
  const coin = { kind: 'COIN', ...round } as const;
  const effects = [
    { kind: 'BVAL', ...round, value: 1 } as const,
    { kind: 'AUX', ...round, value: 1 } as const,
    { kind: 'CONF', ...round, values: [1] } as const,
    coin,
  ].flatMap((body) => bench.receiveEach([1, 2], (by) => agreementMessage(by, body)));
  expect([noteEffectsIn(effects), jobsIn(effects).length]).toEqual([[], 1]);
  expect(noteEffectsIn(bench.answer({ type: 'falseShares', body: coin, signers: [r(1)] }))).toEqual(
    [{ note: 'sharesRefused', n: 1, of: [r(1)], secret: 'coin' }],
  );
  expect(noteEffectsIn(bench.answer({ type: 'coin', body: coin, coin: 1 }))).toEqual([]);
  expect(bench.proposal(one)?.agreement.ownDecision?.value).toBe(1);
});

describe('[HBR8] execution', () => {
  test('goes by place, and leaves out repeated requests and those of earlier slots', () => {
    const bench = new BadgerTestBench();
    bench.runSlot(batch(1));
    bench.runSlot([...batch(3), ...batch(1)], [...batch(2), ...batch(3)]);
    expect(bench.state.slots.get(2)?.executedBatch?.map(({ seq }) => seq)).toEqual([3, 2]);
  });

  test('answers the client, and names no leader', () => {
    const replies = new BadgerTestBench().runSlot(batch(1)).filter(({ type }) => type === 'reply');
    expect(replies).toMatchObject([{ to: c(0), reply: { type: 'done', seq: 1, leader: null } }]);
  });

  test('drops a waiting request that its client has given up', () => {
    const bench = new BadgerTestBench(inClear);
    bench.request(1);
    const effects = bench.runSlot([{ ...signedRequest(2), ackedBelow: 2 }]);
    expect([bench.state.requests.size, proposed(effects)]).toEqual([0, []]);
  });
});

describe('[HBR15] pauses', () => {
  /** Each of these replicas wants the next slot. Returns whether replica 0 proposes for it. */
  function isBegunFor(bench: BadgerTestBench, ...places: number[]): boolean {
    const wanted = statusMessage({ hasRequests: true, executed: bench.state.executed });
    return proposed(bench.receiveEach(places, () => wanted)).length > 0;
  }

  function emptySlots(bench: BadgerTestBench, count: number, ...places: number[]): Effects {
    return Array.from({ length: count }).flatMap(() => {
      isBegunFor(bench, ...places);
      return bench.runSlot();
    });
  }

  test('double with each empty slot after the first, up to a limit', () => {
    expect([1, 2, 3, 4, 8, 9, 2_000].map(pauseAfter)).toEqual([0, 1, 2, 4, 64, 64, 64]);
  });

  test('the first empty slot is free', () => {
    const bench = new BadgerTestBench();
    expect(timersIn(emptySlots(bench, 1, 1), 'pause')).toEqual([]);
    expect(isBegunFor(bench, 1)).toBe(true);
  });

  test('a replica that has one waits until its last period ends', () => {
    const bench = new BadgerTestBench();
    expect(timersIn(emptySlots(bench, 3, 1), 'pause')).toEqual([150]);
    expect(isBegunFor(bench, 1)).toBe(false);
    expect([proposed(bench.timeout('repeat')), proposed(bench.timeout('answers'))]).toEqual([
      [],
      [],
    ]);
    const first = bench.timeout('pause');
    const second = bench.timeout('pause');
    expect([proposed(first), timersIn(first, 'pause')]).toEqual([[], [150]]);
    expect([proposed(second), timersIn(second, 'pause')]).toEqual([[[]], []]);
  });

  test('they hold up neither other replicas nor its own requests', () => {
    const bench = new BadgerTestBench();
    const other = new BadgerTestBench(inClear);
    for (const each of [bench, other]) emptySlots(each, 2, 1);
    expect([isBegunFor(bench, 1), isBegunFor(bench, 2)]).toEqual([false, true]);
    expect(proposed(other.request(1))).toEqual([batch(1)]);
  });

  test('a slot with a command costs nobody a pause, and its own batch costs it none', () => {
    const bench = new BadgerTestBench(inClear);
    for (const seq of [1, 2]) {
      isBegunFor(bench, 1);
      bench.runSlot([], batch(seq));
    }
    bench.request(3);
    emptySlots(bench, 2);
    expect(bench.state.pausedPeers.size).toBe(0);
  });

  test('a new command in its own batch ends the pause and the count; an old one does not', () => {
    const bench = new BadgerTestBench();
    bench.runSlot(batch(1));
    emptySlots(bench, 3, 1, 2);
    bench.runSlot([...batch(1), ...batch(2)], batch(1));
    expect([...bench.state.pausedPeers.keys()]).toEqual([r(2)]);
    emptySlots(bench, 1, 1);
    expect(isBegunFor(bench, 1)).toBe(true);
  });

  test('[K13] they are over when it wakes, since their timer is gone', () => {
    const bench = new BadgerTestBench();
    emptySlots(bench, 3, 1);
    bench.step({ type: 'wake', elapsedTicks: 9_000 });
    expect(isBegunFor(bench, 1)).toBe(true);
  });
});

describe('[HBR16] a request whose batch is left out', () => {
  const forwarded = (effects: Effects) => messagesIn(effects, 'REQUEST').map((one) => one.requests);

  test('goes to the others after the second time, and only then', () => {
    const bench = new BadgerTestBench(inClear);
    bench.request(1);
    const slots = [1, 2, 3].map(() => bench.runSlot());
    expect(slots.map(forwarded)).toEqual([[], [batch(1)], []]);
    expect(sentLines(slots.flat())).toContain('REQUEST 123');
  });

  test('stays if the batch of another replica had it', () => {
    const bench = new BadgerTestBench(inClear);
    const other = signedRequest(1, put('y', '1'), c(1));
    bench.step({ type: 'request', requests: [...batch(1), other] });
    bench.runSlot();
    expect(forwarded(bench.runSlot(batch(1)))).toEqual([[other]]);
  });

  test('[HBR10] makes the replica that gets it begin a slot', () => {
    const effects = new BadgerTestBench(inClear).receive(3, {
      type: 'REQUEST',
      requests: batch(1),
    });
    expect(proposed(effects)).toEqual([batch(1)]);
  });
});
