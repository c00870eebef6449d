/**
 * The size and rate limit of every hall message, as room/guard/message-table.ts has for members. A message without a
 * rule does not compile. The host checks a guest's limits before it does any work, and obeys its own.
 */
import type { HallGuestMessage, HallGuestUpdate, HallBroadcast } from './messages.ts';

export interface HallMessageRule {
  /** The maximum size in kB (1,000 bytes), after decompression. Only the host compresses messages. */
  readonly kB: number;
  /** The rate limit, as a token bucket that counts messages. Each guest has its own bucket. */
  readonly rate: { readonly burst: number; readonly perSecond: number };
}

/**
 * The limits from a guest to the host. `hello` begins the handshake, and `sealed` is the encrypted frame around each
 * other message. The server's own limit (`framesPerGuest`) is lower, and work-budget.ts limits the total cost of all
 * guests.
 */
export const guestMessageRules: Readonly<
  Record<HallGuestMessage['type'] | 'hello' | 'sealed', HallMessageRule>
> = {
  hello: { kB: 0.017, rate: { burst: 8, perSecond: 1 } },
  sealed: { kB: 1.5, rate: { burst: 40, perSecond: 2 } },
  // Large enough to include the report of a group.
  status: { kB: 1.4, rate: { burst: 30, perSecond: 2 } },
  write: { kB: 0.8, rate: { burst: 10, perSecond: 1 } },
  rollCall: { kB: 0.1, rate: { burst: 10, perSecond: 1 } },
  // A device repeats its pairing request every 3 s.
  pair: { kB: 0.1, rate: { burst: 3, perSecond: 0.5 } },
};

/** The limits on the host's messages. `welcome` and `update` answer a guest. Two facilitators may briefly both host. */
export const hostMessageRules: Readonly<
  Record<HallBroadcast['type'] | HallGuestUpdate['type'] | 'welcome', HallMessageRule>
> = {
  welcome: { kB: 0.2, rate: guestMessageRules.hello.rate },
  // The size limit leaves space for the overview of all groups, which watch-only screens receive.
  update: { kB: 64, rate: guestMessageRules.sealed.rate },
  state: { kB: 256, rate: { burst: 10, perSecond: 2 } },
  progress: { kB: 4, rate: { burst: 1, perSecond: 1 } },
};

/**
 * The rate limit on rejected messages of one guest. A guest who exceeds it is muted for {@link guestMutedMs}. An honest
 * guest causes a few rejections when its host changes.
 */
export const guestRefusalRate = { burst: 10, perSecond: 0.2 } as const;
export const guestMutedMs = 60_000;

/** The host broadcasts at least this often, in ms. After {@link hostSilenceMs}, a guest considers it unreachable. */
export const hostHeartbeatMs = 3_000;
export const hostSilenceMs = 10_000;
