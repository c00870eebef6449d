/** A PBFT cluster that tests drive step by step. */
import { pbftHarness } from '#protocols/pbft/faults/index.ts';
import type { PbftMessage } from '#protocols/pbft/messages.ts';
import type { PbftNote } from '#protocols/pbft/events.ts';
import type { PbftState } from '#protocols/pbft/state.ts';
import { TestCluster, type TestClusterOptions } from '../fixtures/test-cluster.ts';
import { put, r } from '../fixtures/ids.ts';

export type PbftClusterOptions = TestClusterOptions<PbftMessage, PbftState, PbftNote>;

/** A state of 480,000 characters once all keys are written. */
const keys = 40;
const value = 'v'.repeat(12_000);

export class PbftTestCluster extends TestCluster<PbftMessage, PbftState, PbftNote> {
  #written = 0;

  constructor(n: number, options: PbftClusterOptions = {}) {
    super(n, pbftHarness, options);
  }

  /** Writes `count` large values, 25 a second, without waiting for answers. */
  writeOn(count: number): void {
    for (let i = 0; i < count; i++) {
      this.simulation.clients.ask(0, put(`k${this.#written++ % keys}`, value));
      this.run(40);
    }
  }

  /** The notes of replica `i` with this name. */
  noted<T extends PbftNote['note']>(i: number, name: T) {
    return this.notes.flatMap(({ self, note }) =>
      self === r(i) && note.note === name ? [note as Extract<PbftNote, { note: T }>] : [],
    );
  }
}
