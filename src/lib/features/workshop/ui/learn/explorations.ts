/** The pages for free exploration. Unlike lessons, they have no questions and no fixed steps. */
import type { ClusterSketchData } from '#ui/base/kit/graphics/cluster-sketch.ts';

export interface ExploreLink {
  readonly title: string;
  readonly href: string;
}

interface Exploration extends ExploreLink {
  /** The topic in the field's standard terms, like a lesson's `subject`. */
  readonly subject: string;
  /** What people can do on the exploration's page, in one sentence. */
  readonly text: string;
  readonly sketch: ClusterSketchData;
}

/** All explorations, in the order in which the page *Explore* lists them. */
export const explorations = {
  cluster: {
    title: 'Try alone',
    subject: 'Any protocol, any fault',
    text: 'Crash replicas, cut links, lie, and go back in time.',
    href: '#/alone/raft',
    sketch: { seats: 5, leaders: [0], crashed: [2] },
  },
  scenarios: {
    title: 'Classic mistakes',
    subject: 'Figure 8, stale reads, forks',
    text: 'Watch a prepared run, and take control at any moment.',
    href: '#/scenarios',
    sketch: { seats: 5, colours: [0, 0, 1, 1, 0], leaders: [0, 2] },
  },
  comparison: {
    title: 'Side by side',
    subject: 'Latency and message counts',
    text: 'Give several protocols the same fault, and measure them.',
    href: '#/compare',
    sketch: { seats: 4, colours: [0, 1, 2, 3] },
  },
  network: {
    title: 'You are the network',
    subject: 'FLP impossibility',
    text: 'Choose the order of messages, and keep three replicas from agreeing.',
    href: '#/network',
    sketch: { seats: 3, colours: [0, 1, 0] },
  },
  generals: {
    title: 'Three generals',
    subject: 'Byzantine generals problem',
    text: 'Try every rule against one liar. Add a general, or signatures.',
    href: '#/generals',
    sketch: { seats: 3, colours: [5], leaders: [0], liars: [1] },
  },
  printer: {
    title: 'The printer',
    subject: 'Locks, sessions and watches',
    text: 'Share one printer among four people, and try to mix their pages.',
    href: '#/printer',
    sketch: { seats: 4, colours: [2, 1] },
  },
  banks: {
    title: 'Two banks',
    subject: 'Distributed transactions',
    text: 'Move money between two clusters, and stop a payment halfway.',
    href: '#/banks',
    sketch: { seats: 6, colours: [5, 5, 5, 0, 0, 0], leaders: [1, 4] },
  },
} as const satisfies Record<string, Exploration>;
