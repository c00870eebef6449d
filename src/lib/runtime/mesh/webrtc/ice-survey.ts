/** Tests what this browser's WebRTC can do here, without another device. */
import { hasWebRtc } from './webrtc-support.ts';

/** The type of an ICE address. `host`: the device's own. `srflx`: found by a STUN server. `relay`: at a TURN server. */
export type IceCandidateKind = 'host' | 'srflx' | 'relay';

export interface IceAddresses {
  /** Whether the browser has WebRTC and lets this page use it. */
  readonly webRtc: boolean;
  readonly kinds: readonly IceCandidateKind[];
  /** Whether the browser hides its own addresses behind mDNS names, which need multicast. */
  readonly named: boolean;
}

export interface IceSurvey extends IceAddresses {
  /** Time to open a channel between two ends in this page, in ms; `null`: none opened. */
  readonly openMs: number | null;
}

/** A STUN or TURN server that has not answered after this long counts as unreachable. */
const surveyMs = 4_000;

const kinds: readonly IceCandidateKind[] = ['host', 'srflx', 'relay'];

/** Gathers ICE candidates on one temporary RTCPeerConnection. Takes up to {@link surveyMs}. Never rejects. */
export async function surveyIceAddresses(
  iceServers: readonly RTCIceServer[],
): Promise<IceAddresses> {
  const found: RTCIceCandidate[] = [];
  const webRtc = await withEnds([{ iceServers: [...iceServers] }], async ([end]) => {
    const gathered = new Promise<void>((resolve) => {
      end.onicecandidate = ({ candidate }) => {
        if (candidate) found.push(candidate);
        else resolve();
      };
    });
    end.createDataChannel('survey');
    const offered = end.createOffer().then((offer) => end.setLocalDescription(offer));
    await withinMs(Promise.all([offered, gathered]), surveyMs);
  });
  return {
    webRtc,
    kinds: kinds.filter((kind) => found.some(({ type }) => type === kind)),
    named: found.some(({ address }) => address?.endsWith('.local') ?? false),
  };
}

/**
 * Like {@link surveyIceAddresses}, and also times the opening of a channel within this page. It takes up to twice as
 * long, and two more connections. Never rejects.
 */
export async function surveyIce(iceServers: readonly RTCIceServer[]): Promise<IceSurvey> {
  const addresses = await surveyIceAddresses(iceServers);
  let openMs: number | null = null;
  await withEnds([{}, {}], async (ends) => {
    openMs = await withinMs(open(...ends), surveyMs);
  });
  return { ...addresses, openMs };
}

type Ends<T extends readonly RTCConfiguration[]> = { [Place in keyof T]: RTCPeerConnection };

/** Runs `work` on temporary connections, and ignores its errors. Resolves to whether they could be created. */
async function withEnds<const T extends readonly RTCConfiguration[]>(
  configurations: T,
  work: (ends: Ends<T>) => Promise<void>,
): Promise<boolean> {
  if (!hasWebRtc()) return false;
  const ends: RTCPeerConnection[] = [];
  try {
    for (const configuration of configurations) ends.push(new RTCPeerConnection(configuration));
    await work(ends as unknown as Ends<T>);
  } catch {
    return ends.length === configurations.length;
  } finally {
    for (const end of ends) end.close();
  }
  return true;
}

/** Ignores candidates that cannot be used. */
async function add(end: RTCPeerConnection, candidate: RTCIceCandidate | null): Promise<void> {
  await Promise.allSettled([end.addIceCandidate(candidate ?? undefined)]);
}

/** Opens a data channel between the two connections. Resolves to the time that this took, in ms. */
async function open(here: RTCPeerConnection, there: RTCPeerConnection): Promise<number> {
  const startedAt = performance.now();
  here.onicecandidate = ({ candidate }) => void add(there, candidate);
  there.onicecandidate = ({ candidate }) => void add(here, candidate);
  const channel = here.createDataChannel('survey');
  const isOpen = new Promise((resolve) => (channel.onopen = resolve));
  await here.setLocalDescription(await here.createOffer());
  await there.setRemoteDescription(here.localDescription as RTCSessionDescription);
  await there.setLocalDescription(await there.createAnswer());
  await here.setRemoteDescription(there.localDescription as RTCSessionDescription);
  await isOpen;
  return Math.round(performance.now() - startedAt);
}

/** Resolves to the result of `what`, or to `null` if it rejects or takes longer than `ms`. */
function withinMs<T>(what: Promise<T>, ms: number): Promise<T | null> {
  const late = new Promise<null>((resolve) => setTimeout(() => resolve(null), ms));
  return Promise.race([what.catch(() => null), late]);
}
