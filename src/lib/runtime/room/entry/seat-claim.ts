/**
 * Makes sure that only one tab holds a seat: two replicas with one key could vote twice. With Web Locks the browser
 * itself does that. Without them (in an insecure context) the tabs ask each other on a BroadcastChannel. A tab that
 * wants a seat asks and waits, and the holder answers. If two ask at once, the lower nonce wins.
 *
 * A frozen holder answers only when it wakes. If another tab has taken the seat by then, that tab hears the answer and
 * loses its claim. Until then two tabs hold the seat, which cannot be prevented in an insecure context. The disk itself
 * stops the second one that writes (tab/storage/disk.ts).
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { bytesToHex } from '@noble/hashes/utils.js';

export interface SeatLock {
  readonly id: MemberId;
  /** Called at most once: an earlier holder has turned up, and this tab must stop its replica. */
  onLost(lost: () => void): void;
  release(): void;
}

export type SeatLockOutcome =
  | { readonly ok: true; readonly claim: SeatLock }
  /** `held` is true if another tab has the seat, and false if this browser cannot tell its tabs apart. */
  | { readonly ok: false; readonly held: boolean; readonly error: string };

/** Milliseconds that a tab has to answer. A busy page receives a broadcast within tens of milliseconds. */
const answerMs = 300;
/**
 * The timeout for the seat's lock, in ms. After a reload, the old page may briefly still hold it. A duplicated tab
 * waits this long before it learns that the original tab has the seat.
 */
const lockMs = 500;
/** The timeout for a lock that this page itself has released, which a busy browser may do late. */
const ownLockMs = 5_000;
const released = new WeakMap<PagePlatform, ReadonlySet<MemberId>>();

const lockName = (id: MemberId): string => `synod-seat-${id}`;
const heldElsewhere = (): SeatLockOutcome => ({
  ok: false,
  held: true,
  error: 'This seat is held by another tab of this browser.',
});

/** Takes the seat for this page until `release`, or until the page closes. */
export async function claimSeat(platform: PagePlatform, id: MemberId): Promise<SeatLockOutcome> {
  const timeoutMs = released.get(platform)?.has(id) ? ownLockMs : lockMs;
  return (await claimByLock(platform, id, timeoutMs)) ?? claimByChannel(platform, id, answerMs);
}

/** Like {@link claimSeat}, for a new key. No other tab can hold that seat, so this waits for no answers. */
export async function claimNewSeat(platform: PagePlatform, id: MemberId): Promise<SeatLockOutcome> {
  return (await claimByLock(platform, id, lockMs)) ?? claimByChannel(platform, id, 0);
}

/** Whether any tab, this one included, holds the seat. */
export async function isSeatHeld(platform: PagePlatform, id: MemberId): Promise<boolean> {
  try {
    const state = await platform.locks()?.query();
    if (state) return state.held?.some((lock) => lock.name === lockName(id)) ?? false;
  } catch {
    // Web Locks are not allowed here, so ask the other tabs over a BroadcastChannel.
  }
  const channel = platform.openChannel(lockName(id));
  if (!channel) return false;
  try {
    return await new Promise((resolve) => {
      channel.onmessage = ({ data }) =>
        isClaimMessage(data) && data.type === 'held' && resolve(true);
      channel.postMessage({ type: 'query', nonce: '' } satisfies ClaimMessage);
      platform.clock.setTimeout(() => resolve(false), answerMs);
    });
  } finally {
    channel.close();
  }
}

/**
 * Claims the seat with a Web Lock. Resolves to `null` if Web Locks are missing or not allowed.
 *
 * A browser with thirty busy tabs can take seconds to grant a free lock. So after `timeoutMs` the claim ends only if it
 * is queued behind a holder. That the lock is held proves nothing: it may be on its way to this page.
 */
function claimByLock(
  platform: PagePlatform,
  id: MemberId,
  timeoutMs: number,
): Promise<SeatLockOutcome | null> {
  const { clock } = platform;
  const locks = platform.locks();
  if (!locks) return Promise.resolve(null);
  return new Promise((resolve) => {
    const timeout = new AbortController();
    const abortIfQueued = ({ pending }: LockManagerSnapshot): void => {
      if (pending?.some(({ name }) => name === lockName(id))) timeout.abort();
    };
    const timer = clock.setTimeout(
      () => void locks.query().then(abortIfQueued, () => timeout.abort()),
      timeoutMs,
    );
    const held = (): Promise<void> => {
      clock.clear(timer);
      return new Promise((unlock) => {
        const release = (): void => {
          released.set(platform, new Set(released.get(platform)).add(id));
          unlock();
        };
        resolve({ ok: true, claim: { id, onLost: () => undefined, release } });
      });
    };
    locks.request(lockName(id), { signal: timeout.signal }, held).catch(() => {
      clock.clear(timer);
      resolve(timeout.signal.aborted ? heldElsewhere() : null);
    });
  });
}

/** Messages of tabs on a seat's channel. */
interface ClaimMessage {
  /** `query` only asks whether the seat is held; `ask` wants the seat; `held` answers the message with that nonce. */
  readonly type: 'query' | 'ask' | 'held';
  readonly nonce: string;
}

function isClaimMessage(data: unknown): data is ClaimMessage {
  return typeof data === 'object' && data !== null && 'type' in data && 'nonce' in data;
}

function claimByChannel(
  platform: PagePlatform,
  id: MemberId,
  timeoutMs: number,
): Promise<SeatLockOutcome> {
  const channel = platform.openChannel(lockName(id));
  if (!channel) {
    const error = 'This browser cannot tell its tabs apart: two of them could hold one seat.';
    return Promise.resolve({ ok: false, held: false, error });
  }
  const nonce = bytesToHex(platform.randomBytes(16));
  return new Promise((resolve) => {
    let state: 'asking' | 'held' | 'over' = 'asking';
    let lost: () => void = () => undefined;
    const over = (): void => {
      state = 'over';
      channel.close();
    };
    channel.onmessage = ({ data }) => {
      if (!isClaimMessage(data) || state === 'over') return;
      const answer = (): void => channel.postMessage({ type: 'held', nonce: data.nonce });
      if (data.type === 'query') return state === 'held' ? answer() : undefined;
      const yields =
        data.type === 'held' ? data.nonce === nonce : state === 'asking' && data.nonce < nonce;
      if (!yields) return data.type === 'ask' ? answer() : undefined;
      if (state === 'held') lost();
      over();
      resolve(heldElsewhere());
    };
    channel.postMessage({ type: 'ask', nonce } satisfies ClaimMessage);
    platform.clock.setTimeout(() => {
      if (state !== 'asking') return;
      state = 'held';
      const onLost = (listener: () => void): void => void (lost = listener);
      resolve({ ok: true, claim: { id, onLost, release: over } });
    }, timeoutMs);
  });
}
