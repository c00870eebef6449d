/** How many liars a cluster tolerates, and whether it has more. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isBuiltIn, protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { Membership } from '#runtime/membership/membership.ts';
import type { FaultDeclaration } from '#runtime/reports/fault-declaration.ts';

/** The number of liars that a cluster of this size tolerates: the matching replies that a client needs, minus 1. */
export function liarsTolerated(
  {
    protocol,
    switches,
  }: { readonly protocol: RoomProtocolName; readonly switches: readonly string[] },
  voters: number,
): number {
  const { repliesNeeded, instances } = protocolNamed(protocol);
  // In a protocol with a log, a switch may raise the number of replies, but it never changes f.
  return repliesNeeded(voters, instances ? switches : []) - 1;
}

interface DeclaredEpoch {
  readonly genesis: Genesis;
  readonly membership: Membership;
  readonly declarationOf: (id: MemberId) => FaultDeclaration;
}

/** Whether the epoch has a planted bug, students' files, or more declared faults than it tolerates. */
export function isEpochUnsafe({ genesis, membership, declarationOf }: DeclaredEpoch): boolean {
  const { voters } = membership;
  const faulty = voters.filter((id) => isDeclaredFaulty(declarationOf(id)));
  const mayBeWrong = genesis.bug !== null || !isBuiltIn(genesis.protocol);
  return mayBeWrong || faulty.length > liarsTolerated(genesis, voters.length);
}

export const isDeclaredFaulty = ({ behaviours, hasLied, lostWrites }: FaultDeclaration): boolean =>
  behaviours.length > 0 || hasLied || lostWrites;
