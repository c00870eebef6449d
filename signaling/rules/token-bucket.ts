/**
 * Token buckets. 1,500 people in one hall enter from one address within seconds and must pass; somebody who floods the
 * signaling server must not. Each limit names the honest burst that it allows.
 */

export interface BucketRate {
  /** Tokens of a full bucket: the burst that passes at once. */
  readonly burst: number;
  /** Tokens that come back each second. */
  readonly perSecond: number;
}

export interface TokenBucket {
  tokens: number;
  /** Time of the last refill, ms. */
  at: number;
}

export const signalingRates = {
  /**
   * Typed codes without a room: every sixth of a full hall mistypes. Stops guessing: with 1,000 rooms
   * open, it takes 84 days to find one of 30^6 codes.
   */
  guessesPerAddress: { burst: 256, perSecond: 0.1 },
  /** Entries and policies: a facilitator approves guests one by one. Stops signatures sent to burn the CPU. */
  entriesPerSocket: { burst: 12, perSecond: 0.5 },
  /** A full room enters four times over. Stops a script with new keys: every tab makes a connection for each. */
  newcomersPerRoom: { burst: 256, perSecond: 2 },
  /** 63 links with about ten messages each, twice. Stops a tab that floods its room. */
  messagesPerMember: { burst: 2_000, perSecond: 100 },
  /** What one member sends (budgets.ts). A relayed snapshot of 4 MiB at once; a replica needs a few KiB/s. */
  bytesPerMember: { burst: 10 * 1_048_576, perSecond: 1_048_576 },
  /** Eight members at their limit, or 64 that relay 12,000 small frames a second. Stops a room of flooders. */
  bytesPerRoom: { burst: 64 * 1_048_576, perSecond: 8 * 1_048_576 },
  /**
   * The same rate, since a room may be behind one address: a quarter of the server. A full hall enters at once. Stops a
   * flooder with many rooms.
   */
  bytesPerAddress: { burst: 144 * 1_048_576, perSecond: 8 * 1_048_576 },
  /** What the guests in the halls of one address send. A full hall votes at once. Stops a hall of flooders. */
  bytesOfGuestsPerAddress: { burst: 16 * 1_048_576, perSecond: 2 * 1_048_576 },
  /**
   * Of a socket's quota of an empty budget (budgets.ts), in ms: it saves up the last minute that it has not used. At the
   * smallest share, that pays for a signed policy.
   */
  savedShareMs: { burst: 60_000, perSecond: 1_000 },
  /**
   * Frames of one guest in the hall: a greeting, votes, a hand and writes. More are dropped. A browser spends 60 µs on
   * each frame before its page sees it, so a full hall at this rate takes a twentieth of the facilitator's thread.
   */
  framesPerGuest: { burst: 10, perSecond: 0.5 },
  /** What the facilitators send to the whole hall, counted once. Stops a room that is opened to multiply bytes. */
  bytesToEachGuest: { burst: 256 * 1_024, perSecond: 16 * 1_024 },
  /** About what one processor handles in small frames. */
  bytesOfServer: { burst: 256 * 1_048_576, perSecond: 32 * 1_048_576 },
  /** Sockets that give up their place to a newcomer (socket-quota.ts): a full room at once. More are a flood. */
  evictionsPerAddress: { burst: 64, perSecond: 16 },
  /** 1,500 browsers load a hundred files each. Stops requests in a loop. */
  requestsPerAddress: { burst: 150_000, perSecond: 500 },
  /** STUN: a full mesh of 64 in one conference asks some 8,000 times within seconds. Stops reflected floods. */
  bindingsPerAddress: { burst: 20_000, perSecond: 200 },
  /** Ten such halls. Senders can be forged: without this, a flood could be reflected at a whole network. */
  bindingsOfServer: { burst: 200_000, perSecond: 2_000 },
} as const satisfies Record<string, BucketRate>;

/** A message costs one token, and one more for each of these: large messages use up the budget sooner. */
const bytesPerToken = 4_096;

export const messageTokenCost = (bytes: number): number => 1 + Math.floor(bytes / bytesPerToken);

export function createTokenBucket(shape: BucketRate, now: number): TokenBucket {
  return { tokens: shape.burst, at: now };
}

/** Takes `cost` tokens if they are there. A refusal takes none, so a client that slows down is served again. */
export function spendTokens(
  bucket: TokenBucket,
  shape: BucketRate,
  now: number,
  cost = 1,
): boolean {
  refill(bucket, shape, now);
  if (bucket.tokens < cost) return false;
  bucket.tokens -= cost;
  return true;
}

/** Takes `cost` tokens even if they are not there. Returns the ms until the debt is paid back; 0 without a debt. */
export function spendWithDebt(
  bucket: TokenBucket,
  shape: BucketRate,
  now: number,
  cost: number,
): number {
  refill(bucket, shape, now);
  bucket.tokens -= cost;
  return bucket.tokens >= 0 ? 0 : (-bucket.tokens / shape.perSecond) * 1_000;
}

/** Like {@link spendWithDebt}, but the debt is never more than a second's tokens. Returns whether there is none. */
export function spendWithCappedDebt(
  bucket: TokenBucket,
  shape: BucketRate,
  now: number,
  cost: number,
): boolean {
  refill(bucket, shape, now);
  bucket.tokens = Math.max(-shape.perSecond, bucket.tokens - cost);
  return bucket.tokens >= 0;
}

export function isBucketFull(bucket: TokenBucket, shape: BucketRate, now: number): boolean {
  refill(bucket, shape, now);
  return bucket.tokens >= shape.burst;
}

function refill(bucket: TokenBucket, shape: BucketRate, now: number): void {
  const seconds = Math.max(0, now - bucket.at) / 1_000;
  bucket.tokens = Math.min(shape.burst, bucket.tokens + seconds * shape.perSecond);
  bucket.at = now;
}

/** One bucket for each address. Full buckets are forgotten, so memory grows only with active addresses. */
export interface AddressBuckets {
  readonly shape: BucketRate;
  readonly buckets: Map<string, TokenBucket>;
}

/**
 * Beyond this many, all new addresses share one bucket: somebody with a whole network of them could fill the memory.
 */
export const addressBucketsMax = 20_000;
const everybodyElse = '*';

export function createAddressBuckets(shape: BucketRate): AddressBuckets {
  return { shape, buckets: new Map() };
}

export function takeAddressToken(
  all: AddressBuckets,
  address: string,
  now: number,
  cost = 1,
): boolean {
  return spendTokens(bucketFor(all, address, now), all.shape, now, cost);
}

/** Whether one token is there; takes none. */
export function hasAddressToken(all: AddressBuckets, address: string, now: number): boolean {
  const bucket = bucketFor(all, address, now);
  refill(bucket, all.shape, now);
  return bucket.tokens >= 1;
}

/** Returns one token that {@link takeAddressToken} took. */
export function refundAddressToken(all: AddressBuckets, address: string, now: number): void {
  const bucket = bucketFor(all, address, now);
  bucket.tokens = Math.min(all.shape.burst, bucket.tokens + 1);
}

function bucketFor(all: AddressBuckets, address: string, now: number): TokenBucket {
  const key =
    all.buckets.has(address) || all.buckets.size < addressBucketsMax ? address : everybodyElse;
  const bucket = all.buckets.get(key) ?? createTokenBucket(all.shape, now);
  all.buckets.set(key, bucket);
  return bucket;
}

/** Forgets addresses whose buckets are full again. */
export function pruneAddressBuckets(all: AddressBuckets, now: number): void {
  for (const [address, bucket] of all.buckets) {
    if (isBucketFull(bucket, all.shape, now)) all.buckets.delete(address);
  }
}

/** What counts as one address: an IPv4 address, or an IPv6 /64 network, which usually belongs to one household. */
export function rateLimitKeyOfAddress(remote: string | undefined): string {
  const address = (remote ?? 'unknown').replace(/^::ffff:(?=\d+\.)/, '');
  if (!address.includes(':')) return address;
  const [head = '', tail = ''] = (address.split('%')[0] ?? '').split('::');
  const left = head.split(':').filter(Boolean);
  const right = tail.split(':').filter(Boolean);
  const zeros = Array.from({ length: Math.max(0, 8 - left.length - right.length) }, () => '0');
  return [...left, ...zeros, ...right].slice(0, 4).join(':') + '::/64';
}
