/**
 * A room's limit on the size of commands. A replica refuses all input that holds a longer one before its core sees it.
 * So an honest replica never waits for such a request, votes for it or passes it on, whatever its protocol.
 */
import { commandBytesOf } from '#protocols/shared/contract/service/command-size.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import type { CryptoResult } from '#protocols/shared/contract/replica.ts';

/** An upper bound for the JSON of an unsigned request, without its keys and values. */
const requestOverheadBytesMax = 180;
const encoder = new TextEncoder();

/** In the messages of students' files, a command is the JSON text of a whole request. Padding in that text counts. */
function bytesOf(command: Command | string): number {
  if (typeof command !== 'string') return commandBytesOf(command);
  return encoder.encode(command).length - requestOverheadBytesMax;
}

/** Whether any field `command` in `value` has more than `bytesMax`. `value` must have passed its schema. */
export function hasLongCommand(value: unknown, bytesMax: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const { command } = value as { readonly command?: Command | string | null };
  if (command) return bytesOf(command) > bytesMax;
  return Object.values(value).some((part) => hasLongCommand(part, bytesMax));
}

/** A ciphertext hides its commands. If one is too long, the batch counts as empty, at all honest replicas alike. */
export function withoutLongBatch(result: CryptoResult, bytesMax: number): CryptoResult {
  const isLong = result.type === 'decrypted' && hasLongCommand(result.batch, bytesMax);
  return isLong ? { ...result, batch: [] } : result;
}
