/**
 * Lies as data: what a replica does instead of following the protocol, to whom, and when. A liar can sign only with its
 * own key; everyone refuses what it sends in another replica's name.
 */
import * as v from 'valibot';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { DurableState, Effect, Event, Replica } from '#protocols/shared/contract/replica.ts';
import { valueField } from '#protocols/shared/contract/service/commands.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';

const countSchema = v.pipe(
  v.number(),
  v.safeInteger(),
  v.minValue(0),
  v.maxValue(limits.integerMax),
);

const rosterIndicesSchema = v.pipe(
  v.array(v.pipe(countSchema, v.maxValue(limits.votersMax))),
  v.maxLength(limits.votersMax),
);

/** The id of a lie that a person has written. No protocol has it on its menu. */
export const ownLieId = 'X1';
/** The maximum length of a written lie: saved runs carry it, and a phone must compile it between two messages. */
export const lieCharactersMax = 20_000;

/** The maximum length of each of a lie's two words. */
export const lieWordCharactersMax = 40;

export const lieWordSchema = v.pipe(
  valueField.schema,
  v.minLength(1),
  v.maxLength(lieWordCharactersMax),
);

/** Two different values for `lunch`. The replicas in `to` are told the second, and all others the first. */
export const lieWordsSchema = v.pipe(
  v.strictTuple([lieWordSchema, lieWordSchema]),
  v.check(([first, second]) => first !== second, 'The two words must differ.'),
);
export type LieWords = v.InferOutput<typeof lieWordsSchema>;

/** The words of a lie whose liar has chosen none. */
export const defaultLieWords: LieWords = ['pizza', 'sushi'];

export const behaviourSchema = v.strictObject({
  /** The id of the lie, from a `lie-ids.ts`. */
  what: v.pipe(v.string(), v.regex(/^[A-Z]{1,2}\d{1,2}$/)),
  /** The victims' indices in the roster, from 0; `null`: everybody. */
  to: v.nullable(rosterIndicesSchema),
  /** The roster indices of the accomplices. If the liar equivocates, they get both versions. */
  with: rosterIndicesSchema,
  /** The range of terms or views in which the replica lies, both ends included; `null`: always. */
  when: v.nullable(v.strictObject({ from: countSchema, until: countSchema })),
  /** The TypeScript source of a written lie ({@link ownLieId}). It leaves the liar's tab only in a saved run. */
  source: v.exactOptional(v.pipe(v.string(), v.maxLength(lieCharactersMax))),
  /** For a lie that `tellsWords`. They reach the room only as the liar's own writes, which a removal hides (T6). */
  words: v.exactOptional(lieWordsSchema),
});
export type Behaviour = v.InferOutput<typeof behaviourSchema>;

/**
 * The lies that a tab announces to the room, without their source code and their words. A written lie is announced only
 * once it has changed a message, because its code may be honest.
 */
export function declaredLies(
  behaviours: readonly Behaviour[],
  own: { readonly hasLied: boolean },
): Behaviour[] {
  return behaviours
    .filter(({ what }) => what !== ownLieId || own.hasLied)
    .map(({ source: _source, words: _words, ...behaviour }) => behaviour);
}

/** The size of the cluster, its fault threshold, and its number of Byzantine replicas. */
export interface ClusterCounts {
  readonly n: number;
  /** How many liars the protocol tolerates; 0 for one that tolerates only crashes. */
  readonly f: number;
  /** The number of liars including this one. */
  readonly liarCount: number;
}

/** Everything that a lie can use. */
export interface LiarContext<M, S, N> {
  readonly self: ReplicaId;
  /** The voting replicas, in roster order. */
  readonly voters: readonly ReplicaId[];
  readonly timing: Timing;
  readonly state: Readonly<S>;
  /** Creates a second honest replica with the same identity, not yet started. */
  readonly createTwin: () => Replica<M, S, N>;
  /** Returns the content of the liar's disk. */
  readonly readDisk: () => DurableState;
}

/** Declared as methods, so that lies about specific messages can be assigned to lists of general lies. */
interface LieMethods<M, N, S = unknown> {
  begin(
    behaviour: Behaviour,
    liar: LiarContext<M, S, N>,
    draw: (question: string) => number,
  ): Lie<M, N>;
  step(event: Event<M>): readonly Effect<M, N>[];
  lie(event: Event<M>, step: LieMethods<M, N>['step']): readonly Effect<M, N>[];
}

/**
 * Runs between the host and an honest replica: sees each event, decides when and with what the replica may `step`, and
 * returns the effects for the host.
 */
export type Lie<M, N> = LieMethods<M, N>['lie'];

/**
 * Begins a lie that makes random choices. `draw` gives a 32-bit number that depends only on the run's seed and on
 * `question`, so a script replays the lie.
 */
export type SeededLie<M, S, N> = LieMethods<M, N, S>['begin'];

/** The part of a protocol that a lie attacks. The menu of lies has one group for each. */
export type LieTarget =
  /** Who leads: elections, view changes and timeouts. */
  | 'elections'
  /** What is proposed, and in which order. */
  | 'proposals'
  /** Votes, acknowledgements, locks and coins. */
  | 'votes'
  | 'clients'
  /** Snapshots, checkpoints and state transfer. */
  | 'catching up'
  /** Who sent a message, and what that sender may do. */
  | 'identity'
  /** Any message: it is withheld, late, repeated or damaged. */
  | 'network';

/** What must happen before a replica can tell a lie. Without a log, an input takes the place of a command. */
export type LieTrigger =
  /** The lie changes no message, so no event shows that it has taken effect. */
  | 'nothing'
  /** The liar sends or gets any message. */
  | 'message'
  | 'command'
  /** The command of another person reaches the liar. Under a steady leader, only the leader gets those. */
  | 'command of another'
  /** A person without a seat sends a command to the liar. */
  | 'command of a watcher'
  /** Two commands reach the liar together. */
  | 'two commands'
  /** A command comes while the liar leads, or while another replica leads. */
  | 'leading'
  | 'following'
  /** The leader changes; `taking over`: to the liar. */
  | 'election'
  | 'taking over'
  /** A view or a round fails. */
  | 'timeout'
  | 'checkpoint'
  /** A replica that is behind asks the liar for what it lacks. */
  | 'catching up';

/** How a replica tells two words. A leader always tells them `at once`. */
export type WordTelling =
  | 'at once'
  /** It claims to lead, and the others believe it. */
  | 'posing as leader'
  /** It cannot propose. It writes the first word and votes for it. The victims also get a vote for the second. */
  | 'voting twice'
  /** The leaders rotate, and its turn comes without any press. If it is skipped, it proposes out of turn. */
  | 'in its turn'
  /** It forces an election, and cheats to win it. That needs no press. */
  | 'after an election';

/** One lie on the menu: its description, and the function that starts it. */
export interface BehaviourKind<M, S, N> {
  readonly id: string;
  readonly attacks: LieTarget;
  /**
   * The lie's title, as an imperative, so that a screen can also say "You …". A condition may come first, if it begins
   * with *When*, *As*, *In* or *With*: `When you lead, invent a command`.
   */
  readonly title: string;
  readonly waitsFor: LieTrigger;
  /** Set if the lie takes two `words`: how a replica that does not lead tells them. */
  readonly tellsWords?: WordTelling;
  /** Set if the lie changes the liar's own votes. Such a lie has no effect until the replica votes. */
  readonly needsOwnVote?: true;
  /** The expected effect in this room, in one sentence. */
  forecast(room: ClusterCounts): string;
  /** The kinds of evidence that may convict the liar; empty if the lie is harmless or cannot be proved. */
  readonly convictedBy: readonly string[];
  /** Set if the liar alters incoming messages, and then follows the protocol honestly. */
  readonly altersInput?: true;
  /** Set if the lie has no effect without signatures. Unsigned protocols omit it from the menu, but scripts may use it. */
  readonly needsSignatures?: true;
  /** Set if some replica must still get the honest messages. By default the menu then targets half of the others. */
  readonly targetsHalf?: true;
  begin(behaviour: Behaviour, liar: LiarContext<M, S, N>): Lie<M, N>;
}
