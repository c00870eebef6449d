/** The evidence in one epoch of a saved run. It is verified against the genesis, as a watcher in the room would do. */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { EvidenceArchive } from '#runtime/room/accountability/evidence-archive.ts';
import { settingOf, type Genesis } from '#runtime/room/epoch/genesis.ts';
import { roomMessageSchema } from '#runtime/room/messages.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import type { ForensicsView } from '#ui/cluster/lies/forensics.ts';
import type { Proposals } from '#ui/cluster/model/story/proposals.ts';
import { convictionOf, forkOf, type Cast } from '#ui/cluster/model/story/verdicts.ts';

type Proved = Extract<SessionEvent, { type: 'convicted' | 'forked' }>;

export class Proofs {
  readonly #cast: Cast;
  readonly #proposals: Proposals;
  /** `null` in a protocol without signatures. */
  readonly #archive: EvidenceArchive | null;
  readonly #news: Proved[] = [];

  constructor(genesis: Genesis, name: Cast['name'], proposals: Proposals) {
    this.#proposals = proposals;
    this.#cast = { genesis, name, self: null };
    const rules = protocolNamed(genesis.protocol).accountability;
    this.#archive =
      rules &&
      new EvidenceArchive({
        genesis,
        cluster: settingOf(genesis).cluster,
        rules,
        broadcast: () => undefined,
        testify: () => Promise.resolve(null),
        convicted: (evidence) => this.#news.push({ type: 'convicted', evidence }),
        forked: (fork) => this.#news.push({ type: 'forked', fork }),
      });
  }

  /** Everything that is proved so far. */
  get shown(): Pick<ForensicsView, 'convictions' | 'fork'> {
    const { convictions = [], fork = null } = this.#archive ?? {};
    const reports = this.#proposals.about(convictions, fork);
    return {
      convictions: convictions.map((evidence) => convictionOf(evidence, this.#cast, reports)),
      fork: fork && forkOf(fork, this.#cast, reports),
    };
  }

  /** Resolves to the facts that `message` proves for the first time. */
  async offer(from: MemberId, message: unknown): Promise<readonly Proved[]> {
    const { success, output } = v.safeParse(roomMessageSchema, message, { abortEarly: true });
    if (!success) return [];
    try {
      if (output.type === 'evidence') this.#archive?.offer(from, output.evidence);
      if (output.type === 'fork') this.#archive?.offerFork(from, output);
    } catch {
      // Nobody has checked the keys in the genesis of a file.
      return [];
    }
    // Forensics on a fork wait for no replica here, so they have ended before the next task.
    if (this.#archive?.fork) await new Promise((resolve) => setTimeout(resolve));
    return this.#news.splice(0);
  }
}
