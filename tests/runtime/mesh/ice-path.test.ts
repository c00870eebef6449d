import { expect, test } from 'vitest';
import { icePathOf, iceResponseCountOf } from '#runtime/mesh/webrtc/ice-path.ts';

/** A report with a chosen pair of these two kinds of address. `hasStunAddress`: this end got an address by STUN. */
function report(local: string, remote: string, hasStunAddress: boolean): RTCStatsReport {
  const pair = { type: 'candidate-pair', localCandidateId: 'l', remoteCandidateId: 'r' };
  const candidate = (type: string, candidateType: string) => ({ type, candidateType });
  return new Map<string, object>([
    ['failed', { ...pair, state: 'failed', nominated: false, remoteCandidateId: 'x' }],
    ['chosen', { ...pair, state: 'succeeded', nominated: true, responsesReceived: 3 }],
    ['l', candidate('local-candidate', local)],
    ['r', candidate('remote-candidate', remote)],
    ...(hasStunAddress ? ([['s', candidate('local-candidate', 'srflx')]] as const) : []),
  ]) as unknown as RTCStatsReport;
}

test.each([
  ['host', 'host', true, 'direct'],
  ['host', 'srflx', false, 'stun'],
  ['srflx', 'host', true, 'stun'],
  ['host', 'prflx', true, 'stun'],
  ['host', 'prflx', false, 'direct'],
  ['relay', 'srflx', true, 'turn'],
  ['host', 'relay', true, 'turn'],
] as const)('from %s to %s is one path', (local, remote, hasStunAddress, path) => {
  expect(icePathOf(report(local, remote, hasStunAddress))).toBe(path);
});

test('only answers of the chosen pair count', () => {
  expect(iceResponseCountOf(report('host', 'host', false))).toBe(3);
  const asked = { type: 'candidate-pair', nominated: true, state: 'in-progress' };
  const pairs = new Map([['p', { ...asked, responsesReceived: 9 }]]);
  expect(iceResponseCountOf(pairs as unknown as RTCStatsReport)).toBe(9);
});

test('without a chosen pair there is no path', () => {
  expect(iceResponseCountOf(new Map() as unknown as RTCStatsReport)).toBeNull();
  expect(icePathOf(new Map() as unknown as RTCStatsReport)).toBeNull();
});
