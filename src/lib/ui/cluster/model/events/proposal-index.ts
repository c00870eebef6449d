/**
 * Signed statements name only digests. The commands behind a digest, and the replicas that got its proposal, are known
 * from the summaries of replicas. Summaries soon forget a proposal that lost, so a screen remembers them here.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/client.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { inSentence } from '#protocols/shared/contract/words.ts';
import { batchText, putValueOf } from '../batch-text.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary, BatchSummary } from '#protocols/shared/contract/summary.ts';
import type {
  Accountability,
  Evidence,
  ProposalName,
} from '#protocols/shared/kit/evidence/evidence.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import type { ProvedFork } from '#runtime/room/accountability/evidence-archive.ts';
import { isCorroborated, trustedClaimSource } from '#runtime/room/corroboration.ts';
import type { EventSources } from './event-sources.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

interface Report {
  /** Its commands in short; empty if it has none. */
  readonly text: string;
  readonly receivers: readonly MemberId[];
}

/** By {@link proposalKey}. */
export type ProposalReports = Readonly<Record<string, Report>>;

const storedSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.record(v.string(), v.strictObject({ text: v.string(), receivers: v.array(replicaIdSchema) })),
);

export const proposalKey = ({ place, digest }: ProposalName): string => `${place} ${digest}`;

/** A `put` reads as what it claims: `lunch = soup`. */
export function proposalText(batch: BatchSummary): string {
  const { command } = batch;
  return command?.op === 'put'
    ? `${inSentence(command.key)} = ${putValueOf(batch)}`
    : batchText(batch);
}

/** Evidence comes within seconds of its proposals. */
export const recentProposalsMax = 2_048;

export class ProposalIndex {
  readonly #rules: Accountability | null;
  readonly #claimSource: EventSources['claimSource'];
  /** Oldest first. */
  readonly #recent = new BoundedMap<string, Report>(recentProposalsMax);
  #named: ProposalReports = {};
  #save: (text: string) => void = () => undefined;

  constructor(
    protocol: RoomProtocolName,
    claimSource: EventSources['claimSource'] = () => trustedClaimSource,
  ) {
    this.#claimSource = claimSource;
    this.#rules = protocolNamed(protocol).accountability;
  }

  /** Evidence comes back after a reload, but old summaries do not. So the tab saves its reports under this key. */
  persistIn(storage: KeyValueStorage, storageKey: string): void {
    this.#save = (text) => void storage.set(storageKey, text);
    const stored = v.safeParse(storedSchema, storage.get(storageKey));
    if (stored.success) this.#named = stored.output;
  }

  addSummary(from: MemberId, summary: ReplicaSummary): void {
    const recent = this.#recent;
    for (const held of this.#rules?.proposalsIn(summary) ?? []) {
      const key = proposalKey(held);
      const reportedText = proposalText(held.batch);
      const known = recent.get(key) ?? this.#named[key] ?? { text: reportedText, receivers: [] };
      const isNew = held.isReceived && !known.receivers.includes(from);
      // A liar may have been the first to name the commands behind a digest.
      const text =
        reportedText !== '' && isCorroborated([this.#claimSource(from)])
          ? reportedText
          : known.text;
      const receivers = isNew ? [...known.receivers, from] : known.receivers;
      recent.set(key, isNew || text !== known.text ? { text, receivers } : known);
    }
  }

  /** The reports on the proposals that this evidence names. They are saved from now on. */
  about(convictions: readonly Evidence[], fork: ProvedFork | null): ProposalReports {
    const votes = fork?.sides.flatMap((side) => side.votes.slice(0, 1)) ?? [];
    for (const { body } of [...convictions.flatMap(({ parts }) => parts), ...votes]) {
      const subject = this.#rules?.subjectOf(body);
      if (!subject) continue;
      const key = proposalKey(subject);
      const report = this.#recent.get(key);
      if (!report || report === this.#named[key]) continue;
      this.#named = { ...this.#named, [key]: report };
      this.#save(JSON.stringify(this.#named));
    }
    return this.#named;
  }
}
