/**
 * The proofs in one epoch of an anonymous run. They have no keys and no signatures, so only their form is checked, and
 * the screens say so. They accuse pseudonyms.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { textSchema } from '#protocols/shared/contract/display/summary.ts';
import { evidenceSchema, type Accountability } from '#protocols/shared/kit/evidence/evidence.ts';
import { storedStatementSchema } from '#protocols/shared/kit/evidence/stored-statements.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import type { ClaimedEvidence } from '#runtime/chronicle/chronicle-format.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import { listOf } from '#runtime/budget/list-schema.ts';
import {
  convictionViewOf,
  forkViewOf,
  type EvidenceContext,
} from '#ui/cluster/model/events/evidence-views.ts';

const sentenceSchema = textSchema(2_000);

function schemasOf({ statement, kinds }: Accountability, { roster }: Genesis) {
  const signed = storedStatementSchema(statement);
  const evidence = v.pipe(
    evidenceSchema(signed),
    v.check(({ kind }) => kinds.some(({ id }) => id === kind)),
    v.check(({ accused }) => roster.some(({ id }) => id === accused)),
  );
  const side = v.object({ replica: replicaIdSchema, votes: listOf(signed, limits.votersMax) });
  const fork = v.object({
    what: sentenceSchema,
    sides: v.tuple([side, side]),
    verdict: v.object({
      verdict: v.picklist(['liars', 'cannot tell']),
      evidence: listOf(evidence, kinds.length * limits.votersMax),
      explanation: sentenceSchema,
    }),
  });
  return { evidence, fork };
}

export class AnonymousEvidence {
  readonly #context: EvidenceContext;
  readonly #schemas: ReturnType<typeof schemasOf> | null;

  constructor(genesis: Genesis, name: EvidenceContext['name']) {
    const rules = protocolNamed(genesis.protocol).accountability;
    this.#context = { genesis, name, self: null };
    this.#schemas = rules ? schemasOf(rules, genesis) : null;
  }

  /** Returns the event for `claim`, unless it is malformed. It is drawn once now, when a failure costs only itself. */
  verify(claim: ClaimedEvidence): readonly ClusterEvent[] {
    if (!this.#schemas) return [];
    try {
      if (claim.type === 'convicted') {
        const evidence = v.parse(this.#schemas.evidence, claim.evidence, { abortEarly: true });
        convictionViewOf(evidence, this.#context, {});
        return [{ type: 'convicted', evidence, holders: claim.holders }];
      }
      const fork = v.parse(this.#schemas.fork, claim.fork, { abortEarly: true });
      forkViewOf(fork, this.#context, {});
      return [{ type: 'forked', fork }];
    } catch {
      return [];
    }
  }
}
