/** `npm run lab -- bench-browser`: the benchmarks in real tabs. */
import { BadArgumentsError, printLine, showProgress, printWarning } from '#cli/command-support.ts';
import { parseIntegerOption, parseChoiceOption } from '#cli/options.ts';
import { protocols, type ProtocolName } from '#protocols/registry.ts';
import { signalingLimits } from '#signaling/rules/messages.ts';
import { ServerProcess } from '../../setup/server-process.ts';
import { demoButtons } from '../../e2e/helpers/demo.ts';
import { benchDemo } from './demo.ts';
import { benchFirstScreen } from './first-screen.ts';
import { connectBaseline } from './baseline.ts';
import { benchHall, hallPeopleMin, missedTargets } from './hall/bench-hall.ts';
import { attackNames } from './hall/attacks.ts';
import { benchHostileKeys, missedHostileTargets } from './hall/bench-hostile.ts';
import { benchHomePage } from './home.ts';
import { hotStuffBenchmark } from './hotstuff.ts';
import { benchIdleRoom } from './idle-room.ts';
import { benchLongLife, type LongLifeOptions } from './long-life.ts';
import { pbftBenchmark } from './pbft.ts';
import { raftBenchmark } from './raft.ts';
import type { BenchRoundOptions, ResultRow, CommitBenchmark } from './commit-benchmark.ts';
import { leaderOf, runLoad, openBenchTabs } from './bench-tabs.ts';

interface Result {
  /** The protocol, or the name of the benchmark. */
  readonly of: string;
  readonly n: number;
  readonly row: ResultRow;
}

/** Yields each result as soon as it has it. `url` is the address of a running Synod. */
export type Benchmark<Options> = (url: string, options: Options) => AsyncGenerator<Result>;

interface Repeated {
  readonly repeat: number;
}

/** Shows that the first repetition runs, and returns the function to call after each. */
function showRepetitions(of: string, n: number, repeat: number): BenchRoundOptions['done'] {
  const show = (done: number) => showProgress(`${of}, n = ${n}: ${done} of ${repeat} repetitions`);
  show(0);
  return show;
}

const sections = {
  raft: raftBenchmark,
  pbft: pbftBenchmark,
  hotstuff: hotStuffBenchmark,
} as const satisfies Partial<Record<ProtocolName, CommitBenchmark>>;
type Benched = keyof typeof sections;
const benched = Object.keys(sections) as Benched[];

interface RoomOptions extends Repeated {
  readonly protocol?: readonly string[];
  readonly tabs?: readonly number[];
  readonly ms: number;
}

const chosenProtocols = ({ protocol }: Pick<RoomOptions, 'protocol'>): Benched[] =>
  protocol?.map((name) => parseChoiceOption('--protocol', name, benched)) ?? benched;

/** @throws BadArgumentsError if the options leave no room to measure */
function roomsOf(
  options: Pick<RoomOptions, 'protocol' | 'tabs'>,
): { protocol: Benched; n: number }[] {
  const chosen = chosenProtocols(options);
  const rooms = chosen.flatMap((protocol) =>
    (options.tabs ?? sections[protocol].n)
      .filter((n) => n >= protocols[protocol].votersMin)
      .map((n) => ({ protocol, n })),
  );
  if (rooms.length === 0)
    throw new BadArgumentsError(`--tabs is too small for ${chosen.join(', ')}.`);
  return rooms;
}

export async function* measureCommits(url: string, options: RoomOptions & { screens?: boolean }) {
  const { ms, repeat, screens = false } = options;
  for (const { protocol, n } of roomsOf(options)) {
    const done = showRepetitions(protocol, n, repeat);
    const benchmark = sections[protocol];
    const tabs = await openBenchTabs(url, n, protocol);
    await connectBaseline(tabs.pages);
    await benchmark.prepare(tabs);
    // A hidden screen does not say who leads.
    const leader = await leaderOf(tabs);
    for (const page of tabs.pages) {
      await page.evaluate((isShown) => synod.screen?.show(isShown), screens);
    }
    await runLoad(leader, { inFlight: 16, durationMs: 1_000, prefix: 'warm' });
    yield { of: protocol, n, row: await benchmark.run(tabs, { ms, repeat, done }) };
    await tabs.close();
  }
}

interface HallOptions extends Repeated {
  readonly people: number;
  readonly ms: number;
  readonly screens?: boolean;
  readonly hostile?: number;
  readonly attack?: readonly string[];
  readonly hostileFirst?: boolean;
}

async function measureHostileKeys(url: string, keys: number, options: HallOptions) {
  const { people: n, attack = attackNames, hostileFirst: areKeysFirst = false } = options;
  const chosen = attack.map((name) => parseChoiceOption('--attack', name, attackNames));
  const attacks = attackNames.filter((name) => chosen.includes(name));
  if (n + keys > signalingLimits.hallGuestsMax)
    throw new BadArgumentsError(`A hall holds ${signalingLimits.hallGuestsMax} people and keys.`);
  showProgress(`a lecture of ${n} guests and ${keys} hostile keys`);
  const row = await benchHostileKeys(url, n, {
    keys,
    attacks,
    areKeysFirst,
    onProgress: printWarning,
  });
  return { of: 'hostile hall', n, row };
}

export async function* measureHall(url: string, options: HallOptions) {
  const { ms, repeat, hostile, screens = false } = options;
  if (hostile !== undefined) {
    yield await measureHostileKeys(url, hostile, options);
    return;
  }
  const n = parseIntegerOption('--people', `${options.people}`, hallPeopleMin, 1e5);
  showProgress(`a lecture of ${n} people`);
  yield {
    of: 'hall',
    n,
    row: await benchHall(url, n, { ms, repeat, screens, onProgress: printWarning }),
  };
}

export async function* measureIdle(url: string, { tabs: n, repeat }: Repeated & { tabs: number }) {
  const done = showRepetitions('idle', n, repeat);
  yield { of: 'idle', n, row: await benchIdleRoom(url, n, { repeat, done }) };
}

export async function* measureHeap(
  url: string,
  options: Pick<RoomOptions, 'protocol' | 'tabs'> & LongLifeOptions,
) {
  for (const room of roomsOf(options)) {
    for await (const row of benchLongLife(url, room, options))
      yield { of: room.protocol, n: room.n, row };
  }
}

export async function* measureDemo(url: string, options: Pick<RoomOptions, 'protocol' | 'repeat'>) {
  const { repeat } = options;
  for (const protocol of chosenProtocols(options)) {
    const n = demoButtons[protocol].tabs;
    const done = showRepetitions(protocol, n, repeat);
    yield { of: protocol, n, row: await benchDemo(url, protocol, { repeat, done }) };
  }
}

export async function* measureHome(url: string, { repeat }: Repeated) {
  const done = showRepetitions('first page', 1, repeat);
  yield { of: 'first page', n: 1, row: await benchHomePage(url, { repeat, done }) };
}

export async function* measureFirstScreen(url: string, { repeat }: Repeated) {
  const done = showRepetitions('first screen', 1, repeat);
  yield { of: 'first screen', n: 1, row: await benchFirstScreen(url, { repeat, done }) };
}

function printResult({ of, n, row }: Result): void {
  printLine('');
  printLine(`  ${of}, n = ${n}`);
  for (const [key, value] of Object.entries(row)) {
    printLine(`  ${key.padEnd(36)} ${Number(value.toFixed(3))}`);
  }
}

/** Resolves to the exit status. */
export async function runBenchmark<Options extends object>(
  benchmark: Benchmark<Options>,
  options: Options,
): Promise<number> {
  const isJson = 'json' in options;
  const results: Result[] = [];
  const server = await ServerProcess.start();
  try {
    for await (const result of benchmark(server.url, options)) {
      results.push(result);
      if (!isJson) printResult(result);
    }
  } finally {
    await server.stop();
  }
  if (isJson) printLine(JSON.stringify(results.map(({ row, ...what }) => ({ ...what, ...row }))));
  const missed = results.flatMap(({ of, n, row }) => {
    if (of === 'hostile hall') return missedHostileTargets(row);
    return of === 'hall' ? missedTargets(n, row) : [];
  });
  for (const aim of missed) printWarning(`Missed: ${aim}`);
  return missed.length > 0 ? 1 : 0;
}
