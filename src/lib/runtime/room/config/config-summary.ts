/** What a tab announces of its room config (gossip/gossip.ts). */
import { gossipDigestOf, type GossipSummaryOf } from '../gossip/messages.ts';
import type { SignedRoomConfig } from './room-config.ts';

export type ConfigSummary = GossipSummaryOf<'roomConfig'>;

export function configSummaryOf({ policy, roomConfig }: SignedRoomConfig): ConfigSummary {
  return {
    type: 'roomConfig',
    edition: policy.delegation.edition,
    number: policy.number,
    digest: gossipDigestOf(policy.signature),
    genesis: roomConfig.genesis && gossipDigestOf(roomConfig.genesis.signature),
  };
}

/** Whether the announced config may outrank `own`. Only the whole policies can break a tie. */
export function mayOutrankConfig(theirs: ConfigSummary, own: SignedRoomConfig | null): boolean {
  if (!own) return true;
  const { edition, number, digest } = configSummaryOf(own);
  const difference = theirs.edition - edition || theirs.number - number;
  return difference === 0 ? theirs.digest !== digest : difference > 0;
}
