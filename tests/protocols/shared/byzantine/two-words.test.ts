/** The lie with two words reaches its result although a fault hits the one slot in which it is told. */
import { describe, expect, test } from 'vitest';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { quietWorld, type ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { startLieStep } from '../../../runtime/simulator/checked-runs.ts';
import { present } from '../../../setup/present.ts';
import { harnessOf } from '../../fixtures/harnesses.ts';

const machines = [0, 1, 2, 3];
/** The cluster has executed one write, and rests. */
const liesAt = 8_000;
const endsAt = 60_000;

interface Story {
  readonly protocol: ProtocolName;
  readonly liar: number;
  /** The links of this replica fail. The victim has the seat after the liar's. */
  readonly of: 'liar' | 'victim';
  readonly cut: 'in' | 'out';
  /** The ticks from the lie's start to the cut. The liar's probes come back after 60. */
  readonly after: number;
  readonly lasts: number;
}

function stepsOf({ protocol, liar, of, cut, after, lasts }: Story): ScriptStep[] {
  const { id } = present(harnessOf(protocol).behaviours.find(({ tellsWords }) => tellsWords));
  const victim = (liar + 1) % machines.length;
  const machine = of === 'liar' ? liar : victim;
  const peers = machines.filter((one) => one !== machine);
  const link = { type: 'link', machine, peers, faults: null } as const;
  return [
    { type: 'request', at: 5_000, client: 0, command: { op: 'put', key: 'k', value: 'v' } },
    startLieStep(liar, id, { to: [victim], words: ['rice', 'tea'] }, liesAt),
    { ...link, at: liesAt + after, cut },
    { ...link, at: liesAt + after + lasts, cut: null },
  ];
}

/** Plays the story. A proof counts only if one honest replica has both of its statements, as in a room. */
function play(story: Story) {
  const { accountability, switches } = protocolNamed(story.protocol);
  const digests = new Map<string, string>();
  let hasProof = false;
  const onStatement = (self: ReplicaId, { signer, body }: Signed): void => {
    const subject = accountability?.subjectOf(body);
    if (!subject || signer !== simulation.idOf(story.liar) || self === signer) return;
    const topic = `${self} ${body.kind} ${subject.place}`;
    hasProof ||= (digests.get(topic) ?? subject.digest) !== subject.digest;
    digests.set(topic, subject.digest);
  };
  const world = {
    ...quietWorld,
    nodes: machines.length,
    pace: 'wifi',
    network: { ...quietWorld.network, delayMin: 30 },
    switches: switches.flatMap(({ name, isOnInRooms }) => (isOnInRooms ? name : [])),
  } as const;
  const harness = harnessOf(story.protocol);
  const simulation = new Simulation({ harness, world, onStatement, checkers: 'off' });
  const runUntil = (at: number): void => {
    while (simulation.queue.next <= at) simulation.runNext();
    simulation.queue.now = at;
  };
  simulation.start();
  for (const step of stepsOf(story)) {
    runUntil(step.at);
    simulation.inject(step);
  }
  runUntil(endsAt);
  const honest = simulation.machines.filter((_, i) => i !== story.liar);
  const lunches = honest.map(({ service }) => new Map(service?.store.entries()).get(lunchKey));
  return { hasProof, lunches: new Set(lunches) };
}

const faults = (['liar', 'victim'] as const).flatMap((of) =>
  (['in', 'out'] as const).map((cut) => ({ of, cut, after: 75, lasts: 2_000 })),
);

describe.each([
  ['pbft', 2],
  ['tendermint', 3],
  ['hotstuff', 3],
  ['basichotstuff', 3],
  ['honeybadger', 2],
] as const)('%s', (protocol, liar) => {
  test.each(faults)('a proof comes although the $of loses what goes $cut', (fault) => {
    const { hasProof, lunches } = play({ protocol, liar, ...fault });
    expect(hasProof).toBe(true);
    expect([...lunches]).toEqual([expect.stringMatching(/^(rice|tea)$/)]);
  });
});

test.each([0, 1, 2, 3])(
  '[HB21] seat %i is convicted although its one victim misses the view of the two blocks',
  (liar) => {
    const fault = { of: 'victim', cut: 'in', after: 75, lasts: 8_000 } as const;
    expect(play({ protocol: 'hotstuff', liar, ...fault }).hasProof).toBe(true);
  },
);

describe.each(['raft', 'vr', 'zab'] as const)('%s', (protocol) => {
  test.each(faults)('the copies differ although the $of loses what goes $cut', (fault) => {
    for (const liar of [1, 2]) {
      expect(play({ protocol, liar, ...fault }).lunches).toEqual(new Set(['rice', 'tea']));
    }
  });
});
