/**
 * Signed statements name only digests. The commands behind a digest, and the replicas that got its proposal, are known
 * from the summaries of replicas. Summaries soon forget a proposal that lost, so a screen remembers them here.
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
} from '#protocols/shared/kit/evidence/evidence.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import type { ProvedFork } from '#runtime/room/accountability/evidence-archive.ts';
import { isCorroborated, mostCommonText, trustedClaimSource } from '#runtime/room/corroboration.ts';
import type { EventSources } from './event-sources.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

interface Report {
  /** A short description of the proposal's commands; empty if it has none. */
  readonly text: string;
  /** The value that determines the proposal's colour; `null` if it has no command. */
  readonly value: string | null;
  /** The replicas that say that they got this proposal, with these commands. */
  readonly receivers: readonly MemberId[];
}

/** What one replica says of one proposal. */
interface Claim extends Omit<Report, 'receivers'> {
  readonly isReceived: boolean;
}

/** The report on each proposal, keyed by {@link proposalKey}. */
export type ProposalReports = Readonly<Record<string, Report>>;

const storedSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.record(
    v.string(),
    v.strictObject({
      text: v.string(),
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

/** How many proposals are remembered. Recent ones suffice: evidence arrives within seconds of its proposals. */
export const recentProposalsMax = 2_048;

export class ProposalIndex {
  readonly #rules: Accountability | null;
  readonly #claimSource: EventSources['claimSource'];
  /** What each replica reports about each recent proposal, oldest proposal first. */
  readonly #recent = new BoundedMap<string, Map<MemberId, Claim>>(recentProposalsMax);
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
    for (const held of this.#rules?.proposalsIn(summary) ?? []) {
      const key = proposalKey(held);
      const claims = this.#recent.get(key) ?? new Map<MemberId, Claim>();
      const before = claims.get(from);
      const words = before?.text
        ? before
        : { text: proposalText(held.batch), value: colouredValueIn(held.batch) };
      claims.set(from, { ...words, isReceived: before?.isReceived || held.isReceived });
      this.#recent.set(key, claims);
    }
  }

  /** Returns the commands and receivers of the proposals that the evidence refers to, and saves them for a reload. */
  about(convictions: readonly Evidence[], fork: ProvedFork | null): ProposalReports {
    const votes = fork?.sides.flatMap((side) => side.votes.slice(0, 1)) ?? [];
    const liars = convictions.map(({ accused }) => accused);
    for (const { body } of [...convictions.flatMap(({ parts }) => parts), ...votes]) {
      const subject = this.#rules?.subjectOf(body);
      if (!subject) continue;
      const key = proposalKey(subject);
      const report =
        this.#reportOn(key, liars) ??
        (subject.act === 'vote' ? this.#reportElsewhere(subject, liars) : null);
      if (!report || isSame(report, this.#named[key])) continue;
      this.#named = { ...this.#named, [key]: report };
      this.#save(JSON.stringify(this.#named));
    }
    return this.#named;
  }

  /** A vote may name a batch that nobody proposed for its slot. Its commands are known once another slot has it. */
  #reportElsewhere({ digest }: ProposalName, liars: readonly MemberId[]): Report | null {
    const key = [...this.#recent.keys()].find((other) => other.endsWith(` ${digest}`));
    const report = key === undefined ? null : this.#reportOn(key, liars);
    return report && { ...report, receivers: [] };
  }

  /**
   * Decides which commands a digest stands for. Any seat can report false ones (T4), so this trusts the tab's own
   * replica, or else the most common report of unconvicted seats. Only replicas that reported these same commands are
   * listed as receivers.
   */
  #reportOn(key: string, liars: readonly MemberId[]): Report | null {
    const all = [...(this.#recent.get(key) ?? [])].map(([id, claim]) => ({ id, ...claim }));
    const own = all.filter(({ id }) => isCorroborated([this.#claimSource(id)]));
    const honest = all.filter(({ id }) => !liars.includes(id));
    const best = [own, honest, all].find((some) => some.length > 0) ?? [];
    const text = mostCommonText(best.map((claim) => claim.text));
    const agreeing = all.filter((claim) => claim.text === text);
    const [first] = agreeing;
    if (!first) return null;
    const saved = this.#named[key];
    const receivers = new Set(saved?.text === first.text ? saved.receivers : []);
    for (const { id, isReceived } of agreeing) if (isReceived) receivers.add(id);
    return { text: first.text, value: first.value, receivers: [...receivers] };
  }
}
