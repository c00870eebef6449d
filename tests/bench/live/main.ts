/** `npm run bench:live`: the benchmarks in real tabs. */
import { parsed } from '#cli/command-line.ts';
import { runCommand } from '#cli/command.ts';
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
import { leaderOf, load, openTabs, type Tabs } from './tabs.ts';

const usage = `Usage: npm run bench:live -- [options]

Measures commits between real tabs, and compares them with their parts and with the bare
platform in the same tabs and the same run. Latencies are medians in ms over interleaved repetitions.

  --protocol raft  only these protocols; default: all
  --n 3,5          room sizes, if the protocol allows them; default: 3 and 5 for Raft, 4 for the others
  --mesh 31        only measures forming a full mesh of 31 tabs, compared with bare simple-peer
  --hall 300       only measures a lecture of 300 people, most of them scripted guests in the hall;
                   up to 300, it fails if an aim is missed
  --idle 5         only measures 5 visible tabs in an idle room
  --past 31        only measures the stage of a saved run of 31 replicas
  --alone 100000   only measures going back in a simulated run of 100,000 events
  --home           only measures the first page, while its cluster runs and while it rests
  --first-screen   only measures a scanned link on a slow phone, until the name can be typed
  --ms 2000        how long each measurement of a protocol runs
  --repeat 5       repetitions; the median counts
  --screens        also draws the room on every tab; by default only the replicas work, as in hidden tabs
  --recording      only measures commands a second, with recording on and off in turn
  --json           one JSON object at the end instead of the table`;

const flags = ['first-screen', 'home', 'recording', 'screens', 'json'] as const;
const sizes = ['n', 'mesh', 'hall', 'idle', 'past', 'alone'] as const;

function optionsOf(args: readonly string[]) {
  const named = parsed(args, ['protocol', 'ms', 'repeat', ...sizes, ...flags], flags);
  const defaults = { protocol: 'raft,pbft,hotstuff', ms: '2000', repeat: '5' };
  return { ...defaults, ...named, screens: named.screens !== undefined };
}
type Options = ReturnType<typeof optionsOf>;

const sections = { raft, pbft, hotstuff } as const satisfies Partial<Record<ProtocolName, Section>>;
type Benched = keyof typeof sections;
const benched = Object.keys(sections) as Benched[];

async function commits(
  tabs: Tabs,
  protocol: Benched,
  rounds: Rounds,
  given: Options,
): Promise<Row> {
  const section = sections[protocol];
  await connect(tabs.pages);
  await section.prepare(tabs);
  // A hidden screen does not say who leads.
  const leader = await leaderOf(tabs);
  for (const page of tabs.pages) {
    await page.evaluate((screens) => synod.screen?.show(screens), given.screens);
  }
  await load(leader, { inFlight: 16, durationMs: 1_000, prefix: 'warm' });
  return section.run(tabs, rounds);
}

/** Measures rooms of `n` tabs. */
async function room(url: string, protocol: Benched, n: number, given: Options): Promise<Row> {
  const open = () => openTabs(url, n, protocol);
  const rounds: Rounds = {
    ms: Number(given.ms),
    repeat: Number(given.repeat),
    done: (round) => {
      if (given.json) return;
      console.log(`${protocol}, n = ${n}: repetition ${round} of ${given.repeat} done`);
    },
  };
  if (given.recording) return recording(open, rounds);
  const tabs = await open();
  const row = await commits(tabs, protocol, rounds, given);
  await tabs.close();
  return row;
}

interface Result {
  /** The protocol, `mesh`, `hall`, `idle` or `past`. */
  readonly of: string;
  readonly n: number;
  readonly row: Row;
}

async function meshes(url: string, given: Options): Promise<Result[]> {
  const results: Result[] = [];
  const said = (line: string): void => {
    if (!given.json) console.log(line);
  };
  const options = { repeat: Number(given.repeat), screens: given.screens, said };
  for (const n of (given.mesh ?? '').split(',').map(Number)) {
    results.push({ of: 'mesh', n, row: await mesh(url, n, options) });
  }
  return results;
}

async function halls(url: string, given: Options): Promise<Result[]> {
  const n = Number(given.hall);
  if (!Number.isInteger(n) || n < hallPeopleMin) {
    throw new Error(`--hall needs a number of people, from ${hallPeopleMin}.`);
  }
  const said = (line: string): void => {
    if (!given.json) console.log(line);
  };
  const options = { ms: Number(given.ms), repeat: Number(given.repeat), screens: given.screens };
  return [{ of: 'hall', n, row: await hall(url, n, { ...options, said }) }];
}

async function screens(
  url: string,
  of: 'idle' | 'past' | 'alone',
  given: Options,
): Promise<Result[]> {
  const n = Number(given[of]);
  const done = (round: number): void => {
    if (!given.json) console.log(`${of}, n = ${n}: repetition ${round} of ${given.repeat} done`);
  };
  const options = { repeat: Number(given.repeat), done };
  return [{ of, n, row: await { idle, past, alone: longRun }[of](url, n, options) }];
}

async function scans(url: string, given: Options): Promise<Result[]> {
  return [{ of: 'first screen', n: 1, row: await firstScreen(url, Number(given.repeat)) }];
}

async function firstPage(url: string, given: Options): Promise<Result[]> {
  return [{ of: 'first page', n: 1, row: await home(url, Number(given.repeat)) }];
}

async function rooms(url: string, given: Options): Promise<Result[]> {
  const results: Result[] = [];
  for (const protocol of benched.filter((name) => given.protocol.split(',').includes(name))) {
    const asked = given.n === undefined ? sections[protocol].n : given.n.split(',').map(Number);
    for (const n of asked.filter((n) => n >= protocols[protocol].votersMin)) {
      results.push({ of: protocol, n, row: await room(url, protocol, n, given) });
    }
  }
  return results;
}

function measured(url: string, given: Options): Promise<Result[]> {
  const screen = (['idle', 'past', 'alone'] as const).find((one) => given[one] !== undefined);
  if (screen) return screens(url, screen, given);
  if (given.home) return firstPage(url, given);
  if (given['first-screen']) return scans(url, given);
  if (given.hall !== undefined) return halls(url, given);
  return given.mesh ? meshes(url, given) : rooms(url, given);
}

function print({ of, n, row }: Result): void {
  console.log(`\n  ${of}, n = ${n}`);
  for (const [key, value] of Object.entries(row)) {
    console.log(`  ${key.padEnd(36)} ${Number(value.toFixed(3))}`);
  }
}

async function main(args: readonly string[]): Promise<number> {
  const given = optionsOf(args);
  const server = await ServerProcess.start();
  const results = await measured(server.url, given).finally(() => server.stop());
  if (given.json) {
    console.log(JSON.stringify(results.map(({ row, ...what }) => ({ ...what, ...row }))));
  } else for (const result of results) print(result);
  const missed = results.flatMap(({ of, n, row }) => (of === 'hall' ? missedAims(n, row) : []));
  for (const aim of missed) console.error(`Missed: ${aim}`);
  return missed.length > 0 ? 1 : 0;
}

await runCommand(usage, main);
