/** The state of one general. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import type { GeneralsNote } from './events.ts';
import type { OrderMessage } from './messages.ts';
import { commander, type General, type Heard, type Order, type Path, type Rules } from './rules.ts';

/** One order of the commander, and all talk about it. It is durable as a whole. */
export interface Instance {
  /** From 1; the commander counts. */
  readonly number: number;
  /** 1 to m + 1. */
  round: number;
  /** The timer that ends the round; `null` after the decision, and while oral round 2 lacks speakers (BG7). */
  timer: string | null;
  /** Oral: at most one for each path. Signed: at most one for each order. The commander has its own on the empty path. */
  readonly heard: (Heard & Pick<OrderMessage, 'chain'>)[];
  /** `null` until round m + 1 has ended. It never changes afterwards. */
  decision: Order | null;
}

/** By instance: the messages of one sender, at most one for each path. */
export type Waiting = Map<number, readonly OrderMessage[]>;

export interface GeneralsState {
  readonly self: ReplicaId;
  readonly voters: readonly ReplicaId[];
  readonly place: General;
  readonly isSigned: boolean;
  readonly timing: Timing;
  /** By rising number, at most `instancesKept`. */
  readonly instances: Instance[];
  /** The instances up to this one are forgotten, and their messages ignored. */
  forgotten: number;
  /** By the sender's place: oral messages about instances that this general has not begun (BG7). */
  readonly waiting: readonly Waiting[];
  /** By instance: the path whose share it took (BG9). Not durable, so a restart frees all shares. */
  readonly begunOn: Map<number, Path>;
}

/** What a handler works with. */
export interface Context {
  readonly state: GeneralsState;
  readonly rules: Rules;
  readonly effects: Effect<OrderMessage, GeneralsNote>[];
}

/** The instance for which the commander may give an order now; `null` for lieutenants, and while the last one runs. */
export function nextInstance({ place, instances }: Readonly<GeneralsState>): number | null {
  if (place.self !== commander) return null;
  const last = instances.at(-1);
  if (!last) return 1;
  return last.decision === null ? null : last.number + 1;
}
