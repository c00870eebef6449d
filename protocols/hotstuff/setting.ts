/** The configuration that all replicas of one cluster share, and the quorum sizes derived from it. */
import type { ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import { byzantineQuorum, faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Switch } from '#protocols/shared/contract/switches.ts';
import type { LeaderRotation } from './chained.ts';
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import {
  cutIntoChunks,
  type ChunkedState,
  chunkedStateOf,
} from '#protocols/shared/kit/certified-state.ts';
import { digestSchema, sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import {
  serviceCheckpointSchema,
  type Service,
} from '#protocols/shared/contract/service/service.ts';
import { parseSlices } from '#protocols/shared/kit/encoding/slices.ts';
import type { Node } from './certificates.ts';

// The optional features (switches) of HotStuff: the pacemaker (C31), the leaders (C28, C35), and the form of certificates.

/** The number of consecutive views that a steady leader leads. */
const viewsPerLeader = 4;

export const linearViewChangeSwitch: Switch = {
  name: 'linear-view-change',
  title: 'Linear view change',
  benefit:
    'A timeout goes to one collector, and a dead leader is given up sooner. Otherwise it goes to all, as in Diem.',
  costs:
    'If the collector fails too, the timeouts go to all a little later. Bytes still grow with n².',
  isOnInRooms: true,
};

const skipFailedLeadersSwitch: Switch = {
  name: 'skip-failed-leaders',
  title: 'Skip failed leaders',
  benefit:
    'After a leader’s view has failed, others take its turns until it is back. Otherwise each of its turns costs a timeout.',
  costs:
    'The leader depends on the chain. A false claim to stand in for another leader is refused, but convicts nobody.',
  skipsAbsentLeaders: true,
  isOnInRooms: true,
};

const steadyLeadersSwitch: Switch = {
  name: 'steady-leaders',
  title: 'Steady leaders',
  benefit: `Each leads ${viewsPerLeader} views in a row. If one is down, the others still commit between its turns.`,
  costs: `A slow or lying leader has ${viewsPerLeader} views in a row, too.`,
  excludes: ['reputation'],
};

const reputationSwitch: Switch = {
  name: 'reputation',
  title: 'Leaders by reputation',
  benefit:
    'Only replicas that signed recently and did not just lead may lead. Absent ones are skipped.',
  costs:
    'Slow replicas may never lead. The leader depends on the chain, so proposing out of turn (E13) convicts nobody.',
  excludes: ['steady-leaders'],
  skipsSlowLeaders: true,
  // Among so many phones, some are always asleep.
  autoSeatsMin: 8,
};

const aggregatesSwitch: Switch = {
  name: 'aggregate-certificates',
  title: 'Certificates as BLS aggregates',
  benefit:
    'A certificate is one signature of 48 bytes and a bitmap of the signers, however many sign. Otherwise it lists every signature.',
  costs:
    'Checking a certificate takes milliseconds, not a fraction of one. A false share is found only when the whole fails.',
};

/** The switches of all three variants. */
export const switches: readonly Switch[] = [
  skipFailedLeadersSwitch,
  steadyLeadersSwitch,
  reputationSwitch,
  aggregatesSwitch,
];

/** Certificates are lists of signed votes, unless the switch for aggregates is on. */
export function certificateFormOf(enabled: readonly string[] = []): CertificateForm {
  return enabled.includes(aggregatesSwitch.name) ? 'aggregate' : 'list';
}

/** Timeouts go to all, as in DiemBFT, unless the switch for the linear view change is on. */
export function pacemakerOf(enabled: readonly string[] = []): Pacemaker {
  return enabled.includes(linearViewChangeSwitch.name) ? 'linear' : 'diem';
}

/** The leader changes with each view, unless a switch chooses steady leaders or reputation. */
export function leaderRotationOf(enabled: readonly string[] = []): LeaderRotation {
  if (enabled.includes(reputationSwitch.name)) return { type: 'reputation' };
  return {
    type: 'round-robin',
    views: enabled.includes(steadyLeadersSwitch.name) ? viewsPerLeader : 1,
  };
}

/** A leader keeps its turns whatever becomes of its views, unless the switch that skips it is on. */
export function skipsFailedLeaders(enabled: readonly string[] = []): boolean {
  return enabled.includes(skipFailedLeadersSwitch.name);
}

/** The number of views in a row that each leader has. */
export function viewsPerTurn(rotation: LeaderRotation): number {
  return rotation.type === 'round-robin' ? rotation.views : 1;
}

/** The number of views in which each replica has one turn. */
export function viewsPerRound({ voters, rotation }: Pick<Setting, 'voters' | 'rotation'>): number {
  return voters.length * viewsPerTurn(rotation);
}

export interface Setting {
  /** The voters, in the order of the roster. */
  readonly voters: readonly ReplicaId[];
  /** Each voter's index in `voters`. */
  readonly voterIndex: ReadonlyMap<ReplicaId, number>;
  readonly rotation: LeaderRotation;
  /** Whether a leader loses turns after its view has failed (C35). */
  readonly skipsFailedLeaders: boolean;
  readonly pacemaker: Pacemaker;
  readonly certificates: CertificateForm;
  /** K: blocks between two checkpoints (C14). */
  readonly checkpointEvery: number;
}

/** The form of certificates: a list of the votes, or an aggregate of their shares. */
export type CertificateForm = 'list' | 'aggregate';

export type Pacemaker = 'diem' | 'linear';

export type HotStuffOptions = Omit<Setting, 'voters' | 'voterIndex'>;

export function settingOf(
  voters: readonly ReplicaId[],
  {
    rotation = { type: 'round-robin', views: 1 },
    skipsFailedLeaders = false,
    pacemaker = 'diem',
    certificates = 'list',
    checkpointEvery = limits.blocksPerCheckpoint,
  }: Partial<HotStuffOptions>,
): Setting {
  const voterIndex = new Map(voters.map((id, index) => [id, index]));
  return {
    voters,
    voterIndex,
    rotation,
    skipsFailedLeaders,
    pacemaker,
    certificates,
    checkpointEvery,
  };
}

/** The options that these switches choose. */
export function optionsOf(enabled: readonly string[] = []): Partial<HotStuffOptions> {
  return {
    rotation: leaderRotationOf(enabled),
    skipsFailedLeaders: skipsFailedLeaders(enabled),
    pacemaker: pacemakerOf(enabled),
    certificates: certificateFormOf(enabled),
  };
}

/** Takes checkpoints as often as the test world asks for snapshots, so that short runs have many. 0: the default. */
export function checkpointOptions({ every }: ScriptWorld['snapshots']): Partial<HotStuffOptions> {
  return every === 0 ? {} : { checkpointEvery: every };
}

/** n − f: any two quorums share an honest replica. */
export function quorumOf({ voters }: Pick<Setting, 'voters'>): number {
  return byzantineQuorum(voters.length);
}

/** f + 1: any set of this size includes an honest replica. */
export function weakQuorumOf({ voters }: Pick<Setting, 'voters'>): number {
  return faultsTolerated(voters.length) + 1;
}

// The state at a checkpoint as text: everything needed to continue executing, and the block to continue from (C15).
const checkpointStateSchema = v.strictObject({
  /** The digest of the last executed block. */
  block: digestSchema,
  height: integerSchema,
  view: integerSchema,
  justifyView: integerSchema,
  commandHeight: integerSchema,
  /** The number of executed commands. */
  index: integerSchema,
  service: serviceCheckpointSchema,
});

type CheckpointState = v.InferOutput<typeof checkpointStateSchema>;

/** The state after the block at `height`. */
export interface Snapshot extends ChunkedState {
  readonly height: number;
  /** The checkpoint digest that blocks carry: {@link stateDigest} of the chunks' digests. */
  readonly digest: string;
}

/** Hashes the digests of all chunks of a state, so that each chunk can be verified as it arrives (C15). */
export function stateDigest(chunkDigests: readonly string[]): string {
  return sha256Hex(`synod/hotstuff/state/1 ${chunkDigests.join(' ')}`);
}

/** Takes a snapshot after `node`, when `index` commands have executed. All replicas get the same snapshot. */
export function snapshotOf(node: Node, index: number, service: Service): Snapshot {
  const { digest: block, height, view, justifyView, commandHeight } = node;
  const state: CheckpointState = {
    block,
    height,
    view,
    justifyView,
    commandHeight,
    index,
    service: service.checkpoint(),
  };
  return snapshotFromChunks(height, cutIntoChunks(state));
}

/** The snapshot at `height` that consists of these chunks, with its digests. */
export function snapshotFromChunks(height: number, chunks: readonly string[]): Snapshot {
  const chunked = chunkedStateOf(chunks);
  return { height, digest: stateDigest(chunked.chunkDigests), ...chunked };
}

/** Parses the state in a snapshot's chunks; `null` if it is malformed. */
export function parseState({ height, chunks }: Snapshot): CheckpointState | null {
  const state = parseSlices(checkpointStateSchema, chunks);
  return state?.height === height ? state : null;
}
