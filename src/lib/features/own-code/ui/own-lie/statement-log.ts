/**
 * Finds the false statements that a lie has signed, and how honest replicas reacted. A statement is false if the liar's
 * key signs it, but the liar's honest core never produced it. So dropping, repeating or impersonating makes no false
 * statement.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import type { Accountability, ProposalName } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { ownStatementsIn, signatureClaimsIn } from '#runtime/host/crypto/signature-claims.ts';
import { commandsIn } from '#runtime/host/trace/message-summary.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import type { LieCall } from '#runtime/lie/comparison.ts';
import type { LieOutcome } from './trial-types.ts';

/** The record of one proposal. Commands are identified by their JSON, since the trial's client never repeats one. */
interface ProposalRecord {
  readonly place: string;
  /**
   * The replicas that voted for the proposal. A vote counts once an honest replica has sent or forwarded it, since
   * honest replicas forward only verified votes.
   */
  readonly voters: Set<ReplicaId>;
  /** `isSaid`: a liar's honest core has made this proposal. `isSent`: the code of a lie has sent it. */
  isSaid: boolean;
  isSent: boolean;
  /** The proposal's commands that an honest replica had already executed when a lie proposed them. */
  readonly oldCommands: Set<string>;
}

export class StatementLog {
  readonly #rules: Accountability | null;
  readonly #voters: readonly ReplicaId[];
  readonly #liars: readonly ReplicaId[];
  /** The statements that liars have signed: `said` by their honest protocol code, and `sent` by the lie. */
  readonly #statements = { said: new Set<string>(), sent: new Set<string>() };
  readonly #proposals = new Map<string, ProposalRecord>();
  /** For each command, the honest replicas that have executed it. */
  readonly #executed = new Map<string, Set<ReplicaId>>();
  /** The commands that an honest replica has found in its log a second time. */
  readonly #committedAgain = new Set<string>();

  /**
   * @param rules the protocol's accountability rules, or `null` if it signs nothing
   * @param liars the numbers of the lying replicas, from 1
   */
  constructor(
    rules: Accountability | null,
    voters: readonly ReplicaId[],
    liars: readonly number[],
  ) {
    this.#rules = rules;
    this.#voters = voters;
    this.#liars = voters.filter((_, i) => liars.includes(i + 1));
  }

  get outcome(): Pick<LieOutcome, 'falseStatements' | 'accepted' | 'replayed'> {
    const { said, sent } = this.#statements;
    const accepted = [...this.#proposals.values()].filter(({ voters }) =>
      [...voters].some((id) => !this.#liars.includes(id)),
    );
    const oldCommands = accepted.filter(isFalse).flatMap((one) => [...one.oldCommands]);
    return {
      falseStatements: [...sent].filter((statement) => !said.has(statement)).length,
      accepted: accepted.map((one) => ({
        place: one.place,
        isFalse: isFalse(one),
        isCertified: one.voters.size >= byzantineQuorum(this.#voters.length),
        hasOldCommand: one.oldCommands.size > 0,
      })),
      replayed: new Set(oldCommands.filter((one) => this.#committedAgain.has(one))).size,
    };
  }

  /** Records the statements in the lie's calls during one step of the liar `self`. */
  addCalls(self: ReplicaId, calls: readonly LieCall[]): void {
    if (!this.#rules) return;
    for (const message of new Set(calls.map(({ honest }) => honest))) {
      for (const statement of ownStatementsIn(message, self, this.#voters)) {
        this.#statements.said.add(textOf(statement));
        const proposal = this.#recordOf(statement, 'proposal');
        if (proposal) proposal.isSaid = true;
      }
    }
    for (const { honest, sent } of calls) {
      for (const message of sent) if (message !== honest) this.#addSent(self, message);
    }
  }

  /** Records the votes and the executed commands in one step of a replica. It ignores the steps of liars. */
  addEvent({ replica, effects }: TraceEvent<unknown, unknown>): void {
    if (!this.#rules || this.#liars.includes(replica)) return;
    for (const effect of effects) {
      if (effect.type === 'send') this.#addVotes(effect.message);
      if (effect.type === 'apply' && effect.command) {
        this.#addExecuted(replica, keyOf(effect.command));
      }
    }
  }

  #addSent(self: ReplicaId, message: unknown): void {
    for (const statement of ownStatementsIn(message, self, this.#voters)) {
      this.#statements.sent.add(textOf(statement));
      const proposal = this.#recordOf(statement, 'proposal');
      if (!proposal || proposal.isSent) continue;
      proposal.isSent = true;
      for (const command of commandsIn(message).map(keyOf)) {
        if (this.#executed.has(command)) proposal.oldCommands.add(command);
      }
    }
  }

  #addVotes(message: unknown): void {
    for (const statement of signatureClaimsIn(message).statements) {
      this.#recordOf(statement, 'vote')?.voters.add(statement.signer);
    }
  }

  #addExecuted(replica: ReplicaId, command: string): void {
    const replicas = this.#executed.get(command) ?? new Set();
    if (replicas.has(replica)) this.#committedAgain.add(command);
    this.#executed.set(command, replicas.add(replica));
  }

  /** Returns the record of the proposal that a statement makes or votes for; `null` if its kind is not `act`. */
  #recordOf({ body }: Signed, act: 'proposal' | 'vote'): ProposalRecord | null {
    const subject = this.#rules?.subjectOf(body);
    if (subject?.act !== act) return null;
    const key = `${subject.place} ${subject.digest}`;
    const record = this.#proposals.get(key) ?? emptyRecord(subject);
    this.#proposals.set(key, record);
    return record;
  }
}

const emptyRecord = ({ place }: ProposalName): ProposalRecord => ({
  place,
  voters: new Set(),
  isSaid: false,
  isSent: false,
  oldCommands: new Set(),
});

const isFalse = ({ isSent, isSaid }: ProposalRecord): boolean => isSent && !isSaid;

/** Canonical JSON, so that equal values have the same key whatever the order of their fields. */
const keyOf = (value: object): string => canonicalJson(value as Json);

const textOf = ({ signer, body }: Signed): string => `${signer} ${keyOf(body)}`;
