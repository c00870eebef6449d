/** A saved run on a stage. Its first pictures show while the later ones are still being built. */
import type { RecordedStepFinder } from '#ui/cluster/diagram/recorded-steps.ts';
import type { SimulationSetup } from '#ui/screens/alone/simulated-cluster.svelte.ts';
import type { StageHistory } from '#ui/cluster/time/stage-history.ts';

/** What a player needs of its file, besides the pictures. */
export interface SavedRoomSource {
  /** The room's code; empty if the file is anonymous. */
  readonly code: string;
  /** One sentence for each thing that the chronicle lacks. */
  readonly gaps: readonly string[];
  readonly findStep: RecordedStepFinder;
  /** A simulated cluster that continues from `moment`, in ms since 1970. Rejects with the reason if none can. */
  readonly continueFrom: (moment: number) => Promise<SimulationSetup>;
  /** Stops all work on the file. */
  readonly close: () => void;
}

export class SavedRoom {
  run: StageHistory;
  /** How much of the file has been drawn, from 0 to 1; `null` once that has ended. */
  share = $state<number | null>(0);
  /** Why the rest of the file cannot be shown; empty if it can. */
  problem = $state('');
  readonly source: SavedRoomSource;

  constructor(source: SavedRoomSource, run: StageHistory) {
    this.source = source;
    this.run = $state.raw(run);
  }
}
