/** `npm run long`: runs one of the long checks. */
import { integer, oneOf, parsed } from '#cli/command-line.ts';
import { BadArguments, runCommand } from '#cli/command.ts';
import { profiles, type ProfileName } from '#protocols/shared/contract/timing.ts';
import { away } from './away.ts';
import { protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { besideFlood } from './flood.ts';
import { fuzz } from './fuzz.ts';
import { hidden } from './hidden.ts';
import { hostile } from './hostile/check.ts';
import { names } from './browser.ts';
import { kills } from './kills.ts';
import { leaderCrash } from './leader-crash.ts';
import { crowdedPrinter, hiddenPrinter } from './printing.ts';
import { recorded } from './recorded.ts';
import { Report } from './report.ts';
import { soak } from './soak.ts';
import { tabs } from './tabs.ts';
import { watchers } from './watchers.ts';

export interface LongOptions {
  /** Tries, kills or rounds; `null`: the check's default. */
  readonly runs: number | null;
  readonly profile: ProfileName;
  /** Whether the command line names a profile. */
  readonly isProfileGiven: boolean;
  readonly seed: number;
  readonly minutes: number;
  readonly protocol: ProtocolName;
  readonly tabs: number;
  /** Tabs without a seat. */
  readonly watchers: number;
}

const checks: Readonly<Record<string, (options: LongOptions, report: Report) => Promise<void>>> = {
  'leader-crash': leaderCrash,
  kills,
  hidden,
  printer: crowdedPrinter,
  'print-hidden': hiddenPrinter,
  away,
  soak,
  fuzz,
  flood: besideFlood,
  hostile,
  tabs,
  watchers,
  recorded,
};

const tabsMax = names.length;
const tabsUsual = 16;
const watchersUsual = 8;

const usage = `Usage: npm run long -- <name> [options]

  leader-crash  crashes the leader's worker again and again, and times a write (--protocol raft --runs 100)
  kills         kills and restarts workers at random under load (--runs 1000)
  hidden        has a leader in a hidden tab of a real window (--minutes 6)
  printer       lets everybody in a large room print, at its measured pace (--protocol raft --tabs 31 --minutes 6)
  print-hidden  lets three people print in hidden tabs of a real window (--profile wifi --minutes 6)
  soak          opens a thousand rooms of eight scripted members on one server, several times (--runs 4)
  fuzz          sends malformed messages to signaling, and hostile frames to Raft, PBFT and HotStuff (--runs 1000000)
  flood         times relayed writes without and beside a stranger who floods the server (--runs 5)
  hostile       attacks a Raft and a PBFT room with well-formed messages (--minutes 5 each), then runs flood
  away          has devices without network, asleep or stopped for a minute each (--runs 6)
  tabs          tests the largest possible room, at its measured pace (--protocol raft --tabs 31)
  watchers      counts links and bytes in a room with people without a seat (--tabs 4 --watchers 8)
  recorded      records short runs with crashes and lies, and plays each again (--runs 200)

  --runs N  --seed N  --minutes N  --profile fast|wifi|lecture
  --protocol ${protocolNames.join('|')}  --tabs N  --watchers N`;

function optionsOf(check: string, args: readonly string[]): LongOptions {
  const counts = ['runs', 'seed', 'minutes', 'tabs', 'watchers'] as const;
  const given = parsed(args, [...counts, 'profile', 'protocol']);
  const minutes = Number(given.minutes ?? (check === 'hostile' ? 5 : 6));
  if (!(minutes > 0 && Number.isFinite(minutes))) {
    throw new BadArguments('--minutes takes a number above 0.');
  }
  const usualProtocol = check === 'leader-crash' ? 'raft' : 'hotstuff';
  return {
    runs: given.runs === undefined ? null : integer('--runs', given.runs, 1, 1e9),
    seed: integer('--seed', given.seed ?? `${Date.now() % 2 ** 31}`, 0, 2 ** 32),
    minutes,
    profile: oneOf('--profile', given.profile ?? 'fast', Object.keys(profiles) as ProfileName[]),
    isProfileGiven: given.profile !== undefined,
    protocol: oneOf('--protocol', given.protocol ?? usualProtocol, protocolNames),
    tabs: integer('--tabs', given.tabs ?? `${tabsUsual}`, 1, tabsMax),
    watchers: integer('--watchers', given.watchers ?? `${watchersUsual}`, 1, 1_000),
  };
}

async function main([name = '', ...args]: readonly string[]): Promise<number> {
  const check = Object.hasOwn(checks, name) ? checks[name] : undefined;
  if (!check) throw new BadArguments('Name a check first. --help lists them.');
  const options = optionsOf(name, args);
  const report = new Report();
  report.figure('check', `${name}, seed ${options.seed}`);
  try {
    await check(options, report);
  } catch (error) {
    const problems = [error instanceof Error ? (error.stack ?? error.message) : String(error)];
    report.verdict({ title: 'the check finished', looked: 1, problems });
  }
  return report.end() ? 0 : 1;
}

await runCommand(usage, main);
// A check that failed may have left browsers and servers open.
process.exit();
