/** Navigates to the room of a code or a link that somebody has typed. */
import { goto } from '$app/navigation';
import type { AppOpening } from './context.ts';

/** Goes to the address of the room, which asks for the name. Resolves to `false` if `typed` names no room. */
export async function follow({ opened }: AppOpening, typed: string): Promise<boolean> {
  const address = await (await opened).rendezvous.addressOf(typed);
  if (address === null) return false;
  if (address.startsWith('#')) await goto(address);
  else location.assign(address);
  return true;
}
