/** A presenter sends the step of a lesson in which a disk is wiped, and says that bots act for everybody. */
import { expect, test } from 'vitest';
import { MemberReplicaControls } from '#runtime/room/member-replica-controls.ts';
import type { LessonMessage } from '#features/workshop/lessons/messages.ts';
import { ActivityChannel } from '#runtime/room/router.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { aNewDiskLesson } from '#features/workshop/lessons/content/crashes/a-new-disk.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { raft } from '#protocols/raft/protocol.ts';
import { emptyLessonProgress } from '#features/workshop/lessons/runner/lesson-runner.ts';
import { initialLessonRun } from '#features/workshop/lessons/runner/run-transitions.ts';
import { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
import type { FacilitatorScreen } from '#features/workshop/in-room/workshop-controller.ts';
import { workshopRoomOf } from '#app/room/workshop-room.ts';
import { MemberStorage } from '#runtime/room/seats/member-storage.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { ManualClock } from '../../../../runtime/mesh/manual-clock.ts';
import { r } from '../../../../protocols/fixtures/ids.ts';

const presenter = r(0);
const self = r(1);
const cast = (['L', 'A', 'B', 'Z'] as const).map((role, i) => ({ role, id: r(i), isBot: false }));
const run = {
  ...initialLessonRun(aNewDiskLesson, cast, 1),
  step: 1,
  phase: 'watch',
  epoch: 1,
  isLate: true,
} as const;
const workshop = {
  run,
  cards: [],
  agenda: null,
  isScored: false,
  topScores: [],
  isByName: false,
  past: [],
};
const core = raft.create({ self, voters: [self], timing: profiles.fast, service: new Service() });
const batch = { incarnation: 1, summary: raft.summarize(core.state), sent: {}, events: [] };

async function isWiped(
  who: 'guest' | 'deputy' | 'bot',
  split: object | null = null,
): Promise<boolean> {
  const listeners: ((event: unknown) => void)[] = [];
  const channel = new ActivityChannel<LessonMessage>({
    send: () => undefined,
    broadcast: () => undefined,
  });
  const stored = Promise.resolve({ ok: true, value: null } as const);
  const seat = {
    id: self,
    role: who === 'bot' ? 'bot' : 'member',
    get: () => stored,
    put: () => stored,
  };
  const session = {
    id: self,
    presenter,
    facilitators: [presenter],
    roomConfig: { split },
    isFacilitator: who === 'deputy',
    platform: browserPagePlatform,
    clock: new ManualClock(),
    storage: new MemberStorage({ platform: browserPagePlatform, seat, code: '' }),
    nameOf: String,
    run: {
      genesis: { epoch: 1 },
      counts: { waiting: null, held: 0 },
      lostWrites: { unstored: null },
      machine: { incarnation: 1, crash: () => undefined },
    },
    machine: { condition: 'running' },
    mesh: { ownFaults: [], heal: () => undefined },
    forensics: { lying: [] },
    moderation: { mentioned: [] },
    members: { present: () => [] },
    channel: () => channel,
    presence: { facilitators: { isHere: () => true }, wantsSeat: false },
    writer: { idle: { noteAction: () => undefined } },
    traces: { reporter: { declare: () => undefined } },
    changed: () => undefined,
    setSecret: () => undefined,
    listen: (listener: (event: unknown) => void) => listeners.push(listener),
  };
  const controls = new MemberReplicaControls(session as unknown as RoomSession, {});
  Object.assign(session, { controls });
  const screen = {
    seatChoice: {},
    applications: { follow: () => undefined },
  } as unknown as FacilitatorScreen;
  const hall = { listen: () => undefined, show: () => undefined };
  new RoomLessons(
    workshopRoomOf({ session, seat, hall, group: null } as unknown as JoinedRoom),
    screen,
  );
  let wipes = 0;
  controls.onWipe = () => wipes++;
  await new Promise((resolve) => setTimeout(resolve));
  for (const listener of listeners) listener({ type: 'steps', from: self, batch });
  channel.deliver(presenter, {
    type: 'lesson',
    version: 1,
    workshop,
    progress: emptyLessonProgress,
  });
  return wipes > 0;
}

test('a lesson wipes the disk of a guest, and that of a bot', async () => {
  expect(await isWiped('guest')).toBe(true);
  expect(await isWiped('bot')).toBe(true);
});

test('a lesson wipes no disk while the room is split', async () => {
  expect(await isWiped('guest', {})).toBe(false);
});

test('[T1] a deputy cannot wipe the key of another deputy', async () => {
  expect(await isWiped('deputy')).toBe(false);
});
