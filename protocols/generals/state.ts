/** The state of one general. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import type { GeneralsNote } from './events.ts';
import type { OrderMessage } from './messages.ts';
import {
  commander,
  type General,
  type ReceivedOrder,
  type Order,
  type Path,
  type Rules,
} from './rules.ts';

/** One run of the algorithm, for one order of the commander. It is stored as one record. */
export interface Instance {
  /** The commander numbers its orders from 1. */
  readonly number: number;
  /** The current round, from 1 to m + 1. */
  round: number;
  /** The timer that ends the round; `null` after the decision, and while oral round 2 waits for n − m senders (BG7). */
  timer: string | null;
  /** The received orders: one for each path if oral, one for each value if signed. The commander's own has no path. */
  readonly heard: (ReceivedOrder & Pick<OrderMessage, 'chain'>)[];
  /** The decided order; `null` until round m + 1 has ended. It never changes afterwards. */
  decision: Order | null;
}

/** By instance: the messages of one sender, at most one for each path. */
export type BufferedOrders = Map<number, readonly OrderMessage[]>;

export interface GeneralsState {
  readonly self: ReplicaId;
  readonly voters: readonly ReplicaId[];
  readonly general: General;
  readonly isSigned: boolean;
  readonly timing: Timing;
  /** The instances in ascending order, at most `instancesKept` of them. */
  readonly instances: Instance[];
  /** The instances up to this one are forgotten, and their messages ignored. */
  prunedUpTo: number;
  /** Buffered oral messages for instances that this general has not begun, by the sender's index (BG7). */
  readonly bufferedOrders: readonly BufferedOrders[];
  /** For each instance, the path whose quota it counts against. A restart resets all quotas (BG9). */
  readonly quotaPaths: Map<number, Path>;
}

/** The context that every handler of a general receives. */
export interface Context {
  readonly state: GeneralsState;
  readonly rules: Rules;
  readonly effects: Effect<OrderMessage, GeneralsNote>[];
}

/** The instance for which the commander may give an order now; `null` for lieutenants, and while the last one runs. */
export function nextInstance({ general, instances }: Readonly<GeneralsState>): number | null {
  if (general.self !== commander) return null;
  const last = instances.at(-1);
  if (!last) return 1;
  return last.decision === null ? null : last.number + 1;
}
