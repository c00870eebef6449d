/** The three variants of Paxos with their cores, as a replica's worker loads them. */
import type { Protocol, ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { PaxosNote } from './events.ts';
import type { PaxosMessage } from './messages.ts';
import {
  fastPaxosOutline,
  multiPaxosOutline,
  paxosOutline,
  type PaxosOutline,
  uncoordinatedSwitch,
} from './outline.ts';
import { createReplica } from './replica.ts';
import type { Setting } from './rules.ts';
import type { PaxosState } from './state.ts';

export type PaxosProtocol = Protocol<PaxosMessage, PaxosState, PaxosNote>;

/** The setting of the variant with this name, under the switches of `context`. */
export function settingOf(name: string, context: ReplicaContext): Setting {
  if (name === 'paxos') return { hasLeader: false, fastStepCount: 0 };
  if (name !== 'fastpaxos') return { hasLeader: true, fastStepCount: 0 };
  return {
    hasLeader: true,
    fastStepCount: context.switches?.includes(uncoordinatedSwitch) ? 2 : 1,
  };
}

const withCore = (outline: PaxosOutline): PaxosProtocol => ({
  ...outline,
  create: (context) => createReplica(context, settingOf(outline.name, context)),
});

export const paxos = withCore(paxosOutline);
export const multiPaxos = withCore(multiPaxosOutline);
export const fastPaxos = withCore(fastPaxosOutline);
