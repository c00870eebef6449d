/** The layer's rules as pure functions. A protocol's `rules.ts` exports them too, so that tests can replace them. */
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Service, ServiceCheckpoint } from '#protocols/shared/contract/service/service.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { Checkpoint } from './messages.ts';
import { quorumOf, type SlotSetting } from './setting.ts';
import type { CheckpointProof, SlotState } from './state.ts';

export { isValidChunk } from '#protocols/shared/kit/certified-state.ts';

export type SlotRules = typeof import('./rules.ts');

/** Slots above the stable checkpoint h, up to H = h + L (P4, §4.3). */
export function isInWindow(
  n: number,
  { stable, setting }: Pick<SlotState, 'stable' | 'setting'>,
): boolean {
  return n > stable.n && n <= stable.n + setting.window;
}

/**
 * For others a checkpoint may become stable a moment earlier, so they send votes for slots beyond H (P9, K11). These are
 * kept, up to a limit, until this replica's window reaches them.
 */
export function isNear(n: number, { stable, setting }: Pick<SlotState, 'stable' | 'setting'>) {
  return n > stable.n && n <= stable.n + setting.window + limits.slotsInWindowMax;
}

/** An executed request is not executed again, but answered with its first outcome (P2, P18). */
export function execute(service: Service, request: ClientRequest, index: number): RequestOutcome {
  return service.execute(request, index);
}

/** A checkpoint is taken of every K-th slot (P11). */
export function isCheckpointDue(n: number, { checkpointEvery }: SlotSetting): boolean {
  return n % checkpointEvery === 0;
}

/** The state that later execution depends on, client table included (P2, P11). */
export function checkpointed(service: Service): ServiceCheckpoint {
  return service.checkpoint();
}

/** A checkpoint's digest. It covers each chunk's digest, so chunks can be verified as they arrive (P11, P12). */
export function checkpointDigest(chunkDigests: readonly string[]): string {
  return sha256Hex(`synod/pbft/checkpoint/1 ${chunkDigests.join(' ')}`);
}

/**
 * The checkpoint that these statements prove, or `null` (P11, §4.3). A proof needs 2f + 1 statements of different
 * replicas with the same number and digest. Checkpoint 0, the genesis, needs no proof.
 */
export function stableProof(
  checkpoints: readonly Signed<Checkpoint>[],
  setting: Pick<SlotSetting, 'voters'>,
): CheckpointProof | null {
  const first = checkpoints[0];
  if (!first) return null;
  const { n, digest } = first.body;
  const signers = new Set(checkpoints.map(({ signer }) => signer));
  if (signers.size !== checkpoints.length || signers.size < quorumOf(setting)) return null;
  for (const { body, signer } of checkpoints) {
    if (body.n !== n || body.digest !== digest) return null;
    if (!setting.voters.includes(signer)) return null;
  }
  return { n, digest, checkpoints };
}
