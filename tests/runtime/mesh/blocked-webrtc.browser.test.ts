/** Content blockers replace RTCPeerConnection by a class that does nothing. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { surveyIce } from '#runtime/mesh/webrtc/ice-survey.ts';
import { hasLocalPath } from '#runtime/mesh/webrtc/local-path.ts';
import { simplePeerWebRtc } from '#runtime/mesh/webrtc/simple-peer-channel.ts';
import { SimplePeerSource } from '#runtime/mesh/webrtc/simple-peer-source.ts';
import { hasWebRtc } from '#runtime/mesh/webrtc/webrtc-support.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { InMemorySignaling } from './in-memory-signaling.ts';

const Real = RTCPeerConnection;
const nothing = () => undefined;
const never = () => new Promise(nothing);
const findsPath = () =>
  hasLocalPath({ webRtc: simplePeerWebRtc, isOnline: () => true }, new PlainClock());

/** A class with these methods. It inherits the others from `Base`. */
function classWith(methods: object, Base: new () => object = Real): unknown {
  class Replaced extends Base {}
  Object.assign(Replaced.prototype, methods);
  return Replaced;
}

const allMethods = Object.fromEntries(Object.keys(Real.prototype).map((name) => [name, nothing]));

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('the browser’s own class works', async () => {
  expect([hasWebRtc(), await findsPath(), hasWebRtc()]).toEqual([true, true, true]);
});

test.each([
  ['has no method', classWith({}, Object)],
  ['has a few empty methods', classWith({ createDataChannel: nothing, close: nothing }, Object)],
  ['has all methods, and they are empty', classWith(allMethods, Object)],
  ['is a bound function, which cannot be extended', Real.bind(null)],
  ['returns a channel that is none', classWith({ createDataChannel: () => ({ send: nothing }) })],
  ['returns no promise', classWith({ createOffer: nothing })],
  ['lacks what the answering side needs', classWith({ createAnswer: undefined })],
])('a class that %s counts as no WebRTC in every place', async (_, replaced) => {
  vi.stubGlobal('RTCPeerConnection', replaced);
  const [low, high] = ['0'.repeat(32), 'f'.repeat(32)] as [MemberId, MemberId];
  const signaling = new InMemorySignaling().guest(low);
  const source = new SimplePeerSource(low, signaling, new PlainClock(), simplePeerWebRtc);
  // After this answer, `BestPathSource` asks the server to relay.
  expect(source.dial(high)).toBe('unreachable');
  expect(await findsPath()).toBe(false);
  expect(await surveyIce([])).toEqual({ webRtc: false, kinds: [], named: false, openMs: null });
});

describe('a class that fails only later', () => {
  test.each([
    ['is empty', () => Promise.resolve({})],
    ['is missing', () => Promise.resolve()],
    ['is refused', () => Promise.reject(new Error('blocked'))],
    ['never comes', never],
  ])('counts as no WebRTC if its offer %s, and the survey ends', async (_, createOffer) => {
    vi.useFakeTimers();
    vi.stubGlobal('RTCPeerConnection', classWith({ createOffer, setLocalDescription: never }));
    const survey = surveyIce([]);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(await survey).toMatchObject({ kinds: [], openMs: null });
    expect(hasWebRtc()).toBe(false);
  });

  test('works again if its offer was only late', async () => {
    vi.useFakeTimers();
    const createOffer = () => new Promise((resolve) => setTimeout(resolve, 20_000, { sdp: 'v=0' }));
    vi.stubGlobal('RTCPeerConnection', classWith({ createOffer }));
    const verdicts = [hasWebRtc()];
    for (const ms of [10_000, 15_000]) {
      await vi.advanceTimersByTimeAsync(ms);
      verdicts.push(hasWebRtc());
    }
    expect(verdicts).toEqual([true, false, true]);
  });
});
