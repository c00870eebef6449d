/** The batches or blocks that a replica has received lately. A core soon forgets one that lost, but a proof may name it. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  isSmallContent,
  type ProposalContents,
} from '#protocols/shared/kit/evidence/proposal-contents.ts';
import type { ReplicaInput } from '#runtime/host/environment.ts';

/** Evidence arrives within seconds of its proposals. */
const recentMax = 512;

export class RecentContents {
  readonly #rules: ProposalContents;
  readonly #voters: readonly MemberId[];
  readonly #found: (content: unknown) => void;
  readonly #recent: unknown[] = [];
  #wanted = new Set<string>();

  /** @param found gets each content that was asked for, also if it arrives later */
  constructor(
    rules: ProposalContents,
    voters: readonly MemberId[],
    found: (content: unknown) => void,
  ) {
    this.#rules = rules;
    this.#voters = voters;
    this.#found = found;
  }

  add(arrival: ReplicaInput<unknown>): void {
    if (arrival.type !== 'envelope') return;
    for (const message of arrival.envelope.messages) {
      const content = this.#rules.contentIn(message as object);
      if (content === null || !isSmallContent(this.#rules, content)) continue;
      if (this.#recent.push(content) > recentMax) this.#recent.shift();
      this.#offer(content);
    }
  }

  /** Asks for the contents with these digests, in place of those that were asked for before. */
  want(digests: readonly string[]): void {
    this.#wanted = new Set(digests);
    for (const content of this.#recent) this.#offer(content);
  }

  #offer(content: unknown): void {
    if (this.#wanted.size > 0 && this.#wanted.delete(this.#rules.digestOf(content, this.#voters)))
      this.#found(content);
  }
}
