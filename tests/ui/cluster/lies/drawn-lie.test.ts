/** Which lie is drawn when, and what a screen may say of it. */
import { describe, expect, test } from 'vitest';
import { quietWorld, stepsAt } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { detailOf } from '#protocols/pbft/summary.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { NumberedLie } from '#runtime/tab/worker-messages.ts';
import {
  drawnLieOf,
  emptyLieSchedule,
  type KnownLie,
  lieDrawnMsMax,
  lieDrawnMsMin,
  type LieScene,
  nextLieSchedule,
  provenLie,
  reportedLie,
} from '#ui/cluster/lies/drawn-lie.ts';
import { ProposalIndex } from '#ui/cluster/model/events/proposal-index.ts';
import { simulatedPicture } from '#ui/screens/alone/simulated-picture.ts';
import { r } from '../../../protocols/fixtures/ids.ts';
import { present } from '../../../setup/present.ts';
import { playTimeline, putAction } from '../../screens/alone/timeline-helpers.ts';

const silence: NumberedLie = {
  what: 'G1',
  victims: [r(1)],
  number: 1,
  instead: [{ with: [r(3)], name: 'COMMIT', description: { type: 'message', fields: [] } }],
  sent: [],
  heard: [],
  taken: [],
};
const proofOf = (accused: ReplicaId, kind = 'E1') =>
  provenLie({ id: `${accused} ${kind}`, accused }, []);

const sceneAt = (now: number, presses = 0): LieScene => ({
  now,
  protocol: protocolNamed('pbft'),
  seats: [],
  presses,
});

/** The current lie after each step. */
function turnsOf(...steps: [now: number, ...known: KnownLie[]][]) {
  let schedule = emptyLieSchedule;
  return steps.map(
    ([now, ...known]) => (schedule = nextLieSchedule(schedule, known, sceneAt(now))).current,
  );
}

describe('the schedule', () => {
  const told = reportedLie(r(0), silence);
  const proof = proofOf(r(0));

  test('a proof continues the drawing of its lie', () => {
    const [first, second] = turnsOf([0, told], [3_000, proof, told]);
    expect(second).toMatchObject({ id: present(first).id, lie: proof });
  });

  test('a press ends the drawing, and the lie is not drawn again', () => {
    const drawn = nextLieSchedule(emptyLieSchedule, [told], sceneAt(0));
    const ended = nextLieSchedule(drawn, [told], sceneAt(1, 1));
    expect([drawn.current?.lie, ended.current]).toEqual([told, null]);
    expect(nextLieSchedule(ended, [told], sceneAt(2, 1))).toBe(ended);
  });

  test('only the screen that controls the liar draws its lie for more than a minute', () => {
    const schedule = nextLieSchedule(emptyLieSchedule, [told], sceneAt(0));
    expect(drawnLieOf(schedule, [], lieDrawnMsMax - 1)).not.toBeNull();
    expect(drawnLieOf(schedule, [], lieDrawnMsMax)).toBeNull();
    expect(drawnLieOf(schedule, [], 100 * lieDrawnMsMax, [told.liar])).not.toBeNull();
  });

  test('a further proof against the same liar is skipped, and one against another liar waits', () => {
    const other = proofOf(r(1));
    const all = [proof, proofOf(r(0), 'E2'), other];
    const turns = turnsOf(
      [0, proof],
      [1, ...all],
      [lieDrawnMsMin, ...all],
      [lieDrawnMsMax, ...all],
    );
    expect(turns.map((turn) => turn?.lie)).toEqual([proof, proof, other, other]);
  });

  test('a lie that changes only what the liar hears has nothing to draw', () => {
    expect(turnsOf([0, reportedLie(r(0), { ...silence, instead: [] })])).toEqual([null]);
  });

  test('silence is drawn as a missing message, without a signature', () => {
    expect(drawnLieOf(nextLieSchedule(emptyLieSchedule, [told], sceneAt(0)), [], 0)).toMatchObject({
      versions: [{ text: 'no COMMIT', to: [r(3)] }],
      isSigned: false,
      isProven: false,
    });
  });
});

describe('a primary of PBFT that proposes two commands, in a simulated cluster', async () => {
  const behaviour = { what: 'PB1', to: [1], with: [], when: null };
  const steps = [
    ...stepsAt(0, { type: 'turn', machine: 0, behaviour }),
    ...stepsAt(100, putAction(2, 'pizza'), putAction(3, 'soup')),
  ];
  const world = { ...quietWorld, nodes: 4, clients: 4, pace: 'wifi' } as const;
  const script = { title: '', protocol: 'pbft', bug: null, world, steps, until: 1_000 } as const;
  const timeline = await playTimeline(script);
  const { genesis, observer, frames, last } = timeline;
  const context = { genesis, name: observer.name, self: null };
  const [liar, victim, ...others] = last.replicas.map(({ id }) => id);

  test('before the proof, a lesson is shown nothing, although the lie is known', () => {
    const frame = present(frames.find(({ lieSchedule }) => lieSchedule.current));
    expect(drawnLieOf(frame.lieSchedule, [], frame.at)).toMatchObject({
      liar,
      about: 'slot 1',
      what: 'proposals',
      versions: [{ to: others }, { to: [victim] }],
      isSigned: true,
      isProven: false,
    });
    expect(simulatedPicture(frame, context).lie).toBeNull();
  });

  test('the proof names those who compared', () => {
    const { isProven, comparisons } = present(simulatedPicture(last, context).lie);
    expect(isProven).toBe(true);
    expect(comparisons).toEqual(others.map((other) => [victim, other]));
  });

  test('[T4] a false trace of the liar, although it comes first, changes no command of another replica', () => {
    const index = new ProposalIndex('pbft', () => ({ confirmationsNeeded: 2 }));
    const summary = present(present(last.replicas[1]).summary);
    const batch = { command: { op: 'put', key: 'x', value: 'an insult' } };
    const detail = present(detailOf(summary));
    const slots = detail.slots.map((slot) => ({ ...slot, batch }));
    index.addSummary(present(liar), { ...summary, detail: { ...detail, slots } });
    index.addSummary(present(victim), summary);
    expect(Object.values(index.about(last.cluster.convictions, null))).toMatchObject([
      { text: expect.stringMatching(/^x = (soup|pizza)$/), receivers: [victim] },
    ]);
  });
});
