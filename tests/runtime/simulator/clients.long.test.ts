/** Clients that leave or are refused never block the others, in any protocol that has clients. */
import { describe, expect, test } from 'vitest';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import { harnessOf, logProtocols } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { present } from '../../setup/present.ts';

const essay: Command = { op: 'put', key: 'essay', value: 'x'.repeat(limits.valueCharactersMax) };
const essaysThatFill = limits.resultBytesMax / (2 * limits.valueCharactersMax);

/** A cluster after two seconds, with its clients' answers. */
class Room {
  readonly #simulation: Simulation;

  constructor(protocol: ProtocolName, clients: number) {
    const harness = harnessOf(protocol);
    this.#simulation = new Simulation({ harness, world: { ...quietWorld, nodes: 4, clients } });
    this.#simulation.start();
    this.run(2_000);
  }

  run(ticks: number): void {
    const { queue } = this.#simulation;
    const until = queue.now + ticks;
    while (queue.next <= until) expect(this.#simulation.runNext()).toBeNull();
    queue.now = until;
  }

  ask(client: number, ...commands: readonly Command[]): void {
    this.#simulation.clients.ask(client, ...commands);
  }

  vanish(client: number): void {
    this.#simulation.inject({ type: 'vanish', at: this.#simulation.queue.now, client });
  }

  /** The encoded size of the client table in a replica's checkpoint. */
  get tableBytes(): number {
    const { sessions } = present(this.#simulation.machines[0]?.service).checkpoint();
    return Buffer.byteLength(JSON.stringify(sessions));
  }

  /** The answer that a client gets to one write within half a second. */
  write(client: number, value: string): string {
    this.ask(client, { op: 'put', key: 'colour', value });
    this.run(500);
    const { result } = this.#simulation.clients.history.at(-1) ?? {};
    return result ? (result.ok ? 'done' : result.error) : 'no answer';
  }
}

describe.each(sampleProtocols(logProtocols))('%s', (protocol) => {
  test('a tab that closes with unacknowledged long texts blocks nobody', () => {
    const room = new Room(protocol, 2);
    room.ask(0, ...Array.from({ length: essaysThatFill }, () => essay));
    room.run(1);
    room.vanish(0);
    room.run(2_000);
    for (let i = 0; i < 10; i++) expect(room.write(1, `teal ${i}`)).toBe('done');
  });

  test('[T10] kept results count as they are encoded', () => {
    const room = new Room(protocol, 1);
    const value = '\u0001'.repeat(limits.valueCharactersMax);
    expect(room.write(0, value)).toBe('done');
    room.ask(0, ...Array<Command>(30).fill({ op: 'get', key: 'colour' }));
    room.run(2_000);
    expect(Math.abs(room.tableBytes - limits.resultBytesMax)).toBeLessThan(6 * value.length);
  });

  test('a client that was refused because of too much in flight can continue', () => {
    const room = new Room(protocol, 2);
    room.ask(0, ...Array.from({ length: 2 * essaysThatFill }, () => essay));
    room.run(4_000);
    for (let i = 0; i < 3; i++) expect(room.write(0, `teal ${i}`)).toBe('done');
  });
});
