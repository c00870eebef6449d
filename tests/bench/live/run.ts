/** `npm run lab -- bench-browser`: the benchmarks in real tabs. */
import { BadArguments, print, showProgress, warn } from '#cli/command.ts';
import { integer, oneOf } from '#cli/options.ts';
import { protocols, type ProtocolName } from '#protocols/registry.ts';
import { ServerProcess } from '../../setup/server-process.ts';
import { firstScreen } from './first-screen.ts';
import { connect } from './floor.ts';
import { hall, hallPeopleMin, missedAims } from './hall/main.ts';
import { home } from './home.ts';
import { hotstuff } from './hotstuff.ts';
import { longRun } from './alone.ts';
import { idle } from './idle.ts';
import { mesh } from './mesh/main.ts';
import { past } from './past.ts';
import { pbft } from './pbft.ts';
import { raft } from './raft.ts';
import { recording } from './recording.ts';
import type { Rounds, Row, Section } from './rounds.ts';
import { leaderOf, load, openTabs } from './tabs.ts';

interface Result {
  /** The protocol, or the name of the benchmark. */
  readonly of: string;
  readonly n: number;
  readonly row: Row;
}

/** Yields each result as soon as it has it. `url` is the address of a running Synod. */
export type Benchmark<Options> = (url: string, options: Options) => AsyncGenerator<Result>;

interface Repeated {
  readonly repeat: number;
}

/** Shows that the first repetition runs, and returns the function to call after each. */
function showRepetitions(of: string, n: number, repeat: number): Rounds['done'] {
  const show = (done: number) => showProgress(`${of}, n = ${n}: ${done} of ${repeat} repetitions`);
  show(0);
  return show;
}

const sections = { raft, pbft, hotstuff } as const satisfies Partial<Record<ProtocolName, Section>>;
type Benched = keyof typeof sections;
const benched = Object.keys(sections) as Benched[];

interface RoomOptions extends Repeated {
  readonly protocol?: readonly string[];
  readonly tabs?: readonly number[];
  readonly ms: number;
}

/** @throws BadArguments if the options leave no room to measure */
function roomsOf(options: RoomOptions): { protocol: Benched; n: number }[] {
  const chosen = options.protocol?.map((name) => oneOf('--protocol', name, benched)) ?? benched;
  const rooms = chosen.flatMap((protocol) =>
    (options.tabs ?? sections[protocol].n)
      .filter((n) => n >= protocols[protocol].votersMin)
      .map((n) => ({ protocol, n })),
  );
  if (rooms.length === 0) throw new BadArguments(`--tabs is too small for ${chosen.join(', ')}.`);
  return rooms;
}

export async function* measureCommits(url: string, options: RoomOptions & { screens?: boolean }) {
  const { ms, repeat, screens = false } = options;
  for (const { protocol, n } of roomsOf(options)) {
    const done = showRepetitions(protocol, n, repeat);
    const section = sections[protocol];
    const tabs = await openTabs(url, n, protocol);
    await connect(tabs.pages);
    await section.prepare(tabs);
    // A hidden screen does not say who leads.
    const leader = await leaderOf(tabs);
    for (const page of tabs.pages) {
      await page.evaluate((isShown) => synod.screen?.show(isShown), screens);
    }
    await load(leader, { inFlight: 16, durationMs: 1_000, prefix: 'warm' });
    yield { of: protocol, n, row: await section.run(tabs, { ms, repeat, done }) };
    await tabs.close();
  }
}

export async function* measureRecording(url: string, options: RoomOptions) {
  const { ms, repeat } = options;
  for (const { protocol, n } of roomsOf(options)) {
    const done = showRepetitions(protocol, n, repeat);
    const row = await recording(() => openTabs(url, n, protocol), { ms, repeat, done });
    yield { of: protocol, n, row };
  }
}

export async function* measureMesh(
  url: string,
  { tabs, repeat, screens = false }: Repeated & { tabs: readonly number[]; screens?: boolean },
) {
  for (const n of tabs) {
    showProgress(`forming meshes of ${n} tabs`);
    yield { of: 'mesh', n, row: await mesh(url, n, { repeat, screens, said: warn }) };
  }
}

export async function* measureHall(
  url: string,
  options: Repeated & { people: number; ms: number; screens?: boolean },
) {
  const { ms, repeat, screens = false } = options;
  const n = integer('--people', `${options.people}`, hallPeopleMin, 1e5);
  showProgress(`a lecture of ${n} people`);
  yield { of: 'hall', n, row: await hall(url, n, { ms, repeat, screens, said: warn }) };
}

export async function* measureIdle(url: string, { tabs: n, repeat }: Repeated & { tabs: number }) {
  const done = showRepetitions('idle', n, repeat);
  yield { of: 'idle', n, row: await idle(url, n, { repeat, done }) };
}

export async function* measurePast(
  url: string,
  { replicas: n, repeat }: Repeated & { replicas: number },
) {
  const done = showRepetitions('past', n, repeat);
  yield { of: 'past', n, row: await past(url, n, { repeat, done }) };
}

export async function* measureAlone(url: string, { events }: { events: number }) {
  showProgress(`a simulated run of ${events} events`);
  yield { of: 'alone', n: events, row: await longRun(url, events) };
}

export async function* measureHome(url: string, { repeat }: Repeated) {
  const done = showRepetitions('first page', 1, repeat);
  yield { of: 'first page', n: 1, row: await home(url, { repeat, done }) };
}

export async function* measureFirstScreen(url: string, { repeat }: Repeated) {
  const done = showRepetitions('first screen', 1, repeat);
  yield { of: 'first screen', n: 1, row: await firstScreen(url, { repeat, done }) };
}

function printResult({ of, n, row }: Result): void {
  print('');
  print(`  ${of}, n = ${n}`);
  for (const [key, value] of Object.entries(row)) {
    print(`  ${key.padEnd(36)} ${Number(value.toFixed(3))}`);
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
  if (isJson) print(JSON.stringify(results.map(({ row, ...what }) => ({ ...what, ...row }))));
  const missed = results.flatMap(({ of, n, row }) => (of === 'hall' ? missedAims(n, row) : []));
  for (const aim of missed) warn(`Missed: ${aim}`);
  return missed.length > 0 ? 1 : 0;
}
