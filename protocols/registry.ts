/** The only place that names concrete protocols: one line each. It has their outlines; `load.ts` loads a core. */
import { more } from '#more-protocols';
import { benOrOutline } from './benor/outline.ts';
import { commonCoinOutline } from './commoncoin/outline.ts';
import {
  type BuiltInOutline,
  hasLog,
  type ProtocolVariant,
  type Protocol,
  type ProtocolOutline,
} from './shared/contract/protocol.ts';
import { votersMinOf } from './shared/contract/switches.ts';
import { generalsOutline } from './generals/outline.ts';
import { basicHotStuffOutline, hotStuffOutline, jolteonOutline } from './hotstuff/outline.ts';
import { honeyBadgerOutline } from './honeybadger/outline.ts';
import { noConsensusOutline } from './noconsensus/outline.ts';
import { ownRoomOutline } from './own/room-outline.ts';
import { fastPaxosOutline, multiPaxosOutline, paxosOutline } from './paxos/outline.ts';
import { pbftLie } from './pbft/faults/lie-ids.ts';
import { pbftOutline } from './pbft/outline.ts';
import { raftLie } from './raft/faults/lie-ids.ts';
import { raftOutline } from './raft/outline.ts';
import { tendermintOutline } from './tendermint/outline.ts';
import { vrOutline } from './vr/outline.ts';
import { zabOutline } from './zab/outline.ts';

export const protocols = {
  raft: raftOutline,
  paxos: paxosOutline,
  multipaxos: multiPaxosOutline,
  fastpaxos: fastPaxosOutline,
  vr: vrOutline,
  zab: zabOutline,
  pbft: pbftOutline,
  tendermint: tendermintOutline,
  hotstuff: hotStuffOutline,
  jolteon: jolteonOutline,
  basichotstuff: basicHotStuffOutline,
  generals: generalsOutline,
  benor: benOrOutline,
  commoncoin: commonCoinOutline,
  honeybadger: honeyBadgerOutline,
  noconsensus: noConsensusOutline,
  ...more,
} as const;

/** A built-in protocol: the simulator, lessons and pages can run its core. */
export type ProtocolName = keyof typeof protocols;
/** The host's view of a protocol: its messages, state and notes are opaque. */
export type AnyProtocol = Protocol<unknown, unknown, unknown>;
export type AnyBuiltInOutline = BuiltInOutline<unknown, unknown, unknown>;
export type AnyOutline = ProtocolOutline<unknown, unknown, unknown>;

export const protocolNames = Object.keys(protocols) as ProtocolName[];

const roomProtocols = { ...protocols, own: ownRoomOutline } as const;

/**
 * The protocols that a room can run. In `own`, each seat runs a student's file. The registry has only the outline of
 * `own`, because such a file must run in a sandbox, in a thread that can be terminated.
 */
export type RoomProtocolName = keyof typeof roomProtocols;

/** The valid protocol names. Schemas use them to validate the name in a genesis, which is untrusted input. */
export const roomProtocolNames = Object.keys(roomProtocols) as RoomProtocolName[];

export const isBuiltIn = (name: RoomProtocolName): name is ProtocolName => name in protocols;

/** The protocols that are shown side by side until somebody chooses others. */
export const defaultComparison: readonly ProtocolName[] = ['raft', 'multipaxos', 'vr', 'zab'];

/** The BFT protocols that are shown side by side by default. */
export const bftComparison: readonly ProtocolName[] = ['pbft', 'tendermint', 'hotstuff'];

/** A consistent store and an available one, shown side by side for the CAP theorem. */
export const capComparison: readonly ProtocolName[] = ['raft', 'noconsensus'];

/** The protocol that runs until somebody chooses another one. */
export const defaultProtocol: ProtocolName = 'raft';

export function protocolNamed(name: ProtocolName): AnyBuiltInOutline;
export function protocolNamed(name: RoomProtocolName): AnyOutline;
export function protocolNamed(name: RoomProtocolName): AnyOutline {
  return roomProtocols[name];
}

/** The smallest cluster size that tolerates one faulty replica when the `enabled` switches are on. */
export function seatsForOneFault(name: RoomProtocolName, enabled: readonly string[] = []): number {
  const protocol = protocolNamed(name);
  let seats = votersMinOf(protocol, enabled);
  while (protocol.quorum(seats, enabled) >= seats) seats++;
  return seats;
}

/** The switches that are on in a free room or a demo of any size, until somebody turns them off. */
export function defaultRoomSwitches(name: RoomProtocolName): string[] {
  return protocolNamed(name).switches.flatMap((option) => (option.isOnInRooms ? option.name : []));
}

/** The switches of a free room that has just chosen this protocol, including those that follow its size. */
export function defaultSwitchChoice(name: RoomProtocolName) {
  const automatic = protocolNamed(name).switches.filter((option) => option.autoSeatsMin);
  return {
    switches: defaultRoomSwitches(name),
    autoSwitches: automatic.map((option) => option.name),
  };
}

export interface ProtocolChoice<Name = ProtocolName> extends Omit<ProtocolVariant, 'familyTitle'> {
  readonly name: Name;
}

/** A protocol with all its variants (`forms`). People choose the family first, and then the variant. */
export interface ProtocolFamily<Name = ProtocolName> {
  readonly title: string;
  /** One sentence that says when to choose this protocol. */
  readonly promise: string;
  /** Whether the protocol's replicas sign their messages, as those of BFT protocols do. */
  readonly signed: boolean;
  readonly hasClients: boolean;
  readonly hasLog: boolean;
  /**
   * Replicas that *Try alone* starts: the fewest that tolerate one Byzantine replica, or five if the protocol tolerates
   * none.
   */
  readonly demoSeats: number;
  /** The variants of the protocol. The first one is the default. */
  readonly forms: readonly [ProtocolChoice<Name>, ...ProtocolChoice<Name>[]];
}

function familyTitleOf(name: RoomProtocolName): string {
  const { variant, title } = protocolNamed(name);
  return variant?.familyTitle ?? title;
}

function familiesOf<Name extends RoomProtocolName>(names: readonly Name[]): ProtocolFamily<Name>[] {
  return [...new Set(names.map(familyTitleOf))].map((title) => {
    const choices = names
      .filter((name) => familyTitleOf(name) === title)
      .map((name) => {
        const { variant, whenToChoose } = protocolNamed(name);
        return { name, title, description: whenToChoose, ...variant };
      });
    const forms = choices as [ProtocolChoice<Name>, ...ProtocolChoice<Name>[]];
    const first = protocolNamed(forms[0].name);
    const { whenToChoose: promise, signed, instances } = first;
    const demoSeats = signed ? seatsForOneFault(forms[0].name) : 5;
    return {
      title,
      promise,
      signed,
      hasClients: !instances,
      hasLog: hasLog(first),
      demoSeats,
      forms,
    };
  });
}

export const families: readonly ProtocolFamily[] = familiesOf(protocolNames);
export const roomFamilies: readonly ProtocolFamily<RoomProtocolName>[] = [
  ...families,
  ...familiesOf(['own']),
];

/** The protocol family that the variant `name` belongs to. */
export function familyOf(name: ProtocolName): ProtocolFamily;
export function familyOf(name: RoomProtocolName): ProtocolFamily<RoomProtocolName>;
export function familyOf(name: RoomProtocolName): ProtocolFamily<RoomProtocolName> | undefined {
  return roomFamilies.find(({ forms }) => forms.some((form) => form.name === name));
}

/** The ids of the lies that the experiments of groups deal out. */
export const dealtLies = {
  twoWords: { raft: raftLie.twoWords, pbft: pbftLie.twoWords },
  voteForBoth: pbftLie.voteForBoth,
} as const;
