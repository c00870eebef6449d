/**
 * Derives the state of the cluster from the players' reports. Any single report may be false (T4). So a majority must
 * confirm the leader, a step may ignore one report, and each result names the reports that it depends on.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { emptyPrinterBoard, type PrinterStatusBoard } from '#features/printer/device/messages.ts';
import { isReplicaUp, type Lesson, type ReportedReplica, type ObservedCluster } from '../lesson.ts';
import { lessonRoles, type ReplicaReport, type LessonRole, type LessonRun } from '../messages.ts';
import { decodeReplicaReport, type LessonStringTable } from './replica-report.ts';
import type { ReportHistory } from '../scenes/report-history.ts';
import { transmissionsAmong } from '../walk-throughs/transmissions.ts';
import {
  playerActOf,
  clusterStartStep,
  memberMentionOf,
  lessonPlayersOf,
  sortedById,
} from '../lesson-run.ts';

/** A replica's reported message count is capped at this multiple of the sum of all other counts. */
const messagesRatioMax = 4;

const emptyReport: ReplicaReport = {
  condition: 'starting',
  leads: false,
  follows: null,
  term: 0,
  committed: 0,
  voters: [],
  log: [],
  indexes: [],
  terms: [],
  confirmedBy: [],
  storedIndex: null,
  firstEntry: 0,
  heldVotes: [],
  lock: null,
  cutTo: [],
  cutFrom: [],
  isDelayed: false,
  clock: null,
  disk: null,
  isLying: false,
  isRecovering: false,
  hasStoppedVoting: false,
  commands: [],
  store: [],
  stamps: [],
  decisions: [],
  answers: [],
  recording: [],
  notes: [],
  messages: 0,
  stalls: 0,
};

/** The last report of one player on its replica. */
export interface LastReplicaReport {
  readonly replica: ReplicaReport | null;
  /** The time since the report last changed, or since the phase began. */
  readonly stillMs: number;
}

export interface CollectedLessonReports {
  readonly lesson: Lesson;
  readonly strings: LessonStringTable;
  readonly run: LessonRun;
  readonly reports: ReadonlyMap<MemberId, LastReplicaReport>;
  readonly history: ReportHistory;
  /** The time since the phase began. */
  readonly elapsedMs: number;
  readonly convicted: readonly MemberId[];
  readonly wiped: readonly MemberId[];
  readonly isForked: boolean;
  readonly board?: PrinterStatusBoard | undefined;
}

/**
 * Combines the players' reports into one view of the cluster.
 * @param leftOut a player whose report is used for its own role, but not for facts about the whole cluster
 */
export function observeCluster(
  collected: CollectedLessonReports,
  leftOut: MemberId | null,
): ObservedCluster {
  const { lesson, strings, run, reports, history, elapsedMs, convicted, wiped, isForked } =
    collected;
  const replicaOf = (role: LessonRole): ReportedReplica => {
    const id = run.cast.find((one) => one.role === role)?.id;
    if (!id) return decodeReplicaReport(emptyReport, '', strings);
    const replica = decodeReplicaReport(
      reports.get(id)?.replica ?? emptyReport,
      memberMentionOf(id),
      strings,
    );
    return wiped.includes(id) ? { ...replica, condition: 'wiped' } : replica;
  };
  const by = Object.fromEntries(lessonRoles.map((role) => [role, replicaOf(role)])) as Record<
    LessonRole,
    ReportedReplica
  >;
  const seats = lessonPlayersOf(lesson, run, 'all');
  const all = seats.filter(({ id }) => id !== leftOut).map(({ role }) => by[role]);
  const among = (ids: readonly MemberId[]) =>
    sortedById(run.cast).filter(({ id }) => ids.includes(id));
  const stillMs = [...reports].flatMap(([id, one]) => (id === leftOut ? [] : one.stillMs));
  return {
    ...by,
    all,
    seats: seats.length,
    leader: all.find((one) => isFollowed(one, all, majority(seats.length))),
    isAnswered: run.cast.every(
      ({ id, role }) => !hasCommands(lesson, run, id) || !by[role].answers.includes(null),
    ),
    seconds: Math.floor(elapsedMs / 1_000),
    stillSeconds: Math.floor(Math.min(elapsedMs, ...stillMs) / 1_000),
    stepMs: Math.round(history.stepMs),
    historyOf: historyLookup(collected, by),
    messages: messagesOf(all),
    transmissions: () =>
      transmissionsAmong(
        seats.map(({ role }) => by[role]),
        strings,
      ),
    convicted: among(convicted).map(({ role }) => by[role]),
    isForked,
    board: collected.board ?? emptyPrinterBoard,
    figures: run.results.flatMap(({ figure }) => figure ?? []),
    events: (name) => all.flatMap(({ notes }) => notes.filter(({ note }) => note === name)),
    names: (ids = []) => joinNames(among(ids).map(({ id }) => memberMentionOf(id))),
  };
}

/** Builds `historyOf`, with a cache of decoded histories: a picture may call it for every cell. */
function historyLookup(
  { run, history, strings }: CollectedLessonReports,
  by: Readonly<Record<LessonRole, ReportedReplica>>,
): ObservedCluster['historyOf'] {
  const decoded = new Map<ReportedReplica, ReturnType<ObservedCluster['historyOf']>>();
  return (one) => {
    const reports =
      decoded.get(one) ??
      run.cast
        .filter(({ role }) => by[role] === one)
        .flatMap(({ id }) => history.of(id))
        .map(({ atMs, replica, endsStep }) => ({
          endsStep,
          atMs: Math.round(atMs),
          replica: decodeReplicaReport(replica, one.name, strings),
        }));
    decoded.set(one, reports);
    return reports;
  };
}

/** A copy of `collected`, as if `id` had never reported. */
export function withoutReportOf(
  collected: CollectedLessonReports,
  id: MemberId,
): CollectedLessonReports {
  return { ...collected, reports: new Map([...collected.reports].filter(([from]) => from !== id)) };
}

/** Whether `leader` leads by its own report and by those of enough others. */
function isFollowed(
  leader: ReportedReplica,
  all: readonly ReportedReplica[],
  needed: number,
): boolean {
  const followers = all.filter(
    ({ follows, term, leads }) =>
      !leads &&
      follows !== null &&
      memberMentionOf(follows) === leader.name &&
      term === leader.term,
  );
  return leader.leads && isReplicaUp(leader) && 1 + followers.filter(isReplicaUp).length >= needed;
}

/** Whether any step so far in this cluster makes player `id` send a client command. */
function hasCommands(lesson: Lesson, run: LessonRun, id: MemberId): boolean {
  return lesson.steps
    .slice(clusterStartStep(lesson, run.step), run.step + 1)
    .some((step) => playerActOf(lesson, run, id, step)?.actions.some((one) => 'send' in one));
}

function messagesOf(all: readonly ReportedReplica[]): number {
  const [most = 0, ...counts] = all.map(({ messages }) => messages).sort((a, b) => b - a);
  const others = counts.reduce((sum, count) => sum + count, 0);
  return others + Math.min(most, messagesRatioMax * others);
}
