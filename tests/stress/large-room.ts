/**
 * A room of many tabs in one browser. Only one is visible, so that the tabs slow each other down as little as possible.
 */
import type { MessageCountsView } from '#ui/cluster/measure/message-meter.ts';
import type { StressBrowser } from './browser.ts';
import type { StressOptions } from './options.ts';
import type { StressReport } from './stress-report.ts';
import { StressRoom } from './room.ts';
import { sleep, type StressTab } from './tab.ts';

export type LargeRoomOptions = StressOptions<'protocol' | 'tabs', 'profile'>;

const loadMs = 2_000;
/** Time to measure new round trips, because those during the introductions are too slow. */
const measuringMs = 8_000;
/** Time until every replica has reported its sent messages. */
const quietMs = 6_000;

export interface LargeRoom {
  readonly room: StressRoom;
  /** The visible tab, which is the facilitator's. */
  readonly screen: StressTab;
  readonly writer: StressTab;
}

/** Opens the tabs and starts an epoch with a seat for each, at the requested pace or else at the measured one. */
export async function openLargeRoom(
  browser: StressBrowser,
  { profile, protocol, tabs: count }: LargeRoomOptions,
  report: StressReport,
): Promise<LargeRoom> {
  report.figure('configuration', `${count} tabs, ${protocol}`);
  const [screen, writer, ...others] = await browser.tabs(count, 'hidden');
  if (!screen || !writer) throw new Error('a room needs two tabs');
  report.progress(`${count} tabs are open`);
  const openAt = performance.now();
  const seconds = (): string => ((performance.now() - openAt) / 1_000).toFixed(0);
  const room = await StressRoom.meet([screen, writer, ...others]);
  const linked = `all in one room and linked after ${seconds()} s`;
  report.progress(linked);
  report.figure('pace', profile ?? (await measuredPace(screen)));
  await room.start(profile ?? null, protocol);
  const deciding = `in an epoch that decides after ${seconds()} s`;
  report.progress(deciding);
  report.figure('gathered', `${linked}, ${deciding}`);
  return { room, screen, writer };
}

async function measuredPace(facilitator: StressTab): Promise<string> {
  await sleep(measuringMs);
  return facilitator.takeMeasuredPace();
}

interface Decided {
  /** The counts on the screen after every replica has reported. */
  readonly counts: MessageCountsView;
  /** Number of answered commands. */
  readonly commands: number;
  /** Time for these decisions. */
  readonly seconds: number;
}

/** One client writes, one command at a time, until the room has made enough decisions. */
export async function writeUntilDecisions(
  { screen, writer }: LargeRoom,
  { decisions, patienceMs }: { readonly decisions: number; readonly patienceMs: number },
  report: StressReport,
): Promise<Decided> {
  const startedAt = performance.now();
  const passedMs = (): number => performance.now() - startedAt;
  let commands = 0;
  let made = 0;
  while (made < decisions) {
    if (passedMs() > patienceMs) throw new Error(`${made} decisions in ${patienceMs / 1_000} s`);
    commands += await write(writer);
    made = (await countsOf(screen))?.decisions ?? 0;
    report.progress(`${made} decisions, ${commands} commands`);
  }
  const seconds = passedMs() / 1_000;
  await sleep(quietMs);
  const counts = await countsOf(screen);
  if (!counts) throw new Error('the room counts nothing');
  return { counts, commands, seconds };
}

const countsOf = (tab: StressTab): Promise<MessageCountsView | null> =>
  tab.inPage(({ synod }) => synod.screen?.view?.counts ?? null);

/** Number of answered commands. */
const write = (tab: StressTab): Promise<number> =>
  tab.inPage(
    async ({ synod }, options) => (await synod.screen?.session.run?.load(options))?.commands ?? 0,
    { inFlight: 1, durationMs: loadMs, prefix: 'x' },
  );
