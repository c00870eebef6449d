/** What a removal of many does to the cluster. The warning before the press and the order after it both ask here. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ScreenSession } from '../joined-room.ts';

/**
 * The state of the epoch that follows without the removed seats; `null` if no epoch follows.
 *
 * @param isChosen whether a removal that is not ordered yet would take this member too
 */
export function stateAfterRemoval(
  { run, roomConfig, moderation }: ScreenSession,
  isChosen: (id: MemberId) => boolean = () => false,
): 'carried' | 'empty' | null {
  if (!run) return null;
  const stays = (id: MemberId): boolean => !moderation.isRemoved(id) && !isChosen(id);
  const { members, voters } = run.membership;
  const planned = roomConfig?.next?.draft.roster.map(({ id }) => id) ?? [];
  if ([...members, ...planned].every(stays)) return null;
  const { isUnordered, instances, quorum } = protocolNamed(run.genesis.protocol);
  // Neither needs a `stop`: one has no single state, and the other cannot change it (config/epoch-changer.ts).
  if (isUnordered) return 'empty';
  if (instances) return 'carried';
  const hasQuorum = voters.filter(stays).length >= quorum(voters.length, run.genesis.switches);
  return hasQuorum ? 'carried' : 'empty';
}
