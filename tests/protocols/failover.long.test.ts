/** A client waits no longer than the protocol needs to replace its leader. */
import { describe, expect, test } from 'vitest';
import { type ScriptAction, quietWorld } from '#protocols/shared/checking/schedule.ts';
import { periodsPerRetry } from '#protocols/shared/client/core.ts';
import { type ProfileName, profiles } from '#protocols/shared/contract/timing.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import type { ClientCall } from '#runtime/simulator/clients.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { injectStep, assertNoViolation, runUntil } from './fixtures/simulation-driver.ts';
import { harnessOf, logProtocols } from './fixtures/harnesses.ts';
import { put } from './fixtures/ids.ts';

const delayMin = 5;

/** A room with a client at each seat, and as many watchers. Watcher i begins with replica i. All have written once. */
class Room {
  readonly simulation: Simulation;
  /** Requests that clients have sent, including repeats. */
  sent = 0;

  constructor(name: ProtocolName, nodes: number, pace: ProfileName) {
    const network = { ...quietWorld.network, delayMin };
    const world = { ...quietWorld, nodes, clients: 2 * nodes, pace, network };
    this.simulation = new Simulation({
      harness: harnessOf(name),
      world,
      checkers: 'off',
      arrived: ({ packet }) => {
        if (packet.type === 'requests') this.sent += packet.requests.length;
      },
    });
    this.simulation.start();
    this.answer(this.askAll('write'));
    this.sent = 0;
  }

  get now(): number {
    return this.simulation.queue.now;
  }

  askAll(what: 'write' | 'read'): ClientCall[] {
    const { clients } = this.simulation;
    const first = clients.history.length;
    for (const i of clients.present().keys()) {
      if (what === 'write') clients.ask(i, put('x', `${first + i}`));
      else clients.query(i, 'x', 'index');
    }
    return clients.history.slice(first);
  }

  answer(asked: readonly ClientCall[]): void {
    this.until(() => asked.every(({ answeredAt }) => answeredAt !== null));
  }

  until(isDone: () => boolean): void {
    const end = this.now + 20 * this.simulation.timing.electionTicksMax;
    while (!isDone() && this.now < end) assertNoViolation(this.simulation.runNext());
    expect(isDone()).toBe(true);
  }

  /** Runs until a replica other than `old` leads, and has committed the log with which it began. */
  untilNewLeaderCommits(old: number): void {
    const { simulation } = this;
    this.until(() => ![-1, old].includes(simulation.leader()));
    const leader = simulation.leader();
    const { lastIndex = 0 } = simulation.summary(leader) ?? {};
    this.until(() => (simulation.summary(leader)?.commitIndex ?? 0) >= lastIndex);
  }
}

const faults = {
  crash: (machine: number): ScriptAction => ({ type: 'crash', machine, write: 'lost' }),
  pause: (machine: number): ScriptAction => ({ type: 'pause', machine }),
  cut: (leader: number): ScriptAction => ({
    type: 'cut',
    from: [leader],
    to: [0, 1, 2],
    bothWays: true,
  }),
};

describe.each(['raft', 'multipaxos', 'vr', 'zab'] as const)('%s', (name) => {
  // The moment of the call is a part of the shortest election timeout, counted from the fault.
  test.each([
    ['write', 'crash', 'wifi', -0.004],
    ['write', 'crash', 'wifi', 0],
    ['write', 'crash', 'wifi', 0.7],
    ['write', 'crash', 'lecture', 0],
    ['write', 'crash', 'fast', 0],
    ['write', 'pause', 'wifi', 0.7],
    ['write', 'cut', 'wifi', 0],
    ['read', 'crash', 'wifi', 0],
    ['read', 'cut', 'wifi', 0],
  ] as const)(
    '[R41] a %s follows the new leader at once: %s, %s, at %d',
    (what, fault, pace, at) => {
      const room = new Room(name, 3, pace);
      const { simulation } = room;
      const { electionTicksMin, flightTicks } = simulation.timing;
      const old = simulation.leader();
      const wait = () =>
        runUntil(simulation, room.now + Math.round(Math.abs(at) * electionTicksMin));
      const early = at < 0 ? room.askAll(what) : null;
      if (early) wait();
      injectStep(simulation, faults[fault](old));
      if (!early) wait();
      const asked = early ?? room.askAll(what);
      room.untilNewLeaderCommits(old);
      const commitsAt = room.now;
      room.answer(asked);
      // A round trip includes a write to the disk. Reads that arrive during a round wait for the next one (R36).
      const trip = 2 * (delayMin + flightTicks) + quietWorld.disk.delayMin;
      expect(room.now - commitsAt).toBeLessThanOrEqual((what === 'write' ? 3 : 4) * trip);
      expect(room.sent).toBeLessThanOrEqual(5 * asked.length);
    },
  );
});

test.each(logProtocols.filter((name) => protocolNamed(name).signed))(
  '%s: after a crash, a client waits hardly longer than one that asks all replicas at once',
  (name) => {
    const [usual = 0, least = 0] = [false, true].map((asksAll) => {
      const room = new Room(name, 4, 'wifi');
      const { clients } = room.simulation;
      injectStep(room.simulation, faults.crash(0));
      const crashedAt = room.now;
      clients.ask(2, put('x', 'tea'));
      if (asksAll) clients.retry(2);
      room.answer(clients.history.slice(-1));
      return room.now - crashedAt;
    });
    // Two periods of the client's timer, and one for the timeouts that replicas draw at random.
    expect(usual - least).toBeLessThan((3 * profiles.wifi.clientRetryTicks) / periodsPerRetry);
  },
);
