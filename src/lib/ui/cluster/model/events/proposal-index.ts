/**
 * Signed statements name only digests. A screen takes the commands behind a digest from a batch that hashes to it, or
 * from a replica that it runs itself. Any other seat may report false ones (T4), and is believed only that it got the
 * proposal. Summaries soon forget a proposal that lost, so a screen remembers them here.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { sanitizeInline } from '#protocols/shared/contract/display/words.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { batchText, putValueOf } from '../batch-text.ts';
import { colouredValueIn } from '../value-labels.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary, BatchSummary } from '#protocols/shared/contract/display/summary.ts';
import type {
  Accountability,
  Evidence,
  ProposalName,
  StatementSubject,
} from '#protocols/shared/kit/evidence/evidence.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { decidingVotesOf } from '#runtime/room/accountability/evidence-archive.ts';
import type { ProvedFork } from '#runtime/forks/proofs.ts';
import { isCorroborated, trustedClaimSource } from '#runtime/membership/corroboration.ts';
import type { EventSources } from './event-sources.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';
import type { ProvedProposal } from '#runtime/forks/proofs.ts';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';

interface Report {
  /** A short description of the proposal's commands; empty if it has none, `null` if they are not known. */
  readonly text: string | null;
  /** The value that determines the proposal's colour; `null` if it has no command. */
  readonly value: string | null;
  /** The replicas that say that they got this proposal. */
  readonly receivers: readonly MemberId[];
}

type Words = Omit<Report, 'receivers'>;

const unknownWords: Words = { text: null, value: null };

/** The report on each proposal, keyed by {@link proposalKey}. */
export type ProposalReports = Readonly<Record<string, Report>>;

const storedSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.record(
    v.string(),
    v.strictObject({
      text: v.nullable(v.string()),
      value: v.nullable(v.string()),
      receivers: v.array(replicaIdSchema),
    }),
  ),
);

export const proposalKey = ({ place, digest }: ProposalName): string => `${place} ${digest}`;

/** Describes a proposal's commands. A `put` is shown without its verb: `lunch = soup`. */
export function proposalText(batch: BatchSummary): string {
  const { command } = batch;
  return command?.op === 'put'
    ? `${sanitizeInline(command.key)} = ${putValueOf(batch)}`
    : batchText(batch);
}

const wordsOf = (batch: BatchSummary): Words => ({
  text: proposalText(batch),
  value: colouredValueIn(batch),
});

/** How many proposals are remembered. Recent ones suffice: evidence arrives within seconds of its proposals. */
export const recentProposalsMax = 2_048;

export class ProposalIndex {
  readonly #rules: Accountability | null;
  readonly #claimSource: EventSources['claimSource'];
  /** By digest: the commands that hash to it. */
  readonly #proved = new Map<string, Words>();
  /** By short digest: the commands that a trusted replica holds. */
  readonly #held = new BoundedMap<string, Words>(recentProposalsMax);
  /** By place and short digest: the replicas that say that they got the proposal. */
  readonly #receivers = new BoundedMap<string, Set<MemberId>>(recentProposalsMax);
  #named: ProposalReports = {};
  #save: (text: string) => void = () => undefined;

  constructor(
    protocol: RoomProtocolName,
    claimSource: EventSources['claimSource'] = () => trustedClaimSource,
  ) {
    this.#claimSource = claimSource;
    this.#rules = protocolNamed(protocol).accountability;
  }

  /**
   * Loads and saves the proposal reports under `storageKey`. Evidence survives a reload, but the replica summaries from
   * which the reports come do not.
   */
  persistIn(storage: KeyValueStorage, storageKey: string): void {
    this.#save = (text) => void storage.set(storageKey, text);
    const stored = v.safeParse(storedSchema, storage.get(storageKey));
    if (stored.success) this.#named = stored.output;
  }

  addSummary(from: MemberId, summary: ReplicaSummary): void {
    const isTrusted = isCorroborated([this.#claimSource(from)]);
    for (const held of this.#rules?.proposalsIn(summary) ?? []) {
      const { digest, batch, isReceived } = held;
      const key = proposalKey(held);
      if (isTrusted && !this.#held.get(digest)?.text) this.#held.set(digest, wordsOf(batch));
      if (isReceived) this.#receivers.set(key, (this.#receivers.get(key) ?? new Set()).add(from));
    }
  }

  addProved({ digest, batch }: ProvedProposal): void {
    this.#proved.set(digest, wordsOf(batch));
  }

  /** Returns the commands and receivers of the proposals that the evidence refers to, and saves them for a reload. */
  about(convictions: readonly Evidence[], fork: ProvedFork | null): ProposalReports {
    const votes = fork ? decidingVotesOf(fork) : [];
    for (const { body } of [...convictions.flatMap(({ parts }) => parts), ...votes]) {
      const subject = this.#rules?.subjectOf(body);
      if (!subject) continue;
      const key = proposalKey(subject);
      const report = this.#reportOn(subject, this.#named[key]);
      if (isSame(report, this.#named[key])) continue;
      this.#named = { ...this.#named, [key]: report };
      this.#save(JSON.stringify(this.#named));
    }
    return this.#named;
  }

  #reportOn({ place, digest, batch }: StatementSubject, saved: Report | undefined): Report {
    const short = shortDigest(digest);
    const proved = batch ? wordsOf(batch) : this.#proved.get(digest);
    const { text, value } = proved ?? this.#held.get(short) ?? saved ?? unknownWords;
    const recent = this.#receivers.get(proposalKey({ place, digest: short })) ?? [];
    return { text, value, receivers: [...new Set([...(saved?.receivers ?? []), ...recent])] };
  }
}
