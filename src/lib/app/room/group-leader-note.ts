/** Lets a group follow an instruction for its leader, also if that is a bot. */
import { protocolNamed } from '#protocols/registry.ts';
import { leadershipOf } from '#ui/cluster/headline/claims.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import type { TabScreens } from './tab-screens.svelte.ts';

interface GroupLeaderNote {
  readonly text: string;
  readonly action?: { readonly label: string; readonly onPress: () => void };
}

/** Says where the leader's buttons are; `null` outside a group, or if they are on the screen of the leader's person. */
export function groupLeaderNoteOf(screens: TabScreens): GroupLeaderNote | null {
  const { place, instruction } = screens.groups ?? {};
  const view = screens.current?.view;
  if (!view || !place || !instruction) return null;
  if (leadershipOf(protocolNamed(view.header.protocol)) !== 'stable') return null;
  // After a lie, the note would invite a second liar.
  if (view.seats.some(({ liar }) => liar)) return null;
  const leader = view.seats.find((seat) => isLeading(seat) && !seat.stale);
  if (!leader || leader.mine) return null;
  const index = screens.members.findIndex(({ session }) => session.id === leader.id);
  const onPress = () => screens.choose(index);
  if (index === 0)
    return {
      text: 'This is a bot’s screen. Your own replica leads.',
      action: { label: 'Control it', onPress },
    };
  if (index > 0) {
    const action = { label: `Control ${leader.name}`, onPress };
    return { text: `${leader.name} leads, and your phone runs it.`, action };
  }
  const owner = place.members.find(({ id }) => id === place.founder);
  return leader.bot && owner
    ? { text: `${leader.name} leads. ${owner.name} can control it.` }
    : null;
}
