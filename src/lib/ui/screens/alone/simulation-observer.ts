/** Observes a simulation, and keeps its event log, its commands, its first violation and its space–time diagram. */
import type { Script, ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import { timerActionText } from '#ui/panels/controls/by-hand/pending-steps.ts';
import type { ClientCommand } from '#runtime/controls/actions.ts';
import { commandDigestsIn } from '#runtime/host/executed-digests.ts';
import { safeMessageSummary } from '#runtime/host/message-summary.ts';
import type { TraceEvent } from '#runtime/host/trace.ts';
import { toWireTraceEvent, type WireTraceEvent } from '#runtime/host/trace-wire.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import type { ClientCall as Call } from '#runtime/simulator/clients.ts';
import { wrongAnswerIn } from '#runtime/simulator/checks/history.ts';
import type { ScriptPlayback } from '#runtime/simulator/scripts/playback.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { ClusterTracker } from '#ui/cluster/model/cluster-tracker.ts';
import { LeaderRequestStatus } from '#ui/cluster/model/events/leader-request-status.ts';
import { CommandHistory } from '#ui/cluster/model/events/command-history.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { EventLogger } from '#ui/cluster/model/events/event-logger.ts';
import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
import { machineConditionOf, type TimelineFrame } from './timeline-frame.ts';
import { endpointNameIn, protocolOfScript, describeScriptStep } from './script-text.ts';

/** A simulated run has no time of day: screens show the time since its start. */
export const simulatedWallClockZero = 0;
/** Up to this many commands, the clients' history is checked after every answer. */
const judgedMax = 200;

type FrameReport = Pick<
  TimelineFrame,
  | 'cause'
  | 'commands'
  | 'writer'
  | 'waiting'
  | 'convictions'
  | 'holders'
  | 'fork'
  | 'reportedFork'
  | 'requestStatus'
>;

export class SimulationObserver {
  readonly eventLog: EventLog;
  readonly tracker: ClusterTracker;
  /** The first violation that a checker found. */
  violation: { readonly at: Ticks; readonly id: string; readonly text: string } | null = null;
  readonly #playback: ScriptPlayback;
  readonly #script: Script;
  readonly #names = new Map<string, string>();
  readonly #writer: EventLogger;
  readonly #commands = new CommandHistory();
  /** The automatic writer's commands. They are kept apart, or they would push the user's commands out of the list. */
  readonly #autoWrites = new CommandHistory();
  /** The commands that have no answer yet, keyed by their index in the clients' history. */
  readonly #open = new Map<number, Call>();
  #calls = 0;
  #evidenceSeen = 0;
  #convictions: readonly Evidence[] = [];
  #holders: TimelineFrame['holders'] = new Map();
  #isForkReported = false;
  #cause = '';
  #reportedAt = -1;
  #steps: { from: MemberId; incarnation: number; event: WireTraceEvent<unknown>; isLate: false }[] =
    [];

  constructor(playback: ScriptPlayback, script: Script, genesis: Genesis) {
    this.#playback = playback;
    this.#script = script;
    const { queue, machines, clients, timing } = playback.simulation;
    const voters = machines.map(({ self }) => self);
    const members = [...voters, ...clients.present().map(ownerOf)];
    members.forEach((id, i) => this.#names.set(id, endpointNameIn(script, i)));
    for (const name of script.world.names ?? []) addVerbatimName(name);
    this.eventLog = new EventLog(
      () => queue.now,
      () => simulatedWallClockZero,
    );
    this.#writer = new EventLogger(this.eventLog, this.name);
    const requestStatus = new LeaderRequestStatus(() => true, this.name);
    this.tracker = new ClusterTracker(
      { protocol: genesis.protocol, timing, voters },
      { eventLogger: this.#writer, requestStatus },
    );
  }

  readonly name = (id: string): string => this.#names.get(id) ?? 'somebody';

  addEvent(traced: TraceEvent<unknown, unknown>): void {
    const event = toWireTraceEvent(protocolOfScript(this.#script), traced);
    const { replica: from, incarnation } = traced;
    this.#steps.push({ from, incarnation, event, isLate: false });
    this.tracker.forks.add(from, commandDigestsIn(traced.effects));
    this.#cause ||= this.name(from) + this.#describeCause(traced);
  }

  /** Sets the cause of the current frame, unless a replica's event or a script step has already set it. */
  addCause(text: string): void {
    this.#cause ||= text;
  }

  addStep(step: ScriptStep): void {
    const { idOf, machines } = this.#playback.simulation;
    const { tone, text } = describeScriptStep(step, this.#script);
    if (tone) this.eventLog.add(text, tone, 'machine' in step ? [idOf(step.machine)] : []);
    if (step.type === 'turn') this.tracker.forks.distrust(idOf(step.machine));
    if (step.type === 'crash') this.#reportLostWrites(step.machine);
    // Use the step as the frame's cause, except for deliveries and freezes: the replica's event names the message.
    if (!['deliver', 'deliverAll', 'freeze'].includes(step.type)) this.#cause = text;
    this.#flush();
    for (const one of machines)
      this.tracker.steps.chart.become(one.self, machineConditionOf(one), step.at);
  }

  /** Reports everything since the last call. */
  nextReport(): FrameReport {
    const { simulation, forensics } = this.#playback;
    this.#flush();
    this.#reportCommands();
    this.#reportEvidence();
    this.#reportHolders();
    this.tracker.checkForFork();
    this.#reportViolation();
    // A manual step may have many effects. Report the last election or commit as its result.
    const newLines = this.eventLog.lines
      .slice(-30)
      .filter(({ moment }) => moment > this.#reportedAt);
    const effect = newLines.findLast(({ tone }) => tone === 'election' || tone === 'commit')?.text;
    const cause = (this.#cause || 'A client takes a step') + (effect ? `. ${effect}` : '');
    this.#cause = '';
    this.#reportedAt = this.eventLog.now();
    const waiting = new Set([...this.#open.values()].map(({ client }) => client));
    const { client, isOn } = simulation.writer;
    const last = this.#autoWrites.lines.at(-1) ?? null;
    return {
      cause,
      commands: this.#commands.lines,
      writer: client === null ? null : { client, isOn, last },
      waiting: [...waiting].map((client) => simulation.clients.seatOf(client)),
      convictions: this.#convictions,
      holders: this.#holders,
      fork: forensics?.fork ?? null,
      reportedFork: this.tracker.forks.found,
      requestStatus: this.tracker.requestStatus.text,
    };
  }

  /** Checks all answers so far against the log and against each other. */
  judge(): void {
    const { simulation } = this.#playback;
    const { monitor, isChecked } = simulation;
    const wrong = isChecked && !monitor.violation && wrongAnswerIn(simulation);
    if (wrong) monitor.found([wrong]);
    this.#reportViolation();
  }

  #reportLostWrites(machine: number): void {
    const { self, unstored } = this.#playback.simulation.machines[machine] ?? {};
    if (!self || !unstored) return;
    const text = `${this.name(self)} loses ${pluralize(unstored.writes, 'write')} that its disk had kept in memory`;
    this.eventLog.add(text, 'fault', [self]);
  }

  #flush(): void {
    this.tracker.addCut({ updates: [], steps: this.#steps }, this.eventLog.now());
    this.#steps = [];
  }

  #describeCause({ replica: self, cause }: TraceEvent<unknown, unknown>): string {
    const protocol = protocolOfScript(this.#script);
    if (cause.type === 'timeout') {
      return `’s timer expires: ${timerActionText(protocol.terms, cause.timer).toLowerCase()}`;
    }
    if (cause.type === 'request') return ' gets a command';
    if (cause.type !== 'receive') return cause.type === 'start' ? ' starts' : ' continues';
    if (cause.from === self) return ' has written to its disk';
    return ` gets ${safeMessageSummary(protocol, cause.message).name} from ${this.name(cause.from)}`;
  }

  #reportCommands(): void {
    const { clients, writer } = this.#playback.simulation;
    const { history } = clients;
    for (; this.#calls < history.length; this.#calls++) {
      const call = history[this.#calls] as Call;
      this.#open.set(this.#calls, call);
      const command = { ...call.command, read: call.served } as ClientCommand;
      const commands =
        clients.seatOf(call.client) === writer.client ? this.#autoWrites : this.#commands;
      commands.sent(this.#calls, command, this.eventLog.now());
    }
    const before = this.#open.size;
    for (const [id, { result, answeredAt, calledAt, index, ...call }] of this.#open) {
      if (result === null || answeredAt === null) continue;
      this.#open.delete(id);
      const answer = { id, result, index: index ?? 0, latencyMs: answeredAt - calledAt };
      const settled = { type: 'settled', ...call, ...answer } as const;
      this.#autoWrites.settled(settled);
      const line = this.#commands.settled(settled);
      const text = `${this.name(ownerOf(call.client))} gets the answer to “${line?.text}”: ${line?.outcome || 'acknowledged'}`;
      if (line) this.eventLog.add(text, 'plain', []);
      if (line) this.#cause ||= text;
    }
    if (this.#open.size < before && history.length <= judgedMax) this.judge();
  }

  /** Turns new evidence into convictions: at most one per replica and kind of evidence. */
  #reportEvidence(): void {
    const { evidence: all = [], fork } = this.#playback.forensics ?? {};
    const fresh = all.slice(this.#evidenceSeen);
    this.#evidenceSeen = all.length;
    if (fork && !this.#isForkReported) {
      this.#isForkReported = true;
      this.#writer.forensics({ type: 'forked', fork });
      fresh.push(...fork.verdict.evidence);
    }
    for (const evidence of fresh) {
      const { accused, kind } = evidence;
      if (this.#convictions.some((one) => one.accused === accused && one.kind === kind)) continue;
      this.#convictions = [...this.#convictions, evidence];
      this.#writer.forensics({ type: 'convicted', evidence });
    }
  }

  /**
   * Records which replicas hold each conviction's evidence. A replica stays listed after its archive drops the
   * statements.
   */
  #reportHolders(): void {
    for (const conviction of this.#convictions) {
      const known = this.#holders.get(conviction) ?? [];
      const holders = this.#playback.forensics?.holdersOf(conviction) ?? [];
      const fresh = holders.filter((id) => !known.includes(id));
      if (fresh.length === 0) continue;
      this.#holders = new Map(this.#holders).set(conviction, [...known, ...fresh]);
    }
  }

  #reportViolation(): void {
    const { violation } = this.#playback.simulation.monitor;
    if (!violation || this.violation) return;
    const named = violation.text
      .replace(/\b([0-9a-f]{8})[0-9a-f]{56}\b/g, '$1')
      .replace(/(?:client )?\b([0-9a-f]{32})\b(?:\/\w+)?/g, (_, id: string) => this.name(id));
    this.violation = {
      at: this.eventLog.now(),
      id: violation.id,
      text: named,
    };
    this.eventLog.add(`Violation: ${named} (${violation.id})`, 'warning', []);
  }
}
