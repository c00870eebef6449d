/**
 * The home page's cluster: the simulation that *Try alone* starts with, and its view model. It keeps no history, so it
 * can run indefinitely.
 */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { EntrySummary, ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { safeMessageSummary } from '#runtime/host/trace/message-summary.ts';
import { Membership } from '#runtime/membership/membership.ts';
import { playbackOf, type ScriptPlayback } from '#runtime/simulator/scripts/playback.ts';
import { messagesInPacket } from '#runtime/simulator/packets.ts';
import { runningClusterSetup } from '#ui/screens/alone/setups/scenarios.ts';
import { endpointNameIn } from '#ui/screens/alone/script/script-text.ts';
import type { InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
import { isSeatAlive, isLeading, seatView, type SeatView } from '#runtime/cluster/seat-view.ts';

export const demoProtocol = 'raft';
const { script } = runningClusterSetup(demoProtocol).scenario;

/** The number of recent commands in the view: enough to fill the widest layout. */
const entriesShown = 4;
/** The cluster runs this long before it is shown, which is enough to write `entriesShown` commands. */
const headStartTicks = 30_000;

export interface DemoEntryView {
  readonly index: number;
  readonly term: number;
  /** The word that it writes to `lunch`. */
  readonly word: string;
  /** For each seat, whether its log has this entry. The disk of a crashed replica counts. */
  readonly copies: readonly boolean[];
  readonly isCommitted: boolean;
}

export interface DemoClusterView {
  /** The seats in ring order, starting with the first leader. A seat's `index` is the number of its machine. */
  readonly seats: readonly SeatView[];
  readonly flights: readonly InFlightMessage[];
  readonly quorum: number;
  /** The last commands of the most recent log, oldest first. */
  readonly entries: readonly DemoEntryView[];
  /** The cluster's status, in a short sentence. */
  readonly state: { readonly text: string; readonly tone: 'ok' | 'unknown' | 'fail' };
}

export class DemoCluster {
  /** The current simulation time. All events up to this tick have been processed. */
  now: Ticks = 0;
  readonly #playback: ScriptPlayback;
  readonly #firstLeader: number;
  /** The latest summary of each machine. A crashed machine keeps the one from before its crash. */
  #summaries: readonly (ReplicaSummary | null)[] = [];
  /** The highest commit index seen so far. It is kept here, because a replica forgets its own in a crash. */
  #commitIndex = 0;

  /** Resolves to a cluster that has a leader and some entries. */
  static async open(): Promise<DemoCluster> {
    return new DemoCluster(await protocolNamed(demoProtocol).harness());
  }

  private constructor(harness: AnyHarness) {
    this.#playback = playbackOf(script, harness, { checkers: 'off' });
    this.#playback.simulation.start();
    this.advance(headStartTicks);
    this.#firstLeader = Math.max(0, this.#playback.simulation.leader());
  }

  /** When the next event is due. */
  get next(): Ticks {
    return this.#playback.next;
  }

  advance(to: Ticks): void {
    while (this.#playback.next <= to) this.#playback.runNext();
    this.now = Math.max(this.now, to);
    this.#readSummaries();
  }

  /** Crashes a machine that is up, and restarts one that is down. */
  toggle(machine: number): void {
    const { simulation } = this.#playback;
    const at = this.now;
    // Let a pending disk write survive the crash, because the UI already shows its entry as stored.
    if (simulation.machines[machine]?.isUp)
      simulation.inject({ type: 'crash', at, machine, write: 'kept' });
    else simulation.inject({ type: 'restart', at, machine });
    this.#readSummaries();
  }

  get view(): DemoClusterView {
    const machines = this.#machines();
    const first = this.#firstLeader;
    const seats = [...machines.slice(first), ...machines.slice(0, first)];
    const quorum = protocolNamed(demoProtocol).quorum(seats.length, []);
    const entries = this.#entries(seats);
    return { seats, flights: this.#flights(), quorum, entries, state: stateOf(seats, quorum) };
  }

  #readSummaries(): void {
    const { simulation } = this.#playback;
    this.#summaries = simulation.machines.map((_, i) => {
      const summary = simulation.summary(i);
      this.#commitIndex = Math.max(this.#commitIndex, summary?.commitIndex ?? 0);
      return summary ?? this.#summaries[i] ?? null;
    });
  }

  #machines(): SeatView[] {
    const { machines, queue } = this.#playback.simulation;
    const { leaderTimers } = protocolNamed(demoProtocol).terms;
    const membership = new Membership(machines.map(({ self }) => self));
    return machines.map(({ self: id, isUp, timers }, index) => {
      const running = timers.find(({ name }) => leaderTimers.includes(name));
      const timer = running
        ? { setAt: queue.now + running.leftTicks - running.ticks, ticks: running.ticks }
        : null;
      const condition = isUp ? 'running' : 'crashed';
      const summary = this.#summaries[index] ?? null;
      const name = endpointNameIn(script, index);
      return seatView({ id, name, index, condition, summary, timer }, membership);
    });
  }

  #flights(): InFlightMessage[] {
    const { network, idOf } = this.#playback.simulation;
    return network.transit.map((one) => ({
      id: one.id,
      from: idOf(one.from),
      to: idOf(one.to),
      message: safeMessageSummary(protocolNamed(demoProtocol), messagesInPacket(one)[0]),
      startedAt: one.dueAt - one.ticks,
      durationMs: one.ticks,
    }));
  }

  #entries(seats: readonly SeatView[]): DemoEntryView[] {
    const logs = seats.map(({ summary }) => summary?.log ?? []);
    const [newest = []] = logs.toSorted(newerFirst);
    const commands = newest.flatMap(({ index, term, batch: { command } }) =>
      command?.op === 'put' ? { index, term, word: command.value } : [],
    );
    return commands.slice(-entriesShown).map(({ index, term, word }) => ({
      index,
      term,
      word,
      copies: logs.map((log) => log.some((own) => own.index === index && own.term === term)),
      isCommitted: index <= this.#commitIndex,
    }));
  }
}

/** Sorts the most up-to-date log first (Raft §5.4.1). That log has every committed entry. */
function newerFirst(one: readonly EntrySummary[], other: readonly EntrySummary[]): number {
  const a = one.at(-1);
  const b = other.at(-1);
  return (b?.term ?? 0) - (a?.term ?? 0) || (b?.index ?? 0) - (a?.index ?? 0);
}

function stateOf(seats: readonly SeatView[], quorum: number): DemoClusterView['state'] {
  const alive = seats.filter(isSeatAlive).length;
  if (alive < quorum) {
    return { text: `${alive} left, ${quorum} needed: no decisions.`, tone: 'fail' };
  }
  const termOf = ({ summary }: SeatView): number => summary?.term ?? 0;
  const [leader] = seats.filter(isLeading).sort((a, b) => termOf(b) - termOf(a));
  if (!leader) return { text: 'No leader. Who takes over?', tone: 'unknown' };
  const { leaderText } = protocolNamed(demoProtocol).terms;
  return { text: `${leaderText(leader.name, termOf(leader))}.`, tone: 'ok' };
}
