/** Decides which lecturer commands are allowed at each moment, so that a double press cannot skip a vote or a result. */
import {
  isHarmlessStepCommand,
  type CommandRefusal,
  type PresenterStatusVersion,
  type LecturerCommand,
  type StepCommand,
} from './commands.ts';
import type { LessonProgress, LessonRun } from '../messages.ts';
import {
  experimentOfRun,
  isGroupsTurn,
  isQuestionPhase,
  mayRepeatQuestion,
} from '../lesson-run.ts';

/** A page is shown at least this long before a press can end it, in ms. */
export const pageDisplayMsMin = 1_500;
/** A countdown runs at least this long before a press can close the vote, in ms. */
export const countdownMsMin = 5_000;

/** The state of the presenter's tab when a command arrives. */
export interface LecturerCommandContext {
  readonly version: PresenterStatusVersion;
  /** For how many ms `version.page` has not changed. */
  readonly pageAgeMs: number;
  /** The running lesson; `null` before the lessons, and after them. */
  readonly run: LessonRun | null;
  readonly progress: LessonProgress;
  /** Whether an agenda waits for its start. */
  readonly isPrepared: boolean;
  /** Whether the room shows lessons or their summary. */
  readonly isOn: boolean;
  /** Whether roles are being given out. */
  readonly isBusy: boolean;
  /** Whether the people are in groups. */
  readonly isSplit: boolean;
  /** Whether they still choose their groups, and whether their experiment still waits for a group. */
  readonly isGathering: boolean;
  readonly isUnderWay: boolean;
  /** The earlier page that the screens show after *Back*, if any, and whether they can go back further. */
  readonly earlier: LessonRun | null;
  readonly hasPageBefore: boolean;
}

/** Why `next` would be ignored now; `null` if it would not. */
export function nextCommandRefusalOf(context: LecturerCommandContext): CommandRefusal | null {
  const { run, progress, pageAgeMs } = context;
  if (context.isUnderWay) return 'underWay';
  if (context.isSplit) return run && pageAgeMs < pageDisplayMsMin ? 'early' : null;
  if (context.isBusy) return 'busy';
  if (context.earlier) return null;
  if (!run) return context.isOn ? 'over' : context.isPrepared ? null : 'unchosen';
  if (run.phase === 'ask' && progress.isCounting) {
    if (pageAgeMs < countdownMsMin) return 'counting';
    if (progress.answered === 0 && progress.voters > 0) return 'unanswered';
  }
  if (stepAdvancesByItself(run) && !progress.isSlow) return 'running';
  return pageAgeMs < pageDisplayMsMin ? 'early' : null;
}

/** Whether the step waits for the cluster or for bots, and not for people. */
export const stepAdvancesByItself = ({ phase, isLate }: LessonRun): boolean =>
  phase === 'setup' || phase === 'watch' || (phase === 'act' && isLate);

/** The step commands, besides `next` and `back`, that are possible now. */
export function availableStepCommands({
  run,
  progress,
  earlier,
  isSplit,
  isGathering,
  isUnderWay,
}: LecturerCommandContext): readonly StepCommand[] {
  const hasExperiment = run !== null && experimentOfRun(run) !== undefined;
  if (isSplit) {
    if (!hasExperiment || !isGroupsTurn(run) || isGathering || earlier) return [];
    return isUnderWay ? ['tryAgain', 'skip'] : ['tryAgain'];
  }
  if (earlier) return isQuestionPhase(earlier) ? ['present'] : ['playAgain', 'present'];
  if (!run) return [];
  switch (run.phase) {
    case 'ask':
      return progress.isCounting ? [] : ['closeVote'];
    case 'voted':
      return [
        ...(mayRepeatQuestion(run) ? (['askAgain'] as const) : []),
        ...(hasExperiment ? (['skip'] as const) : []),
      ];
    case 'setup':
    case 'watch':
      return progress.isSlow ? ['playAgain'] : ['skip'];
    case 'act':
      return [];
    case 'result':
      if (run.item) return hasExperiment ? ['tryAgain'] : [];
      return run.replay?.earlier.length === 0 ? ['playAgain'] : ['showAgain', 'playAgain'];
    case 'verdict':
      if (run.item?.type === 'groups') return isGroupsTurn(run) ? ['skip'] : ['tryAgain'];
      return run.item && run.item.type !== 'question' ? [] : ['playAgain'];
  }
}

/** Why the command is refused if its sender saw `senderVersion`; `null` if it is accepted. */
export function commandRefusalOf(
  { type }: LecturerCommand,
  senderVersion: PresenterStatusVersion,
  context: LecturerCommandContext,
): CommandRefusal | null {
  if (type === 'setOption') return null;
  if (senderVersion.commands !== context.version.commands) return 'stale';
  const isReturn = context.isSplit && (type === 'next' || type === 'back');
  if (context.isBusy && !isReturn) return 'busy';
  // These commands leave the current page anyway, so it does not matter if the page has changed meanwhile.
  if (type === 'start' || type === 'finish' || type === 'leave') return null;
  if (senderVersion.page !== context.version.page) return 'stale';
  if (type === 'next') return nextCommandRefusalOf(context);
  if (type === 'back') return isReturn || context.hasPageBefore ? null : 'first';
  if (!availableStepCommands(context).includes(type)) return 'stale';
  return isHarmlessStepCommand(type) || context.pageAgeMs >= pageDisplayMsMin ? null : 'early';
}
