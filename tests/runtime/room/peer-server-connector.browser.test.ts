/** Rooms without a server of ours, over a real PeerServer: which tab hosts signaling, and what it says. */
import { afterEach, describe, expect, inject, test } from 'vitest';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { roomCodeOf } from '#runtime/room/entry/rendezvous.ts';
import { PeerServerConnector } from '#runtime/room/entry/peer-server-connector.ts';
import { createSeat, forgetSeat, type Seat } from '#runtime/room/seats/seats.ts';
import { SignalingClient, type SignalingEvent } from '#runtime/room/entry/signaling-client.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { textSignerOf } from '#runtime/room/config/room-config.ts';
import {
  initialOpenDoor,
  signDelegation,
  signPolicy,
  type Door,
  type SignedPolicy,
} from '#signaling/rules/signed-policy.ts';
import { signalingErrors, type SignalingError } from '#signaling/rules/messages.ts';
import { browserMemberPlatform as platform } from '#runtime/tab/browser-member.ts';
import { waitUntil } from '../mesh/wait-until.ts';

const server = new URL(inject('peerServer'));
const clock = new PlainClock();

class Tab {
  readonly events: SignalingEvent[] = [];
  readonly client: SignalingClient;
  /** The newest policy that it knows. */
  policy: SignedPolicy | null = null;
  readonly seat: Seat;
  readonly connector: PeerServerConnector;

  constructor(seat: Seat, connector: PeerServerConnector) {
    this.seat = seat;
    this.connector = connector;
    const { id, name, signer } = seat;
    const member = { id, name, publicKey: bytesToHex(signer.publicKey) };
    this.client = new SignalingClient({
      open: connector.open,
      member,
      signer,
      clock,
      policy: () => this.policy,
      random: () => 0,
    });
    this.client.on((event) => {
      connector.onSignalingEvent(event);
      this.events.push(event);
    });
  }

  get joined(): Extract<SignalingEvent, { type: 'joined' }> | undefined {
    return this.events.findLast((event) => event.type === 'joined');
  }

  /** Its slot, as the signaling host has announced it. */
  get slot(): number | undefined {
    return this.joined?.members.find(({ id }) => id === this.seat.id)?.slot;
  }

  found(): void {
    this.client.enter({ type: 'resume', code: roomCodeOf(this.seat.id), founder: this.seat.id });
  }

  /** The page closes without a goodbye. */
  disconnect(): void {
    this.connector.close();
    this.client.leave();
  }

  async inside(): Promise<void> {
    await waitUntil(`${this.seat.name} is inside`, () => this.client.connected);
  }

  async refused(): Promise<SignalingError> {
    await waitUntil(`${this.seat.name} is refused`, () => this.client.state.state === 'refused');
    const { state } = this.client;
    return state.state === 'refused' ? state.error : 'bad-message';
  }
}

let tabs: Tab[] = [];
afterEach(async () => {
  for (const tab of tabs) {
    tab.disconnect();
    tab.seat.close();
    await forgetSeat(platform, tab.seat.id);
  }
  tabs = [];
});

async function newTab(name: string, at: URL = server): Promise<Tab> {
  const created = await createSeat(platform, { room: '', name, role: 'member' });
  if (!created.ok) throw new Error(created.error);
  const { seat } = created;
  const tab = new Tab(
    seat,
    new PeerServerConnector({
      platform,
      seat,
      server: at,
      iceServers: [],
      clock,
      timeoutClock: clock,
    }),
  );
  tabs.push(tab);
  return tab;
}

async function orderBy({ seat }: Tab, room: string, door: Door, number = 1): Promise<SignedPolicy> {
  const signer = textSignerOf(seat.signer);
  const delegation = await signDelegation({ room, edition: 0, deputies: [] }, signer);
  return signPolicy({ delegation, number, door, roomConfig: '0'.repeat(64) }, signer);
}

/** A room of Ana's, with Ben in it. */
async function openRoom(): Promise<{ ana: Tab; ben: Tab; code: string }> {
  const ana = await newTab('Ana');
  const ben = await newTab('Ben');
  ana.found();
  await ana.inside();
  const code = ana.joined?.code ?? '';
  ben.client.enter({ type: 'join', code, founder: ana.seat.id });
  await ben.inside();
  ben.policy = await orderBy(ana, code, initialOpenDoor, 0);
  return { ana, ben, code };
}

describe('by a PeerServer', () => {
  test('the tab that opens a room hosts signaling, and says who is where', async () => {
    const { ana, ben, code } = await openRoom();
    expect(code).toBe(roomCodeOf(ana.seat.id));
    expect(ben.joined).toMatchObject({ founder: ana.seat.id });
    expect(ben.joined?.members.map(({ name, slot }) => [name, slot])).toEqual([
      ['Ana', ana.slot],
      ['Ben', ben.slot],
    ]);
    const arrived = ana.events.find((event) => event.type === 'arrived');
    expect(arrived).toMatchObject({ member: { id: ben.seat.id, slot: ben.slot } });
    expect(new Set([ana.slot, ben.slot, undefined]).size).toBe(3);
  });

  test('the signaling host follows the server’s rules: names, locks and removals', async () => {
    const { ana, ben, code } = await openRoom();
    const other = await newTab('ben');
    const late = await newTab('Zoe');
    other.client.enter({ type: 'join', code });
    expect(await other.refused()).toBe('name-taken');
    ben.client.sendPolicy(await orderBy(ben, code, { ...initialOpenDoor, removed: [ana.seat.id] }));
    await waitUntil('it is refused', () => ben.events.some(({ type }) => type === 'failed'));
    const policy = await orderBy(ana, code, {
      ...initialOpenDoor,
      entry: 'locked',
      admitted: [],
      removed: [ben.seat.id],
    });
    ana.client.sendPolicy(policy);
    await waitUntil('it is out', () => ben.events.some(({ type }) => type === 'keptOut'));
    expect(ben.events).toContainEqual({ type: 'keptOut', policy });
    late.client.enter({ type: 'join', code });
    expect(await late.refused()).toBe('room-locked');
  });

  test('[T7] a guest waits at the signaling host until a policy admits it', async () => {
    const { ana, ben, code } = await openRoom();
    const zoe = await newTab('Zoe');
    const door: Door = { ...initialOpenDoor, entry: 'approval' };
    ana.client.sendPolicy(await orderBy(ana, code, door));
    await waitUntil('Ben waits', () => ben.client.state.state === 'waiting');
    zoe.client.enter({ type: 'join', code });
    await waitUntil('Zoe waits', () => zoe.client.state.state === 'waiting');
    ana.client.sendPolicy(await orderBy(ana, code, { ...door, admitted: [zoe.seat.id] }, 2));
    await zoe.inside();
  });

  test('a dial request reaches the member that it is for', async () => {
    const { ana, ben } = await openRoom();
    const received: [MemberId, string][] = [];
    ben.client.onSignal((from, data) => received.push([from, data]));
    ana.client.send(ben.seat.id, 'knock');
    await waitUntil('it is heard', () => received.length === 1);
    expect(received).toEqual([[ana.seat.id, 'knock']]);
    let missed: MemberId | null = null;
    ben.client.onUndelivered((to) => (missed = to));
    ben.client.send('0'.repeat(32) as MemberId, 'knock');
    await waitUntil('it is missed', () => missed !== null);
  });

  test('a call that comes before a newcomer’s mesh listens is answered later', async () => {
    const { ana, ben, code } = await openRoom();
    const call = ana.connector.call(ben.seat.id);
    let isOpen = false;
    call?.watch({ opened: () => (isOpen = true), failed: () => undefined, over: () => undefined });
    // Ana's offer reaches Ben while a later negotiation passes through the same server.
    const cleo = await newTab('Cleo');
    cleo.client.enter({ type: 'join', code });
    await cleo.inside();
    ben.connector.onCall(
      (from) => from === ana.seat.id,
      () => undefined,
    );
    await waitUntil('it is open', () => isOpen);
    call?.close();
  });

  test('when the tab that hosts signaling goes, another one takes over, and everybody is back', async () => {
    const { ana, ben, code } = await openRoom();
    const cleo = await newTab('Cleo');
    cleo.client.enter({ type: 'join', code });
    await cleo.inside();
    ana.disconnect();
    const isBack = ({ events }: Tab) => events.filter(({ type }) => type === 'joined').length > 1;
    await waitUntil('both are back', () => isBack(ben) && isBack(cleo));
    const dan = await newTab('Dan');
    dan.client.enter({ type: 'join', code });
    await dan.inside();
    expect(dan.joined).toMatchObject({ founder: ana.seat.id });
    expect(dan.joined?.members.map(({ name }) => name).sort()).toEqual(['Ben', 'Cleo', 'Dan']);
  });

  test('a seat has its place again after a reload', async () => {
    const { ana, ben, code } = await openRoom();
    const cleo = await newTab('Cleo');
    cleo.client.enter({ type: 'join', code });
    await cleo.inside();
    ben.disconnect();
    const { seat, slot } = cleo;
    const connector = new PeerServerConnector({
      platform,
      seat,
      server,
      iceServers: [],
      clock,
      timeoutClock: clock,
    });
    cleo.disconnect();
    const again = new Tab(seat, connector);
    tabs.push(again);
    again.client.enter({ type: 'resume', code, founder: ana.seat.id });
    await again.inside();
    expect(slot).toBeGreaterThan(0);
    expect(again.slot).toBe(slot);
  });

  test('an empty room does not exist', async () => {
    const ana = await newTab('Ana');
    ana.client.enter({ type: 'join', code: roomCodeOf(ana.seat.id) });
    expect(await ana.refused()).toBe('no-such-room');
  });

  test('a missing PeerServer is reported in words, and tried again', async () => {
    const tab = await newTab('Ana', new URL('http://localhost:9/'));
    tab.found();
    await waitUntil('it is said', () => tab.client.state.state === 'reconnecting');
    expect(tab.client.state).toMatchObject({ why: 'The PeerServer does not answer.' });
  });

  test('a browser without WebRTC is told that nothing can relay for it', async () => {
    const had = globalThis.RTCPeerConnection;
    Object.assign(globalThis, { RTCPeerConnection: undefined });
    try {
      const tab = await newTab('Ana');
      tab.found();
      const error = await tab.refused();
      expect(signalingErrors[error]).toContain('no Synod server');
    } finally {
      Object.assign(globalThis, { RTCPeerConnection: had });
    }
  });

  test('the signaling host cannot name itself the founder of another’s room', async () => {
    const { ana, ben, code } = await openRoom();
    expect(ben.connector.mayBeFounder(ana.seat.id, code)).toBe(true);
    expect(ben.connector.mayBeFounder(ben.seat.id, code)).toBe(false);
  });
});
