/**
 * Where a simulated room takes place: its devices and its Wi-Fi. `SimulatedRoom.play(seed, story, venues.classroom)`
 * chooses one. A person's own traits come first, as in `room.invite({ link: { upKBps: 100, downKBps: 100 } })`.
 */
import type { CodeFiles } from './code-cache.ts';
import type { DeviceTraits, ProcessorCosts } from './device.ts';
import type { WifiConfig } from './wifi.ts';

export interface Venue {
  /** The founder's device. Like the server, it is on a cable unless it has a `link`. */
  readonly lecturer: Partial<DeviceTraits>;
  readonly guest: Partial<DeviceTraits>;
  readonly wifi: WifiConfig;
  /** Absent: every browser has the code of members, and downloads nothing. */
  readonly code?: CodeFiles;
}

/** Four times the costs in Node 20 on one core of a server. A key check counts as 0.7 of a verification. */
const cheapPhone: ProcessorCosts = {
  taskMs: 0.4,
  // noble
  page: { signMs: 3, verifyMs: 7 },
  // libsodium
  worker: { signMs: 0.32, verifyMs: 0.8 },
  keyCheckMs: 5,
  curveMs: 5.5,
};

/** The same with an assumed 12 ms for every check, as on a still slower phone without WebAssembly. */
const withoutWebAssembly: ProcessorCosts = {
  ...cheapPhone,
  page: { signMs: 4.8, verifyMs: 12 },
  worker: { signMs: 4.8, verifyMs: 12 },
};

function classroomWith(processor: ProcessorCosts): Venue {
  const device = { processor, isSecure: false };
  return {
    lecturer: device,
    guest: { ...device, isLarge: false, link: { upKBps: 250, downKBps: 250 } },
    wifi: { airKBps: 1_500, delayMsMin: 10, delayMsMax: 90, lossPerMille: 10 },
  };
}

/** A guest at home, `delayMs` from the server in each direction, plus at most `jitterMs`. Only the relay reaches it. */
export const remoteGuest = (delayMs = 150, jitterMs = 0): Partial<DeviceTraits> => ({
  isIsolated: true,
  isSecure: false,
  distance: { delayMsMin: delayMs, delayMsMax: delayMs + jitterMs },
});

const noWifi: WifiConfig = { airKBps: Infinity, delayMsMin: 10, delayMsMax: 10, lossPerMille: 0 };

export const venues = {
  /** Bytes and work cost nothing, except on a device that has a `link` or a `processor` of its own. */
  ideal: { lecturer: {}, guest: {}, wifi: noWifi },
  /** Cheap phones over plain http at one access point. Published figures depend on it, so do not change it. */
  classroom: classroomWith(cheapPhone),
  'classroom-without-wasm': classroomWith(withoutWebAssembly),
  /** The lecturer's laptop runs the server, and all guests come through one forwarded port. */
  remote: { lecturer: {}, guest: remoteGuest(), wifi: noWifi },
} satisfies Record<string, Venue>;

export type VenueName = keyof typeof venues;

export const venueNames = Object.keys(venues) as VenueName[];
