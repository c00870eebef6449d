/** A copy of the space–time diagram up to one moment, with or without its routine messages. */
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import type { SentMessage } from '#ui/cluster/model/events/message-matcher.ts';
import type {
  RoutineStepsRow,
  SpaceTimePoint,
  SpaceTimeView,
} from '#ui/cluster/model/events/space-time-chart.ts';

export interface ExcerptOptions {
  readonly protocol: Pick<AnyOutline, 'terms' | 'events'>;
  /** The last moment, on the run's clock. */
  readonly until: number;
  readonly routine: 'drawn' | 'left out';
}

/**
 * Rows begin at 0, and leave no gaps. Points after `until` lie at `end` or below, so that their arrows leave the picture
 * and do not look lost.
 */
export function diagramExcerptOf(
  { points, folds }: SpaceTimeView['chart'],
  { protocol, until, routine }: ExcerptOptions,
): SpaceTimeView {
  const leftOut =
    routine === 'drawn' ? new Set<SentMessage>() : routineMessagesIn(points, protocol);
  const copies = new Map<SpaceTimePoint, SpaceTimePoint>();
  const columns = new Map<ReplicaId, SpaceTimePoint[]>();
  const waitingFolds = routine === 'drawn' ? folds.toReversed() : [];
  const keptFolds: RoutineStepsRow[] = [];
  const lastShown = points.findLastIndex(({ at }) => at <= until);
  let row = 0;
  let end = 0;
  for (const [i, point] of points.entries()) {
    const sent = point.sent.filter((one) => !leftOut.has(one)).map((one) => ({ ...one }));
    const isCauseLeftOut = routine === 'left out' && hasRoutineCause(point, leftOut, protocol);
    if (isCauseLeftOut && sent.length === 0 && !isNotable(point, protocol)) continue;
    const fold = waitingFolds.at(-1);
    if (fold && fold.row < point.row && i <= lastShown) {
      keptFolds.push({ ...fold, row: end });
      waitingFolds.pop();
      row = ++end;
    }
    const column = columns.get(point.seat) ?? [];
    const cause = (!isCauseLeftOut && point.cause && copies.get(point.cause)) || null;
    const after = Math.max(column.at(-1)?.row ?? -1, cause?.row ?? -1) + 1;
    row = Math.max(row, after, i > lastShown ? end : 0);
    if (i <= lastShown) end = row + 1;
    const copy = { ...point, row, cause, sent, isCauseLeftOut };
    copies.set(point, copy);
    column.push(copy);
    columns.set(point.seat, column);
  }
  for (const message of [...copies.values()].flatMap(({ sent }) => sent)) {
    if (message.arrived) message.arrived = copies.get(message.arrived) ?? message.arrived;
  }
  const of = (seat: ReplicaId) => columns.get(seat) ?? [];
  return { chart: { points: [...copies.values()], folds: keptFolds, of }, end };
}

/**
 * A routine request is light, and has no letters in the protocol's legend: a heartbeat, or a report such as STATUS. A
 * routine answer is a light one to a routine request. A message that lets its receiver execute is never routine.
 */
function routineMessagesIn(
  points: readonly SpaceTimePoint[],
  protocol: ExcerptOptions['protocol'],
): Set<SentMessage> {
  const routine = new Set<SentMessage>();
  for (const point of points) {
    const answersRoutine = hasRoutineCause(point, routine, protocol);
    for (const sent of point.sent) {
      const { message, arrived } = sent;
      const isRoutine =
        message.shape === 'request'
          ? isRoutineRequest(message, protocol)
          : answersRoutine && !message.heavy;
      if (isRoutine && !(arrived && executes(arrived))) routine.add(sent);
    }
  }
  return routine;
}

const isRoutineRequest = (
  { name, shape, heavy }: MessageSummary,
  { terms }: ExcerptOptions['protocol'],
): boolean =>
  shape === 'request' &&
  !heavy &&
  name === (terms.heartbeatMessage ?? name) &&
  !terms.letters.some(({ messageType }) => messageType === name);

function hasRoutineCause(
  point: SpaceTimePoint,
  routine: ReadonlySet<SentMessage>,
  protocol: ExcerptOptions['protocol'],
): boolean {
  const cause = point.event?.cause;
  if (cause?.type !== 'receive') return false;
  // By name, because a duplicate arrives at another point than the first copy.
  const sent = point.cause?.sent.find(
    ({ to, message }) => to === point.seat && message.name === cause.message.name,
  );
  return sent ? routine.has(sent) : isRoutineRequest(cause.message, protocol);
}

const executes = ({ event }: SpaceTimePoint): boolean =>
  event?.effects.some(({ type }) => type === 'apply') ?? false;

const isNotable = (point: SpaceTimePoint, { events }: ExcerptOptions['protocol']): boolean =>
  executes(point) ||
  (point.event?.effects.some((one) => one.type === 'note' && !events.isRoutine(one.note)) ?? false);
