/** The evidence in one epoch of a saved run. It is verified against the genesis, as a watcher in the room would do. */
import { hexToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isAcceptableKey } from '#protocols/shared/contract/keys.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import type { ClaimedEvidence } from '#runtime/cluster/record-format.ts';
import { EvidenceArchive } from '#runtime/room/accountability/evidence-archive.ts';
import { clusterIdOf, type Genesis } from '#runtime/room/epoch/genesis.ts';

export class PlaybackEvidence {
  readonly #genesis: Genesis;
  /** Verifies and stores the evidence; `null` in a protocol without signatures. */
  readonly #archive: EvidenceArchive | null;
  /** Whether no seat has a weak key, for which anybody could sign. The first piece of evidence has it checked. */
  #hasAcceptableKeys: boolean | undefined;
  readonly #forks: ClusterEvent[] = [];

  constructor(genesis: Genesis) {
    const rules = protocolNamed(genesis.protocol).accountability;
    this.#genesis = genesis;
    this.#archive =
      rules &&
      new EvidenceArchive({
        genesis,
        cluster: clusterIdOf(genesis),
        rules,
        broadcast: () => undefined,
        testify: () => Promise.resolve(null),
        convicted: () => undefined,
        forked: (fork) => this.#forks.push({ type: 'forked', fork }),
      });
  }

  /** Verifies `claim`, and resolves to all convictions so far, and to the fork if more is known of it. */
  async verify(claim: ClaimedEvidence): Promise<readonly ClusterEvent[]> {
    const archive = this.#archive;
    const { roster, founder } = this.#genesis;
    this.#hasAcceptableKeys ??= roster.every((seat) => isAcceptableKey(hexToBytes(seat.publicKey)));
    if (!archive || !this.#hasAcceptableKeys) return [];
    const offer = (from: MemberId, evidence: unknown) =>
      archive.offer(from, evidence, { isHeld: true });
    try {
      if (claim.type === 'forked') {
        const { sides, verdict } = claim.fork;
        archive.offerFork(founder, { sides, grounds: verdict.grounds });
      } else if (archive.offer(founder, claim.evidence) === null) {
        for (const holder of claim.holders) offer(holder, claim.evidence);
      }
    } catch {
      // Verification may throw, because the BLS keys in a file's genesis have not been validated.
      return [];
    }
    // Let the analysis of the fork finish. It waits for no replica here, so one turn of the event loop is enough.
    if (archive.fork) await new Promise((resolve) => setTimeout(resolve));
    const convictions = archive.convictions.map((evidence): ClusterEvent => {
      return { type: 'convicted', evidence, holders: archive.holdersOf(evidence) };
    });
    return [...convictions, ...this.#forks.splice(0)];
  }
}
