/** Navigates to the room of a code or a link that somebody has typed. */
import { goto } from '$app/navigation';
import type { AppContext } from '#app/shell/app-context.ts';

/** Goes to the address of the room, which asks for the name. Resolves to `false` if `typed` names no room. */
export async function goToRoom({ ready }: AppContext, typed: string): Promise<boolean> {
  const address = await (await ready).rendezvous.addressOf(typed);
  if (address === null) return false;
  if (address.startsWith('#')) await goto(address);
  else location.assign(address);
  return true;
}
