/** One simulated lecture that splits into groups and returns. All times are ms of virtual time. */
import type { ProtocolName } from '#protocols/registry.ts';
import type { Person } from '../../room-simulation/person.ts';
import { RoomFailure, SimulatedRoom } from '../../room-simulation/simulated-room.ts';
import { allWrite } from '../../room-simulation/venue/situations.ts';
import type { CodeFiles } from '../../room-simulation/world/code-cache.ts';
import { venues } from '../../room-simulation/world/venue.ts';
import { WifiPipe } from '../../room-simulation/world/wifi.ts';

export const splitSituations = ['code', 'no-code', 'half-code', 'no-hall'] as const;

export interface SplitSetup {
  readonly situation: (typeof splitSituations)[number];
  readonly protocol: ProtocolName;
  readonly people: number;
  readonly seed: number;
  readonly code: CodeFiles;
  readonly progress: (step: string) => void;
}

const phonesPerAccessPoint = 50;
/** What has not happened by then takes `Infinity`. */
const giveUpMs = 120_000;
const prefetchMsMax = 900_000;
/** Bytes are counted for this long after the press. */
const countedMs = 15_000;

const phonesIn = (room: SimulatedRoom): Person[] => room.people.slice(1);
const isInHall = ({ place }: Person): boolean =>
  place?.at === 'hall' && place.handle.guest.state.isHostReachable;

async function timeUntil(
  room: SimulatedRoom,
  isDone: () => boolean,
  msMax = giveUpMs,
): Promise<number> {
  const began = room.now;
  return (await room.until(msMax, isDone)) ? room.now - began : Infinity;
}

/** The lecturer's laptop is the wall. Without a hall, the room runs Raft. */
async function gather(room: SimulatedRoom, { situation, people }: SplitSetup): Promise<void> {
  const hasHall = situation !== 'no-hall';
  await room.open({ people: [{}], bots: 0, keepWriting: true });
  room.founder.screen?.seatChoice.choose(false);
  if (hasHall) void room.facilitatorActions.setHall(true);
  await room.pass(1_000);
  const invitation = new URL(room.founder.view?.header.inviteUrl ?? '').hash;
  for (let i = 0; i < people; i++) {
    const { tab, browser } = room.invite({ accessPoint: Math.floor(i / phonesPerAccessPoint) });
    tab.address = invitation;
    browser.code.refusesPrefetch =
      situation === 'no-code' || (situation === 'half-code' && i % 2 === 0);
    await room.pass(hasHall ? 50 : 1_000);
  }
  const expectAll = async (isIn: (phone: Person) => unknown): Promise<void> => {
    if (!(await room.until(giveUpMs, () => phonesIn(room).every(isIn))))
      throw new RoomFailure('opening', 'not all phones have entered');
    await room.pass(5_000);
  };
  if (hasHall) return expectAll((phone) => isInHall(phone) && !phone.tab.app?.memberCode);
  await expectAll(({ screen }) => screen);
  room.chooseCluster({ protocol: 'raft', pace: 'wifi', switches: [] });
  void room.facilitatorActions.start();
  await expectAll(({ screen }) => screen?.session.run);
}

/** Reads the worker itself, and no report: this person's replica has executed a command in its present group. */
function hasCommitted(phone: Person): boolean {
  const session = phone.screen?.session;
  if (!session || session.code !== phone.groups?.place?.code) return false;
  return [...phone.device.replicas].some((replica) => {
    const { id, cluster, executedAt = 0 } = replica.inspect() ?? {};
    return id === session.id && cluster === session.run?.setting.cluster && executedAt > 0;
  });
}

const peopleCommittingOn = (wall: Person): number =>
  (wall.groups?.board?.groups ?? [])
    .flatMap(({ state, seats }) => (state === 'commits' ? seats : []))
    .filter(({ name, condition }) => name !== null && condition === 'running').length;

const pipesOf = ({ tab: { page } }: Person): WifiPipe[] =>
  [...(page?.sockets ?? []), ...(page?.channels ?? [])]
    .flatMap(({ connection }) => [connection?.out, connection?.back])
    .filter((pipe) => pipe instanceof WifiPipe);

/** Returns a function for the bytes since this call, in both directions. The connections of this moment are the big room's. */
function countBytes(phone: Person): () => { room: number; group: number } {
  const sum = (pipes: WifiPipe[]): number => pipes.reduce((all, { bytes }) => all + bytes, 0);
  const ofRoom = pipesOf(phone);
  const before = sum(ofRoom);
  return () => ({ room: sum(ofRoom) - before, group: sum(pipesOf(phone)) - sum(ofRoom) });
}

async function split(room: SimulatedRoom, { protocol, progress }: SplitSetup) {
  // The lecturer presses again at once, so everybody is drawn.
  void room.facilitatorActions.gather({ protocol, instruction: '' });
  await room.pass(1_000);
  const phones = phonesIn(room);
  const counters = phones.map(countBytes);
  const began = room.now;
  /** The number of the group, by the code of each room that it has had. */
  const rooms = new Map<string, number>();
  let bytes = counters.map((count) => count());
  let committedMs = Infinity;
  let wallMs = Infinity;
  void room.facilitatorActions.split({ protocol, instruction: '' });
  await room.until(giveUpMs, () => {
    const ms = room.now - began;
    const committed = phones.filter(hasCommitted).length;
    progress(`${Math.floor(ms / 1_000)} s after the press, ${committed} have committed`);
    for (const { code, number } of phones.flatMap((phone) => phone.groups?.place ?? []))
      rooms.set(code, number);
    if (committed === phones.length) committedMs = Math.min(committedMs, ms);
    if (peopleCommittingOn(room.founder) === phones.length) wallMs = Math.min(wallMs, ms);
    if (ms <= countedMs) bytes = counters.map((count) => count());
    return ms >= Math.max(countedMs, committedMs, wallMs);
  });
  return { committedMs, wallMs, bytes, formedAnew: rooms.size - new Set(rooms.values()).size };
}

/** Without a hall, a person is back when the big room's cluster has answered this person's write. */
async function callBack(room: SimulatedRoom, { situation }: SplitSetup): Promise<number> {
  const hasHall = situation !== 'no-hall';
  const isBack = (phone: Person): boolean =>
    !phone.groups && (!hasHall || (isInHall(phone) && phone.device.replicas.size === 0));
  void room.facilitatorActions.callBack();
  const ms = await timeUntil(room, () => phonesIn(room).every(isBack));
  return hasHall ? ms : ms + (await allWrite(room, 'raft')).ms;
}

/** How often the server has refused something, hung up, or slowed a socket, each with its reason. */
async function limitsHitIn({ world }: SimulatedRoom): Promise<string[]> {
  const metrics = await world.server.registry.metrics();
  const hits = metrics.matchAll(/^synod_(?:refusals|hang_ups|waits)_total.*"(.+)"} (\d+)/gm);
  return [...hits].map(([, reason, times]) => `${reason}: ${times}`);
}

export function splitAndReturn(setup: SplitSetup) {
  const { seed, code, progress } = setup;
  const story = async (room: SimulatedRoom) => {
    // Phones do not draw.
    room.onPoll = () => phonesIn(room).forEach(({ screen }) => screen?.show(false));
    progress('people enter');
    await gather(room, setup);
    progress('phones fetch the code');
    const isReady = ({ browser }: Person) =>
      browser.code.has('all') || browser.code.refusesPrefetch;
    const prefetchMs = await timeUntil(room, () => phonesIn(room).every(isReady), prefetchMsMax);
    const inGroups = await split(room, setup);
    progress('people return');
    const backMs = await callBack(room, setup);
    return { ...inGroups, prefetchMs, backMs, limitsHit: await limitsHitIn(room) };
  };
  return SimulatedRoom.play(seed, story, { ...venues.classroom, code });
}
