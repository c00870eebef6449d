/**
 * Decisions per second of the cores with symbolic signatures, compared with the bare pattern of their messages.
 * Measured in real time, and in processor time, which depends little on other work of the machine.
 */
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { HotStuffSkeleton } from './hotstuff-skeleton.ts';
import {
  timeCostOf,
  median,
  medianRatio,
  scaleCost,
  type BenchOptions,
  type TimeCost,
  type ResultRow,
} from './measure.ts';
import { PbftSkeleton } from './pbft-skeleton.ts';
import {
  benchedAggregateHotStuff,
  benchedHoneyBadger,
  benchedBasicHotStuff,
  benchedHotStuff,
  benchedJolteon,
  benchedPbft,
  benchedTendermint,
} from './benched-protocols.ts';
import type { BenchLoad, BenchCluster } from './closed-loop.ts';
import { SymbolicCluster } from './symbolic-cluster.ts';

interface Deciding extends BenchCluster {
  readonly decisions: number;
}

type Make = (n: number) => Deciding;

interface Compared {
  readonly protocol: ProtocolName;
  readonly core: Make;
  /** The bare pattern; `null` for no comparison. */
  readonly skeleton: Make | null;
}

const pbft: Compared = {
  protocol: 'pbft',
  core: (n) => new SymbolicCluster(benchedPbft, n),
  skeleton: (n) => new PbftSkeleton(n),
};
const chained: Compared = {
  protocol: 'hotstuff',
  core: (n) => new SymbolicCluster(benchedHotStuff, n),
  skeleton: (n) => new HotStuffSkeleton(n, 3),
};
const aggregates: Compared = {
  protocol: 'hotstuff',
  core: (n) => new SymbolicCluster(benchedAggregateHotStuff, n),
  skeleton: (n) => new HotStuffSkeleton(n, 3),
};
const jolteon: Compared = {
  protocol: 'jolteon',
  core: (n) => new SymbolicCluster(benchedJolteon, n),
  skeleton: (n) => new HotStuffSkeleton(n, 2),
};
const basic: Compared = {
  protocol: 'basichotstuff',
  core: (n) => new SymbolicCluster(benchedBasicHotStuff, n),
  skeleton: null,
};

const tendermint: Compared = {
  protocol: 'tendermint',
  core: (n) => new SymbolicCluster(benchedTendermint, n),
  skeleton: null,
};

const single: BenchLoad = { batch: 1, inFlight: 8 };
const batches: BenchLoad = { batch: 64, inFlight: 1 };
/** A block of a chain is committed by later blocks. With fewer batches in flight, some of these would be empty. */
const chainedBatches: BenchLoad = { batch: 64, inFlight: 8 };

export async function* measurePbft(options: BenchOptions): AsyncGenerator<ResultRow> {
  if (!options.includes('pbft')) return;
  for (const n of [4, 7]) {
    yield await compare(pbft, { n, load: 'one request each', how: single }, options);
    yield await compare(pbft, { n, load: 'batches of 64', how: batches }, options);
  }
}

/**
 * The number of messages is linear. With aggregates, the cost of a block divided by n must therefore stay constant.
 * With lists of votes it grows, because a certificate grows with n and all replicas read it.
 */
export async function* measureHotStuff(options: BenchOptions): AsyncGenerator<ResultRow> {
  async function* measure(name: string, compared: Compared, kind: Kind): AsyncGenerator<ResultRow> {
    if (!options.includes(compared.protocol)) return;
    yield { 'rule set': name, ...(await compare(compared, kind, options)) };
  }
  for (const n of [4, 7, 16, 31]) {
    yield* measure('chained', chained, { n, load: 'one request each', how: single });
    yield* measure('with aggregates', aggregates, { n, load: 'one request each', how: single });
  }
  yield* measure('chained', chained, { n: 4, load: 'batches of 64', how: chainedBatches });
  yield* measure('Jolteon', jolteon, { n: 4, load: 'one request each', how: single });
  yield* measure('basic', basic, { n: 4, load: 'one request each', how: single });
}

/** The BFT protocols side by side, under the same load. */
export async function* measureByzantineProtocols(options: BenchOptions): AsyncGenerator<ResultRow> {
  for (const n of [4, 7, 10]) {
    for (const { protocol, core } of [pbft, tendermint, chained]) {
      if (!options.includes(protocol)) continue;
      const kind = { n, load: 'one request each', how: single };
      const row = Object.entries(await compare({ protocol, core, skeleton: null }, kind, options));
      const sent = protocolNamed(protocol).messageCounts?.formulas[0]?.perDecision(n) ?? {};
      const formula = Object.values(sent).reduce((sum, count) => sum + count, 0);
      const figures = Object.fromEntries(row.filter(([, figure]) => figure !== ''));
      yield { protocol, ...figures, 'messages/decision in theory': formula };
    }
  }
}

/** A slot takes ten times the messages of PBFT or more, so there is one for each 200 commands. */
export async function* measureHoneyBadger(options: BenchOptions): AsyncGenerator<ResultRow> {
  const protocol = 'honeybadger';
  if (!options.includes(protocol)) return;
  for (const switches of [[], ['real-coins']]) {
    const core: Make = (n) => new SymbolicCluster({ ...benchedHoneyBadger, switches }, n);
    for (const kind of [
      { n: 4, load: 'one request each', how: single },
      { n: 4, load: 'batches of 64', how: batches },
      { n: 7, load: 'one request each', how: single },
    ]) {
      const { batch } = kind.how;
      const fewer = { ...options, commands: Math.ceil(options.commands / 200) * batch };
      const row = await compare({ protocol, core, skeleton: null }, kind, fewer, 400 * batch);
      yield { switches: switches.join(), ...row };
    }
  }
}

/** Commands times replicas until V8 has compiled the measured code. */
const warmUp = 80_000;

interface Kind {
  readonly n: number;
  readonly load: string;
  readonly how: BenchLoad;
}

async function compare(
  { protocol, core, skeleton }: Compared,
  { n, load, how }: Kind,
  { repeat, commands, progress }: BenchOptions,
  warming = warmUp,
): Promise<ResultRow> {
  const cores: Decision[] = [];
  const skeletons: Decision[] = [];
  const title = `${protocol}, n = ${n}, ${load}`;
  progress(`${title}, warming up`);
  await costOfDecision(core(n), warming / n, how);
  if (skeleton) await costOfDecision(skeleton(n), warming / n, how);
  for (let i = 0; i < repeat; i++) {
    progress(`${title}, repetition ${i + 1} of ${repeat}`);
    const cost = await costOfDecision(core(n), commands, how);
    const bare = skeleton && (await costOfDecision(skeleton(n), commands, how));
    cores.push(cost);
    if (bare) skeletons.push(bare);
  }
  const requests = median(cores.map((cost) => cost.requests));
  const passed = median(cores.map((cost) => cost.passed));
  const processors = median(cores.map((cost) => cost.processors));
  const bare = skeletons.map((cost) => cost.processors);
  const share = medianRatio(
    bare,
    cores.map((cost) => cost.processors),
  );
  return {
    n,
    load,
    'decisions/s': Math.round(1 / passed),
    'requests/decision': Number(requests.toFixed(1)),
    'decisions/s of processor': Math.round(1 / processors),
    'µs of processor/decision/n': Number(((1e6 * processors) / n).toFixed(2)),
    'skeleton/s of processor': skeleton ? Math.round(1 / median(bare)) : '',
    'core : skeleton': skeleton ? Number(share.toFixed(3)) : '',
  };
}

interface Decision extends TimeCost {
  /** Requests per decision. A block is empty if its leader has not received the next request yet. */
  readonly requests: number;
}

/** Warms up with a tenth of the commands. `commands` is rounded up to whole batches, each at least one decision. */
async function costOfDecision(
  subject: Deciding,
  commands: number,
  load: BenchLoad,
): Promise<Decision> {
  const count = Math.ceil(commands / load.batch);
  subject.commit(Math.ceil(count / 10) * load.batch, load);
  const before = subject.decisions;
  const cost = await timeCostOf(() => subject.commit(count * load.batch, load));
  const decisions = subject.decisions - before;
  if (decisions < count) throw new Error(`${count} batches made ${decisions} decisions`);
  return { ...scaleCost(cost, 1 / decisions), requests: (count * load.batch) / decisions };
}
