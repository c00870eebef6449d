/** The report on a replay, as text, for the command and for the page. */
import type { ClientMessage } from '#protocols/shared/contract/service/client.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { safeMessageSummary } from '#runtime/host/trace/message-summary.ts';
import {
  describeMissingRecording,
  describeChronicleGaps,
  type IncarnationHeader,
} from '#runtime/room/recording/saved-run-format.ts';
import {
  describeRequests,
  descriptionText,
  formatMessage,
} from '#runtime/tab/message-description.ts';
import { matchesRecordedEffect } from '#runtime/tab/replica/recorder.ts';
import { anonymousRunAdvice } from './anonymous-run.ts';
import type { ReplayedIncarnation } from './replayed-incarnation.ts';
import type { ReplayedRun } from './replay.ts';
import { seatNamesInRun } from './seat-names.ts';

/** How many characters of an effect the report shows, and how many of them precede the first difference. */
const shownMax = 600;
const beforeMax = 200;
/** Characters of an effect that are compared: a forged one may have millions. */
const comparedMax = 262_144;

const ends = {
  crashed: 'At the end, the replica stopped; steps after its last message may be missing.',
  over: 'At the end, its epoch was over; steps after its last message may be missing.',
  full: 'Later steps are missing: there was no more space.',
  stopped: 'Later steps are missing: recording was stopped.',
  lost: 'Later steps may be missing: its tab was closed before it had stored them.',
} as const;

const onlyChecksum = 'another effect: the replica was busy, and recorded only its checksum';

export interface IncarnationReport {
  /** For example `Ben, start 2: Raft, epoch 1`. */
  readonly title: string;
  /** For example `1,204 steps in 61 seconds, all equal`. */
  readonly result: string;
  readonly state: 'equal' | 'different' | 'not replayed';
  /** Descriptions of the gaps in this incarnation's recording. */
  readonly gaps: readonly string[];
}

export interface DifferenceReport {
  readonly title: string;
  /** The event that the replica processed. */
  readonly event: string;
  readonly recorded: string;
  readonly now: string;
  /** Why a difference is to be expected; empty if it is not. */
  readonly because: string;
}

export interface ReplayReport {
  readonly state: IncarnationReport['state'];
  readonly title: string;
  /** The total number of steps in all recordings. */
  readonly steps: number;
  readonly incarnations: readonly IncarnationReport[];
  readonly gaps: readonly string[];
  /** The first difference in the file; `null` if there is none. */
  readonly difference: DifferenceReport | null;
}

const count = (n: number, word: string): string =>
  `${n.toLocaleString('en')} ${word}${n === 1 ? '' : 's'}`;

/**
 * Describes the result of a replay.
 * @param code the version of the protocols' code that ran the replay
 */
export function replayReportOf({ run, incarnations }: ReplayedRun, code: string): ReplayReport {
  const all = incarnations.map((incarnation) => incarnationReportOf(incarnation, incarnations));
  const different = incarnations.find(({ difference }) => difference);
  const steps = incarnations.reduce((sum, incarnation) => sum + incarnation.steps, 0);
  const state = different
    ? 'different'
    : all.every((incarnation) => incarnation.state === 'equal') && steps > 0
      ? 'equal'
      : 'not replayed';
  const size = `${count(steps, 'step')} of ${count(incarnations.length, 'recording')}`;
  const results = {
    equal: `${size}: every effect and every write is equal`,
    different: `${size}: not all effects are equal`,
    'not replayed': `${size}: not all could be replayed`,
  };
  return {
    state,
    title: `${run.anonymous ? 'An anonymous room' : `Room ${run.room}`}, ${results[state]}`,
    steps,
    incarnations: all,
    gaps: [
      ...describeChronicleGaps(run),
      ...run.missing.map(describeMissingRecording),
      ...(run.anonymous ? [anonymousRunAdvice] : []),
    ],
    difference: different ? differenceReportOf(different, { run, incarnations }, code) : null,
  };
}

const titleOf = ({ name, incarnation, genesis }: IncarnationHeader): string =>
  `${name}, start ${incarnation}: ${protocolNamed(genesis.protocol).title}, epoch ${genesis.epoch}`;

function incarnationReportOf(
  incarnation: ReplayedIncarnation,
  all: readonly ReplayedIncarnation[],
): IncarnationReport {
  const { head, steps, marks, difference, problem, end, isLater } = incarnation;
  const durationMs = (marks.at(-1)?.at ?? 0) - (marks[0]?.at ?? 0);
  const size = `${count(steps, 'step')} in ${count(Math.round(durationMs / 1_000), 'second')}`;
  const before = all.slice(0, all.indexOf(incarnation));
  const isFirst = !before.some(
    (other) => other.head.member === head.member && other.head.genesis.epoch === head.genesis.epoch,
  );
  const gaps = [
    ...(isLater && isFirst
      ? ['Earlier steps are missing: its tab was reloaded, or had no more space.']
      : []),
    ...(end ? [ends[end]] : []),
  ];
  const title = titleOf(head);
  if (problem !== null)
    return { title, result: `${size}, not replayed. ${problem}`, state: 'not replayed', gaps };
  if (difference)
    return {
      title,
      result: `${size}, different at step ${difference.step}`,
      state: 'different',
      gaps,
    };
  return { title, result: `${size}, all equal`, state: 'equal', gaps };
}

function differenceReportOf(
  { head, difference }: ReplayedIncarnation,
  replayed: Pick<ReplayedRun, 'run' | 'incarnations'>,
  code: string,
): DifferenceReport | null {
  if (!difference) return null;
  const { step, recorded, now } = difference;
  const named = (text: string): string =>
    [...seatNamesInRun(replayed, head.genesis)].reduce(
      (all, [id, name]) => all.replaceAll(id, () => name),
      text.slice(0, comparedMax),
    );
  const time = new Date(recorded.at).toISOString().slice(11, 23);
  const index = 'effects' in now ? firstDifferent(recorded.effects, now.effects) : 0;
  const effectOf = (effects: readonly unknown[]): string =>
    effects.length > index ? named(JSON.stringify(effects[index])) : 'no further effect';
  const then =
    typeof recorded.effects[index] === 'number' ? onlyChecksum : effectOf(recorded.effects);
  const instead = 'effects' in now ? effectOf(now.effects) : `The core failed: ${now.failure}`;
  const from = Math.max(0, firstDifferent([...then], [...instead]) - beforeMax);
  const cut = (text: string): string => {
    const end = text.length > from + shownMax ? '…' : '';
    return `${from > 0 ? '…' : ''}${text.slice(from, from + shownMax)}${end}`;
  };
  return {
    title: `${titleOf(head)}, step ${step} at ${time} UTC, effect ${index + 1}`,
    event: named(describeEvent(head.genesis.protocol, recorded.event)).slice(0, shownMax),
    recorded: cut(then),
    now: cut(instead),
    because: describeCoreChange(head, code),
  };
}

/** Says that the core has changed since `head` was recorded; empty if it has not. */
function describeCoreChange({ genesis, code: then }: IncarnationHeader, code: string): string {
  const { title, version } = protocolNamed(genesis.protocol);
  if (genesis.protocolVersion !== version)
    return `It ran version ${genesis.protocolVersion} of ${title}; this is version ${version}.`;
  if (then === code) return '';
  return `It was recorded with another version of the protocols’ code (${then || 'unknown'}, here ${code || 'unknown'}), which may act differently.`;
}

function firstDifferent(a: readonly unknown[], b: readonly unknown[]): number {
  const index = a.findIndex((one, i) => !matchesRecordedEffect(b[i], one));
  return index < 0 ? a.length : index;
}

function describeEvent(
  protocol: RoomProtocolName,
  event: { readonly type: string; readonly [key: string]: unknown },
): string {
  try {
    if (event.type === 'receive' || event.type === 'unverified') {
      const { name } = safeMessageSummary(protocolNamed(protocol), event['message']);
      return `${name} from ${String(event['from'])}: ${formatMessage(event['message'])}`;
    }
    if (event.type === 'operate') return `an operation: ${formatMessage(event['operation'])}`;
    if (event.type === 'request')
      return `requests: ${descriptionText(describeRequests(event['requests'] as ClientMessage[]))}`;
    return formatMessage({ ...event, event: event.type });
  } catch {
    return 'a malformed event';
  }
}
