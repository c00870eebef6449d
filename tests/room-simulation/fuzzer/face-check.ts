/** Compares the faces on each screen with the cores in their workers. */
import { facesOf, describeFace, type Face } from '#ui/cluster/model/faces.ts';
import { hasNoNews, isSeatAlive } from '#runtime/cluster/seat-view.ts';
import { hiddenTextPlaceholder } from '#runtime/room/moderation/text-tags.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import type { InspectedReplica } from '#runtime/tab/replica/replica-process.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { expectSoon, readingsIn, replicasOf } from './headline-check.ts';

/** Whether `shown` is `text`, or has a part that the facilitator has hidden. */
const stands = (shown: string | null, text: string | null): boolean =>
  shown === text || (shown?.includes(hiddenTextPlaceholder) ?? false);

function isFaceOf({ key, word }: Face, { summary: { lastWrite } }: InspectedReplica): boolean {
  return !!lastWrite && stands(key ?? lunchKey, lastWrite.key) && stands(word, lastWrite.value);
}

/** For each screen and each replica that it hears: what is wrong with the face, or `null`. */
function faceProblemsIn(room: SimulatedRoom): ReadonlyMap<string, string | null> {
  const problems = new Map<string, string | null>();
  for (const { viewer, session, cluster } of readingsIn(room)) {
    if (!session.run || protocolNamed(session.run.genesis.protocol).instances) continue;
    const seats = viewer.view?.seats ?? [];
    const faces = facesOf(seats).bySeat;
    for (const core of replicasOf(room, cluster)) {
      const seat = seats.find(({ id }) => id === core.id);
      if (!seat || !isSeatAlive(seat) || hasNoNews(seat)) continue;
      const face = faces.get(core.id);
      const seen = `${viewer.name} sees ${face ? describeFace(face) : 'no face'} on ${seat.name}`;
      const problem = `${seen}, whose core has ${JSON.stringify(core.summary.lastWrite)}`;
      problems.set(`${viewer.name} ${core.id}`, face && isFaceOf(face, core) ? null : problem);
    }
  }
  return problems;
}

/**
 * A screen is always a little behind a room that writes. So each face must be right once, not all at the same moment.
 *
 * @throws RoomFailure if a screen hears a replica, and never shows the last write of its core
 */
export function checkFaces(room: SimulatedRoom): Promise<void> {
  const right = new Set<string>();
  return expectSoon(room, 'face', () => {
    const problems = [...faceProblemsIn(room)];
    for (const [pair, problem] of problems) if (problem === null) right.add(pair);
    return problems.find(([pair]) => !right.has(pair))?.[1] ?? null;
  });
}
