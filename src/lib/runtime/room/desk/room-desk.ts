/**
 * The page's side of one member's message desk. It decides what the room allows there, and carries receipts and deeds
 * between the replica's worker and the other members.
 */
import { isDeskLie } from '#protocols/shared/checking/desk-act.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { RoomDeskCommand } from '#runtime/controls/actions.ts';
import { isLinkCut } from '#runtime/controls/link-fault.ts';
import type { DeskDeed } from '#runtime/desk/desk.ts';
import type { MessageReceipt } from '#runtime/host/trace/receipts.ts';
import { actsInPlainFreeze, type DeskView, type DeskWatch } from '#runtime/tab/desk-view.ts';
import type { EpochEvent } from '../epoch/epoch-run.ts';
import { roomMessageRules } from '../guard/message-table.ts';
import type { RoomSession } from '../session.ts';
import type { SessionEvent } from '../session-events.ts';
import { deedsMax, type CountedDeed, type DeskMessageOf } from '#runtime/reports/desk-deeds.ts';
import { throttled } from './throttle.ts';

/** The shortest time between two messages of each kind, in ms, however fast a person presses. */
const everyMs = { deeds: 250, machine: 100, stepped: 1_000 } as const;

/** Leaves room in a receipt's row of the guard's table for all fields but the notes. */
const noteBytesMax = (roomMessageRules.receipt.kB - 1) * 1_000;

export class RoomDesk {
  /** `null` while no screen shows the desk, or the replica does not run. */
  view: DeskView | null = null;
  readonly #session: RoomSession;
  #watch: DeskWatch | null = null;
  /** Whether anything may be set at the desk. Otherwise a heal must not make the worker load it. */
  #isUsed = false;
  #isHolding = false;
  #deeds: readonly CountedDeed[] = [];
  /** The ids of the commands of this member's person that have no answer yet. */
  readonly #unanswered = new Set<number>();
  readonly #announce: Readonly<Record<keyof typeof everyMs, () => void>>;

  constructor(session: RoomSession) {
    const { clock } = session;
    this.#session = session;
    this.#announce = {
      deeds: throttled(clock, everyMs.deeds, () => this.#publishDeeds()),
      machine: throttled(clock, everyMs.machine, () => session.traces.reporter.report()),
      stepped: throttled(clock, everyMs.stepped, () =>
        session.network.router.broadcast({ type: 'stepped' }),
      ),
    };
    session.listen((event) => this.#onSessionEvent(event));
  }

  /** Whether people may deliver waiting messages and let timers expire now. */
  get mayStep(): boolean {
    return this.#session.freeze.isByHand || this.#session.time === 'stopped';
  }

  /** Whether the room is frozen, and time is not handed over. */
  get isPlainFreeze(): boolean {
    return this.#session.freeze.frozen && !this.mayStep;
  }

  /** Whether this member's client has commands without an answer. */
  get isUnanswered(): boolean {
    return this.#unanswered.size > 0 || this.#session.writer.isWaiting;
  }

  /** Makes the replica list its messages, also in later epochs. `null` ends that, and leaves what is held. */
  watch(watch: DeskWatch | null): void {
    this.#watch = watch;
    if (!watch || watch.isHidden) this.view = null;
    this.#session.run?.watchDesk(watch);
  }

  /** Ignores what the room does not allow now. */
  perform(command: RoomDeskCommand): void {
    const { run, roomConfig, freeze } = this.#session;
    if (isDeskLie(command) && !roomConfig?.lies) return;
    if ((command.type === 'expire' || command.type === 'retry') && !this.mayStep) return;
    const isEnding = command.type === 'clear' || command.type === 'unprepare';
    if (isEnding && !this.#isUsed) return;
    this.#isUsed = true;
    run?.actAtDesk(this.isPlainFreeze ? this.#allowedInPlainFreeze(command) : command);
    if (!freeze.isByHand || isEnding) return;
    freeze.prolong();
    this.#announce.stepped();
  }

  /** Handles what the worker of this tab's replica reports. */
  onReplicaEvent(
    event: Extract<EpochEvent, { type: 'desk' | 'deed' | 'receipt' | 'waiting' }>,
  ): void {
    switch (event.type) {
      case 'desk':
        this.view = this.#watch && !this.#watch.isHidden ? event.view : null;
        return this.#session.emit({ type: 'desk' });
      case 'deed':
        return this.#onDeed(event.deed);
      case 'receipt':
        return this.#sendReceipt(event.to, event.receipt);
      case 'waiting':
        this.#setHolding(event.held > 0);
        return this.#announce.machine();
    }
  }

  /** The replica has stopped, and all that was at its desk is gone. */
  onReplicaDown(): void {
    this.#isUsed = false;
    this.view = null;
    this.#setHolding(false);
    if (this.#watch) this.#session.emit({ type: 'desk' });
  }

  onReceipt(from: MemberId, { cluster, receipt }: DeskMessageOf<'receipt'>): void {
    const { run, mesh } = this.#session;
    if (cluster === run?.setting.cluster && !isLinkCut(mesh.faultOf(from), 'in'))
      run.machine?.giveReceipt(from, receipt);
  }

  onDeeds(from: ReplicaId, { cluster, deeds }: DeskMessageOf<'deeds'>): void {
    const { run } = this.#session;
    if (cluster !== run?.setting.cluster) return;
    for (const deed of deeds) {
      const peers = run.membership.inRosterOrder.filter((id) => deed.peers.includes(id));
      this.#session.emit({ type: 'deed', from, deed: { ...deed, peers } });
    }
  }

  #onSessionEvent(event: SessionEvent): void {
    if (event.type === 'sent' && event.id !== null) this.#unanswered.add(event.id);
    if (event.type === 'settled') this.#unanswered.delete(event.id);
    if (event.type !== 'epoch') return;
    this.#unanswered.clear();
    this.#deeds = [];
    this.onReplicaDown();
    event.run.watchDesk(this.#watch);
  }

  #setHolding(isHolding: boolean): void {
    if (isHolding === this.#isHolding) return;
    this.#isHolding = isHolding;
    this.#session.clockStop.setHolding(isHolding);
  }

  #allowedInPlainFreeze(command: RoomDeskCommand): RoomDeskCommand {
    if (!('ids' in command)) return command;
    const rows = this.view?.rows.filter((row) => actsInPlainFreeze(row).includes(command.type));
    return { ...command, ids: command.ids.filter((id) => rows?.some((row) => row.id === id)) };
  }

  #onDeed({ act, direction, kind: name, peers, isLie }: DeskDeed): void {
    const { forensics, roomConfig, controls } = this.#session;
    if (isLie) forensics.declareEdit();
    // The edit may have been on its way to the worker when lies were forbidden.
    if (isLie && !roomConfig?.lies) controls.stopLying();
    const same = this.#deeds.find(
      (one) => one.act === act && one.direction === direction && one.name === name,
    );
    const all = [...new Set([...(same?.peers ?? []), ...peers])];
    const deed = { act, direction, name, peers: all, count: (same?.count ?? 0) + 1 };
    this.#deeds = same ? this.#deeds.with(this.#deeds.indexOf(same), deed) : [...this.#deeds, deed];
    this.#announce.deeds();
  }

  #publishDeeds(): void {
    const { id, run, network, isSecret } = this.#session;
    const deeds = this.#deeds.slice(0, deedsMax);
    this.#deeds = this.#deeds.slice(deedsMax);
    if (this.#deeds.length > 0) this.#announce.deeds();
    if (!run?.seated || isSecret || deeds.length === 0) return;
    const message = { type: 'deeds', cluster: run.setting.cluster, deeds } as const;
    network.router.broadcast(message);
    this.onDeeds(id, message);
  }

  #sendReceipt(to: MemberId, whole: MessageReceipt): void {
    const { run, mesh, network } = this.#session;
    if (!run?.seated || isLinkCut(mesh.faultOf(to), 'out')) return;
    const fits = new TextEncoder().encode(JSON.stringify(whole.notes)).byteLength <= noteBytesMax;
    const receipt = fits ? whole : { ...whole, notes: [] };
    network.router.send(to, { type: 'receipt', cluster: run.setting.cluster, receipt });
  }
}
