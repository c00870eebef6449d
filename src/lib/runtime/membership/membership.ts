/**
 * The configuration of the running cluster, as far as this tab knows: the epoch's roster, until a newer log changes it.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  configurationSchema,
  type ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';

/** A configuration, and the term and index of the last entry of a log in which it is in force. */
export interface ConfigurationAtLogEnd {
  readonly configuration: ReplicaSummary['configuration'];
  readonly term: number;
  readonly index: number;
}

export const configurationAtLogEndSchema: v.GenericSchema<unknown, ConfigurationAtLogEnd> =
  v.strictObject({
    configuration: configurationSchema,
    term: integerSchema,
    index: integerSchema,
  });

/** Positive if the log of `one` is more up to date than that of `other` (Raft §5.4.1). */
export const compareLogFreshness = (
  one: ConfigurationAtLogEnd,
  other: ConfigurationAtLogEnd,
): number => one.term - other.term || one.index - other.index;

/** A string key for comparing configurations: equal configurations have equal keys. */
export const configurationKeyOf = ({
  configuration: { voters, votersOld, learners },
}: ConfigurationAtLogEnd): string => [voters, votersOld, learners].join('|');

export class Membership {
  readonly #roster: readonly ReplicaId[];
  #latest: ConfigurationAtLogEnd;
  /** A cache for {@link members}, which the guard reads for every message. */
  #members: readonly ReplicaId[] | null = null;

  constructor(roster: readonly ReplicaId[]) {
    this.#roster = roster;
    const configuration = { voters: roster, votersOld: [], learners: [] };
    this.#latest = { configuration, term: 0, index: 0 };
  }

  /**
   * Adopts the configuration of a replica that this tab runs or simulates. Never pass a summary from another tab's
   * trace, which is untrusted (T4).
   */
  learn({ term, lastIndex: index, log, configuration }: ReplicaSummary): void {
    // Right after a snapshot, the summary's log is empty, so fall back to the current term.
    const lastTerm = log.at(-1)?.term ?? (index === 0 ? 0 : term);
    this.adopt({ configuration, term: lastTerm, index });
  }

  /** Takes a confirmed configuration, unless the known one comes from a newer log. */
  adopt(latest: ConfigurationAtLogEnd): void {
    if (compareLogFreshness(latest, this.#latest) < 0) return;
    this.#latest = latest;
    this.#members = null;
  }

  get latest(): ConfigurationAtLogEnd {
    return this.#latest;
  }

  /** The voters; during joint consensus, the new voters. */
  get voters(): readonly ReplicaId[] {
    return this.#latest.configuration.voters;
  }

  /** Whether the cluster is large. Its replicas then publish their traces less often, and send deltas. */
  get isLarge(): boolean {
    return this.voters.length > limits.smallRoomMax;
  }

  /** The old voters during joint consensus: their majority is needed too. */
  get votersOld(): readonly ReplicaId[] {
    return this.#latest.configuration.votersOld;
  }

  get learners(): readonly ReplicaId[] {
    return this.#latest.configuration.learners;
  }

  /** A member's role. `leaving`: it is neither voter nor learner, but counts until the membership change is done. */
  standingOf(id: ReplicaId): 'voter' | 'learner' | 'leaving' {
    if (this.learners.includes(id)) return 'learner';
    return this.voters.includes(id) ? 'voter' : 'leaving';
  }

  /** All members of the cluster, voters first. */
  get members(): readonly ReplicaId[] {
    return (this.#members ??= [...new Set([...this.voters, ...this.votersOld, ...this.learners])]);
  }

  /** All members, as screens order them: first those of the roster, in its order, then newcomers. */
  get inRosterOrder(): readonly ReplicaId[] {
    const { members } = this;
    return [...new Set([...this.#roster, ...members])].filter((id) => members.includes(id));
  }
}
