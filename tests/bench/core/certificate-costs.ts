/** Measures the size and the time of a certificate in each of its forms, on this machine. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import {
  shareText,
  signedText,
  type Signed,
  type SigningDomain,
} from '#protocols/shared/kit/signatures/signed.ts';
import { aggregateShares } from '#runtime/host/crypto/aggregation.ts';
import { BlsScheme, createBlsShareSigner } from '#runtime/host/crypto/bls.ts';
import { createEd25519Sign, createEd25519Verify } from '#runtime/host/crypto/ed25519.ts';
import { present } from '../../setup/present.ts';

interface CertificateCost {
  /** Size of its signatures and of the bitmap of signers. */
  readonly bytes: number;
  /** Median time of one check, in ms. */
  readonly checkMs: number;
}

interface CertificateCosts {
  readonly quorum: number;
  readonly list: CertificateCost;
  readonly aggregate: CertificateCost;
}

interface CostOptions {
  /** Measurements of each, at least 1, after one warm-up. */
  readonly times: number;
  /** `null`: noble alone. */
  readonly subtle: SubtleCrypto | null;
}

const domain: SigningDomain = {
  protocol: 'hotstuff',
  version: 3,
  cluster: 'ab'.repeat(32),
  epoch: 1,
};

/** A vote of a new view each time, because a signature that was found good is cached. */
const voteIn = (view: number) => ({
  kind: 'VOTE',
  phase: 'generic',
  view,
  block: 'cd'.repeat(32),
  justifyView: view - 1,
  lockView: view - 2,
});

export async function certificateCosts(n: number, options: CostOptions): Promise<CertificateCosts> {
  const quorum = byzantineQuorum(n);
  const bitmapBytes = Math.ceil(n / 8);
  const signers = await Promise.all(
    Array.from({ length: quorum }, (_, i) => signerOf(i, options.subtle)),
  );
  const list = await costOfList(signers, bitmapBytes, options);
  return { quorum, list, aggregate: await costOfAggregate(signers, bitmapBytes, options) };
}

type VotingSigner = Awaited<ReturnType<typeof signerOf>>;

async function signerOf(i: number, subtle: SubtleCrypto | null) {
  const seed = new Uint8Array(32).fill(i + 1);
  const publicKey = ed25519.getPublicKey(seed);
  const sign = await createEd25519Sign(seed, subtle);
  return { id: memberIdOf(publicKey), publicKey, sign, holder: createBlsShareSigner(seed) };
}

async function costOfList(
  signers: readonly VotingSigner[],
  bitmapBytes: number,
  { times, subtle }: CostOptions,
): Promise<CertificateCost> {
  const verify = createEd25519Verify(subtle);
  const lists: Signed[][] = [];
  for (let view = 2; view < times + 3; view++) {
    const body = voteIn(view);
    const text = utf8ToBytes(signedText(domain, body));
    const votes = signers.map(async ({ id, sign }) => {
      return { body, signer: id, signature: bytesToHex(await sign(text)) };
    });
    lists.push(await Promise.all(votes));
  }
  const keys = new Map(signers.map(({ id, publicKey }) => [id, publicKey]));
  const isGood = async ({ body, signer, signature }: Signed): Promise<boolean> => {
    const key = keys.get(signer);
    const text = utf8ToBytes(signedText(domain, body));
    return key !== undefined && verify(key, text, hexToBytes(signature));
  };
  const checkMs = await median(lists, async (votes) => {
    hold((await Promise.all(votes.map(isGood))).every(Boolean));
  });
  const votes = present(lists[0]);
  const bytes = hexToBytes(votes.map(({ signature }) => signature).join('')).length + bitmapBytes;
  return { bytes, checkMs };
}

async function costOfAggregate(
  signers: readonly VotingSigner[],
  bitmapBytes: number,
  { times }: CostOptions,
): Promise<CertificateCost> {
  const ids = signers.map(({ id }) => id);
  const keys = signers.map(({ holder }) => holder.publicKey);
  const scheme = new BlsScheme(domain, ids, keys);
  const other = new BlsScheme(domain, ids, keys);
  const aggregates = Array.from({ length: times + 1 }, (_, i) => {
    const answer = aggregateShares(scheme, sharesIn(i + 2, signers));
    if (answer.type !== 'aggregate') throw new Error('good shares gave no aggregate');
    return answer.aggregate;
  });
  const checkMs = await median(aggregates, (aggregate) => hold(other.isGood(aggregate)));
  return { bytes: hexToBytes(present(aggregates[0]).aggregate).length + bitmapBytes, checkMs };
}

function sharesIn(view: number, signers: readonly VotingSigner[]): Signed[] {
  const body = voteIn(view);
  const text = shareText(domain, body);
  return signers.map(({ id, holder }) => {
    return { body, signer: id, signature: '', share: holder.share(text) };
  });
}

/** Median time without the first run, in ms. */
async function median<T>(subjects: readonly T[], run: (subject: T) => unknown): Promise<number> {
  const took: number[] = [];
  for (const subject of subjects) {
    const start = performance.now();
    await run(subject);
    took.push(performance.now() - start);
  }
  const sorted = took.slice(1).sort((a, b) => a - b);
  return sorted[sorted.length >> 1] ?? 0;
}

function hold(isAsItShould: boolean): void {
  if (!isAsItShould) throw new Error('a measured check gave a wrong result');
}
