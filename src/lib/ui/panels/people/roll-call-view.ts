/** What the screen of a member shows of a roll call. */
import type { RollCallStep } from '#runtime/hall/roll-call.ts';
import type { RollCallCount } from '#runtime/room/roll-call/messages.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';

export interface RollCallView {
  readonly id: number;
  /** The progress of this user's answer; `null` for a facilitator, who need not answer. */
  readonly step: RollCallStep | null;
  /** The eight-digit code; `null` except in the tab that counts the answers. */
  readonly code: string | null;
  /** The facilitator whose screen has the code. */
  readonly counterName: string;
  /** The tally of answers; `null` while the tab that counts them is unreachable. */
  readonly count: RollCallCount | null;
  readonly isConfirmed: boolean;
}

/** Builds the view of the running roll call; `null` if none is running. */
export function rollCallViewOf({ rollCall, session }: JoinedRoom): RollCallView | null {
  const { order, step, code, count } = rollCall;
  if (!order) return null;
  return {
    id: order.id,
    step,
    code,
    counterName: memberNameTag(order.counter),
    count: code !== null || session.presence.facilitators.isHere(order.counter) ? count : null,
    isConfirmed: order.isConfirmed,
  };
}
