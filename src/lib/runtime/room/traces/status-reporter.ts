/**
 * Reports this tab's machine to the screens, and its store to watchers. Both are repeated, and not only sent at a
 * change: a screen may have been away, cut off or not there yet.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import type { FromReplicaWorker } from '#runtime/tab/worker-messages.ts';
import type { EpochRun } from '../epoch/epoch-run.ts';
import { encodeSection } from '../guard/sections.ts';
import type { RoomMessage } from '../messages.ts';
import type { MachineReport } from '#runtime/reports/machine.ts';
import {
  declaredFaults,
  buildMachineReport,
  RedundantReportFilter,
  buildStoreReport,
} from '../status-reports.ts';
import type { RoomSession } from '../session.ts';
import type { SessionEvent } from '../session-events.ts';

type FaultsMessage = Extract<RoomMessage, { type: 'faults' }>;
type Store = Extract<FromReplicaWorker, { type: 'store' }>;

/** An unchanged store is repeated after this long, in ms. It may have 170 kB. */
const storeRepeatMs = 10_000;

export class StatusReporter {
  readonly #session: RoomSession;
  readonly #filter = new RedundantReportFilter();
  /** The last faults that each member has declared. They can arrive before the room config of their epoch. */
  readonly #faults = new MemberMap<FaultsMessage>();
  #store: { readonly run: EpochRun; readonly update: Store } | null = null;
  #storeDueAt = 0;
  #writersDueAt = 0;
  #lastBatch: TraceBatch<unknown> | null = null;

  constructor(session: RoomSession) {
    this.#session = session;
  }

  /** Broadcasts the faults of this tab's links and the state of its replica, unless they are secret. */
  declare(): void {
    const { run, network, isSecret } = this.#session;
    for (const message of this.catchUpMessages()) network.router.broadcast(message);
    this.report();
    // Publish a trace now: after a heal, screens must see the partitioned log before a new leader overwrites it.
    if (!isSecret) run?.machine?.askForTrace();
  }

  /** The link faults, for a latecomer. An empty list is sent too, because a screen may have faults from before a reload. */
  catchUpMessages(): readonly RoomMessage[] {
    const { run, mesh, isSecret } = this.#session;
    if (!run || isSecret) return [];
    return [{ type: 'faults', cluster: run.setting.cluster, faults: declaredFaults(run, mesh) }];
  }

  /** Shows the faults that another member declares, if their epoch runs here. */
  onFaults(from: MemberId, message: FaultsMessage): void {
    const { cluster, faults } = message;
    this.#faults.set(from, message);
    if (cluster === this.#session.run?.setting.cluster)
      this.#session.emit({ type: 'faults', from, faults });
  }

  /** Shows the faults that were declared before this tab entered the epoch. */
  onEpoch(): void {
    for (const [from, message] of [...this.#faults]) this.onFaults(from, message);
  }

  /** Reports the machine at once. */
  report(except?: ReadonlySet<MemberId>): void {
    this.#filter.forget();
    this.reportChange('all', except);
  }

  /** Reports the machine's status. The broadcast is skipped if it would tell the others nothing new. */
  reportChange(to: 'all' | 'own screen' = 'all', except?: ReadonlySet<MemberId>): void {
    const { id, clock, network } = this.#session;
    const report = this.#currentReport();
    if (!report) return;
    const isDue = to === 'all' && this.#filter.passes(report, clock.now());
    if (isDue && this.#isPublic) network.relays.messenger.broadcast(encodeSection(report), except);
    this.#session.emit({ type: 'machine', from: id, report });
  }

  /** The current machine report for the other members; `null` if this tab has no seat or keeps its state secret. */
  publicReport(): MachineReport | null {
    return this.#isPublic ? this.#currentReport() : null;
  }

  /** What this member's new screen has missed of the epoch: the state of the own replica, and the others' faults. */
  snapshot(): readonly SessionEvent[] {
    const { id: from, run } = this.#session;
    const batch = this.#summaryBatch();
    const report = this.#currentReport();
    const store = this.#currentStore();
    const events: SessionEvent[] = [];
    if (batch) events.push({ type: 'steps', from, batch });
    if (report) events.push({ type: 'machine', from, report });
    if (store) events.push({ ...store, from });
    for (const [member, { cluster, faults }] of this.#faults) {
      if (cluster === run?.setting.cluster) events.push({ type: 'faults', from: member, faults });
    }
    return events;
  }

  /** Sends the replica's state to a screen that has just opened. A crashed or frozen replica would publish no batch. */
  sendSnapshot(to: MemberId): void {
    const { run, network } = this.#session;
    if (!run || !this.#isPublic) return;
    const store = run.membership.members.includes(to) ? null : this.#currentStore();
    const storeReport = store && buildStoreReport(run, store);
    const messages = [this.#summaryBatch(), this.#currentReport(), storeReport];
    network.relays.messenger.send(to, messages.filter((one) => one !== null).map(encodeSection));
  }

  /** Makes the next regular report complete for `peer`. A seat has its own store, so the watchers get no copy for it. */
  onLinkUp(peer: MemberId): void {
    this.#filter.forget();
    if (!this.#session.run?.membership.members.includes(peer)) this.#storeDueAt = 0;
  }

  /** Records that the replica's trace has just been sent; `null` if it is invalid. */
  traced(batch: TraceBatch<unknown> | null): void {
    this.#lastBatch = batch;
    this.#filter.traced(this.#session.clock.now());
  }

  /** The store of the replica of `run` has changed. */
  onStore(run: EpochRun, update: Store): void {
    this.#store = { run, update };
    this.#reportStore();
  }

  /** Sends the periodic reports; call it every second or two. `members` counts this member and its linked peers. */
  tick(members: number): void {
    const { roomConfig, machine, clock, traces } = this.#session;
    // In a large room, hidden pages and relays get no trace, and rely on these reports.
    if (roomConfig?.relayed || members > limits.smallRoomMax) this.report(traces.sender.served);
    else this.reportChange();
    const isDue = clock.now() >= this.#storeDueAt;
    if (isDue && machine?.condition === 'running') this.#reportStore();
    if (machine?.condition === 'running') this.#reportWriters();
  }

  /** After a removal, a facilitator must know who wrote what. Its own replica does not, if it took a snapshot of another. */
  #reportWriters(): void {
    const { id, run, network, moderation, facilitators, clock } = this.#session;
    const store = this.#currentStore();
    if (!run || !store || !this.#isPublic || !moderation.rules.hasRemoved) return;
    if (clock.now() < this.#writersDueAt) return;
    this.#writersDueAt = clock.now() + storeRepeatMs;
    for (const to of facilitators) {
      if (to !== id && run.membership.members.includes(to))
        network.relays.messenger.send(to, [encodeSection(buildStoreReport(run, store))]);
    }
  }

  get #isPublic(): boolean {
    return Boolean(this.#session.run?.seated) && !this.#session.isSecret;
  }

  #currentReport(): MachineReport | null {
    const { run, machine, mesh, controls, lag, stretcher } = this.#session;
    if (!run?.machine || !machine) return null;
    const settings = { ...controls.settings, faults: declaredFaults(run, mesh) };
    const delay = stretcher.report;
    return { ...buildMachineReport(run, machine, settings, lag()), ...(delay && { delay }) };
  }

  /** The last batch of this epoch without its steps, which a new screen must not show as if they had just happened. */
  #summaryBatch(): TraceBatch<unknown> | null {
    const batch = this.#lastBatch;
    if (!batch || batch.cluster !== this.#session.run?.setting.cluster) return null;
    return { ...batch, heard: {}, events: [] };
  }

  #currentStore(): Store | null {
    const { run } = this.#session;
    return run?.seated && this.#store?.run === run ? this.#store.update : null;
  }

  #reportStore(): void {
    const { id, run, network, clock } = this.#session;
    const update = this.#currentStore();
    if (!run || !update) return;
    this.#storeDueAt = clock.now() + storeRepeatMs;
    this.#session.emit({ ...update, from: id });
    network.relays.reportStore(() => encodeSection(buildStoreReport(run, update)));
  }
}
