/**
 * Records many short runs of real tabs, and plays each again. The runs take turns through all protocols with a log. In every
 * second one a replica crashes and restarts under load; where messages are signed, another one begins to lie.
 */
import { parseChoiceOption } from '#cli/options.ts';
import { protocols, type ProtocolName } from '#protocols/registry.ts';
import { replaySavedRun } from '#runtime/replay/replay.ts';
import { replayReportOf, type ReplayReport } from '#runtime/replay/report.ts';
import type { SavedRunHeader } from '#runtime/room/recording/saved-run-format.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { gzip, concatChunks, encodeJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import { storedFormats } from '#runtime/version/formats.ts';
import { lightLaunchOptions } from '../setup/chromium.ts';
import { harnessOf, logProtocols } from '../protocols/fixtures/harnesses.ts';
import { StressBrowser } from './browser.ts';
import type { StressOptions } from './options.ts';
import { SeededRandom } from './random.ts';
import type { StressReport } from './stress-report.ts';
import { StressRoom } from './room.ts';
import { type StressTab } from './tab.ts';

const replicas = 4;
const load = { inFlight: 4, thinkMs: 10 };
/** Answered writes of the first tab before and after a fault. Each takes several steps of each replica. */
const writes = 24;
const stepsMin = 1_000;
const patienceMs = 180_000;

/** Deletes what the tabs have recorded, and starts the next epoch. */
async function begin(room: StressRoom, protocol: ProtocolName): Promise<void> {
  const record = (on: boolean) =>
    room.tabs[0]?.inPage(
      ({ synod }, wanted) => synod.screen?.facilitatorActions.record(wanted),
      on,
    );
  await record(false);
  await room.until('no tab has a recording', async () => {
    const all = await Promise.all(room.tabs.map(recordingOf));
    return all.every(({ byteLength }) => byteLength === 0);
  });
  await record(true);
  const epoch = await room.tabs[0]?.inPage(async ({ synod }, next) => {
    const { run } = synod.screen?.session ?? {};
    if (!run) throw new Error('no epoch runs');
    const { roster, profile } = run.genesis;
    const seats = roster.map(({ id }) => id);
    const plan = { protocol: next, profile, seats, state: 'empty', bug: null } as const;
    await synod.screen?.facilitatorActions.newEpoch({ ...plan, switches: [] });
    return synod.screen?.session.run?.genesis.epoch ?? 0;
  }, protocol);
  await room.until(`${protocol} runs everywhere`, async () => {
    const epochs = await Promise.all(
      room.tabs.map((tab) => tab.inPage(({ synod }) => synod.screen?.session.run?.genesis.epoch)),
    );
    return epochs.every((one) => one === epoch);
  });
}

async function recordingOf(tab: StressTab): Promise<Bytes> {
  const text = await tab.inPage(async ({ synod }) => {
    const bytes = (await synod.screen?.session.recordings.own()) ?? new Uint8Array();
    return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  });
  return new Uint8Array(Buffer.from(text, 'base64'));
}

async function writeOn(room: StressRoom): Promise<void> {
  const answered = async (): Promise<number> => (await room.tabs[0]?.status())?.answered ?? 0;
  const before = await answered();
  await room.until(
    'the room goes on',
    async () => (await answered()) >= before + writes,
    patienceMs,
  );
}

interface Faults {
  readonly crash: boolean;
  /** What a replica lies about; `null`: nobody lies. */
  readonly lie: string | null;
}

/** One run under load, with its faults in the middle. Returns what its replay found. */
async function play(
  room: StressRoom,
  protocol: ProtocolName,
  faults: Faults,
): Promise<ReplayReport> {
  await begin(room, protocol);
  await room.startWriting(load);
  await writeOn(room);
  const [, liar, victim] = room.tabs;
  const turn = (what: string | null) =>
    liar?.inPage(({ synod }, kind) => {
      const behaviour = { to: null, with: [], when: null };
      synod.screen?.session.forensics.behave(kind === null ? [] : [{ what: kind, ...behaviour }]);
    }, what);
  if (faults.lie) await turn(faults.lie);
  if (faults.crash) {
    await victim?.crash();
    await victim?.restart();
  }
  await writeOn(room);
  await turn(null);
  for (const tab of room.tabs) await tab.stopWriting();
  const run: SavedRunHeader = {
    type: 'run',
    version: storedFormats.savedRun.version,
    room: '',
    savedAt: Date.now(),
    anonymous: false,
    missing: [],
  };
  const recordings = await Promise.all(room.tabs.map(recordingOf));
  const file = await concatChunks([await gzip([encodeJsonLine(run)]), ...recordings]);
  const outcome = await replaySavedRun(file, () => undefined);
  if (!outcome.ok) throw new Error(outcome.error);
  return replayReportOf(outcome, outcome.incarnations[0]?.head.code ?? '');
}

export async function checkRecordReplay(
  options: StressOptions<'runs' | 'profile' | 'seed', 'protocol'>,
  report: StressReport,
): Promise<void> {
  const random = new SeededRandom(options.seed);
  const { runs, protocol: only } = options;
  const chosen = only ? [parseChoiceOption('--protocol', only, logProtocols)] : logProtocols;
  const browser = await StressBrowser.open(lightLaunchOptions);
  const problems: string[] = [];
  let steps = 0;
  try {
    const room = await StressRoom.gather(
      await browser.tabs(replicas, 'hidden'),
      options.profile,
      'raft',
    );
    for (let run = 1; run <= runs; run++) {
      const protocol = chosen[run % chosen.length] as ProtocolName;
      const { behaviours } = harnessOf(protocol);
      const [kind] = protocols[protocol].signed ? random.some(behaviours, 1) : [];
      // Each protocol gets a crash in every second one of its runs.
      const turn = Math.floor(run / chosen.length) + chosen.indexOf(protocol);
      const faults = { crash: turn % 2 === 0, lie: kind?.id ?? null };
      const name = `run ${run}, ${protocol}, ${JSON.stringify(faults)}`;
      const summary = await play(room, protocol, faults);
      steps += summary.steps;
      if (summary.steps < stepsMin) problems.push(`${name}: only ${summary.steps} steps`);
      if (summary.state !== 'equal')
        problems.push(`${name}: ${JSON.stringify(summary.difference)}`);
      report.progress(`${name}: ${summary.steps} steps, ${summary.state}`);
    }
  } finally {
    await browser.close();
  }
  report.figure('steps', steps);
  report.verdict({ title: 'every effect and write is equal', checked: runs, problems });
}
