/**
 * Schedules: external events of a simulated cluster as data. They are drawn from a seed, written by hand, or left over
 * after a failing run was shortened. Times are ticks of the simulated world. Machines are numbered from 0 in the order
 * of the roster, clients from 0; in network addresses, clients come after the machines.
 */
import * as v from 'valibot';
import {
  commandSchema,
  readModes,
  replicaIdSchema,
} from '#protocols/shared/contract/service/client.ts';
import { behaviourSchema } from './behaviour.ts';
import { deskActSchemaOf } from './desk-act.ts';
import { clockSchema } from '#protocols/shared/contract/device-clock.ts';
import { diskFaultSchema } from '#protocols/shared/contract/disk-fault.ts';
import { bitSchema } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { initialRightsSchema } from '#protocols/shared/contract/service/rights.ts';
import { storeSnapshotSchema } from '#protocols/shared/contract/service/state-machine.ts';
import { paceSchema } from '#protocols/shared/contract/timing.ts';

const countSchema = v.pipe(
  v.number(),
  v.safeInteger(),
  v.minValue(0),
  v.maxValue(limits.integerMax),
);
const signedIntegerSchema = v.pipe(v.number(), v.safeInteger());
const machineIndexSchema = v.pipe(countSchema, v.maxValue(2 * limits.votersMax));
const machinesSchema = v.pipe(v.array(machineIndexSchema), v.maxLength(2 * limits.votersMax));
const at = countSchema;
const perMilleSchema = v.pipe(countSchema, v.maxValue(1_000));

/** Faults of one direction of a link. Delay and jitter are in ticks; the others are rates per 1,000 packets. */
const pathFaultSchemas = {
  delay: countSchema,
  jitter: countSchema,
  loss: perMilleSchema,
  duplicate: perMilleSchema,
  reorder: perMilleSchema,
};
export type PathFaults = Readonly<Record<keyof typeof pathFaultSchemas, number>>;

/**
 * - `request`: client `client` sends `command`
 * - `flood`: it writes `texts` values at once, each as long as allowed
 * - `writer`: from now on the client keeps writing, with a pause of `pauseTicks` after each answer; `null` stops it, and
 *   so does `heal`. In a protocol without a log, machines get random inputs instead. A world has one such client
 * - `query`: the client reads `key` outside the log, in mode `index` by default
 * - `vanish`: the client is gone permanently, and a new one takes its place (F21)
 * - `transfer`, `membership`: the person at a machine transfers leadership, or changes who votes (F19)
 * - `propose`, `toss`: the person at a machine gives its input for its open instance, or flips the coin that it waits for
 * - `flips`: the next flips of the machine give these values; later ones come from the seed again
 * - `crash`: the memory is lost; a write in progress is lost, torn, or just completed (F11, F15)
 * - `restart`: the machine starts with what is on its disk (F11)
 * - `lose`: the disk is lost or corrupt. The replica forgot its promises, so it must stay away (F16, F17)
 * - `pause`, `wake`: the machine is suspended and resumed (F12)
 * - `slow`: everything on the machine takes `ticks` longer; 0 ends it (F13)
 * - `jump`: the machine's clock jumps forward (F14)
 * - `drift`: its clock runs faster by this many millionths, or slower if negative (F14)
 * - `clock`: the person at a machine sets its clock, for its replica and its client (CK1). It comes on top of a `drift`,
 *   and lasts through crashes and freezes
 * - `disk`: the person at a machine makes its disk slow or lying, or repairs it with `null` (DK1). It lasts through crashes
 * - `turn`: the machine starts a lie in addition to its current ones; `null`: it stops lying
 * - `cut`: nothing passes from any of `from` to any of `to`, nor back if `bothWays` (F7, F8)
 * - `mend`: undoes `cut`
 * - `clog`: messages from one machine to the other wait for `ticks` (F5, F10)
 * - `filter`: drops messages of one name between two machines; `null` stands for all (F9)
 * - `unfilter`: removes all filters and blocks
 * - `block`: for `ticks`, messages of these names are lost when they arrive from any of `from` at any of `to`; `null`
 *   stands for all names
 * - `echo`: the packets sent from one endpoint to the other in the ticks `since` to `until` arrive now, also if they were
 *   lost, and also across a cut. The network remembers at least the last 400 packets of a path
 * - `calm`: from now on the network loses, duplicates and delays nothing unusual
 * - `link`: replaces the cuts between `machine` and `peers`, and the faults of what `machine` sends there. As in a room,
 *   this also hits the clients of both: client i belongs to machine i
 * - `freeze`, `unfreeze`: in between, all clocks stand still and packets between machines wait; disks still write.
 *   `unfreeze` also ends every `drift`
 * - `deliver`, `drop`, `repeat`: one packet on its way arrives now, is lost, or gets a copy. It is the `nth` from one
 *   machine to the other, counted from 0 in the order of sending
 * - `pick`: one message on its way arrives now, or is lost: the oldest from one machine to the other that has all the
 *   fields of `where`. Of nested fields with one name, the outermost counts. The rest of its packet stays on its way
 * - `hold`, `release`: in between, that packet does not arrive by itself
 * - `deliverAll`: during a freeze, packets that are not held arrive until the next step, and so do the answers
 * - `dropAll`: all packets between machines that are not held are lost
 * - `desk`: the person at a machine acts at its message desk. While a desk holds a message, all clocks stand still and
 *   other packets travel, for at most ten minutes; with `keepsClocks`, that desk stops no clock
 * - `ring`: a running timer of the machine expires now
 * - `retry`: the client repeats its unanswered requests now
 * - `heal`: all faults end permanently in the `core`, which must come to rest (I17, F26). With `writeEvery`, the clients
 *   take turns to write every so many ticks until the core has caught up; it needs to rest only then. With `isTangled`,
 *   machines outside may have any links to the core, and even lead it: then only the clients' answers count. With
 *   `silencesLiars`, all liars fall silent once the core has come to rest, and it must answer and come to rest again
 */
export const stepSchema = v.variant('type', [
  v.strictObject({ type: v.literal('request'), at, client: countSchema, command: commandSchema }),
  v.strictObject({
    type: v.literal('flood'),
    at,
    client: countSchema,
    texts: v.pipe(countSchema, v.maxValue(limits.requestsPerMessageMax)),
  }),
  v.strictObject({
    type: v.literal('writer'),
    at,
    client: countSchema,
    pauseTicks: v.nullable(countSchema),
    /** Set if each word gets a number, so that no command comes twice. */
    isNumbered: v.exactOptional(v.literal(true)),
  }),
  v.strictObject({
    type: v.literal('query'),
    at,
    client: countSchema,
    key: v.string(),
    read: v.optional(v.picklist(readModes)),
  }),
  v.strictObject({ type: v.literal('vanish'), at, client: countSchema }),
  v.strictObject({ type: v.literal('propose'), at, machine: machineIndexSchema, value: bitSchema }),
  v.strictObject({ type: v.literal('toss'), at, machine: machineIndexSchema }),
  v.strictObject({
    type: v.literal('flips'),
    at,
    machine: machineIndexSchema,
    values: v.array(countSchema),
  }),
  v.strictObject({
    type: v.literal('transfer'),
    at,
    machine: machineIndexSchema,
    to: machineIndexSchema,
  }),
  v.strictObject({
    type: v.literal('membership'),
    at,
    machine: machineIndexSchema,
    voters: machinesSchema,
    learners: machinesSchema,
  }),
  v.strictObject({
    type: v.literal('crash'),
    at,
    machine: machineIndexSchema,
    write: v.picklist(['lost', 'torn', 'kept']),
  }),
  v.strictObject({ type: v.literal('restart'), at, machine: machineIndexSchema }),
  v.strictObject({ type: v.literal('lose'), at, machine: machineIndexSchema }),
  v.strictObject({ type: v.literal('pause'), at, machine: machineIndexSchema }),
  v.strictObject({ type: v.literal('wake'), at, machine: machineIndexSchema }),
  v.strictObject({ type: v.literal('slow'), at, machine: machineIndexSchema, ticks: countSchema }),
  v.strictObject({ type: v.literal('jump'), at, machine: machineIndexSchema, ticks: countSchema }),
  v.strictObject({
    type: v.literal('drift'),
    at,
    machine: machineIndexSchema,
    millionths: signedIntegerSchema,
  }),
  v.strictObject({ type: v.literal('clock'), at, machine: machineIndexSchema, clock: clockSchema }),
  v.strictObject({
    type: v.literal('disk'),
    at,
    machine: machineIndexSchema,
    disk: diskFaultSchema,
  }),
  v.strictObject({
    type: v.literal('turn'),
    at,
    machine: machineIndexSchema,
    behaviour: v.nullable(behaviourSchema),
  }),
  v.strictObject({
    type: v.literal('cut'),
    at,
    from: machinesSchema,
    to: machinesSchema,
    bothWays: v.boolean(),
  }),
  v.strictObject({ type: v.literal('mend'), at, from: machinesSchema, to: machinesSchema }),
  v.strictObject({
    type: v.literal('clog'),
    at,
    from: machineIndexSchema,
    to: machineIndexSchema,
    ticks: countSchema,
  }),
  v.strictObject({
    type: v.literal('filter'),
    at,
    from: v.nullable(machineIndexSchema),
    to: v.nullable(machineIndexSchema),
    message: v.string(),
  }),
  v.strictObject({ type: v.literal('unfilter'), at }),
  v.strictObject({
    type: v.literal('block'),
    at,
    from: machinesSchema,
    to: machinesSchema,
    messages: v.nullable(v.array(v.string())),
    ticks: countSchema,
  }),
  v.strictObject({
    type: v.literal('echo'),
    at,
    from: machineIndexSchema,
    to: machineIndexSchema,
    since: at,
    until: at,
  }),
  v.strictObject({ type: v.literal('calm'), at }),
  v.strictObject({
    type: v.literal('link'),
    at,
    machine: machineIndexSchema,
    peers: machinesSchema,
    cut: v.nullable(v.picklist(['both', 'out', 'in'])),
    faults: v.nullable(v.strictObject(pathFaultSchemas)),
  }),
  v.strictObject({ type: v.picklist(['freeze', 'unfreeze', 'deliverAll', 'dropAll']), at }),
  v.strictObject({
    type: v.picklist(['deliver', 'drop', 'repeat', 'hold', 'release']),
    at,
    from: machineIndexSchema,
    to: machineIndexSchema,
    nth: countSchema,
  }),
  v.strictObject({
    type: v.literal('pick'),
    at,
    from: machineIndexSchema,
    to: machineIndexSchema,
    where: v.record(v.string(), v.unknown()),
    fate: v.picklist(['deliver', 'drop']),
  }),
  v.strictObject({
    type: v.literal('desk'),
    at,
    machine: machineIndexSchema,
    act: deskActSchemaOf(machineIndexSchema),
    keepsClocks: v.exactOptional(v.literal(true)),
  }),
  v.strictObject({ type: v.literal('ring'), at, machine: machineIndexSchema, timer: v.string() }),
  v.strictObject({ type: v.literal('retry'), at, client: countSchema }),
  v.strictObject({
    type: v.literal('heal'),
    at,
    core: machinesSchema,
    writeEvery: v.optional(v.pipe(countSchema, v.minValue(1))),
    isTangled: v.optional(v.boolean()),
    silencesLiars: v.optional(v.boolean()),
  }),
]);
export type ScriptStep = v.InferOutput<typeof stepSchema>;

/** A step without its time. */
export type ScriptAction = ScriptStep extends infer S
  ? S extends ScriptStep
    ? Omit<S, 'at'>
    : never
  : never;

/** `actions` as steps at tick `at`. */
export const stepsAt = (at: number, ...actions: readonly ScriptAction[]): ScriptStep[] =>
  actions.map((action) => ({ ...action, at }));

/** The format version of a world's `past`. Links and files hold it, so a past of this version must always open. */
export const pastVersion = 4;

/** What one replica of a real room had done before the simulation begins. */
const pastIncarnationSchema = v.strictObject({
  id: replicaIdSchema,
  /** How many times the replica had started. */
  incarnation: countSchema,
  /** The replica's inputs since its last start: the events of its core as JSON, and each change of its lies. */
  inputs: v.array(
    v.union([
      v.strictObject({ event: v.looseObject({ type: v.string() }) }),
      v.strictObject({ lies: v.array(behaviourSchema) }),
    ]),
  ),
  /** Set if the run has no recording of the replica at this moment. Nobody knows its promises, so it never starts. */
  isUnrecorded: v.exactOptional(v.literal(true)),
  /** The replica's messages that were still in flight. */
  sent: v.array(v.strictObject({ to: replicaIdSchema, message: v.unknown() })),
});
export type PastIncarnation = v.InferOutput<typeof pastIncarnationSchema>;

/** The simulated world of a schedule. Everything random is drawn from the seed. */
export const worldSchema = v.strictObject({
  seed: countSchema,
  nodes: v.pipe(countSchema, v.minValue(1), v.maxValue(limits.votersMax)),
  /** How many of the `nodes`, counted from the end, start outside the configuration. They may be added later. */
  newcomers: v.optional(countSchema, 0),
  clients: v.pipe(countSchema, v.minValue(1), v.maxValue(limits.votersMax)),
  network: v.strictObject({
    /** Every packet takes `delayMin` plus an exponentially distributed time with mean `delayMean` (F1). */
    delayMin: countSchema,
    delayMean: countSchema,
    /** Of 1,000 packets, how many are lost (F2), and how many are duplicated (F3). */
    lossPerMille: perMilleSchema,
    repeatPerMille: perMilleSchema,
    /** Packets in flight from one machine to another; any more are lost (F6). 0: no limit. */
    pathCapacity: countSchema,
  }),
  disk: v.strictObject({
    /** A durable write takes `delayMin` plus an exponentially distributed time with mean `delayMean`. */
    delayMin: countSchema,
    delayMean: countSchema,
    /**
     * All disks report "written" this many ticks too early, which breaks the assumptions of every protocol. 0: never.
     * The step `disk` makes only one disk lie, until it is repaired.
     */
    lieTicks: countSchema,
  }),
  snapshots: v.strictObject({
    /** A replica takes a snapshot after this many entries. 0: as the protocol decides, which is rare in short runs. */
    every: countSchema,
    /** This many entries before the snapshot stay in the log. */
    kept: countSchema,
  }),
  /** Written values are padded to varying lengths below this limit; most stay short. 0: no padding. */
  charactersMax: v.optional(v.pipe(countSchema, v.maxValue(limits.valueCharactersMax)), 0),
  /** Of 1,000 messages of a client, how many also go to a second replica (F21). */
  clientRepeatPerMille: perMilleSchema,
  /** The protocol's switches that are on, by name. */
  switches: v.optional(v.array(v.string()), []),
  /** The timeouts, and the extra delay between machines; `fast` by default. */
  pace: v.exactOptional(paceSchema),
  /**
   * Whether a random timeout depends only on its machine and roughly on the time at which it is set. Otherwise it
   * depends on how many timers were set before, so removing one step of a script changes who wins all later elections.
   */
  hasSteadyTimers: v.exactOptional(v.boolean()),
  /**
   * Whether the run also ends at the cause of a harm (K30 to K33), as random runs do. A schedule that people watch goes
   * on until the harm itself.
   */
  checksCauses: v.exactOptional(v.boolean()),
  /** What screens call the machines; `S1`, `S2` … by default. */
  names: v.exactOptional(v.array(v.pipe(v.string(), v.maxLength(256)))),
  /** The world continues a real room: the initial state of its epoch, and one incarnation for each machine. */
  past: v.exactOptional(
    v.strictObject({
      /** See {@link pastVersion}. */
      version: countSchema,
      rights: initialRightsSchema,
      base: v.nullable(storeSnapshotSchema),
      /** The incarnation of each machine. Links and files store this field, so it keeps its name. */
      lives: v.array(pastIncarnationSchema),
    }),
  ),
});
export type ScriptWorld = v.InferOutput<typeof worldSchema>;

/** Three machines and one client; only the election timers are random. */
export const quietWorld: ScriptWorld = {
  seed: 1,
  nodes: 3,
  newcomers: 0,
  clients: 1,
  network: { delayMin: 2, delayMean: 0, lossPerMille: 0, repeatPerMille: 0, pathCapacity: 0 },
  disk: { delayMin: 1, delayMean: 0, lieTicks: 0 },
  snapshots: { every: 0, kept: 0 },
  charactersMax: 0,
  clientRepeatPerMille: 0,
  switches: [],
};

/** A repeatable run: the world, and all external events in it. */
export const scriptSchema = v.strictObject({
  /** What the run shows, in one sentence. */
  title: v.string(),
  protocol: v.string(),
  /** The planted bug that the script was found with; `null` for the honest protocol. */
  bug: v.nullable(v.string()),
  world: worldSchema,
  steps: v.array(stepSchema),
  /** The run ends at this tick, or when a `heal` has succeeded. */
  until: countSchema,
});
export type Script = v.InferOutput<typeof scriptSchema>;
