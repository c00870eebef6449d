/**
 * What is proved in one epoch, as far as this tab knows: evidence against replicas, and two ledgers that contradict
 * each other. Everything that others send is checked against the genesis before it is kept or passed on.
 */
import * as v from 'valibot';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import {
  convictionIdOf,
  evidenceProblem,
  evidenceSchema,
  type Accountability,
  type DecisionCertificate,
  type Evidence,
} from '#protocols/shared/kit/evidence/evidence.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { WitnessedStatements } from '#runtime/tab/worker-messages.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { GossipItem } from '../gossip/gossip.ts';
import { gossipDigestOf, type GossipSummaryOf } from '../gossip/messages.ts';
import { verificationContextOf } from './verification-context.ts';
import type { RoomMessage } from '../messages.ts';
import { ProvedContents } from './proved-contents.ts';
import type { ProvedProposal } from '#runtime/forks/proofs.ts';
import type { ForkSide, ProvedFork } from '#runtime/forks/proofs.ts';

/** A member that has sent this much false evidence is ignored, because verifying it costs time. */
const refusedMax = 8;

/** Votes are kept for at most this many suspected slots, so that nobody can fill a page's memory. */
const slotsMax = 64;

/** Certificates that one replica may show for one slot: each costs signature checks. */
export const certificatesPerReplicaMax = 16;

/** The most supporting statements in one fork report; twice as many are stored. Each may be as large as a message. */
const groundsMax = limits.votersMax;
const groundsStoredMax = 2 * groundsMax;

type CertificateOffer = Pick<Extract<RoomMessage, { type: 'certificate' }>, 'slot' | 'votes'>;

type ForkMessage = Extract<RoomMessage, { type: 'fork' }>;

type ParsedVotes =
  | { readonly ok: true; readonly votes: DecisionCertificate }
  | { readonly ok: false; readonly error: string };

export interface EvidenceArchiveOptions {
  readonly genesis: Genesis;
  /** The cluster id of the running epoch. */
  readonly cluster: string;
  readonly rules: Accountability;
  readonly broadcast: (item: GossipItem) => void;
  /** The signed statements that this tab's replica has seen; `null` if none runs. */
  readonly testify: () => Promise<WitnessedStatements | null>;
  /** Asks this tab's replica for the batches or blocks with these digests. */
  readonly wantContents: (digests: readonly string[]) => void;
  readonly convicted: (evidence: Evidence) => void;
  readonly forked: (fork: ProvedFork) => void;
}

/** One vote of each side. The other votes name the same proposal. */
export const decidingVotesOf = ({ sides }: Pick<ProvedFork, 'sides'>): readonly Signed[] =>
  sides.flatMap(({ votes }) => votes.slice(0, 1));

export class EvidenceArchive {
  readonly #options: EvidenceArchiveOptions;
  readonly #evidenceSchema: v.GenericSchema<unknown, Evidence>;
  readonly #votesSchema: v.GenericSchema<unknown, DecisionCertificate>;
  readonly #groundsSchema: v.GenericSchema<unknown, readonly Signed[]>;
  /** One piece of evidence for each accused replica and kind of misbehaviour. */
  readonly #convictions = new Map<string, Evidence>();
  /** For each conviction, the members that claim that their replicas received all statements of its evidence. */
  readonly #holders = new Map<string, readonly MemberId[]>();
  /** The convictions for which this tab's own replica received all statements of the evidence. */
  readonly #heldHere = new Set<string>();
  readonly #contents: ProvedContents;
  readonly #refused = new MemberMap<number>();
  /** By suspected slot: the certificates that replicas showed for it, each once. */
  readonly #decisions = new BoundedMap<number, Map<string, ForkSide>>(slotsMax);
  #fork: ProvedFork | null = null;
  /** Statements that others sent for forensics. */
  #grounds: readonly Signed[] = [];
  #isAnalysing = false;
  /** Whether evidence or statements have arrived since the fork was last analysed. */
  #hasNewInput = false;

  constructor(options: EvidenceArchiveOptions) {
    const { statement } = options.rules;
    const voters = options.genesis.roster.map(({ id }) => id);
    this.#options = options;
    this.#contents = new ProvedContents(options.rules, voters);
    this.#evidenceSchema = evidenceSchema(statement);
    this.#votesSchema = v.pipe(v.array(statement), v.maxLength(limits.votersMax));
    this.#groundsSchema = v.pipe(v.array(statement), v.maxLength(groundsMax));
  }

  get convictions(): readonly Evidence[] {
    return [...this.#convictions.values()];
  }

  /** The commands behind the digests in the proofs, as far as they are known. */
  get proposals(): readonly ProvedProposal[] {
    return this.#contents.proposals;
  }

  /** The first proved fork of the epoch, or `null`. Later forks are ignored: the ledgers have already diverged. */
  get fork(): ProvedFork | null {
    return this.#fork;
  }

  /** Statements that others sent for forensics. This tab's replica may not have seen them. */
  get grounds(): readonly Signed[] {
    return this.#grounds;
  }

  /** All convictions and the fork, for the peers that lack them. */
  gossipItems(): GossipItem[] {
    const evidence = this.convictions.map((one) => this.#evidenceItem(one));
    return this.#fork ? [...evidence, this.#forkItem(this.#fork)] : evidence;
  }

  /** Records the claim of `from` to hold announced evidence. Returns whether this tab lacks the announced proof. */
  onSummary(from: MemberId, summary: GossipSummaryOf<'evidence' | 'fork'>): boolean {
    const lacksContent = this.#contents.lacksOneOf(summary.contents);
    if (summary.type === 'fork') {
      if (!this.#fork || lacksContent) return true;
      return this.#fork.verdict.verdict === 'cannot tell' && summary.grounds !== null;
    }
    const known = this.#convictions.get(summary.conviction);
    if (known && summary.held === this.#topicOf(known)) this.#noteHolder(from, known);
    return !known || lacksContent;
  }

  /** Keeps and announces those of `values` that a proof names by its digest. Returns whether there were any. */
  offerContents(values: readonly unknown[]): boolean {
    const namesOf = ({ summary }: GossipItem): string => JSON.stringify(summary);
    const before = new Set(this.gossipItems().map(namesOf));
    if (values.filter((value) => this.#contents.offer(value)).length === 0) return false;
    for (const item of this.gossipItems())
      if (!before.has(namesOf(item))) this.#options.broadcast(item);
    return true;
  }

  #wantContentsOf(statements: readonly Signed[]): void {
    this.#contents.want(statements);
    this.#options.wantContents(this.#contents.missing);
  }

  /** The members that claim that their own replicas received all statements in this evidence. */
  holdersOf(conviction: Evidence): readonly MemberId[] {
    return this.#holders.get(convictionIdOf(conviction)) ?? [];
  }

  /** Handles evidence that the replica of this tab, `self`, found in statements it has verified. */
  held(self: MemberId, evidence: Evidence): void {
    const id = convictionIdOf(evidence);
    const known = this.#convictions.get(id);
    const isNews = this.#noteHolder(self, evidence);
    if (isNews) this.#heldHere.add(id);
    if (!known) this.found(evidence);
    else if (isNews) this.#options.broadcast(this.#evidenceItem(known));
  }

  /**
   * Records that `member` holds this evidence, and returns whether it was added. Evidence about other slots than the
   * stored conviction is ignored, because no screen shows it.
   */
  #noteHolder(member: MemberId, evidence: Evidence): boolean {
    const id = convictionIdOf(evidence);
    const shown = this.#convictions.get(id) ?? evidence;
    const holders = this.holdersOf(evidence);
    const isSeated = this.#options.genesis.roster.some((seat) => seat.id === member);
    if (!isSeated || holders.includes(member)) return false;
    if (this.#topicOf(shown) !== this.#topicOf(evidence)) return false;
    this.#holders.set(id, [...holders, member]);
    return true;
  }

  /** A digest that is equal for two pieces of evidence about the same proposals, or with the same statements. */
  #topicOf({ parts }: Evidence): string {
    const topics = parts.map(({ body, signature }) => {
      const subject = this.#options.rules.subjectOf(body);
      return subject ? `${subject.place} ${subject.digest}` : signature;
    });
    return gossipDigestOf(topics.sort().join());
  }

  /** Stores and broadcasts verified evidence, unless the accused is already convicted of that kind of misbehaviour. */
  found(evidence: Evidence): void {
    const key = convictionIdOf(evidence);
    if (this.#convictions.has(key)) return;
    this.#convictions.set(key, evidence);
    this.#wantContentsOf(evidence.parts);
    this.#options.broadcast(this.#evidenceItem(evidence));
    this.#options.convicted(evidence);
    void this.#analyseFork();
  }

  /** Verifies and stores evidence that `from` forwarded. Returns why it was rejected, or `null`. */
  offer(from: MemberId, value: unknown, { isHeld }: { isHeld?: true } = {}): string | null {
    if (this.#isIgnored(from)) return 'too much false evidence';
    const parsed = v.safeParse(this.#evidenceSchema, value, { abortEarly: true });
    if (!parsed.success) return this.#refuse(from, 'malformed evidence');
    const evidence = parsed.output;
    if (!this.#convictions.has(convictionIdOf(evidence))) {
      const { rules, genesis } = this.#options;
      const problem = evidenceProblem(rules, evidence, verificationContextOf(genesis));
      if (problem !== null) return this.#refuse(from, problem);
    }
    if (isHeld) this.#noteHolder(from, evidence);
    this.found(evidence);
    return null;
  }

  /** Two ledgers seem to differ in `slot`: from now on, certificates for it are accepted. */
  suspectSlot(slot: number): void {
    if (this.#decisions.has(slot)) return;
    this.#decisions.set(slot, new Map());
  }

  /**
   * Handles the votes by which `from` considers a slot decided. Returns what is wrong with it, `null` if nothing is.
   */
  offerDecision(from: ReplicaId, { slot, votes: value }: CertificateOffer): string | null {
    const offered = this.#decisions.get(slot);
    if (this.#fork || !offered) return null;
    const ownShare = [...offered.values()].filter(({ replica }) => replica === from).length;
    if (ownShare >= certificatesPerReplicaMax) return null;
    const read = this.#readVotes(from, value);
    if (!read.ok) return read.error;
    const { rules } = this.#options;
    const [first] = read.votes;
    const decided = first && rules.decisionKeyOf(first.body);
    const key = `${from} ${decided}`;
    if (typeof decided !== 'string' || offered.has(key)) return null;
    const side = { replica: from, votes: read.votes };
    for (const other of offered.values()) {
      // One replica may show both certificates. A fork needs the ledgers of two replicas.
      if (other.replica === from) continue;
      if (rules.conflictingSlotOf(other.votes, side.votes) === null) continue;
      this.#recordFork([other, side]);
      return null;
    }
    offered.set(key, side);
    return null;
  }

  /** Verifies and stores a fork that `from` reports. Returns why it was rejected, or `null`. */
  offerFork(
    from: MemberId,
    { sides, grounds }: Omit<ForkMessage, 'type' | 'cluster'>,
  ): string | null {
    const knownFork = this.#fork;
    if (knownFork && knownFork.verdict.verdict !== 'cannot tell') return null;
    // Verify the two certificates first. They have few signatures, so a peer without a real fork cannot make this tab
    // verify the larger `grounds`.
    const proved = knownFork?.sides ?? this.#readSides(from, sides);
    if (typeof proved === 'string') return proved;
    const offered = this.#readGrounds(from, grounds);
    if (typeof offered === 'string') return offered;
    const held = new Set(this.#grounds.map(({ signature }) => signature));
    const fresh = offered.filter(({ signature }) => !held.has(signature));
    this.#grounds = [...this.#grounds, ...fresh].slice(-groundsStoredMax);
    if (!knownFork) this.#recordFork(proved);
    else if (fresh.length > 0) void this.#analyseFork();
    return null;
  }

  /** Verifies that a reported fork has two valid, conflicting certificates. Returns them, or an error message. */
  #readSides(from: MemberId, [one, other]: ForkMessage['sides']): ProvedFork['sides'] | string {
    const first = this.#readVotes(from, one.votes);
    if (!first.ok) return first.error;
    const second = this.#readVotes(from, other.votes);
    if (!second.ok) return second.error;
    if (this.#options.rules.conflictingSlotOf(first.votes, second.votes) === null) {
      return this.#refuse(from, 'two certificates that do not contradict each other');
    }
    return [
      { replica: one.replica, votes: first.votes },
      { replica: other.replica, votes: second.votes },
    ];
  }

  #recordFork(sides: ProvedFork['sides']): void {
    const [first, second] = sides;
    const what = this.#options.rules.conflictingSlotOf(first.votes, second.votes) ?? '';
    const nothing = {
      verdict: 'cannot tell',
      evidence: [],
      explanation: 'statements are still being collected',
    } as const;
    this.#fork = { what, sides, verdict: nothing };
    this.#decisions.clear();
    this.#wantContentsOf(decidingVotesOf(this.#fork));
    this.#options.broadcast(this.#forkItem(this.#fork));
    void this.#analyseFork();
  }

  /** Runs forensics on what this tab's replica has seen, what others showed, and the evidence so far. */
  async #analyseFork(): Promise<void> {
    if (this.#fork?.verdict.verdict !== 'cannot tell') return;
    this.#hasNewInput = true;
    if (this.#isAnalysing) return;
    this.#isAnalysing = true;
    const { rules, genesis, testify, broadcast, forked } = this.#options;
    while (this.#fork?.verdict.verdict === 'cannot tell' && this.#hasNewInput) {
      this.#hasNewInput = false;
      const { what, sides }: ProvedFork = this.#fork;
      const statements = (await testify())?.statements ?? [];
      const offered = this.convictions.flatMap(({ parts }): readonly Signed[] => parts);
      const available = [...statements, ...offered, ...this.#grounds];
      const [first, second] = sides;
      const verdict = rules.findCulprits(
        [first.votes, second.votes],
        available,
        verificationContextOf(genesis),
      );
      this.#fork = { what, sides, verdict };
      for (const evidence of verdict.evidence) this.found(evidence);
      if (verdict.grounds?.length) broadcast(this.#forkItem(this.#fork));
    }
    this.#isAnalysing = false;
    forked(this.#fork);
  }

  #readVotes(from: MemberId, value: unknown): ParsedVotes {
    const refuse = (error: string): ParsedVotes => ({
      ok: false,
      error: this.#refuse(from, error),
    });
    if (this.#isIgnored(from)) {
      return { ok: false, error: 'too many false certificates' };
    }
    const parsed = v.safeParse(this.#votesSchema, value, { abortEarly: true });
    if (!parsed.success) return refuse('a malformed certificate');
    const votes = parsed.output;
    const { rules, genesis } = this.#options;
    const verification = verificationContextOf(genesis);
    const problem = rules.certificateProblem(votes, verification);
    if (problem !== null) return refuse(problem);
    if (!votes.every(verification.hasValidSignature)) return refuse('a false signature');
    return { ok: true, votes };
  }

  /** Parses the statements that support a fork report, and verifies them. Returns them, or an error message. */
  #readGrounds(from: MemberId, value: unknown): readonly Signed[] | string {
    if (this.#isIgnored(from)) return 'too many false grounds';
    const { rules, genesis } = this.#options;
    const parsed = v.safeParse(this.#groundsSchema, value, { abortEarly: true });
    if (!parsed.success) return this.#refuse(from, 'malformed grounds');
    const { hasValidSignature } = verificationContextOf(genesis);
    for (const statement of parsed.output) {
      for (const inner of rules.statementsIn(statement)) {
        if (!hasValidSignature(inner)) return this.#refuse(from, 'a false signature');
      }
    }
    return parsed.output;
  }

  #isIgnored(from: MemberId): boolean {
    return (this.#refused.get(from) ?? 0) >= refusedMax;
  }

  #refuse(from: MemberId, why: string): string {
    this.#refused.set(from, (this.#refused.get(from) ?? 0) + 1);
    return why;
  }

  #evidenceItem(evidence: Evidence): GossipItem {
    const { cluster } = this.#options;
    const conviction = convictionIdOf(evidence);
    const isHeld = this.#heldHere.has(conviction);
    const held = isHeld ? this.#topicOf(evidence) : null;
    const { contents, names } = this.#contents.namedBy(evidence.parts);
    return {
      summary: { type: 'evidence', cluster, conviction, held, contents: names },
      message: { type: 'evidence', cluster, evidence, ...(isHeld && { isHeld }), contents },
    };
  }

  #forkItem({ sides, verdict: { grounds = [] } }: ProvedFork): GossipItem {
    const { cluster } = this.#options;
    const signatures = grounds.map(({ signature }) => signature).join();
    const named = signatures ? gossipDigestOf(signatures) : null;
    const { contents, names } = this.#contents.namedBy(decidingVotesOf({ sides }));
    return {
      summary: { type: 'fork', cluster, grounds: named, contents: names },
      message: { type: 'fork', cluster, sides: [...sides], grounds, contents },
    };
  }
}
