/** One simulated cluster: machines, network and clients under one virtual clock. */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { VerificationContext } from '#protocols/shared/kit/evidence/evidence.ts';
import { ownerOf, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { AnyHarness, RuleVariant } from '#protocols/shared/checking/harness.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type {
  Signed,
  SigningDomain,
  SignatureStatus,
} from '#protocols/shared/kit/signatures/signed.ts';
import type { ScriptStep, ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { InitialRights } from '#protocols/shared/contract/service/rights.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { clusterTiming, type Timing } from '#protocols/shared/contract/timing.ts';
import { OverBudgetError } from '#runtime/budget/limits.ts';
import { falseSharesAmong } from '#runtime/host/crypto/aggregation.ts';
import type { DeskDeed } from '#runtime/desk/desk.ts';
import type { Envelope, OutgoingMessages } from '#runtime/host/environment.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { recordsInKeyOrder } from '#runtime/host/storage/storage.ts';
import { summarizeReplica } from '#runtime/host/trace/replica-summary.ts';
import { simulatedRightsOf } from './client-members.ts';
import { SimulatedClients, type ClientCall } from './clients.ts';
import { SkewedClock } from './clock.ts';
import { emptyFaultCounts } from './faults/counts.ts';
import { WireEncodingCheck } from './checks/wire-encoding.ts';
import { SimulatedDisk } from './disk.ts';
import { SimulatedDesks } from './faults/desks.ts';
import { injectScriptStep } from './faults/inject.ts';
import { SimulatedLiars, type LieListener } from './faults/liars.ts';
import { SimulatedMachine, replicaIdOfNumber } from './machine.ts';
import { WorkMeter, type WorkBudgetCheck } from './scripts/work-meter.ts';
import { SimulatedNetwork } from './network.ts';
import type { PacketInTransit } from './packets.ts';
import { withRecordedPast, RecordedSignatures } from './scripts/continuation.ts';
import { EventQueue } from './event-queue.ts';
import { SeededRandom, timeSeededRandom } from './random.ts';
import { SymbolicKeys } from './signatures/symbolic.ts';
import { LongValueGenerator } from './scripts/long-values.ts';
import { InvariantMonitor } from './checks/invariant-monitor.ts';
import { BackoffCheck } from './checks/backoff.ts';
import { DurableRanksCheck } from './checks/durable-ranks.ts';
import { LeaseCheck } from './checks/leases.ts';
import { ReplyMatchesRequestCheck } from './checks/reply-matches-request.ts';
import { RequestLoopCheck } from './checks/request-loops.ts';
import { RightsCheck } from './checks/rights.ts';
import type { StepCheck } from './checks/step-check.ts';
import { TimersCheck } from './checks/timers.ts';
import { SteadyWriter } from './steady-writer.ts';

export interface SimulationOptions {
  readonly harness: AnyHarness;
  readonly world: ScriptWorld;
  /** A planted bug to run instead of the honest protocol. */
  readonly bug?: RuleVariant<unknown, unknown, unknown> | null;
  /** Whether the invariant checkers run. Turn them off, for example, to measure the speed of the simulator. */
  readonly checkers?: 'on' | 'off';
  readonly trace?: (event: TraceEvent<unknown, unknown>) => void;
  /** Gets every statement that a replica signed or accepted. */
  readonly onStatement?: (
    self: ReplicaId,
    statement: Signed,
    status: SignatureStatus | 'falseShare',
  ) => void;
  readonly lied?: LieListener;
  /** Whether every machine lists its messages from the start, so that steps at a message desk can name them. */
  readonly hasDesks?: boolean;
  readonly onDeed?: (self: ReplicaId, deed: DeskDeed) => void;
  /** Gets each call of a client when it is invoked, and the same object again when it is answered. */
  readonly onClientCall?: (call: ClientCall) => void;
  /** Gets a call each time that its client sends it to a replica. */
  readonly onClientSend?: (call: ClientCall, to: ReplicaId) => void;
  /** Gets every packet that reaches its receiver. */
  readonly arrived?: (transit: PacketInTransit) => void;
  /** If it is given, a {@link WorkMeter} watches the run, and each step and event may throw `OverBudgetError`. */
  readonly spend?: WorkBudgetCheck;
}

/** The wall-clock time at tick 0, in ms since 1970. It is later than any timestamp from a real room. */
const firstTimeOfDay = 2 ** 44;

const genesis = '5ca1ab1e'.repeat(8);
export const simulatedClusterId = genesis.slice(0, 16);

export class Simulation {
  readonly queue = new EventQueue();
  readonly counts = emptyFaultCounts();
  readonly monitor: InvariantMonitor;
  readonly machines: readonly SimulatedMachine[];
  readonly network: SimulatedNetwork;
  readonly clients: SimulatedClients;
  readonly writer: SteadyWriter;
  readonly liars: SimulatedLiars;
  readonly desks = new SimulatedDesks(this, (...sent) => this.#transmit(...sent));
  readonly texts: LongValueGenerator;
  readonly timing: Timing;
  /** Number of events so far: delivered packets, alarms, finished writes, injected steps. */
  events = 0;
  readonly options: SimulationOptions;
  readonly #replicas: readonly ReplicaId[];
  /** The cluster's simulated signing keys; `null` in a protocol without signatures. */
  readonly #keys: SymbolicKeys | null;
  readonly #rights: InitialRights;
  readonly #domain: SigningDomain;
  readonly #wire: WireEncodingCheck;
  readonly #meter: WorkMeter | null;
  readonly #stepListeners = new Set<(step: ScriptStep) => void>();

  constructor(options: SimulationOptions) {
    this.options = options;
    const { harness, world } = options;
    const { seed, nodes, clients: count, network, past } = world;
    const { protocol } = harness;
    const timing = clusterTiming(world.pace ?? 'fast', protocol, nodes);
    this.timing = timing;
    const { queue, counts } = this;
    this.#meter = options.spend ? new WorkMeter(queue, options.spend) : null;
    this.#wire = new WireEncodingCheck(protocol, (text) => {
      // Report this only in checked runs: more than f liars can push an honest replica's numbers beyond the wire
      // limits.
      if (this.isChecked) this.monitor.found([{ id: 'wire', text }]);
    });
    const replicas = Array.from(
      { length: nodes },
      (_, i) => past?.lives[i]?.id ?? replicaIdOfNumber(i),
    );
    this.#replicas = replicas;
    this.#domain = {
      protocol: protocol.name,
      version: protocol.version,
      cluster: genesis,
      epoch: 1,
    };
    const real = past && new RecordedSignatures(past.lives);
    this.#keys = protocol.signed ? new SymbolicKeys(seed, this.#domain, replicas, real) : null;
    const diskOf = (id: ReplicaId) => this.machineOf(id).claimedRecords;
    const checker = this.isChecked ? harness.createChecker(diskOf) : null;
    const founders = replicas.slice(0, nodes - world.newcomers);
    this.#rights = simulatedRightsOf(world, founders, protocol.signed);
    this.monitor = new InvariantMonitor(checker, harness, this.#createStepChecks());
    this.liars = new SimulatedLiars(options, this.#meter);
    this.texts = new LongValueGenerator(world);
    this.writer = new SteadyWriter(this);
    this.network = new SimulatedNetwork(network, {
      queue,
      counts,
      seed,
      endpoints: nodes + count,
      machines: nodes,
      flightTicks: timing.flightTicks,
      nameOf: (message) => protocol.summarizeMessage(message).name,
      deliver: (transit) => this.#deliver(transit),
    });
    this.machines = replicas.map((_, i) => {
      const random = new SeededRandom(seed, `disk/${i}`);
      return this.#createMachine(i, new SimulatedDisk(world.disk, { queue, counts, random }));
    });
    this.clients = new SimulatedClients({
      seed,
      count,
      replicas,
      repliesNeeded: protocol.repliesNeeded(nodes, world.switches),
      quorum: protocol.quorum(nodes, world.switches),
      retryTicks: timing.clientRetryTicks,
      flightTicks: timing.flightTicks,
      backupsWatchRequests: protocol.backupsWatchRequests ?? false,
      repeatPerMille: world.clientRepeatPerMille,
      reads: protocol.readModes(world.switches),
      signerOf: this.#keys && this.#keys.signerOf.bind(this.#keys),
      timeOfDayAt: protocol.isUnordered ? (client) => this.#timeOfDayAt(client) : null,
      queue,
      counts,
      onCall: options.onClientCall ?? null,
      onSend: options.onClientSend ?? null,
      send: (client, replica, requests) =>
        this.network.send(nodes + client, replica, { type: 'requests', requests }),
    });
  }

  /**
   * Whether the invariant checkers run. They need the whole history, so they cannot check a run that continues a real
   * room.
   */
  get isChecked(): boolean {
    return this.options.checkers !== 'off' && !this.options.world.past;
  }

  /** The context for verifying this world's signatures; `null` without signatures. */
  get verification(): VerificationContext | null {
    const keys = this.#keys;
    if (!keys) return null;
    const hasValidSignature = (statement: Signed): boolean => keys.verify(statement);
    const findFalseShares: VerificationContext['findFalseShares'] = (statements) =>
      falseSharesAmong(keys.aggregates, statements);
    const { switches } = this.options.world;
    return {
      domain: this.#domain,
      voters: this.#replicas,
      switches,
      hasValidSignature,
      findFalseShares,
    };
  }

  /** Whether a replica has ever lied, or lost acknowledged writes. Evidence may convict only such a replica. */
  readonly isFaulty = (id: ReplicaId): boolean =>
    this.liars.has(id) || this.machines.some((one) => one.self === id && one.hasLostWrites);

  /** Starts every machine. */
  start(): Violation | null {
    if (this.options.hasDesks) this.desks.open();
    const violation = this.#guarded(() => this.machines.forEach((machine) => machine.start()));
    if (this.#meter) this.#meter.isOn = true;
    return violation;
  }

  /** Applies a step; returns the first violation so far. */
  inject(step: ScriptStep): Violation | null {
    this.queue.now = Math.max(this.queue.now, step.at);
    this.events++;
    return this.#guarded(() => {
      this.monitor.beforeScriptStep(step);
      injectScriptStep(this, step);
      // Iterate over a copy: a listener may add another listener, which must not get this step.
      for (const listener of Array.from(this.#stepListeners)) listener(step);
    });
  }

  /** Calls `listener` after each step is applied. Returns a function that stops this. */
  afterSteps(listener: (step: ScriptStep) => void): () => void {
    this.#stepListeners.add(listener);
    return () => this.#stepListeners.delete(listener);
  }

  /** Runs the next event; returns the first violation so far. */
  runNext(): Violation | null {
    return this.#guarded(() => {
      if (this.queue.runNext()) this.events++;
    });
  }

  /** The summary that screens show of machine `i`; `null` while it is down. */
  summary(i: number): ReplicaSummary | null {
    const { state, service } = this.machines[i] ?? {};
    return service ? summarizeReplica(this.options.harness.protocol, state, service) : null;
  }

  /** The machine that leads the newest known term; -1 for none. */
  leader(): number {
    let leader = -1;
    let newest = -1;
    for (let i = 0; i < this.machines.length; i++) {
      const summary = this.summary(i);
      if (summary?.role !== 'leader' || summary.term <= newest) continue;
      newest = summary.term;
      leader = i;
    }
    return leader;
  }

  #createStepChecks(): StepCheck[] {
    const { fetchMessageNames, replyMatchRules, causes } = this.options.harness;
    const checks: StepCheck[] = [
      new RequestLoopCheck(fetchMessageNames),
      new ReplyMatchesRequestCheck(replyMatchRules),
      new RightsCheck(this.#rights),
    ];
    if (!this.options.world.checksCauses) return checks;
    checks.push(new DurableRanksCheck(causes), new TimersCheck(causes));
    if (causes.lease) checks.push(new LeaseCheck(this, causes.lease));
    if (causes.backoff) checks.push(new BackoffCheck(causes.backoff, this.timing));
    return checks;
  }

  #guarded(run: () => void): Violation | null {
    try {
      this.#meter?.count();
      run();
    } catch (error) {
      if (error instanceof OverBudgetError) throw error;
      // Report the exception as a violation: a replica must not throw, whatever its input.
      const text = error instanceof Error ? error.message : String(error);
      this.monitor.found([{ id: 'K12', text }]);
    }
    return this.monitor.violation;
  }

  /** The id of machine `i`. It reuses one string object, so that map lookups need not hash the id again. */
  readonly idOf = (i: number): ReplicaId => this.#replicas[i] ?? replicaIdOfNumber(i);

  /** Client `i` reads the clock of machine `i`. */
  #timeOfDayAt(i: number): number {
    return firstTimeOfDay + this.queue.now + (this.machines[i]?.deviceClock.offsetMs ?? 0);
  }

  machineOf(id: ReplicaId): SimulatedMachine {
    return this.machines[this.#replicas.indexOf(id)] as SimulatedMachine;
  }

  #createMachine(i: number, disk: SimulatedDisk): SimulatedMachine {
    const { harness, world, bug = null, trace = null, onStatement } = this.options;
    const { seed, past, snapshots, switches } = world;
    const { timing } = this;
    const recorded = past?.lives[i];
    const self = this.idOf(i);
    const voters = this.#replicas.slice(0, world.nodes - world.newcomers);
    const create: AnyHarness['create'] = (...parameters) => {
      const core = (bug ?? harness).create(...parameters);
      return this.#meter?.overCore(core) ?? core;
    };
    const createService = (): Service => new Service(this.#rights, past?.base);
    const clock = new SkewedClock(new SeededRandom(seed, `clock/${i}`).between(0, 1_000_000));
    return new SimulatedMachine({
      self,
      roster: this.#replicas,
      cluster: simulatedClusterId,
      onAway: () => {
        this.clients.onMachineAway(i);
        this.desks.review();
      },
      onBack: () => this.clients.onMachineBack(i),
      onLoss: (writes) => {
        this.counts.lies += writes;
        this.monitor.distrust(self);
      },
      starts: (recorded?.incarnation ?? 1) - 1,
      isUnrecorded: recorded?.isUnrecorded ?? false,
      timing,
      queue: this.queue,
      clock,
      disk,
      random: world.hasSteadyTimers
        ? timeSeededRandom(seed, `timers/${i}`, () => this.queue.now)
        : new SeededRandom(seed, `timers/${i}`),
      flips: new SeededRandom(seed, `flips/${i}`),
      createService,
      create: (service) => {
        const setting = { self, voters, timing, switches };
        const honest = create({ ...setting, service }, snapshots);
        const createTwin = () => create({ ...setting, service: createService() }, snapshots);
        const readDisk = () => recordsInKeyOrder(disk.records);
        const tools = { self, voters, timing, createTwin, readDisk };
        const replica = this.monitor.over(self, this.liars.over(honest, tools));
        if (!recorded) return replica;
        return withRecordedPast(replica, recorded, {
          disk,
          turn: (behaviour) => this.liars.turn(self, behaviour),
          onStatement: (statement) => onStatement?.(self, statement, 'verified'),
        });
      },
      protocol: harness.protocol,
      sendReceipt: (to, receipt) => this.desks.sendReceipt(self, to, receipt),
      send: (outgoing) => this.#send(i, outgoing),
      trace,
      keys: this.#keys && {
        signer: this.#keys.signerOf(self),
        verifier: this.#keys,
        sybilSigner: this.#keys.sybilSigner,
      },
      refused: () => this.counts.refused++,
      relevanceOf: (state, message) => harness.protocol.relevanceOf?.(state, message) ?? 'needed',
      onStatement: onStatement ? (statement, status) => onStatement(self, statement, status) : null,
    });
  }

  #send(from: number, outgoing: OutgoingMessages<unknown>): void {
    const self = this.idOf(from);
    this.monitor.released(self, outgoing);
    const { nodes } = this.options.world;
    const lies = this.liars.has(self);
    const wire = this.#wire;
    for (const { to, envelope } of outgoing.messages) {
      const passed = lies ? wire.fromLiar(envelope) : wire.fromHonest(envelope);
      if (!passed) {
        this.counts.refused++;
        continue;
      }
      const desk = this.machines[from]?.desk;
      if (desk) desk.outgoing(to, passed);
      else this.#transmit(from, to, passed);
    }
    for (const { client, reply } of outgoing.replies) {
      const seat = this.clients.seatOf(client);
      if (this.clients.memberOf(seat) === ownerOf(client))
        this.network.send(from, nodes + seat, { type: 'replies', to: client, replies: [reply] });
    }
  }

  #transmit(from: number, to: readonly ReplicaId[], envelope: Envelope<unknown>): void {
    const packet = { type: 'envelope', envelope } as const;
    for (const id of to) {
      const receiver = this.#replicas.indexOf(id);
      // Drop messages to unknown members.
      if (receiver >= 0) this.network.send(from, receiver, packet);
    }
  }

  #deliver(transit: PacketInTransit): boolean {
    const { from, to, packet } = transit;
    this.options.arrived?.(transit);
    const machine = this.machines[to];
    switch (packet.type) {
      case 'envelope': {
        const { envelope } = packet;
        const self = this.idOf(from);
        return machine?.receive(self, { type: 'envelope', from: self, envelope }) ?? false;
      }
      case 'requests': {
        const member = this.clients.memberOf(from - this.options.world.nodes);
        return machine?.receive(member, packet) ?? false;
      }
      case 'replies': {
        const seat = to - this.options.world.nodes;
        return this.clients.onReplies(seat, this.idOf(from), packet.to, packet.replies);
      }
    }
  }
}
