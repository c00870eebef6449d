/** Runs the hall (lib/runtime/hall) in a member's tab: who hosts it, its names, and its writes to the cluster. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { lowerStoredHand } from '#runtime/hall/guest.ts';
import { HallHost, type HostedRoom } from '#runtime/hall/host.ts';
import type { HallConnection } from '#runtime/hall/connection.ts';
import type { HallPut } from '#runtime/hall/messages.ts';
import type { ProxyLog } from '../moderation/proxy-log.ts';
import type { ListedGuest } from './guest-list.ts';
import type { RoomSession } from '../session.ts';
import type { ScreenSession } from '../joined-room.ts';
import { codeToPrefetchOf, groupOrderOf } from '../config/room-config.ts';

/** The hall of this session. It runs until the session's clock is closed. */
export function createHallHost(
  session: RoomSession,
  proxyLog: ProxyLog,
  connection: HallConnection,
  members: () => readonly ListedGuest[],
): HallHost {
  const { platform, seat, clock, code } = session;
  const { moderation } = session;
  const hall = new HallHost({
    connection,
    clock,
    identity: seat.identity,
    crypto: platform.crypto,
    sign: (message) => seat.signer.sign(message),
    store: seat,
    room: {
      code,
      policy: () => session.policy,
      rank: () => rankOf(session),
      nameOf: (id) => moderation.nameOf(id),
      memberSince: (id) => members().find((one) => one.id === id && one.hasLinked)?.since ?? null,
      isBlank: () => moderation.rules.blank,
      groupOrder: () => session.roomConfig && groupOrderOf(session.roomConfig),
      upcomingCode: () => codeToPrefetchOf(session.roomConfig),
      hasLessons: () => session.presenter !== null,
      writing: () => writingIn(session),
      emptyEpoch: () => (session.run?.genesis.carried === null ? session.run.genesis.epoch : null),
      submit: (put, writer) => {
        proxyLog.note({ op: 'put', ...put }, writer);
        return submit(session, put, writer);
      },
    },
  });
  moderation.hall = hall;
  let guests = 0;
  hall.listen((event) => {
    if (event.type !== 'pair') return;
    const answer = session.config.pairing.answer(event.from, event.code);
    if (answer) hall.answerPairing(event.from, answer);
  });
  hall.listen(({ type }) => {
    if (type !== 'changed') return;
    if (hall.listed.length > guests) session.writer.idle.note();
    guests = hall.listed.length;
  });
  session.listen((event) => {
    if (event.type === 'settled') hall.settle(event.id, event);
    if (event.type === 'epoch') hall.endEpoch();
    if (event.type === 'epoch' && event.run.genesis.roster.some(({ id }) => id === session.id))
      void lowerStoredHand(seat, code);
  });
  return hall;
}

/**
 * The candidates for hosting the hall, by priority: the facilitator who runs a roll call, the presenter, the founder,
 * the deputies. The first one who is present is the host.
 */
const ranksOf = ({ roomConfig, presenter, facilitators }: ScreenSession) => [
  roomConfig?.rollCall?.counter ?? null,
  presenter,
  ...facilitators,
];

/** The present facilitator with the highest priority, who hosts the hall if there is one; `null` if none is present. */
export const firstFacilitatorOf = (session: ScreenSession): MemberId | null =>
  ranksOf(session).find((one) => one !== null && session.presence.facilitators.isHere(one)) ?? null;

/** This tab's position in `ranksOf` if it hosts the hall; `null` if another tab does. */
const rankOf = (session: RoomSession): number | null =>
  firstFacilitatorOf(session) === session.id ? ranksOf(session).indexOf(session.id) : null;

function writingIn({ roomConfig, run, freeze }: RoomSession): ReturnType<HostedRoom['writing']> {
  if (roomConfig?.hallWrites === false) return 'off';
  if (!run) return 'no cluster';
  return freeze.frozen ? 'frozen' : 'open';
}

function submit(session: RoomSession, put: HallPut, writer: MemberId): number {
  const { id, run, moderation } = session;
  if (!run) throw new Error('The hall writes only while an epoch runs.');
  session.writer.idle.note('write');
  moderation.writers.recordProxied(put.key, 'key', { writer, reporter: id });
  moderation.writers.recordProxied(put.value, 'value', { writer, reporter: id });
  return run.submit({ op: 'put', ...put });
}
