/** The safety invariants of the store. The simulator checks convergence after the network heals (NCI3). */
import type { Checker, DiskLookup, Violation } from '#protocols/shared/checking/checker.ts';
import { isStamped, type StampedRequest } from '#protocols/shared/contract/service/client.ts';
import { commandSpecOf } from '#protocols/shared/contract/service/commands.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Event, Write } from '#protocols/shared/contract/replica.ts';
import { recordKeyOf } from '../durable.ts';
import type { StoreNote } from '../events.ts';
import type { Stamp, StoreMessage, Version } from '../messages.ts';
import { requestIdOf, type StoreEffect, type StoreState } from '../state.ts';

/** The timestamp order (NC1), implemented again so that a bug in the rules cannot hide itself. */
function isOlderStamp(a: Stamp, b: Stamp): boolean {
  if (a.time !== b.time) return a.time < b.time;
  return a.client === b.client ? a.seq < b.seq : a.client < b.client;
}

function canProduceVersion({ command }: StampedRequest, { key, value }: Version): boolean {
  if (command.key !== key || command.op === 'get') return false;
  if (command.op === 'delete') return value === null;
  return command.op === 'append'
    ? Boolean(value?.endsWith(command.value))
    : value === command.value;
}

export class StoreInvariants implements Checker<StoreMessage, StoreState, StoreNote> {
  readonly #diskOf: DiskLookup;
  /** The first copy of each request that a replica got. */
  readonly #requests = new Map<string, StampedRequest>();
  /** By replica: its versions after its last step; after a crash, those on its disk. */
  readonly #versionsByReplica = new Map<ReplicaId, Map<string, Version>>();
  /** By replica: the requests that it got in this incarnation and has not answered. */
  readonly #openRequests = new Map<ReplicaId, Set<string>>();
  /** By key: every version that a replica has held, and the highest timestamp of an answered write. */
  readonly #versionsByKey = new Map<string, Version[]>();
  readonly #ackedStamps = new Map<string, Stamp>();
  /** By request: the highest acknowledged timestamp of its key when the request first arrived. */
  readonly #minReadStamps = new Map<string, Stamp | undefined>();
  readonly #liars = new Set<ReplicaId>();

  constructor(diskOf: DiskLookup) {
    this.#diskOf = diskOf;
  }

  *check(
    state: Readonly<StoreState>,
    effects: readonly StoreEffect[],
    event: Event<StoreMessage>,
  ): Iterable<Violation> {
    const { self } = state;
    const unanswered = this.#openRequests.get(self) ?? new Set();
    this.#openRequests.set(self, unanswered);
    for (const request of event.type === 'request' ? event.requests.filter(isStamped) : []) {
      const first = this.#requests.get(requestIdOf(request)) ?? request;
      this.#requests.set(requestIdOf(request), first);
      unanswered.add(requestIdOf(request));
      if (!this.#minReadStamps.has(requestIdOf(request))) {
        this.#minReadStamps.set(requestIdOf(request), this.#ackedStamps.get(request.command.key));
      }
      if (first.time !== request.time)
        yield { id: 'NC2', text: `${requestIdOf(request)} has two stamps` };
    }
    if (event.type === 'start' || effects.some(({ type }) => type === 'persist')) {
      yield* this.#checkVersions(state);
    }
    for (const effect of effects) {
      if (effect.type === 'persist') this.#recordVersions(effect.writes);
      if (effect.type !== 'reply' || !('seq' in effect.reply)) continue;
      const id = requestIdOf({ client: effect.to, seq: effect.reply.seq });
      unanswered.delete(id);
      const request = this.#requests.get(id);
      if (!request || effect.reply.type !== 'done' || !effect.reply.result.ok) continue;
      if (commandSpecOf(request.command.op).isReadOnly) {
        yield* this.#checkRead(state, request, effect.reply.result.value);
      } else yield* this.#checkWrite(state, request);
    }
    // With W = 1 no request may be open at a timeout: the host delivers a replica's own acknowledgements first.
    if (event.type === 'timeout' && state.quorum === 1 && unanswered.size > 0) {
      yield { id: 'NCI5', text: `${self} lets ${[...unanswered][0]} wait, although W = 1` };
    }
  }

  checkSent(): Iterable<Violation> {
    return [];
  }

  markCrashed(self: ReplicaId): void {
    const stored = [...this.#diskOf(self).values()] as Version[];
    this.#versionsByReplica.set(self, new Map(stored.map((version) => [version.key, version])));
    this.#openRequests.delete(self);
  }

  markByzantine(self: ReplicaId): void {
    this.#liars.add(self);
  }

  /** Collects versions from the disk writes, because one step may store a version, read it, and replace it. */
  #recordVersions(writes: readonly Write[]): void {
    for (const write of writes) {
      if (write.type !== 'put') continue;
      const version = write.value as Version;
      if (!this.#versionsByKey.get(version.key)?.push(version))
        this.#versionsByKey.set(version.key, [version]);
    }
  }

  *#checkVersions({ self, versions: { byKey } }: Readonly<StoreState>): Iterable<Violation> {
    const previous = this.#versionsByReplica.get(self) ?? new Map<string, Version>();
    this.#versionsByReplica.set(self, new Map(byKey));
    for (const [key, old] of previous) {
      const current = byKey.get(key);
      if (!current || isOlderStamp(current, old))
        yield { id: 'NCI1', text: `the stamp of ${key} fell at ${self}` };
    }
    for (const [key, version] of byKey) {
      if (version !== previous.get(key)) yield* this.#checkOrigin(self, version);
    }
  }

  *#checkOrigin(self: ReplicaId, version: Version): Iterable<Violation> {
    const request = this.#requests.get(requestIdOf(version));
    // The checker does not see requests to Byzantine replicas, so an unknown request proves nothing here.
    if (!request && this.#liars.size > 0) return;
    if (!request || !canProduceVersion(request, version)) {
      yield { id: 'NCI4', text: `${self} holds a value of ${version.key} that nobody wrote` };
    } else if (request.time !== version.time) {
      yield {
        id: 'NC2',
        text: `${self} holds ${requestIdOf(request)} with a stamp that is not its client’s`,
      };
    }
  }

  /**
   * A majority read sees every write that was acknowledged before it (NCI6). This is not checked with a Byzantine
   * replica or a disk that lost writes, which may be the one replica that two majorities share.
   */
  *#checkRead(
    { voters, quorum }: StoreState,
    request: StampedRequest,
    value: string | null,
  ): Iterable<Violation> {
    const minStamp = this.#minReadStamps.get(requestIdOf(request));
    if (!minStamp || 2 * quorum <= voters.length || this.#liars.size > 0) return;
    const versions = this.#versionsByKey.get(request.command.key) ?? [];
    if (versions.findLast((other) => other.value === value && !isOlderStamp(other, minStamp)))
      return;
    yield {
      id: 'NCI6',
      text: `${requestIdOf(request)} misses the answered write ${requestIdOf(minStamp)}`,
    };
  }

  *#checkWrite({ voters, quorum }: StoreState, request: StampedRequest): Iterable<Violation> {
    const { key } = request.command;
    const highest = this.#ackedStamps.get(key);
    if (!highest || isOlderStamp(highest, request)) this.#ackedStamps.set(key, request);
    const record = recordKeyOf(key);
    const { length } = voters.filter((id) => {
      const stored = this.#diskOf(id).get(record) as Version | undefined;
      return this.#liars.has(id) || (stored && !isOlderStamp(stored, request));
    });
    if (length >= quorum) return;
    yield {
      id: 'NCI2',
      text: `${requestIdOf(request)} is answered, but on ${length} of ${quorum} disks`,
    };
  }
}
