/**
 * One rule for every message of a hall, as room/guard/message-table.ts has for members. A message without a rule does not
 * compile. The host checks a guest's rules before it computes anything, and follows its own.
 */
import type { HallGuestMessage, HallGuestUpdate, HallBroadcast } from './messages.ts';

export interface HallMessageRule {
  /** The largest message in kB (1,000 bytes). A guest packs nothing; the host's are measured after unpacking. */
  readonly kB: number;
  /** Messages that pass at once, and then in a second. Those of a guest count for each guest. */
  readonly rate: { readonly burst: number; readonly perSecond: number };
}

/**
 * From a guest to the host. `hello` begins the handshake, and `sealed` is the frame around each of the others. The server
 * passes on fewer frames than this (`framesPerGuest`), and work-budget.ts limits what all guests cost together.
 */
export const guestMessageRules: Readonly<
  Record<HallGuestMessage['type'] | 'hello' | 'sealed', HallMessageRule>
> = {
  hello: { kB: 0.017, rate: { burst: 8, perSecond: 1 } },
  sealed: { kB: 1.5, rate: { burst: 40, perSecond: 2 } },
  // With the report of a group.
  status: { kB: 1.4, rate: { burst: 30, perSecond: 2 } },
  write: { kB: 0.8, rate: { burst: 10, perSecond: 1 } },
  rollCall: { kB: 0.1, rate: { burst: 10, perSecond: 1 } },
  // A device repeats it every 3 s.
  pair: { kB: 0.1, rate: { burst: 3, perSecond: 0.5 } },
};

/** From the host. `welcome` and `update` answer a guest. Two facilitators may both host for a moment. */
export const hostMessageRules: Readonly<
  Record<HallBroadcast['type'] | HallGuestUpdate['type'] | 'welcome', HallMessageRule>
> = {
  welcome: { kB: 0.2, rate: guestMessageRules.hello.rate },
  // With the board of all groups, for a screen.
  update: { kB: 64, rate: guestMessageRules.sealed.rate },
  state: { kB: 256, rate: { burst: 10, perSecond: 2 } },
  progress: { kB: 4, rate: { burst: 1, perSecond: 1 } },
};

/**
 * What the host drops or refuses of one guest. A guest who uses this up is muted for {@link guestMutedMs}. An honest
 * guest causes a few when its host changes.
 */
export const guestRefusalRate = { burst: 10, perSecond: 0.2 } as const;
export const guestMutedMs = 60_000;

/** The host broadcasts at least this often, in ms, and a guest gives it up after {@link hostSilenceMs}. */
export const hostHeartbeatMs = 3_000;
export const hostSilenceMs = 10_000;
