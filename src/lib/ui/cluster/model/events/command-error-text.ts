/** Why a command did not do what it asked for. */
import type { Result } from '#protocols/shared/contract/client.ts';
import { isStoreError, storeErrors } from '#protocols/shared/contract/commands.ts';

const errors = {
  'epoch-ended': 'refused: the cluster was changed',
  'not-authorized': 'no effect: it needs the founder, or more replicas that send it',
  'too-many-clients':
    'refused: too many unknown keys have written. Try again, or ask the facilitator to change the cluster',
  'too-many-in-flight': 'refused: this tab has too many unanswered commands. Try again',
  forgotten: 'unknown: the cluster has dropped the answer. Read the key to see its value',
} as const;

export function describeCommandError({ error, value }: Extract<Result, { ok: false }>): string {
  if (!isStoreError(error)) return errors[error];
  const { says, isCondition } = storeErrors[error];
  return isCondition ? `${says} (${value ?? 'absent'})` : says;
}
