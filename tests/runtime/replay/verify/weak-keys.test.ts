/** A file may name any keys. Nobody is convicted under a genesis with a weak one. */
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { describe, expect, test } from 'vitest';
import { doubleVote } from '#protocols/pbft/evidence.ts';
import { buildEvidence } from '#protocols/shared/kit/evidence/evidence.ts';
import { checkTranscript } from '#runtime/replay/verify/transcript.ts';
import { verificationContextOf } from '#runtime/room/accountability/verification-context.ts';
import { genesisText, type Genesis } from '#runtime/membership/genesis.ts';
import { PlaybackEvidence } from '#ui/screens/saved-run/playback-evidence.ts';
import { commit } from '../../../protocols/pbft/forensic-statements.ts';
import { weakMembers } from '../../room/weak-keys.ts';
import { pbftGenesis, signedBySeat, signedGenesisLine } from './transcript-fixtures.ts';

const problemsOf = (line: object) =>
  checkTranscript([JSON.stringify({ type: 'genesis', ...line })]).problems.map(
    ({ reason }) => reason,
  );

/** What a saved run makes of true evidence against the first seat. */
function playEvidence(genesis: Genesis) {
  const context = verificationContextOf(genesis);
  const twice = ['a', 'b'].map((name) => signedBySeat(0, commit(0, 1, name), context));
  const evidence = buildEvidence(doubleVote, twice, context);
  const playback = new PlaybackEvidence(genesis, () => 'Ana');
  return playback.verify({ type: 'convicted', evidence, holders: [] });
}

describe.each(weakMembers)('a key $kind', (weak) => {
  const publicKey = bytesToHex(weak.publicKey);
  const roster = pbftGenesis.roster.with(3, { id: weak.id, publicKey, name: 'Eva' });
  const genesis = { ...pbftGenesis, roster };

  test('cannot sign the genesis of a transcript', () => {
    const signature = bytesToHex(weak.signNow(utf8ToBytes(genesisText(pbftGenesis))));
    const line = { ...signedGenesisLine(), publicKey, signature };
    expect(problemsOf(line)).toEqual([expect.stringContaining('key is invalid')]);
  });

  test('has no seat in a transcript', () => {
    expect(problemsOf(signedGenesisLine(genesis))).toEqual([expect.stringContaining('Eva')]);
  });

  test('voids the evidence of a saved run', () => {
    expect(playEvidence(pbftGenesis)).toMatchObject([{ type: 'convicted' }]);
    expect(playEvidence(genesis)).toEqual([]);
  });
});
