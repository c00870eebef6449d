/** A room whose facilitators are all gone, and the invitations in it. */
import { beforeEach, describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import {
  roomAbandonedAfterMs,
  FacilitatorPresence,
} from '#runtime/room/config/facilitator-presence.ts';
import { type Invitation, Invitations, invitationsShownMax } from '#runtime/room/invitations.ts';
import { ManualClock } from '../mesh/manual-clock.ts';

const idOf = (n: number): MemberId => String(n).padStart(32, '0') as MemberId;
const self = idOf(0);
const founder = idOf(1);
const deputy = idOf(2);
const eve = idOf(3);
let clock: ManualClock;
let linked: MemberId[];
let isRelayed: boolean;
let facilitatorPresence: FacilitatorPresence;
let invitations: Invitations;

/** Lets time pass as a session does, with `each` once a second. */
function pass(ms: number, each = (): void => undefined): void {
  for (let passed = 0; passed <= ms; passed += 1_000) {
    clock.advance(1_000);
    each();
    facilitatorPresence.tick();
    invitations.tick();
  }
}

beforeEach(() => {
  clock = new ManualClock();
  linked = [eve];
  isRelayed = false;
  facilitatorPresence = new FacilitatorPresence({
    self,
    clock,
    mesh: { links: () => linked.map((peer) => ({ peer, state: 'up' }) as LinkStatus) },
    facilitators: () => [founder, deputy],
    isRelayed: () => isRelayed,
  });
  invitations = new Invitations(facilitatorPresence);
});

describe('a room is abandoned', () => {
  test('[T1] only while the founder and all deputies are gone', () => {
    linked = [deputy];
    pass(roomAbandonedAfterMs);
    expect(facilitatorPresence.goneMs).toBeNull();
    linked = [];
    pass(roomAbandonedAfterMs);
    expect(facilitatorPresence.isAbandoned).toBe(true);
    linked = [founder];
    pass(0);
    expect(facilitatorPresence.isAbandoned).toBe(false);
  });

  test('[T1] in a relay tree, unless a facilitator itself writes', () => {
    isRelayed = true;
    pass(roomAbandonedAfterMs, () => facilitatorPresence.onMessageFrom(deputy));
    expect(facilitatorPresence.goneMs).toBeNull();
    pass(2 * roomAbandonedAfterMs, () => facilitatorPresence.onMessageFrom(eve));
    expect(facilitatorPresence.isAbandoned).toBe(true);
  });

  test('not because this tab has slept', () => {
    pass(0);
    clock.advance(roomAbandonedAfterMs);
    pass(0);
    expect(facilitatorPresence.isAbandoned).toBe(false);
  });
});

describe('an invitation', () => {
  const to = (code: string): Invitation => ({ type: 'invitation', code, founder: idOf(9) });
  const shown = (): MemberId[] => invitations.shown.map(({ from }) => from);

  test('[T1] is shown only while the room is abandoned', () => {
    linked = [founder];
    pass(0);
    invitations.onInvitation(eve, to('ABCDEF'));
    linked = [];
    pass(0);
    invitations.onInvitation(idOf(4), to('ABCDEF'));
    expect(shown()).toEqual([]);
    pass(roomAbandonedAfterMs);
    expect(shown()).toEqual([idOf(4)]);
    linked = [founder];
    pass(0);
    linked = [];
    pass(roomAbandonedAfterMs);
    expect(shown()).toEqual([]);
  });

  test('[T1] comes once from each member, and not again after a no', () => {
    pass(roomAbandonedAfterMs);
    invitations.onInvitation(eve, to('ABCDEF'));
    invitations.onInvitation(eve, to('GHJKMN'));
    expect(invitations.shown).toMatchObject([{ code: 'ABCDEF' }]);
    invitations.decline(eve);
    invitations.onInvitation(eve, to('GHJKMN'));
    expect(shown()).toEqual([]);
  });

  test('[T1] keeps its place, however many come after it', () => {
    pass(roomAbandonedAfterMs);
    for (let n = 10; n < 1_000; n++) invitations.onInvitation(idOf(n), to('ABCDEF'));
    expect(shown()).toHaveLength(invitationsShownMax);
    expect(shown()[0]).toBe(idOf(10));
  });
});
