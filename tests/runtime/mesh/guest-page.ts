/** A tab of its own for closing-tab.browser.test.ts: one member that says goodbye when its page closes. */
import { SimplePeerSource } from '#runtime/mesh/webrtc/simple-peer-source.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { simplePeerWebRtc } from '#runtime/mesh/webrtc/simple-peer-channel.ts';
import { newTestKeys, TestMember } from './test-member.ts';
import type { InMemorySignaling } from './in-memory-signaling.ts';

export interface GuestWindow extends Window {
  readonly signaling: InMemorySignaling;
  arrived(guest: TestMember): void;
}

const host = window.parent as unknown as GuestWindow;
const keys = newTestKeys();
const source = new SimplePeerSource(
  keys.id,
  host.signaling.guest(keys.id),
  new PlainClock(),
  simplePeerWebRtc,
);
const guest = new TestMember(keys, source);
window.addEventListener('pagehide', () => guest.mesh.leave('its tab was closed or reloaded'));
host.arrived(guest);
