/**
 * Encodes a replica's state as a report, and decodes it. Reports are untrusted, and people can write any value. So a
 * report has only indexes into a table of the lesson's own strings, and no untrusted text can get into a result (T6).
 */
import { callsRandom, dieFaceCount, withDieRoll } from '#protocols/shared/checking/dice.ts';
import { isMemberId, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { EntrySummary, ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { commandTexts } from '#protocols/shared/contract/service/commands.ts';
import { shortCommand } from '#protocols/shared/contract/service/command-text.ts';
import type { StoreDetail } from '#protocols/noconsensus/summary.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { isLinkCut, type LinkFault } from '#runtime/controls/link-fault.ts';
import { votingStateOf, type VotingState } from './held-votes.ts';
import type { Lesson, ReportedReplica } from '../lesson.ts';
import type { LessonReplicaState, ProtocolEvent } from '../participant/lesson-replica.ts';
import {
  lessonProtocolEventNames,
  lessonLimits,
  lessonProtocolEventReasons,
  lessonRoles,
  type ReportedProtocolEvent,
  type ReplicaReport,
} from '../messages.ts';
import { lessonActionsOf } from '../lesson-run.ts';

/** Replaces every reported text that is not in the lesson's string table. */
export const unknownStringPlaceholder = 'something else';
/** The text for a log entry that changes the membership. */
const membershipChangeString = 'new voters';

/** Maps a lesson's commands, keys and values to indexes. A command with `random()` gets an entry per possible roll. */
export class LessonStringTable {
  readonly keys: readonly string[];
  readonly all: readonly string[];

  constructor(lesson: Lesson) {
    const sent = lessonActionsOf(lesson).flatMap((one) => ('send' in one ? one.send : []));
    const rolled = sent
      .filter(callsRandom)
      .flatMap((one) =>
        Array.from({ length: dieFaceCount }, (_, random) => withDieRoll(one, random)),
      );
    const commands = [...sent, ...(lesson.commands ?? []), ...rolled];
    const values = commands.flatMap((one) => commandTexts(one, 'value'));
    const decisions = lesson.steps.flatMap(({ cluster }) =>
      cluster ? (protocolNamed(cluster.protocol).instances?.values ?? []) : [],
    );
    this.keys = [...new Set(commands.flatMap((one) => commandTexts(one, 'key')))];
    const entries = commands.map(shortCommand);
    this.all = [
      unknownStringPlaceholder,
      '',
      ...entries,
      ...this.keys,
      ...values,
      ...decisions,
      membershipChangeString,
    ];
  }

  numberOf(text: string): number {
    return Math.max(0, this.all.indexOf(text));
  }

  /** The string index for a log entry. A batch is represented by its first command. */
  numberOfEntry({
    kind,
    batch: { command, label = '' },
  }: Pick<EntrySummary, 'kind' | 'batch'>): number {
    if (kind === 'config') return this.numberOf(membershipChangeString);
    return this.numberOf(command ? shortCommand(command) : label);
  }

  at(number: number): string {
    return this.all[number] ?? unknownStringPlaceholder;
  }
}

/** Rounds `number`, and clamps it to the range that the report's schema allows. */
export const clampReportedCount = (number: number): number =>
  Math.min(lessonLimits.countMax, Math.max(0, Math.round(number) || 0));

function clockFault(rate: number): ReplicaReport['clock'] {
  if (rate === 1) return null;
  return rate < 1 ? 'slow' : 'fast';
}

function stampsOf({ detail }: ReplicaSummary, strings: LessonStringTable): ReplicaReport['stamps'] {
  return ((detail as StoreDetail | undefined)?.newest ?? []).flatMap(({ command, time }) =>
    commandTexts(command, 'key')
      .filter((key) => strings.keys.includes(key))
      .map((key) => [strings.numberOf(key), time % lessonLimits.countMax] as const),
  );
}

function encodeVotingState({ heldVotes, lock }: VotingState, strings: LessonStringTable) {
  const encoded = ({ round, value }: NonNullable<VotingState['lock']>) => ({
    round: clampReportedCount(round),
    value: strings.numberOf(value),
  });
  return {
    heldVotes: heldVotes
      .slice(-lessonLimits.heldVotesMax)
      .map((votes) => ({ ...encoded(votes), from: votes.from.slice(0, lessonRoles.length) })),
    lock: lock && encoded(lock),
  };
}

/** The part of a report that is the state of the replica. */
export function encodeReplicaReport(
  state: LessonReplicaState,
  protocol: RoomProtocolName,
  strings: LessonStringTable,
) {
  const { role, leader, term, commitIndex, log, configuration, instances } = state.summary;
  const { match, lastIndex } = state.summary;
  const values = protocolNamed(protocol).instances?.values;
  const begun = instances ? [...instances.past, instances.open] : [];
  const { faults, clock, disk } = state.settings;
  const peers = (has: (fault: LinkFault) => boolean): readonly MemberId[] =>
    faults
      .filter(has)
      .map(({ peer }) => peer)
      .slice(0, lessonRoles.length);
  return {
    condition: state.condition,
    leads: role === 'leader',
    follows: leader,
    term: clampReportedCount(term),
    committed: clampReportedCount(commitIndex),
    voters: configuration.voters.slice(0, lessonRoles.length),
    log: log.map((entry) => strings.numberOfEntry(entry)),
    indexes: log.map(({ index }) => clampReportedCount(index)),
    terms: log.map((entry) => clampReportedCount(entry.term)),
    ...encodeVotingState(votingStateOf(protocol, state.summary), strings),
    confirmedBy: configuration.voters
      .filter((id) => match[id] === lastIndex)
      .slice(0, lessonRoles.length),
    storedIndex: state.unstored && clampReportedCount(state.unstored.storedIndex),
    cutTo: peers((fault) => isLinkCut(fault, 'out')),
    cutFrom: peers((fault) => isLinkCut(fault, 'in')),
    isDelayed: faults.some(({ delayMs }) => delayMs > 0),
    clock: clockFault(clock.rate),
    disk: disk?.type ?? null,
    isLying: state.lies.length > 0,
    isRecovering: state.summary.isRecovering ?? false,
    hasStoppedVoting: role === 'stopped',
    store: state.store
      .filter(([key]) => strings.keys.includes(key))
      .map(([key, value]) => [strings.numberOf(key), strings.numberOf(value)] as const),
    stamps: protocol === 'noconsensus' ? stampsOf(state.summary, strings) : [],
    decisions: begun
      .flatMap(({ decision }) => (decision === null ? [] : (values?.[decision] ?? [])))
      .slice(-lessonLimits.itemsMax)
      .map((value) => strings.numberOf(value)),
  };
}

/** Converts an event to its form in a report; `null` if no lesson uses this event. */
export function reportedProtocolEventOf(event: ProtocolEvent): ReportedProtocolEvent | null {
  const note = lessonProtocolEventNames.find((name) => name === event.note);
  if (!note) return null;
  const bit = event['coin'] ?? event['value'];
  const { phase, view, round, ballot, last, votes, without, removed, winner, leader } = event;
  const named: unknown[] = [votes, without, removed, winner, leader].flat();
  return {
    note,
    number: clampReportedCount(Number(view ?? phase ?? round ?? ballot ?? last)),
    ...((bit === 0 || bit === 1) && { bit }),
    ids: named
      .filter((id): id is MemberId => typeof id === 'string' && isMemberId(id))
      .slice(0, lessonRoles.length),
    reason: lessonProtocolEventReasons.find((reason) => reason === event['reason']) ?? null,
  };
}

/** A report with the lesson's strings in the place of their indexes. */
export function decodeReplicaReport(
  report: ReplicaReport,
  name: string,
  strings: LessonStringTable,
): ReportedReplica {
  const answers = report.answers.map(
    (one) => one && { ...one, value: one.value === null ? null : strings.at(one.value) },
  );
  return {
    ...report,
    name,
    log: report.log.map((entry) => strings.at(entry)),
    firstEntry: strings.at(report.firstEntry),
    heldVotes: report.heldVotes.map((votes) => ({ ...votes, value: strings.at(votes.value) })),
    lock: report.lock && { ...report.lock, value: strings.at(report.lock.value) },
    commands: report.commands.map((command) => strings.at(command)),
    store: Object.fromEntries(
      report.store.map(([key, value]) => [strings.at(key), strings.at(value)]),
    ),
    stamps: Object.fromEntries(report.stamps.map(([key, ms]) => [strings.at(key), ms])),
    decisions: report.decisions.map((value) => strings.at(value)),
    answers,
    answer: answers.at(-1) ?? null,
  };
}
