/** The contract of data channels. The test carries their offers and answers. */
import { expect } from 'vitest';
import type {
  ChannelAttempt,
  ChannelAttemptOptions,
} from '#runtime/mesh/webrtc/channel-attempt.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { present } from '../../setup/present.ts';
import {
  quietPeriodMs,
  range,
  waitUntil,
  type PlatformTestRig,
  type ContractTest,
} from './platform-test-rig.ts';

const frameBytes = 16_000;

/** One end of a channel, which keeps its events. Candidates are left out, because their number varies. */
class ChannelEnd {
  readonly attempt: ChannelAttempt;
  readonly events: string[] = [];
  other: ChannelEnd | null = null;

  constructor({ webRtc }: MemberPlatform, role: ChannelAttemptOptions['role']) {
    const peer = r(role === 'dialling' ? 1 : 0);
    this.attempt = webRtc.start(
      { peer, id: '0'.repeat(16), role, iceServers: [] },
      {
        made: () => this.events.push('made'),
        signal: (signal) => {
          if (signal.type !== 'candidate') this.events.push(signal.type);
          this.other?.attempt.signal(signal);
        },
        opened: (channel) => {
          this.events.push('opened');
          channel.onClose(() => this.events.push('closed'));
        },
        failed: () => this.events.push('failed'),
        over: () => this.events.push('over'),
      },
    );
  }

  get eventsSinceOpen(): string[] {
    return this.events.slice(this.events.indexOf('opened') + 1);
  }

  /** The first byte of each message from now on. */
  listen(): number[] {
    const inbox: number[] = [];
    this.attempt.onMessage(([first]) => inbox.push(present(first)));
    return inbox;
  }

  /** Sends `count` messages, each filled with its number. */
  sendNumbered(count: number, bytes = 1): void {
    for (const i of range(count)) this.attempt.send(new Uint8Array(bytes).fill(i));
  }

  iceResponses(): Promise<number | null> {
    return present(this.attempt.iceResponses?.());
  }
}

/** The dialling end and the answering end. */
type Ends = readonly [ChannelEnd, ChannelEnd];

export function dialDataChannel(near: MemberPlatform, far: MemberPlatform): Ends {
  const dialling = new ChannelEnd(near, 'dialling');
  const answering = new ChannelEnd(far, 'answering');
  dialling.other = answering;
  answering.other = dialling;
  return [dialling, answering];
}

/** Resolves when both ends are open. */
export async function connectDataChannel(rig: PlatformTestRig, far = rig.platform): Promise<Ends> {
  const ends = dialDataChannel(rig.platform, far);
  await waitUntil(rig, () => ends.every(({ events }) => events.includes('opened')));
  return ends;
}

/** Declares a test with an open channel, and closes that afterwards. */
function withChannel(test: ContractTest) {
  return (title: string, body: (rig: PlatformTestRig, ends: Ends) => Promise<void>): void =>
    test(title, async (rig) => {
      const ends = await connectDataChannel(rig);
      await body(rig, ends);
      for (const { attempt } of ends) attempt.close();
    });
}

export function dataChannelSuite(test: ContractTest): void {
  openChannelTests(withChannel(test));
  endTests(test);
}

function openChannelTests(test: ReturnType<typeof withChannel>): void {
  test('an offer and an answer open both ends, on a direct path', async (rig, [near, far]) => {
    expect(near.events).toEqual(['made', 'offer', 'opened']);
    expect(far.events).toEqual(['made', 'answer', 'opened']);
    await waitUntil(rig, () => near.attempt.path !== null);
    expect(near.attempt).toMatchObject({ isOpening: false, peer: r(1), path: 'direct' });
  });

  test('the binding is equal at both ends, and no other channel has it', async (rig, [
    near,
    far,
  ]) => {
    const others = await connectDataChannel(rig);
    expect(near.attempt.binding).toBe(far.attempt.binding);
    expect(near.attempt.binding).not.toBe(others[0].attempt.binding);
    for (const { attempt } of others) attempt.close();
  });

  test('messages arrive in order, in both directions', async (rig, ends) => {
    const inboxes = ends.map((end) => end.listen());
    for (const end of ends) end.sendNumbered(100);
    expect(inboxes).toEqual([[], []]);
    await waitUntil(rig, () => inboxes.flat().length === 200);
    expect(inboxes).toEqual([range(100), range(100)]);
  });

  test('early messages wait for a receiver', async (rig, [near, far]) => {
    near.sendNumbered(3);
    await rig.wait(quietPeriodMs);
    const inbox = far.listen();
    await waitUntil(rig, () => inbox.length === 3);
    expect(inbox).toEqual(range(3));
  });

  test('`bufferedAmount` rises at once, and a drain reports its fall', async (rig, [near]) => {
    const { attempt } = near;
    const drains: number[] = [];
    attempt.notifyBelow(frameBytes);
    attempt.onDrain(() => drains.push(attempt.bufferedAmount));
    near.sendNumbered(10, frameBytes);
    expect([attempt.bufferedAmount, drains]).toEqual([10 * frameBytes, []]);
    await waitUntil(rig, () => attempt.bufferedAmount === 0 && drains.length > 0);
    expect(drains).toHaveLength(1);
    expect(drains[0]).toBeLessThanOrEqual(frameBytes);
  });

  test('the pulse rises without messages, and ends with the channel', async (rig, [near]) => {
    await waitUntil(rig, async () => (await near.iceResponses()) !== null);
    const first = present(await near.iceResponses());
    await waitUntil(rig, async () => present(await near.iceResponses()) > first);
    near.attempt.close();
    await waitUntil(rig, async () => (await near.iceResponses()) === null);
    expect(near.eventsSinceOpen).toEqual(['over']);
  });
}

function endTests(test: ContractTest): void {
  test('`close` sends what is buffered, and calls `onClose` only at the other end', async (rig) => {
    const [near, far] = await connectDataChannel(rig);
    const atNear = near.listen();
    const atFar = far.listen();
    near.sendNumbered(3);
    near.attempt.close();
    expect(near.eventsSinceOpen).toEqual(['over']);
    for (const end of [near, far]) end.sendNumbered(1);
    near.attempt.close();
    await waitUntil(rig, () => far.events.includes('closed'));
    await rig.wait(quietPeriodMs);
    expect({ atNear, atFar }).toEqual({ atNear: [], atFar: range(3) });
    expect([near.eventsSinceOpen, far.eventsSinceOpen]).toEqual([['over'], ['over', 'closed']]);
  });

  test('an attempt without an answer has no pulse, and no event after `close`', async (rig) => {
    const end = new ChannelEnd(rig.platform, 'dialling');
    await waitUntil(rig, () => end.events.includes('offer'));
    expect([end.attempt.isOpening, await end.iceResponses()]).toEqual([true, null]);
    end.attempt.close();
    await rig.wait(quietPeriodMs);
    expect([end.attempt.isOpening, end.events]).toEqual([false, ['made', 'offer']]);
  });

  test('the channel closes when the page at its other end has ended', async (rig) => {
    const other = await rig.openPage();
    const [near] = await connectDataChannel(rig, other.platform);
    other.end();
    await waitUntil(rig, () => near.events.includes('closed'));
    expect(near.eventsSinceOpen).toEqual(['over', 'closed']);
  });
}
