/** What a protocol's page says in prose. All else on that page comes from the protocol, its harness and a simulated run. */

export interface Paper {
  readonly title: string;
  /** Surnames: `Castro and Liskov`. */
  readonly authors: string;
  readonly year: number;
  readonly url: string;
}

export interface UsageCitation {
  readonly title: string;
  readonly url: string;
}

/** A real system that runs the protocol, or a variant of it. */
export interface RealWorldUse {
  readonly system: string;
  /** The variant that the system runs, and how it differs from the protocol. */
  readonly usage: string;
  /** Sources for this claim, written by the makers of the system or of its variant. */
  readonly sources: readonly [UsageCitation, ...UsageCitation[]];
}

/** Chooses rows from the table of rules in a README, so that each rule is written down once. */
export interface RuleSelection {
  /** The folder of `protocols/` that has the README. */
  readonly folder: string;
  /** Matches the ids of the rules that hold for this protocol, such as `R17`. */
  readonly idPattern: RegExp;
  /** The ids of the rules to read first. */
  readonly keyRuleIds: readonly string[];
}

export interface Guide {
  /** How the protocol works, in one paragraph for somebody who has not read the paper. */
  readonly overview: string;
  readonly paper: Paper;
  /** Where the protocol was first published, if we follow a later paper. */
  readonly firstPaper?: Paper;
  /**
   * What a message in the diagram means, in a short sentence: by the id of its `CountedKind`, or else by its name.
   * Messages in `Terms.letters` need no entry.
   */
  readonly messages?: Readonly<Record<string, string>>;
  /** Set if commands can bypass the leader. The diagram then shows a command arriving at another replica. */
  readonly skipsLeader?: true;
  /** Overrides the “Quorum” entry on the protocol's page, if `Protocol.quorum` alone would mislead. */
  readonly quorum?: { readonly value: string; readonly remark: string };
  readonly rules?: RuleSelection;
  readonly realWorldUses: readonly RealWorldUse[];
  /** A remark that is shown with `realWorldUses`. If no system uses the protocol, the remark says so. */
  readonly usesRemark?: string;
}
