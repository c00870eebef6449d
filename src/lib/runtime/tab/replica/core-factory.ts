/** Creates the cores of one replica: the one that runs in a tab, those that its lies use, and those of a replay. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext, StateQueries } from '#protocols/shared/contract/protocol.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import type { StoreSnapshot } from '#protocols/shared/contract/service/state-machine.ts';
import type { Sandbox } from '#protocols/shared/contract/sandbox.ts';
import type { AuthorOutput } from '#protocols/own/room-replica.ts';
import { loadProtocol } from '#protocols/load.ts';
import type { AnyOutline, AnyProtocol } from '#protocols/registry.ts';
import type { AnyReplica } from './switchable-replica.ts';
import type { EpochConfig } from '../worker-messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** The protocol of an epoch, as the thread that runs its core has it. `own` has no core but a student's file. */
export type EpochProtocol = AnyProtocol | (AnyOutline & StateQueries<unknown, unknown>);

/** Rejects if the protocol's files do not load. */
export async function loadEpochProtocol(
  epoch: Pick<EpochConfig, 'protocol' | 'protocolFolder'>,
): Promise<EpochProtocol> {
  if (epoch.protocol === 'own')
    return (await import('#protocols/own/room-outline.ts')).ownRoomOutline;
  return loadProtocol({ name: epoch.protocol, folder: epoch.protocolFolder });
}

/** What a core is made from, besides its disk. */
export interface ReplicaCoreSpec {
  readonly self: ReplicaId;
  readonly protocol: EpochProtocol;
  readonly epoch: Pick<EpochConfig, 'voters' | 'timing' | 'switches' | 'bug' | 'rights'>;
  /** The state the epoch starts from; `null` for an empty one. */
  readonly base: StoreSnapshot | null;
  /** The student's file, under the protocol `own`. */
  readonly source?: string | null;
}

/** Where a student's file runs. This module also runs in pages, so it loads no sandbox itself. */
export interface StudentFileEnvironment extends AuthorOutput {
  readonly sandbox: () => Promise<Sandbox>;
  /** Loads other code; a plain `import()` if absent. */
  readonly load?: Platform['load'];
}

/** Creates a new core, not yet started, and its service with the epoch's initial state. */
export type CoreFactory = () => { readonly core: AnyReplica; readonly service: Service };

/** The protocol's own rule decides when to take snapshots. */
const asUsual = { every: 0, kept: 0 } as const;

/**
 * Loads the factory of the epoch's core: the honest one, one with a planted bug, or a student's file. Returns `null` if
 * this version does not know the bug.
 */
export async function loadCoreFactory(
  spec: ReplicaCoreSpec,
  environment: StudentFileEnvironment,
): Promise<CoreFactory | null> {
  const { self, epoch, base } = spec;
  const { voters, timing, switches } = epoch;
  const create = await creatorOf(spec, environment);
  if (!create) return null;
  return () => {
    const service = new Service(epoch.rights, base);
    return { core: create({ self, voters, timing, service, switches }), service };
  };
}

async function creatorOf(
  { protocol, epoch: { bug }, source }: ReplicaCoreSpec,
  environment: StudentFileEnvironment,
): Promise<((context: ReplicaContext) => AnyReplica) | null> {
  const { load = (importing) => importing() } = environment;
  if (!('create' in protocol)) {
    const [{ RoomReplica }, sandbox] = await Promise.all([
      load(() => import('#protocols/own/room-replica.ts')),
      environment.sandbox(),
    ]);
    const file = { sandbox, source: source ?? '' };
    return bug === null ? (context) => new RoomReplica(context, file, environment) : null;
  }
  if (bug === null) return (context) => protocol.create(context);
  const planted = (await load(() => protocol.harness())).bugs.find((known) => known.name === bug);
  return planted ? (context) => planted.create(context, asUsual) : null;
}
