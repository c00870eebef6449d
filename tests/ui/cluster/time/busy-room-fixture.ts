/** What a screen shows of a busy room of Raft: every picture has other logs, commands and values. */
import type { PictureHistoryInput } from '#ui/screens/room/picture-history.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { CommandHistoryEntry } from '#ui/cluster/model/events/command-history.ts';
import { seatFixture, summaryFixture } from '../model/fixtures.ts';

/** Between two pictures, in ms. */
export const pictureIntervalMs = 250;
const entriesPerPicture = 100;

/** The `n`th picture of a room of so many seats. Nothing in it is an object of an earlier picture. */
export function busyRoomPicture(n: number, seats = 5): PictureHistoryInput {
  const last = n * entriesPerPicture;
  const entries = () =>
    Array.from({ length: 24 }, (_, i) => {
      const index = last - 23 + i;
      const command = { op: 'put', key: `key${index % 40}`, value: String(index) } as const;
      return { index, term: 3, kind: 'command', batch: { command } } as const;
    });
  return {
    header: { epoch: 1, protocol: 'raft', quorum: 3, frozen: false } as RoomHeader,
    seats: Array.from({ length: seats }, (_, i) =>
      seatFixture(i, {
        heardAgoMs: (n * 37 + i) % 250,
        summary: summaryFixture({
          role: i === 0 ? 'leader' : 'follower',
          term: 3,
          lastIndex: last,
          commitIndex: last - i,
          log: entries(),
        }),
      }),
    ),
    flights: Array.from({ length: 12 }, (_, i) => ({
      id: n * 12 + i,
      from: seatFixture(0).id,
      to: seatFixture(1 + (i % 4)).id,
      message: { name: 'AppendEntries', term: 3, shape: 'request', heavy: true },
      startedAt: n * pictureIntervalMs,
      durationMs: 320,
    })),
    commands: Array.from({ length: 100 }, (_, i) => commandOf(n * 4 + i)),
    store: {
      entries: Array.from({ length: 48 }, (_, i) => ({ key: `key${i}`, value: `${last - i}` })),
      total: 48,
      holder: 'your replica',
    },
    convictions: [],
    lie: null,
    isForked: false,
    events: [],
  };
}

const commands = new Map<number, CommandHistoryEntry>();

/** A screen keeps the lines of answered commands. */
function commandOf(id: number): CommandHistoryEntry {
  const answered = { state: 'done', outcome: '', served: '', latencyMs: 3.5 } as const;
  const line = commands.get(id) ?? {
    id,
    moment: id * 60,
    text: `put a=${id}`,
    index: id,
    ...answered,
  };
  commands.set(id, line);
  commands.delete(id - 200);
  return line;
}
