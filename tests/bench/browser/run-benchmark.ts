/** `npm run lab -- bench-browser`: the benchmarks in real tabs. */
import { BadArgumentsError, printLine, showProgress, printWarning } from '#cli/command-support.ts';
import { parseIntegerOption, parseChoiceOption } from '#cli/options.ts';
import { protocols, type ProtocolName } from '#protocols/registry.ts';
import { signalingLimits } from '#signaling/rules/messages.ts';
import { ServerProcess } from '../../setup/server-process.ts';
import { demoButtons } from '../../e2e/helpers/demo.ts';
import { benchCommits, commitProtocols } from './commits.ts';
import { benchDemo } from './demo.ts';
import { benchFirstScreen } from './first-screen.ts';
import { benchGroup, groupNames, groupProtocols } from './group.ts';
import { benchHall, hallPeopleMin, missedTargets } from './hall/bench-hall.ts';
import { attackNames } from './hall/attacks.ts';
import { benchHostileKeys, missedHostileTargets } from './hall/bench-hostile.ts';
import { benchLongLife, type LongLifeOptions } from './long-life.ts';
import { mediansOf, type BenchRoundOptions, type ResultRow } from './rounds.ts';
import { timeRoom, timeTools } from './waits.ts';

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

const mainProtocols = ['raft', 'pbft', 'hotstuff'] as const;

interface RoomOptions {
  readonly protocol?: readonly string[];
  readonly tabs?: readonly number[];
}

const chosenProtocols = <Name extends ProtocolName>(
  { protocol }: RoomOptions,
  all: readonly Name[],
): readonly Name[] => protocol?.map((name) => parseChoiceOption('--protocol', name, all)) ?? all;

/** @throws BadArgumentsError if the options leave no room to measure */
function roomsOf<Name extends ProtocolName>(options: RoomOptions, all: readonly Name[]) {
  const chosen = chosenProtocols(options, all);
  const rooms = chosen.flatMap((protocol) =>
    (options.tabs ?? (protocol === 'raft' ? [3, 5] : [4]))
      .filter((n) => n >= protocols[protocol].votersMin)
      .map((n) => ({ protocol, n })),
  );
  if (rooms.length === 0)
    throw new BadArgumentsError(`--tabs is too small for ${chosen.join(', ')}.`);
  return rooms;
}

export async function* measureCommits(
  url: string,
  options: RoomOptions & Repeated & { ms: number; screens?: boolean },
) {
  const { ms, repeat, screens = false } = options;
  for (const room of roomsOf(options, commitProtocols)) {
    const { protocol: of, n } = room;
    const done = showRepetitions(of, n, repeat);
    yield { of, n, row: await benchCommits(url, room, { ms, repeat, screens, done }) };
  }
}

interface HallOptions extends Repeated {
  readonly people: number;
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
  const { repeat, hostile } = options;
  if (hostile !== undefined) {
    yield await measureHostileKeys(url, hostile, options);
    return;
  }
  const n = parseIntegerOption('--people', `${options.people}`, hallPeopleMin, 1e5);
  showProgress(`a lecture of ${n} people`);
  yield { of: 'hall', n, row: await benchHall(url, n, repeat) };
}

export async function* measureHeap(url: string, options: RoomOptions & LongLifeOptions) {
  for (const room of roomsOf(options, mainProtocols)) {
    for await (const row of benchLongLife(url, room, options))
      yield { of: room.protocol, n: room.n, row };
  }
}

export async function* measureDemo(url: string, options: Pick<RoomOptions, 'protocol'> & Repeated) {
  const { repeat } = options;
  for (const protocol of chosenProtocols(options, mainProtocols)) {
    const n = demoButtons[protocol].tabs;
    const done = showRepetitions(protocol, n, repeat);
    yield { of: protocol, n, row: await benchDemo(url, protocol, { repeat, done }) };
  }
}

export async function* measureGroup(
  url: string,
  options: Pick<RoomOptions, 'protocol'> & Repeated,
) {
  const { repeat } = options;
  const n = groupNames.length;
  for (const protocol of chosenProtocols(options, groupProtocols)) {
    const done = showRepetitions(protocol, n, repeat);
    yield {
      of: protocol,
      n,
      row: await mediansOf(() => benchGroup(url, protocol), { repeat, done }),
    };
  }
}

interface WaitOptions extends Repeated, Pick<RoomOptions, 'protocol'> {
  readonly seats?: readonly number[];
  readonly writes?: readonly number[];
}

export async function* measureRoomWaits(url: string, options: WaitOptions) {
  const { repeat, seats: sizes = [4], writes: lengths = [100, 1_000] } = options;
  const rooms = chosenProtocols(options, mainProtocols).flatMap((protocol) =>
    sizes.flatMap((seats) => lengths.map((writes) => ({ protocol, seats, writes }))),
  );
  for (const room of rooms) {
    const of = `${room.protocol}, ${room.writes} writes`;
    const done = showRepetitions(of, room.seats, repeat);
    yield { of, n: room.seats, row: await mediansOf(() => timeRoom(url, room), { repeat, done }) };
  }
}

export async function* measureToolWaits(url: string, { repeat }: Repeated) {
  const done = showRepetitions('tools', 1, repeat);
  yield { of: 'tools', n: 1, row: await mediansOf(() => timeTools(url), { repeat, done }) };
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
