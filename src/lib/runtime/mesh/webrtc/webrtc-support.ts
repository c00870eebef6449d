/**
 * Decides whether this page may use WebRTC. A policy or a privacy setting can remove RTCPeerConnection. A content blocker
 * leaves a class of that name, which does nothing. simple-peer and PeerJS throw on such a class, so they must not get it.
 */
import { PlainClock, repeatOnClock } from '#runtime/platform/clock.ts';

/** The methods that we, simple-peer or PeerJS call. */
const usedMethods = [
  'addEventListener',
  'addIceCandidate',
  'close',
  'createAnswer',
  'createDataChannel',
  'createOffer',
  'getStats',
  'setLocalDescription',
  'setRemoteDescription',
] as const;

/** A browser makes an offer within milliseconds. A stall of the page counts as one of these seconds. */
const offerSecondsMax = 8;

/** Whether each class that was tried works. It counts as working while its offer is not overdue. */
const verdicts = new WeakMap<typeof RTCPeerConnection, boolean>();

/** Whether WebRTC seems to work. The first call makes one connection, which sends nothing. */
export function hasWebRtc(): boolean {
  try {
    if (!isComplete()) return false;
    if (!verdicts.has(RTCPeerConnection)) tryOffer(RTCPeerConnection);
    return verdicts.get(RTCPeerConnection) === true;
  } catch {
    // A class is missing, or has failed at once. That is not remembered: a browser may refuse only for a while.
    return false;
  }
}

function isComplete(): boolean {
  const methods = usedMethods.map((name): unknown => RTCPeerConnection.prototype[name]);
  return [RTCSessionDescription, RTCIceCandidate, ...methods].every(
    (part) => typeof part === 'function',
  );
}

/** Throws unless the class returns a channel and a promise of an offer. The offer then decides the verdict. */
function tryOffer(Connection: typeof RTCPeerConnection): void {
  const connection = new Connection();
  if (connection.createDataChannel('trial').readyState !== 'connecting')
    throw new TypeError('The class returns no data channel.');
  const isOffered = connection.createOffer().then(({ sdp }) => Boolean(sdp));
  verdicts.set(Connection, true);
  let seconds = 0;
  const stopCounting = repeatOnClock(new PlainClock(), 1_000, () => {
    if (++seconds === offerSecondsMax) decide(false);
  });
  function decide(works: boolean): void {
    stopCounting();
    verdicts.set(Connection, works);
  }
  void isOffered
    .catch(() => false)
    .then((works) => {
      decide(works);
      connection.close();
    });
}
