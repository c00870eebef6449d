/** Decides when this tab lets the offline copy download: not during a start, and never as somebody's guest. */
import {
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
 * @param isRoomPage whether the address is that of a room, or of a demo's start
 */
export function timeOfflineCopy(appOf: () => App | null, isRoomPage: () => boolean): void {
  const header = $derived(appOf()?.screens.own?.view?.header);
  const isInRoom = $derived(isRoomPage());
  const isHost = $derived(header !== undefined && (header.facilitator || header.isDemo));
  /** Changes whenever something starts. */
  const stage = $derived(`${isInRoom} ${header?.code} ${header?.epoch}`);
  let settledStage = $state('');
  const isStarting = $derived(isInRoom && settledStage !== stage);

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
