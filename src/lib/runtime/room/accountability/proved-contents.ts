/** The batches or blocks behind the digests in an epoch's proofs. One is kept only if it hashes to a signed digest. */
import * as v from 'valibot';
import { summarizeBatch } from '#protocols/shared/contract/display/summary.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Accountability } from '#protocols/shared/kit/evidence/evidence.ts';
import { isSmallContent } from '#protocols/shared/kit/evidence/proposal-contents.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { gossipDigestOf } from '../gossip/messages.ts';
import type { ProvedProposal } from '#runtime/forks/proofs.ts';

export class ProvedContents {
  readonly #rules: Accountability;
  readonly #voters: readonly MemberId[];
  /** The signer of each digest that a proof names, until its content is known. */
  readonly #missing = new Map<string, MemberId>();
  readonly #known = new Map<string, { content: unknown; proposal: ProvedProposal }>();

  constructor(rules: Accountability, voters: readonly MemberId[]) {
    this.#rules = rules;
    this.#voters = voters;
  }

  get proposals(): readonly ProvedProposal[] {
    return [...this.#known.values()].map(({ proposal }) => proposal);
  }

  get missing(): readonly string[] {
    return [...this.#missing.keys()];
  }

  /** Accepts the contents that these verified statements name from now on. */
  want(statements: readonly Signed[]): void {
    if (!this.#rules.contents) return;
    for (const { body, signer } of statements) {
      const digest = this.#rules.subjectOf(body)?.digest;
      if (digest !== undefined && !this.#known.has(digest)) this.#missing.set(digest, signer);
    }
  }

  /** Whether one of the contents that a peer has announced is missing here. */
  lacksOneOf(names: readonly string[]): boolean {
    return names.length > 0 && this.missing.some((one) => names.includes(gossipDigestOf(one)));
  }

  /** Keeps `value` if it is a missing content, and returns whether it was. */
  offer(value: unknown): boolean {
    const { contents } = this.#rules;
    if (!contents || this.#missing.size === 0) return false;
    const { success, output: content } = v.safeParse(contents.schema, value, { abortEarly: true });
    if (!success || !isSmallContent(contents, content)) return false;
    const digest = contents.digestOf(content, this.#voters);
    const signer = this.#missing.get(digest);
    if (signer === undefined) return false;
    const batch = summarizeBatch(contents.batchOf(content));
    this.#known.set(digest, { content, proposal: { digest, signer, batch } });
    return this.#missing.delete(digest);
  }

  /** The known contents that `statements` name, and their names for an announcement. */
  namedBy(statements: readonly Signed[]): { contents: unknown[]; names: string[] } {
    const digests = new Set(statements.flatMap(({ body }) => this.#rules.subjectOf(body)?.digest));
    const known = [...digests].flatMap((digest) => this.#known.get(digest ?? '') ?? []);
    return {
      contents: known.map(({ content }) => content),
      names: known.map(({ proposal }) => gossipDigestOf(proposal.digest)),
    };
  }
}
