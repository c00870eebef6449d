/**
 * Compares what one replica sends and commits with what it has received and stored. It runs beside the file, outside the
 * sandbox, so a file cannot hide from it.
 *
 * Messages have no signatures. So no claim about another replica can be trusted: each replica audits only itself. And no
 * check depends on the truth of a received message, so a peer that lies cannot make a correct file break a rule.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { DurableState, Effect, Event, Write } from '#protocols/shared/contract/replica.ts';
import type { OwnMessage } from './messages.ts';
import { storedLogLength, storedTermAt } from './records.ts';
import type { RuleBreach } from './room-outline.ts';
import type { OwnState } from './state.ts';

type MessageOf<T> = Extract<OwnMessage, { type: T }>;

/** The key of a disk record that a student's file can neither read nor write. */
const auditRecordKey = '#audit';

/** The audit's durable state. It must survive a crash to catch a file that forgets its vote. */
const auditRecordSchema = v.strictObject({
  /** The latest term in which the replica has campaigned, voted, led or accepted entries. */
  term: integerSchema,
  /** The roster index of the candidate that this replica voted for in `term`. A candidate votes for itself. */
  vote: v.nullable(integerSchema),
  /** The roster indices of the peers that voted for this replica in `term`. */
  supporters: v.array(integerSchema),
  /** The highest index that this replica may commit, given the messages received so far. */
  committable: integerSchema,
});
type AuditRecord = v.InferOutput<typeof auditRecordSchema>;

/** The message of the current step. */
interface ReceivedMessage {
  readonly from: number;
  readonly message: OwnMessage;
  /** For an `Append`: whether the log matched its `prevLogIndex` and `prevLogTerm`. */
  readonly logMatches: boolean;
  /** The commit index before the step. */
  readonly commitIndex: number;
}

export class SafetyAudit {
  readonly #state: Readonly<OwnState>;
  #auditRecord: AuditRecord = { term: 0, vote: null, supporters: [], committable: 0 };
  /** The audit record as last written to the disk. */
  #storedRecord = this.#auditRecord;
  /** By roster index: the highest log index that each follower has acknowledged in the record's term. */
  readonly #matchIndex = new Map<number, number>();
  /** The latest term of an `Append`, and how far the log is known to equal that leader's. */
  #leaderMatch = { term: 0, index: 0 };
  #leaderCommit = 0;
  #incomingMessage: ReceivedMessage | null = null;

  constructor(state: Readonly<OwnState>) {
    this.#state = state;
  }

  /** Records `event` for the audit. It must be called before the replica handles the event. */
  recordEvent(event: Event<OwnMessage>): void {
    this.#incomingMessage = null;
    if (event.type === 'start') this.#loadRecord(event.durable);
    if (event.type !== 'receive') return;
    const { message } = event;
    const from = this.#state.voters.indexOf(event.from);
    if (from < 0) return;
    const logMatches = message.type === 'Append' && this.#logMatches(message);
    this.#incomingMessage = {
      from,
      message,
      logMatches,
      commitIndex: this.#state.committedCommands.length,
    };
    if (message.type === 'Append') this.#onAppend(message, logMatches);
    if (message.term !== this.#auditRecord.term) return;
    if (message.type === 'Vote' && message.granted) {
      this.#updateRecord({ supporters: [...new Set([...this.#auditRecord.supporters, from])] });
    }
    if (message.type === 'Appended' && message.success) {
      this.#matchIndex.set(from, Math.max(message.matchIndex, this.#matchIndex.get(from) ?? 0));
    }
  }

  /** Checks the effects of the event passed to `recordEvent`. Returns the first rule that they break. */
  checkEffects(effects: readonly Effect<OwnMessage, unknown>[]): RuleBreach | null {
    const { role, term, voters } = this.#state;
    this.#raiseCommittable();
    const commits = effects.map((effect) =>
      effect.type === 'apply' ? this.#checkCommit(effect.index) : null,
    );
    const sends = effects.map((effect) => {
      if (effect.type !== 'send') return null;
      const to = voters.findIndex((id) => effect.to.includes(id));
      return this.#checkSend(to, effect.message);
    });
    const leaderBreach = role === 'leader' ? this.#checkElected(term) : null;
    // Report a wrong message first: a wrong commit in the same step may be just its consequence.
    return [...sends, leaderBreach, ...commits].find((found) => found !== null) ?? null;
  }

  /**
   * The audit's writes that must be durable before `effects` leave. A new vote or term is written at once. Other
   * changes wait for the file's next write, since after a crash the file can act only on state that it stored.
   */
  takeDueWrites(effects: readonly Effect<OwnMessage, unknown>[]): readonly Write[] {
    const record = this.#auditRecord;
    const isPromise =
      record.term !== this.#storedRecord.term || record.vote !== this.#storedRecord.vote;
    const isDue = isPromise || effects.some(({ type }) => type === 'persist');
    if (!isDue || record === this.#storedRecord) return [];
    this.#storedRecord = record;
    return [{ type: 'put', key: auditRecordKey, value: record }];
  }

  #loadRecord(durable: DurableState): void {
    const stored = v.safeParse(auditRecordSchema, durable.get(auditRecordKey));
    if (stored.success) this.#auditRecord = stored.output;
    this.#storedRecord = this.#auditRecord;
  }

  #updateRecord(change: Partial<AuditRecord>): void {
    this.#auditRecord = { ...this.#auditRecord, ...change };
  }

  // Checks of the entries that the student's file commits

  #termAt(index: number): number | undefined {
    return storedTermAt(this.#state.diskRecords, index);
  }

  #logMatches({ prevLogIndex, prevLogTerm }: MessageOf<'Append'>): boolean {
    return prevLogIndex === 0 || this.#termAt(prevLogIndex) === prevLogTerm;
  }

  #allowCommitOf(index: number): void {
    if (index > this.#auditRecord.committable) this.#updateRecord({ committable: index });
  }

  /** Raft §5.3: a follower commits what the leader has committed, as far as their logs are known to be equal. */
  #onAppend(
    { term, prevLogIndex, entries, leaderCommit }: MessageOf<'Append'>,
    logMatches: boolean,
  ): void {
    if (term > this.#leaderMatch.term) this.#leaderMatch = { term, index: 0 };
    const matchedIndex = logMatches ? prevLogIndex + entries.length : 0;
    const last = storedLogLength(this.#state.diskRecords);
    // Only this leader makes entries of its term, so such an entry also shows that the logs are equal.
    const leaderIndex = this.#termAt(last) === term ? last : 0;
    this.#leaderMatch.index = Math.max(this.#leaderMatch.index, matchedIndex, leaderIndex);
    this.#leaderCommit = Math.max(this.#leaderCommit, leaderCommit);
    this.#allowCommitOf(Math.min(this.#leaderCommit, this.#leaderMatch.index));
  }

  /** The highest index that at least `replicas` replicas hold, this one included. */
  #indexHeldBy(replicas: number): number {
    const indices = [...this.#matchIndex.values()].sort((a, b) => b - a);
    return Math.min(indices[replicas - 2] ?? 0, storedLogLength(this.#state.diskRecords));
  }

  /** Raft §5.4.2: a leader commits an entry of its own term that a majority has. An entry that all have is safe too. */
  #raiseCommittable(): void {
    const { length } = this.#state.voters;
    const { term, committable } = this.#auditRecord;
    let index = this.#indexHeldBy(majority(length));
    while (index > committable && this.#termAt(index) !== term) index--;
    this.#allowCommitOf(Math.max(index, this.#indexHeldBy(length)));
  }

  #checkCommit(index: number): RuleBreach | null {
    const { role, term, voters } = this.#state;
    if (index <= this.#auditRecord.committable) return null;
    if (role !== 'leader') return createBreach('unconfirmed', { term, index });
    const isOnMajority = index <= this.#indexHeldBy(majority(voters.length));
    return createBreach(isOnMajority ? 'earlier term' : 'no majority', { term, index });
  }

  // Checks of the messages that the student's file sends

  /** Checks an outgoing message against Raft's safety rules. A refusal promises nothing, so it always passes. */
  #checkSend(to: number, message: OwnMessage): RuleBreach | null {
    if (message.type === 'Vote' && !message.granted) return null;
    if (message.type === 'Appended' && !message.success) return null;
    const { term } = message;
    // Raft §5.1: a replica's term never goes back.
    if (term < this.#auditRecord.term) return createBreach('old term', { term });
    if (term > this.#auditRecord.term) {
      this.#updateRecord({ term, vote: null, supporters: [] });
      this.#matchIndex.clear();
    }
    switch (message.type) {
      case 'RequestVote':
        return this.#checkVote(this.#state.voters.indexOf(this.#state.self));
      case 'Vote':
        return this.#checkVote(to);
      case 'Append':
        return this.#checkElected(term);
      case 'Appended':
        return this.#checkAck(to, message);
    }
  }

  /** Raft §5.2 and §5.4.1: one vote in a term, and none for a candidate whose log is less up to date. */
  #checkVote(candidate: number): RuleBreach | null {
    const { term, vote } = this.#auditRecord;
    if (vote === candidate) return null;
    if (vote !== null) return createBreach('two votes', { term, candidates: [vote, candidate] });
    this.#updateRecord({ vote: candidate });
    const request =
      this.#incomingMessage?.from === candidate ? this.#incomingMessage.message : null;
    if (request?.type !== 'RequestVote') return null;
    const last = storedLogLength(this.#state.diskRecords);
    const comparison =
      (this.#termAt(last) ?? 0) - request.lastLogTerm || last - request.lastLogIndex;
    return comparison > 0
      ? createBreach('outdated candidate', { term, candidates: [candidate] })
      : null;
  }

  /** Raft §5.2: a leader has the votes of a majority, its own included. */
  #checkElected(term: number): RuleBreach | null {
    const record = this.#auditRecord;
    if (term < record.term) return createBreach('old term', { term });
    const votes = 1 + (term === record.term ? record.supporters.length : 0);
    return votes < majority(this.#state.voters.length) ? createBreach('no votes', { term }) : null;
  }

  /** Raft §5.3: a follower acknowledges entries only if they follow its log, and once they are on its disk. */
  #checkAck(to: number, { term, matchIndex: index }: MessageOf<'Appended'>): RuleBreach | null {
    if (this.#incomingMessage?.from !== to) return null;
    const { message: append, logMatches, commitIndex } = this.#incomingMessage;
    // A student's file may acknowledge entries that it has committed, whatever the `Append` contains.
    if (append.type !== 'Append' || index <= commitIndex) return null;
    const { prevLogIndex, entries } = append;
    if (!logMatches && index >= prevLogIndex && prevLogIndex > commitIndex) {
      return createBreach('mismatch', { term, index: prevLogIndex });
    }
    const entry = logMatches ? entries[index - prevLogIndex - 1] : undefined;
    return entry && this.#termAt(index) !== entry.term
      ? createBreach('not stored', { term, index })
      : null;
  }
}

const createBreach = (
  rule: RuleBreach['rule'],
  details: Partial<RuleBreach> & { term: number },
): RuleBreach => ({
  rule,
  index: 0,
  candidates: [],
  ...details,
});
