/** How a timeline names people, and shows what they have typed. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { bidiIsolate } from '#protocols/shared/contract/display/words.ts';
import { isSampleText } from '#runtime/controls/sample-commands.ts';
import { pseudonymsOf } from '#runtime/saved-run/anonymizer.ts';
import { clientOfMember } from '#runtime/simulator/client-members.ts';
import type { UntrustedTextFilter } from '#ui/cluster/model/untrusted/text-filter.ts';
import type { TimelineRecorder } from './timeline-recorder.ts';

export interface Wording {
  readonly nameOf: (id: MemberId) => string;
  readonly filter: UntrustedTextFilter;
}

/** As the screen shows it. Only a live room has a filter. */
export const wordingOf = (
  { source }: TimelineRecorder,
  filter: UntrustedTextFilter = (data) => data,
): Wording => ({ nameOf: (id) => bidiIsolate(filter(source.name(id))), filter });

/** The fields of commands and results that hold keys and values. */
const typedFields = new Set(['key', 'value', 'expected']);

/** As a workshop's file has it: `Replica 1` for a person, and `word 1` for what somebody has typed. */
export function anonymousWordingOf({ epochs }: TimelineRecorder, { filter }: Wording): Wording {
  const seats = epochs.flatMap(({ cluster }) => cluster.genesis.roster.map(({ id }) => id));
  const pseudonymOf = pseudonymsOf(seats);
  const numbers = new Map<string, number>();
  const anonymize = (data: unknown, field = ''): unknown => {
    if (Array.isArray(data)) return data.map((part: unknown) => anonymize(part));
    if (typeof data === 'object' && data !== null)
      return Object.fromEntries(
        Object.entries(data).map(([name, part]) => [name, anonymize(part, name)]),
      );
    if (typeof data !== 'string' || !typedFields.has(field) || isSampleText(data)) return data;
    if (!numbers.has(data)) numbers.set(data, numbers.size + 1);
    return `word ${numbers.get(data)}`;
  };
  return {
    nameOf(id) {
      const simulated = clientOfMember(id);
      return simulated === null ? pseudonymOf(id) : `Client ${simulated + 1}`;
    },
    filter: (data) => anonymize(filter(data)) as typeof data,
  };
}
