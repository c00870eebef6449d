/** What the screen of a member shows of a roll call. */
import type { RollCallStep } from '#runtime/hall/roll-call.ts';
import type { RollCallCount } from '#runtime/room/roll-call/messages.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { memberNameTag } from '#ui/cluster/model/untrusted/text-tags.ts';

export interface RollCallView {
  readonly id: number;
  /** Of this person's answer; `null` for a facilitator, who need not answer. */
  readonly step: RollCallStep | null;
  /** Eight digits; `null` on every screen but the counter's. */
  readonly code: string | null;
  /** The facilitator whose screen has the code. */
  readonly counterName: string;
  /** `null` while that tab is not heard. */
  readonly count: RollCallCount | null;
  readonly isConfirmed: boolean;
}

/** `null` unless one runs. */
export function rollCallViewOf({ rollCall, session }: JoinedRoom): RollCallView | null {
  const { order, step, code, count } = rollCall;
  if (!order) return null;
  return {
    id: order.id,
    step,
    code,
    counterName: memberNameTag(order.counter),
    count: code !== null || session.facilitatorPresence.isHere(order.counter) ? count : null,
    isConfirmed: order.isConfirmed,
  };
}
