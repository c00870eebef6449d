/** The faults under which protocols are compared side by side. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';

export interface ComparisonFault {
  /** Identifies the fault in the page's URL. */
  readonly name: string;
  readonly title: string;
  /** Describes the fault. The page shows it after the sentence “A client writes ten commands a second.” */
  readonly text: string;
  readonly kind: 'crash' | 'cut' | 'slow';
  readonly ticks: Ticks;
  /** When the cut begins, a client on each side tries to buy the same car with compare-and-swap. */
  readonly hasBuyers?: true;
  /** Selects the machines that the fault affects. `machines` lists all in seat order, starting with the leader. */
  hits(machines: readonly number[]): number[];
}

const smallerSide: ComparisonFault['hits'] = (all) => all.slice(0, (all.length - 1) >> 1);

/**
 * The only script in which two clients write the same key. It shows the price of staying available on both sides of a
 * partition.
 */
export const lastCarFault: ComparisonFault = {
  name: 'last-car',
  title: 'Two buy one car',
  text: 'The network is cut in two for 10 s, with the leader on the smaller side. On each side, a client buys the last car, if it is still for sale.',
  kind: 'cut',
  ticks: 10_000,
  hasBuyers: true,
  hits: smallerSide,
};

export const comparisonFaults: readonly [ComparisonFault, ...ComparisonFault[]] = [
  {
    name: 'leader-crashes',
    title: 'The leader crashes',
    text: 'The leader crashes, and restarts 10 s later.',
    kind: 'crash',
    ticks: 10_000,
    hits: (all) => all.slice(0, 1),
  },
  {
    name: 'two-crash',
    title: 'Two crash',
    text: 'The leader and the replica after it crash, and restart 10 s later.',
    kind: 'crash',
    ticks: 10_000,
    hits: (all) => all.slice(0, 2),
  },
  {
    name: 'follower-crashes',
    title: 'A follower crashes',
    text: 'The replica after the leader crashes, and restarts 10 s later.',
    kind: 'crash',
    ticks: 10_000,
    hits: (all) => all.slice(1, 2),
  },
  {
    name: 'partition',
    title: 'A partition',
    text: 'The network is cut in two for 10 s. The leader is on the smaller side, and the client’s replica on the larger.',
    kind: 'cut',
    ticks: 10_000,
    hits: smallerSide,
  },
  lastCarFault,
  {
    name: 'slow-leader',
    title: 'Whoever leads is slow',
    text: 'For 10 s, an attacker holds back the messages of whoever leads, until it no longer leads. While nobody leads, it takes one replica after the other, for 2 s each, also the client’s. No message is lost.',
    kind: 'slow',
    ticks: 10_000,
    hits: (all) => all.slice(0, 1),
  },
  {
    name: 'power-cut',
    title: 'All crash',
    text: 'All replicas crash, and restart 1 s later.',
    kind: 'crash',
    ticks: 1_000,
    hits: (all) => [...all],
  },
  {
    name: 'no-fault',
    title: 'No fault',
    text: 'Nothing fails.',
    kind: 'crash',
    ticks: 1_000,
    hits: () => [],
  },
];
