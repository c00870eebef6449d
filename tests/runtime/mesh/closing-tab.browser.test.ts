import { expect, test } from 'vitest';
import { SimplePeerSource } from '#runtime/mesh/webrtc/simple-peer-source.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { simplePeerWebRtc } from '#runtime/mesh/webrtc/simple-peer-channel.ts';
import type { GuestWindow } from './guest-page.ts';
import { newTestKeys, TestMember } from './test-member.ts';
import { waitUntil, waitUntilLinked } from './wait-until.ts';
import { InMemorySignaling } from './in-memory-signaling.ts';

const guestModule = new URL('./guest-page.ts', import.meta.url).href;

/** A page of its own, with a mesh of its own, linked to `host` over a data channel. */
async function openGuest(
  signaling: InMemorySignaling,
  host: TestMember,
): Promise<[HTMLIFrameElement, TestMember]> {
  const guests: TestMember[] = [];
  Object.assign(window as unknown as GuestWindow, {
    signaling,
    arrived: (guest: TestMember) => guests.push(guest),
  });
  const frame = document.createElement('iframe');
  frame.srcdoc = `<script type="module" src="${guestModule}"></script>`;
  document.body.append(frame);
  await waitUntil('the guest is there', () => guests.length === 1);
  const guest = guests[0] as TestMember;
  host.mesh.announce(guest.id);
  guest.mesh.announce(host.id);
  await waitUntilLinked(host, guest);
  return [frame, guest];
}

test.each([
  ['closes', (frame: HTMLIFrameElement) => frame.remove()],
  [
    'goes to another page',
    (frame: HTMLIFrameElement) => frame.contentWindow?.location.replace('about:blank'),
  ],
])(
  'when a page %s, the others learn it from its goodbye, and not by a timeout',
  async (_how, go) => {
    const signaling = new InMemorySignaling();
    const keys = newTestKeys();
    const host = new TestMember(
      keys,
      new SimplePeerSource(keys.id, signaling.guest(keys.id), new PlainClock(), simplePeerWebRtc),
    );
    const [frame, guest] = await openGuest(signaling, host);
    const { id } = guest;
    go(frame);
    await waitUntil('it is known', () => host.link(id)?.state !== 'up');
    expect(host.link(id)).toMatchObject({
      state: 'down',
      why: 'it said goodbye: its tab was closed or reloaded',
    });
    host.mesh.leave('it left the room');
    frame.remove();
  },
);
