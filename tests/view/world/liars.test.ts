/** A leader tells two halves two commands. */
import { expect, test } from 'vitest';
import { quietWorld, stepsAt } from '#protocols/checking/schedule.ts';
import { played, put } from './played.ts';

const behaviour = { to: null, with: [], when: null };

/** The first leader lies. Two clients write, `gap` ticks apart. */
function lunch(protocol: 'pbft' | 'hotstuff', nodes: number, gap: number) {
  const [machine, what] = protocol === 'pbft' ? [0, 'PB1'] : [1, 'HB1'];
  const steps = [
    ...stepsAt(0, { type: 'turn', machine, behaviour: { ...behaviour, what } }),
    ...stepsAt(100, put(2, 'pizza')),
    ...stepsAt(100 + gap, put(3, 'soup')),
  ];
  const world = { ...quietWorld, nodes, clients: nodes, pace: 'wifi' } as const;
  return played({ title: '', protocol, bug: null, world, steps, until: 9_000 });
}

test.each([
  [4, 500],
  [5, 0],
  [6, 900],
  [7, 200],
])(
  '[PB1, E1] %i replicas, two commands %i ms apart: each half is told one, and both are executed',
  async (nodes, gap) => {
    const { frames, last } = await lunch('pbft', nodes, gap);
    const logs = frames.map(({ replicas }) => replicas.map(({ summary }) => summary?.log[0]?.text));
    const first = logs.find((texts) => texts.every(Boolean));
    expect(first?.slice(1, 4)).toEqual(['put x=soup', 'put x=pizza', 'put x=soup']);
    // In a room, one replica alone must get both proposals.
    const shown = frames
      .flatMap(({ arrived }) => arrived)
      .filter(({ from, to }) => from === 2 && to === 1);
    expect(JSON.stringify(shown)).toContain('"type":"PRE-PREPARE"');
    expect(last.convictions).toMatchObject([{ kind: 'E1', accused: last.replicas[0]?.id }]);
    expect(last.commands).toHaveLength(2);
    expect(last.waiting).toEqual([]);
  },
);
