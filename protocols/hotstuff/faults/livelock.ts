/**
 * Checks liveness after GST (HI9) against the adversary of the paper's §4.4, "Livelessness with two phases". Every
 * honest message arrives before its view ends, but the adversary chooses the order and controls one replica of four. It
 * delays the only replica that has the highest certificate. The Byzantine replica votes only after the others have timed
 * out. So again just one replica learns the new certificate, and the next leader does not.
 */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { clientId, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { TestHarness } from '#protocols/shared/checking/harness.ts';
import { findLasso } from '#protocols/shared/checking/lasso.ts';
import type { Event, Replica } from '#protocols/shared/contract/replica.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { HotStuffNote } from '../events.ts';
import type { Certificate, HotStuffMessage } from '../messages.ts';
import { leaderOf } from '../rules.ts';
import { type HotStuffState, timers } from '../state.ts';
import { ancestorAt, type Node } from '../certificates.ts';

type ReplicaFactory = TestHarness<HotStuffMessage, HotStuffState, HotStuffNote>['create'];

interface Packet {
  readonly from: number;
  readonly to: number;
  readonly message: HotStuffMessage;
}

const voters = [0, 1, 2, 3].map((i) => i.toString(16).padStart(32, '0') as ReplicaId);
const liar = 3;
const honestIndices = [0, 1, 2];

/** The request that must be decided. All replicas know it from the start. */
const pendingRequest: SignedRequest = {
  client: clientId(voters[0] as ReplicaId, '00000001'),
  seq: 1,
  ackedBelow: 1,
  command: { op: 'put', key: 'x', value: '1' },
  proof: { key: '', signature: '' },
};

/** The most views to play. A livelock repeats after one rotation of leaders, or a few. */
const viewsMax = 64;
/** The most packets to deliver in one round. Honest replicas never send this many in a view. */
const deliveriesMax = 5_000;

/** Whether the adversary can stop replicas made by `create` from ever deciding, with any of them cut off first. */
export function findLivelock(create: ReplicaFactory): Violation | null {
  for (const cutOff of honestIndices) {
    const adversary = new Adversary(create, cutOff);
    const lasso = findLasso(() => adversary.playView(), viewsMax);
    if (!lasso) continue;
    const { stem, loop } = lasso;
    const text = `after ${stem} views the same ${loop} repeat for ever: every honest message arrives in time, but a request stays undecided`;
    return { id: 'HI9', text };
  }
  return null;
}

export class Adversary {
  readonly #replicas: readonly Replica<HotStuffMessage, HotStuffState, HotStuffNote>[];
  /** The packets in flight, oldest first. */
  #packets: Packet[] = [];
  /** The replica that is partitioned off in the first view, before the network is stable. */
  #cutOffReplica: number | null;
  /** The replica whose messages arrive last in this view, since it alone may know the highest certificate. */
  #delayedReplica: number | null = null;
  /** The last vote of an honest replica. The liar copies it later. */
  #lastHonestVote: Packet | null = null;
  /** The certificate that the liar hides, and the one that it shows instead. */
  #hiddenQC: { readonly qc: Certificate; readonly substitute: Certificate } | null = null;

  constructor(create: ReplicaFactory, cutOff: number) {
    this.#cutOffReplica = cutOff;
    this.#replicas = voters.map((self) =>
      create(
        { self, voters, timing: profiles.fast, service: new Service() },
        { every: 0, kept: 0 },
      ),
    );
    for (const i of voters.keys()) {
      this.#stepReplica(i, { type: 'start', durable: new Map(), incarnation: 1 });
      this.#stepReplica(i, { type: 'request', requests: [pendingRequest] });
    }
  }

  /**
   * Plays until all have given up the view. Returns everything that later views depend on, as text, or `null` if the
   * honest replicas have executed the request.
   */
  playView(): string | null {
    const isInTime = (packet: Packet): boolean => !this.#isCutOff(packet);
    this.#deliver((packet) => isInTime(packet) && packet.from !== this.#delayedReplica);
    this.#deliver(isInTime);
    this.#cutOffReplica = null;
    // By now the one honest replica that learned the hidden certificate has sent it to all.
    this.#hiddenQC = null;
    if (honestIndices.every((i) => this.#stateOf(i).requests.size === 0)) return null;

    const leader = this.#upcomingLeader(0);
    const witness = leader === liar ? this.#upcomingLeader(2) : leader;
    for (const i of voters.keys()) if (i !== witness) this.#expireTimers(i);
    this.#castLateVote(leader, witness);
    this.#delayedReplica = witness;
    this.#deliver((packet) => packet.from !== witness);
    return this.#stateFingerprint();
  }

  /** The liar's vote completes a certificate, and only `witness` learns of it. */
  #castLateVote(leader: number, witness: number): void {
    const substitute = this.#stateOf(liar).highQC;
    if (this.#lastHonestVote) this.#packets.push(voteSignedBy(liar, this.#lastHonestVote));
    this.#deliver(({ from, to }) => to === leader && (from === liar || from === leader));
    if (leader !== liar) return;
    const qc = this.#stateOf(liar).highQC;
    if (qc !== substitute) this.#hiddenQC = { qc, substitute };
    const revealsQC = ({ from, message }: Packet): boolean =>
      from === liar && 'certificate' in message;
    this.#deliver((packet) => revealsQC(packet) && packet.to === witness);
    this.#packets = this.#packets.filter((packet) => !revealsQC(packet));
  }

  #isCutOff({ from, to }: Packet): boolean {
    return from !== to && (from === this.#cutOffReplica || to === this.#cutOffReplica);
  }

  #expireTimers(i: number): void {
    for (const timer of Object.values(timers)) this.#stepReplica(i, { type: 'timeout', timer });
  }

  /** The leader `ahead` views after the current view of the first honest replica. */
  #upcomingLeader(ahead: number): number {
    const { view, setting } = this.#stateOf(0);
    return voters.indexOf(leaderOf(view + ahead, null, setting));
  }

  #stateOf(i: number): Readonly<HotStuffState> {
    return (this.#replicas[i] as Replica<HotStuffMessage, HotStuffState, HotStuffNote>).state;
  }

  /** Delivers all packets that match the filter, including those sent in response. */
  #deliver(filter: (packet: Packet) => boolean): void {
    for (let count = 0; count < deliveriesMax; count++) {
      const next = this.#packets.findIndex(filter);
      const [packet] = next < 0 ? [] : this.#packets.splice(next, 1);
      if (!packet) return;
      const { from, to, message } = packet;
      this.#stepReplica(to, { type: 'receive', from: voters[from] as ReplicaId, message });
    }
  }

  #stepReplica(from: number, event: Event<HotStuffMessage>): void {
    for (const effect of this.#replicas[from]?.step(event) ?? []) {
      if (effect.type !== 'send') continue;
      const isVote = effect.message.type === 'VOTE';
      if (isVote && from === liar) continue;
      const message = from === liar ? this.#hideQC(effect.message) : effect.message;
      const packets = effect.to.map((id): Packet => ({ from, to: voters.indexOf(id), message }));
      this.#packets.push(...packets);
      if (isVote) this.#lastHonestVote = packets[0] ?? null;
    }
  }

  #hideQC(message: HotStuffMessage): HotStuffMessage {
    const hidden = this.#hiddenQC;
    if (!hidden || !('sync' in message) || message.sync.highQC !== hidden.qc) return message;
    return { ...message, sync: { ...message.sync, highQC: hidden.substitute } };
  }

  /**
   * Everything that the rules depend on, with views counted from the current one: what each replica knows, voted for
   * and is locked on, how those blocks are related, who leads, and which packets are in flight. Timer durations do not
   * matter.
   */
  #stateFingerprint(): string {
    const { view: currentView } = this.#stateOf(0);
    const states = [...voters.keys()].map((i) => this.#stateOf(i));
    const blocks = states.flatMap(({ highQC, lock, nodes }) =>
      [highQC.block, lock.block].map((digest) => nodes.get(digest) ?? null),
    );
    const ancestry = blocks.map((a) => blocks.map((b) => Number(extendsBlock(a, b))).join(''));
    const replicaStates = states.map(
      ({ view, highQC, lock, lastVotedView, lastCommitted, requests }) => [
        ...[view, highQC.view, lock.view, lastVotedView].map((absolute) => absolute - currentView),
        lastCommitted.height,
        requests.size,
      ],
    );
    const inFlight = this.#packets.map(({ from, to, message }) => [from, to, message.type]);
    return JSON.stringify([
      this.#upcomingLeader(0),
      this.#delayedReplica,
      replicaStates,
      ancestry,
      inFlight,
    ]);
  }
}

/** The same vote, signed by another replica. */
function voteSignedBy(from: number, { to, message }: Packet): Packet {
  if (message.type !== 'VOTE') return { from, to, message };
  const signer = voters[from] as ReplicaId;
  return { from, to, message: { ...message, statement: { ...message.statement, signer } } };
}

/** Whether `block` extends `ancestor`, also if they are from different replicas. */
const extendsBlock = (block: Node | null, ancestor: Node | null): boolean =>
  block !== null &&
  ancestor !== null &&
  ancestorAt(block, ancestor.height)?.digest === ancestor.digest;
