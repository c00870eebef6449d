/** Replicas that would all resend the same large message take turns, so that its receiver gets few copies (K27). */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

export interface TurnState {
  readonly self: ReplicaId;
  readonly setting: { readonly voters: readonly ReplicaId[] };
  /** By kind of message and receiver: how often this replica could have resent it. */
  readonly resendCounts: Map<string, number>;
}

/**
 * Counts one occasion to resend a message of `kind` to `to`. Returns `true` on one of `turns` occasions in a row, and
 * on different ones for neighbouring replicas. So a silent replica costs the receiver only one more occasion.
 *
 * @param turns is kept between 1 and the number of other replicas
 */
export function takeTurn(state: TurnState, kind: string, to: ReplicaId, turns: number): boolean {
  const { self, setting, resendCounts } = state;
  const { voters } = setting;
  const key = `${kind} ${to}`;
  const count = resendCounts.get(key) ?? 0;
  resendCounts.set(key, count + 1);
  const period = Math.max(1, Math.min(turns, voters.length - 1));
  return (voters.indexOf(self) + voters.indexOf(to) + count) % period === 0;
}
