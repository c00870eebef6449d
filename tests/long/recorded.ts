/**
 * Records many short runs of real tabs, and plays each again. The runs take turns through all protocols with a log. In every
 * second one a replica crashes and restarts under load; where messages are signed, another one begins to lie.
 */
import { protocols, type ProtocolName } from '#protocols/registry.ts';
import { replay } from '#runtime/replay/replay.ts';
import { replayWords, type ReplayWords } from '#runtime/replay/words.ts';
import { type RunLine, runVersion } from '#runtime/room/recording/lines.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { gzip, joined, lineOf } from '#runtime/room/recording/text.ts';
import { lightLaunch } from '../setup/chromium.ts';
import { harnessOf, withLog } from '../protocols/fixtures/harnesses.ts';
import { LongBrowser } from './browser.ts';
import type { LongOptions } from './main.ts';
import { Random } from './random.ts';
import type { Report } from './report.ts';
import { Room } from './room.ts';
import { type Tab } from './tab.ts';

const runsUsual = 200;
const replicas = 4;
const load = { inFlight: 4, thinkMs: 10 };
/** Answered writes of the first tab before and after a fault. Each takes several steps of each replica. */
const writes = 24;
const stepsMin = 1_000;
const patienceMs = 180_000;

/** Deletes what the tabs have recorded, and starts the next epoch. */
async function begin(room: Room, protocol: ProtocolName): Promise<void> {
  const record = (on: boolean) =>
    room.tabs[0]?.inPage(({ synod }, wanted) => synod.screen?.orders.record(wanted), on);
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
    await synod.screen?.orders.newEpoch({ ...plan, switches: [] });
    return synod.screen?.session.run?.genesis.epoch ?? 0;
  }, protocol);
  await room.until(`${protocol} runs everywhere`, async () => {
    const epochs = await Promise.all(
      room.tabs.map((tab) => tab.inPage(({ synod }) => synod.screen?.session.run?.genesis.epoch)),
    );
    return epochs.every((one) => one === epoch);
  });
}

async function recordingOf(tab: Tab): Promise<Bytes> {
  const text = await tab.inPage(async ({ synod }) => {
    const bytes = (await synod.screen?.session.gossip.recordings.own()) ?? new Uint8Array();
    return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  });
  return new Uint8Array(Buffer.from(text, 'base64'));
}

async function writeOn(room: Room): Promise<void> {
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
async function play(room: Room, protocol: ProtocolName, faults: Faults): Promise<ReplayWords> {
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
  const run: RunLine = {
    type: 'run',
    version: runVersion,
    room: '',
    savedAt: Date.now(),
    anonymous: false,
    missing: [],
  };
  const recordings = await Promise.all(room.tabs.map(recordingOf));
  const file = await joined([await gzip([lineOf(run)]), ...recordings]);
  const outcome = await replay(file, () => undefined);
  if (!outcome.ok) throw new Error(outcome.error);
  return replayWords(outcome, outcome.lives[0]?.head.code ?? '');
}

export async function recorded(options: LongOptions, report: Report): Promise<void> {
  const random = new Random(options.seed);
  const runs = options.runs ?? runsUsual;
  const browser = await LongBrowser.open(lightLaunch);
  const problems: string[] = [];
  let steps = 0;
  try {
    const room = await Room.gather(await browser.tabs(replicas, 'hidden'), options.profile, 'raft');
    for (let run = 1; run <= runs; run++) {
      const protocol = withLog[run % withLog.length] as ProtocolName;
      const { behaviours } = harnessOf(protocol);
      const [kind] = protocols[protocol].signed ? random.some(behaviours, 1) : [];
      // Each protocol gets a crash in every second one of its runs.
      const turn = Math.floor(run / withLog.length) + withLog.indexOf(protocol);
      const faults = { crash: turn % 2 === 0, lie: kind?.id ?? null };
      const name = `run ${run}, ${protocol}, ${JSON.stringify(faults)}`;
      const words = await play(room, protocol, faults);
      steps += words.steps;
      if (words.steps < stepsMin) problems.push(`${name}: only ${words.steps} steps`);
      if (words.state !== 'equal') problems.push(`${name}: ${JSON.stringify(words.difference)}`);
      report.progress(`${name}: ${words.steps} steps, ${words.state}`);
    }
  } finally {
    await browser.close();
  }
  report.figure('steps', steps);
  report.verdict({ title: 'every effect and write is equal', looked: runs, problems });
}
