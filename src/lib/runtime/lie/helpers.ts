/** The functions that a lie can call, and that need the protocol: `digestOf` and `secondProposal`. */
import * as v from 'valibot';
import { send } from '#protocols/shared/byzantine/edits.ts';
import { isSend } from '#protocols/shared/byzantine/liar.ts';
import type { LiarContext } from '#protocols/shared/checking/behaviour.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { FileError } from '#protocols/shared/contract/sandbox.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { batchSchema } from '#protocols/shared/kit/requests/signed-batch.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { validateLieMessage } from './messages.ts';

export type AnyLiarContext = LiarContext<unknown, unknown, unknown>;

/** The helpers, by the names that a lie calls. Each throws a `FileError` without a line number on a bad argument. */
export const lieHelpers = { digestOf: digestFor, secondProposal } as const;

function digestFor(value: unknown, harness: AnyHarness, { state }: AnyLiarContext): string {
  if (typeof value === 'string') return sha256Hex(value);
  const batch = v.safeParse(batchSchema, value);
  const digest =
    harness.digestOf?.(value, state) ?? (batch.success ? digestOf(batch.output) : null);
  if (digest === null) throw new FileError('digestOf needs a batch, a block or a text.', null);
  return digest;
}

/** A dummy event, to which no lie reacts. */
const noEvent = { type: 'timeout', timer: '' } as const;

/**
 * Returns a conflicting version of the proposal `value`. It reuses the protocol's built-in equivocation: the first lie
 * that needs a leader, or else its first featured lie. That lie runs for one step, in which the replica sends the
 * proposal to a victim. The result is the version that the victim would get.
 */
function secondProposal(value: unknown, harness: AnyHarness, liar: AnyLiarContext): unknown {
  const message = validateLieMessage(value, harness.protocol, 'The argument of secondProposal');
  const { behaviours, featuredLies } = harness;
  const kind =
    behaviours.find(({ waitsFor }) => waitsFor === 'leading') ??
    behaviours.find(({ id }) => id === featuredLies[0]);
  const victim = liar.voters.find((id) => id !== liar.self);
  if (!kind || victim === undefined) return message;
  const to = [liar.voters.indexOf(victim)];
  const lie = kind.begin({ what: kind.id, to, with: [], when: null }, liar);
  const sends = lie(noEvent, () => send([victim], message)).filter(isSend);
  return sends.findLast((effect) => effect.to.includes(victim))?.message ?? message;
}
