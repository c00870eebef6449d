/**
 * Compares the claims of each screen's headline with the truth: with the cores in their workers, and with what really
 * happens to a write. It never compares one screen with another.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { InspectedReplica } from '#runtime/tab/replica/replica-process.ts';
import type { ClusterClaims } from '#ui/cluster/headline/claims.ts';
import { type Headline, headlineOf } from '#ui/cluster/headline/headline.ts';
import { titleText } from '#ui/cluster/headline/line.ts';
import type { Person } from '../person.ts';
import { RoomFailure, type SimulatedRoom } from '../simulated-room.ts';
import type { FuzzOracle } from './oracle.ts';

/** In ms. */
export const deadlines = {
  /** Screens have noticed who is silent, and messages from before the faults have arrived. */
  settleMs: 6_000,
  /** Elections have ended, and screens show that. */
  leaderMs: 30_000,
  /** A write that can commit is acknowledged, also after an election. */
  answerMs: 60_000,
  /** A write that cannot commit is watched for this long: more than a timeout and a client's retry. */
  silenceMs: 8_000,
} as const;

/** What `Headline.svelte` computes for the present; `null` outside a running room. */
export function headlineOn({ view, screen }: Person): Headline | null {
  if (!screen || view?.header.phase !== 'running') return null;
  const { run } = screen.timeTravel;
  const history = { run, now: run.moments.at(-1)?.at ?? 0 };
  return headlineOf(view, { history, room: view.header, liar: view.forensics?.liar ?? null });
}

/** The headline's title and reason, without the marks that isolate names. */
export function headlineTextOn(viewer: Person): string {
  const headline = headlineOn(viewer);
  return headline ? withoutIsolates(`${titleText(headline)} ${headline.reason}`) : '';
}

export const withoutIsolates = (text: string): string => text.replaceAll(/[\u2068\u2069]/g, '');

/** @throws RoomFailure of this `kind` if `problemOf` still finds something when elections have had their time */
export async function expectSoon(
  room: SimulatedRoom,
  kind: string,
  problemOf: () => string | null,
): Promise<void> {
  await room.until(deadlines.leaderMs, () => problemOf() === null);
  const problem = problemOf();
  if (problem) throw new RoomFailure(kind, problem);
}

interface Reading {
  readonly viewer: Person;
  readonly session: RoomSession;
  readonly cluster: string;
  readonly claims: ClusterClaims;
}

export function readingsIn({ people }: SimulatedRoom): readonly Reading[] {
  return people.flatMap((viewer) => {
    const session = viewer.screen?.session;
    const isShown = viewer.isLooking && viewer.tab.app?.screen === viewer.screen;
    // The board covers the cluster of a room that is split.
    const claims = isShown && !session?.roomConfig?.split ? headlineOn(viewer)?.claims : null;
    if (!claims || !session?.run || session.run.genesis.epoch !== viewer.view?.header.epoch)
      return [];
    return { viewer, session, cluster: session.run.setting.cluster, claims };
  });
}

export const replicasOf = (
  { world }: SimulatedRoom,
  cluster: string,
): readonly InspectedReplica[] =>
  world.inspectReplicas().filter((replica) => replica.cluster === cluster);

/** Whether the core of `id` leads, and the cores of a quorum of its voters follow it in its term. */
function reallyLeads(room: SimulatedRoom, id: MemberId, { cluster, session }: Reading): boolean {
  const replicas = replicasOf(room, cluster);
  const own = replicas.find((one) => one.id === id && one.summary.role === 'leader')?.summary;
  if (!own || !session.run) return false;
  const { protocol, switches } = session.run.genesis;
  const { voters } = own.configuration;
  const followers = replicas.filter(
    (one) => voters.includes(one.id) && one.summary.term === own.term && one.summary.leader === id,
  );
  return followers.length >= protocolNamed(protocol).quorum(voters.length, switches);
}

/** The first false claim about a leader or a conviction, in words; `null` if there is none. */
export function falseClaimIn(room: SimulatedRoom, oracle: FuzzOracle): string | null {
  for (const reading of readingsIn(room)) {
    const { viewer, session, claims } = reading;
    const says = (id: MemberId, what: string) =>
      `${viewer.name}’s headline says that ${session.nameOf(id)} ${what}`;
    if (claims.leader && !reallyLeads(room, claims.leader, reading)) {
      return says(claims.leader, 'leads');
    }
    const honest = claims.convicted.find((id) => !oracle.hasLied({ id }) && !oracle.hadLesson);
    if (honest) return says(honest, 'is convicted');
    const proven = session.forensics.archive?.convictions.map(({ accused }) => accused) ?? [];
    const missed = proven.find((id) => !claims.convicted.includes(id));
    if (missed) return says(missed, 'is not convicted');
  }
  return null;
}

/** For a room in which everybody's write was just acknowledged: a screen that says otherwise; `null` if none does. */
export function falseStallIn(room: SimulatedRoom): string | null {
  const blind = readingsIn(room).find(({ claims }) => claims.cannotCommit.length > 0);
  return blind ? `${blind.viewer.name}’s headline says that some replicas cannot commit` : null;
}

/** A write from the client of one replica; without a log, its input for the next instance. */
interface Probe {
  readonly session: RoomSession;
  readonly cluster: string;
  /** Call it often: without a log, it also gives the inputs that the replica asks for. */
  readonly isCommitted: () => boolean;
}

/**
 * @param skipsBegun without a log, an instance that has begun does not count. It may end with the votes of a replica
 * that has gone since
 */
export function startProbe(
  room: SimulatedRoom,
  session: RoomSession,
  oracle: FuzzOracle,
  { skipsBegun = false } = {},
): Probe | null {
  const { run } = session;
  if (!run?.seated) return null;
  const { cluster } = run.setting;
  if (!protocolNamed(run.genesis.protocol).instances) {
    let isAnswered = false;
    const id = run.submit({ op: 'put', ...oracle.writes.newPut() });
    session.listen((event) => {
      if (event.type === 'settled' && event.id === id && session.run === run) isAnswered = true;
    });
    return { session, cluster, isCommitted: () => isAnswered };
  }
  const reached = replicasOf(room, cluster).map(({ summary: { commitIndex, instances } }) =>
    skipsBegun && instances && instances.open.phase > 0 ? instances.open.instance : commitIndex,
  );
  const lastOld = Math.max(0, ...reached);
  const summaryOf = (one: RoomSession) =>
    replicasOf(room, cluster).find(({ id }) => id === one.id)?.summary;
  const giveInput = (one: RoomSession): void => {
    const { controls } = one;
    const { wantsToss, wantsInput, instance = 0 } = summaryOf(one)?.instances?.open ?? {};
    if (wantsToss) controls.perform({ type: 'operate', operation: { type: 'toss' } });
    if (wantsInput) {
      controls.perform({ type: 'operate', operation: { type: 'propose', instance, value: 1 } });
    }
  };
  const isCommitted = (): boolean => {
    if ((summaryOf(session)?.commitIndex ?? 0) > lastOld) return true;
    giveInput(session);
    // A script's seat counts towards the quorum, and no person gives its input.
    for (const { screen } of oracle.script?.tabs ?? []) if (screen) giveInput(screen.session);
    return false;
  };
  return { session, cluster, isCommitted };
}

/** The names of the replicas whose writes have borne out a claim. */
export interface CheckedWrites {
  readonly committed: readonly string[];
  readonly waiting: readonly string[];
}

/**
 * Lets the room settle with the faults that it has, and checks all claims.
 *
 * @throws RoomFailure if a headline keeps a false claim
 */
export async function checkHeadlines(
  room: SimulatedRoom,
  oracle: FuzzOracle,
  { settleMs }: { readonly settleMs: number } = deadlines,
): Promise<CheckedWrites> {
  await room.pass(settleMs);
  await expectSoon(room, 'headline', () => falseClaimIn(room, oracle));
  // The claims hold while time runs. A lesson's faults may be secret.
  const isFrozen = room.people.some(({ view }) => view?.header.frozen);
  return isFrozen || hasUsedDesk(room) || oracle.hadLesson
    ? { committed: [], waiting: [] }
    : checkWrites(room, oracle);
}

async function checkWrites(room: SimulatedRoom, oracle: FuzzOracle): Promise<CheckedWrites> {
  const before = readingsIn(room);
  const probes = room.people
    .flatMap((person) => (person.isLooking ? person.sessions : []))
    .flatMap((session) => startProbe(room, session, oracle) ?? []);
  /** The screens that have made this claim about the probe's replica all the time. */
  const claimants = (list: 'canCommit' | 'cannotCommit', { session, cluster }: Probe) =>
    before.filter((one) => one.cluster === cluster && one.claims[list].includes(session.id));
  const can = new Map(probes.map((probe) => [probe, claimants('canCommit', probe)]));
  const cannot = new Map(probes.map((probe) => [probe, claimants('cannotCommit', probe)]));
  const dropWithdrawn = (claimed: typeof can, list: 'canCommit' | 'cannotCommit'): void => {
    const now = readingsIn(room);
    for (const [probe, readings] of claimed) {
      const stands = ({ viewer, cluster }: Reading) =>
        now.some(
          (one) =>
            one.viewer === viewer &&
            one.cluster === cluster &&
            one.claims[list].includes(probe.session.id),
        );
      if (readings.some(stands)) claimed.set(probe, readings.filter(stands));
      else claimed.delete(probe);
    }
  };
  const silenceEnd = room.now + deadlines.silenceMs;
  await room.until(deadlines.answerMs, () => {
    dropWithdrawn(can, 'canCommit');
    dropWithdrawn(cannot, 'cannotCommit');
    const open = probes.filter((probe) => !probe.isCommitted());
    return !open.some((probe) => can.has(probe)) && (cannot.size === 0 || room.now >= silenceEnd);
  });
  const nameOf = ({ session }: Probe): string => session.seat.name;
  for (const [claimed, isExpected] of [
    [can, true],
    [cannot, false],
  ] as const) {
    for (const [probe, [reading]] of claimed) {
      if (probe.isCommitted() === isExpected) continue;
      const claim = `${nameOf(probe)} ${isExpected ? 'can' : 'cannot'} commit`;
      throw new RoomFailure('headline', `${reading?.viewer.name}’s headline says that ${claim}`);
    }
  }
  return {
    committed: [...can.keys()].map(nameOf).sort(),
    waiting: [...cannot.keys()].map(nameOf).sort(),
  };
}

/** Whether a desk holds messages, or will hold the next ones. No screen can foresee what its person does with them. */
export const hasUsedDesk = ({ people }: SimulatedRoom): boolean =>
  people
    .flatMap(({ sessions }) => sessions)
    .some(({ desk, run }) => Boolean(run?.counts.held || desk.view?.stopAt.length));
