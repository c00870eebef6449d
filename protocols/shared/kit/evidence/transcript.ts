/**
 * A transcript of an epoch as lines of JSON, which anyone can check later: the genesis, the signed statements, what
 * each replica considers decided and by which votes, and the evidence.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { evidenceSchema, type DecisionCertificate, type Evidence } from './evidence.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Signed } from '../signatures/signed.ts';

/** Every line except the first. The first line is the genesis, whose format the room defines. */
export type TranscriptLine =
  | { readonly type: 'statement'; readonly statement: Signed }
  /** A decision in the ledger of `replica`, with the votes that prove it. */
  | {
      readonly type: 'certificate';
      readonly replica: ReplicaId;
      readonly votes: DecisionCertificate;
    }
  | { readonly type: 'evidence'; readonly evidence: Evidence };

/** A line may hold two statements, each as large as a message, plus the text around them. */
export const lineCharactersMax = 3 * limits.messageBytesMax;

export function transcriptLineSchema(
  statement: v.GenericSchema<unknown, Signed>,
): v.GenericSchema<unknown, TranscriptLine> {
  return v.variant('type', [
    v.strictObject({ type: v.literal('statement'), statement }),
    v.strictObject({
      type: v.literal('certificate'),
      replica: replicaIdSchema,
      votes: v.pipe(v.array(statement), v.maxLength(limits.votersMax)),
    }),
    v.strictObject({ type: v.literal('evidence'), evidence: evidenceSchema(statement) }),
  ]);
}

export interface TranscriptContent {
  /** The first line, created by the room: the genesis with the facilitator's signature. */
  readonly genesis: object;
  readonly statements: Iterable<Signed>;
  readonly certificates: Iterable<{
    readonly replica: ReplicaId;
    readonly votes: DecisionCertificate;
  }>;
  readonly evidence: Iterable<Evidence>;
}

/** One JSON text per line, without the line break. */
export function* transcriptLines(content: TranscriptContent): Generator<string, void> {
  yield JSON.stringify({ type: 'genesis', ...content.genesis });
  const lineOf = (line: TranscriptLine): string => JSON.stringify(line);
  for (const statement of content.statements) yield lineOf({ type: 'statement', statement });
  for (const { replica, votes } of content.certificates) {
    yield lineOf({ type: 'certificate', replica, votes });
  }
  for (const evidence of content.evidence) yield lineOf({ type: 'evidence', evidence });
}
