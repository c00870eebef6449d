/** What a phone says during an experiment, while it has no button. */
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { GroupState } from '#runtime/groups/follower.ts';
import { isLieExperiment } from '#runtime/hall/experiment-messages.ts';
import { describeOutcome, experimentTexts } from './experiment-text.ts';

interface Seating {
  /** By seat. */
  readonly names: readonly string[];
  readonly isSeated: boolean;
}

/** A heading, and a sentence that says what to watch for. */
export function memberLinesOf(
  { name, trial, role }: NonNullable<GroupState['experiment']>,
  { names, isSeated }: Seating,
): readonly [heading: string, detail: string] {
  const { watch } = experimentTexts[name];
  if (trial?.outcome) return [describeOutcome(name, trial.outcome), 'Look at the wall.'];
  if (!trial?.deal) return ['Your cluster starts.', watch];
  const { actor, accomplices } = trial.deal;
  const detail = isSeated ? watch : `You get a replica after this experiment. ${watch}`;
  if (actor === null) return ['The leader has crashed.', detail];
  const leader = names[actor];
  if (!isLieExperiment(name)) return [`${leader} leads, and will crash.`, detail];
  const helpers =
    accomplices.length > 0 ? joinNames(accomplices.map((seat) => names[seat] ?? '')) : '';
  if (role?.act === 'join the lie') return [`You vote for both words of ${leader}.`, detail];
  if (role)
    return [helpers ? `You lie together with ${helpers}, when all are ready.` : 'You lie.', detail];
  return [`${leader} leads, and will lie.${helpers && ` ${helpers} will help.`}`, detail];
}
