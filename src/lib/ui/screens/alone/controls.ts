/** What the controls of one replica show at one moment of a simulated cluster. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { replicaViewOf } from '#ui/panels/controls/buttons.ts';
import { forensicsOf, type LiarView } from '#ui/cluster/lies/forensics.ts';
import { waitMsWithout } from '#ui/panels/controls/forecast.ts';
import { leadershipOf } from '#ui/panels/controls/leadership.ts';
import type { ControlsView } from '#ui/panels/controls/view.ts';
import type { SeatView } from '#ui/cluster/model/seat.ts';
import type { Frame, ReplicaFrame } from './frame.ts';
import { machinesOf, membershipOf, type WorldCast } from './picture.ts';

const wiped = {
  condition: 'halted',
  why: 'Its disk is wiped, so its seat stays empty until the next epoch.',
  forGood: true,
} as const;

/** Of `cast.self`. */
export function controlsOf(frame: Frame, cast: WorldCast): ControlsView {
  const { protocol: name, switches, epoch } = cast.genesis;
  const protocol = protocolNamed(name);
  const replica = (id: string | null) => frame.replicas.find((one) => one.id === id);
  const own = replica(cast.self) as ReplicaFrame;
  const { condition, summary, faults, lies } = own;
  const seats = machinesOf(frame, cast);
  const membership = membershipOf(frame, cast.genesis);
  const { voters, members } = membership;
  const present = seats
    .filter((seat) => voters.includes(seat.id) && takesPart(seat, seats))
    .map(({ id }) => id);
  const self = cast.self as ReplicaId;
  const forensics = forensicsOf({
    ...cast,
    voters,
    lies,
    convictions: frame.convictions,
    fork: frame.fork,
    isRunning: condition === 'running',
    isLoadingLies: false,
    mayLie: true,
    reports: frame.reports,
    declarationOf: (id) => ({
      behaviours: [...(replica(id)?.lying ?? [])],
      lostDisk: replica(id)?.condition === 'wiped',
      lostWrites: replica(id)?.hasLostWrites ?? false,
    }),
  });
  const buttons = replicaViewOf({
    quorum: protocol.quorum(voters.length, switches),
    others: present.filter((id) => id !== self).length,
    peers: seats.length - 1,
    isVoter: voters.includes(self),
    machine: condition === 'wiped' ? wiped : { condition },
    waitMs: waitMsWithout({ self, summary, voters, present }, cast.genesis),
    settings: own,
    unstoredWrites: own.unstored?.writes ?? 0,
    liar: forensics.liar as LiarView,
    frozen: false,
    diskKeptBecause: 'Its replica would come back as a newcomer, and that needs a room.',
    words: protocol.terms,
  });
  const ways = ['log', ...protocol.reads(switches)] as const;
  return {
    header: {
      protocol: name,
      switches,
      epoch,
      ways,
      voters: voters.length,
      unseatedBecause: '',
      profile: cast.genesis.profile,
      lies: true,
    },
    seats,
    faults,
    forensics,
    commands: frame.commands,
    asked: frame.asked,
    replica: buttons,
    leadership: leadershipOf({
      protocol,
      membership,
      seats: seats.filter(({ id }) => members.includes(id)),
      newcomers: seats.filter(({ id }) => !members.includes(id)),
    }),
  };
}

export const isCutOff = ({ faults }: SeatView, all: readonly SeatView[]): boolean =>
  all.length > 1 && faults.filter(({ cut }) => cut === 'both').length === all.length - 1;

const takesPart = (seat: SeatView, all: readonly SeatView[]): boolean =>
  seat.condition === 'running' &&
  !seat.summary?.isRecovering &&
  (seat.mine || !isCutOff(seat, all));
