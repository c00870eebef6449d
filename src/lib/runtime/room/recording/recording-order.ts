/** What the facilitators have ordered about recording. It covers the replicas' recordings and the screens' chronicles. */
import type { RoomConfig } from '../config/room-config.ts';

export type RecordingOrder = Pick<RoomConfig, 'recorded' | 'keepsRun' | 'runDeletions'>;

/** Whether tabs may have anything of the run. Up to 0.7.0 no config had `keepsRun`, and a stop deleted the run. */
export const isRunKept = (order: RecordingOrder | null): boolean =>
  order !== null && (order.recorded || order.keepsRun === true);

/** Whether `order` deletes what was recorded while its `runDeletions` were `deletions`. */
export const deletesRun = (order: RecordingOrder, deletions: number): boolean =>
  !isRunKept(order) || deletions !== (order.runDeletions ?? 0);
