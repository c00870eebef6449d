/** What a person declares about the faults of their own replica. */
import * as v from 'valibot';
import { behaviourSchema } from '#protocols/shared/checking/behaviour.ts';

/** The maximum number of Byzantine behaviours that one replica may have at once. */
const behavioursMax = 8;

export const behavioursSchema = v.pipe(
  v.array(v.omit(behaviourSchema, ['source', 'words'])),
  v.maxLength(behavioursMax),
);

/** A person's declaration that their own replica no longer follows the protocol. It is no evidence. */
export interface FaultDeclaration {
  /** The replica's Byzantine behaviours; empty if it is honest. */
  readonly behaviours: v.InferOutput<typeof behavioursSchema>;
  /** Whether a lie has changed a message at any time in this epoch. */
  readonly hasLied: boolean;
  /** Whether the replica's disk was deleted. Its seat stays empty: with the old key, it could vote twice. */
  readonly lostDisk: boolean;
  /**
   * Whether a crash lost writes that a lying disk had acknowledged. The replica keeps its key, and may equivocate
   * (DK3).
   */
  readonly lostWrites: boolean;
}

export const emptyFaultDeclaration: FaultDeclaration = {
  behaviours: [],
  hasLied: false,
  lostDisk: false,
  lostWrites: false,
};
