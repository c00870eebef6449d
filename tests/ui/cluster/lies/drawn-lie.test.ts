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
  withoutLiar,
} from '#ui/cluster/lies/told/drawn-lie.ts';
import { ProposalIndex } from '#ui/cluster/model/events/proposal-index.ts';
import { describeDrawnLie, lieCaptionOf } from '#ui/cluster/stage/ring/lie-layout.ts';
import { simulatedPicture } from '#ui/screens/alone/views/simulated-picture.ts';
import { r } from '../../../protocols/fixtures/ids.ts';
import { present } from '../../../setup/present.ts';
import { seatFixture, summaryFixture, testMemberId } from '../model/fixtures.ts';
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

  test('silence is a missing message, without a signature', () => {
    expect(drawnLieOf(nextLieSchedule(emptyLieSchedule, [told], sceneAt(0)), [], 0)).toMatchObject({
      versions: [{ text: 'no COMMIT', to: [r(3)], isWithheld: true }],
      isSigned: false,
      isProven: false,
    });
  });
});

test('the caption names a message that was withheld, and nothing says that it was sent', () => {
  const schedule = nextLieSchedule(emptyLieSchedule, [reportedLie(r(0), silence)], sceneAt(0));
  const lie = present(drawnLieOf(schedule, [], 0));
  expect(lieCaptionOf(lie, () => 'Dan')).toBe('Dan gets no COMMIT');
  expect(describeDrawnLie(lie, () => 'Dan')).toBe('Dan gets no COMMIT.');
});

describe('the slot of a fork', () => {
  const sides = [0, 1].map((i) => ({ digest: `${i}`, seats: [testMemberId(i)] }));
  const fork = { of: 'command', index: 2, sides } as const;

  /** @param logs the committed words of each replica. The first two are the sides of the fork */
  function forkedScene(...logs: readonly string[]): LieScene {
    const seats = logs.map((words, i) => {
      const log = words.split(' ').map((value, n) => {
        const batch = { command: { op: 'put', key: 'lunch', value } } as const;
        return { index: n + 1, term: 1, kind: 'command', batch } as const;
      });
      const summary = summaryFixture({ log, commitIndex: log.length });
      return { ...seatFixture(i, { summary, fork }), lying: [] };
    });
    return { ...sceneAt(0), seats };
  }
  const scene = forkedScene('tea soup rice', 'tea cake rice');
  const drawn = nextLieSchedule(emptyLieSchedule, [], scene);

  test('is drawn although nobody lies, and for a minute at most', () => {
    const lie = present(drawnLieOf(drawn, [], 0));
    expect([lie.liar, lieCaptionOf(lie, String)]).toEqual([
      null,
      'What each copy executed in slot 2',
    ]);
    expect(drawnLieOf(drawn, [], lieDrawnMsMax)).toBeNull();
  });

  test.each([
    ['a write', { ...scene, presses: 1 }],
    ['the logs agree again', forkedScene('tea cake rice', 'tea cake rice')],
  ])('ends for good after %s', (_, later) => {
    const ended = nextLieSchedule(drawn, [], later);
    expect(drawnLieOf(nextLieSchedule(ended, [], scene), [], 0)).toBeNull();
  });

  test('stays where the liar must not be shown', () => {
    const both = drawnLieOf(nextLieSchedule(drawn, [reportedLie(r(0), silence)], scene), [], 0);
    expect(both).toMatchObject({ liar: r(0), forkedSlot: 'slot 2' });
    expect(withoutLiar(both)).toEqual(drawnLieOf(drawn, [], 0));
  });

  test('[T4] is not moved by the false log of a replica outside the fork', () => {
    const falsified = forkedScene('tea soup', 'tea cake', 'junk soup');
    const schedule = nextLieSchedule(emptyLieSchedule, [], falsified);
    expect(drawnLieOf(schedule, [], 0)?.forkedSlot).toBe('slot 2');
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

  test('[T4] a trace of another replica names a receiver, but no command', () => {
    const index = new ProposalIndex('pbft', () => ({ confirmationsNeeded: 2 }));
    const summary = present(present(last.replicas[1]).summary);
    const batch = { command: { op: 'put', key: 'x', value: 'an insult' } };
    const detail = present(detailOf(summary));
    const slots = detail.slots.map((slot) => ({ ...slot, batch }));
    index.addSummary(present(victim), { ...summary, detail: { ...detail, slots } });
    const reports = Object.values(index.about(last.cluster.convictions, null));
    expect(reports.map(({ text }) => text)).toEqual([null, null]);
    expect(reports.flatMap(({ receivers }) => receivers)).toEqual([victim]);
  });
});
