import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { ReplayedRun } from './replay.ts';

/** The names that a saved run has for the seats of `genesis`, in their order. */
export function seatNamesInRun(
  { run, incarnations }: Pick<ReplayedRun, 'run' | 'incarnations'>,
  { roster }: Genesis,
): Map<MemberId, string> {
  const recorded = incarnations.map(({ head }) => [head.member, head.name] as const);
  const names = new Map([...recorded, ...run.names]);
  return new Map(
    roster.map(({ id, name }, i) => [id, name ?? names.get(id) ?? `Replica ${i + 1}`]),
  );
}
