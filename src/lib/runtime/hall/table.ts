/**
 * One rule for every message of a hall, as room/guard/table.ts has for members. A message without a rule does not
 * compile. The host checks a guest's rules before it computes anything, and follows its own.
 */
import type { FromGuest, HallOwn, ToHall } from './messages.ts';

export interface HallRule {
  /** The largest message in kB (1,000 bytes). A guest packs nothing; the host's are measured after unpacking. */
  readonly kB: number;
  /** Messages that pass at once, and then in a second. Those of a guest count for each guest. */
  readonly rate: { readonly burst: number; readonly perSecond: number };
}

/** From a guest to the host. `hello` begins the handshake, and `sealed` is the frame around each of the others. */
export const guestRows: Readonly<Record<FromGuest['type'] | 'hello' | 'sealed', HallRule>> = {
  hello: { kB: 0.017, rate: { burst: 8, perSecond: 1 } },
  sealed: { kB: 1, rate: { burst: 40, perSecond: 2 } },
  status: { kB: 0.2, rate: { burst: 30, perSecond: 2 } },
  write: { kB: 0.8, rate: { burst: 10, perSecond: 1 } },
  // A code has 30^6 values, and lives for two minutes.
  pair: { kB: 0.1, rate: { burst: 3, perSecond: 0.1 } },
};

/** From the host. `welcome` and `update` answer a guest. Two facilitators may both host for a moment. */
export const hostRows: Readonly<Record<ToHall['type'] | HallOwn['type'] | 'welcome', HallRule>> = {
  welcome: { kB: 0.2, rate: guestRows.hello.rate },
  own: { kB: 8, rate: guestRows.sealed.rate },
  state: { kB: 256, rate: { burst: 10, perSecond: 2 } },
  progress: { kB: 4, rate: { burst: 1, perSecond: 1 } },
};

/**
 * What the host drops or refuses of one guest. A guest who uses this up is muted for {@link mutedMs}. An honest
 * guest causes a few when its host changes.
 */
export const refusalRate = { burst: 30, perSecond: 0.5 } as const;
export const mutedMs = 60_000;

/** The host broadcasts at least this often, in ms, and a guest gives it up after {@link silenceMs}. */
export const beatMs = 3_000;
export const silenceMs = 10_000;
