/** `npm run lab -- bench venue`: simulated rooms at the venue `classroom`. README.md explains each figure. */
import { parseChoiceOption } from '#cli/options.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { seedsIn } from '../../room-simulation/seeds.ts';
import { RoomFailure } from '../../room-simulation/simulated-room.ts';
import {
  allWrite,
  crashLeader,
  inClass,
  letPhoneLead,
  longestPastes,
  paste,
  patienceMs,
  writeByItself,
  writeTimes,
  type ClassSetup,
} from '../../room-simulation/venue/situations.ts';
import { median, type BenchOptions, type ResultRow } from '../core/measure.ts';

/** By name, with the unit in the name. */
type Figures = Readonly<Record<string, string>>;

const mainProtocols: readonly ProtocolName[] = ['raft', 'pbft', 'hotstuff'];
const protocolsWithLog = protocolNames.filter((name) => hasLog(protocolNamed(name)));
const writingMs = 20_000;

const seconds = (ms: number): string =>
  ms === Infinity ? `>${patienceMs / 1_000}` : (ms / 1_000).toFixed(1);

async function burst(setup: ClassSetup, characters?: number): Promise<Figures> {
  const { ms, isDeposed } = await inClass(setup, (room) =>
    allWrite(room, setup.protocol, characters),
  );
  return { 'last answer, s': seconds(ms), 'leader deposed': isDeposed ? 'yes' : 'no' };
}

function pasting(setup: ClassSetup): Promise<Figures> {
  return inClass(setup, async (room) => {
    await letPhoneLead(room);
    const result = await paste(room, setup.protocol, longestPastes());
    return {
      'leader deposed': result.isDeposed ? 'yes' : 'no',
      'write before, ms': result.beforeMs.toFixed(0),
      'slowest write, s': seconds(result.slowestMs),
      'write 10 s after, ms': result.afterMs.toFixed(0),
      'all pastes answered, s': seconds(result.drainedMs),
    };
  });
}

/** The median number of all messages, and of those of each type. */
function medianCounts(runs: readonly ReadonlyMap<string, number>[]): Figures {
  const sums = runs.map((counts) => [...counts.values()].reduce((sum, count) => sum + count, 0));
  const types = [...new Set(runs.flatMap((counts) => [...counts.keys()]))].sort();
  return Object.fromEntries([
    ['all messages', `${median(sums)}`],
    ...types.map((type) => [type, `${median(runs.map((counts) => counts.get(type) ?? 0))}`]),
  ]);
}

const situations = {
  burst,
  'long-values': (setup) => burst(setup, 1_000),
  'no-wasm': (setup) => burst({ ...setup, venue: 'classroom-without-wasm' }),
  relay: (setup) => burst({ ...setup, isRelayed: true }),
  paste: pasting,
  crash: (setup) =>
    inClass(setup, async (room) => {
      // Timeouts are random. In a large room, the many draws even that out.
      const crashes = setup.seats > 7 ? 1 : 9;
      if (crashes === 1) {
        // A used cluster has more to recover. The seed varies how far it is from a checkpoint.
        await writeTimes(room, room.founder, 3 + (setup.seed % 3));
        // A chain goes on for a moment after its answer, so its next leader is not known yet.
        await room.pass(2_000);
        await letPhoneLead(room);
      }
      const times: number[] = [];
      const messages: ReadonlyMap<string, number>[] = [];
      while (times.length < crashes && !times.includes(Infinity))
        times.push(await crashLeader(room, (counts) => messages.push(counts)));
      return { 'median answer, s': seconds(median(times)), ...medianCounts(messages) };
    }),
  async writing(setup) {
    const { protocol, rest } = await inClass(setup, (room) => writeByItself(room, writingMs));
    return {
      'protocol, kB/s': (protocol.bytes / writingMs).toFixed(0),
      'all else, kB/s': (rest.bytes / writingMs).toFixed(0),
    };
  },
} satisfies Record<string, (setup: ClassSetup) => Figures | Promise<Figures>>;

type SituationName = keyof typeof situations;

const situationNames = Object.keys(situations) as SituationName[];

/** The sizes of the rooms, where they are not 7 and 25. */
const seatsBySituation: Partial<Record<SituationName, readonly number[]>> = {
  paste: [13, 25],
  crash: [7, 13, 25],
};

async function figuresOf(situation: SituationName, setup: ClassSetup): Promise<Figures> {
  try {
    return await situations[situation](setup);
  } catch (error) {
    if (!(error instanceof RoomFailure)) throw error;
    return { 'the room failed': error.kind };
  }
}

async function* rowsOf(
  situation: SituationName,
  { protocol, seats }: Omit<ClassSetup, 'seed'>,
  options: BenchOptions,
): AsyncGenerator<ResultRow> {
  const seeds = seedsIn(options.seeds ?? [1, 3]);
  const runs: Figures[] = [];
  for (const seed of seeds) {
    options.progress(`${situation}, ${protocol}, ${seats} seats, seed ${seed}`);
    runs.push(await figuresOf(situation, { protocol, seats, seed }));
  }
  for (const figure of new Set(runs.flatMap((run) => Object.keys(run)))) {
    yield {
      situation,
      protocol,
      seats,
      figure,
      'by seed': runs.map((run) => run[figure] ?? '-').join(' / '),
    };
  }
}

export async function* measureVenue(options: BenchOptions): AsyncGenerator<ResultRow> {
  const chosen = options.situations?.map((name) =>
    parseChoiceOption('--situations', name, situationNames),
  );
  for (const situation of chosen ?? situationNames) {
    const protocols =
      options.protocol?.filter((name) => protocolsWithLog.includes(name)) ?? mainProtocols;
    for (const protocol of protocols) {
      for (const seats of options.seats ?? seatsBySituation[situation] ?? [7, 25])
        yield* rowsOf(situation, { protocol, seats }, options);
    }
  }
}
