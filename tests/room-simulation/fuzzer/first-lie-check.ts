/**
 * Somebody presses *Lie…* and *Start lying* in a room without faults, while people write. The lie must happen, or its
 * sentence must name what it really waits for. That is judged by the cores in their workers, and not by a screen.
 */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { redrawDelayMsMax } from '#ui/base/kit/redraw-scheduler.ts';
import { type LieMenu, loadLieMenu, lyingWith } from '#ui/cluster/lies/lie-and-bug-menus.ts';
import { isLeading } from '#ui/cluster/model/seat-view.ts';
import type { Person } from '../person.ts';
import { RoomFailure, sendPut, type SimulatedRoom } from '../simulated-room.ts';

/** A lie that waits for a command gets so many, each after this pause in ms. */
const rounds = { count: 12, pauseMs: 2_500 } as const;

const menus = new Map<string, LieMenu>(
  await Promise.all(protocolNames.map(async (name) => [name, await loadLieMenu(name)] as const)),
);

interface Cores {
  readonly own: ReplicaSummary;
  readonly all: readonly ReplicaSummary[];
  readonly isVoter: boolean;
  /** The other voters that a lie can name: those of the epoch's first roster. */
  readonly victims: readonly string[];
}

function coresOf({ world }: SimulatedRoom, { id, run }: RoomSession): Cores | null {
  const replicas = world
    .inspectReplicas()
    .filter(({ cluster }) => cluster === run?.setting.cluster);
  const own = replicas.find((replica) => replica.id === id)?.summary;
  if (!own) return null;
  const all = replicas.map(({ summary }) => summary);
  const { voters } = own.configuration;
  const roster = run?.genesis.roster.map((seat) => seat.id) ?? [];
  const victims = voters.filter((voter) => voter !== id && roster.includes(voter));
  return { own, all, isVoter: voters.includes(id), victims };
}

const hasLeftAlone = ({ own, all }: Cores): boolean =>
  own.role === 'candidate' && all.some(({ role, term }) => role === 'leader' && term < own.term);

/** What a first lie may wait for although people write, and whether that is really missing. */
const excuses: Readonly<Record<string, (cores: Cores) => boolean>> = {
  'the next view': hasLeftAlone,
  'a replica to lie to': ({ victims }) => victims.length === 0,
  'a follower to lie to': ({ own, victims }) => victims.every((id) => id === own.leader),
  'your turn to lead': ({ own }) => own.role !== 'leader',
  'another replica to lead': ({ own }) => own.role === 'leader',
};

/** Returns the lie; `null` if the screen of `liar` offers none. */
export function startFirstLie({ view, screen }: Person) {
  const own = view?.forensics?.liar;
  if (!view || !screen || !own || own.refusedBecause !== null) return null;
  const isLeader = view.seats.some((seat) => seat.mine && isLeading(seat));
  const [lie] =
    menus.get(view.header.protocol)?.({ n: own.n, f: own.f, liarCount: 1, isLeader }) ?? [];
  if (!lie) return null;
  screen.session.controls.perform({ type: 'behave', behaviours: lyingWith(own, lie) });
  return lie;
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
  const isTold = () => session.forensics.firstLies.some(({ what }) => what === lie.id);
  const waitsFor = () => liar.view?.forensics?.liar?.waitsFor ?? null;
  for (let round = 0; round < rounds.count; round++) {
    giveWork(room, round);
    if (await room.until(rounds.pauseMs, () => isTold() && waitsFor() === null)) return 'told';
  }
  const awaited = waitsFor() ?? 'nothing';
  const cores = coresOf(room, session);
  if (!isTold() && cores && excuses[awaited]?.(cores)) return awaited;
  const truth = `${isTold() ? 'told' : 'not told'} after ${rounds.count} rounds of commands`;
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
