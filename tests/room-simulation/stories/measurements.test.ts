/** What a room measures: its messages beside theory, and its clients' histories. */
import { describe, expect, test } from 'vitest';
import { accurateClock } from '#protocols/shared/contract/device-clock.ts';
import {
  describeTheoryComparison,
  describeMeasuredCounts,
} from '#ui/cluster/measure/message-meter.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { runCommand, performAction, press, writeKey } from './helpers/actions.ts';
import { sessionOf, storeOn, viewOf, waitForLeader, peopleExcept } from './helpers/screen.ts';
import { expectOnScreens, inRoom, plainDevices } from './helpers/story.ts';
import { openTimeline } from './helpers/timeline.ts';

/** What the sheet *Measured in this room* says of messages. */
function countsOn(viewer: Person) {
  const { header, counts: shown } = viewOf(viewer);
  const counts = present(shown);
  const { terms } = protocolUiOf(header.protocol);
  return {
    measured: describeMeasuredCounts(counts, terms),
    compared: describeTheoryComparison(counts, terms).replaceAll('\u00a0', ' '),
    /** For each kind of message: the count for one decision, and that of each formula. */
    rows: counts.kinds.map(({ count }, i) => [
      count / counts.decisions,
      ...counts.theory.map(({ perKind }) => perKind[i]),
    ]),
    apart: Object.fromEntries(counts.apart.map(({ title, count }) => [title, count])),
    elsewhere: Object.fromEntries(
      counts.elsewhere.map(({ title, text, all }) => [title, `${text} = ${all}`]),
    ),
  };
}

/** People take turns. Each waits until all messages of the start, or of the last write, have arrived. */
async function writeInTurn(room: SimulatedRoom, writes: number, pauseMs = 500): Promise<void> {
  await room.pass(2_000);
  for (let i = 0; i < writes; i++) {
    await writeKey(room, present(room.people[i % room.people.length]), `key${i}`);
    await room.pass(pauseMs);
  }
  await room.pass(2_000);
}

/**
 * Delays all links by more than their latency varies. Theory counts a run in which no message overtakes its cause: a
 * replica of HotStuff that gets a certificate before its block does not vote for that block.
 */
function delayAllLinks(room: SimulatedRoom): void {
  for (const person of room.people) {
    for (const other of peopleExcept(room.people, person))
      performAction(person, { type: 'setLink', fault: { peer: sessionOf(other).id, delayMs: 50 } });
  }
}

describe('messages beside theory', () => {
  test('[R20] messages per entry equal the formula by kind, on every screen', () =>
    inRoom(async (room) => {
      await waitForLeader(room, room.people);
      await writeInTurn(room, 3);
      for (const viewer of nonEmpty(room.people)) {
        expect(countsOn(viewer)).toMatchObject({
          // The leader's no-op is an entry too.
          measured: 'Measured: 8.0 messages for each of the last 4 entries.',
          compared: 'As theory predicts for an entry by itself: 4(n − 1) = 8.',
          rows: [
            [2, 2, 2],
            [2, 2, 2],
            [2, 2, 0],
            [2, 2, 0],
          ],
          apart: { 'sent again, with answers': 0, elections: 8 },
        });
      }
    }));

  test('[PS1] 24 messages for each slot of four replicas of PBFT, by kind, on every screen', () =>
    inRoom(
      async (room) => {
        // Theory counts a run without timers. A STATUS that crosses a slot's messages makes others repeat them.
        await room.pass(1_000);
        const device = { clock: { ...accurateClock, rate: 0.01 } } as const;
        for (const person of room.people) performAction(person, { type: 'setDevice', device });
        // The sixteenth slot ends with a checkpoint.
        await writeInTurn(room, 16);
        for (const viewer of nonEmpty(room.people)) {
          expect(countsOn(viewer)).toMatchObject({
            measured: 'Measured: 24.0 messages for each of the last 16 slots.',
            compared: expect.stringMatching(/^As theory predicts for a slot .*: 2n\(n − 1\) = 24/),
            rows: [
              [3, 3],
              [9, 9],
              [12, 12],
            ],
            apart: {
              checkpoints: 12,
              'votes sent again, or in a later view': 0,
              'view changes': 0,
            },
          });
        }
      },
      { protocol: 'pbft', people: plainDevices(4) },
    ));

  test('[CS26] six messages for each block of four replicas, on every screen, beside the cost of PBFT', () =>
    inRoom(
      async (room) => {
        delayAllLinks(room);
        // A few SYNC messages follow the start. The writes must add none.
        await room.pass(3_000);
        const helpAtStart = present(countsOn(room.founder).apart['help to catch up']);
        // Each write starts the timer for laggards. It must not expire while the next write's last vote is on its way.
        await writeInTurn(room, 4, 3_500);
        for (const viewer of nonEmpty(room.people)) {
          expect(countsOn(viewer)).toMatchObject({
            // A single command takes one block, and three empty ones to commit it.
            measured: 'Measured: 6.0 messages for each of the last 16 blocks.',
            compared: expect.stringMatching(/^As theory predicts for a block .*: 2\(n − 1\) = 6/),
            elsewhere: { PBFT: '2n(n − 1) = 24', 'Basic HotStuff': '8(n − 1) = 24' },
            apart: {
              'blocks, votes and certificates sent again': 0,
              'timeouts, with the last vote': 0,
              'help to catch up': helpAtStart,
            },
          });
        }
      },
      { protocol: 'hotstuff', people: plainDevices(4) },
    ));
});

/** Each read waits for the last. Returns a function that stops them. */
function keepReading(reader: Person, key: string): () => void {
  const session = sessionOf(reader);
  const run = present(session.run);
  let id = run.query(key, 'index');
  return session.listen((event) => {
    if (event.type === 'settled' && event.id === id) id = run.query(key, 'index');
  });
}

describe('what clients saw', () => {
  test('a stale local read is a violation only if local reads are checked, too', () =>
    inRoom(async (room) => {
      const leader = await waitForLeader(room, room.people);
      const cutOff = present(peopleExcept(room.people, leader)[0]);
      await runCommand(room, leader, 'put colour = teal');
      await expectOnScreens(room, room.people, storeOn, { colour: 'teal' });
      await press(room, cutOff, 'Cut off');
      await runCommand(room, leader, 'put colour = plum');
      await room.pass(500);
      expect((await runCommand(room, cutOff, 'get colour by local')).outcome).toContain('= teal');

      expect((await openTimeline(room, leader)).last?.title).toBe(
        'One order explains all answers: 2 operations of 1 client.',
      );
      const { last } = await openTimeline(room, leader, { judgesLocalReads: true });
      expect(last).toMatchObject({
        verdict: 'violation',
        title: `No order explains the answers. ${cutOff.name}: “get colour” began after ${leader.name}: “put colour = plum” had ended, and got “teal”.`,
        notes: expect.stringContaining(`This rests on the word of ${cutOff.name}.`),
      });
    }));

  test('many reads by read index are linearizable, and those of a closed tab still count', () =>
    inRoom(async (room, [ana, ben]) => {
      await waitForLeader(room, room.people);
      const stops = room.people.map((reader) => keepReading(reader, 'x1'));
      for (let i = 0; i < 12; i++)
        await runCommand(room, present(room.people[i % 3]), `put x1 = ${i}`);
      for (const stop of stops) stop();
      await room.pass(1_000);
      const { last, operations } = await openTimeline(room, ana);
      expect(operations.length).toBeGreaterThan(100);
      const title = `One order explains all answers: ${operations.length} operations of 3 clients.`;
      expect(last?.title).toBe(title);

      ben.tab.close();
      await room.pass(1_000);
      expect((await openTimeline(room, ana)).last?.title).toBe(title);
    }));
});
