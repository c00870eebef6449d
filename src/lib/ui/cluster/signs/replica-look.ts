/** What the sign of a replica shows, as plain data. */
import type { SignSymbol } from './symbols.ts';

export interface ReplicaLook {
  /** The fill colour, which shows the replica's last write, or else its term or view. */
  readonly fill: string;
  /** A leader has a crown and a thick edge, a candidate a dashed one. */
  readonly role?: 'leader' | 'candidate' | undefined;
  /** Makes the replica grey. `down` means that it is known to be down; `unknown`, that it has no recent reports. */
  readonly state?: 'down' | 'unknown' | undefined;
  /** Whether the fill is pale, because the copy that it shows may be out of date. */
  readonly isFaded?: boolean | undefined;
  /** Whether the replica disagrees with another on what is committed. Its edge then has the failure colour. */
  readonly isForked?: boolean | undefined;
  /** Marks a liar with a halo: dashed if the replica declares that it lies, solid if a lie is proven. */
  readonly liar?: 'declared' | 'convicted' | null | undefined;
  /** A small label above the text in the circle, such as "term" or a key. */
  readonly caption?: string | undefined;
  /** Whether `caption` is somebody's text, which is never translated. */
  readonly isCaptionVerbatim?: boolean | undefined;
  /** The text in the circle: a written word, a term or view, or initials. It is never translated. */
  readonly text?: string | undefined;
  /** Whether `text` is a written word. Words are smaller than numbers, so that short and long ones look alike. */
  readonly isWord?: boolean | undefined;
  /** The term or view, small, below `text`. With a `colour`, it stands out. */
  readonly era?: { readonly text: string; readonly colour?: string | undefined } | undefined;
  /** A word that the replica holds but has not executed. It is drawn in place of `era`, and never translated. */
  readonly pending?: { readonly text: string; readonly colour: string } | undefined;
  /** Whether this is the user's own replica, whose `text` gets a dark background. */
  readonly isMine?: boolean | undefined;
  /** A symbol to show instead of `text`. */
  readonly symbol?: SignSymbol | undefined;
  /** The symbol of the badge at the lower right. */
  readonly badge?: SignSymbol | undefined;
  /** The symbol of the badge at the lower left, which has the failure colour. */
  readonly alarm?: SignSymbol | undefined;
}
