/** The silent video, under the page's real policy. Whether it keeps a screen on, only a real phone can show. */
import { expect, test } from '../helpers/fixtures.ts';
import { followLink } from '../helpers/navigation.ts';
import { startEpoch, startRoom } from '../helpers/room.ts';

test('without a wake lock, a video plays for as long as the tab has a seat', async ({ page }) => {
  const events: string[] = [];
  await page.exposeFunction('noteVideoEvent', (type: string) => events.push(type));
  await page.addInitScript(() => {
    Reflect.deleteProperty(Navigator.prototype, 'wakeLock');
    const note = ({ type }: Event) => void Reflect.get(window, 'noteVideoEvent')(type);
    HTMLVideoElement.prototype.play = function () {
      for (const type of ['playing', 'seeked', 'pause']) this.addEventListener(type, note);
      return HTMLMediaElement.prototype.play.call(this);
    };
  });
  await startRoom(page, 'Ana');
  expect(events).toEqual([]);
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  await expect.poll(() => events).toEqual(expect.arrayContaining(['playing', 'seeked']));
  expect(events).not.toContain('pause');
  await followLink(page, '#/rooms');
  await expect.poll(() => events).toContain('pause');
});
