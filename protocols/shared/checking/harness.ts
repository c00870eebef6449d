/** What a protocol provides for tests: its checkers, its classic bugs, and the lies of its replicas. */
import type * as v from 'valibot';
import type { BehaviourKind, SeededLie } from './behaviour.ts';
import type { CauseRules } from './causes.ts';
import type { Checker, DiskLookup, Violation } from './checker.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Protocol, ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Replica } from '#protocols/shared/contract/replica.ts';
import type { TimingModel } from '#protocols/shared/contract/timing.ts';
import type { ReplyMatchRule } from './echo-rules.ts';
import type { Scenario } from './scenario.ts';
import type { Script, ScriptWorld } from './schedule.ts';
import { ServiceInvariants } from './service-invariants.ts';

/** A classic bug: the honest protocol with a rule or two replaced. */
export interface Bug<M, S, N> {
  /** The bug's name, in lowercase words with hyphens. */
  readonly name: string;
  /** What the code does wrong, in a sentence. */
  readonly title: string;
  /** Who made this mistake, or which rule of the paper it leaves out. */
  readonly seenIn: string;
  /**
   * What the bug breaks. A liveness bug shows only after all faults have ended. A bug that breaks only a `rule` fails
   * an invariant, but within the fault model it causes no fork, no wrong answer and no stall.
   */
  readonly breaks: 'safety' | 'liveness' | 'rule';
  /** If the bug breaks only a rule: what still protects the users. It follows a colon, and has no final full stop. */
  readonly whyHarmless?: string;
  /** The switches that must be on for the bug to show. */
  readonly switches?: readonly string[];
  create(context: ReplicaContext, snapshots: ScriptWorld['snapshots']): Replica<M, S, N>;
  /** Schedules that trigger the bug directly, if random runs rarely find it. */
  readonly scripts: readonly Script[];
}

export type RuleVariant<M, S, N> = Pick<Bug<M, S, N>, 'name' | 'title' | 'create'>;

/** The bug or variant of this name, if there is one. */
export const variantNamed = ({ bugs, variants }: AnyHarness, name: string | null) =>
  [...bugs, ...variants].find((variant) => variant.name === name);

/** A coverage goal: a rare state that short or fault-free runs never reach. A campaign counts the runs that reach it. */
export interface DeepState<S, N> {
  /** The state in a few words, for example `a lock opened`. */
  readonly title: string;
  /** Whether an honest replica has reached this goal, given a step's `note` and the `state` after that step. */
  isReachedBy(note: N, state: Readonly<S>): boolean;
  /** Whether this goal is reachable when the `enabled` switches are on. If omitted, it is always reachable. */
  isReachableWith?(enabled: readonly string[]): boolean;
  /** The smallest cluster that can reach this goal, if it is a large one. */
  readonly nodesMin?: number;
}

/** A harness whose messages, state and notes are opaque. */
export type AnyHarness = TestHarness<unknown, unknown, unknown>;

export interface TestHarness<M, S, N> {
  readonly protocol: Protocol<M, S, N>;
  /** Creates an honest replica that takes snapshots as often as the world asks. */
  create(context: ReplicaContext, snapshots: ScriptWorld['snapshots']): Replica<M, S, N>;
  /** The names of all the protocol's messages, for network faults that filter by name. */
  readonly messageNames: readonly string[];
  /** The names of the messages that request missing data. Only a timer may resend them, never a reply. */
  readonly fetchMessageNames: readonly string[];
  /** The names of the messages that propose a value and begin a phase of votes. */
  readonly proposalMessageNames: readonly string[];
  /** The fields that a reply must echo from its request: rounds, offsets and nonces. */
  readonly replyMatchRules: readonly ReplyMatchRule<NoInfer<M>>[];
  readonly causes: CauseRules<NoInfer<M>, NoInfer<S>, NoInfer<N>>;
  readonly deepStates: readonly DeepState<S, N>[];
  readonly bugs: readonly Bug<M, S, N>[];
  /** Changes to the rules that keep the protocol correct. A script selects one by name, like a bug. */
  readonly variants: readonly RuleVariant<M, S, N>[];
  readonly scenarios: readonly Scenario[];
  /** The menu of lies. */
  readonly behaviours: readonly BehaviourKind<M, S, N>[];
  /**
   * The ids of a dozen lies whose titles are in plain words. The menu has the first ones that the replica can tell in
   * its role in front, so their results must show on the stage. The others come first in their groups.
   */
  readonly featuredLies: readonly string[];
  /**
   * The lie that the menu offers first to a leader, and to any other replica. It waits for no fault. With a log, it
   * needs no command either. By default, both are the first of `featuredLies`.
   */
  readonly defaultLies?: { readonly leader: string; readonly other: string };
  /**
   * For lies that people write: the digest under which signed statements refer to `value`, or `null` if they never do.
   * Absent: statements refer only to batches and texts.
   */
  digestOf?(value: unknown, state: Readonly<S>): string | null;
  /** The lie that keeps certificates to itself (G24), if the protocol has one. It is on no menu. */
  readonly hoardingLie?: SeededLie<M, S, N>;
  /** Lies that do more damage together: every liar uses all lies of one list. */
  readonly lieCombos: readonly (readonly string[])[];
  /** How many of `n` replicas may lie; 0 for a protocol that tolerates only crashes. */
  liarsTolerated(n: number, enabled?: readonly string[]): number;
  /** How many of `n` machines may fail permanently while the others make progress. */
  faultsTolerated(n: number, enabled?: readonly string[]): number;
  /** The timing assumption of the protocol. */
  readonly timing: TimingModel;
  /**
   * How long a client may wait for an answer once all faults have ended, in longest election timeouts (I17).
   *
   * @param failed the number of machines that lie, or stay down or cut off
   */
  answerTimeoutsMax(failed: number): number;
  /** For randomized protocols: an instance takes more phases than this with a probability below 10^-9. */
  phasesMax?(n: number, enabled: readonly string[]): number;
  /** Whether a crash erases a replica's state when the switches `enabled` are on. It then counts as failed until it has recovered. */
  crashLosesState(enabled: readonly string[]): boolean;
  /**
   * Which replicas must follow one leader after all faults have ended. `quorum`: a replica that gave up on a leader
   * alone may stay without one until others do the same, and only learn their decisions. `none`: the
   * protocol has no leader.
   */
  readonly convergence: 'all' | 'quorum' | 'none';
  /** Creates a checker for one cluster, used from its first step. */
  createChecker(diskOf: DiskLookup): Checker<M, S, N>;
  /**
   * Searches for a livelock of the replicas from `create`: they never decide although every message arrives in time. No
   * finite run can show that, and random runs rarely meet it. Optional.
   */
  findLivelock?(create: Bug<M, S, N>['create']): Violation | null;
  /** The milestone that the note reports, or `null`. */
  milestoneOf(note: N): Milestone | null;
}

/**
 * A notable event of a run:
 * - `leader`: a replica became leader
 * - `snapshotTaken`, `snapshotInstalled`: a replica took its own snapshot, or installed another replica's
 * - `membership`: the change in the entry at `index` is committed; several replicas may report it
 * - `decision`: instance `index` is decided; several replicas may report this too
 */
export type Milestone =
  | { readonly type: 'leader' | 'snapshotTaken' | 'snapshotInstalled' }
  | { readonly type: 'membership' | 'decision'; readonly index: number };

/** The names of the messages that replicas send with the switches `enabled`. A fault for any other would do nothing. */
export function enabledMessageNames(
  { protocol, messageNames }: AnyHarness,
  enabled: readonly string[],
): string[] {
  const unused = protocol.switches.flatMap(({ name, messages = [] }) =>
    enabled.includes(name) ? [] : messages,
  );
  return messageNames.filter((name) => !unused.includes(name));
}

/** The harness of `protocol`. Defaults for what `overrides` leaves out: no liars, and equal state machines (K1). */
export function harnessOf<M, S, N>(
  protocol: Protocol<M, S, N>,
  overrides: Partial<TestHarness<M, S, N>>,
): TestHarness<M, S, N> {
  return {
    protocol,
    create: (context) => protocol.create(context),
    messageNames: messageTypesIn(protocol.message),
    fetchMessageNames: [],
    proposalMessageNames: [],
    replyMatchRules: [],
    causes: {},
    deepStates: [],
    bugs: [],
    variants: [],
    scenarios: [],
    behaviours: [],
    featuredLies: [],
    lieCombos: [],
    liarsTolerated: () => 0,
    faultsTolerated: (n, enabled) => n - protocol.quorum(n, enabled),
    timing: protocol.timing ?? 'partially synchronous',
    answerTimeoutsMax: (failed) => 5 + 3 * failed,
    crashLosesState: () => false,
    convergence: 'all',
    createChecker: equalStatesChecker,
    milestoneOf: () => null,
    ...overrides,
  };
}

function equalStatesChecker(): Checker<unknown, unknown, unknown> {
  const service = new ServiceInvariants('K1');
  return {
    check(state, effects) {
      const violations: Violation[] = [];
      service.check((state as { readonly self: ReplicaId }).self, effects, violations);
      return violations;
    },
    checkSent: () => [],
    markCrashed: () => undefined,
    markByzantine: () => undefined,
  };
}

/** The message types in a schema that discriminates by `type`. */
export function messageTypesIn(message: v.GenericSchema): string[] {
  const { options } = message as unknown as { readonly options: readonly VariantSchema[] };
  const types = options.flatMap((option) => {
    if ('options' in option) return messageTypesIn(option);
    const { type } = option.entries;
    return 'literal' in type ? [type.literal] : type.options;
  });
  return [...new Set(types)];
}
type VariantSchema =
  | (v.GenericSchema & { readonly options: readonly VariantSchema[] })
  | { readonly entries: { readonly type: TypeSchema } };
type TypeSchema = { readonly literal: string } | { readonly options: readonly string[] };
