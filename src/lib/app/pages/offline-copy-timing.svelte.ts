/** Decides when this tab lets the offline copy download: not during a start, and never as somebody's guest. */
import {
  keepGuestFiles,
  pauseOfflineCopy,
  pauseOwnOfflineCopy,
  scheduleOfflineCopy,
} from '#runtime/version/offline-copy.ts';
import type { App } from '#app/shell/app.svelte.ts';

/** How long the entry into a room, or the start of an epoch, keeps the network and the processor for itself. */
const startMs = 10_000;

/**
 * Call it while a component initializes.
 * @param appOf returns `null` until the app has loaded
 * @param pageOf what the address is of
 */
export function timeOfflineCopy(
  appOf: () => App | null,
  pageOf: () => 'room' | 'demo start' | 'other',
): void {
  const header = $derived(appOf()?.screens.own?.view?.header);
  const isInRoom = $derived(pageOf() !== 'other');
  /** A founder and a demo's tabs are members before their address is the room's. */
  const isAtDoor = $derived(pageOf() === 'room' && !appOf()?.screens.own);
  const isHost = $derived(header !== undefined && (header.facilitator || header.isDemo));
  /** Changes whenever something starts. */
  const stage = $derived(`${isInRoom} ${header?.code} ${header?.epoch}`);
  let settledStage = $state('');
  const isStarting = $derived(isInRoom && settledStage !== stage);

  $effect(() => void (isAtDoor && keepGuestFiles()));

  $effect(() => {
    const started = stage;
    const timer = setTimeout(() => (settledStage = started), startMs);
    return () => clearTimeout(timer);
  });

  $effect(() => {
    if (isStarting) return pauseOfflineCopy();
    // The copies of a whole class would fill its Wi-Fi, and use up the requests that a tunnel allows.
    if (isInRoom && !isHost) return pauseOwnOfflineCopy();
    return scheduleOfflineCopy();
  });
}
