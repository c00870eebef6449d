/** What the sign of a replica shows, as plain data. */
import type { SignSymbol } from './symbols.ts';

export interface ReplicaLook {
  /** The colour of its era. */
  readonly fill: string;
  /** A leader has a crown and a thick edge, a candidate a dashed one. */
  readonly role?: 'leader' | 'candidate' | undefined;
  /** Both are grey. `down` is known; `unknown` has no recent news. */
  readonly state?: 'down' | 'unknown' | undefined;
  /** A dashed halo if it says that it lies, a solid one if that is proven. */
  readonly liar?: 'declared' | 'convicted' | null | undefined;
  /** A small word above `text`: `term`. */
  readonly caption?: string | undefined;
  /** Its era, or its initials. Never translated. */
  readonly text?: string | undefined;
  /** Puts `text` into the dark pill of one's own replica. */
  readonly isMine?: boolean | undefined;
  /** Stands in place of `text`. */
  readonly symbol?: SignSymbol | undefined;
  /** At the lower right. */
  readonly badge?: SignSymbol | undefined;
  /** At the lower left, in the colour of a failure. */
  readonly alarm?: SignSymbol | undefined;
}
