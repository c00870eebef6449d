/** The texts that tell the user why a command failed, or why its outcome is unknown. */
import type { Result, ResultError } from '#protocols/shared/contract/service/client.ts';
import { isStoreError, storeErrors } from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';

const errors = {
  'epoch-ended': 'refused: the cluster was changed',
  'command-too-long': `refused: a command in a room has at most ${limits.roomCommandBytesMax} bytes`,
  'not-authorized': 'no effect: it needs the founder, or more replicas that send it',
  'too-many-clients':
    'unknown: other keys have used up the space for newcomers. It may still execute. Ask the facilitator to change the cluster',
  'too-many-in-flight': 'unknown: this tab has too many unanswered commands. It may still execute',
  forgotten: 'unknown: the cluster has dropped the answer. Read the key to see its value',
} as const;

/** After these errors, another copy of the request may have executed, or may still execute. */
export const leavesOutcomeOpen = (error: ResultError): boolean =>
  error === 'too-many-clients' || error === 'too-many-in-flight' || error === 'forgotten';

export function describeCommandError({ error, value }: Extract<Result, { ok: false }>): string {
  if (!isStoreError(error)) return errors[error];
  const { says, isCondition } = storeErrors[error];
  return isCondition ? `${says} (${value ?? 'absent'})` : says;
}
