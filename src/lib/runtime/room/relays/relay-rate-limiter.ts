/**
 * Rate-limits this tab's relayed messages to single members (T5). The next hop counts them per author, and most are
 * answers. Without this limit, an attacker could send requests from several Sybil identities: the honest author would
 * be muted for its answers, and its answers to everybody else would be dropped.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import { signalingLimits } from '#signaling/rules/messages.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';
import { guardBurstMs, guardQueueMs, relayCostMsOf } from '../guard/guard.ts';
import type { ClassifiedSection } from '../guard/sections.ts';
import type { MessageType } from '../guard/message-table.ts';

interface Limits {
  /** The total limit: as much as the next hop lets pass or queues. */
  readonly whole: RateLimiter;
  /** A lower limit, for receivers that have exceeded their quota. It reserves the rest of `whole` for the others. */
  readonly open: RateLimiter;
  /** Each receiver's quota: the rate divided by the maximum number of members in a room. */
  readonly shares: MemberMap<RateLimiter>;
}

export class RelayRateLimiter {
  readonly #limits: Partial<Record<MessageType, Limits>> = {};

  /** Whether `message` may be sent to `to` now. If so, it is counted. */
  trySpend(to: MemberId, message: ClassifiedSection, nowMs: number): boolean {
    const { whole, open, shares } = (this.#limits[message.type] ??= {
      whole: new RateLimiter(guardBurstMs + guardQueueMs),
      open: new RateLimiter(guardBurstMs + guardQueueMs / 2),
      shares: new MemberMap(),
    });
    const costMs = relayCostMsOf(message);
    const share = shares.getOrCreate(to, () => new RateLimiter(guardBurstMs));
    const isInShare = share.trySpend(costMs * signalingLimits.membersPerRoomMax, nowMs);
    if (!(isInShare ? whole : open).isOpen(nowMs)) return false;
    whole.spend(costMs, nowMs);
    open.spend(costMs, nowMs);
    return true;
  }
}
