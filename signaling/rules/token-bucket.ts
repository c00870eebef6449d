/**
 * Token bucket rate limits. They must stop floods, yet let 1,500 hall guests behind one NAT enter within seconds. The
 * comment on each limit gives the legitimate burst that it must allow.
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
   * Wrong typed codes. The burst lets a sixth of a full hall mistype. With 1,000 open rooms among 30^6 codes, a
   * brute-force search takes 84 days on average.
   */
  guessesPerAddress: { burst: 256, perSecond: 0.1 },
  /** Limits entry requests and policies, whose signatures cost CPU. It still allows approving guests one by one. */
  entriesPerSocket: { burst: 12, perSecond: 0.5 },
  /** Limits entries of unknown keys: each Sybil identity costs every tab a connection. The burst is four full rooms. */
  newcomersPerRoom: { burst: 256, perSecond: 2 },
  /** The burst lets a member set up 63 links twice, at about ten messages each. Stops a tab that floods its room. */
  messagesPerMember: { burst: 2_000, perSecond: 100 },
  /** Bytes from one member (budgets.ts). The burst allows a relayed snapshot of 4 MiB; a replica needs a few KiB/s. */
  bytesPerMember: { burst: 10 * 1_048_576, perSecond: 1_048_576 },
  /** Limits a room's total traffic. It fits eight members at full rate, or 64 that relay 12,000 small frames a second. */
  bytesPerRoom: { burst: 64 * 1_048_576, perSecond: 8 * 1_048_576 },
  /**
   * The byte rate per IP address. It equals a room's rate, because a whole room may be behind one NAT. An attacker with
   * many rooms gets at most a quarter of the server's rate. The burst lets a full hall enter at once.
   */
  bytesPerAddress: { burst: 144 * 1_048_576, perSecond: 8 * 1_048_576 },
  /** Bytes from all hall guests of one address. The burst lets a full hall vote at once. */
  bytesOfGuestsPerAddress: { burst: 16 * 1_048_576, perSecond: 2 * 1_048_576 },
  /**
   * How much unused fair quota a socket can save (budgets.ts), in ms. Even at the smallest share, one minute is enough
   * to send a signed policy.
   */
  savedShareMs: { burst: 60_000, perSecond: 1_000 },
  /**
   * Limits a hall guest's frames (greeting, votes, raised hand, writes); excess frames are dropped. A browser needs 60
   * µs to receive a frame, so a full hall at this rate uses 5 % of the facilitator's thread.
   */
  framesPerGuest: { burst: 10, perSecond: 0.5 },
  /** Bytes broadcast to the hall, counted for one copy. Stops the use of a room for traffic amplification. */
  bytesToEachGuest: { burst: 256 * 1_024, perSecond: 16 * 1_024 },
  /** The byte rate of the whole server: about the throughput of one CPU core with small frames. */
  bytesOfServer: { burst: 256 * 1_048_576, perSecond: 32 * 1_048_576 },
  /** Evictions of idle sockets (socket-quota.ts). The burst allows a full room at once; more counts as a flood. */
  evictionsPerAddress: { burst: 64, perSecond: 16 },
  /** HTTP requests. The burst lets 1,500 browsers load a hundred files each. Stops requests in a loop. */
  requestsPerAddress: { burst: 150_000, perSecond: 500 },
  /** Limits STUN requests, against reflection attacks. A mesh of 64 behind one NAT sends about 8,000 within seconds. */
  bindingsPerAddress: { burst: 20_000, perSecond: 200 },
  /** STUN responses in total: ten times the limit per address. Stops reflection at a whole network by spoofed sources. */
  bindingsOfServer: { burst: 200_000, perSecond: 2_000 },
} as const satisfies Record<string, BucketRate>;

/** A message costs one token, plus one per this many bytes. */
const bytesPerToken = 4_096;

export const messageTokenCost = (bytes: number): number => 1 + Math.floor(bytes / bytesPerToken);

export function createTokenBucket(rate: BucketRate, now: number): TokenBucket {
  return { tokens: rate.burst, at: now };
}

/** Takes `cost` tokens if they are there. A refusal takes none, so a client that slows down is served again. */
export function spendTokens(bucket: TokenBucket, rate: BucketRate, now: number, cost = 1): boolean {
  refill(bucket, rate, now);
  if (bucket.tokens < cost) return false;
  bucket.tokens -= cost;
  return true;
}

/** Takes `cost` tokens even if they are not there. Returns the ms until the debt is paid back; 0 without a debt. */
export function spendWithDebt(
  bucket: TokenBucket,
  rate: BucketRate,
  now: number,
  cost: number,
): number {
  refill(bucket, rate, now);
  bucket.tokens -= cost;
  return bucket.tokens >= 0 ? 0 : (-bucket.tokens / rate.perSecond) * 1_000;
}

/** Like {@link spendWithDebt}, but caps the debt at one second's tokens. Returns `true` if there is no debt. */
export function spendWithCappedDebt(
  bucket: TokenBucket,
  rate: BucketRate,
  now: number,
  cost: number,
): boolean {
  refill(bucket, rate, now);
  bucket.tokens = Math.max(-rate.perSecond, bucket.tokens - cost);
  return bucket.tokens >= 0;
}

export function isBucketFull(bucket: TokenBucket, rate: BucketRate, now: number): boolean {
  refill(bucket, rate, now);
  return bucket.tokens >= rate.burst;
}

function refill(bucket: TokenBucket, rate: BucketRate, now: number): void {
  const seconds = Math.max(0, now - bucket.at) / 1_000;
  bucket.tokens = Math.min(rate.burst, bucket.tokens + seconds * rate.perSecond);
  bucket.at = now;
}

/** One bucket for each address. Full buckets are forgotten, so memory grows only with active addresses. */
export interface AddressBuckets {
  readonly rate: BucketRate;
  readonly buckets: Map<string, TokenBucket>;
}

/** The limit on tracked addresses, so that a large address range cannot fill the memory. The rest share a bucket. */
export const addressBucketsMax = 20_000;
const overflowKey = '*';

export function createAddressBuckets(rate: BucketRate): AddressBuckets {
  return { rate, buckets: new Map() };
}

export function takeAddressToken(
  all: AddressBuckets,
  address: string,
  now: number,
  cost = 1,
): boolean {
  return spendTokens(bucketFor(all, address, now), all.rate, now, cost);
}

/** Returns one token that {@link takeAddressToken} took. */
export function refundAddressToken(all: AddressBuckets, address: string, now: number): void {
  const bucket = bucketFor(all, address, now);
  bucket.tokens = Math.min(all.rate.burst, bucket.tokens + 1);
}

function bucketFor(all: AddressBuckets, address: string, now: number): TokenBucket {
  const key =
    all.buckets.has(address) || all.buckets.size < addressBucketsMax ? address : overflowKey;
  const bucket = all.buckets.get(key) ?? createTokenBucket(all.rate, now);
  all.buckets.set(key, bucket);
  return bucket;
}

/** Forgets addresses whose buckets are full again. */
export function pruneAddressBuckets(all: AddressBuckets, now: number): void {
  for (const [address, bucket] of all.buckets) {
    if (isBucketFull(bucket, all.rate, now)) all.buckets.delete(address);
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
