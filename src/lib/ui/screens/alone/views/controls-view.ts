/** What the controls of one replica show at one moment of a simulated cluster. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { replicaPanelViewOf } from '#ui/panels/controls/replica-buttons.ts';
import { forensicsOf, type LiarView } from '#ui/cluster/lies/evidence/forensics.ts';
import { outageOf } from '#ui/panels/controls/fault-forecast.ts';
import { leaderActionsOf } from '#ui/panels/controls/leader-actions.ts';
import type { ControlsView } from '#ui/panels/controls/controls-view.ts';
import type { LieDescription } from '#ui/cluster/lies/lie-text.ts';
import { memberOfClient } from '#runtime/simulator/client-members.ts';
import type { TimelineFrame, ReplicaFrame } from '../frames/timeline-frame.ts';
import { machineViewsOf, type SimulationViewContext } from './simulated-picture.ts';

const wiped = {
  condition: 'halted',
  why: 'Its disk is wiped, so its seat stays empty until the cluster is changed.',
  forGood: true,
} as const;

const unrecorded = {
  condition: 'halted',
  why: 'The saved run has no recording of it at this moment, so it takes no part here.',
  forGood: true,
} as const;

/**
 * Builds the view of the controls for the replica `context.self`.
 * @param menu the protocol's lies; without it, active lies have no descriptions
 */
export function simulatedControlsView(
  frame: TimelineFrame,
  context: SimulationViewContext,
  menu: readonly LieDescription[] = [],
): ControlsView {
  const { protocol: name, switches } = context.genesis;
  const protocol = protocolNamed(name);
  const own = frame.replicas.find(({ id }) => id === context.self) as ReplicaFrame;
  const { condition, summary, faults, lies, firstLies } = own;
  const seats = machineViewsOf(frame, context);
  const { cluster, reports } = frame;
  const { membership } = cluster;
  const { voters, members } = membership;
  const self = context.self as ReplicaId;
  const forensics = forensicsOf({
    ...context,
    cluster,
    reports,
    lies,
    firstLies,
    menu,
    seats,
    isRunning: condition === 'running',
    isLoadingLies: false,
    mayLie: true,
  });
  const buttons = replicaPanelViewOf({
    ...outageOf(seats, { self, summary }, context.genesis),
    quorum: protocol.quorum(voters.length, switches),
    peers: seats.map(({ id }) => id).filter((id) => id !== self),
    machine: condition === 'wiped' ? wiped : condition === 'unknown' ? unrecorded : { condition },
    assumptionBroken: summary?.assumptionBroken ?? null,
    settings: own,
    unstoredWrites: own.unstored?.writes ?? 0,
    liar: forensics.liar as LiarView,
    frozen: false,
    wipeDisabledBecause: 'Its replica would come back as a newcomer, and that needs a room.',
    terms: protocol.terms,
  });
  return {
    header: headerOf(frame, context, voters.length),
    seats,
    faults,
    forensics,
    commands: commandsWithSenders(frame, context),
    commandBytesMax: Infinity,
    requestStatus: frame.requestStatus,
    replica: buttons,
    leadership: leaderActionsOf({
      protocol,
      membership,
      seats: seats.filter(({ id }) => members.includes(id)),
      newcomers: seats.filter(({ id }) => !members.includes(id)),
    }),
  };
}

/** The commands of all clients. Those that the replica's own client did not send name their sender. */
function commandsWithSenders(
  { commands, senders, replicas }: TimelineFrame,
  { self, name }: SimulationViewContext,
): ControlsView['commands'] {
  const own = replicas.findIndex(({ id }) => id === self);
  return commands.map((command) => {
    const client = senders.get(command.id) ?? own;
    return client === own ? command : { ...command, sender: name(memberOfClient(client)) };
  });
}

function headerOf(
  { writer }: TimelineFrame,
  { genesis: { protocol, switches, epoch, profile } }: SimulationViewContext,
  voters: number,
): ControlsView['header'] {
  return {
    protocol,
    switches,
    epoch,
    profile,
    voters,
    readModes: ['log', ...protocolNamed(protocol).readModes(switches)],
    unseatedBecause: '',
    lies: true,
    writing: writer?.isOn ? 'on' : 'off',
    writingBlocker: null,
  };
}
