/** Reads outside the log: `index` reads are always current; `lease` and `local` reads may be stale. */
import { describe, expect, test } from 'vitest';
import { checkClientHistory, countStaleReads } from '#runtime/simulator/checks/history.ts';
import { runScript } from '#runtime/simulator/run.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { electFirst, speedUpClock, sortByTick } from '#protocols/raft/faults/schedules.ts';
import { raftHarness, runRaftScript, raftScriptOf } from './fixtures.ts';

/** Client i first tries machine i. */
const world = { clients: 3 };
const put = (at: number, client: number, value: string): ScriptStep => {
  return { type: 'request', at, client, command: { op: 'put', key: 'k', value } };
};

describe('lease', () => {
  /** Leader 0 gets a lease and is cut off. At tick 1,500, before it notices, another leader has answered a write. */
  function deposed(millionths: number): ScriptStep[] {
    return [
      ...electFirst(0),
      put(900, 0, 'old'),
      { type: 'query', at: 1_000, client: 0, key: 'k', read: 'lease' },
      { type: 'drift', at: 1_010, machine: 0, millionths },
      { type: 'cut', at: 1_020, from: [0], to: [1, 2], bothWays: true },
      ...sortByTick([
        ...speedUpClock(1, 1_020, 1_490),
        put(1_450, 1, 'new'),
        { type: 'query', at: 1_500, client: 0, key: 'k', read: 'lease' },
      ]),
    ];
  }

  test('[RS31, R39] with an almost stopped clock, the lease outlasts the leadership, and reads are stale', () => {
    const { violation, leaders } = runRaftScript(deposed(-990_000), 2_500, world);
    expect(leaders).toBe(2);
    expect(violation?.id).toBe('I16');
    expect(violation?.text).toContain('query 2');
  });

  test.each([0, -200_000])(
    '[RS31, R39] with a clock drift of %i millionths, the lease ends before another replica can lead',
    (millionths) => {
      const { violation, leaders } = runRaftScript(deposed(millionths), 2_500, world);
      expect(leaders).toBe(2);
      expect(violation).toBeNull();
    },
  );

  test('[RS31, R36] an index read trusts no clock', () => {
    const steps = deposed(-990_000).map((step): ScriptStep =>
      step.type === 'query' ? { ...step, read: 'index' } : step,
    );
    const { violation, leaders } = runRaftScript(steps, 2_500, world);
    expect(leaders).toBe(2);
    expect(violation).toBeNull();
  });
});

describe('local', () => {
  const behind: ScriptStep[] = [
    ...electFirst(0),
    put(900, 0, 'old'),
    { type: 'cut', at: 1_000, from: [2], to: [0, 1], bothWays: true },
    put(1_100, 0, 'new'),
  ];
  const read: ScriptStep = { type: 'query', at: 1_200, client: 2, key: 'k', read: 'local' };

  test('a replica that is cut off gives stale answers, which is no violation', () => {
    const { violation, staleReads: stale } = runRaftScript([...behind, read], 2_000, world);
    expect(violation).toBeNull();
    expect(stale).toBe(1);
  });

  test('a current answer is not counted as stale', () => {
    const { violation, staleReads: stale } = runRaftScript(
      [...behind, { ...read, client: 1 }],
      2_000,
      world,
    );
    expect(violation).toBeNull();
    expect(stale).toBe(0);
  });

  test('[R40] a client never sees an older state than before: it waits', () => {
    // Client 2 finds no leader at machine 2 and asks another one. So it knows a later entry than machine 2 has.
    const write = put(1_150, 2, 'newer');
    const later = { ...read, at: 2_600 };
    const steps = [...behind, write, later];
    const { violation, commits, staleReads: stale } = runRaftScript(steps, 3_000, world);
    expect(violation).toBeNull();
    expect(commits).toBe(4);
    expect(stale).toBe(0);
  });
});

describe('the check of local reads', () => {
  const client = 'c';
  const value = (text: string | null) => ({ ok: true, value: text }) as const;
  const applied = ['a', 'b'].map((text) => ({
    command: { op: 'put', key: 'k', value: text } as const,
    result: value(text),
  }));
  const local = (seq: number, at: number, index: number, shown: string | null) => ({
    client: client as never,
    seq,
    command: { op: 'get', key: 'k' } as const,
    served: 'local' as const,
    calledAt: at,
    answeredAt: at + 1,
    result: value(shown),
    index,
    tentative: false,
    sends: 0,
  });

  test('accepts the value at that index, however late', () => {
    const history = [local(1, 10, 0, null), local(2, 20, 1, 'a'), local(3, 30, 2, 'b')];
    expect(checkClientHistory(history, applied)).toBe('ok');
    expect(
      countStaleReads([local(1, 10, 2, 'b'), { ...local(1, 20, 1, 'a'), client: 'd' as never }]),
    ).toBe(1);
  });

  test.each([
    ['a value that was never written', 'I16', [local(1, 10, 2, 'c')]],
    ['a value that was written later', 'I16', [local(1, 10, 1, 'b')]],
    [
      '[R40] an older state than the same client has seen',
      'R40',
      [local(1, 10, 2, 'b'), local(2, 20, 1, 'a')],
    ],
  ])('refuses %s', (_what, id, history) => {
    expect(checkClientHistory(history, applied)).toMatchObject({ id });
  });
});

test('a query in a script names its read mode; the default is index', () => {
  const query: ScriptStep = { type: 'query', at: 1_000, client: 0, key: 'k' };
  const served: string[] = [];
  for (const step of [query, { ...query, read: 'local' } as const]) {
    runScript(
      {
        harness: raftHarness,
        trace: ({ effects }) => {
          for (const effect of effects) {
            if (effect.type === 'reply' && effect.reply.type === 'read')
              served.push(effect.reply.served);
          }
        },
      },
      raftScriptOf([...electFirst(0), step], 1_500),
    );
  }
  expect(served).toEqual(['index', 'local']);
});
