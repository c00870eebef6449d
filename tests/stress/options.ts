import type { ProtocolName } from '#protocols/registry.ts';
import type { ProfileName } from '#protocols/shared/contract/timing.ts';

interface AllOptions {
  /** Crashes, or pairs of rounds. */
  readonly runs: number;
  readonly profile: ProfileName;
  readonly seed: number;
  readonly minutes: number;
  readonly protocol: ProtocolName;
}

/** The options of one stress check: those that always have a value, and those that have no default. */
export type StressOptions<
  Always extends keyof AllOptions,
  Optional extends keyof AllOptions = never,
> = Pick<AllOptions, Always> & Partial<Pick<AllOptions, Optional>>;
