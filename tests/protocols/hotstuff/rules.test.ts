/** The pure rules: certificates, and what is voted for, locked and committed, in both rule sets. */
import { describe, expect, test } from 'vitest';
import { type Block } from '#protocols/hotstuff/messages.ts';
import {
  genesisCertificate,
  genesisNode,
  type Node,
  nodeOf,
} from '#protocols/hotstuff/certificates.ts';
import * as chained from '#protocols/hotstuff/chained.ts';
import * as jolteon from '#protocols/hotstuff/jolteon.ts';
import { leaderOf } from '#protocols/hotstuff/rules.ts';
import { type HotStuffState } from '#protocols/hotstuff/state.ts';
import { settingOf } from '#protocols/hotstuff/setting.ts';
import { r, roster } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import {
  blockOf,
  certificate,
  chain,
  digestOf,
  quorum,
  timeouts,
  vote,
  votesIn,
} from './statements.ts';

const setting = settingOf(roster(4), {});

/** The last of `blocks`, each on the one before. */
function nodesOf(blocks: readonly Block[], rules: chained.VariantRules = chained): Node[] {
  const nodes: Node[] = [{ ...genesisNode }];
  for (const block of blocks) {
    const parent = nodes.at(-1) as Node;
    nodes.push(
      nodeOf(block, digestOf(block), { parent, committed: rules.committedBy(parent, 'generic') }),
    );
  }
  return nodes.slice(1);
}

const tipOf = (views: readonly number[]): Node => nodesOf(chain(...views)).at(-1) as Node;
const lockedOn = (node: Node): HotStuffState =>
  ({ lock: { view: node.view, block: node.digest } }) as HotStuffState;

describe('[H2] [CI6] a certificate', () => {
  const [block] = chain(1) as [Block];
  const good = certificate(block);

  test('is a quorum of members for one block in one view', () => {
    expect(chained.isCertificate(good, setting)).toBe(true);
    expect(chained.isCertificate(certificate(block, [1, 2, 3]), setting)).toBe(true);
  });

  test.each([
    ['one vote too few', certificate(block, [0, 1])],
    ['[BH8] n - f votes of n - f - 1 voters', certificate(block, [0, 1, 1])],
    ['a stranger among them', certificate(block, [0, 1, 9])],
    ['of another view', { ...good, view: 2 }],
    ['of another block', { ...good, block: digestOf(blockOf(2, block)) }],
    [
      'a vote with another justify view',
      { ...good, votes: [...votesIn(good).slice(1), vote(3, block, { justifyView: 1 })] },
    ],
    [
      'a vote with another lock',
      { ...good, votes: [...votesIn(good).slice(1), vote(3, block, { lockView: 1 })] },
    ],
    ['genesis of a later view', { ...genesisCertificate, view: 1 }],
    ['another block in the place of genesis', { ...good, view: 0, votes: [] }],
    ['genesis with votes', { ...genesisCertificate, votes: good.votes }],
  ])('is not: %s', (_name, bad) => {
    expect(chained.isCertificate(bad, setting)).toBe(false);
  });

  test('[C1] is covered by the digest of the block above it, except for signatures', () => {
    const a = blockOf(2, block);
    const b = blockOf(2, block, { justify: certificate(block, [1, 2, 3]) });
    expect(digestOf(a)).not.toBe(digestOf(b));
    expect(digestOf(a)).not.toBe(digestOf(blockOf(2, block, { batch: batch(1) })));
    expect(digestOf(a)).not.toBe(digestOf(blockOf(2, block, { height: 7 })));
    expect(digestOf(a)).not.toBe(digestOf(blockOf(2, block, { proposer: r(0) })));
    const naming = (height: number, digit: string) =>
      digestOf(blockOf(2, block, { checkpoint: { height, digest: digit.repeat(64) } }));
    const named = [digestOf(a), naming(5, 'a'), naming(6, 'a'), naming(5, 'b')];
    expect(new Set(named).size).toBe(4);
    expect(naming(5, 'a')).toBe(named[1]);
    const resigned = votesIn(good).map((v) => ({ ...v, signature: 'e'.repeat(128) }));
    expect(digestOf(a)).toBe(
      digestOf(blockOf(2, block, { justify: { ...good, votes: resigned } })),
    );
  });
});

describe('[C20] timeouts end a view', () => {
  const high = certificate(chain(1)[0] as Block);

  test.each([
    ['a quorum of one view', timeouts(3), 3],
    ['[BH15] of a view that none can follow', timeouts(2 ** 52), null],
    ['one too few', timeouts(3, [0, 1]), null],
    ['one twice', timeouts(3, [0, 1, 1]), null],
    ['a stranger', timeouts(3, [0, 1, 9]), null],
    ['of different views', [...timeouts(3, [0, 1]), ...timeouts(4, [2])], null],
    ['one that names a certificate which did not come', timeouts(3, quorum(), 2), null],
    ['one that names the one that came', timeouts(3, quorum(), 1), 3],
  ])('%s', (_name, tc, view) => {
    expect(chained.viewEndedBy(tc, high, setting)).toBe(view);
  });
});

describe('[C6] [CS23] a three-chain commits its first block, only with consecutive views', () => {
  test.each<[number[], number | null]>([
    [[1, 2, 3], 1],
    [[1, 2, 4], null],
    [[1, 3, 4], null],
    [[2, 3, 4], 2],
    [[1, 2], 0],
    [[1, 4, 5, 6], 4],
    [[1, 2, 3, 5, 7], null],
  ])('views %j', (views, committed) => {
    expect(chained.committedBy(tipOf(views))?.view ?? null).toBe(committed);
  });
});

test.each<[number[], number | null]>([
  [[1, 2], 1],
  [[1, 3], null],
  [[1, 3, 4], 3],
])('[C10] the two-chain of Jolteon, views %j', (views, committed) => {
  expect(jolteon.committedBy(tipOf(views))?.view ?? null).toBe(committed);
});

test.each<[number[], number]>([
  [[1], 0],
  [[1, 2], 1],
  [[1, 2, 5], 2],
  [[1, 7, 9], 7],
])('[C5] a certificate for the last of %j locks the one below it', (views, view) => {
  const tip = tipOf(views);
  expect(chained.lockedBy(tip)).toEqual({ view, block: tip.parent?.digest });
  expect(jolteon.lockedBy(tip)).toEqual({ view: tip.view, block: tip.digest });
});

describe('[C3] safeNode', () => {
  const trunk = chain(1, 2, 3);
  const [one, two, three] = nodesOf(trunk) as [Node, Node, Node];
  const fork = (view: number, on: Block): Node => {
    const path = trunk.slice(0, trunk.indexOf(on) + 1);
    return nodesOf([...path, blockOf(view, on)]).at(-1) as Node;
  };

  test('a block on the branch of the lock is voted for', () => {
    expect(chained.mayVote(three, null, lockedOn(two))).toBe(true);
    expect(chained.mayVote(fork(5, trunk[1] as Block), null, lockedOn(two))).toBe(true);
  });

  test('[BH5] a conflicting one is refused if its certificate is not higher than the lock', () => {
    expect(chained.mayVote(fork(5, trunk[0] as Block), null, lockedOn(two))).toBe(false);
    expect(chained.mayVote(fork(5, trunk[0] as Block), null, lockedOn(one))).toBe(true);
  });

  test('a conflicting one is voted for if its certificate is higher', () => {
    const other = nodesOf(chain(1, 4, 5)).at(-1) as Node;
    expect(chained.mayVote(other, null, lockedOn(two))).toBe(true);
  });

  test('a lock is kept if another certificate of its view contradicts it', () => {
    const twin = blockOf(2, trunk[0] as Block, { batch: batch(1) });
    const other = nodesOf([trunk[0] as Block, twin, blockOf(3, twin)]).at(-1) as Node;
    expect(chained.mayVote(other, null, lockedOn(two))).toBe(false);
  });
});

describe('[C10] Jolteon votes', () => {
  const state = {} as HotStuffState;

  test('for the view after the certificate, or after timeouts that name no higher one', () => {
    expect(jolteon.mayVote(tipOf([1, 2]), null, state)).toBe(true);
    expect(jolteon.mayVote(tipOf([1, 3]), null, state)).toBe(false);
    expect(jolteon.mayVote(tipOf([1, 3]), timeouts(2, quorum(), 1), state)).toBe(true);
    expect(jolteon.mayVote(tipOf([1, 4]), timeouts(3, quorum(), 2), state)).toBe(false);
  });
});

describe('[H1] [C28] who leads', () => {
  test.each([
    [1, [0, 1, 2, 3, 0]],
    [2, [0, 0, 1, 1, 2]],
  ])('%i views each', (views, places) => {
    const rotation = { type: 'round-robin', views } as const;
    const leaders = places.map((_, view) => leaderOf(view, null, { ...setting, rotation }));
    expect(leaders).toEqual(places.map(r));
  });

  describe('by reputation', () => {
    const reputation = { ...setting, rotation: { type: 'reputation' } } as const;
    // Replica 0 proposed this block, and replicas 0, 1 and 2 signed its certificate. It commits the block of view 1.
    const tip = nodesOf(chain(1, 2, 3, 4)).at(-1) as Node;
    const leadersOf = (...views: number[]) => views.map((view) => leaderOf(view, tip, reputation));

    test('the signers that did not just propose lead in turn, also after timeouts', () => {
      expect(leadersOf(5, 6, 7, 8, 9)).toEqual([1, 2, 1, 2, 1].map(r));
    });

    test('after 2n views without a commit, everybody leads in turn', () => {
      expect(leadersOf(10, 11, 12, 13)).toEqual([2, 3, 0, 1].map(r));
    });
  });
});

test.each<[number, number, number]>([
  [4, 2, 1],
  [4, 3, 2],
  [4, 100, 32],
  [7, 4, 1],
  [7, 5, 2],
])(
  '[C25] n = %i, after %i failed views a timer runs %i times as long',
  (n, failedViewCount, factor) => {
    const state = { failedViewCount, setting: settingOf(roster(n), {}) };
    expect(chained.backoffFactor(state as HotStuffState)).toBe(factor);
  },
);

test('[C25] f steady leaders that are down cost five views each, and do not double the timer', () => {
  const setting = settingOf(roster(7), { rotation: { type: 'round-robin', views: 4 } });
  const factorAfter = (failedViewCount: number): number =>
    chained.backoffFactor({ failedViewCount, setting } as HotStuffState);
  expect([10, 11].map(factorAfter)).toEqual([1, 2]);
});
