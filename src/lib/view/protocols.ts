/** What screens draw for each protocol. All have their own terms; some also have a picture. */
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import BasicTree from './hotstuff/BasicTree.svelte';
import ChainedTree from './hotstuff/ChainedTree.svelte';
import JolteonTree from './hotstuff/JolteonTree.svelte';
import { votesCollected as progress } from './hotstuff/progress.ts';
import Ballots from './paxos/Ballots.svelte';
import SlotMatrix from './pbft/SlotMatrix.svelte';
import { progressOf } from './pbft/slots.ts';
import type { Picture, ProtocolScreen } from './protocol-screen.ts';
import LogChoice from './vr/LogChoice.svelte';
import Phases from './zab/Phases.svelte';

/** By the protocol's name. The others have only the table of their logs. */
const pictures: Readonly<Record<string, Partial<Picture>>> = {
  paxos: { closeUp: Ballots },
  multipaxos: { closeUp: Ballots },
  fastpaxos: { closeUp: Ballots },
  vr: { closeUp: LogChoice },
  zab: { closeUp: Phases },
  pbft: { closeUp: SlotMatrix, progress: progressOf },
  hotstuff: { closeUp: ChainedTree, progress },
  jolteon: { closeUp: JolteonTree, progress },
  basichotstuff: { closeUp: BasicTree, progress },
};

export function screenOf(name: ProtocolName): ProtocolScreen {
  const { terms } = protocolNamed(name);
  const { closeUp = null, progress = () => null } = pictures[name] ?? {};
  return { terms, closeUp, progress };
}
