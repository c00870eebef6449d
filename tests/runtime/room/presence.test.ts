/** What a member is sent over a new link. */
import { beforeEach, describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberDirectory } from '#runtime/room/member-directory.ts';
import { PresenceTracker } from '#runtime/room/presence.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { PartOptions } from '#runtime/room/session-options.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { newTestKeys } from '../mesh/test-member.ts';

describe('a member', () => {
  const ben = newTestKeys().id;
  let sent: MemberId[];
  let members: MemberDirectory;
  let presence: PresenceTracker;

  beforeEach(() => {
    sent = [];
    const keys = newTestKeys();
    members = new MemberDirectory();
    const options = {
      seat: { id: keys.id, name: 'Ana' },
      clock: new ManualClock(),
      linked: () => [ben],
      send: (to: MemberId) => sent.push(to),
    };
    presence = new PresenceTracker({ members } as RoomSession, options as unknown as PartOptions);
  });

  test('is greeted once per link, and not again after a silence', () => {
    presence.greet(ben, 1_000, () => []);
    presence.greet(ben, 1_000, () => []);
    expect(sent).toEqual([ben]);
    presence.greet(ben, 9_000, () => []);
    expect(sent).toEqual([ben, ben]);
  });

  test('is present, though the signaling server dropped it while its link was silent', () => {
    presence.greet(ben, 1_000, () => []);
    members.note(ben, { present: false });
    presence.greet(ben, 1_000, () => []);
    expect(members.get(ben)?.present).toBe(true);
  });
});
