/** The invariants of Zab, checked from outside the replicas. */
import type { Checker, DiskLookup, Violation } from '#protocols/shared/checking/checker.ts';
import { ServiceInvariants } from '#protocols/shared/checking/service-invariants.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import { Violations } from '#protocols/shared/kit/incarnations.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { logKey, snapshotPositionOf } from '#protocols/shared/log/durable.ts';
import {
  entryAt,
  lastIndexOf,
  latestConfiguration,
  termAt,
  type LogEntry,
} from '#protocols/shared/log/log.ts';
import type { ZabNote } from '../events.ts';
import type { ZabMessage } from '../messages.ts';
import type { ZabEffect, ZabState } from '../state.ts';

export class ZabInvariants implements Checker<ZabMessage, ZabState, ZabNote> {
  readonly #diskOf: DiskLookup;
  readonly #violations = new Violations();
  readonly #serviceInvariants = new ServiceInvariants('ZBI1');
  readonly #liars = new Set<ReplicaId>();
  /** The epochs whose discovery has succeeded. */
  readonly #discoveredEpochs = new Set<number>();
  /** Every proposed transaction, by index and then by epoch. */
  readonly #proposedEntries: Map<number, LogEntry>[] = [];
  /** From index 1: the epoch of each committed transaction, and the epoch in which it was committed. */
  readonly #committedEpochs: { readonly term: number; readonly inEpoch: number }[] = [];

  constructor(diskOf: DiskLookup) {
    this.#diskOf = diskOf;
  }

  check(state: Readonly<ZabState>, effects: readonly ZabEffect[]): readonly Violation[] {
    const { self, role, currentEpoch, currentTerm, commitIndex, log } = state;
    for (const effect of effects) {
      if (effect.type === 'note' && effect.note.note === 'discovered') this.#checkNewLeader(state);
      if (effect.type !== 'persist') continue;
      for (const write of effect.writes) {
        const index = write.type === 'put' && /^log\/(\d+)$/.exec(write.key)?.[1];
        if (index) this.#checkWrittenEntry(state, Number(index));
      }
    }
    while (this.#committedEpochs.length < commitIndex) this.#checkCommitted(state);
    const known = this.#committedEpochs[commitIndex - 1];
    const ownEpoch = termAt(log, commitIndex);
    if (known && known.term !== ownEpoch) {
      this.#violations.fail('ZBI1', `${self} has committed another entry ${commitIndex}`);
    }
    if (currentEpoch > currentTerm) {
      this.#violations.fail('ZBI7', `the label of ${self} is above its promise`);
    }
    if (role.name === 'stopped') this.#violations.fail('A1', `${self} saw that ${role.reason}`);
    this.#serviceInvariants.check(self, effects, this.#violations.list);
    return this.#violations.drain();
  }

  checkSent(self: ReplicaId, effect: ZabEffect): readonly Violation[] {
    if (effect.type !== 'send') return [];
    if (this.#isOnDisk(self, effect.message)) return [];
    const text = `${self} sent ${effect.message.type} before its disk had what it says`;
    return [{ id: 'ZBI6', text }];
  }

  /** Whether the disk has what `message` promises or acknowledges, or is in a later epoch already (ZBI6). */
  #isOnDisk(self: ReplicaId, message: ZabMessage): boolean {
    switch (message.type) {
      case 'NewEpoch':
      case 'AckEpoch':
        return this.#storedEpoch(self, 'acceptedEpoch') >= message.epoch;
      case 'AckNewLeader':
      case 'Ack': {
        const currentEpoch = this.#storedEpoch(self, 'currentEpoch');
        if (currentEpoch !== message.epoch) return currentEpoch > message.epoch;
        return this.#hasStoredEntry(self, message.index);
      }
      default:
        return true;
    }
  }

  markCrashed(): void {}

  markByzantine(self: ReplicaId): void {
    this.#liars.add(self);
  }

  /** An epoch has one leader (ZBI2), which holds all that older epochs committed (ZBI4). */
  #checkNewLeader({ self, currentTerm: epoch, log }: ZabState): void {
    if (this.#discoveredEpochs.has(epoch))
      this.#violations.fail('ZBI2', `two leaders in epoch ${epoch}`);
    this.#discoveredEpochs.add(epoch);
    // Equal zxids imply equal histories up to there, so checking the last committed transaction is enough.
    const index = 1 + this.#committedEpochs.findLastIndex(({ inEpoch }) => inEpoch < epoch);
    if (index > log.baseIndex && termAt(log, index) !== this.#committedEpochs[index - 1]?.term) {
      this.#violations.fail(
        'ZBI4',
        `${self} begins epoch ${epoch}, and lacks committed entry ${index}`,
      );
    }
  }

  /** A zxid names one transaction, made by the leader of its epoch (ZBI3). Epochs never decrease along a log (ZBI7). */
  #checkWrittenEntry({ self, role, currentTerm, log }: ZabState, index: number): void {
    const entry = entryAt(log, index);
    if (!entry) return;
    const byEpoch = (this.#proposedEntries[index] ??= new Map());
    const known = byEpoch.get(entry.term) ?? entry;
    const isOwn = role.name === 'leader' && entry.term === currentTerm;
    if (!byEpoch.has(entry.term) && !isOwn && this.#liars.size === 0) {
      this.#violations.fail(
        'ZBI3',
        `${self} made entry ${index} of epoch ${entry.term}, which it does not lead`,
      );
    }
    byEpoch.set(entry.term, known);
    if (!isSame(known, entry)) {
      this.#violations.fail('ZBI3', `two entries ${index} in epoch ${entry.term}`);
    }
    if (entry.term < (termAt(log, index - 1) ?? 0)) {
      this.#violations.fail('ZBI7', `entry ${index} of ${self} follows one of a newer epoch`);
    }
  }

  /** Records the next newly committed transaction, and checks that a majority of disks holds it (ZBI5). */
  #checkCommitted({ self, currentTerm: inEpoch, log }: ZabState): void {
    const index = this.#committedEpochs.length + 1;
    const term = termAt(log, index) ?? this.#proposedEntries[index]?.keys().next().value ?? 0;
    this.#committedEpochs.push({ term, inEpoch });
    if (index > lastIndexOf(log) || index < log.baseIndex) return;
    const { voters } = latestConfiguration(log).configuration;
    const holders = voters.filter(
      (id) =>
        this.#liars.has(id) ||
        (this.#storedEpoch(id, 'currentEpoch') >= inEpoch && this.#hasStoredEntry(id, index, term)),
    );
    if (holders.length >= majority(voters.length)) return;
    this.#violations.fail(
      'ZBI5',
      `${self} commits entry ${index}, which no majority holds with label ${inEpoch}`,
    );
  }

  #storedEpoch(id: ReplicaId, key: string): number {
    return Number(this.#diskOf(id).get(key) ?? 0);
  }

  #hasStoredEntry(id: ReplicaId, index: number, term?: number): boolean {
    const disk = this.#diskOf(id);
    const entry = disk.get(logKey(index)) as { readonly term: number } | undefined;
    if (!entry) return index <= (snapshotPositionOf(disk)?.index ?? 0);
    return term === undefined || entry.term === term;
  }
}
