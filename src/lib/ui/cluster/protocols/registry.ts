/** The registry of protocol-specific UI. Every protocol has its own vocabulary; some also have their own diagrams. */
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { hotStuffProgressOf as progress } from './hotstuff/progress.ts';
import { instanceProgressOf } from '#ui/cluster/model/consensus-instances.ts';
import { newestWritesOf } from './noconsensus/newest-writes.ts';
import { pbftProgressOf } from './pbft/vote-matrix.ts';
import { pbftWaitingSlotOf } from './pbft/waiting-slot.ts';
import { tendermintProgressOf } from './tendermint/progress.ts';
import type { ProtocolUiParts, ProtocolUi } from './protocol-ui.ts';

const paxos: Partial<ProtocolUiParts> = {
  closeUp: () => import('./paxos/Ballots.svelte'),
  closeUpName: 'Ballots',
  wall: () => import('./paxos/wall.ts'),
};

/** The UI parts of each protocol, by its name. A protocol that is not listed shows only the table of logs. */
const pictures: Readonly<Record<string, Partial<ProtocolUiParts>>> = {
  paxos,
  multipaxos: paxos,
  fastpaxos: paxos,
  vr: {
    closeUp: () => import('./vr/ViewChangeLogs.svelte'),
    closeUpName: 'View change',
    wall: () => import('./vr/wall.ts'),
  },
  zab: {
    closeUp: () => import('./zab/Phases.svelte'),
    closeUpName: 'Phases',
    wall: () => import('./zab/wall.ts'),
  },
  honeybadger: {
    closeUp: () => import('./honeybadger/Batches.svelte'),
    closeUpName: 'Batches',
    wall: () => import('./honeybadger/wall.ts'),
  },
  pbft: {
    closeUp: () => import('./pbft/SlotMatrix.svelte'),
    closeUpName: 'Votes',
    wall: () => import('./pbft/wall.ts'),
    progress: pbftProgressOf,
    waitingSlot: pbftWaitingSlotOf,
  },
  tendermint: {
    closeUp: () => import('./tendermint/Rounds.svelte'),
    closeUpName: 'Rounds',
    wall: () => import('./tendermint/wall.ts'),
    progress: tendermintProgressOf,
  },
  hotstuff: {
    closeUp: () => import('./hotstuff/ChainedTree.svelte'),
    closeUpName: 'Chain',
    wall: () => import('./hotstuff/wall.ts'),
    progress,
  },
  jolteon: {
    closeUp: () => import('./hotstuff/JolteonTree.svelte'),
    closeUpName: 'Chain',
    wall: () => import('./hotstuff/wall.ts'),
    progress,
  },
  basichotstuff: {
    closeUp: () => import('./hotstuff/BasicTree.svelte'),
    closeUpName: 'Chain',
    wall: () => import('./hotstuff/wall.ts'),
    progress,
  },
  noconsensus: {
    copies: () => import('./noconsensus/StoreCopiesTable.svelte'),
    wall: () => import('./noconsensus/wall.ts'),
    losses: () => import('./noconsensus/store-copies.ts'),
    newestWrites: newestWritesOf,
  },
  own: { closeUp: () => import('./own/RuleBreaches.svelte'), wall: () => import('./own/wall.ts') },
  generals: {
    closeUp: () => import('./generals/OrderMatrix.svelte'),
    closeUpName: 'Orders',
    wall: () => import('./generals/wall.ts'),
    mine: () => import('./generals/MyOrders.svelte'),
  },
  benor: {
    closeUp: () => import('./benor/Votes.svelte'),
    closeUpName: 'Votes',
    wall: () => import('./benor/wall.ts'),
    mine: () => import('./benor/MyCoin.svelte'),
  },
  commoncoin: {
    closeUp: () => import('./commoncoin/Rounds.svelte'),
    closeUpName: 'Rounds',
    wall: () => import('./commoncoin/wall.ts'),
    mine: () => import('./commoncoin/MyCoinShare.svelte'),
  },
};

export function protocolUiOf(name: RoomProtocolName): ProtocolUi {
  const { terms, timing, instances = null, isUnordered = false } = protocolNamed(name);
  const progress: ProtocolUiParts['progress'] = (summary) =>
    instances && instanceProgressOf(summary, instances);
  const none = {
    closeUp: null,
    copies: null,
    losses: null,
    newestWrites: null,
    wall: null,
    mine: null,
    waitingSlot: null,
  };
  return { name, terms, timing, instances, isUnordered, ...none, progress, ...pictures[name] };
}
