/** The one-click demos, which run a cluster in several tabs. The start page loads this file, so it imports no protocol. */
import { MediaQuery } from 'svelte/reactivity';
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { ClusterSketchData } from '#ui/base/kit/graphics/cluster-sketch.ts';

export interface Demo {
  readonly protocol: RoomProtocolName;
  readonly title: string;
  /** Two sentences for the demo's card: how the protocol works, and what to try. */
  readonly sentences: readonly [string, string];
  /** The demo's picture. Its `seats` is the size of the smallest cluster that tolerates a fault. */
  readonly sketch: ClusterSketchData;
  /** Whether the replicas talk only with the leader. */
  readonly isStar: boolean;
}

export const demos: readonly Demo[] = [
  {
    protocol: 'raft',
    title: 'Raft',
    sentences: ['One leader, elected by a majority.', 'Crash one, and the other two go on.'],
    sketch: { seats: 3, leaders: [0], crashed: [1] },
    isStar: true,
  },
  {
    protocol: 'pbft',
    title: 'PBFT',
    sentences: ['Everybody checks with everybody.', 'Lie, and the others convict you.'],
    sketch: { seats: 4, leaders: [0], liars: [0] },
    isStar: false,
  },
  {
    protocol: 'hotstuff',
    title: 'HotStuff',
    sentences: ['All votes go through the leader.', 'Let one lie, and the others still agree.'],
    sketch: { seats: 4, leaders: [0], liars: [1] },
    isStar: true,
  },
];

export interface DemoActions {
  /** Starts the demo. It must open its tabs synchronously, because browsers allow that only during a user gesture. */
  run(demo: Demo): void;
  /** Preloads the JavaScript for rooms. Call it when a press on a demo is likely. */
  prefetch(): void;
}

/** Matches phones and tablets, which suspend background tabs. There, demos use bots instead of extra tabs. */
export const hiddenTabsSleep = new MediaQuery('(pointer: coarse)');

/** What follows `Run Raft` on a button: `in 3 tabs`, `with 2 bots`. */
export const demoSizeText = ({ sketch: { seats } }: Demo): string =>
  hiddenTabsSleep.current ? `with ${seats - 1} bots` : `in ${seats} tabs`;
