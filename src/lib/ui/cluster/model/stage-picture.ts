/** What a stage draws of the state of a cluster. */
import { selfRevealingLies } from '#protocols/shared/byzantine/lie-ids.ts';
import { convictionIdOf } from '#protocols/shared/kit/evidence/evidence.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { type ClusterState, seatIn } from '#runtime/cluster/cluster-model.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import type { Viewer } from '#runtime/cluster/seat-views.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import { convictionViewOf, type ConvictionView } from './events/evidence-views.ts';
import type { ProposalReports } from './events/proposal-index.ts';

/** The copy of the replicated state that a screen shows. */
export interface StoreView {
  /** The latest entries, newest first. */
  readonly entries: readonly { readonly key: string; readonly value: string }[];
  /** The number of entries in the whole store. */
  readonly total: number;
  /** Whose copy it is: `your replica`, or a name such as `Ana`. */
  readonly holder: string;
}

/** The picture of `cluster`. The caller adds what moves: the messages, the commands and the lie. */
export function stagePictureOf(
  cluster: ClusterState,
  viewer: Viewer,
  seats: readonly SeatView[],
  reports: ProposalReports,
): StagePicture {
  const { genesis, membership, partition, isWriteWaiting } = cluster;
  const { epoch, protocol, switches, profile, bug } = genesis;
  const quorum = protocolNamed(protocol).quorum(membership.voters.length, switches);
  return {
    header: { epoch, protocol, switches, quorum, partition, isWriteWaiting, profile, bug },
    seats,
    flights: [],
    commands: [],
    store: storeViewOf(cluster.store, viewer),
    convictions: convictionViewsOf(cluster, viewer, reports),
    lie: null,
    isForked: cluster.fork !== null,
  };
}

export function convictionViewsOf(
  cluster: ClusterState,
  viewer: Viewer,
  reports: ProposalReports,
): readonly ConvictionView[] {
  const { genesis, convictions, holders } = cluster;
  return convictions.map((evidence) => {
    const holding = holders[convictionIdOf(evidence)];
    const view = convictionViewOf(evidence, { ...viewer, genesis }, reports, holding);
    const { behaviours } = seatIn(cluster, evidence.accused).declaration;
    const hasHelped = behaviours.some(({ what }) => selfRevealingLies.includes(what));
    return hasHelped ? { ...view, hasHelped } : view;
  });
}

export function storeViewOf(copy: ClusterState['store'], { self, name }: Viewer): StoreView {
  const { entries = [], total = 0, from = self } = copy ?? {};
  return {
    entries: entries.map(([key, value]) => ({ key, value })),
    total,
    holder: from === null ? '' : from === self ? 'your replica' : name(from),
  };
}
