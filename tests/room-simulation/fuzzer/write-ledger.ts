/** The writes of a room's people: which were acknowledged, and which stores must have them. */
import type { ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import { detailOf } from '#protocols/pbft/summary.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { clusterIdOf, genesisDigest, type Genesis } from '#runtime/membership/genesis.ts';
import type { InspectedReplica } from '#runtime/tab/replica/replica-process.ts';
import { hiddenTextPlaceholder } from '#runtime/room/moderation/text-tags.ts';
import type { Person } from '../person.ts';
import { putOfLine, RoomFailure, type Put, type SimulatedRoom } from '../simulated-room.ts';
import type { AcknowledgedPut } from '../world/device.ts';

interface Epoch {
  readonly genesis: Genesis;
  readonly digest: string;
}

export class WriteLedger {
  readonly #room: SimulatedRoom;
  /** By key: the value that its writer has typed. Each key is written once. */
  readonly #values = new Map<string, string>();
  /** By cluster. */
  readonly #epochs = new Map<string, Epoch>();

  constructor(room: SimulatedRoom) {
    this.#room = room;
  }

  /** No other write has its key or its value. */
  newPut(): Put {
    const number = this.#values.size + 1;
    const put = { key: `k${number}`, value: `v${number}` };
    this.#values.set(put.key, put.value);
    return put;
  }

  /** For a story, which writes by itself: adds the writes that the screens show as done. */
  adoptShownWrites(): void {
    for (const { key, value } of this.#room.people.flatMap(doneWritesOn))
      this.#values.set(key, value);
  }

  noteEpoch(genesis: Genesis): void {
    this.#epochs.set(clusterIdOf(genesis), { genesis, digest: genesisDigest(genesis) });
  }

  /** The writes that a client has seen succeed, the oldest first. */
  get acknowledged(): readonly AcknowledgedPut[] {
    return this.#room.world.devices
      .flatMap(({ acknowledgedPuts }) => acknowledgedPuts)
      .filter(({ key }) => this.#values.has(key))
      .sort((a, b) => a.at - b.at);
  }

  /** The acknowledged keys that `last` must have in the end: those of its room, since the last epoch that began empty. */
  owedBy(last: Genesis): readonly string[] {
    const firstCluster = this.#carriedInto(clusterIdOf(last)).at(-1) ?? '';
    const first = this.#epochs.get(firstCluster)?.genesis ?? last;
    return this.#durable.flatMap(({ key, cluster }) => {
      const genesis = this.#epochs.get(cluster)?.genesis;
      return genesis?.room === last.room && genesis.epoch >= first.epoch ? key : [];
    });
  }

  /**
   * A replica has a write once it has executed the index of the answer, and from the start of an epoch that carries it.
   *
   * @throws RoomFailure if the store of this honest replica lacks such a write, or has a value that nobody wrote
   */
  checkReplica(name: string, replica: InspectedReplica): void {
    const { cluster, executedAt, read } = replica;
    const place = `the replica of ${name}`;
    for (const key of this.#values.keys()) this.#checkValue(place, key, read(key));
    const earlier = this.#carriedInto(cluster);
    // A snapshot sets `executedAt` to 0. Its newest write then shows how far it goes.
    const held = this.#durable.filter((put) => put.cluster === cluster && read(put.key) !== null);
    const reached = Math.max(executedAt, ...held.map(({ index }) => index));
    const isDue = (put: AcknowledgedPut): boolean =>
      put.cluster === cluster
        ? put.index <= reached && !mayRollBack(put.protocol, replica)
        : earlier.includes(put.cluster);
    const lost = this.#durable.find((put) => isDue(put) && read(put.key) === null);
    if (lost) throw new RoomFailure('lost write', `${place} lacks ${lost.key}`);
  }

  /**
   * The room's own check of linearizability cannot decide once a reload has lost a part of the history. This one can.
   *
   * @param mayBeStale the ways of reading that promise no fresh value
   * @throws RoomFailure if a read in `cluster` has missed a write that was acknowledged before it, or has another value
   */
  checkReads(cluster: string, mayBeStale: readonly ServedReadMode[]): void {
    const clusters = [cluster, ...this.#carriedInto(cluster)];
    const puts = this.#durable.filter((put) => clusters.includes(put.cluster));
    for (const { name, answeredGets } of this.#room.world.devices) {
      for (const get of answeredGets.filter((one) => one.cluster === cluster)) {
        const place = `a read of ${name} (${get.mode})`;
        this.#checkValue(place, get.key, get.value);
        const isDue = puts.some(({ key, at }) => key === get.key && at < get.sentAt);
        if (isDue && get.value === null && !mayBeStale.includes(get.mode))
          throw new RoomFailure('stale read', `${place} lacks ${get.key}`);
      }
    }
  }

  /** @throws RoomFailure if the screen shows a value that nobody wrote, or a success that no client has seen */
  checkScreen(person: Person): void {
    const place = `the screen of ${person.name}`;
    for (const { key, value } of person.view?.store.entries ?? []) {
      if (!value.includes(hiddenTextPlaceholder)) this.#checkValue(place, key, value);
    }
    const acknowledged = new Set(this.acknowledged.map(({ key }) => key));
    for (const { key } of doneWritesOn(person)) {
      if (this.#values.has(key) && !acknowledged.has(key))
        throw new RoomFailure('false success', `${place} shows ${key} as done`);
    }
  }

  #checkValue(place: string, key: string, value: string | null): void {
    const written = this.#values.get(key);
    if (written === undefined || value === null || value === written) return;
    throw new RoomFailure('changed value', `${place} has ${key} = ${value}, not ${written}`);
  }

  /** Without consensus, an acknowledged write may live on one disk only. */
  get #durable(): readonly AcknowledgedPut[] {
    return this.acknowledged.filter(({ protocol }) => !protocolNamed(protocol).isUnordered);
  }

  /** The clusters whose stores were carried into `cluster`, the newest first. */
  #carriedInto(cluster: string): readonly string[] {
    const carried = this.#epochs.get(cluster)?.genesis.carried;
    const [before] = [...this.#epochs].find(([, { digest }]) => digest === carried?.cluster) ?? [];
    return before === undefined ? [] : [before, ...this.#carriedInto(before)];
  }
}

/** PBFT may execute a slot before it is committed. Another command may then get its index. */
const mayRollBack = (protocol: string, { summary }: InspectedReplica): boolean =>
  protocol === 'pbft' && (detailOf(summary)?.slots.some(({ tentative }) => tentative) ?? false);

function doneWritesOn({ view, guest }: Person): readonly Put[] {
  if (guest) {
    return guest.state.writes.filter(
      ({ outcome }) => outcome.type === 'answered' && outcome.result.ok,
    );
  }
  const done = view?.commands.filter(({ state }) => state === 'done') ?? [];
  return done.flatMap((line) => putOfLine(line) ?? []);
}
