/**
 * The configuration of the running cluster, as far as this tab knows: the epoch's roster, until a newer log changes it.
 */
import type { ReplicaId } from '#protocols/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/contract/summary.ts';

export class Membership {
  #configuration: ReplicaSummary['configuration'];
  /** Term and last index of the replica that reported it. A replica further ahead knows a later configuration. */
  #known = { term: 0, lastIndex: 0 };

  constructor(roster: readonly ReplicaId[]) {
    this.#configuration = { voters: roster, votersOld: [], learners: [] };
  }

  /** Handles the report of one replica. */
  learn({ term, lastIndex, configuration }: ReplicaSummary): void {
    const { term: knownTerm, lastIndex: knownIndex } = this.#known;
    if (term < knownTerm || (term === knownTerm && lastIndex < knownIndex)) return;
    this.#known = { term, lastIndex };
    this.#configuration = configuration;
  }

  /** The voters; during joint consensus, the new voters. */
  get voters(): readonly ReplicaId[] {
    return this.#configuration.voters;
  }

  /** The old voters during joint consensus: their majority is needed too. */
  get votersOld(): readonly ReplicaId[] {
    return this.#configuration.votersOld;
  }

  get learners(): readonly ReplicaId[] {
    return this.#configuration.learners;
  }

  /** `leaving`: it is in neither list, but counts until a change is done. */
  standingOf(id: ReplicaId): 'voter' | 'learner' | 'leaving' {
    if (this.learners.includes(id)) return 'learner';
    return this.voters.includes(id) ? 'voter' : 'leaving';
  }

  /** All members of the cluster, voters first. */
  get members(): readonly ReplicaId[] {
    const { voters, votersOld, learners } = this.#configuration;
    return [...new Set([...voters, ...votersOld, ...learners])];
  }
}
