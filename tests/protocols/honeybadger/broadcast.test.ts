/** The guards of the reliable broadcast, on one replica. */
import { describe, expect, test } from 'vitest';
import { type BadgerMessage, digestOfPayload } from '#protocols/honeybadger/messages.ts';
import { digestToDeliver, readyFor } from '#protocols/honeybadger/rules.ts';
import type { Proposal } from '#protocols/honeybadger/state.ts';
import { r, roster } from '../fixtures/ids.ts';
import {
  at,
  BadgerTestBench,
  agreementMessage,
  messagesIn,
  noteEffectsIn,
  sentLines,
  sharesMessage,
  statusMessage,
  valMessage,
  vote,
} from './test-bench.ts';

const one = at(1, 1);
const soup = 'aa';
const tea = 'bb';
const fetch = (payload: string, position = one) =>
  ({ type: 'FETCH-BATCH', ...position, digest: digestOfPayload(payload) }) as const;

describe('[HBR2] VAL', () => {
  test('[K2] the batch is on the disk before its ECHO goes to all', () => {
    const bench = new BadgerTestBench();
    const effects = bench.receive(1, valMessage(one, []));
    expect(effects.slice(0, 2).map(({ type }) => type)).toEqual(['persist', 'send']);
    expect(sentLines(effects)).toEqual(['ECHO 0123']);
    expect(new BadgerTestBench({ disk: bench.disk }).proposal(one)?.echoedBatch?.payload).toEqual(
      [],
    );
  });

  test('[K9] it counts for its signer, whoever has brought it', () => {
    expect(sentLines(new BadgerTestBench().receive(2, valMessage(one, [])))).toEqual(['ECHO 0123']);
  });

  test.each([
    ['not-proposer', 2, valMessage(one, soup, 2)],
    ['wrong-digest', 1, { ...valMessage(one, soup), payload: tea }],
  ])('it is refused: %s', (reason, by, message) => {
    const bench = new BadgerTestBench();
    const effects = bench.receive(by, message);
    expect(noteEffectsIn(effects)).toEqual([{ note: 'batchRefused', from: r(by), n: 1, reason }]);
    expect([sentLines(effects), bench.proposal(one)?.echoedBatch]).toEqual([[], null]);
  });

  test('[K10] a copy changes nothing, and a second batch gets no ECHO', () => {
    const bench = new BadgerTestBench();
    bench.receive(1, valMessage(one, soup));
    expect(bench.receive(1, valMessage(one, soup))).toEqual([]);
    const effects = bench.receive(1, valMessage(one, tea));
    expect(noteEffectsIn(effects)).toMatchObject([{ reason: 'second-batch' }]);
    expect(sentLines(effects)).toEqual([]);
    expect(bench.proposal(one)).toMatchObject({
      echoedBatch: { payload: soup },
      deliveredBatch: null,
    });
  });
});

describe('[HBR2] ECHO and READY', () => {
  test.each([
    { n: 4, echoes: 3, readies: 2, delivers: 3 },
    { n: 5, echoes: 4, readies: 2, delivers: 3 },
    { n: 7, echoes: 5, readies: 3, delivers: 5 },
  ])('of $n: READY at $echoes ECHO or $readies READY, delivery at $delivers', (row) => {
    const votes = (count: number) => new Map(roster(count).map((id) => [id, 'd']));
    const having = (echoes: number, readies: number) =>
      ({ echoes: votes(echoes), readies: votes(readies) }) as Proposal;
    const { n, echoes, readies, delivers } = row;
    expect(readyFor(having(echoes - 1, readies - 1), n)).toBeNull();
    expect(readyFor(having(echoes, 0), n)).toBe('d');
    expect(readyFor(having(0, readies), n)).toBe('d');
    expect(digestToDeliver(having(n, delivers - 1), n)).toBeNull();
    expect(digestToDeliver(having(0, delivers), n)).toBe('d');
  });

  test.each(['ECHO', 'READY'] as const)('[K10] only the first %s of a signer counts', (type) => {
    const bench = new BadgerTestBench();
    bench.receive(1, vote(type, 1, one, tea));
    const others = type === 'ECHO' ? [1, 2, 2, 3] : [1, 2, 2];
    expect(sentLines(bench.receiveEach(others, (by) => vote(type, by, one, soup)))).toEqual([]);
  });

  test('[K2] it sends one READY, once that is on the disk', () => {
    const bench = new BadgerTestBench();
    const effects = bench.receiveEach([1, 2, 3], (by) => vote('ECHO', by, one, soup));
    expect(effects.slice(-2).map(({ type }) => type)).toEqual(['persist', 'send']);
    expect(sentLines(effects)).toEqual(['READY 0123']);
    for (const replica of [bench, new BadgerTestBench({ disk: bench.disk })]) {
      expect(sentLines(replica.receiveEach([1, 2], (by) => vote('READY', by, one, tea)))).toEqual(
        [],
      );
    }
  });

  test('[HBR4] it delivers once, and then votes for the batch', () => {
    const bench = new BadgerTestBench();
    const effects = bench.deliver(one, soup);
    expect(messagesIn(effects, 'BVAL').map(({ statement }) => statement.body)).toEqual([
      { kind: 'BVAL', instance: 101, round: 1, value: 1 },
    ]);
    bench.receive(3, vote('READY', 3, one, soup));
    expect(bench.state.slots.get(1)?.deliveredProposals).toHaveLength(1);
  });

  test('a VAL that comes after the READY messages is delivered, and was not fetched', () => {
    const bench = new BadgerTestBench();
    bench.receiveEach([1, 2], (by) => vote('READY', by, one, []));
    expect(bench.proposal(one)?.deliveredBatch).toBeNull();
    expect(noteEffectsIn(bench.receive(1, valMessage(one, [])))).toEqual([]);
    expect(bench.proposal(one)?.deliveredBatch?.payload).toEqual([]);
  });
});

describe('[HBR3] a missing batch', () => {
  test('is asked of each replica that echoed it, once, and only when it can be delivered', () => {
    const bench = new BadgerTestBench();
    const echoes = [vote('ECHO', 1, one, soup), vote('ECHO', 3, one, tea)];
    expect(sentLines(echoes.flatMap((echo) => bench.receive(1, echo)))).toEqual([]);
    const effects = bench.receiveEach([1, 2], (by) => vote('READY', by, one, soup));
    expect(sentLines(effects)).toEqual(['READY 0123', 'FETCH-BATCH 1']);
    expect(messagesIn(effects, 'FETCH-BATCH')).toEqual([fetch(soup)]);
    expect(sentLines(bench.receive(2, vote('ECHO', 2, one, soup)))).toEqual(['FETCH-BATCH 2']);
    const fetched = noteEffectsIn(bench.receive(2, valMessage(one, soup)));
    expect(fetched).toContainEqual({ note: 'batchFetched', n: 1, of: r(1) });
  });

  test('that differs from its own copy is asked for to compare, and again to deliver it', () => {
    const bench = new BadgerTestBench();
    bench.receive(2, vote('ECHO', 2, one, soup));
    expect(sentLines(bench.receive(1, valMessage(one, tea)))).toContain('FETCH-BATCH 2');
    expect(sentLines(bench.receive(3, vote('ECHO', 3, one, tea)))).toEqual([]);
    const effects = bench.receiveEach([1, 2], (by) => vote('READY', by, one, soup));
    expect(sentLines(effects)).toEqual(['READY 0123', 'FETCH-BATCH 2']);
    expect(bench.proposal(one)?.deliveredBatch).toBeNull();
    bench.receive(2, valMessage(one, soup));
    expect(bench.proposal(one)).toMatchObject({
      echoedBatch: { payload: tea },
      deliveredBatch: { payload: soup },
    });
    expect(bench.receive(2, valMessage(one, soup))).toEqual([]);
    expect(sentLines(bench.receive(3, vote('READY', 3, one, soup)))).toEqual([]);
  });

  test('[HBR12] is asked for again after a time without progress', () => {
    const bench = new BadgerTestBench();
    bench.receive(1, vote('ECHO', 1, one, soup));
    bench.receiveEach([1, 2], (by) => vote('READY', by, one, soup));
    bench.timeout('repeat');
    expect(sentLines(bench.timeout('repeat'))).toEqual(['STATUS 123', 'FETCH-BATCH 1']);
  });

  test('[K11] is given as its proposer signed it, twice in a period to each replica', () => {
    const bench = new BadgerTestBench();
    bench.receive(1, valMessage(one, soup));
    expect(messagesIn(bench.receive(3, fetch(soup)), 'VAL')).toEqual([valMessage(one, soup)]);
    expect(sentLines(bench.receiveEach([3, 3, 2], () => fetch(soup)))).toEqual(['VAL 3', 'VAL 2']);
    bench.receive(2, valMessage(at(1, 2), tea));
    expect(sentLines(bench.receive(3, fetch(tea, at(1, 2))))).toEqual(['VAL 3']);
    bench.timeout('answers');
    expect(sentLines(bench.receive(3, fetch(soup)))).toEqual(['VAL 3']);
  });

  test('[K11] all batches that one replica gets in a period have a limit in bytes', () => {
    const bench = new BadgerTestBench();
    const large = 'a'.repeat(800_000);
    const positions = [one, at(1, 2), at(1, 3)];
    for (const position of positions) bench.receive(1, valMessage(position, large));
    const answers = positions.map((position) =>
      sentLines(bench.receive(3, fetch(large, position))),
    );
    expect(answers).toEqual([['VAL 3'], ['VAL 3'], []]);
  });

  test.each([
    ['another digest', fetch(tea)],
    ['a place without a batch', fetch(soup, at(1, 2))],
    ['an unknown slot', fetch(soup, at(9, 1))],
  ])('is not given for %s', (_, question) => {
    const bench = new BadgerTestBench();
    bench.receive(1, valMessage(one, soup));
    expect(bench.receive(3, question)).toEqual([]);
  });
});

describe('what a replica does not keep', () => {
  const statements = (by: number, n: number): BadgerMessage[] => [
    valMessage(at(n, 1), soup, by),
    vote('ECHO', by, at(n, 1), soup),
    vote('READY', by, at(n, 1), soup),
    agreementMessage(by, { kind: 'BVAL', instance: 100 * n + 1, round: 1, value: 1 }),
    sharesMessage(by, at(n, 1)),
  ];

  test.each([
    ['[K9] statements that a stranger brings', 9, statements(1, 1)],
    ['[K9] a STATUS of a stranger', 9, [statusMessage({ hasRequests: true })]],
    ['[K9] statements of a stranger', 1, statements(9, 1)],
    ['[HBR10] [K11] statements for the third slot ahead', 1, statements(1, 3)],
  ])('%s', (_, from, messages) => {
    const bench = new BadgerTestBench();
    expect(messages.flatMap((message) => bench.receive(from, message))).toEqual([]);
    expect(bench.state.slots.size).toBe(0);
  });

  test('[HBR10] but it echoes for the second slot ahead, without proposing', () => {
    expect(sentLines(new BadgerTestBench().receive(1, valMessage(at(2, 1), soup)))).toEqual([
      'ECHO 0123',
    ]);
  });

  test('[K12] statements for a place that the roster lacks', () => {
    expect(sentLines(new BadgerTestBench().receive(1, valMessage(at(1, 4), soup, 1)))).toEqual([]);
  });

  test('[HBR11] statements for slots up to its stable checkpoint', () => {
    const bench = new BadgerTestBench({ checkpointEvery: 2 });
    bench.advance(2);
    const old = [...statements(1, 1), ...statements(1, 2)];
    expect(old.flatMap((message) => bench.receive(1, message))).toEqual([]);
    expect([...bench.state.slots.keys()]).toEqual([2]);
  });
});
