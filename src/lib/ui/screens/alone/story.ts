/** Observes a simulation, and keeps its event log, its commands, its first violation and its space–time diagram. */
import type { Script, ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import { timerWords } from '#ui/panels/controls/hand/waiting.ts';
import type { ClientCommand } from '#runtime/controls/actions.ts';
import { commandDigestsIn } from '#runtime/host/executed-digests.ts';
import { shownMessage } from '#runtime/host/shown-message.ts';
import type { TraceEvent } from '#runtime/host/trace.ts';
import { show, type ShownEvent } from '#runtime/host/trace-wire.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import type { ClientCall as Call } from '#runtime/simulator/clients.ts';
import { wrongAnswerIn } from '#runtime/simulator/checks/history.ts';
import type { Playback } from '#runtime/simulator/scripts/playback.ts';
import { count } from '#ui/base/kit/words/amounts.ts';
import { ClusterFold } from '#ui/cluster/model/cluster-fold.ts';
import { RequestLines } from '#ui/cluster/model/story/asked.ts';
import { CommandBook } from '#ui/cluster/model/story/commands.ts';
import { EventBook } from '#ui/cluster/model/story/event-book.ts';
import { EventWriter } from '#ui/cluster/model/story/event-writer.ts';
import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
import { conditionOf, type Frame } from './frame.ts';
import { nameIn, protocolOf, tellStep } from './words.ts';

/** A simulated run has no time of day: screens show the time since its start. */
export const zeroAt = 0;
/** Up to this many commands, the clients' history is checked after every answer. */
const judgedMax = 200;

type Told = Pick<
  Frame,
  'cause' | 'commands' | 'writer' | 'waiting' | 'convictions' | 'fork' | 'reportedFork' | 'asked'
>;

export class Story {
  readonly book: EventBook;
  readonly fold: ClusterFold;
  /** The first violation that a checker found. */
  violation: { readonly at: Ticks; readonly id: string; readonly text: string } | null = null;
  readonly #playback: Playback;
  readonly #script: Script;
  readonly #names = new Map<string, string>();
  readonly #writer: EventWriter;
  readonly #commands = new CommandBook();
  /** Those of the client that keeps writing: they would push a person's own commands out of sight. */
  readonly #steadyWrites = new CommandBook();
  /** Commands without an answer, by their place in the history. */
  readonly #open = new Map<number, Call>();
  #calls = 0;
  #evidenceSeen = 0;
  #convictions: readonly Evidence[] = [];
  #isForkTold = false;
  #cause = '';
  #toldAt = -1;
  #steps: { from: MemberId; incarnation: number; event: ShownEvent<unknown>; isLate: false }[] = [];

  constructor(playback: Playback, script: Script, genesis: Genesis) {
    this.#playback = playback;
    this.#script = script;
    const { queue, machines, clients, timing } = playback.simulation;
    const voters = machines.map(({ self }) => self);
    const members = [...voters, ...clients.present().map(ownerOf)];
    members.forEach((id, i) => this.#names.set(id, nameIn(script, i)));
    for (const name of script.world.names ?? []) addVerbatimName(name);
    this.book = new EventBook(
      () => queue.now,
      () => zeroAt,
    );
    this.#writer = new EventWriter(this.book, this.name);
    const asked = new RequestLines(() => true, this.name);
    this.fold = new ClusterFold(
      { protocol: genesis.protocol, timing, voters },
      { eventWriter: this.#writer, asked },
    );
  }

  readonly name = (id: string): string => this.#names.get(id) ?? 'somebody';

  addEvent(traced: TraceEvent<unknown, unknown>): void {
    const event = show(protocolOf(this.#script), traced);
    const { replica: from, incarnation } = traced;
    this.#steps.push({ from, incarnation, event, isLate: false });
    this.fold.forks.add(from, commandDigestsIn(traced.effects));
    this.#cause ||= this.name(from) + this.#causeWords(traced);
  }

  /** Names the event, unless a replica or a step has done so. */
  addCause(text: string): void {
    this.#cause ||= text;
  }

  addStep(step: ScriptStep): void {
    const { idOf, machines } = this.#playback.simulation;
    const { tone, text } = tellStep(step, this.#script);
    if (tone) this.book.add(text, tone, 'machine' in step ? [idOf(step.machine)] : []);
    if (step.type === 'turn') this.fold.forks.distrust(idOf(step.machine));
    if (step.type === 'crash') this.#tellLoss(step.machine);
    // The replica's own event names the message.
    if (!['deliver', 'deliverAll', 'freeze'].includes(step.type)) this.#cause = text;
    this.#flush();
    for (const one of machines) this.fold.steps.chart.become(one.self, conditionOf(one), step.at);
  }

  /** Reports everything since the last call. */
  tell(): Told {
    const { simulation, forensics } = this.#playback;
    this.#flush();
    this.#tellCommands();
    this.#tellEvidence();
    this.fold.lookForFork();
    this.#tellViolation();
    // A step by hand may have many effects; the last important one says what came of it.
    const news = this.book.lines.slice(-30).filter(({ moment }) => moment > this.#toldAt);
    const effect = news.findLast(({ tone }) => tone === 'election' || tone === 'commit')?.text;
    const cause = (this.#cause || 'A client takes a step') + (effect ? `. ${effect}` : '');
    this.#cause = '';
    this.#toldAt = this.book.now();
    const waiting = new Set([...this.#open.values()].map(({ client }) => client));
    const { client, isOn } = simulation.writer;
    const last = this.#steadyWrites.lines.at(-1) ?? null;
    return {
      cause,
      commands: this.#commands.lines,
      writer: client === null ? null : { client, isOn, last },
      waiting: [...waiting].map((client) => simulation.clients.seatOf(client)),
      convictions: this.#convictions,
      fork: forensics?.fork ?? null,
      reportedFork: this.fold.forks.found,
      asked: this.fold.asked.text,
    };
  }

  /** Checks all answers so far against the log and against each other. */
  judge(): void {
    const { simulation } = this.#playback;
    const { watch, isChecked } = simulation;
    const wrong = isChecked && !watch.violation && wrongAnswerIn(simulation);
    if (wrong) watch.found([wrong]);
    this.#tellViolation();
  }

  #tellLoss(machine: number): void {
    const { self, unstored } = this.#playback.simulation.machines[machine] ?? {};
    if (!self || !unstored) return;
    const text = `${this.name(self)} loses ${count(unstored.writes, 'write')} that its disk had kept in memory`;
    this.book.add(text, 'fault', [self]);
  }

  #flush(): void {
    this.fold.addCut({ heard: [], steps: this.#steps }, this.book.now());
    this.#steps = [];
  }

  #causeWords({ replica: self, cause }: TraceEvent<unknown, unknown>): string {
    const protocol = protocolOf(this.#script);
    if (cause.type === 'timeout') {
      return `’s timer expires: ${timerWords(protocol.terms, cause.timer).toLowerCase()}`;
    }
    if (cause.type === 'request') return ' gets a command';
    if (cause.type !== 'receive') return cause.type === 'start' ? ' starts' : ' continues';
    if (cause.from === self) return ' has written to its disk';
    return ` gets ${shownMessage(protocol, cause.message).name} from ${this.name(cause.from)}`;
  }

  #tellCommands(): void {
    const { clients, writer } = this.#playback.simulation;
    const { history } = clients;
    for (; this.#calls < history.length; this.#calls++) {
      const call = history[this.#calls] as Call;
      this.#open.set(this.#calls, call);
      const command = { ...call.command, read: call.served } as ClientCommand;
      const book =
        clients.seatOf(call.client) === writer.client ? this.#steadyWrites : this.#commands;
      book.sent(this.#calls, command, this.book.now());
    }
    const before = this.#open.size;
    for (const [id, { result, answeredAt, calledAt, index, ...call }] of this.#open) {
      if (result === null || answeredAt === null) continue;
      this.#open.delete(id);
      const answer = { id, result, index: index ?? 0, latencyMs: answeredAt - calledAt };
      const settled = { type: 'settled', ...call, ...answer } as const;
      this.#steadyWrites.settled(settled);
      const line = this.#commands.settled(settled);
      const text = `${this.name(ownerOf(call.client))} gets the answer to “${line?.text}”: ${line?.outcome}`;
      if (line) this.book.add(text, 'plain', []);
      if (line) this.#cause ||= text;
    }
    if (this.#open.size < before && history.length <= judgedMax) this.judge();
  }

  /** One conviction for each replica and kind of evidence. */
  #tellEvidence(): void {
    const { evidence: all = [], fork } = this.#playback.forensics ?? {};
    const fresh = all.slice(this.#evidenceSeen);
    this.#evidenceSeen = all.length;
    if (fork && !this.#isForkTold) {
      this.#isForkTold = true;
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

  #tellViolation(): void {
    const { violation } = this.#playback.simulation.watch;
    if (!violation || this.violation) return;
    const named = violation.text
      .replace(/\b([0-9a-f]{8})[0-9a-f]{56}\b/g, '$1')
      .replace(/(?:client )?\b([0-9a-f]{32})\b(?:\/\w+)?/g, (_, id: string) => this.name(id));
    this.violation = { at: this.book.now(), id: violation.id, text: `${named} (${violation.id})` };
    this.book.add(`Violation: ${this.violation.text}`, 'warning', []);
  }
}
