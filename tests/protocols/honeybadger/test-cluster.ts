/** A simulated cluster of HoneyBadger for tests that drop messages by their content. */
import type { BadgerNote } from '#protocols/honeybadger/events.ts';
import type { BadgerMessage } from '#protocols/honeybadger/messages.ts';
import type { BadgerState } from '#protocols/honeybadger/state.ts';
import { badgerHarness } from '#protocols/honeybadger/faults/index.ts';
import { TestCluster, type TestClusterOptions } from '../fixtures/test-cluster.ts';
import { put } from '../fixtures/ids.ts';

export type BadgerClusterOptions = TestClusterOptions<BadgerMessage, BadgerState, BadgerNote>;

/** Client i sends its commands to replica i first. */
export class BadgerTestCluster extends TestCluster<BadgerMessage, BadgerState, BadgerNote> {
  constructor(n = 4, options: BadgerClusterOptions = {}) {
    super(n, badgerHarness, { clients: n, ...options });
  }

  /** Drops the messages for which `isLost` holds, by the places of sender and receiver. */
  lose(isLost: (from: number, to: number, message: BadgerMessage) => boolean): void {
    this.stop = (from, to, message) => isLost(this.placeOf(from), this.placeOf(to), message);
  }

  ask(client: number, ...values: readonly string[]): void {
    this.simulation.clients.ask(client, ...values.map((value) => put('x', value)));
  }

  /** Adds a delay to all links of replica `i`, both ways. */
  slowDown(i: number, delay: number): void {
    const faults = { delay, jitter: 0, loss: 0, duplicate: 0, reorder: 0 };
    const others = [...this.simulation.machines.keys()].filter((other) => other !== i);
    this.inject({ type: 'link', machine: i, peers: others, cut: null, faults });
    for (const machine of others) {
      this.inject({ type: 'link', machine, peers: [i], cut: null, faults });
    }
  }

  /** Client 0 writes `count` values to 10 keys, one in every `ticks`, without waiting for answers. */
  writeEvery(ticks: number, count: number, characters = 1): void {
    const { clients } = this.simulation;
    for (let i = 0; i < count; i++) {
      const { length } = clients.history;
      clients.ask(0, put(`k${length % 10}`, `${length}`.padEnd(characters, 'v')));
      this.run(ticks);
    }
  }

  /** The places in the subset of slot `n` at replica `i`. */
  subset(i: number, n = 1): number[] | undefined {
    return this.state(i)
      .slots.get(n)
      ?.subset?.map(({ proposer }) => proposer);
  }

  /** The values that replica `i` has executed in slot `n`. */
  values(i: number, n = 1): unknown[] | undefined {
    const batch = this.state(i).slots.get(n)?.executedBatch;
    return batch?.map(({ command }) => 'value' in command && command.value);
  }

  executed(): number[] {
    return this.states().map(({ executed }) => executed);
  }

  /** The places of the replicas that reported this event, once each. */
  reporters(name: BadgerNote['note']): number[] {
    const told = this.notes.filter(({ note }) => note.note === name);
    return [...new Set(told.map(({ self }) => this.placeOf(self)))].sort();
  }

  types(from = 0): Set<string> {
    return new Set(this.sent.slice(from).map(({ message }) => message.type));
  }
}
