/**
 * Reads from the statistics of an RTCPeerConnection which path a data channel takes, and whether the other end answers.
 */
import type { LinkPath } from '../transport.ts';

interface PairStats {
  readonly type: string;
  readonly state: string;
  readonly nominated: boolean;
  /** How many of our checks the other end's ICE agent has answered. It answers even while its page sleeps. */
  readonly responsesReceived?: number;
  readonly localCandidateId: string;
  readonly remoteCandidateId: string;
}

interface CandidateStats {
  readonly type: string;
  readonly candidateType: string;
}

/**
 * Classifies the candidate pair that ICE has chosen; `null` while there is none. A peer-reflexive address (`prflx`)
 * counts as `stun` if we also have a STUN address: the peer cannot resolve our mDNS name, so it must have reached us
 * through that address.
 */
export function icePathOf(stats: RTCStatsReport): LinkPath | null {
  const all = entriesOf(stats);
  const chosen = chosenOf(all);
  if (!chosen) return null;
  const candidateOf = (wanted: string) => all.find(([id]) => id === wanted)?.[1].candidateType;
  const ends = [candidateOf(chosen.localCandidateId), candidateOf(chosen.remoteCandidateId)];
  if (ends.includes('relay')) return 'turn';
  if (ends.includes('srflx')) return 'stun';
  const hasStunAddress = all.some(
    ([, { type, candidateType }]) => type === 'local-candidate' && candidateType === 'srflx',
  );
  return ends.includes('prflx') && hasStunAddress ? 'stun' : 'direct';
}

/**
 * The number of ICE checks that the peer has answered, even while its page sleeps; `null` until ICE has chosen a
 * candidate pair.
 */
export function iceResponseCountOf(stats: RTCStatsReport): number | null {
  const all = entriesOf(stats).map(([, report]) => report);
  // Do not filter by state: a working pair returns to `in-progress` during each check.
  const nominated = all.filter(({ type, nominated }) => type === 'candidate-pair' && nominated);
  return nominated.length === 0
    ? null
    : nominated.reduce((sum, { responsesReceived = 0 }) => sum + responsesReceived, 0);
}

type Entries = readonly (readonly [id: string, report: PairStats & CandidateStats])[];

const entriesOf = (stats: RTCStatsReport): Entries => [
  ...(stats as unknown as ReadonlyMap<string, PairStats & CandidateStats>).entries(),
];

function chosenOf(all: Entries): PairStats | undefined {
  const reports = all.map(([, report]) => report);
  return reports.find(
    ({ type, nominated, state }) => type === 'candidate-pair' && nominated && state === 'succeeded',
  );
}
