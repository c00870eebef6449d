/**
 * The record of one call into a student's file. The checks read only this record, and never the file's variables, so
 * the student may choose any names.
 */
import type { FileCall, FileStatus } from '#protocols/own/calls.ts';
import type { OwnEntry, OwnMessage } from '#protocols/own/messages.ts';
import type { JudgeRuleId } from '../rules.ts';

export type RaftMessageOf<Type> = Extract<OwnMessage, { type: Type }>;

/** The state of a replica that the checks can observe between two calls. */
export interface ReplicaObservation extends FileStatus {
  readonly log: readonly OwnEntry[];
  /** The last index that the replica has committed since it last started. */
  readonly committed: number;
}

export type FileCallInput = FileCall | { readonly type: 'restart' };

export interface CheckedFileCall {
  /** The id of the called replica, from 1. */
  readonly id: number;
  /** The time of the call on the replica's own clock, in ms. */
  readonly now: number;
  readonly input: FileCallInput;
  readonly before: ReplicaObservation;
  readonly after: ReplicaObservation;
  readonly sent: readonly { readonly to: number; readonly message: OwnMessage }[];
  readonly commits: readonly { readonly index: number; readonly command: string | null }[];
  /** Whether the call restarted a running long timer, which the judge treats as an election timer. */
  readonly hasRestartedTimer: boolean;
  /** Whether the replica had a long (election) timer before the call. If not, the file must be counting ticks. */
  readonly hadLongTimer: boolean;
  /**
   * Whether the replica was the leader, or got an Append from one, shortly before the call by its own clock. That may
   * have been in an earlier term.
   */
  readonly hadRecentLeader: boolean;
}

/** A check calls this to report a broken rule. The replica's name is put before `sentence` as its subject. */
export type ReportViolation = (rule: JudgeRuleId, sentence: string) => void;

/** The message of this type that the call handles, unless it is of an older term. */
export function receivedMessageOf<Type extends OwnMessage['type']>(
  { input, before }: CheckedFileCall,
  type: Type,
): (RaftMessageOf<Type> & { readonly from: number }) | null {
  if (input.type !== 'message' || input.message.type !== type) return null;
  if (input.message.term < before.term) return null;
  return { from: input.from, ...(input.message as RaftMessageOf<Type>) };
}

/** The messages of this type that the call has sent. */
export function sentMessagesOf<Type extends OwnMessage['type']>(
  { sent }: CheckedFileCall,
  type: Type,
): (RaftMessageOf<Type> & { readonly to: number })[] {
  const messages: (RaftMessageOf<Type> & { readonly to: number })[] = [];
  for (const { to, message } of sent)
    if (message.type === type) messages.push({ to, ...(message as RaftMessageOf<Type>) });
  return messages;
}

export const hasStartedElection = ({ before, after }: CheckedFileCall): boolean =>
  after.role === 'candidate' && after.term > before.term;

export const hasBecomeLeader = ({ input, before, after }: CheckedFileCall): boolean =>
  after.role === 'leader' &&
  (before.role !== 'leader' || before.term !== after.term || input.type === 'restart');

export const hasGrantedVote = (call: CheckedFileCall): boolean =>
  call.sent.some(({ message }) => message.type === 'Vote' && message.granted);

/** The term of the entry at `index` (from 1). Returns 0 for the index 0, and for an index past the end. */
export const termAt = (log: readonly OwnEntry[], index: number): number =>
  log[index - 1]?.term ?? 0;

export const isSameEntry = (a: OwnEntry | undefined, b: OwnEntry | undefined): boolean =>
  a === b || (a?.term === b?.term && a?.command === b?.command);

/** The index up to which two logs are equal. */
export function commonLogPrefixLength(a: readonly OwnEntry[], b: readonly OwnEntry[]): number {
  const length = Math.min(a.length, b.length);
  if (a === b) return length;
  let shared = 0;
  while (shared < length && isSameEntry(a[shared], b[shared])) shared++;
  return shared;
}

/** The message's type for use in a sentence, such as `an Append` or `a Vote`. */
export const messageTypeWithArticle = ({ type }: OwnMessage): string =>
  `${type.startsWith('A') ? 'an' : 'a'} ${type}`;

/** Completes the sentence "The log …" with `is empty`, or with words such as `ends with entry 3 of term 2`. */
export const describeLogEnd = (index: number, term: number): string =>
  index === 0 ? 'is empty' : `ends with entry ${index} of term ${term}`;
