/** The effect of a bulk removal on the cluster. Both the warning before the removal and the order after it use this. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ScreenSession } from '../joined-room.ts';

/**
 * Whether the epoch after a removal of seats keeps the state or starts empty; `null` if no new epoch is needed.
 * @param isChosen whether this member is selected for a removal that is not ordered yet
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
  // These two kinds need no `stop`, and so no quorum: an unordered protocol has no single state, and one with instances
  // never changes it (config/epoch-changer.ts).
  if (isUnordered) return 'empty';
  if (instances) return 'carried';
  const hasQuorum = voters.filter(stays).length >= quorum(voters.length, run.genesis.switches);
  return hasQuorum ? 'carried' : 'empty';
}
