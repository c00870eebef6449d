/** Observes a simulation, and keeps its event log, its commands, its first violation and its space–time diagram. */
import type { Script, ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { ownerOf, type MemberId, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { timerActionText } from '#ui/panels/desk/timer-text.ts';
import type { ClientCommand } from '#runtime/controls/actions.ts';
import type { DeskDeed } from '#runtime/desk/desk.ts';
import { commandDigestsIn } from '#runtime/host/trace/executed-digests.ts';
import { safeMessageSummary } from '#runtime/host/trace/message-summary.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { toWireTraceEvent, type WireTraceEvent } from '#runtime/host/trace/trace-wire.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { ClientCall as Call } from '#runtime/simulator/clients.ts';
import { wrongAnswerIn } from '#runtime/simulator/checks/history.ts';
import type { ScriptPlayback } from '#runtime/simulator/scripts/playback.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { CommandHistory } from '#ui/cluster/model/events/command-history.ts';
import { describeDeed } from '#ui/cluster/model/events/desk-texts.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
import { machineConditionOf, type TimelineFrame } from './timeline-frame.ts';
import { endpointNameIn, protocolOfScript, describeScriptStep } from '../script/script-text.ts';
import { convictionIdOf } from '#protocols/shared/kit/evidence/evidence.ts';
import { seatIn } from '#runtime/cluster/cluster-model.ts';
import { ClusterPresenter } from '#ui/cluster/model/cluster-presenter.ts';
import { TimelineRecorder } from '#ui/cluster/timeline/timeline-recorder.ts';
import { SimulatedOperations } from './simulated-operations.ts';
import { frameEventsOf, type ObservedFrame } from './frame-events.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';

/** A simulated run has no time of day: screens show the time since its start. */
export const simulatedWallClockZero = 0;
/** Up to this many commands, the clients' history is checked after every answer. */
const judgedMax = 200;

type FrameReport = Pick<
  TimelineFrame,
  'cause' | 'commands' | 'senders' | 'writer' | 'waiting' | 'requestStatus'
>;

export class SimulationObserver {
  readonly eventLog: EventLog;
  readonly presenter: ClusterPresenter;
  readonly timeline: TimelineRecorder;
  readonly operations = new SimulatedOperations();
  /** The first violation that a checker found. */
  violation: { readonly at: Ticks; readonly id: string; readonly text: string } | null = null;
  readonly #playback: ScriptPlayback;
  readonly #script: Script;
  readonly #names = new Map<string, string>();
  readonly #commands = new CommandHistory();
  /** The automatic writer's commands. They are kept apart, or they would push the user's commands out of the list. */
  readonly #autoWrites = new CommandHistory();
  /** The commands that have no answer yet, keyed by their index in the clients' history. */
  readonly #open = new Map<number, Call>();
  /** It only grows, so all frames can share it. */
  readonly #senders = new Map<number, number>();
  #calls = 0;
  #evidenceSeen = 0;
  /** The frame that the model was last brought to. */
  #shown: ObservedFrame | null = null;
  readonly #summaries = new Map<MemberId, ReplicaSummary>();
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
    const { eventLog, name } = this;
    this.timeline = new TimelineRecorder({ name, isContinued: Boolean(script.world.past) });
    this.presenter = new ClusterPresenter(
      { genesis, timing, self: null },
      {
        eventLog,
        commands: this.#commands,
        timeline: this.timeline,
        name,
        isOurs: () => true,
        hasFrames: true,
      },
    );
  }

  readonly name = (id: string): string => this.#names.get(id) ?? 'somebody';

  addEvent(traced: TraceEvent<unknown, unknown>): void {
    const event = toWireTraceEvent(protocolOfScript(this.#script), traced);
    const { replica: from, incarnation } = traced;
    this.#steps.push({ from, incarnation, event, isLate: false });
    const digests = commandDigestsIn(traced.effects);
    if (digests.length > 0) this.presenter.add({ type: 'executed', from, digests });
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
    if (step.type === 'turn') this.declareLies(idOf(step.machine));
    if (step.type === 'crash') this.#reportLostWrites(step.machine);
    // Use the step as the frame's cause, except for deliveries and freezes: the replica's event names the message.
    if (!['deliver', 'deliverAll', 'freeze'].includes(step.type)) this.#cause = text;
    this.#flush();
    for (const one of machines)
      this.presenter.steps.chart.become(one.self, machineConditionOf(one), step.at);
  }

  /** A held message is the cause of its frame. Any other deed follows a step, whose sentence names the words. */
  addDeed(from: ReplicaId, { act, direction, kind: name, peers }: DeskDeed): void {
    const deed = { act, direction, name, peers: [...peers], count: 1 };
    this.#flush();
    this.presenter.add({ type: 'deed', from, deed });
    if (act === 'hold') this.#cause = `${this.name(from)} ${describeDeed(deed, this.name)}`;
  }

  /** Tells the model at once, because it must not compare what a liar executes. */
  declareLies(from: MemberId): void {
    const { model } = this.presenter;
    const behaviours = [...this.#playback.simulation.liars.of(from)];
    const declaration = { ...seatIn(model.state, from).declaration, behaviours };
    model.apply({ type: 'declared', from, declaration }, this.eventLog.now());
  }

  /** Reports everything since the last call. */
  nextReport(): FrameReport {
    const { simulation } = this.#playback;
    this.#flush();
    this.#reportHolders();
    this.#reportCommands();
    const { epoch } = this.presenter.state.genesis;
    for (const report of this.operations.takeReports(this.eventLog.now(), epoch))
      this.timeline.addOperations(report, report.now);
    this.#reportEvidence();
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
      senders: this.#senders,
      writer: client === null ? null : { client, isOn, last },
      waiting: [...waiting].map((client) => simulation.clients.seatOf(client)),
      requestStatus: this.presenter.requestStatus.text,
    };
  }

  /** Learns the faults and the proposals of a frame that another timeline has made. Later evidence may refer to them. */
  recall({ at, replicas, cluster }: TimelineFrame): void {
    this.presenter.observed.observe(cluster, at);
    this.#addProposals(replicas);
    this.presenter.proposals.about(cluster.convictions, cluster.fork);
  }

  /** Brings the model to the state of `frame`, and returns what a frame keeps of it. */
  show(frame: ObservedFrame): Pick<TimelineFrame, 'cluster' | 'reports'> {
    const { model } = this.presenter;
    const before = this.#shown?.isFrozen === frame.isFrozen ? this.#shown.replicas : [];
    const changed = frame.replicas.filter((replica, i) => replica !== before[i]);
    this.#shown = frame;
    this.#addProposals(changed);
    // The script's steps have their own sentences, so these events go past the list of events.
    for (const event of frameEventsOf(model.state, frame, changed))
      model.apply(event, this.eventLog.now());
    this.presenter.observed.observe(model.state, this.eventLog.now());
    return { cluster: model.state, reports: this.presenter.reports };
  }

  /** Checks all answers so far against the log and against each other. */
  judge(): void {
    const { simulation } = this.#playback;
    const { monitor, isChecked } = simulation;
    const wrong = isChecked && !monitor.violation && wrongAnswerIn(simulation);
    if (wrong) monitor.found([wrong]);
    this.#reportViolation();
  }

  #addProposals(replicas: TimelineFrame['replicas']): void {
    for (const { id, summary } of replicas) {
      if (!summary || summary === this.#summaries.get(id)) continue;
      this.#summaries.set(id, summary);
      this.presenter.proposals.addSummary(id, summary);
    }
  }

  #reportHolders(): void {
    const { desks, idOf } = this.#playback.simulation;
    const holders = desks.holders.map(idOf);
    if (!isSame(holders, this.presenter.state.clockHolders))
      this.presenter.add({ type: 'clockStop', holders });
  }

  #reportLostWrites(machine: number): void {
    const { self, unstored } = this.#playback.simulation.machines[machine] ?? {};
    if (!self || !unstored) return;
    const text = `${this.name(self)} loses ${pluralize(unstored.writes, 'write')} that its disk had kept in memory`;
    this.eventLog.add(text, 'fault', [self]);
  }

  #flush(): void {
    this.presenter.addCut({ updates: [], steps: this.#steps });
    this.#steps = [];
  }

  #describeCause({ replica: self, cause }: TraceEvent<unknown, unknown>): string {
    const protocol = protocolOfScript(this.#script);
    if (cause.type === 'timeout') {
      return `’s timer expires: ${timerActionText(protocol.terms, cause.timer).toLowerCase()}`;
    }
    if (cause.type === 'edit') return ' sends an edited message';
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
      const sender = clients.seatOf(call.client);
      const commands = sender === writer.client ? this.#autoWrites : this.#commands;
      commands.sent(this.#calls, command, this.eventLog.now());
      const line = commands === this.#commands && commands.lines.at(-1);
      if (line) this.#senders.set(line.id, sender);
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

  /** Reports new evidence and its holders. A replica stays listed after its archive drops the statements. */
  #reportEvidence(): void {
    const { presenter } = this;
    const { forensics } = this.#playback;
    if (!forensics) return;
    const { evidence: all, fork } = forensics;
    const fresh = all.slice(this.#evidenceSeen);
    this.#evidenceSeen = all.length;
    if (fork && !presenter.state.fork) {
      presenter.add({ type: 'forked', fork });
      fresh.push(...fork.verdict.evidence);
    }
    for (const evidence of fresh) {
      if (!(convictionIdOf(evidence) in presenter.state.holders))
        presenter.add({ type: 'convicted', evidence, holders: [] });
    }
    for (const evidence of presenter.state.convictions) {
      const known = presenter.state.holders[convictionIdOf(evidence)] ?? [];
      const holders = [...new Set([...known, ...forensics.holdersOf(evidence)])];
      if (holders.length > known.length) presenter.add({ type: 'convicted', evidence, holders });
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
