/** Makes a scene from the reports that also give a result its sentence. So the two agree, whatever links are cut. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import {
  majorityValue,
  isReplicaUp,
  type LessonOutcome,
  type ReportedReplica,
  type ObservedCluster,
} from '../lesson.ts';
import {
  substituteRoles,
  lessonClusterOf,
  memberMentionOf,
  lessonPlayersOf,
  lessonStepOf,
} from '../lesson-run.ts';
import {
  sceneLimits,
  type ClusterScene,
  type SceneFact,
  type ScenePrintout,
  type SceneSeat,
} from '#runtime/hall/cluster-scene.ts';
import { areRolesSecret, publicSeatOrderOf } from '../roles/secret-roles.ts';
import { observeCluster, type CollectedLessonReports } from '../observed-cluster.ts';
import { formatLogEntry, type SceneExtras } from './scene-extras.ts';

interface SeatedReplica {
  readonly id: MemberId;
  readonly replica: ReportedReplica;
}

export interface SceneResult {
  /** `text` has mentions in the place of roles. */
  readonly outcome: LessonOutcome;
  /** Whether what the step waited for has happened. */
  readonly hasEffect: boolean;
  readonly leftOut: MemberId | null;
}

/** Without `result`, it is a moment of a running step. While roles are secret, it has no seats. */
export function buildLessonScene(
  collected: CollectedLessonReports,
  result?: SceneResult,
): ClusterScene {
  const { lesson, run } = collected;
  const observed = observeCluster(collected, result?.leftOut ?? null);
  const { show, look } = lessonStepOf(lesson, run);
  const extras = { ...(look === 'logs' && { logs: 'committed' }), ...show?.(observed) };
  const { arrows = [], headline = '' } = result?.outcome.isExpected ? extras : {};
  const figures = (result?.hasEffect && extras.figures) || [];
  const seated = areRolesSecret(lesson, run) ? [] : seatedIn(collected, observed);
  const placeOf = (one: ReportedReplica) => seated.findIndex(({ replica }) => replica === one);
  const seats = seatsIn(seated, { collected, observed, extras, result });
  return {
    seats,
    cuts: cutsIn(seated).filter(([a, b]) => seats[a]?.side === seats[b]?.side),
    arrows: arrows
      .map(([from, to, text]) => ({ from: placeOf(from), to: placeOf(to), text }))
      .filter(({ from, to }) => from >= 0 && to >= 0)
      .slice(0, sceneLimits.seatsMax),
    eraLabel: extras.era ?? '',
    logLabels: seats.some(({ log }) => log.length > 0)
      ? { final: extras.logs ?? '', place: extras.place ?? '' }
      : null,
    headline: substituteRoles(run, headline),
    figures: figures
      .slice(0, sceneLimits.figuresMax)
      .map((one) => ({ ...one, label: substituteRoles(run, one.label) })),
    ...(look === 'paper' && { paper: paperOf(observed, seats) }),
  };
}

function paperOf(
  { board: { paper } }: ObservedCluster,
  seats: readonly SceneSeat[],
): ScenePrintout {
  const lines = paper.lines.flatMap(({ from, ...line }) => {
    const colour = seats.findIndex(({ id }) => id === from);
    const seat = seats[colour];
    return seat ? { ...line, name: seat.name, isMarked: seat.isMarked, colour } : [];
  });
  return { lines, pages: paper.pages };
}

/** In the order of the ring. */
function seatedIn(
  { lesson, run }: CollectedLessonReports,
  observed: ObservedCluster,
): readonly SeatedReplica[] {
  const newcomers = lessonClusterOf(lesson, run).hasNewcomer
    ? lessonPlayersOf(lesson, run, 'Z')
    : [];
  return [...publicSeatOrderOf(lesson, run), ...newcomers.map(({ id }) => id)].flatMap((id) =>
    run.cast.filter((one) => one.id === id).map(({ role }) => ({ id, replica: observed[role] })),
  );
}

interface Sources {
  readonly collected: CollectedLessonReports;
  readonly observed: ObservedCluster;
  readonly extras: SceneExtras;
  readonly result: SceneResult | undefined;
}

function seatsIn(seated: readonly SeatedReplica[], sources: Sources): readonly SceneSeat[] {
  const { collected, observed, extras, result } = sources;
  const { lesson, run, reports } = collected;
  const sentence = result?.outcome.text ?? '';
  // Where every decision may have another leader, a crown would tell nothing.
  const hasLeader = protocolNamed(lessonClusterOf(lesson, run).protocol).terms.stillLeads !== null;
  const sides = sideNumbers(seated);
  const logs = extras.logs ? logsOf(seated, sentence) : [];
  return seated.map((one, place): SceneSeat => {
    const { id, replica } = one;
    const hasReport = reports.get(id)?.replica || replica.condition === 'wiped';
    const lead = replica === observed.leader ? 'leads' : 'claims';
    const follows = seated.findIndex((other) => other.id === replica.follows);
    const lies = replica.isLying ? 'lies' : null;
    const facts = [...(extras.facts ?? []).filter(({ of }) => of === replica), ...waitsOf(replica)];
    return {
      id,
      name: memberMentionOf(id),
      condition: hasReport ? replica.condition : 'unknown',
      lead: hasLeader && replica.leads && isReplicaUp(replica) ? lead : null,
      follows: hasLeader && follows >= 0 ? follows : null,
      era: extras.era ? replica.term : null,
      liar: observed.convicted.includes(replica) ? 'convicted' : lies,
      remarks: remarksOn(one, seated, sources),
      side: sides[place] ?? 0,
      isMarked: sentence.includes(memberMentionOf(id)),
      log: logs[place] ?? [],
      facts: facts
        .slice(0, sceneLimits.factsMax)
        .map(({ sign, text }) => ({ sign, text: substituteRoles(run, text) })),
    };
  });
}

/** The command of its client that has no answer yet. */
function waitsOf(replica: ReportedReplica): readonly SceneFact[] {
  const command = replica.commands[replica.answers.indexOf(null)];
  if (!command || !isReplicaUp(replica)) return [];
  const what = command.startsWith('put') ? formatLogEntry(command) : 'an answer';
  // Beside the committed entry, this would only confuse.
  if (writesOf(replica).some(({ text, isCommitted }) => text === what && isCommitted)) return [];
  return [{ sign: 'waits', text: `waits for ${what}` }];
}

function remarksOn(
  one: SeatedReplica,
  seated: readonly SeatedReplica[],
  { observed, result }: Sources,
): string[] {
  const { id, replica } = one;
  const voters = majorityValue(observed.all, (other) => other.voters) ?? [];
  const remarks = [
    voters.length > 0 && !voters.includes(id) && 'no seat',
    id === result?.leftOut && 'report left out',
    ...(isReplicaUp(replica)
      ? [
          replica.isRecovering && 'recovering',
          oneWayFault(one, seated),
          replica.isDelayed && 'slow links',
          replica.clock && `${replica.clock} clock`,
          replica.disk && `${replica.disk} disk`,
        ]
      : []),
  ];
  return remarks.flatMap((remark) => remark || []);
}

/** Either end can cut a link. */
const isBlocked = (from: SeatedReplica, to: SeatedReplica): boolean =>
  from.replica.cutTo.includes(to.id) || to.replica.cutFrom.includes(from.id);
const areApart = (a: SeatedReplica, b: SeatedReplica): boolean =>
  isBlocked(a, b) && isBlocked(b, a);

/** Empty unless all its links are cut in one direction, and not all in the other. */
function oneWayFault(one: SeatedReplica, seated: readonly SeatedReplica[]): string {
  const others = seated.filter((other) => other !== one);
  const isMute = others.every((other) => isBlocked(one, other));
  const isDeaf = others.every((other) => isBlocked(other, one));
  if (isMute === isDeaf) return '';
  return isMute ? 'cannot send' : 'cannot receive';
}

/** For each seat, the first place that it has a path to. */
function sideNumbers(seated: readonly SeatedReplica[]): readonly number[] {
  return seated.map((one) => {
    const reached = new Set([one]);
    for (const from of reached) for (const to of seated) if (!areApart(from, to)) reached.add(to);
    return seated.findIndex((other) => reached.has(other));
  });
}

/** The cut links between running replicas that no remark explains. */
function cutsIn(seated: readonly SeatedReplica[]): readonly (readonly [number, number])[] {
  const isCut = (a: SeatedReplica, b: SeatedReplica): boolean =>
    (isBlocked(a, b) || isBlocked(b, a)) &&
    [a, b].every((end) => isReplicaUp(end.replica) && !oneWayFault(end, seated));
  return seated.flatMap((a, i) =>
    seated.flatMap((b, k) => (i < k && isCut(a, b) ? [[i, k] as const] : [])),
  );
}

/** Its writes. No-ops, reads, and the repetitions of a command change nothing, and are left out. */
function writesOf({ log, indexes, committed, condition }: ReportedReplica) {
  if (condition === 'wiped') return [];
  return log.flatMap((entry, i) => {
    const index = indexes[i] ?? 0;
    const isWrite = entry !== '' && !entry.startsWith('get ') && log.indexOf(entry) === i;
    return isWrite ? { index, text: formatLogEntry(entry), isCommitted: index <= committed } : [];
  });
}

/** The same places of all logs. One false report can add places, so those that the sentence names come first. */
function logsOf(seated: readonly SeatedReplica[], sentence: string): readonly SceneSeat['log'][] {
  const words: readonly string[] = sentence.toLowerCase().match(/\w+/g) ?? [];
  // What a liar says about its log is not shown.
  const logs = seated.map(({ replica }) =>
    (replica.isLying ? [] : writesOf(replica)).map((entry) => ({
      ...entry,
      isMarked: words.includes(entry.text.split(' ').at(-1) ?? ''),
    })),
  );
  const weightOf = (index: number): number =>
    logs.flat().reduce((sum, one) => sum + (one.index === index ? 1 + +one.isMarked : 0), 0);
  const places = [...new Set(logs.flat().map(({ index }) => index))]
    .sort((a, b) => weightOf(b) - weightOf(a) || b - a)
    .slice(0, sceneLimits.entriesMax)
    .sort((a, b) => a - b);
  return logs.map((log) => places.map((place) => log.find(({ index }) => index === place) ?? null));
}
