/** The founder saves the run at its end. Its pictures must have the faults and verdicts that the live screen has shown. */
import { readRunHeader } from '#runtime/replay/read-run.ts';
import { captionOf } from '#ui/cluster/headline/headline.ts';
import { momentIndexAt, type StagePicture } from '#ui/cluster/time/stage-history.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import type { RoomView } from '#ui/screens/room/room-view.ts';
import { RoomFailure, type SimulatedRoom } from '../simulated-room.ts';
import { saveRun } from '../stories/helpers/saved-run.ts';

/** The room and the player draw at different moments, so the same verdict may be this far apart in them, in ms. */
const apartMsMax = 1_500;
/** The room may draw between two events of one millisecond. Its next drawing, so much later, then replaces that verdict. */
const redrawMs = 300;

interface Sample {
  /** The room and the member whose screen it is. */
  readonly owner: string;
  readonly verdict: string;
  /** How many members were removed by then. The file drops their reports from its whole past. */
  readonly removed: number;
  /** The wall-clock time of its first drawing. */
  readonly at: number;
  /** How long a stalled page may have delayed that drawing, in ms. */
  readonly lateMs: number;
}

export function verdictOf({ header, seats, convictions, isForked }: StagePicture): string {
  const named = seats.map((seat) => ({ ...seat, name: seat.id.slice(0, 4), mine: false }));
  const faults = named.map((seat) => {
    const { name, condition, stale, liar, hasLied, hasLostWrites, clock, disk, fork } = seat;
    return [name, condition, stale, liar, hasLied, hasLostWrites, seat.faults, clock, disk, fork];
  });
  const { epoch, protocol, quorum, partition } = header;
  const proved = [convictions.map(({ id }) => id).sort(), isForked];
  const caption = captionOf({ header, seats: named });
  return JSON.stringify([caption, epoch, protocol, quorum, partition, proved, faults]);
}

export class SavedRunCheck {
  readonly #room: SimulatedRoom;
  readonly #samples: Sample[] = [];
  #view: RoomView | null = null;

  constructor(room: SimulatedRoom) {
    this.#room = room;
  }

  look(): void {
    const { view, screen } = this.#room.founder;
    if (!screen || !view?.seats.length || view === this.#view) return;
    this.#view = view;
    const { code, id, clock, moderation, lag } = screen.session;
    const seen = { owner: code + id, verdict: verdictOf(view) };
    const last = this.#samples.at(-1);
    if (last?.owner === seen.owner && last.verdict === seen.verdict) return;
    const lateMs = Math.min(lag()?.pageLagMs ?? 0, apartMsMax);
    const removed = moderation.rules.removed.size;
    this.#samples.push({ ...seen, removed, at: clock.wallClock(), lateMs });
  }

  /** Returns how many verdicts it has compared. */
  async run(): Promise<number> {
    const { founder } = this.#room;
    const session = founder.screen?.session;
    if (!session?.run || !session.recordings.order?.recorded) return 0;
    const samples = [...this.#samples];
    const { file } = await saveRun(this.#room, founder, { hurry: AbortSignal.abort() });
    const run = await playSavedRun(file, null, () => undefined);
    const { gaps, omitted } = readRunHeader(file);
    const { zeroAt = 0, moments, events } = run;
    const unread = events.find(({ text }) => text.includes('cannot read'));
    if (unread) throw new RoomFailure('saved run', unread.text);
    const compared = samples.filter(({ owner, removed, at, verdict }, i) => {
      const next = samples.at(i + 1);
      if (next && next.at - at < redrawMs + next.lateMs) return false;
      const isKept = at > zeroAt && !gaps.some(([from, to]) => from < at && at < to);
      const isWhole = removed === session.moderation.rules.removed.size;
      const lacksProof = omitted.includes('proofs') && verdict.includes('"convicted"');
      return owner === session.code + session.id && isKept && isWhole && !lacksProof;
    });
    for (const { at, verdict } of compared) {
      const [first, middle, last] = [-apartMsMax, 0, apartMsMax].map((ms) =>
        momentIndexAt(run, at - zeroAt + ms),
      );
      if (moments.slice(first, last + 1).some(({ picture }) => verdictOf(picture) === verdict))
        continue;
      const played = verdictOf(moments[middle].picture);
      const when = `after ${at - zeroAt} ms`;
      throw new RoomFailure(
        'saved run',
        `${when} the room showed ${verdict}, and the file ${played}`,
      );
    }
    return compared.length;
  }
}
