/** The home page's scenarios. Their data is copied here to avoid loading the protocols; a test checks the copies. */
import type { ClusterSketchData } from '#ui/base/kit/graphics/cluster-sketch.ts';

export interface FeaturedScenario {
  /** The scenario's address is `#/scenarios/<protocol>/<name>`. */
  readonly protocol: string;
  readonly name: string;
  readonly protocolTitle: string;
  readonly title: string;
  readonly sketch: ClusterSketchData;
}

export const featuredScenarios: readonly FeaturedScenario[] = [
  {
    protocol: 'raft',
    name: 'figure-8',
    protocolTitle: 'Raft',
    title: 'Figure 8: on a majority, and still not safe',
    sketch: { seats: 5, colours: [3, 1, 1, 0, 2], crashed: [0], leaders: [4] },
  },
  {
    protocol: 'raft',
    name: 'stale-read',
    protocolTitle: 'Raft',
    title: 'An old leader gives a stale answer',
    sketch: { seats: 5, colours: [0, 1, 1, 1, 1], leaders: [0, 1], cutOff: [0] },
  },
  {
    protocol: 'pbft',
    name: 'fork',
    protocolTitle: 'PBFT',
    title: 'Two liars of four: a fork across views',
    sketch: { seats: 4, colours: [0, 1, 0, 1], leaders: [1], liars: [0, 1] },
  },
];
