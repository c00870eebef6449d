/**
 * Somebody presses *Lie…* and *Start lying*, with or without other faults in the room. The lie must happen, or its
 * sentence must name what it really waits for. That is judged by the cores in their workers, and not by a screen.
 */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { redrawDelayMsMax } from '#ui/base/kit/redraw-scheduler.ts';
import {
  type LieMenu,
  type LieParties,
  loadLieMenu,
  lyingWith,
} from '#ui/cluster/lies/menu/lie-and-bug-menus.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import type { ControlsView } from '#ui/panels/controls/controls-view.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Person } from '../person.ts';
import { RoomFailure, sendPut, type SimulatedRoom } from '../simulated-room.ts';
import { forecastOn } from './forecast-check.ts';
import {
  expectSoon,
  headlineOn,
  headlineTextOn,
  readingsIn,
  withoutIsolates,
} from './headline-check.ts';
import { type Core, hasStoppedVoting, quorumOf, reaches, runningCoresOf } from './true-cluster.ts';

/** A lie that waits for a command gets so many, each after this pause in ms. */
const rounds = { count: 12, pauseMs: 2_500 } as const;

/** A headline has these words after a lie has broken the cluster. */
const harmWords = /Only a new cluster repairs this|(logs|copies) differ|stopped voting/;

const menus = new Map<string, LieMenu>(
  await Promise.all(protocolNames.map(async (name) => [name, await loadLieMenu(name)] as const)),
);

interface Cores {
  readonly own: ReplicaSummary;
  readonly all: readonly ReplicaSummary[];
  readonly isVoter: boolean;
  /** The other voters that the lie is aimed at, unless wiped. It can name only those of the epoch's first roster. */
  readonly victims: readonly MemberId[];
  /** For a lie with words: the other voters, which are told the first word, unless wiped. */
  readonly rest: readonly MemberId[] | null;
  /** The other replicas that run, and get the liar's messages. */
  readonly reached: readonly Core[];
  readonly quorum: number;
  /** Whether the lie has words, and leaders take turns. Then a liar that gets no turn proposes out of turn. */
  readonly needsNoTurn: boolean;
}

/** `null` unless the replica of this session runs. */
function coresOf(room: SimulatedRoom, { id, run, forensics }: RoomSession): Cores | null {
  const cores = run ? runningCoresOf(room, run) : [];
  const liar = cores.find((core) => core.id === id);
  if (!run || !liar) return null;
  const { voters } = liar.summary.configuration;
  const places = forensics.lying.at(-1)?.to;
  const aimedAt = run.genesis.roster.filter(
    (seat, place) =>
      (places?.includes(place) ?? true) && !forensics.declarationOf(seat.id).lostDisk,
  );
  const rest = voters.filter((voter) => voter !== id && !aimedAt.some((seat) => seat.id === voter));
  return {
    own: liar.summary,
    all: cores.map(({ summary }) => summary),
    isVoter: voters.includes(id),
    victims: voters.filter((voter) => voter !== id && aimedAt.some((seat) => seat.id === voter)),
    rest: forensics.lying.at(-1)?.words
      ? rest.filter((voter) => !forensics.declarationOf(voter).lostDisk)
      : null,
    reached: cores.filter((core) => core !== liar && reaches(liar, core)),
    quorum: quorumOf(run),
    needsNoTurn:
      forensics.lying.at(-1)?.words !== undefined &&
      !protocolNamed(run.genesis.protocol).terms.staleLeaderText,
  };
}

const hasLeftAlone = ({ own, all }: Cores): boolean =>
  own.role === 'candidate' && all.some(({ role, term }) => role === 'leader' && term < own.term);

const lacksQuorum = ({ reached, quorum }: Cores): boolean =>
  1 + reached.filter((core) => !hasStoppedVoting(core)).length < quorum;

const lacksLeader = ({ own, reached }: Cores): boolean =>
  [own, ...reached.map(({ summary }) => summary)].every(({ role }) => role !== 'leader');

/** Whether all victims are away, or all receivers of the first word. */
function lacksVictim({ victims, rest, reached }: Cores): boolean {
  const isAway = (side: readonly MemberId[]) =>
    side.length > 0 && !reached.some(({ id }) => side.includes(id));
  return isAway(victims) || isAway(rest ?? []);
}

/** What a first lie may wait for although people write, and whether that is really missing. */
const obstacles: readonly (readonly [RegExp, (cores: Cores) => boolean])[] = [
  [/^the next view$/, (cores) => hasLeftAlone(cores) || lacksQuorum(cores)],
  [/^a replica to lie to$/, ({ victims, rest }) => victims.length === 0 || rest?.length === 0],
  [/^your turn to lead$/, ({ own, needsNoTurn }) => !needsNoTurn && own.role !== 'leader'],
  [/^another replica to lead$/, ({ own }) => own.role === 'leader'],
  [/^your replica to vote again$/, ({ own }) => own.assumptionBroken !== null],
  [/^a link to the others$/, ({ reached }) => reached.length === 0],
  [/ to come back$/, lacksVictim],
  [/may need a quorum$/, lacksQuorum],
  [/may need a leader$/, lacksLeader],
];

function isReallyMissing(awaited: string, cores: Cores | null): boolean {
  if (!cores) return awaited === 'your replica to run';
  if (cores.reached.some(({ session }) => awaited.startsWith(`${session.seat.name} `)))
    return false;
  return obstacles.some(([words, isMissing]) => words.test(awaited) && isMissing(cores));
}

/** A round of steady leaders at the slowest pace, and the timeouts after which a liar gives up on its turn. */
const turnMsMax = 150_000;

/** Gives a lie that waits only for its turn the time to get one, or to do without. */
async function awaitTurn(room: SimulatedRoom, liar: Person, session: RoomSession): Promise<void> {
  if (!coresOf(room, session)?.needsNoTurn) return;
  const waitsFor = () => liar.view?.forensics?.liar?.waitsFor ?? '';
  await room.until(turnMsMax, () => !/^your turn to lead(, which[^,]*)?$/.test(waitsFor()));
}

export type ShownScreen = Pick<Person['tab'], 'view' | 'screen'>;

/** The lie at this `place` of the menu, from 0, and the action that starts it; `null` if `view` does not offer it. */
export function menuLieOn(view: ControlsView, place: number, parties?: LieParties) {
  const own = view.forensics?.liar;
  if (!own || own.refusedBecause !== null) return null;
  const isLeader = view.seats.some((seat) => seat.mine && isLeading(seat));
  const lie = menus.get(view.header.protocol)?.({ n: own.n, f: own.f, liarCount: 1, isLeader })[
    place
  ];
  if (!lie) return null;
  return { lie, action: { type: 'behave', behaviours: lyingWith(own, lie, parties) } as const };
}

/** Starts the lie at this `place` of the menu. Returns it; `null` if the screen does not offer it. */
export function startMenuLie({ view, screen }: ShownScreen, place: number, parties?: LieParties) {
  const offered = view && menuLieOn(view, place, parties);
  if (!offered || !screen) return null;
  screen.session.controls.perform(offered.action);
  return offered.lie;
}

export const startFirstLie = (liar: ShownScreen, parties?: LieParties) =>
  startMenuLie(liar, 0, parties);

/** The number of lies on a protocol's menu. */
export const menuLengthOf = (protocol: string): number =>
  menus.get(protocol)?.({ n: 4, f: 1, liarCount: 1, isLeader: false }).length ?? 0;

/** @throws RoomFailure if a screen draws a private lie to a replica that cannot get it */
export function checkDrawnLies(room: SimulatedRoom): void {
  for (const { viewer, session } of readingsIn(room)) {
    const lie = viewer.view?.lie;
    // The liar may be another replica, which has the viewer's dock.
    const liar = room.people.flatMap(({ sessions }) => sessions).find(({ id }) => id === lie?.liar);
    const cores = lie?.isPrivate && liar && coresOf(room, liar);
    if (!lie || !cores) continue;
    const receivers = lie.versions.flatMap(({ to }) => to);
    const absent = receivers.find((id) => !cores.reached.some((core) => core.id === id));
    if (absent)
      throw new RoomFailure(
        'drawn lie',
        `${viewer.name} sees that ${session.nameOf(absent)} gets a lie`,
      );
  }
}

/** What is untrue about the first lie of `liar` on its screen; `null` if it has had its effect, or rightly waits. */
function standingLieProblem(
  room: SimulatedRoom,
  liar: Person,
  session: RoomSession,
): string | null {
  const cores = coresOf(room, session);
  const headline = headlineTextOn(liar);
  const dock = withoutIsolates(forecastOn(liar));
  const awaitedIn = (text: string) => /Your lie waits for ([^.]*)\./.exec(text)?.[1];
  const isTrue = [headline, dock]
    .flatMap((text) => awaitedIn(text) ?? [])
    .every((awaited) => isReallyMissing(awaited, cores));
  // Two words are told only once, so a later cut leaves them nothing to wait for.
  const isOver = cores?.rest && liar.view?.forensics?.liar?.isTold;
  const isActiveAlone = dock.startsWith('You ') && !cores?.reached.length && !isOver;
  const hasEffect =
    headlineOn(liar)?.claims.convicted.includes(session.id) || harmWords.test(headline);
  if (isTrue && !isActiveAlone && (hasEffect || awaitedIn(headline))) return null;
  return `${liar.name} reads “${headline}” and “${dock}”`;
}

/**
 * For a room that writes by itself, and whose lies are the first on offer.
 *
 * @throws RoomFailure unless each lie convicts or does harm, or its headline names what it really waits for
 */
export async function checkStandingLies(room: SimulatedRoom): Promise<void> {
  for (const { viewer, session } of readingsIn(room)) {
    if (!session.forensics.isLying) continue;
    await awaitTurn(room, viewer, session);
    await expectSoon(room, 'lie', () => standingLieProblem(room, viewer, session));
  }
}

/** Each person writes. Without a log, each replica gets an input, also that of a bot. */
function giveWork(room: SimulatedRoom, round: number): void {
  for (const [i, person] of room.people.entries()) {
    if (person.view && !protocolNamed(person.view.header.protocol).instances) {
      sendPut(person, { key: `lie${i}`, value: `${round}` });
    }
    for (const session of person.sessions) {
      const open = coresOf(room, session)?.own.instances?.open;
      if (!open?.wantsInput) continue;
      const operation = { type: 'propose', instance: open.instance, value: 1 } as const;
      session.controls.perform({ type: 'operate', operation });
    }
  }
}

/**
 * Resolves to `told`, to what the lie rightly waits for, or to `null` if no lie is on offer.
 *
 * @throws RoomFailure if the lie does not happen, and its sentence does not say why
 */
export async function expectFirstLie(room: SimulatedRoom, liar: Person): Promise<string | null> {
  const session = liar.screen?.session;
  const lie = startFirstLie(liar);
  if (!session || !lie) return null;
  const isTold = () => liar.view?.forensics?.liar?.isTold;
  const waitsFor = () => liar.view?.forensics?.liar?.waitsFor ?? null;
  for (let round = 0; round < rounds.count; round++) {
    giveWork(room, round);
    if (await room.until(rounds.pauseMs, isTold)) return 'told';
  }
  await awaitTurn(room, liar, session);
  if (isTold()) return 'told';
  const awaited = waitsFor() ?? 'nothing';
  if (isReallyMissing(awaited, coresOf(room, session))) return awaited;
  const truth = `not told after ${rounds.count} rounds of commands`;
  throw new RoomFailure(
    'first lie',
    `${liar.name}’s ${lie.id} is ${truth}, and waits for ${awaited}`,
  );
}

/** The first of `people` whose replica runs, but does not vote. */
export function findNonVoter(room: SimulatedRoom, people = room.people): Person | undefined {
  return people.find(({ screen }) => {
    const cores = screen && coresOf(room, screen.session);
    return cores && (!cores.isVoter || hasLeftAlone(cores));
  });
}

/** The last check of a run, because a lie may break the cluster. A replica that does not vote lies first. */
export async function checkFirstLie(room: SimulatedRoom, seed: number): Promise<void> {
  // The oracle would take the harm of this lie for a fault.
  room.onPoll = () => undefined;
  void room.facilitatorActions.allowLies(true);
  await room.pass(2 * redrawDelayMsMax);
  const able = room.people.filter(({ view }) => view?.forensics?.liar?.refusedBecause === null);
  const liar = findNonVoter(room, able) ?? able[seed % able.length];
  if (liar) await expectFirstLie(room, liar);
}
