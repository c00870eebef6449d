/** Collapses related events into fewer lines. The log keeps all events, so any past moment can be collapsed too. */
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { EventLogLine } from './event-log.ts';

/** A collapsed line names at most this many further replicas. Above that, it gives only their number. */
const namedMax = 4;

/** Collapses runs of lines, but never across a fault, commit or similar line, so no effect moves before its cause. */
export function collapseEvents(lines: readonly EventLogLine[]): EventLogLine[] {
  const stretches: EventLogLine[][] = [[]];
  for (const line of lines) {
    if (line.grouping) stretches.at(-1)?.push(line);
    else stretches.push([line]);
  }
  return stretches.flatMap(foldStretch);
}

/** Leaves out the steps that another line sums up. Replicas that do the same share one line. */
function foldStretch(lines: readonly EventLogLine[]): EventLogLine[] {
  const summed = new Set(lines.map(({ grouping }) => grouping?.groupLabel));
  const groups = new Map<string | number, { first: EventLogLine; names: Set<string> }>();
  for (const line of lines) {
    const { replicaName = '', actionText, activity } = line.grouping ?? {};
    if (activity && summed.has(activity)) continue;
    const group = groups.get(actionText ?? line.id) ?? { first: line, names: new Set() };
    groups.set(actionText ?? line.id, group);
    group.names.add(replicaName);
  }
  return [...groups.values()].map(({ first, names: [, ...others] }) => {
    if (others.length === 0) return first;
    const who = others.length > namedMax ? `${others.length} others` : joinNames(others);
    return {
      ...first,
      text: `${first.text}. ${who} ${others.length > 1 ? 'do' : 'does'} the same`,
    };
  });
}
