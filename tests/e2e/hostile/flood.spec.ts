/** A flood through a real data channel, which costs a real page its time. The stories have the other floods. */
import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expectDirectLinks } from '../helpers/direct-links.ts';
import { expect, mutedMemberWarning, test } from '../helpers/fixtures.ts';
import { tabAt, joinLate, openRoom, press, writeKey } from '../helpers/room.ts';
import { readMemberId } from '../helpers/screen.ts';

/** `text` in the packing of host/packing.ts. */
function packed(text: string): number[] {
  const head = Buffer.alloc(5);
  head.writeUInt32LE(Buffer.byteLength(text), 1);
  return [...head, ...deflateRawSync(text)];
}

/** Sends a room message again and again, as fast as the link takes it, until the link is closed. */
function flood(page: Page, given: { to: string; bytes: readonly number[] }): Promise<void> {
  return page.evaluate(({ to, bytes }) => {
    const sections = [{ kind: 'room', bytes: new Uint8Array(bytes) } as const];
    const mesh = globalThis.synod.screen?.session.mesh;
    const timer = setInterval(() => {
      const outcomes = Array.from({ length: 10 }, () => mesh?.send(to as never, sections));
      if (outcomes.includes('no-link')) clearInterval(timer);
    }, 20);
  }, given);
}

test(
  '[T5] a watcher that floods is no longer heard, and the facilitator sees who it is',
  { tag: '@tabs' },
  async ({ context, consoleErrors }) => {
    consoleErrors.expect(mutedMemberWarning);
    const room = await openRoom(context, 1);
    const { page } = tabAt(room.tabs, 0);
    const eve = await joinLate(room, await context.newPage(), 'Eve');
    await expectDirectLinks(eve.page, 1);

    // 8 MB of JSON in 8 kB.
    const head = [...Buffer.from('{"type":"evidence"')];
    const bomb = [...head, ...packed(`[${'{},'.repeat(2_700_000)}0]`)];
    await flood(eve.page, { to: await readMemberId(page), bytes: bomb });
    await writeKey(page, 'during', 'the flood');
    await press(page.getByRole('button', { name: 'People, 1 sent too much' }));
    const row = page.getByRole('dialog').getByRole('listitem').first();
    await expect(row).toContainText(/Eve.*Your tab does not listen to this person for a while\./s);
    await press(row.getByRole('button', { name: 'Remove Eve' }));
    await page.keyboard.press('Escape');
    await expect(page.getByRole('button', { name: 'People', exact: true })).toBeVisible();
  },
);
