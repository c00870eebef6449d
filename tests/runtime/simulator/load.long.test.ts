/** Busy runs: the seeds' draws, and the violations that the simulator finds. */
import { describe, expect, test } from 'vitest';
import type { Effect, Event, Replica } from '#protocols/shared/contract/replica.ts';
import type { Script, ScriptStep, ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { RequestLoopCheck } from '#runtime/simulator/checks/request-loops.ts';
import { runScript, runSeed } from '#runtime/simulator/run.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { busySwarm, drawSwarm } from '#runtime/simulator/faults/swarm.ts';
import { raftHarness, raftScriptOf } from './fixtures.ts';
import { nonEmpty } from '../../setup/present.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

type AnyReplica = Replica<unknown, unknown, unknown>;
type AnyEffect = Effect<unknown, unknown>;

/** The protocol of the fixtures, with a changed step function. */
function changed(
  step: (replica: AnyReplica, event: Event<unknown>) => readonly AnyEffect[],
): AnyHarness {
  const create: AnyHarness['create'] = (context, snapshots) => {
    const replica = raftHarness.create(context, snapshots);
    return {
      get state() {
        return replica.state;
      },
      step: (event) => step(replica, event),
    };
  };
  return { ...raftHarness, create };
}

/** Heals all machines after 3 s, while clients go on writing. */
function healed(steps: readonly ScriptStep[] = [], world: Partial<ScriptWorld> = {}): Script {
  const heal: ScriptStep = { type: 'heal', at: 3_000, core: [0, 1, 2], writeEvery: 40 };
  return raftScriptOf([heal, ...steps], 60_000, { nodes: 3, clients: 4, ...world });
}

describe('seeds of busy runs', () => {
  const swarms = Array.from({ length: 60 }, (_, seed) => busySwarm(drawSwarm(seed, 5)));

  test('some have many clients, and some only one', () => {
    const clients = swarms.map(({ world }) => world.clients);
    expect(Math.max(...clients)).toBe(31);
    expect(Math.min(...clients)).toBe(1);
  });

  test('some write many texts of maximum length at once', () => {
    const long = swarms.filter(({ world }) => world.charactersMax === limits.valueCharactersMax);
    expect(long.length).toBeGreaterThan(10);
    for (const { rates } of swarms) expect(rates.flood.every).toBeGreaterThan(0);
  });

  test('every run is healed in the end, and clients go on writing', () => {
    const { violation, steps } = runSeed(
      { harness: raftHarness },
      { seed: 2, nodes: 5, mode: 'busy', eventsMax: bySuiteSize({ quick: 1_000, full: 5_000 }) },
    );
    expect(violation).toBeNull();
    expect(steps.find(({ type }) => type === 'heal')).toMatchObject({ writeEvery: 40 });
  });
});

describe('after the healing, while clients write', () => {
  test('an honest cluster converges', () => {
    const { violation, commits } = runScript({ harness: raftHarness }, healed());
    expect(violation).toBeNull();
    expect(commits).toBeGreaterThan(10);
  });

  test('a replica that does not catch up is found', () => {
    const cut: ScriptStep = { type: 'cut', at: 3_001, from: [2], to: [0, 1], bothWays: true };
    const { violation } = runScript({ harness: raftHarness }, healed([cut]));
    expect(violation).toMatchObject({ id: 'I17' });
    expect(violation?.text).toBe('1 replica stays behind while clients write');
  });

  describe('a backlog of 256 requests', () => {
    const backlog = [0, 1, 2, 3].map((client): ScriptStep => ({
      type: 'flood',
      at: 2_999,
      client,
      texts: 64,
    }));
    const cut: ScriptStep = { type: 'cut', at: 3_001, from: [2], to: [0, 1], bothWays: true };
    const mendAfter = (timeouts: number): ScriptStep => {
      const at = cut.at + timeouts * profiles.fast.electionTicksMax;
      return { type: 'mend', at, from: [2], to: [0, 1] };
    };
    const run = (steps: readonly ScriptStep[]) => {
      const heal: ScriptStep = { type: 'heal', at: 3_000, core: [0, 1, 2], writeEvery: 1_000 };
      const script = raftScriptOf([...backlog, heal, ...steps], 200_000, { nodes: 3, clients: 4 });
      return runScript({ harness: raftHarness }, script);
    };

    test('gives a replica more than twice the usual 50 timeouts to catch up', () => {
      const { violation, commits } = run([cut, mendAfter(150)]);
      expect(violation).toBeNull();
      expect(commits).toBeGreaterThan(256);
    });

    test('hides no replica that stays behind for longer', () => {
      expect(run([cut, mendAfter(200)]).violation).toMatchObject({ id: 'I17' });
    });
  });

  test('a client that is refused for ever is found', () => {
    const refusing = changed((replica, event) =>
      replica.step(event).map((effect) => {
        if (effect.type !== 'reply' || effect.reply.type !== 'done') return effect;
        const result = { ok: false, error: 'too-many-in-flight', value: null } as const;
        return { ...effect, reply: { ...effect.reply, result } };
      }),
    );
    const { violation } = runScript({ harness: refusing }, healed());
    expect(violation).toMatchObject({ id: 'I17' });
    expect(violation?.text).toMatch(/^client .* is refused for ever$/);
  });
});

test('[I17] the writes of present clients do not excuse a leader that never comes to rest', () => {
  const honest = harnessOf('jolteon');
  let now = (): number => 0;
  const summarize: AnyHarness['protocol']['summarize'] = (state) => ({
    ...honest.protocol.summarize(state),
    term: Math.floor(now() / 1_000),
  });
  const { violation } = runSeed(
    {
      harness: { ...honest, protocol: { ...honest.protocol, summarize } },
      onCreated({ queue }) {
        now = () => queue.now;
      },
    },
    { seed: 1, nodes: 4, mode: 'busy', eventsMax: 300, clients: 2 },
  );
  expect(violation?.text).toBe('leaders come and go although nothing is wrong');
});

test.each(['raft', 'noconsensus'] as const)(
  '[I17] %s: a client that starves under load is found',
  (name) => {
    const { violation } = runSeed(
      {
        harness: harnessOf(name),
        onCreated({ network, machines }) {
          const send = network.send.bind(network);
          network.send = (from, to, packet) => {
            if (from !== machines.length) send(from, to, packet);
          };
        },
      },
      { seed: 1, nodes: 3, mode: 'busy', eventsMax: 300, clients: 2 },
    );
    expect(violation?.text).toMatch(/^client .* gets no answer$/);
  },
);

describe('[K11] questions', () => {
  const self = replicaIdOfNumber(0);
  const answer = {
    type: 'receive',
    from: replicaIdOfNumber(1),
    message: { type: 'BLOCKS' },
  } as const;
  const question = (block: string): AnyEffect => ({
    type: 'send',
    to: [replicaIdOfNumber(1)],
    message: { type: 'FETCH', block },
  });
  /** Number of answers in a row that cause `next` until the check finds it. */
  const answersUntilNoticed = (questions: RequestLoopCheck, next: (i: number) => AnyEffect) => {
    for (let i = 0; i < 100; i++)
      if (questions.check({ self, event: answer, effects: [next(i)], state: {} })) return i + 1;
    return null;
  };

  test('that are repeated after each answer are found', () => {
    expect(answersUntilNoticed(new RequestLoopCheck(['FETCH']), () => question('a'))).toBe(21);
  });

  test('that differ each time are allowed, and so are other messages', () => {
    expect(
      answersUntilNoticed(new RequestLoopCheck(['FETCH']), (i) => question(`${i}`)),
    ).toBeNull();
    expect(
      answersUntilNoticed(new RequestLoopCheck(['FETCH-STATE']), () => question('a')),
    ).toBeNull();
  });

  test('that a timer repeats are allowed', () => {
    const questions = new RequestLoopCheck(['FETCH']);
    const timeout = { type: 'timeout', timer: 'fetch' } as const;
    const asked = Array.from({ length: 100 }, () =>
      questions.check({ self, event: timeout, effects: [question('a')], state: {} }),
    );
    expect(nonEmpty(asked).every((violation) => violation === null)).toBe(true);
  });
});
