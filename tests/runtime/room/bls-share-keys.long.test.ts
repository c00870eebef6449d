/** BLS keys for shares of aggregates: a room accepts them only with their proofs. */
import { bls12_381 } from '@noble/curves/bls12-381.js';
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { bitmapOf, statementsOf } from '#protocols/shared/kit/signatures/aggregate.ts';
import {
  evidenceProblem,
  buildEvidence,
  proveFalseShare,
} from '#protocols/shared/kit/evidence/evidence.ts';
import { shareText, signedText, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { transcriptLines } from '#protocols/shared/kit/evidence/transcript.ts';
import { hotStuff } from '#protocols/hotstuff/protocol.ts';
import { aggregateShares } from '#runtime/host/crypto/aggregation.ts';
import { BlsScheme, createBlsShareSigner } from '#runtime/host/crypto/bls.ts';
import { roomConfigProblem, signGenesis } from '#runtime/room/config/room-config.ts';
import {
  genesisSchema,
  genesisText,
  epochSettingOf,
  type Genesis,
} from '#runtime/membership/genesis.ts';
import { createIdentitySigner } from '#runtime/room/seats/identity.ts';
import { verificationContextOf } from '#runtime/room/accountability/verification-context.ts';
import { createShareKey, shareKeyProblem } from '#runtime/room/accountability/bls-share-keys.ts';
import type { ShareKey } from '#runtime/membership/share-key.ts';
import { genesisProblem } from '#runtime/replay/verify/genesis-line.ts';
import { checkTranscript } from '#runtime/replay/verify/transcript.ts';
import { vote } from '../../protocols/hotstuff/forensic-statements.ts';
import { founderOf } from '#signaling/rules/signed-policy.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { storedFormats } from '#runtime/version/formats.ts';
import { signInitialConfig } from './sign-initial-config.ts';
import { identityOf } from '../../setup/identities.ts';

const room = 'K7PQ2X';
const names = ['Ana', 'Ben', 'Cleo', 'Dan'];
const members = names.map((_, i) => identityOf(new Uint8Array(32).fill(i + 1)));
const signers = await Promise.all(
  members.map((member) => createIdentitySigner(browserThreadPlatform, member)),
);
const shareKeys = await Promise.all(
  members.map(({ secretKey }, i) =>
    createShareKey(secretKey, signers[i] ?? createNobody(), browserThreadPlatform.crypto),
  ),
);

function createNobody(): never {
  throw new Error('every member has a signer');
}

const at = <T>(list: readonly T[], place: number): T => list[place] as T;
const keyOf = (place: number) => bytesToHex(at(members, place).publicKey);

function genesisWith(change: Partial<ShareKey> = {}, rest: Partial<Genesis> = {}): Genesis {
  return {
    version: 1,
    room,
    epoch: 1,
    protocol: 'hotstuff',
    protocolVersion: hotStuff.version,
    bug: null,
    switches: ['aggregate-certificates'],
    profile: 'fast',
    roster: members.map(({ id }, i) => ({
      id,
      publicKey: keyOf(i),
      name: at(names, i),
      shareKey: { ...at(shareKeys, i), ...(i === 3 ? change : {}) },
    })),
    founder: at(members, 0).id,
    members: [],
    carried: null,
    createdAt: 1,
    ...rest,
  };
}

const opening = async (genesis: Genesis) => {
  const signature = bytesToHex(await at(signers, 0).sign(utf8ToBytes(genesisText(genesis))));
  const { version } = storedFormats.transcript;
  return { type: 'genesis', version, genesis, publicKey: keyOf(0), signature } as const;
};

/** For the members of the room, and for whoever verifies its transcript. */
async function problemsOf(genesis: Genesis): Promise<(string | null)[]> {
  const founding = await signGenesis(genesis, at(signers, 0));
  const signed = await signInitialConfig(room, { genesis: founding }, at(signers, 0));
  const founder = founderOf(signed.policy.delegation);
  return [
    await roomConfigProblem(signed, { platform: browserThreadPlatform, code: room, founder }),
    genesisProblem(await opening(genesis)),
  ];
}

describe('a roster with keys for shares', () => {
  test('is valid in the room, and for whoever verifies its transcript', async () => {
    expect(v.safeParse(genesisSchema, genesisWith()).success).toBe(true);
    expect(await problemsOf(genesisWith())).toEqual([null, null]);
  });

  test('[rogue keys] is refused with a key computed from those of others', async () => {
    const { G2, shortSignatures: bls } = bls12_381;
    const liar = bls.keygen();
    const point = (i: number) => G2.Point.fromHex(at(shareKeys, i).key);
    const key = liar.publicKey.subtract(point(0)).subtract(point(1)).toHex();
    const text = utf8ToBytes(`synod/possession/1 ${keyOf(3)} ${key}`);
    const hashed = bls.hash(text, 'BLS_POP_BLS12381G1_XMD:SHA-256_SSWU_RO_POP_');
    const possession = bls.sign(hashed, liar.secretKey).toHex();
    const signedBytes = utf8ToBytes(`synod/share-key/1 ${key} ${possession}`);
    const signature = bytesToHex(await at(signers, 3).sign(signedBytes));
    const problem = 'its BLS key has no valid proof of possession';
    expect(
      await shareKeyProblem(keyOf(3), { key, possession, signature }, browserThreadPlatform.crypto),
    ).toBe(problem);
    expect(await problemsOf(genesisWith({ key, possession, signature }))).toEqual([
      `a roster with ${at(members, 3).id}: ${problem}`,
      `Dan: ${problem}`,
    ]);
  });

  test('is refused if the facilitator put in a key that is not the member’s', async () => {
    const holder = createBlsShareSigner(new Uint8Array(32).fill(9));
    const own = { key: holder.publicKey, possession: holder.possession(keyOf(3)) };
    const problem = 'its BLS key is not signed by its own key';
    expect(await problemsOf(genesisWith(own))).toEqual([
      `a roster with ${at(members, 3).id}: ${problem}`,
      `Dan: ${problem}`,
    ]);
  });

  test('has one for each seat if the protocol makes aggregates, otherwise none', () => {
    const { roster } = genesisWith();
    const bare = roster.map(({ id, publicKey, name }) => ({ id, publicKey, name }));
    const holds = (rest: Partial<Genesis>) =>
      v.safeParse(genesisSchema, genesisWith({}, rest)).success;
    expect(holds({ roster: bare })).toBe(false);
    expect(holds({ switches: [] })).toBe(false);
    expect(holds({ switches: [], roster: bare })).toBe(true);
  });
});

describe('[E2] evidence from two aggregates', () => {
  const genesis = genesisWith();
  const verification = verificationContextOf(genesis);
  const { domain, voters } = verification;
  const scheme = new BlsScheme(domain, voters, epochSettingOf(genesis).shareKeys);
  const holders = members.map(({ secretKey }) => createBlsShareSigner(secretKey));

  /** An aggregate of these voters for one body. */
  function shownBy(places: readonly number[], block: string) {
    const body = vote(7, block);
    const shares = places.map((i) => {
      const share = at(holders, i).share(shareText(domain, body));
      return { body, signer: at(voters, i), signature: '', share };
    });
    const answer = aggregateShares(scheme, shares);
    if (answer.type !== 'aggregate') throw new Error('a share of these is false');
    return statementsOf(answer.aggregate, voters);
  }

  test('convicts exactly those in both bitmaps, by the genesis alone', () => {
    const rules = hotStuff.accountability ?? createNobody();
    const kind = rules.kinds.find(({ id }) => id === 'E2') ?? createNobody();
    const first = shownBy([0, 2, 3], 'a');
    const second = shownBy([1, 2, 3], 'b');
    const evidence =
      buildEvidence(kind, [at(first, 1), at(second, 1)], verification) ?? createNobody();
    expect(evidence.accused).toBe(voters[2]);
    expect(v.safeParse(rules.statement, evidence.parts[0]).success).toBe(true);
    expect(evidenceProblem(rules, evidence, verificationContextOf(genesis))).toBeNull();
    const framed = evidence.parts.map((part) => ({ ...part, signer: at(voters, 0) }));
    const against = { ...evidence, accused: at(voters, 0), parts: framed };
    expect(evidenceProblem(rules, against, verificationContextOf(genesis))).toContain(
      'false signature',
    );
    const bits = bitmapOf([at(voters, 0), at(voters, 1), at(voters, 2)], voters);
    const signature = bits.toString(16).padStart(8, '0') + at(second, 1).signature.slice(8);
    const widened = { ...evidence, parts: [at(first, 1), { ...at(second, 1), signature }] };
    expect(evidenceProblem(rules, widened, verificationContextOf(genesis))).toContain(
      'false signature',
    );
  });
});

describe('[E17] a signed vote with a false share', () => {
  const genesis = genesisWith();
  const verification = verificationContextOf(genesis);
  const { domain, voters } = verification;
  const rules = hotStuff.accountability ?? createNobody();
  const body = vote(7, 'a');

  /** `place` votes with a share that `maker` made for the text of `of`. */
  function voted(place: number, maker = place, of = domain): Signed {
    const { secretKey } = at(members, place);
    const share = createBlsShareSigner(at(members, maker).secretKey).share(shareText(of, body));
    const text = utf8ToBytes(signedText(domain, body, share));
    const signature = bytesToHex(ed25519.sign(text, secretKey));
    return { body, signer: at(voters, place), signature, share };
  }

  const foundAgainst = (statement: Signed) => {
    const [evidence] = proveFalseShare(rules, statement as never, verification);
    return evidence ?? createNobody();
  };

  test('convicts its voter by the genesis alone, and nobody with a valid share', () => {
    const judged = (statement: Signed) =>
      evidenceProblem(rules, foundAgainst(statement), verificationContextOf(genesis));
    expect(judged(voted(3, 2))).toBeNull();
    expect(judged(voted(3, 3, { ...domain, epoch: 2 }))).toBeNull();
    expect(judged(voted(3))).toBe('its parts are not a vote with a false share');
  });

  test('convicts nobody if another replica exchanged the share, or forged the vote', () => {
    const { share } = voted(2);
    const exchanged = { ...voted(3), share } as Signed;
    const named = { ...voted(3, 2), signer: at(voters, 0) };
    for (const statement of [exchanged, named]) {
      expect(evidenceProblem(rules, foundAgainst(statement), verification)).toBe(
        'a part has a false signature',
      );
    }
  });

  test('convicts nobody where certificates are lists', () => {
    const lists = { ...verification, switches: [] };
    expect(proveFalseShare(rules, voted(3, 2) as never, lists)).toEqual([]);
  });

  test('is found by verifying a transcript, although nobody accused the voter', async () => {
    const statements = [voted(0), voted(1), voted(3, 2), voted(3)];
    const lines = transcriptLines({
      genesis: await opening(genesis),
      statements,
      certificates: [],
      evidence: [],
    });
    const { problems, convictions } = checkTranscript(lines);
    expect(problems).toEqual([]);
    expect(convictions).toMatchObject([{ kind: 'E17', accused: voters[3] }]);
  });
});
