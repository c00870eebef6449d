/**
 * A watcher, a seat and a removed guest send well-formed messages of every row of the table, in a Raft room and in a
 * PBFT room. Guests in its hall do the same with their table (hall.ts).
 * Malformed messages end at the schemas; these reach the handlers and the screens.
 */
import { fileURLToPath } from 'node:url';
import type { ProtocolName } from '#protocols/registry.ts';
import { bundlePageScript } from '../../setup/page-script.ts';
import { present } from '../../setup/present.ts';
import { StressBrowser } from '../browser.ts';
import { checkWritesUnderFlood } from '../flood.ts';
import type { StressOptions } from '../options.ts';
import { SeededRandom } from '../random.ts';
import type { StressReport } from '../stress-report.ts';
import { sleep } from '../tab.ts';
import type { AttackerRole } from './attacker.ts';
import { HallAttack } from './hall.ts';
import { AttackObserver } from './observer.ts';
import {
  beginAttack,
  openHostileRoom,
  inHostilePage,
  setFlooding,
  attackerRoles,
  type HostileRoom,
} from './room.ts';

type AttackOptions = StressOptions<'minutes' | 'profile' | 'seed'>;

const protocols: readonly ProtocolName[] = ['raft', 'pbft'];
/** The tabs write for this long before their memory is first measured. */
const warmUpMs = 10_000;
const lookMs = 500;
const progressMs = 15_000;
/** `at`: the share of the run that has passed. A tab mutes a flooder for a minute, and for two the next time. */
const floods: readonly { readonly at: number; readonly by: readonly AttackerRole[] }[] = [
  { at: 0.55, by: ['watcher'] },
  { at: 0.65, by: ['seat'] },
  { at: 0.92, by: attackerRoles },
];
const floodMs = 5_000;
const growthMBMax = 100;

export async function checkHostileGuests(
  options: AttackOptions & StressOptions<'runs', 'protocol'>,
  report: StressReport,
): Promise<void> {
  const script = await bundlePageScript(fileURLToPath(new URL('page.ts', import.meta.url)));
  for (const protocol of options.protocol ? [options.protocol] : protocols) {
    await attackRoom({ ...options, protocol }, script, report);
  }
  if (!options.protocol) await checkWritesUnderFlood(options, report);
}

async function attackRoom(
  options: AttackOptions & StressOptions<'protocol'>,
  script: string,
  report: StressReport,
): Promise<void> {
  const { protocol, minutes, profile, seed } = options;
  report.figure(
    protocol,
    `${minutes} min at the pace ${profile}; three honest seats, one honest watcher`,
  );
  const honest = await StressBrowser.open();
  const hostile = await honest.another();
  try {
    const room = await openHostileRoom({ honest, hostile }, { protocol, profile, script });
    for (const { tab } of room.honest)
      await tab.write({ tag: tab.name, inFlight: 1, thinkMs: 500, keys: 4 });
    await sleep(warmUpMs);
    const statuses = await Promise.all(room.honest.map(({ tab }) => tab.status()));
    const calm = sum(statuses.map(({ answered }) => answered));
    report.figure(
      `${protocol}, before the attack`,
      `${calm} writes answered in ${warmUpMs / 1_000} s`,
    );
    const memoryBefore = await honest.tabMemory();
    await beginAttack(room, new SeededRandom(seed));
    const hall = await HallAttack.begin(room, honest.url, new SeededRandom(seed));
    report.progress(`${protocol}: the attack has begun`);
    const observer = await AttackObserver.begin(room);
    const hallEnded = hall.run(60_000 * minutes);
    const mutedEarly = await watch(room, observer, 60_000 * minutes, (line) =>
      report.progress(`${protocol}: ${line}`),
    );
    await hallEnded;
    const memory = await honest.tabMemory();
    await hall.judge(protocol, report);
    await judgeTraffic(room, { protocol, mutedEarly }, report);
    await observer.judge(protocol, report);
    judgeMemory(protocol, [memoryBefore, memory], report);
    report.verdict({
      title: `${protocol}: the honest tabs throw no error`,
      checked: room.honest.length,
      problems: [...new Set(honest.errors)],
    });
  } finally {
    await hostile.close();
    await honest.close();
  }
}

/** Looks at the honest tabs until the time is over, and starts the floods. Resolves to who was muted before its flood. */
async function watch(
  room: HostileRoom,
  observer: AttackObserver,
  durationMs: number,
  progress: (line: string) => void,
): Promise<ReadonlySet<AttackerRole>> {
  const startedAt = performance.now();
  const hasFlooded = new Set<AttackerRole>();
  const mutedEarly = new Set<AttackerRole>();
  const flooding = floods.map(async ({ at, by }) => {
    await sleep(at * durationMs);
    progress(`a flood by ${by.join(', ')}`);
    for (const role of by) hasFlooded.add(role);
    await Promise.all(by.map((role) => setFlooding(room.hostile[role], true)));
    await sleep(floodMs);
    await Promise.all(by.map((role) => setFlooding(room.hostile[role], false)));
  });
  const floodsEnded = Promise.allSettled(flooding);
  for (
    let reportedAt = startedAt;
    performance.now() - startedAt < durationMs;
    await sleep(lookMs)
  ) {
    const muted = await observer.look();
    for (const role of ['watcher', 'seat'] as const) {
      if (muted.includes(room.hostile[role].id) && !hasFlooded.has(role)) mutedEarly.add(role);
    }
    if (performance.now() - reportedAt < progressMs) continue;
    reportedAt = performance.now();
    progress(
      `${observer.answered} writes answered, term ${observer.term}, ${muted.length} attackers muted`,
    );
  }
  await floodsEnded;
  await Promise.all(flooding);
  await observer.look();
  return mutedEarly;
}

const sum = (counts: readonly number[]): number => counts.reduce((all, one) => all + one, 0);

/** Ends the attacks. Resolves to what each attacker has sent; the removed guest has two. */
async function endAttack({ hostile }: HostileRoom) {
  const ended = attackerRoles.map((role) =>
    inHostilePage(hostile[role], async ({ hostile: { attackers, attacks } }) => {
      for (const attacker of attackers) attacker.stop();
      await Promise.all(attacks);
      return attackers.map(({ role, sent, fingerprints }) => ({
        role,
        sent,
        fingerprints: [...fingerprints],
      }));
    }),
  );
  return (await Promise.all(ended)).flat();
}

async function judgeTraffic(
  room: HostileRoom,
  { protocol, mutedEarly }: { protocol: ProtocolName; mutedEarly: ReadonlySet<AttackerRole> },
  report: StressReport,
): Promise<void> {
  const attackers = await endAttack(room);
  const rows = await inHostilePage(
    present(room.honest[0]),
    ({ hostile: { monitor } }, name) => monitor?.rows(name) ?? [],
    protocol,
  );
  const missed = [...mutedEarly].map((role) => `the ${role} was muted before it flooded`);
  const forbidden: string[] = [];
  for (const role of attackerRoles) {
    const own = attackers.filter((one) => one.role === role);
    const drawn = new Set(own.flatMap(({ fingerprints }) => fingerprints));
    const received = await Promise.all(
      room.honest.map((member) =>
        inHostilePage(
          member,
          ({ hostile: { monitor } }, id) => ({
            taken: monitor?.acceptedFrom(id) ?? [],
            refused: monitor?.refusedOf(id) ?? 0,
          }),
          room.hostile[role].id,
        ),
      ),
    );
    const taken = received.flatMap((one) => one.taken).filter(([print]) => drawn.has(print));
    const takenTypes = new Set(taken.map(([print]) => print.split(' ')[0]));
    const sentTypes = new Set(own.flatMap(({ sent }) => Object.keys(sent)));
    report.figure(
      `${protocol}, ${role}`,
      `${sum(own.flatMap(({ sent }) => Object.values(sent)))} sent of ${sentTypes.size} rows; ` +
        `${sum(taken.map(([, count]) => count))} taken of ${takenTypes.size} rows; ` +
        `${sum(received.map(({ refused }) => refused))} refused by the table or a handler`,
    );
    for (const [type, { from, answers }] of rows) {
      const isAllowed = role !== 'removed' && from.includes(role);
      if (!isAllowed && takenTypes.has(type)) forbidden.push(`${type} of the ${role}`);
      if (isAllowed && !answers && sentTypes.has(type) && !takenTypes.has(type))
        missed.push(`no ${type} of the ${role} was taken`);
    }
  }
  const checked = rows.length * attackerRoles.length;
  report.verdict({
    title: `${protocol}: inside its budget, each allowed row reaches its handler`,
    checked,
    problems: missed,
  });
  report.verdict({
    title: `${protocol}: no message without its role reaches a handler`,
    checked,
    problems: forbidden,
  });
}

function judgeMemory(
  protocol: ProtocolName,
  [before, after]: readonly [ReadonlyMap<number, number>, ReadonlyMap<number, number>],
  report: StressReport,
): void {
  const growths = [...after].flatMap(([pid, mb]) =>
    before.has(pid) ? mb - (before.get(pid) ?? 0) : [],
  );
  const formatted = growths.sort((a, b) => b - a).map((mb) => mb.toFixed(0));
  report.figure(`${protocol}, growth of each tab's process`, `${formatted.join(', ')} MB`);
  report.verdict({
    title: `${protocol}: each honest tab grows by less than ${growthMBMax} MB, with its workers`,
    checked: growths.length,
    problems: growths
      .filter((mb) => mb >= growthMBMax)
      .map((mb) => `one grew by ${mb.toFixed(0)} MB`),
  });
}
