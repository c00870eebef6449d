/** Scripts with captions, for people who watch them. They stop where there is something to see. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Script, ScriptStep } from './schedule.ts';

export interface CaptionedStop {
  readonly at: Ticks;
  /** The label of this stop's button, in a few words. */
  readonly title: string;
  /** The steps of the alternative ending that contains this stop. Absent: the stop is in the main script. */
  readonly steps?: readonly ScriptStep[];
  /** What there is to see at this moment, in a sentence or two. */
  readonly text: string;
  /** The slot that the text is about, for a protocol's picture that shows one slot. */
  readonly slot?: number;
}

/** One way to play the script. */
export interface ScenarioVersion {
  /** The version's label, such as `With the rule`; empty if the scenario has only one version. */
  readonly title: string;
  /** The planted bug of all replicas; `null`: they are honest. */
  readonly bug: string | null;
  /** The moments at which playback stops to show a caption, earliest first. */
  readonly stops: readonly CaptionedStop[];
}

export interface ScenarioTask {
  readonly text: string;
  /** Whether the task is done, given each machine's summary. Absent in the last task, which says what was learned. */
  readonly isDone?: (replicas: readonly (ReplicaSummary | null)[]) => boolean;
}

export interface Scenario {
  /** The scenario's id: lowercase words with hyphens. It is part of the URL, so it must never change. */
  readonly name: string;
  /** The scenario's subject, in a few words. */
  readonly title: string;
  /** The caption before anything has happened. */
  readonly intro?: string;
  readonly script: Script;
  /** Set if the scenario opens with the ring and the protocol's picture, even if its script freezes the clocks. */
  readonly showsPicture?: true;
  /** Set if the logs are the scenario's large picture, with a row for each replica. */
  readonly showsLogRows?: true;
  /** For a scenario that people play themselves: what to do, in order. They begin at the end of the script. */
  readonly tasks?: readonly ScenarioTask[];
  readonly versions: readonly ScenarioVersion[];
}
