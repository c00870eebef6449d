/** What the screens show of a cluster without consensus. */
import { expect, test } from 'vitest';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { clockAhead, conflictingWrites } from '#protocols/noconsensus/faults/schedules.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { memberOfClient } from '#runtime/simulator/client-members.ts';
import { machineViewsOf } from '#ui/screens/alone/views/simulated-picture.ts';
import { clockForecast } from '#ui/panels/controls/device/clock-forecast.ts';
import { seatColour } from '#ui/base/kit/graphics/colours.ts';
import { emptyPeopleDirectory } from '#ui/cluster/model/people-context.ts';
import {
  describeConvergence,
  storeKeyRows,
  lostWrites,
} from '#ui/cluster/protocols/noconsensus/store-copies.ts';
import { buildWallTable } from '#ui/cluster/protocols/noconsensus/wall.ts';
import { captionOf } from '#ui/cluster/headline/headline.ts';
import { playTimeline } from '../../screens/alone/timeline-helpers.ts';

const timeline = await playTimeline(conflictingWrites);

/** As the person at S3 sees them. */
function seatsAt(at: number, run = timeline) {
  const { genesis, observer, simulation } = run;
  return machineViewsOf(run.frameAt(at), {
    genesis,
    name: observer.name,
    self: simulation.idOf(2),
  });
}

test('[NCS1] a partition shows as two colours, and the healing as one', () => {
  const coloursAt = (at: number) =>
    new Set(
      storeKeyRows(seatsAt(at), 8, emptyPeopleDirectory)[0]?.cells.map(
        (one) => typeof one === 'object' && one.colour,
      ),
    );
  expect(coloursAt(90).size).toBe(2);
  expect(describeConvergence(seatsAt(90))).toBe('There are 2 different copies.');
  expect(coloursAt(520).size).toBe(1);
  expect(describeConvergence(seatsAt(520))).toBe('All 5 copies are equal.');
});

test('[NCS1] a wall gives each cell the colour of its writer, and calls no value final', () => {
  const facts = { people: emptyPeopleDirectory, switches: [] };
  expect(buildWallTable({ ...facts, seats: seatsAt(90) })?.facts[0]?.cells[2]).toEqual({
    text: 'soup',
    state: 'plain',
    colour: seatColour(2),
  });
});

test('[NC10] a seat that is not heard yet is no possible leader', () => {
  const header = {
    epoch: 1,
    protocol: 'noconsensus',
    quorum: 1,
    switches: [],
    partition: null,
  } as const;
  const seats = seatsAt(90).map((seat) => ({
    ...seat,
    condition: 'unknown' as const,
    summary: null,
    faults: [],
  }));
  expect(captionOf({ header, seats })).toBe('Waiting for the replicas…');
});

test('[NC9] a lost write is listed once, and its writer reads that it is theirs', () => {
  expect(lostWrites(seatsAt(90), emptyPeopleDirectory)).toEqual([]);
  expect(lostWrites(seatsAt(520), emptyPeopleDirectory)).toEqual([
    {
      text: 'lunch: Your “soup” lost to S1’s “pizza”.',
      isMine: true,
      key: 'lunch',
      value: 'soup',
      id: expect.any(String),
      winner: 'S1’s “pizza”',
    },
  ]);
});

test('[NC9] a writer without a seat has the name that the events use, and reads of their own loss', async () => {
  const steps = conflictingWrites.steps.map((step) =>
    step.type === 'request' && step.client === 0 ? { ...step, client: 5 } : step,
  );
  const script: Script = {
    ...conflictingWrites,
    world: { ...conflictingWrites.world, clients: 6 },
    steps,
  };
  const run = await playTimeline(script);
  const people = { nameOf: run.observer.name, isSelf: () => false };
  expect(storeKeyRows(seatsAt(520, run), 8, people)[0]?.cells[0]).toMatchObject({ by: 'Client 6' });
  const asGuest = { ...people, isSelf: (id: string) => id === memberOfClient(5) };
  const seats = seatsAt(520, run).map((seat) => ({ ...seat, mine: false }));
  expect(lostWrites(seats, asGuest)[0]?.text).toBe('lunch: S3’s “soup” lost to your “pizza”.');
});

test('[NC2] a write that lost to an older one says how far that stamp is ahead', async () => {
  expect(
    lostWrites(seatsAt(220, await playTimeline(clockAhead)), emptyPeopleDirectory)[0]?.text,
  ).toBe('lunch: Your “pizza” lost to S1’s “soup”, an older write whose stamp is 9.9 s ahead.');
});

test('the state of a replica follows its writes and its repairs', () => {
  const lunchAt = (at: number) => timeline.frameAt(at).replicas[2]?.store.entries;
  expect(lunchAt(90)).toEqual([{ key: 'lunch', value: 'soup' }]);
  expect(lunchAt(520)).toEqual([{ key: 'lunch', value: 'pizza' }]);
});

test('[NC2] the forecast for a clock warns that stamps trust it', () => {
  expect(clockForecast(1, protocolNamed('noconsensus'), []).isSafe).toBe(false);
});
