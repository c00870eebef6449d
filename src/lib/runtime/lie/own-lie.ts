/** Makes a lie that a user has written available as one more entry in a protocol's menu of lies. */
import { editSend, send, victimsOf } from '#protocols/shared/byzantine/edits.ts';
import { ownLieId, type BehaviourKind, type Lie } from '#protocols/shared/checking/behaviour.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { FileError, type FileFailure, type Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import {
  compareLieCalls,
  hasLieChanges,
  isUnchangedByLie,
  type LieComparison,
  type LieCall,
} from './comparison.ts';
import type { AnyLiarContext } from './helpers.ts';
import { LieFile } from './lie-file.ts';

export interface LieObserver {
  /** Gets all calls of `lie` in one step of the replica `self`, if there were any. */
  stepped?(self: ReplicaId, calls: readonly LieCall[]): void;
  /** Called after a step in which the lie changed messages, with one comparison for each changed message type. */
  changed?(comparisons: readonly LieComparison[]): void;
  /** Called when the lie's code fails. From then on, the replica behaves honestly. */
  failed?(self: ReplicaId, failure: FileFailure): void;
}

type AnyEffect = Effect<unknown, unknown>;

/** Creates the kind of lie that runs a user's code (`behaviour.source`) in `sandbox`. This lie never throws. */
export function ownLieKind(
  harness: AnyHarness,
  sandbox: Sandbox,
  observer?: LieObserver,
  commandBytesMax = Infinity,
): BehaviourKind<unknown, unknown, unknown> {
  return {
    id: ownLieId,
    title: 'Tell your own lie',
    attacks: 'network',
    waitsFor: 'message',
    forecast: () => 'It does what you wrote.',
    convictedBy: [],
    begin(behaviour, liar) {
      const open = () =>
        new LieFile(behaviour.source ?? '', { sandbox, harness, liar, commandBytesMax });
      return new WrittenLie(open, liar, victimsOf(behaviour, liar), observer).lie;
    },
  };
}

class WrittenLie {
  readonly #liar: AnyLiarContext;
  readonly #victims: readonly ReplicaId[];
  readonly #observer: LieObserver | undefined;
  /** The sandboxed file of the lie; `null` once it has failed. */
  #file: LieFile | null;
  /** The calls of `lie` during the current step. */
  #calls: LieCall[] = [];

  constructor(
    open: () => LieFile,
    liar: AnyLiarContext,
    victims: readonly ReplicaId[],
    observer: LieObserver | undefined,
  ) {
    this.#liar = liar;
    this.#victims = victims;
    this.#observer = observer;
    this.#file = this.#unlessFailed(open);
  }

  readonly lie: Lie<unknown, unknown> = (event, step) => {
    const effects = step(event).flatMap((effect) => this.#edit(effect));
    const calls = this.#calls.splice(0);
    const { self, voters } = this.#liar;
    if (calls.length > 0) this.#observer?.stepped?.(self, calls);
    if (!calls.every(isUnchangedByLie)) {
      this.#observer?.changed?.(compareLieCalls(calls, voters).filter(hasLieChanges));
    }
    return effects;
  };

  /** Applies the lie to one effect. An unchanged effect stays the same object, so it is not counted as a lie. */
  #edit(effect: AnyEffect): readonly AnyEffect[] {
    let isChanged = false;
    const edited = editSend(effect, this.#victims, (honest, to) => {
      // Receivers of equal messages share one effect, so that the host signs once.
      const groups: { sent: readonly unknown[]; to: ReplicaId[] }[] = [];
      for (const id of to) {
        const sent = this.#sentTo(id, honest);
        isChanged ||= !isUnchangedByLie({ honest, sent });
        const group = groups.find((one) => isSame(one.sent, sent));
        if (group) group.to.push(id);
        else groups.push({ sent, to: [id] });
      }
      return groups.flatMap((group) => group.sent.flatMap((one) => send(group.to, one)));
    });
    return isChanged ? edited : [effect];
  }

  #sentTo(id: ReplicaId, honest: unknown): readonly unknown[] {
    const file = this.#file;
    const to = this.#liar.voters.indexOf(id) + 1;
    const call = file && this.#unlessFailed(() => file.rewrite(to, honest));
    if (!call) return [honest];
    this.#calls.push(call);
    return call.sent;
  }

  #unlessFailed<T>(run: () => T): T | null {
    try {
      return run();
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.#file = null;
      this.#observer?.failed?.(this.#liar.self, error.failure);
      return null;
    }
  }
}
