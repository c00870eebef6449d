/** Each arrow of *Steps* begins at the step that sent its message, in every protocol and on a bad network. */
import { beforeAll, describe, expect, test } from 'vitest';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import {
  quietWorld,
  stepsAt,
  type Script,
  type ScriptAction,
} from '#protocols/shared/checking/schedule.ts';
import { effectsPerKindMax, toWireTraceEvent } from '#runtime/host/trace/trace-wire.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import type { TracedStep } from '#runtime/cluster/causal-order.ts';
import { SpaceTimeChart, type SpaceTimePoint } from '#ui/cluster/model/events/space-time-chart.ts';
import { harnessOf } from '../../../protocols/fixtures/harnesses.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';

const machines = [0, 1, 2, 3];
const until = bySuiteSize({ quick: 1_500, full: 4_000 });

/** All write at the same moments. Two machines restart while their messages are still on their way. */
function scriptOf(protocol: ProtocolName): Script {
  const writes = machines.map((machine): ScriptAction =>
    protocolNamed(protocol).instances
      ? { type: 'propose', machine, value: machine % 2 === 0 ? 1 : 0 }
      : { type: 'request', client: machine, command: { op: 'put', key: 'x', value: `${machine}` } },
  );
  const steps = [
    ...Array.from({ length: until / 250 }, (_, i) => stepsAt(250 * i, ...writes)).flat(),
    ...[20, 1_020].flatMap((at, machine) => [
      ...stepsAt(at, { type: 'crash', machine, write: 'lost' }),
      ...stepsAt(at + 1, { type: 'restart', machine }),
    ]),
  ].sort((a, b) => a.at - b.at);
  const world = {
    ...quietWorld,
    nodes: machines.length,
    clients: machines.length,
    network: { ...quietWorld.network, delayMean: 12, lossPerMille: 60, repeatPerMille: 150 },
    disk: { ...quietWorld.disk, delayMin: 5 },
  };
  return { title: protocol, protocol, bug: null, world, steps, until };
}

/** One message to one receiver, as it really went. */
interface Journey {
  readonly sender: TracedStep;
  readonly receipts: TracedStep[];
  /** A trace lists only the first sends of a step. */
  readonly isListed: boolean;
}

/**
 * The truth reads no numbers from envelopes. Messages enter a link in the order of their steps. There each becomes an
 * object of its own, by which its receipts are known.
 */
function play(name: ProtocolName) {
  const steps: TracedStep[] = [];
  const journeys: Journey[] = [];
  /** By sender: its messages that have not left yet. */
  const waiting = new Map<string, { to: string; journey: Journey }[]>();
  const byMessage = new Map<unknown, Journey>();
  const trace = (traced: TraceEvent<unknown, unknown>): void => {
    const { replica: from, incarnation, cause, effects } = traced;
    const step = {
      from,
      incarnation,
      event: toWireTraceEvent(protocolNamed(name), traced),
      isLate: false,
    };
    steps.push(step);
    if (cause.type === 'start') waiting.set(from, []);
    if (cause.type === 'receive' && cause.from !== from)
      present(byMessage.get(cause.message)).receipts.push(step);
    const sends = effects.filter((effect) => effect.type === 'send');
    for (const { to, nth } of sends.flatMap((send, nth) => send.to.map((to) => ({ to, nth })))) {
      if (to === from) continue;
      const journey = { sender: step, receipts: [], isListed: nth < effectsPerKindMax };
      journeys.push(journey);
      present(waiting.get(from)).push({ to, journey });
    }
  };
  const playback = playbackOf(scriptOf(name), harnessOf(name), { trace, checkers: 'off' });
  const { network, idOf, counts } = playback.simulation;
  const send = network.send.bind(network);
  network.send = (from, to, packet) => {
    if (packet.type !== 'envelope') return send(from, to, packet);
    const unsent = present(waiting.get(idOf(from)));
    const messages = packet.envelope.messages.map((message) => ({ ...(message as object) }));
    for (const message of messages) {
      const place = unsent.findIndex((one) => one.to === idOf(to));
      byMessage.set(message, present(unsent[place]).journey);
      unsent.splice(place, 1);
    }
    send(from, to, { ...packet, envelope: { ...packet.envelope, messages } });
  };
  playback.simulation.start();
  while (playback.next <= until) playback.runNext();
  return { steps, journeys, listed: journeys.filter(({ isListed }) => isListed), counts };
}

const nameOfStep = ({ from, incarnation, event }: TracedStep) =>
  `${from}/${incarnation}/${event.number}`;
const nameOfPoint = ({ seat, incarnation, event }: SpaceTimePoint) =>
  `${seat}/${incarnation}/${event?.number}`;

function drawnArrows(steps: readonly TracedStep[]): string[] {
  const chart = new SpaceTimeChart(
    () => true,
    () => 0,
  );
  chart.addCut({ updates: [], steps });
  return chart.points.flatMap((point) =>
    point.cause ? `${nameOfPoint(point.cause)} ${nameOfPoint(point)}` : [],
  );
}

function trueArrows(journeys: readonly Journey[], shown: ReadonlySet<TracedStep>): string[] {
  return journeys
    .filter(({ sender }) => shown.has(sender))
    .flatMap(({ sender, receipts }) =>
      receipts
        .filter((one) => shown.has(one))
        .map((one) => `${nameOfStep(sender)} ${nameOfStep(one)}`),
    );
}

function mistakesIn(shown: readonly TracedStep[], { journeys, listed }: ReturnType<typeof play>) {
  const drawn = new Set(nonEmpty(drawnArrows(shown)));
  const right = new Set(trueArrows(journeys, new Set(shown)));
  return {
    wrong: [...drawn].filter((arrow) => !right.has(arrow)),
    missing: trueArrows(listed, new Set(shown)).filter((arrow) => !drawn.has(arrow)),
  };
}

type Receipt = Extract<TracedStep['event']['cause'], { type: 'receive' }>;

const withReceipts = (steps: readonly TracedStep[], change: (receipt: Receipt) => Receipt) =>
  steps.map(({ event, ...step }) => ({
    ...step,
    event: event.cause.type === 'receive' ? { ...event, cause: change(event.cause) } : event,
  }));

describe.each(
  bySuiteSize<readonly ProtocolName[]>({ quick: ['raft', 'pbft'], full: protocolNames }),
)('%s', (name) => {
  let run: ReturnType<typeof play>;
  beforeAll(() => {
    run = play(name);
  });

  test('every receipt has its true arrow, under loss, duplicates, reordering and restarts', () => {
    const { steps, counts } = run;
    expect(Math.min(counts.F2, counts.F3, counts.F4, counts.F11)).toBeGreaterThan(0);
    expect(mistakesIn(steps, run)).toEqual({ wrong: [], missing: [] });
  });

  test('a sample of the steps has exactly the arrows with both ends in it', () => {
    const random = new SeededRandom(1, 'sample');
    const sample = run.steps.filter(
      ({ event }) => event.cause.type !== 'start' && random.chance(600),
    );
    expect(mistakesIn(sample, run)).toEqual({ wrong: [], missing: [] });
  });

  test('receipts that name no step, as in an older file, get no arrow', () => {
    const steps = withReceipts(run.steps, ({ type, from, message }) => ({ type, from, message }));
    expect(drawnArrows(steps)).toEqual([]);
  });

  test('a forged receipt gets no arrow from a step that sent no such message', () => {
    const steps = withReceipts(run.steps, (one) => ({
      ...one,
      message: { ...one.message, term: 9_000 },
    }));
    expect(drawnArrows(steps)).toEqual([]);
  });
});
