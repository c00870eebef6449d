/** A still picture of a cluster, small enough for a card. Seats are numbered clockwise from 0 at the top. */
export interface ClusterSketchData {
  readonly seats: number;
  /** Indexes into the palette of terms, from 0 to 5: one for all seats, or one per seat. */
  readonly colours?: readonly number[];
  readonly leaders?: readonly number[];
  readonly crashed?: readonly number[];
  readonly liars?: readonly number[];
  /** The seats that are partitioned from the rest of the cluster. */
  readonly cutOff?: readonly number[];
}
