/** Which commands are possible when. These rules keep a second press from skipping a vote or a result. */
import type { CommandRefusal, DeskState, LecturerCommand, StepCommand } from './commands.ts';
import type { LessonProgress, LessonRun } from './messages.ts';
import { isAsking, mayAskAgain } from './run.ts';

/** A page is shown at least this long before a press can end it, in ms. */
export const settleMs = 1_500;
/** The same for a countdown. */
export const countdownMsMin = 5_000;

/** The state of the presenter's tab when a command arrives. */
export interface Situation {
  readonly state: DeskState;
  /** For how many ms `version.page` has not changed. */
  readonly stoodMs: number;
  /** `null` before the lessons, and after them. */
  readonly run: LessonRun | null;
  readonly progress: LessonProgress;
  /** Whether an agenda waits for its start. */
  readonly isPrepared: boolean;
  /** Whether the room shows lessons or their summary. */
  readonly isOn: boolean;
  /** Whether roles are being given out. */
  readonly isBusy: boolean;
  /** The earlier page on the screens, if any, and whether there is one before what they show. */
  readonly earlier: LessonRun | null;
  readonly hasPageBefore: boolean;
}

/** Why `next` would be ignored now; `null` if it would not. */
export function waitOf(now: Situation): CommandRefusal | null {
  const { run, progress, stoodMs } = now;
  if (now.isBusy) return 'busy';
  if (now.earlier) return null;
  if (!run) return now.isOn ? 'over' : now.isPrepared ? null : 'unchosen';
  if (run.phase === 'ask' && progress.isCounting) {
    if (stoodMs < countdownMsMin) return 'counting';
    if (progress.answered === 0 && progress.voters > 0) return 'unanswered';
  }
  if (runsByItself(run) && !progress.isSlow) return 'running';
  return stoodMs < settleMs ? 'early' : null;
}

/** Whether the step waits for the cluster or for bots, and not for people. */
export const runsByItself = ({ phase, isLate }: LessonRun): boolean =>
  phase === 'setup' || phase === 'watch' || (phase === 'act' && isLate);

/** The steps besides `next` and `back` that are possible now. */
export function offersOf({ run, progress, earlier }: Situation): readonly StepCommand[] {
  if (earlier) return isAsking(earlier) ? ['present'] : ['playAgain', 'present'];
  if (!run) return [];
  switch (run.phase) {
    case 'ask':
      return progress.isCounting ? [] : ['closeVote'];
    case 'voted':
      return mayAskAgain(run) ? ['askAgain'] : [];
    case 'setup':
    case 'watch':
      return progress.isSlow ? ['playAgain'] : ['skip'];
    case 'act':
      return [];
    case 'result':
      return run.item ? [] : ['showAgain', 'playAgain'];
    case 'verdict':
      return run.item && run.item.type !== 'question' ? [] : ['playAgain'];
  }
}

/** These lose nothing, so they need not wait. */
export const isHarmless = (type: StepCommand): boolean =>
  type === 'back' || type === 'present' || type === 'showAgain';

/** Why the command is refused if its sender saw `seen`; `null` if it is accepted. */
export function refusalOf(
  { type }: LecturerCommand,
  seen: DeskState,
  now: Situation,
): CommandRefusal | null {
  if (type === 'setByName') return null;
  if (seen.commands !== now.state.commands) return 'stale';
  if (now.isBusy) return 'busy';
  // A lecturer who jumps does not mind that the lesson went on meanwhile.
  if (type === 'start' || type === 'finish' || type === 'leave') return null;
  if (seen.page !== now.state.page) return 'stale';
  if (type === 'next') return waitOf(now);
  if (type === 'back') return now.hasPageBefore ? null : 'first';
  if (!offersOf(now).includes(type)) return 'stale';
  return isHarmless(type) || now.stoodMs >= settleMs ? null : 'early';
}
