/** A presenter sends the step of a lesson in which a disk is wiped, and says that bots act for everybody. */
import { expect, test } from 'vitest';
import { TabControls } from '#runtime/room/controls.ts';
import type { LessonMessage } from '#features/workshop/lessons/messages.ts';
import { ActivityChannel } from '#runtime/room/router.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { aNewDisk } from '#features/workshop/lessons/content/crashes/a-new-disk.ts';
import { Service } from '#protocols/shared/contract/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { raft } from '#protocols/raft/protocol.ts';
import { noProgress } from '#features/workshop/lessons/conductor.ts';
import { firstRun } from '#features/workshop/lessons/moves.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import { browserPage } from '#runtime/platform/browser.ts';
import { ManualClock } from '../../../../runtime/mesh/manual-clock.ts';
import { r } from '../../../../protocols/fixtures/ids.ts';

const conductor = r(0);
const self = r(1);
const cast = (['L', 'A', 'B', 'Z'] as const).map((role, i) => ({ role, id: r(i), isBot: false }));
const run = {
  ...firstRun(aNewDisk, cast, 1),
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
  best: [],
  isByName: false,
  past: [],
};
const core = raft.create({ self, voters: [self], timing: profiles.fast, service: new Service() });
const batch = { incarnation: 1, summary: raft.summarize(core.state), sent: {}, events: [] };

async function isWiped(who: 'guest' | 'deputy' | 'bot', group: object | null): Promise<boolean> {
  const listeners: ((news: unknown) => void)[] = [];
  const channel = new ActivityChannel<LessonMessage>({
    say: () => undefined,
    broadcast: () => undefined,
  });
  const kept = Promise.resolve({ ok: true });
  const seat = { role: who === 'bot' ? 'bot' : 'member', get: () => kept, put: () => kept };
  const session = {
    id: self,
    conductor,
    isFacilitator: who === 'deputy',
    options: { platform: browserPage, seat, clock: new ManualClock() },
    run: { genesis: { epoch: 1 }, machine: { incarnation: 1, crash: () => undefined } },
    machine: { condition: 'running' },
    mesh: { ownFaults: [], heal: () => undefined },
    forensics: { lying: [] },
    freeze: {},
    router: { channel: () => channel },
    attendance: { isHere: () => true },
    presence: { wantsSeat: false },
    setSecret: () => undefined,
    listen: (listener: (news: unknown) => void) => listeners.push(listener),
  };
  const quiet = { tell: () => undefined, declare: () => undefined };
  const controls = new TabControls(session as unknown as RoomSession, quiet);
  Object.assign(session, { controls });
  const screen = { session } as unknown as RoomScreen;
  const hall = { listen: () => undefined, show: () => undefined };
  new RoomLessons({ session, group, hall } as unknown as RoomHandle, screen, String);
  let wipes = 0;
  controls.onWipe = () => wipes++;
  await new Promise((resolve) => setTimeout(resolve));
  for (const listener of listeners) listener({ type: 'steps', from: self, batch });
  channel.deliver(conductor, { type: 'lesson', version: 1, workshop, progress: noProgress });
  return wipes > 0;
}

test('a lesson wipes the disk of a guest in the big room, and that of a bot in a group', async () => {
  expect(await isWiped('guest', null)).toBe(true);
  expect(await isWiped('bot', {})).toBe(true);
});

test('[T1] the guest who runs a group cannot wipe the key that admits a person to the big room', async () => {
  expect(await isWiped('guest', {})).toBe(false);
});

test('[T1] a deputy cannot wipe the key of another deputy', async () => {
  expect(await isWiped('deputy', null)).toBe(false);
});
