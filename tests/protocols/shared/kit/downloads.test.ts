/** K23: which replica is asked for which piece. Replica 0 of four fetches states whose pieces are their own indices. */
import { describe, expect, test } from 'vitest';
import {
  isValidChunk,
  type ChunkedState,
  chunkedStateOf,
} from '#protocols/shared/kit/certified-state.ts';
import {
  admitOffer,
  retryChunks,
  downloadProgress,
  dropDownloadsUpTo,
  fastestSource,
  isFetching,
  emptyDownloads,
  type ChunkRequest,
  acceptOffer,
  acceptChunk,
} from '#protocols/shared/kit/downloads.ts';
import { r, roster } from '../../fixtures/ids.ts';

const voters = roster(4);
const stateOf = (count: number, prefix = ''): ChunkedState =>
  chunkedStateOf(Array.from({ length: count }, (_, i) => `${prefix}${i}`));

/** `2: 4 5` */
const lines = (requests: readonly ChunkRequest[]): string[] =>
  requests.map(({ to, chunks }) => `${voters.indexOf(to)}: ${chunks.join(' ')}`);

class Asker {
  readonly downloads = emptyDownloads<null>();
  whole: ChunkedState | null = null;

  offer(
    from: number,
    checkpoint: number,
    { chunkDigests }: ChunkedState,
    ownState: ChunkedState | null = null,
  ) {
    const offer = { checkpoint, proof: null, chunkDigests };
    return lines(
      acceptOffer(this.downloads, { from: r(from), offer, otherVoters: voters.slice(1), ownState }),
    );
  }

  give(from: number, chunk: number, { checkpoint = 8, data = `${chunk}` } = {}): string[] {
    const arrived = { from: r(from), checkpoint, chunk, data };
    const outcome = acceptChunk(this.downloads, arrived, { isValidChunk });
    if (outcome.type === 'whole') this.whole = outcome.state;
    return outcome.type === 'incomplete' ? lines(outcome.requests) : [outcome.type];
  }

  timeout(): string[] {
    return lines(retryChunks(this.downloads));
  }
}

/** Replica 1 owes the pieces 0 and 1 of the state at 8, replica 2 owes 2 and 3, and replica 3 owes 4 and 5. */
function fetching(count: number): Asker {
  const asker = new Asker();
  asker.offer(1, 8, stateOf(count));
  return asker;
}

describe('the pieces of a state', () => {
  test('are asked of all others, two of each, and first of the one that offers it', () => {
    expect(new Asker().offer(2, 8, stateOf(20))).toEqual(['2: 0 1', '1: 2 3', '3: 4 5']);
  });

  test('earn their sender two more questions each, until it owes eight', () => {
    const asker = fetching(40);
    const asked = [0, 1, 6, 7, 8, 9, 10, 11].flatMap((chunk) => asker.give(1, chunk));
    expect(asked.join(', ')).toBe(
      '1: 6 7, 1: 8 9, 1: 10 11, 1: 12 13, 1: 14 15, 1: 16 17, 1: 18, 1: 19',
    );
  });

  test('that slow replicas owe at the end are asked of one that has given all its own', () => {
    const asker = fetching(6);
    const asked = [0, 1, 2, 3, 4, 5].map((chunk) => asker.give(1, chunk).join());
    expect(asked).toEqual(['', '1: 2', '1: 3', '1: 4', '1: 5', 'whole']);
    expect(asker.whole).toEqual(stateOf(6));
  });

  test('are not asked of a third replica while another piece is asked of only one', () => {
    const asker = fetching(6);
    for (const chunk of [0, 1]) asker.give(1, chunk);
    asker.give(3, 4);
    expect(asker.give(3, 5)).toEqual(['3: 3']);
  });

  test('that a later piece has overtaken are asked for again, after all others', () => {
    const asker = fetching(8);
    expect([asker.give(1, 1), asker.give(2, 2)]).toEqual([['1: 6 7'], ['2: 0']]);
  });

  test('are asked once more of each replica that was silent from one timeout to the next', () => {
    const asker = fetching(9);
    expect(asker.timeout()).toEqual([]);
    asker.give(1, 0);
    expect(asker.timeout()).toEqual(['2: 8', '3: 1']);
  });

  test('are not asked for if another state has them, whole or in part, at any place', () => {
    const asker = fetching(6);
    asker.give(1, 1);
    const wanted = chunkedStateOf(['1', 'a', 'b', 'c']);
    expect(asker.offer(2, 16, wanted, chunkedStateOf(['b']))).toEqual(['2: 1 3']);
  });

  test('count for nothing from a replica that has sent a false one; others are asked for its share', () => {
    const asker = fetching(6);
    expect([asker.give(1, 0, { data: 'lie' }), asker.give(1, 0)]).toEqual([['false'], []]);
    expect(asker.give(2, 2)).toEqual(['2: 0 1']);
  });

  test('[K11] that are here and were not asked for bring no question', () => {
    const asker = fetching(20);
    asker.give(1, 0);
    expect([asker.give(1, 0), asker.give(2, 0), asker.give(2, 99)]).toEqual([[], [], []]);
  });
});

describe('several states', () => {
  test('are fetched side by side, each from those who offer it, and the first whole one wins', () => {
    const asker = fetching(20);
    const later = stateOf(3, 'later ');
    expect([asker.offer(2, 16, later), asker.offer(3, 16, later)]).toEqual([['2: 0 1'], ['3: 2']]);
    expect(asker.give(1, 0)).toEqual(['1: 6 7']);
    for (const chunk of [0, 1, 2]) asker.give(2, chunk, { checkpoint: 16, data: `later ${chunk}` });
    expect(asker.whole).toEqual(later);
  });

  test('go on when the replica reaches an earlier one', () => {
    const asker = fetching(20);
    asker.offer(2, 16, stateOf(3, 'later '));
    dropDownloadsUpTo(asker.downloads, 8);
    expect([8, 16].map((n) => isFetching(asker.downloads, n))).toEqual([false, true]);
  });

  test('[K11] are taken from one replica only one in each timeout', () => {
    const asker = fetching(20);
    const admit = (n: number) => admitOffer(asker.downloads, r(2), n);
    expect([admit(8), admit(16), admit(24)]).toEqual([false, true, false]);
    asker.timeout();
    expect(admit(24)).toBe(true);
  });
});

test('the pieces of f replicas are no progress, and make none of them the fastest', () => {
  const asker = fetching(20);
  const { downloads } = asker;
  const judged = () => [downloadProgress(downloads, voters), fastestSource(downloads, voters)];
  for (const chunk of [2, 3]) asker.give(2, chunk);
  expect(judged()).toEqual([0, null]);
  asker.give(1, 0);
  expect(judged()).toEqual([1, r(2)]);
});

test('[K24] of many replicas only three are asked for duplicates, and three others after each timeout', () => {
  const downloads = emptyDownloads<null>();
  const offer = { checkpoint: 8, proof: null, chunkDigests: stateOf(1).chunkDigests };
  const first = acceptOffer(downloads, {
    from: r(1),
    offer,
    otherVoters: roster(25).slice(1),
    ownState: null,
  });
  const asked = [first, retryChunks(downloads), retryChunks(downloads)];
  expect(asked.map(({ length }) => length)).toEqual([4, 3, 3]);
  expect(new Set(asked.flat().map(({ to }) => to)).size).toBe(10);
});
