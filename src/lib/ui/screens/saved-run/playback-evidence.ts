/** The evidence in one epoch of a saved run. It is verified against the genesis, as a watcher in the room would do. */
import { hexToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isAcceptableKey } from '#protocols/shared/contract/keys.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { EvidenceArchive } from '#runtime/room/accountability/evidence-archive.ts';
import { epochSettingOf, type Genesis } from '#runtime/room/epoch/genesis.ts';
import { roomMessageSchema } from '#runtime/room/messages.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import type { ForensicsView } from '#ui/cluster/lies/forensics.ts';
import type { ProposalIndex } from '#ui/cluster/model/events/proposal-index.ts';
import {
  convictionViewOf,
  forkViewOf,
  type EvidenceContext,
} from '#ui/cluster/model/events/evidence-views.ts';

type EvidenceEvent = Extract<SessionEvent, { type: 'convicted' | 'forked' }>;

export class PlaybackEvidence {
  readonly #context: EvidenceContext;
  readonly #proposals: ProposalIndex;
  /** Verifies and stores the evidence; `null` in a protocol without signatures. */
  readonly #archive: EvidenceArchive | null;
  readonly #events: EvidenceEvent[] = [];
  /** Whether no seat has a weak key, for which anybody could sign. The first piece of evidence has it checked. */
  #hasAcceptableKeys: boolean | undefined;

  constructor(genesis: Genesis, name: EvidenceContext['name'], proposals: ProposalIndex) {
    this.#proposals = proposals;
    this.#context = { genesis, name, self: null };
    const rules = protocolNamed(genesis.protocol).accountability;
    this.#archive =
      rules &&
      new EvidenceArchive({
        genesis,
        cluster: epochSettingOf(genesis).cluster,
        rules,
        broadcast: () => undefined,
        testify: () => Promise.resolve(null),
        convicted: (evidence) => this.#events.push({ type: 'convicted', evidence }),
        forked: (fork) => this.#events.push({ type: 'forked', fork }),
      });
  }

  /** The convictions and the fork that have been proven so far, ready for display. */
  get shown(): Pick<ForensicsView, 'convictions' | 'fork'> {
    const { convictions = [], fork = null } = this.#archive ?? {};
    const reports = this.#proposals.about(convictions, fork);
    return {
      convictions: convictions.map((evidence) =>
        convictionViewOf(evidence, this.#context, reports, this.#archive?.holdersOf(evidence)),
      ),
      fork: fork && forkViewOf(fork, this.#context, reports),
    };
  }

  /** Verifies a recorded evidence message, and resolves to any new convictions or fork that it proves. */
  async offer(from: MemberId, message: unknown): Promise<readonly EvidenceEvent[]> {
    const { success, output } = v.safeParse(roomMessageSchema, message, { abortEarly: true });
    if (!success) return [];
    const { roster } = this.#context.genesis;
    this.#hasAcceptableKeys ??= roster.every((seat) => isAcceptableKey(hexToBytes(seat.publicKey)));
    if (!this.#hasAcceptableKeys) return [];
    try {
      if (output.type === 'evidence') this.#archive?.offer(from, output.evidence, output);
      if (output.type === 'fork') this.#archive?.offerFork(from, output);
    } catch {
      // Verification may throw, because the BLS keys in a file's genesis have not been validated.
      return [];
    }
    // Let the analysis of the fork finish. It waits for no replica here, so one turn of the event loop is enough.
    if (this.#archive?.fork) await new Promise((resolve) => setTimeout(resolve));
    return this.#events.splice(0);
  }
}
