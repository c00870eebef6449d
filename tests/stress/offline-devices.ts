/**
 * Devices that are gone for a minute and return by themselves: one loses its network, one sleeps with all its
 * processes, and one has a stopped tab while its browser keeps the links open. The others continue meanwhile. Each
 * device must take its seat again, and the same rules must hold as after kills.
 */
import { SimulatedWifiDevices, type SimulatedWifiDevice } from './simulated-wifi-devices.ts';
import { reportEvidenceCoverage } from './evidence-coverage.ts';
import type { StressOptions } from './options.ts';
import { SeededRandom } from './random.ts';
import { formatPercentiles, type StressReport } from './stress-report.ts';
import { StressRoom, type WriteLoad } from './room.ts';
import { sleep } from './tab.ts';
import { verifyRaftSafety } from './verify-raft-safety.ts';

const devicesCount = 3;
const load: WriteLoad = { inFlight: 2, thinkMs: 100 };
const goneMs = 60_000;
/** Time limit from the return until everybody writes again. A failed link is dialled again after 10 s at most. */
const returnMsMax = 60_000;

const outages = {
  'network out': (device: SimulatedWifiDevice) => {
    device.machine.plug(false);
    return () => device.machine.plug(true);
  },
  asleep: (device: SimulatedWifiDevice) => {
    device.machine.signal('SIGSTOP', 'everything');
    return () => device.machine.signal('SIGCONT', 'everything');
  },
  // The debugging protocol's lifecycle state `frozen` does not stop a tab with an open data channel.
  frozen: (device: SimulatedWifiDevice) => {
    device.machine.signal('SIGSTOP', 'tabs');
    return () => device.machine.signal('SIGCONT', 'tabs');
  },
} as const;
type OutageKind = keyof typeof outages;

interface Absence {
  readonly returnMs: number;
  /** Answered writes of the others while it was gone, and its own until just after. */
  readonly meanwhile: number;
  readonly own: number;
}

const answeredOf = async (devices: readonly SimulatedWifiDevice[]): Promise<number[]> =>
  Promise.all(devices.map(async ({ tab }) => (await tab.status()).answered));

/** Makes `device` go away in this way, and return. */
async function absence(
  room: StressRoom,
  devices: readonly SimulatedWifiDevice[],
  device: SimulatedWifiDevice,
  kind: OutageKind,
): Promise<Absence> {
  const others = devices.filter((other) => other !== device);
  const { id } = await device.tab.status();
  const before = await answeredOf(others);
  const [ownBefore = 0] = await answeredOf([device]);
  const comeBack = outages[kind](device);
  await sleep(goneMs);
  const after = await answeredOf(others);
  comeBack();
  const backAt = performance.now();
  const [ownAfter = 0] = await answeredOf([device]);
  const goals = await answeredOf(devices);
  await room.until(
    'everybody writes again',
    async () => (await answeredOf(devices)).every((answered, i) => answered > (goals[i] ?? 0)),
    returnMsMax,
  );
  const returnMs = performance.now() - backAt;
  if ((await device.tab.status()).id !== id) throw new Error(`${device.tab.name} is another now`);
  const meanwhile = after.reduce((sum, answered, i) => sum + answered - (before[i] ?? 0), 0);
  return { returnMs, meanwhile, own: ownAfter - ownBefore };
}

export async function checkOfflineDevices(
  { runs: rounds, profile, seed }: StressOptions<'runs' | 'profile' | 'seed'>,
  report: StressReport,
): Promise<void> {
  const devices = await SimulatedWifiDevices.open(devicesCount);
  if (typeof devices === 'string') {
    return report.skip(`it needs root and the ip command for network namespaces: ${devices}`);
  }
  const random = new SeededRandom(seed);
  const absences: (Absence & { readonly kind: OutageKind })[] = [];
  try {
    const { all } = devices;
    const room = await StressRoom.gather(
      all.map(({ tab }) => tab),
      profile,
    );
    await room.startWriting(load);
    const kinds = Object.keys(outages) as OutageKind[];
    while (absences.length < rounds) {
      const kind = kinds[absences.length % kinds.length] as OutageKind;
      const [device] = random.some(all, 1) as [SimulatedWifiDevice];
      const seen = await absence(room, all, device, kind);
      absences.push({ ...seen, kind });
      const took = (seen.returnMs / 1_000).toFixed(1);
      report.progress(
        `${device.tab.name} ${kind}: back after ${took} s, ${seen.meanwhile} writes meanwhile and ${seen.own} of its own`,
      );
    }
    const evidence = await room.settle();
    reportEvidenceCoverage([evidence], report);
    for (const verdict of verifyRaftSafety(evidence)) report.verdict(verdict);
  } finally {
    await devices.close();
  }
  report.figure('configuration', `${devicesCount} devices, ${profile}, gone ${goneMs / 1_000} s`);
  for (const kind of new Set(absences.map((one) => one.kind))) {
    const took = absences.filter((one) => one.kind === kind).map(({ returnMs }) => returnMs);
    report.figure(`${kind}: from its return until everybody writes`, formatPercentiles(took));
  }
  const idle = absences
    .filter(({ meanwhile }) => meanwhile === 0)
    .map(({ kind }) => `${kind}: none`);
  report.verdict({ title: 'the others wrote meanwhile', checked: absences.length, problems: idle });
  const there = absences.filter(({ own, meanwhile }) => own > meanwhile / 10);
  const problems = there.map(({ kind, own }) => `${kind}: it wrote ${own} itself`);
  report.verdict({
    title: 'absent devices wrote almost nothing',
    checked: absences.length,
    problems,
  });
}
