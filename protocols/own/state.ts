/** What checkers and screens can read of a replica that runs a file. */
import * as v from 'valibot';
import {
  type ClientRequest,
  clientRequestSchema,
} from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { FileStatus } from './calls.ts';

export interface OwnState {
  readonly self: ReplicaId;
  /** The file knows `voters[i]` as number `i + 1`. */
  readonly voters: readonly ReplicaId[];
  /** `role`, `term` and `leader` are the file's own claims, from `status()`. */
  role: FileStatus['role'];
  term: number;
  leader: ReplicaId | null;
  /** The candidate that this incarnation voted for in its term, inferred from its messages and roles. */
  votedFor: ReplicaId | null;
  /** The votes that this replica has received as a candidate, including its own. */
  votes: readonly ReplicaId[];
  /** The commands that the file has committed in this incarnation, from index 1. */
  readonly committedCommands: (string | null)[];
  /** The disk as it will be when all writes have ended; `records.ts` reads it. */
  diskRecords: Map<string, Json>;
}

/** Encodes a client's request as the opaque command string that a student's file receives. */
export const commandOf = (request: ClientRequest): string => JSON.stringify(request);

/** Parses a command. An invalid one gives `null` and counts as a no-op, so one file cannot crash the others. */
export function decodeRequest(command: string | null): ClientRequest | null {
  try {
    return command === null ? null : v.parse(clientRequestSchema, JSON.parse(command));
  } catch {
    return null;
  }
}
