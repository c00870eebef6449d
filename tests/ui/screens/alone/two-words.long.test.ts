/** In *Try alone*, a liar tells two words to an idle cluster. */
import { describe, expect, test } from 'vitest';
import { protocolNamed } from '#protocols/registry.ts';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import { quietWorld, stepsAt } from '#protocols/shared/checking/schedule.ts';
import { wrongAnswerIn } from '#runtime/simulator/checks/history.ts';
import {
  harnessOf,
  logProtocols,
  protocolsWithLies,
} from '../../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../../setup/present.ts';
import { playTimeline } from './timeline-helpers.ts';

const protocols = logProtocols.filter((name) => protocolsWithLies.includes(name));

describe.each(sampleProtocols(protocols))('%s', (protocol) => {
  test.each([
    [4, 0],
    [4, 3],
    [7, 1],
    [7, 5],
  ])(
    'among %i replicas, machine %i tells its words, and a client reads one',
    async (nodes, machine) => {
      const what = present(harnessOf(protocol).defaultLies).other;
      const behaviour: Behaviour = { what, to: [2], with: [], when: null, words: ['tea', 'jam'] };
      const steps = [
        ...stepsAt(4_000, { type: 'turn', machine, behaviour }),
        ...stepsAt(14_000, { type: 'request', client: 0, command: { op: 'get', key: 'lunch' } }),
      ];
      const world = { ...quietWorld, nodes, pace: 'wifi' } as const;
      const script = { title: '', protocol, bug: null, world, steps, until: 18_000 };
      const { last, simulation } = await playTimeline(script);
      const others = last.replicas.filter((_, i) => i !== machine);
      const lunches = others.map(({ summary }) => summary?.lastWrite?.value);
      expect(last.waiting).toEqual([]);
      if (!protocolNamed(protocol).signed) {
        expect(lunches).toEqual(others.map((one) => (one === last.replicas[2] ? 'jam' : 'tea')));
        return;
      }
      expect([['tea'], ['jam']]).toContainEqual([...new Set(lunches)]);
      const accused = new Set(last.cluster.convictions.map((one) => one.accused));
      expect([...accused]).toEqual([last.replicas[machine]?.id]);
      // No simulated client has written the word, but the read is linearizable.
      expect(simulation.monitor.violation ?? wrongAnswerIn(simulation)).toBeNull();
    },
  );
});
