import { describe, expect, test } from 'vitest';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { withEndDigest } from '#runtime/simulator/scripts/end-digest.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import {
  flowFaultsOf,
  recordMessageFlow,
  type FlowFault,
} from '#features/reference/protocol-pages/message-flow.ts';
import {
  messageCountsIn,
  flowLanesOf,
  messageMeaningsIn,
} from '#features/reference/protocol-pages/message-flow-text.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';

async function flowOf(name: ProtocolName, fault: FlowFault) {
  const protocol = protocolNamed(name);
  const [harness, guide] = await Promise.all([protocol.harness(), protocol.guide()]);
  return { protocol, harness, guide, flow: recordMessageFlow(harness, guide, fault) };
}

describe.each(protocolNames)('%s', (name) => {
  const faults = flowFaultsOf(protocolNamed(name));
  test.each(bySuiteSize({ quick: faults.slice(-1), full: faults }))(
    'with the fault “%s”, all that run decide',
    async (fault) => {
      const { protocol, harness, guide, flow } = await flowOf(name, fault);
      const running = flow.names.map((_, i) => i).filter((machine) => machine !== flow.crashed);
      expect(running).toHaveLength(flow.names.length - (fault === 'none' ? 0 : 1));
      expect(flow.steps.flatMap(({ deciders }) => deciders).toSorted((a, b) => a - b)).toEqual(
        running,
      );

      const lanes = flowLanesOf(flow, protocol).map(({ party }) => party);
      for (const { from, to } of nonEmpty(flow.steps.flatMap(({ messages }) => messages))) {
        expect(lanes).toEqual(expect.arrayContaining([from, to]));
        expect(from).not.toBe(flow.crashed);
      }
      expect(
        messageMeaningsIn(flow, protocol, guide).filter(({ meaning }) => meaning === ''),
      ).toEqual([]);
      expect(scriptLinkOf(flow.script)).toMatch(/^#\/run\//);
      expect((await withEndDigest(flow.script, harness)).endDigest).toBe(flow.script.endDigest);
    },
  );
});

test.each([
  ['pbft', 'none', '1 Request | 3 PRE-PREPARE | 9 PREPARE | 12 COMMIT ✓ | 4 Reply'],
  ['pbft', 'follower', '1 Request | 3 PRE-PREPARE | 6 PREPARE | 9 COMMIT ✓ | 3 Reply'],
  ['multipaxos', 'none', '1 Request | 2 Accept | 2 Accepted ✓ | 1 Reply, 2 Commit ✓'],
  ['generals', 'none', '3 ATTACK | 6 ATTACK ✓'],
] as const)('%s with the fault “%s” looks as in its paper', async (name, fault, expected) => {
  const { flow } = await flowOf(name, fault);
  const steps = flow.steps.map((step) => {
    const counts = messageCountsIn(step).map(({ name, count }) => `${count} ${name}`);
    return `${counts.join(', ')}${step.deciders.length > 0 ? ' ✓' : ''}`;
  });
  expect(steps.join(' | ')).toBe(expected);
});

test('where leaders take turns, the one that would propose is down, and the others wait for it', async () => {
  const { flow } = await flowOf('basichotstuff', 'leader');
  expect(flow.steps.filter(({ waitedTicks }) => waitedTicks > 0)).not.toEqual([]);
});

test('in Fast Paxos the command does not pass the coordinator', async () => {
  const { flow } = await flowOf('fastpaxos', 'none');
  expect(flow.leader).toBe(0);
  expect(flow.steps[0]?.messages).toMatchObject([{ from: 'client', to: 1 }]);
});

test('the link plays the run of the diagram', async () => {
  const { harness, flow } = await flowOf('raft', 'leader');
  const playback = playbackOf(flow.script, harness);
  playback.simulation.start();
  while (playback.next < flow.script.until + 10_000) playback.runNext();
  const appends = flow.steps
    .flatMap(({ messages }) => messages)
    .filter(({ kind }) => kind === 'append');
  expect(appends.at(-1)?.from).toBe(playback.simulation.leader());
  expect(playback.simulation.clients.unanswered()).toBe(0);
});
