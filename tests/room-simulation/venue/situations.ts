/** What a class does to a room, and how long the room then takes. All times are ms of virtual time. */
import { createHash } from 'node:crypto';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { familyOf, type ProtocolName, type RoomProtocolName } from '#protocols/registry.ts';
import type { TreeSummary } from '#protocols/hotstuff/summary.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { median } from '../../bench/core/measure.ts';
import type { Person } from '../person.ts';
import { RoomFailure, SimulatedRoom } from '../simulated-room.ts';
import { countMessages, measureTraffic, type Traffic } from '../traffic.ts';
import { venues, type VenueName } from '../world/venue.ts';
import { WifiPipe } from '../world/wifi.ts';

/** A write that has no answer after this long counts as `Infinity`. */
export const patienceMs = 30_000;
/** Time for the messages and timers of one situation to end. */
const settleMs = 4_000;

export interface ClassSetup {
  readonly protocol: ProtocolName;
  readonly seats: number;
  readonly seed: number;
  /** By default, `classroom`. */
  readonly venue?: VenueName;
  /** Whether the Wi-Fi keeps all devices apart, so that every link goes through the server. */
  readonly isRelayed?: boolean;
  /** Replaces `limits.roomCommandBytesMax`. `Infinity` lifts it. */
  readonly commandBytesMax?: number;
}

/** Plays `story` in a running room with the default pace, in which nobody has written yet. */
export function inClass<T>(
  { protocol, seats, seed, venue = 'classroom', isRelayed = false, commandBytesMax }: ClassSetup,
  story: (room: SimulatedRoom) => Promise<T>,
): Promise<T> {
  const people = Array.from({ length: seats }, () => ({ isIsolated: isRelayed }));
  const start = async (room: SimulatedRoom): Promise<T> => {
    await room.start({ protocol, pace: 'wifi', switches: [], bots: 0, people, commandBytesMax });
    await room.pass(2 * settleMs);
    return story(room);
  };
  return SimulatedRoom.play(seed, start, venues[venue]);
}

function sessionOf({ screen, name }: Person) {
  if (!screen) throw new RoomFailure('outside', `${name} is not in the room`);
  return screen.session;
}

const summaryOf = ({ device }: Person): ReplicaSummary | undefined =>
  [...device.replicas].at(-1)?.inspect()?.summary;

const leaderIn = ({ people }: SimulatedRoom): Person | undefined =>
  people.find((person) => summaryOf(person)?.role === 'leader');

interface Write {
  readonly sentAt: number;
  /** `Infinity` until it has succeeded. */
  readonly answeredAt: number;
}

function submit(
  room: SimulatedRoom,
  person: Person,
  command: Command = { op: 'put', key: person.name, value: 'x' },
): Write {
  const session = sessionOf(person);
  const id = session.run?.submit(command);
  const write = { sentAt: room.now, answeredAt: Infinity };
  const stop = session.listen((event) => {
    if (event.type !== 'settled' || event.id !== id) return;
    if (event.result.ok) write.answeredAt = room.now;
    stop();
  });
  return write;
}

/** Resolves to the time of the last answer. */
async function lastAnswerTo(room: SimulatedRoom, writes: readonly Write[]): Promise<number> {
  const last = (): number => Math.max(...writes.map(({ answeredAt }) => answeredAt));
  await room.until(patienceMs, () => last() < Infinity);
  return last();
}

/** These also change their leader without a timeout. Each function recognises the note of a change by timeouts. */
const timeoutNotes: Readonly<Record<string, (note: Record<string, unknown>) => boolean>> = {
  HotStuff: ({ note, by }) => note === 'viewEntered' && by === 'timeouts',
  Tendermint: ({ note }) => note === 'roundBegan',
};

/** Returns a function that says whether timeouts have deposed a leader since this call. */
export function watchLeader(room: SimulatedRoom, protocol: RoomProtocolName): () => boolean {
  const isTimeout = timeoutNotes[familyOf(protocol).title];
  if (!isTimeout) {
    const leader = leaderIn(room);
    if (!leader) return () => false;
    // After collisions, this coordinator begins a classic ballot by itself.
    if (protocol === 'fastpaxos') return () => leaderIn(room) !== leader;
    const term = summaryOf(leader)?.term;
    return () => leaderIn(room) !== leader || summaryOf(leader)?.term !== term;
  }
  let isDeposed = false;
  for (const person of room.people) {
    sessionOf(person).listen((event) => {
      if (event.type !== 'noted') return;
      isDeposed ||= (event.notes as Record<string, unknown>[]).some(isTimeout);
    });
  }
  return () => isDeposed;
}

/** A text that hardly compresses. */
const randomText = (seed: number, characters: number): string =>
  createHash('shake256', { outputLength: characters })
    .update(`${seed}`)
    .digest('base64url')
    .slice(0, characters);

/** Everybody writes one value of `characters`, at the same moment. `ms` is the time to the last answer. */
export async function allWrite(room: SimulatedRoom, protocol: ProtocolName, characters = 1) {
  const isDeposed = watchLeader(room, protocol);
  const began = room.now;
  const writes = room.people.map((person, i) =>
    submit(room, person, { op: 'put', key: person.name, value: randomText(i, characters) }),
  );
  const ms = (await lastAnswerTo(room, writes)) - began;
  await room.pass(settleMs);
  return { ms, isDeposed: isDeposed() };
}

/** A resting HotStuff shows its last proposer as the leader. The next write needs the leader of the highest view. */
function nextProposerIn(room: SimulatedRoom): Person {
  const { run } = sessionOf(room.founder);
  if (!run || familyOf(run.setting.protocol).title !== 'HotStuff')
    return leaderIn(room) ?? room.founder;
  const trees = room.people.flatMap((person) => summaryOf(person)?.detail ?? []) as TreeSummary[];
  const { leaders } = trees.reduce((a, b) => (b.view > a.view ? b : a));
  const next = run.setting.voters[leaders[0] ?? 0];
  return room.people.find((person) => sessionOf(person).id === next) as Person;
}

/**
 * The leader crashes, and somebody else writes. Resolves to the time to the answer, after the leader has restarted.
 * `onMessages` gets all that the replicas have sent each other in that time, by type.
 */
export async function crashLeader(
  room: SimulatedRoom,
  onMessages?: (counts: ReadonlyMap<string, number>) => void,
): Promise<number> {
  const leader = nextProposerIn(room);
  const writer = room.people.findLast((person) => person !== leader) as Person;
  const began = room.now;
  sessionOf(leader).controls.perform({ type: 'crash' });
  const write = submit(room, writer);
  const counts = await countMessages(() => lastAnswerTo(room, [write]));
  onMessages?.(counts);
  sessionOf(leader).controls.perform({ type: 'restart' });
  await room.pass(settleMs);
  return write.answeredAt - began;
}

/** If the lecturer's laptop leads, it crashes and restarts: it has a cable, and would hide the cost of a phone's uplink. */
export async function letPhoneLead(room: SimulatedRoom): Promise<void> {
  if (nextProposerIn(room) === room.founder) await crashLeader(room);
}

/** A text of Chinese characters, which take three bytes each and hardly compress. */
function wideText(seed: number, characters: number): string {
  const bytes = Buffer.from(randomText(seed, 4 * characters), 'base64url');
  const characterAt = (i: number) =>
    String.fromCharCode(0x4e00 + (bytes.readUInt16LE(2 * i) % 20_000));
  return Array.from({ length: characters }, (_, i) => characterAt(i)).join('');
}

/** The median time of five short writes, one after the other. */
const usualWriteMs = async (room: SimulatedRoom, writer: Person): Promise<number> =>
  median(await writeTimes(room, writer, 5));

export interface Pastes {
  readonly commands: readonly Command[];
  readonly perSecond: number;
}

const essays = (count: number, valueOf: (i: number) => string): Command[] =>
  Array.from({ length: count }, (_, i) => ({ op: 'put', key: 'essay', value: valueOf(i) }));

/** The longest commands that a room allows, three a second for 30 s. */
export const longestPastes = (): Pastes => ({
  commands: essays(90, (i) => randomText(i, limits.roomCommandBytesMax - 'essay'.length)),
  perSecond: 3,
});

/** Five times 16,000 Chinese characters. The room's limit must be lifted. */
export const unlimitedPastes = (): Pastes => ({
  commands: essays(5, (i) => wideText(i, 16_000)),
  perSecond: 1,
});

/**
 * One guest sends `commands`. Another writes a short value every 2 s, until 10 s after the last of them. `slowestMs` is
 * the slowest of these writes, and `drainedMs` the time from the last command until all commands are answered.
 * `beforeMs` and `afterMs` are the usual times of a write, before the first command and 10 s after the last.
 */
export async function paste(room: SimulatedRoom, protocol: ProtocolName, pastes: Pastes) {
  const followers = room.people.filter((person) => person !== leaderIn(room));
  const [guest, other] = followers.slice(-2) as [Person, Person];
  const beforeMs = await usualWriteMs(room, other);
  const isDeposed = watchLeader(room, protocol);
  const { commands, perSecond } = pastes;
  const long: Write[] = [];
  const short: Write[] = [];
  for (let step = 0; step < commands.length + 10 * perSecond - 1; step++) {
    const command = commands[step];
    if (command) long.push(submit(room, guest, command));
    if (step % (2 * perSecond) === 0) short.push(submit(room, other));
    await room.pass(Math.round(1_000 / perSecond));
  }
  const afterMs = await usualWriteMs(room, other);
  await lastAnswerTo(room, short);
  const slowestMs = Math.max(...short.map(({ sentAt, answeredAt }) => answeredAt - sentAt));
  const drainedMs = (await lastAnswerTo(room, long)) - (long.at(-1) as Write).sentAt;
  return { isDeposed: isDeposed(), beforeMs, slowestMs, afterMs, drainedMs };
}

/** The traffic of `ms` in which the room writes by itself. */
export async function writeByItself(room: SimulatedRoom, ms: number): Promise<Traffic> {
  void room.facilitatorActions.keepWriting(true);
  await room.pass(2 * settleMs);
  const traffic = await measureTraffic(() => room.pass(ms));
  void room.facilitatorActions.keepWriting(false);
  await room.pass(settleMs);
  return traffic;
}

/**
 * The Wi-Fi drops all packets for `ms`, and somebody writes when that begins. Both results count from its end: until the
 * last channel sends again, and until the answer.
 */
export async function stall(room: SimulatedRoom, ms: number) {
  const connections = room.people
    .flatMap(({ tab: { page } }) => (page ? [...page.channels, ...page.sockets] : []))
    .flatMap(({ connection }) => (connection?.isPassable ? connection : []));
  for (const connection of connections) connection.stall(ms);
  const write = submit(room, room.people.at(-1) as Person);
  await room.pass(ms);
  const ended = room.now;
  const isBackingOff = (): boolean =>
    connections.some(
      ({ out, back, isDead }) =>
        !isDead && [out, back].some((pipe) => pipe instanceof WifiPipe && pipe.isBackingOff),
    );
  while (isBackingOff()) await room.pass(20);
  const channelsMs = room.now - ended;
  const answerMs = (await lastAnswerTo(room, [write])) - ended;
  await room.pass(settleMs);
  return { channelsMs, answerMs };
}

/** The times of `count` short writes, one after the other. */
export async function writeTimes(
  room: SimulatedRoom,
  writer: Person,
  count: number,
): Promise<number[]> {
  const times: number[] = [];
  while (times.length < count) {
    const began = room.now;
    times.push((await lastAnswerTo(room, [submit(room, writer)])) - began);
  }
  return times;
}

/** The phones in the order of the seats, from the one after the leader's. */
function phonesAfterLeader(room: SimulatedRoom): Person[] {
  const { people, founder } = room;
  const voters = sessionOf(founder).run?.setting.voters ?? [];
  const leaderSeat = voters.indexOf(sessionOf(nextProposerIn(room)).id);
  return [...voters.slice(leaderSeat + 1), ...voters.slice(0, leaderSeat)]
    .flatMap((id) => people.filter((person) => sessionOf(person).id === id))
    .filter((person) => person !== founder);
}

const aSixthOf = ({ people }: SimulatedRoom): number => Math.round(people.length / 6);

/**
 * A sixth of the replicas pause: the phones at every `step`-th seat after the leader's. Resolves to the times of writes:
 * `usual` ones before that, the `first` ones after it, and `later` ones, with which every seat's turn comes again.
 */
export async function writeWithAbsent(room: SimulatedRoom, step: number) {
  const { people } = room;
  const writer = people.findLast((person) => person !== leaderIn(room)) as Person;
  const usual = await writeTimes(room, writer, 8);
  const absent = phonesAfterLeader(room)
    .filter((person) => person !== writer)
    .filter((_, i) => i % step === 0)
    .slice(0, aSixthOf(room));
  for (const person of absent) sessionOf(person).controls.perform({ type: 'pause' });
  const first = await writeTimes(room, writer, absent.length);
  const later = await writeTimes(room, writer, people.length);
  return { usual, first, later };
}
