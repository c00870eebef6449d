/** What a replica's summary says, line by line, in the terms of its protocol. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { committedIndexOf, isCountingVotes } from '#runtime/cluster/seat-view.ts';
import { roleLabelOf, voteCountOf } from '#ui/cluster/model/seat-text.ts';
import type { ProtocolUi } from './protocol-ui.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';

export interface SummaryField {
  readonly label: string;
  readonly value: string;
  /** The term or view that this field refers to. The field is drawn in the colour of that term or view. */
  readonly era?: number;
}

const capital = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1);

export function summaryFieldsOf(
  summary: ReplicaSummary,
  { terms, progress }: Pick<ProtocolUi, 'terms' | 'progress'>,
  { quorum, nameOf }: { readonly quorum: number; readonly nameOf: (id: ReplicaId) => string },
): readonly SummaryField[] {
  const name = (id: ReplicaId | null): string => (id === null ? 'nobody' : nameOf(id));
  const { term, votes, lastIndex } = summary;
  if (summary.keys !== undefined) return [{ label: 'Keys', value: `${summary.keys}` }];
  const facts: (SummaryField | null)[] = [
    { label: 'Role', value: roleLabelOf(summary, terms) },
    { label: capital(terms.era), value: `${term}`, era: term },
    summary.instances ? null : { label: terms.knownLeaderLabel, value: name(summary.leader) },
    terms.votedForLabel === null
      ? null
      : { label: terms.votedForLabel, value: name(summary.votedFor) },
    !isCountingVotes(summary)
      ? null
      : {
          label: terms.votesReceivedLabel,
          value: `${voteCountOf(summary, quorum, terms)}: ${formatShortList(votes.map(nameOf), 31)}`,
        },
    summary.instances ? null : { label: terms.logs, value: `to ${terms.entry} ${lastIndex}` },
    {
      label: capital(terms.committedWord),
      value: `to ${terms.entry} ${committedIndexOf(summary)}`,
    },
  ];
  const works = progress(summary);
  return [
    ...facts,
    works && { label: summary.instances ? 'Now' : 'Works on', value: works.text },
  ].filter((fact) => fact !== null);
}
