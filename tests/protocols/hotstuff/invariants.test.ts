/** The simulator's checker of HotStuff, on the steps of one replica. */
import { expect, test } from 'vitest';
import * as chained from '#protocols/hotstuff/chained.ts';
import { ClusterInvariants } from '#protocols/hotstuff/faults/invariants.ts';
import { notYetSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { r } from '../fixtures/ids.ts';
import { block1 } from './fixtures.ts';
import { genesisSyncInfo, timeout, vote } from './statements.ts';
import { HotStuffTestBench } from './test-bench.ts';

test('[CI3] a timeout forbids a vote in its view, unless a crash kept it from being sent', () => {
  const { state } = new HotStuffTestBench({ self: r(0), rules: chained });
  function violationsOfVote(isCrashed: boolean): string[] {
    const checker = new ClusterInvariants(() => undefined, 3);
    const sign = (type: string, statement: object) => {
      const unsigned = { ...statement, signature: notYetSigned };
      const message = { type, statement: unsigned, sync: genesisSyncInfo };
      const event = { type: 'wake', elapsedTicks: 0 } as const;
      return checker.check(state, [{ type: 'send', to: [r(1)], message }], event);
    };
    sign('TIMEOUT', timeout(0, 1));
    if (isCrashed) checker.markCrashed(r(0));
    return sign('VOTE', vote(0, block1)).map(({ id }) => id);
  }
  expect(violationsOfVote(false)).toEqual(['CI3']);
  expect(violationsOfVote(true)).toEqual([]);
});
