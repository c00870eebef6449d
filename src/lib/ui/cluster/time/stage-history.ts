/**
 * A room's history: its pictures and events over time, so that a stage can draw any moment. A live room builds it from
 * received traces; a saved run (`ui/screens/saved-run`) and a simulated cluster (`ui/screens/alone`) build it by
 * running the replicas. Times are ms of `performance.now()`, negative before the page was loaded. In a simulated
 * cluster, they are its ticks.
 */
import type { EntrySummary } from '#protocols/shared/contract/display/summary.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { defaultProtocol, protocolNamed } from '#protocols/registry.ts';
import { withoutRuleIds } from '#ui/base/kit/text/rule-ids.ts';
import { isConfirmedLeader } from '#ui/cluster/model/confirmed-state.ts';
import type { DrawnLie } from '#ui/cluster/lies/told/drawn-lie.ts';
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
import type { ForensicsView } from '#ui/cluster/lies/evidence/forensics.ts';
import type { MessageCountsView } from '#ui/cluster/measure/message-meter.ts';
import type { SpaceTimeView } from '#ui/cluster/model/events/space-time-chart.ts';
import type { InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { EventLogLine } from '#ui/cluster/model/events/event-log.ts';
import type { CommandHistoryEntry } from '#ui/cluster/model/events/command-history.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import type { TimelineRecorder } from '#ui/cluster/timeline/timeline-recorder.ts';
import type { StoreView } from '#ui/cluster/model/stage-picture.ts';

/** What a stage draws of one moment. */
export interface StagePicture {
  readonly header: Pick<RoomHeader, 'epoch' | 'protocol' | 'quorum' | 'switches' | 'partition'> &
    Partial<Pick<RoomHeader, 'isWriteWaiting' | 'profile' | 'bug'>>;
  readonly seats: readonly SeatView[];
  readonly flights: readonly InFlightMessage[];
  readonly commands: readonly CommandHistoryEntry[];
  readonly store: StoreView;
  readonly convictions: readonly ConvictionView[];
  /** The newest lie that this screen knows of; `null` if no lie is to be drawn now. */
  readonly lie: DrawnLie | null;
  readonly isForked: boolean;
  /** Set in a saved run from which proofs were left out. A liar may then have been convicted. */
  readonly lacksProofs?: boolean;
}

/** All that the panels of a screen say about one moment. They get nothing else, so none can show another moment. */
export interface ShownMoment extends StagePicture, Partial<Hindsight> {
  /** Declared and proved lies; `null` before the first epoch. */
  readonly forensics: ForensicsView | null;
  /** `null` if the protocol defines no counts of messages. */
  readonly counts: MessageCountsView | null;
  /** The space–time diagram of the moment's epoch, which may have grown since; `null` before the first epoch. */
  readonly steps: SpaceTimeView | null;
  /** The slot that a scenario's caption is about. */
  readonly slot?: number | undefined;
  /** Whether it shows only what one simulated replica can know. */
  readonly isSubjective?: boolean;
}

/** Entries that a replica removed later, and after how many ms: by seat, then by index. */
export type RemovedLogEntries = ReadonlyMap<ReplicaId, ReadonlyMap<number, number>>;

/** What became known of a moment's logs later. Only the section *Known later* shows it. */
export interface Hindsight {
  /** The seats, each with the log that it has reported after a silence. */
  readonly laterLogs: readonly SeatView[];
  readonly removed: RemovedLogEntries;
}

export interface PastStagePicture extends StagePicture, Hindsight {
  /** When it was drawn. */
  readonly at: number;
}

export interface HistoryMoment {
  readonly at: number;
  readonly picture: StagePicture;
}

export interface StageHistory {
  /** The recorded moments, oldest first. Older ones are further apart. */
  readonly moments: readonly HistoryMoment[];
  /** What happened, in words, oldest first. */
  readonly events: readonly EventLogLine[];
  /** The clients' operations, the leaders and the faults. Absent where a screen offers no timeline. */
  readonly timeline?: TimelineRecorder;
  /** Whether the history has a picture for every change. A live room's history has only periodic samples. */
  readonly isExact?: boolean;
  /** The wall-clock time of time 0, in ms since 1970. Set only outside a live room. */
  readonly zeroAt?: number;
  /** The time up to which a simulated cluster has run. */
  readonly end?: number;
}

/**
 * The index of the moment that shows `time`. In an exact run it is the last one until then; otherwise the next one, which
 * includes all events up to `time`.
 */
export function momentIndexAt(
  {
    moments,
    isExact = false,
  }: { readonly moments: readonly { readonly at: number }[]; readonly isExact?: boolean },
  time: number,
): number {
  let low = 0;
  let high = moments.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((moments[middle]?.at ?? time) < time) low = middle + 1;
    else high = middle;
  }
  const isLater = (moments[low]?.at ?? time) > time;
  return isExact && isLater ? Math.max(0, low - 1) : low;
}

/** The picture of `time`; `null` if the run is empty. */
export function stagePictureAt(run: StageHistory, time: number): PastStagePicture | null {
  const index = momentIndexAt(run, time);
  const moment = run.moments[index];
  if (!moment) return null;
  const { at, picture } = moment;
  // Each epoch has its own log, so the next one says nothing about this one's entries.
  const restOfEpoch = run.moments
    .slice(index)
    .filter((moment) => moment.picture.header.epoch === picture.header.epoch);
  const laterLogs = picture.seats.map((seat) =>
    run.isExact ? seat : heardLater(restOfEpoch, seat, time),
  );
  const removed = removedLater(restOfEpoch, laterLogs, time);
  return { ...picture, at, laterLogs, removed, flights: flightsAround(run, index) };
}

/** If `seat` was silent at `time`, fills in the log from its next report. The rest is from its previous report. */
function heardLater(moments: readonly HistoryMoment[], seat: SeatView, time: number): SeatView {
  const { summary, condition } = seat;
  if (summary === null || condition !== 'running') return seat;
  for (const { picture } of moments) {
    const silence = picture.seats.find(({ id }) => id === seat.id)?.silence;
    if (!silence || silence.to < time) continue;
    if (silence.from > time) return seat;
    const { log, lastIndex } = silence.summary;
    const known = { ...summary, log, lastIndex };
    return { ...seat, summary: known, stale: false, heardLaterMs: silence.to - time };
  }
  return seat;
}

/** Merges the messages of neighbouring pictures, because each has only those in flight when it was drawn. */
function flightsAround({ moments }: StageHistory, index: number): readonly InFlightMessage[] {
  const epoch = moments[index]?.picture.header.epoch;
  const flights = moments
    .slice(Math.max(0, index - 1), index + 2)
    .flatMap(({ picture }) => (picture.header.epoch === epoch ? picture.flights : []));
  return [...new Map(flights.map((flight) => [flight.id, flight])).values()];
}

/** The time of the first picture that satisfies `has`; `null` if the history has none. */
export const firstTimeMatching = (
  { moments }: StageHistory,
  has: (picture: StagePicture) => boolean,
): number | null => moments.find(({ picture }) => has(picture))?.at ?? null;

/** Whether some replica of `picture` holds this entry. */
export const holdsLogEntry =
  ({ index, term }: EntrySummary) =>
  ({ seats }: StagePicture): boolean =>
    seats.some(({ summary }) =>
      summary?.log.some((entry) => entry.index === index && entry.term === term),
    );

/** Finds each seat's uncommitted entries that were overwritten after `time`, and how much later. */
function removedLater(
  moments: readonly HistoryMoment[],
  seats: readonly SeatView[],
  time: number,
): RemovedLogEntries {
  const later = moments.filter(({ at }) => at > time);
  return new Map(
    seats.map(({ id, summary }) => {
      const open = (summary?.log ?? []).filter(({ index }) => index > (summary?.commitIndex ?? 0));
      const removed = open.flatMap((entry) => {
        const at = removedAt(later, id, entry);
        return at === null ? [] : [[entry.index, at - time] as const];
      });
      return [id, new Map(removed)];
    }),
  );
}

function removedAt(
  later: readonly HistoryMoment[],
  id: ReplicaId,
  entry: EntrySummary,
): number | null {
  for (const { at, picture } of later) {
    const summary = picture.seats.find((seat) => seat.id === id)?.summary;
    const now = summary?.log.find(({ index }) => index === entry.index);
    if (now && now.term !== entry.term) return at;
    if (summary && summary.commitIndex >= entry.index) return null;
  }
  return null;
}

/** Returns the terminology of the protocol that ran at `time`. The protocol can differ between epochs. */
export const protocolTermsAt = (run: StageHistory, time: number): Terms =>
  protocolNamed(run.moments[momentIndexAt(run, time)]?.picture.header.protocol ?? defaultProtocol)
    .terms;

/** An important event, which the time bar marks. */
export interface TimelineMilestone {
  readonly moment: number;
  readonly tone: EventLogLine['tone'];
  /** The replica that the event is about, if any. */
  readonly about: ReplicaId | null;
  /** For a new leader, its term or view; `null` for other milestones. */
  readonly era: number | null;
  /** The event's description. Set only for a fault. */
  readonly faultText?: string;
}

/** Events of one kind that follow each other this closely, in ms, are one milestone: four links cut at once, say. */
const burstMs = 1_000;

/** The run's milestones, oldest first. Each new leader is one, unless the protocol rotates its leader anyway. */
export function milestonesOf(run: StageHistory): readonly TimelineMilestone[] {
  const last = new Map<EventLogLine['tone'], number>();
  const marked = run.events.flatMap(
    ({ tone, moment, about, text }): TimelineMilestone | readonly [] => {
      if (tone === 'plain' || tone === 'commit') return [];
      if (tone === 'election' && protocolTermsAt(run, moment).staleLeaderText) return [];
      const isOne = moment - (last.get(tone) ?? -Infinity) < burstMs;
      last.set(tone, moment);
      return isOne
        ? []
        : {
            moment,
            tone,
            about: about[0] ?? null,
            era: null,
            ...(tone === 'fault' && { faultText: withoutRuleIds(text) }),
          };
    },
  );
  const elected = leaderships(run).filter(
    ({ moment }) => protocolTermsAt(run, moment).staleLeaderText,
  );
  return [...elected, ...marked].sort((a, b) => a.moment - b.moment);
}

/** Returns a milestone for each new leader, at the time when this screen first showed it as the leader. */
function leaderships({ moments }: StageHistory): readonly TimelineMilestone[] {
  let epoch = 0;
  let newest = 0;
  return moments.flatMap(({ at, picture }) => {
    if (picture.header.epoch !== epoch) {
      epoch = picture.header.epoch;
      newest = 0;
    }
    return picture.seats.flatMap((seat) => {
      const { id, summary, stale } = seat;
      if (!summary || stale || summary.term <= newest || !isConfirmedLeader(picture.seats, seat))
        return [];
      newest = summary.term;
      return { moment: at, tone: 'election', about: id, era: newest } as const;
    });
  });
}
