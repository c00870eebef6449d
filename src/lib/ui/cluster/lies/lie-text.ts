/** Words for a lie that is in force: what the liar does, and what the lie still waits for. */
import type { BehaviourKind, LieOccasion } from '#protocols/shared/checking/behaviour.ts';

/** What screens need to know of a lie on a protocol's menu. */
export type LieDescription = Pick<
  BehaviourKind<unknown, unknown, unknown>,
  'id' | 'title' | 'waitsFor'
>;

/** `You invent a command.` for `When you lead, invent a command`. */
export function lieInPresentTense(title: string): string {
  const imperative = title.replace(/^(When|As|In|With) [^,]*, /, '');
  return `You ${imperative.charAt(0).toLowerCase()}${imperative.slice(1)}.`;
}

export interface LiarSituation {
  readonly isLeader: boolean;
  /** Whether people give inputs, and not commands. */
  readonly hasInputs: boolean;
}

/** Follows "It waits for"; `null` if the lie waits for nothing. */
export function occasionText(
  occasion: LieOccasion,
  { isLeader, hasInputs }: LiarSituation,
): string | null {
  const work = hasInputs ? 'the next input' : 'the next command';
  switch (occasion) {
    case 'nothing':
      return null;
    case 'message':
      return 'the next message';
    case 'command':
      return work;
    case 'two commands':
      return 'two commands at once';
    case 'leading':
      return isLeader ? work : 'your turn to lead';
    case 'following':
      return isLeader ? 'another replica to lead' : work;
    case 'election':
      return 'a change of leader';
    case 'taking over':
      return 'your turn as the new leader';
    case 'timeout':
      return 'a timeout';
    case 'checkpoint':
      return 'the next checkpoint';
    case 'catching up':
      return 'a replica that must catch up';
  }
}
