/** Counts what crashes and lies have done to the groups under one protocol. Pure. */
import { protocolNamed } from '#protocols/registry.ts';
import type { GroupTally, ProtocolTallies } from '#runtime/room/split/table-schema.ts';
import { groupLimits, type GroupResult } from '#runtime/hall/group-messages.ts';

export const mergeTallies = (a: GroupTally, b: GroupTally): GroupTally => ({
  replacedLeader: a.replacedLeader || b.replacedLeader,
  lostQuorum: a.lostQuorum || b.lostQuorum,
  hadLiar: a.hadLiar || b.hadLiar,
  wasBeyondTolerance: a.wasBeyondTolerance || b.wasBeyondTolerance,
  wasBroken: a.wasBroken || b.wasBroken,
  convicted: [...new Set([...a.convicted, ...b.convicted])].slice(0, groupLimits.seatsMax),
});

export const hasFaults = ({ tallies }: ProtocolTallies): boolean =>
  tallies.some((one) => one && (one.replacedLeader || one.lostQuorum || one.hadLiar));

export function groupResultOf({ protocol, tallies: byGroup }: ProtocolTallies): GroupResult {
  const tallies = byGroup.filter((one) => one !== null);
  const beyond = tallies.filter(({ wasBeyondTolerance }) => wasBeyondTolerance);
  const others = tallies.filter((tally) => !beyond.includes(tally));
  const brokenAmong = (some: readonly GroupTally[]) =>
    some.filter(({ wasBroken }) => wasBroken).length;
  return {
    protocol: protocolNamed(protocol).title,
    replacedLeader: tallies.filter(({ replacedLeader }) => replacedLeader).length,
    lostQuorum: tallies.filter(({ lostQuorum }) => lostQuorum).length,
    clusters: others.length,
    withLiar: others.filter(({ hadLiar }) => hadLiar).length,
    broken: brokenAmong(others),
    beyondTolerance: { clusters: beyond.length, broken: brokenAmong(beyond) },
    convicted: new Set(tallies.flatMap(({ convicted }) => convicted)).size,
  };
}
