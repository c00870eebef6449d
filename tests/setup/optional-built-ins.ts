/**
 * The classes and members that a supported browser may lack, each with the files that use it. Add a file only if it asks
 * before each use, and works without.
 */
export const optionalBuiltIns: Readonly<Record<string, readonly string[]>> = {
  BroadcastChannel: [
    'handover.ts',
    'local-signaling.ts',
    'open-tab.ts',
    'opener-watch.svelte.ts',
    'seat-claim.ts',
    'site-data.ts',
    'tab-channel.ts',
  ],
  Clipboard: ['CopyField.svelte'],
  'HTMLElement.prototype.showPopover': ['SeatMenu.svelte', 'UpgradeNote.svelte'],
  'HTMLVideoElement.prototype.playsInline': ['silent-video.ts'],
  'IDBFactory.prototype.databases': ['seat-db.ts'],
  LockManager: ['copy-pause.ts', 'offline-copy.ts', 'seat-claim.ts'],
  'Navigator.prototype.vibrate': [
    'LeaderVibration.svelte',
    'LessonCaption.svelte',
    'RoleCard.svelte',
  ],
  'RTCDtlsTransport.prototype.iceTransport': ['rtc-connection.ts'],
  'StorageManager.prototype.estimate': ['preflight.ts'],
  'StorageManager.prototype.persist': ['browser.ts'],
  'StorageManager.prototype.persisted': ['browser.ts'],
  WakeLock: ['wake-lock.ts'],
  WakeLockSentinel: ['wake-lock.ts'],
};
