/** The safety invariants of VR, checked from outside after every step. The simulator checks convergence (VRI8). */
import type { Checker, DiskLookup, Violation } from '#protocols/shared/checking/checker.ts';
import { ServiceInvariants } from '#protocols/shared/checking/service-invariants.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { DurableState } from '#protocols/shared/contract/replica.ts';
import { Violations, Incarnations } from '#protocols/shared/kit/incarnations.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { logKey, snapshotPositionOf } from '#protocols/shared/log/durable.ts';
import { entryAt, lastIndexOf, type LogEntry } from '#protocols/shared/log/log.ts';
import type { VrNote } from '../events.ts';
import type { VrMessage } from '../messages.ts';
import { primaryOf } from '../rules.ts';
import type { VrEffect, VrState } from '../state.ts';

interface Incarnation {
  readonly state: Readonly<VrState>;
  role: VrState['role'] | null;
  view: number;
  lastNormalView: number;
  commitNumber: number;
}

export class VrInvariants implements Checker<VrMessage, VrState, VrNote> {
  readonly #diskOf: DiskLookup;
  readonly #violations = new Violations();
  readonly #serviceInvariants = new ServiceInvariants('VRI1');
  readonly #incarnations = new Incarnations<VrState, Incarnation>((state) => ({
    state,
    role: null,
    view: 0,
    lastNormalView: 0,
    commitNumber: 0,
  }));
  /** Each committed entry, and the view in which its commit was first seen, by operation number. */
  readonly #committedByOp = new Map<number, { readonly entry: LogEntry; readonly view: number }>();
  /** Each primary's log (`#primaryLogs`) and the entries of its Prepares (`#preparedEntries`), by view and operation number. */
  readonly #primaryLogs = new Map<number, Map<number, LogEntry>>();
  readonly #preparedEntries = new Map<string, LogEntry>();
  #isMemoryOnly = false;

  constructor(diskOf: DiskLookup) {
    this.#diskOf = diskOf;
  }

  check(state: Readonly<VrState>, effects: readonly VrEffect[]): readonly Violation[] {
    const { self, role } = state;
    const violations = this.#violations;
    const incarnation = this.#incarnations.getOrCreate(state);
    this.#isMemoryOnly = state.isMemoryOnly;
    if (role.name === 'leader') this.#checkPrimary(state, incarnation.role !== role);
    if (role.name === 'stopped') violations.fail('VRI2', `${self} stopped: ${role.reason}`);
    this.#checkMonotonic(incarnation);
    this.#checkCommitsAgree(incarnation);
    this.#checkLastNormalView(state);
    this.#serviceInvariants.check(self, effects, violations.list);
    for (const effect of effects) {
      if (effect.type === 'note') this.#checkNote(state, effect.note);
    }
    incarnation.role = role;
    incarnation.view = state.currentTerm;
    incarnation.lastNormalView = state.lastNormalView;
    incarnation.commitNumber = state.commitIndex;
    return violations.drain();
  }

  /** The view, the last normal view and the commit number never decrease, and stay within their bounds (VRI4, VRI6). */
  #checkMonotonic(incarnation: Incarnation): void {
    const { self, currentTerm: view, lastNormalView, commitIndex: commit, log } = incarnation.state;
    if (
      lastNormalView > view ||
      view < incarnation.view ||
      lastNormalView < incarnation.lastNormalView
    ) {
      this.#violations.fail(
        'VRI4',
        `${self} went back to view ${view} with label ${lastNormalView}`,
      );
    }
    if (commit < incarnation.commitNumber || commit > lastIndexOf(log)) {
      this.#violations.fail('VRI6', `${self} has commit number ${commit}`);
    }
  }

  /** Checks that the entries committed in this step equal those that others committed at the same numbers (VRI1). */
  #checkCommitsAgree(incarnation: Incarnation): void {
    const { self, currentTerm: view, commitIndex, log } = incarnation.state;
    for (let op = incarnation.commitNumber + 1; op <= commitIndex; op++) {
      const entry = entryAt(log, op);
      if (!entry) continue;
      const recorded = this.#committedByOp.get(op);
      if (!recorded) {
        this.#committedByOp.set(op, { entry, view });
      } else if (!isSame(entry, recorded.entry)) {
        this.#violations.fail('VRI1', `${self} committed another operation ${op}`);
      }
    }
  }

  /** The log's last operation was in the log of the primary of `lastNormalView` (VRI5). */
  #checkLastNormalView({ self, lastNormalView, commitIndex, log }: Readonly<VrState>): void {
    const op = lastIndexOf(log);
    const last = log.entries.at(-1);
    if (!last || op <= commitIndex) return;
    // The primary may have had this operation only in a snapshot.
    const primaryEntry =
      this.#primaryLogs.get(lastNormalView)?.get(op) ?? this.#committedByOp.get(op)?.entry;
    if (isSame(last, primaryEntry)) return;
    const text = `${self} has label ${lastNormalView} on a log that the primary never had`;
    this.#violations.fail('VRI5', text);
  }

  /** No request is in the log twice (VRI7), and snapshots of one operation are equal (VRI1). */
  #checkNote({ self, snapshot }: Readonly<VrState>, note: VrNote): void {
    if (note.note === 'repeated') {
      this.#violations.fail('VRI7', `operation ${note.index} repeats operation ${note.first}`);
    }
    if (note.note === 'compacted') {
      this.#serviceInvariants.checkSnapshot(
        self,
        note.lastIncludedIndex,
        snapshot?.data,
        this.#violations.list,
      );
    }
  }

  /** Records the log of a primary. A new one must hold all that earlier views committed (VRI2). */
  #checkPrimary({ self, currentTerm: view, log }: Readonly<VrState>, isNew: boolean): void {
    const recorded = this.#primaryLogs.get(view) ?? new Map<number, LogEntry>();
    this.#primaryLogs.set(view, recorded);
    for (let op = lastIndexOf(log); op > log.baseIndex && (isNew || !recorded.has(op)); op--) {
      recorded.set(op, entryAt(log, op) as LogEntry);
    }
    if (!isNew) return;
    for (const [op, committed] of this.#committedByOp) {
      if (committed.view >= view || op <= log.baseIndex) continue;
      if (isSame(committed.entry, entryAt(log, op))) continue;
      return this.#violations.fail(
        'VRI2',
        `${self} starts view ${view} without committed operation ${op}`,
      );
    }
  }

  checkSent(self: ReplicaId, effect: VrEffect): readonly Violation[] {
    if (effect.type !== 'send') return [];
    const { message } = effect;
    if (message.type === 'Prepare') {
      const first = message.op - message.entries.length + 1;
      for (const [i, entry] of message.entries.entries()) {
        const key = `${first + i} in view ${message.view}`;
        if (!isSame(entry, this.#preparedEntries.get(key) ?? entry)) {
          this.#violations.fail('VRI3', `${self} prepared two operations ${key}`);
        }
        this.#preparedEntries.set(key, entry);
      }
    }
    if (!this.#isMemoryOnly && !isBackedByDisk(message, this.#diskOf(self))) {
      this.#violations.fail('VRI4', `${self} sent a ${message.type} that its disk does not back`);
    }
    return this.#violations.drain();
  }

  /** Forgets views whose start never reached the disk: no peer saw them, so they may start again with another log. */
  markCrashed(self: ReplicaId): void {
    const voters = this.#incarnations.end(self)?.state.voters;
    const disk = this.#diskOf(self);
    // In memory-only mode, the disk records only the start of view 0.
    if (!voters || (this.#isMemoryOnly && disk.size > 0)) return;
    const [, lastNormal] = storedViews(disk);
    for (const view of this.#primaryLogs.keys()) {
      if (view > lastNormal && primaryOf(view, voters) === self) this.#primaryLogs.delete(view);
    }
  }

  markByzantine(self: ReplicaId): void {
    this.#incarnations.end(self);
  }
}

function storedViews(disk: DurableState): readonly [number, number] {
  return (disk.get('view') ?? [-1, -1]) as [number, number];
}

/** Whether the disk holds the state that `message` promises, or the state of a later view (K2). */
function isBackedByDisk(message: VrMessage, disk: DurableState): boolean {
  const [view, lastNormal] = storedViews(disk);
  if (message.type === 'DoViewChange') return view >= message.view;
  if (message.type === 'StartView' || message.type === 'Prepare') return lastNormal >= message.view;
  if (message.type !== 'PrepareOk' || lastNormal > message.view) return true;
  const hasOp =
    disk.has(logKey(message.op)) || message.op <= (snapshotPositionOf(disk)?.index ?? 0);
  return lastNormal === message.view && hasOp;
}
