/** The types of a candidate headline, which describes one situation. headline.ts chooses among the candidates. */
import type { Rationale } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

export type HeadlineTopic =
  | 'frozen'
  | 'cluster change'
  | 'harm'
  | 'conviction'
  | 'own lie'
  | 'lie'
  | 'own fault'
  | 'partition'
  | 'no quorum'
  | 'standstill'
  | 'failing file'
  | 'election'
  | 'new leader'
  | 'absence'
  | 'links'
  | 'left alone'
  | 'behind'
  | 'device'
  | 'starting'
  | 'unrecorded'
  | 'calm';

/** The button beside a headline. `proof` opens the evidence; `pbft` restarts the room under PBFT. */
export type HeadlineOffer = 'proof' | 'pbft';

export interface HeadlineLine {
  readonly topic: HeadlineTopic;
  /** The title: a statement, drawn in the colour of {@link tone}, and optionally its consequence. */
  readonly title: readonly [statement: string, consequence?: string];
  /** The explanation below the title, in one or two sentences. */
  readonly reason: string;
  /** The colour of the statement. `grey` means that this screen lacks information. */
  readonly tone: 'plain' | 'warning' | 'fail' | 'grey';
  /** The explanation that the headline's "Why?" button opens. */
  readonly why: Rationale;
  /** The absent replica that the title is about, if it does not use the usual sentence for an absence. */
  readonly subject?: ReplicaId;
  /** The seats whose students' files this headline blames. */
  readonly blamed?: readonly ReplicaId[];
}

/** A button that offers a remedy for a broken cluster, or for a student's code that the headline blames. */
export interface HeadlineRemedy {
  readonly label: string;
  readonly onPress: () => void;
}

export const titleText = ({ title }: Pick<HeadlineLine, 'title'>): string => title.join(' ').trim();

/** The title and the reason. */
export const wordsOf = (line: HeadlineLine): string => `${titleText(line)} ${line.reason}`;
