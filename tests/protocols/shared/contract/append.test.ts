/** `append`: in the store, in the check of linearizability, and under every protocol with a log. */
import { describe, expect, test } from 'vitest';
import { checkLinearizability } from '#protocols/shared/checking/linearizability/index.ts';
import { formatWitness } from '#protocols/shared/checking/linearizability/text.ts';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { KeyValueStore } from '#protocols/shared/contract/service/state-machine.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { harnessOf, logProtocols } from '../../fixtures/harnesses.ts';
import { answeredOp, get, registerKey, ok, pendingOp } from '../../fixtures/histories.ts';
import { commonQuota } from '#protocols/shared/contract/service/rights.ts';

const append = (value: string) => ({ op: 'append', key: registerKey, value }) as const;

test('it adds to the end, and an absent key counts as empty', () => {
  const store = new KeyValueStore();
  expect(
    [append('a'), append(' b'), get].map((command) => store.apply(command, commonQuota)),
  ).toEqual([ok('a'), ok('a b'), ok('a b')]);
});

test('a value may reach its limit, and beyond it nothing changes', () => {
  const store = new KeyValueStore();
  const value = 'x'.repeat(limits.valueCharactersMax);
  store.apply(append(value.slice(1)), commonQuota);
  expect(store.apply(append('x'), commonQuota)).toEqual(ok(value));
  expect(store.apply(append('x'), commonQuota)).toEqual({
    ok: false,
    error: 'value-too-long',
    value: null,
  });
  expect(store.entries()).toEqual([[registerKey, value]]);
});

describe('the check of linearizability', () => {
  const first = answeredOp('Ana', [1, 2], append('a'), ok('a'));

  test('shows an append that executed twice', () => {
    const reads = [
      answeredOp('Eva', [3, 4], get, ok('a')),
      answeredOp('Ben', [5, 6], get, ok('aa')),
    ];
    const verdict = checkLinearizability([first, ...reads]);
    expect(verdict.verdict === 'violation' && formatWitness(verdict).split('\n')).toEqual([
      'No order of these operations explains every answer for the key "x":',
      '  Ana  1–2  append "a"  → "a"',
      '  Ben  5–6  get         → "aa"  ← cannot be explained',
    ]);
  });

  test('tells a refusal in words', () => {
    const refused = answeredOp('Ben', [3, 4], append('b'), {
      ok: false,
      error: 'state-full',
      value: 'z',
    });
    const verdict = checkLinearizability([first, refused]);
    expect(verdict.verdict === 'violation' && formatWitness(verdict)).toContain(
      '→ refused: this writer’s share of the store is full',
    );
  });

  test.each([
    ['a', 'ok'],
    ['ab', 'ok'],
    ['abb', 'violation'],
  ])('lets an append without an answer execute once at most: %s is %s', (found, verdict) => {
    const history = [
      first,
      pendingOp('Ben', 3, append('b')),
      answeredOp('Eva', [5, 6], get, ok(found)),
    ];
    expect(checkLinearizability(history).verdict).toBe(verdict);
  });

  test('finds the order of a long chat, which began in an earlier epoch', () => {
    let chat = 'hello';
    const history = Array.from({ length: 300 }, (_, i) => {
      chat += ` ${i}`;
      return answeredOp(`guest ${i % 30}`, [i - (i % 30), i + 30], append(` ${i}`), ok(chat));
    });
    const initialStore = new Map([[registerKey, 'hello']]);
    expect(checkLinearizability(history.reverse(), { initialStore })).toEqual({ verdict: 'ok' });
  });
});

test.each(logProtocols)(
  '%s executes the appends of two clients once each, in one order',
  (protocol) => {
    const world = { ...quietWorld, nodes: 4, clients: 2 };
    const simulation = new Simulation({ harness: harnessOf(protocol), world });
    const { clients, queue } = simulation;
    simulation.start();
    clients.ask(0, append('a'));
    clients.ask(1, append('b'));
    while (clients.history.some(({ result }) => result === null) && queue.next < 20_000) {
      expect(simulation.runNext()).toBeNull();
    }
    const answers = clients.history.map(({ result }) => result?.value).join();
    expect(['a,ab', 'ba,b']).toContain(answers);
  },
);
