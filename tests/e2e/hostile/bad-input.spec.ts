/** Only a real data channel can carry a text where bytes belong, or an empty message. Other bad input is in the stories. */
import type { Page } from '@playwright/test';
import { openDetails } from '../helpers/details.ts';
import { expectDirectLinks } from '../helpers/direct-links.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { expectServerConnected } from '../helpers/health.ts';
import { tabAt, openRoom, waitCommitted, writeKey } from '../helpers/room.ts';

declare global {
  /** Every data channel on which this page has sent. */
  var channels: Set<RTCDataChannel>;
}

function rememberChannels(): void {
  globalThis.channels = new Set();
  const { send } = RTCDataChannel.prototype;
  RTCDataChannel.prototype.send = function (this: RTCDataChannel, ...given: unknown[]): void {
    globalThis.channels.add(this);
    Reflect.apply(send, this, given);
  };
}

/** When each link of this tab was made. */
const linksMade = (page: Page) =>
  page.evaluate(() => globalThis.synod.screen?.session.mesh.links().map(({ since }) => since));

test(
  'raw garbage on a data channel is dropped and counted, and its link stays up',
  { tag: '@tabs' },
  async ({ context }) => {
    await context.addInitScript(rememberChannels);
    const { tabs } = await openRoom(context, 2);
    const ana = tabAt(tabs, 0);
    const ben = tabAt(tabs, 1);
    await expectDirectLinks(ben.page, 1);
    const before = await linksMade(ben.page);
    const sent = await ben.page.evaluate(() => {
      const frames: (string | Uint8Array<ArrayBuffer>)[] = [
        'a text where bytes belong',
        new Uint8Array(0),
        new Uint8Array([0]),
        new Uint8Array([9, 1, 2, 3]),
        new Uint8Array([255]),
        // Sections of an unknown kind, and one that is shorter than its stated length.
        new Uint8Array([1, 9, 0, 0]),
        new Uint8Array([1, 1, 255, 255, 0]),
        // An empty chunk, and a first chunk that announces 4 GiB.
        new Uint8Array([2, 1, 0, 1, 2]),
        new Uint8Array([2, 1, 1, 255, 255, 255, 255, 0]),
        // A ping without a number, and an unexpected hello.
        new Uint8Array([3]),
        new Uint8Array([6, 0, 0]),
        new Uint8Array(60_000).fill(1),
      ];
      for (const channel of globalThis.channels) {
        if (channel.readyState === 'open') for (const frame of frames) channel.send(frame as never);
      }
      return frames.length;
    });
    const line = (await openDetails(ana.page, 'Measured'))
      .locator('section:has(> h4:has-text("Refused as malformed"))')
      .getByRole('listitem');
    const shown = async () => Number(/Ben\D*(\d+)/.exec(await line.innerText())?.[1]);
    await expect.poll(shown).toBeGreaterThanOrEqual(sent);
    await writeKey(ben.page, 'still', 'linked');
    await waitCommitted(tabs, 'still', 'linked');
    await expectServerConnected(ben.page);
    expect(await linksMade(ben.page)).toEqual(before);
  },
);
