/**
 * Decisions per second with Ed25519, and the rate that their signatures alone would allow. Measured in real time, and
 * in processor time, which depends little on other work of the machine.
 */
import { ed25519 } from '@noble/curves/ed25519.js';
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import { createEd25519Sign, createEd25519Verify } from '#runtime/host/crypto/ed25519.ts';
import {
  timeCostOf,
  median,
  addCosts,
  medianRatio,
  scaleCost,
  type BenchOptions,
  type TimeCost,
  type ResultRow,
} from './measure.ts';
import { Ed25519Cluster, type SignatureCounts } from './ed25519-cluster.ts';
import { benchedHotStuff, benchedPbft, type BenchedProtocol } from './benched-protocols.ts';

/** Signatures made or checked in parallel when their cost is measured, so that all cores are busy. */
const atOnce = 16;
const costTimes = 480;

interface Repetition extends SignatureCounts {
  /** Requests per decision. They can be fewer than a batch, because blocks may be empty. */
  readonly requests: number;
  readonly fewest: SignatureCounts;
  /** Cost of a decision. `signed` and `verified` are also per decision, for all replicas together. */
  readonly took: TimeCost;
  /** Cost of only its signatures: those really made and checked, and the possible minimum. */
  readonly bound: TimeCost;
  readonly fewestBound: TimeCost;
}

/** The minimum of signatures for a decision of `n` replicas with `requests` requests. */
type Fewest = (n: number, requests: number) => SignatureCounts;

interface Signing<M, S, N> {
  readonly measured: BenchedProtocol<M, S, N>;
  readonly fewest: Fewest;
}

export function measurePbftSignatures(options: BenchOptions): AsyncGenerator<ResultRow> {
  return measureSignaturesOf({ measured: benchedPbft, fewest: fewestOfPbft }, options);
}

export function measureHotStuffSignatures(options: BenchOptions): AsyncGenerator<ResultRow> {
  return measureSignaturesOf({ measured: benchedHotStuff, fewest: fewestOfHotStuff }, options);
}

async function* measureSignaturesOf<M, S, N>(
  signing: Signing<M, S, N>,
  { repeat, commands, includes, progress }: BenchOptions,
): AsyncGenerator<ResultRow> {
  if (!includes(signing.measured.protocol.name)) return;
  const kinds = [4, 7].flatMap((n) => [1, 64].map((batch) => ({ n, batch })));
  for (const { n, batch } of kinds) {
    const decisions = Math.ceil(commands / (batch === 1 ? 100 : 400));
    const all: Repetition[] = [];
    // The first round warms up.
    for (let i = 0; i <= repeat; i++) {
      const step = i === 0 ? 'warming up' : `repetition ${i} of ${repeat}`;
      progress(`n = ${n}, batches of ${batch}, ${step}`);
      const one = await repetition(signing, { n, batch, decisions });
      if (i > 0) all.push(one);
    }
    const of = (figure: (one: Repetition) => number) => Number(median(all.map(figure)).toFixed(1));
    const share = (bound: 'bound' | 'fewestBound', of: keyof TimeCost) =>
      Number(
        medianRatio(
          all.map((one) => one[bound][of]),
          all.map(({ took }) => took[of]),
        ).toFixed(2),
      );
    yield {
      n,
      batch,
      'decisions/s': of(({ took }) => 1 / took.passed),
      'requests/decision': of(({ requests }) => requests),
      signed: of(({ signed }) => signed),
      'least signed': of(({ fewest }) => fewest.signed),
      verified: of(({ verified }) => verified),
      'least verified': of(({ fewest }) => fewest.verified),
      'of the bound': share('bound', 'passed'),
      'of the bound, processors': share('bound', 'processors'),
      'of the least': share('fewestBound', 'passed'),
      'of the least, processors': share('fewestBound', 'processors'),
    };
  }
}

/** Measures the cost of signatures before and after the run, in the same process. */
async function repetition<M, S, N>(
  signing: Signing<M, S, N>,
  { n, batch, decisions }: Readonly<Record<'n' | 'batch' | 'decisions', number>>,
): Promise<Repetition> {
  const cluster = await Ed25519Cluster.of(signing.measured, n);
  await cluster.decide(await cluster.requests(Math.ceil(decisions / 4), batch));
  const requests = await cluster.requests(decisions, batch);
  const before = { ...cluster.signatures, decisions: cluster.decisions };
  const costs = [await costsOfSignatures()];
  const cost = await timeCostOf(() => cluster.decide(requests));
  costs.push(await costsOfSignatures());
  const made = cluster.decisions - before.decisions;
  if (made < decisions) throw new Error(`${decisions} batches made ${made} decisions`);
  const signed = (cluster.signatures.signed - before.signed) / made;
  const verified = (cluster.signatures.verified - before.verified) / made;
  const fewest = signing.fewest(n, (decisions * batch) / made);
  const bound = (counts: SignatureCounts): TimeCost =>
    costs
      .flatMap(({ sign, verify }) => [
        scaleCost(sign, counts.signed),
        scaleCost(verify, counts.verified),
      ])
      .map((cost) => scaleCost(cost, 1 / costs.length))
      .reduce(addCosts);
  return {
    took: scaleCost(cost, 1 / made),
    requests: (decisions * batch) / made,
    signed,
    verified,
    fewest,
    bound: bound({ signed, verified }),
    fewestBound: bound(fewest),
  };
}

/**
 * A decision takes a pre-prepare, a prepare of each backup and a commit of each replica. Each backup checks at least
 * the pre-prepare. All check as many prepares and commits of others as a quorum needs (8 and 16 for four replicas), and
 * each client's request. Checkpoints are not counted.
 */
function fewestOfPbft(n: number, requests: number): SignatureCounts {
  const quorum = byzantineQuorum(n);
  const prepares = quorum - 1 + (n - 1) * (quorum - 2);
  return { signed: 2 * n, verified: n - 1 + prepares + n * (quorum - 1) + n * requests };
}

/**
 * A block of chained HotStuff takes a proposal and a vote of each replica. Each other replica checks at least the
 * proposal. The leader that counts the votes checks as many votes of others as a quorum needs. Each other replica
 * checks the votes in the certificate, except its own. Each replica checks each client's request.
 */
function fewestOfHotStuff(n: number, requests: number): SignatureCounts {
  const quorum = byzantineQuorum(n);
  const certificates = (n - 1) * quorum - (quorum - 1);
  return { signed: n + 1, verified: n - 1 + quorum - 1 + certificates + n * requests };
}

/** The cost of one signature and of one verification. */
async function costsOfSignatures(): Promise<{ sign: TimeCost; verify: TimeCost }> {
  const secretKey = new Uint8Array(32).fill(9);
  const publicKey = ed25519.getPublicKey(secretKey);
  const message = new Uint8Array(300).fill(5);
  const sign = await createEd25519Sign(secretKey, crypto.subtle);
  const verify = createEd25519Verify(crypto.subtle);
  const signature = await sign(message);
  const good = await verify(publicKey, message, signature);
  if (!good) throw new Error('a good signature was refused');
  return {
    sign: await costOfEach(() => sign(message)),
    verify: await costOfEach(() => verify(publicKey, message, signature)),
  };
}

async function costOfEach(run: () => Promise<unknown>): Promise<TimeCost> {
  const all = async () => {
    for (let i = 0; i < costTimes; i += atOnce) {
      await Promise.all(Array.from({ length: atOnce }, run));
    }
  };
  return scaleCost(await timeCostOf(all), 1 / costTimes);
}
