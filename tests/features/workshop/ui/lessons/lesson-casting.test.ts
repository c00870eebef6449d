import { expect, test } from 'vitest';
import { workshopRoomOf } from '#app/room/workshop-room.ts';
import { LessonCasting } from '#features/workshop/in-room/lesson-casting.ts';
import { aNewDiskLesson } from '#features/workshop/lessons/content/crashes/a-new-disk.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';

test('the lecturer reads why the bots of a lesson are missing', async () => {
  const storage = { onDisk: () => ({ load: async () => null, save: async () => ({ ok: true }) }) };
  const joined = {
    session: { platform: browserPagePlatform, storage, door: {} },
    seat: {},
    hall: { guests: [] },
    bots: { handles: [], add: async () => ({ added: [], problem: 'The disk is full.' }) },
  };
  const casting = new LessonCasting(workshopRoomOf(joined as unknown as JoinedRoom));
  await expect(casting.cast(aNewDiskLesson, [], { holder: null, staying: [] })).rejects.toThrow(
    /^This lesson needs \d more people or bots\. The disk is full\.$/,
  );
});
