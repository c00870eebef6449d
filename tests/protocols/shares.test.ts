/** K11: the long texts of one member do not hold up the word of another. */
import { describe, expect, test } from 'vitest';
import { quietWorld } from '#protocols/checking/schedule.ts';
import type { Command } from '#protocols/contract/client.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { Simulation } from '#lib/simulator/simulation.ts';
import { runUntil } from './fixtures/driving.ts';
import { harnessOf, withLog } from './fixtures/harnesses.ts';
import { put } from './fixtures/ids.ts';

/** A batch holds ten of them at most. */
const texts: Command[] = new Array(600).fill(put('a', 'x'.repeat(16_000)));

const signed = withLog.filter((name) => protocolNamed(name).signed);

describe.each([...signed, 'raft', 'vr', 'zab'] as const)('%s', (name) => {
  // Client i sends to replica i mod 4.
  test.each([
    ['another replica', 1],
    ['the same replica', 4],
  ])('[K11] a word sent to %s overtakes half of the texts', (_where, writer) => {
    const network = { ...quietWorld.network, delayMin: 10 };
    const world = { ...quietWorld, nodes: 4, clients: 5, pace: 'wifi', network } as const;
    const simulation = new Simulation({ harness: harnessOf(name), world, checkers: 'off' });
    const { clients, queue } = simulation;
    simulation.start();
    clients.ask(0, put('a', 'first'));
    while (clients.unanswered() > 0) runUntil(simulation, queue.now + 10);
    clients.ask(0, ...texts);
    runUntil(simulation, queue.now + 30);
    clients.ask(writer, put('b', 'word'));
    const word = clients.history.at(-1);
    while (word?.answeredAt === null && queue.now < 10_000) runUntil(simulation, queue.now + 10);
    expect(word?.answeredAt).not.toBeNull();
    const answered = clients.history.filter(({ answeredAt }) => answeredAt !== null);
    expect(answered.length).toBeLessThan(texts.length / 2);
  });
});
