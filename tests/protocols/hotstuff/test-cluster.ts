/** A cluster of HotStuff, driven by hand. */
import { createReplica } from '#protocols/hotstuff/replica.ts';
import { hotStuffHarness, type HotStuffHarness } from '#protocols/hotstuff/faults/index.ts';
import * as chainedRules from '#protocols/hotstuff/chained.ts';
import type { HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import type { HotStuffNote } from '#protocols/hotstuff/events.ts';
import type { HotStuffState } from '#protocols/hotstuff/state.ts';
import type { HotStuffOptions } from '#protocols/hotstuff/setting.ts';
import { TestCluster, type TestClusterOptions as AnyOptions } from '../fixtures/test-cluster.ts';

export interface HotStuffClusterOptions extends AnyOptions<
  HotStuffMessage,
  HotStuffState,
  HotStuffNote
> {
  readonly harness?: HotStuffHarness;
}

export class HotStuffTestCluster extends TestCluster<HotStuffMessage, HotStuffState, HotStuffNote> {
  constructor(n: number, { harness = hotStuffHarness, ...options }: HotStuffClusterOptions = {}) {
    super(n, harness, options);
  }

  heights(): number[] {
    return this.states().map(({ lastCommitted }) => lastCommitted.height);
  }
}

/** Chained HotStuff with another rotation of leaders. */
export function harnessWithRotation(rotation: HotStuffOptions['rotation']): HotStuffHarness {
  return {
    ...hotStuffHarness,
    create: (context) => createReplica(context, chainedRules, { rotation }),
  };
}
