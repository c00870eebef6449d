/** The votes that screens show of a candidate, under every protocol. */
import { expect, test } from 'vitest';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import { summaryFieldsOf } from '#ui/cluster/protocols/summary-fields.ts';
import { seatSentence } from '#ui/cluster/stage/captions.ts';
import { statusWordsOf } from '#ui/cluster/stage/ring/seat-look.ts';
import { harnessOf } from '../../../protocols/fixtures/harnesses.ts';
import { seatFixture } from '../model/fixtures.ts';

const nodes = 4;
const quorum = 3;

/** Every different state of a candidate, while the first two seats sleep and a command waits. */
function candidatesOf(name: ProtocolName) {
  const harness = harnessOf(name);
  const world = { ...quietWorld, nodes };
  const simulation = new Simulation({ harness, world, checkers: 'off' });
  simulation.start();
  for (const machine of simulation.machines.slice(0, 2)) machine.pause();
  const command = { op: 'put', key: 'k', value: 'v' } as const;
  simulation.inject({ type: 'request', at: 0, client: 0, command });
  const found = new Map<string, { summary: ReplicaSummary; lacksOwnVote: boolean }>();
  for (let events = 0; events < 150; events++) {
    simulation.runNext();
    for (const i of [2, 3]) {
      const summary = simulation.summary(i);
      if (summary?.role !== 'candidate') continue;
      const self = simulation.idOf(i);
      const lacksOwnVote = summary.votedFor === self && !summary.votes.includes(self);
      found.set(`${i} ${summary.votes.join()}`, { summary, lacksOwnVote });
    }
  }
  return [...found.values()];
}

/** The ring, its text for screen readers, and the inspector. */
function textsOf(name: ProtocolName, summary: ReplicaSummary): string[] {
  const screen = protocolUiOf(name);
  const seat = seatFixture(0, { summary });
  const ring = statusWordsOf(seat, { screen, quorum }).map(({ text }) => text);
  const fields = summaryFieldsOf(summary, screen, { quorum, nameOf: () => 'Ana' });
  return [...ring, seatSentence(seat, quorum, screen), ...fields.map(({ value }) => value)];
}

test('no candidate has “0 of 3”, and one that has voted for itself counts that vote', () => {
  const withCandidates = protocolNames.filter((name) => !harnessOf(name).protocol.instances);
  const counted = withCandidates.flatMap((name) =>
    candidatesOf(name).map(({ summary, lacksOwnVote }) => {
      const none = protocolUiOf(name).terms.voteCountText(0, quorum);
      const zeros = textsOf(name, summary).filter(
        (text) => text === '0 of 3' || text.includes(none),
      );
      expect(zeros, name).toEqual([]);
      return { name, votes: summary.votes.length, lacksOwnVote };
    }),
  );
  expect(counted.filter(({ votes }) => votes === 0)).not.toEqual([]);
  expect(counted.filter(({ votes }) => votes > 0).map(({ name }) => name)).toEqual(
    expect.arrayContaining(['raft', 'vr', 'zab', 'pbft', 'hotstuff']),
  );
  expect(counted.filter(({ votes, lacksOwnVote }) => votes > 0 && lacksOwnVote)).toEqual([]);
});
