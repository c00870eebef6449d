/**
 * The liveness attack on the agreement without CONF (MacBrough; HoneyBadgerBFT, issue 59; CCS1). A and B have one
 * estimate, and C has the other. The adversary controls the fourth replica and the order of messages. It makes A and B
 * accept both values, so they adopt the coin. It learns the coin from their shares, and makes C accept only the opposite
 * value. Every honest message arrives within its round.
 */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import { findLasso, type Lasso } from '#protocols/shared/checking/lasso.ts';
import { oppositeBit, type Bit } from '#protocols/shared/contract/instances.ts';
import { Cluster, type ReplicaFactory, type PacketPick } from './cluster.ts';
import { coinLie } from './lie-ids.ts';

const replicaA = 0;
const replicaB = 1;
const replicaC = 2;
const liar = 3;
const honestReplicas = [replicaA, replicaB, replicaC];
/** The inputs of A, B, C and the Byzantine replica. */
export const attackInputs: readonly Bit[] = [0, 0, 1, 0];
export const attackBehaviour = { what: coinLie.peekAtCoin, to: [replicaC], with: [], when: null };

export const pickBuilderFor =
  (round: number) =>
  (from: number, to: number, kind: string, value?: Bit): PacketPick => ({
    from,
    to,
    where: value === undefined ? { kind, round } : { kind, round, value },
  });

/** The deliveries until the adversary has f + 1 coin shares. A and B have the estimate `v`. */
export function picksBeforeCoin(round: number, v: Bit): PacketPick[] {
  const move = pickBuilderFor(round);
  const w = oppositeBit(v);
  const exchange = (kind: string) => [
    move(replicaA, replicaB, kind),
    move(replicaB, replicaA, kind),
    move(liar, replicaA, kind),
    move(liar, replicaB, kind),
  ];
  return [
    move(replicaA, liar, 'BVAL'),
    move(replicaC, replicaA, 'BVAL', w),
    move(liar, replicaA, 'BVAL', w),
    move(replicaA, replicaB, 'BVAL', v),
    move(liar, replicaB, 'BVAL', v),
    move(replicaB, replicaA, 'BVAL', v),
    move(liar, replicaA, 'BVAL', v),
    move(replicaA, replicaB, 'BVAL', w),
    move(liar, replicaB, 'BVAL', w),
    ...exchange('AUX'),
    ...exchange('CONF'),
    move(replicaA, liar, 'COIN'),
    move(replicaA, replicaB, 'COIN'),
    move(replicaB, replicaA, 'COIN'),
  ];
}

/** The deliveries after the adversary knows the coin: C receives only votes for the opposite value. */
export function picksAfterCoin(round: number, coin: Bit): PacketPick[] {
  const move = pickBuilderFor(round);
  const from = (kind: string) =>
    [replicaA, replicaB, liar].map((sender) => move(sender, replicaC, kind, oppositeBit(coin)));
  return [
    ...from('BVAL'),
    ...from('AUX'),
    move(liar, replicaC, 'CONF'),
    move(replicaA, replicaC, 'COIN'),
  ];
}

/** The most messages that one replica sends another in a round. */
const messagesPerLinkMax = 7;

/** Delivers all other messages of the round. Each wave delivers one message on every link. */
export function remainingPicks(round: number): PacketPick[][] {
  const all = [...honestReplicas, liar];
  const wave = all.flatMap((from) =>
    all.flatMap((to) => (from === to ? [] : { from, to, where: { round } })),
  );
  return Array.from({ length: messagesPerLinkMax }, () => wave);
}

export class CoinAttack {
  readonly cluster: Cluster;
  round = 0;

  constructor(
    createReplica: ReplicaFactory,
    coinOf: (round: number) => Bit,
    switches: readonly string[] = [],
  ) {
    this.cluster = new Cluster({ createReplica, switches, coinOf: ({ round }) => coinOf(round) });
    this.cluster.makeByzantine(liar, attackBehaviour);
    attackInputs.forEach((value, i) => this.cluster.propose(i, value));
  }

  get isDecided(): boolean {
    return honestReplicas.every((i) => this.cluster.summary(i).commitIndex > 0);
  }

  /** The current estimates of the honest replicas. */
  get estimates(): (Bit | null)[] {
    return honestReplicas.map((i) => this.cluster.summary(i).instances?.open.value ?? null);
  }

  /**
   * Plays one round. Returns the resulting state as text, to detect a loop; `null` once all honest replicas have
   * decided.
   */
  playRound(): string | null {
    const { cluster } = this;
    const round = ++this.round;
    cluster.deliverPicks(picksBeforeCoin(round, this.estimates[replicaA] ?? 0));
    // The adversary knows the coin only if the Byzantine replica has had enough shares to reveal it.
    const coin = cluster.coinsKnownTo(liar).get(round);
    if (coin !== undefined) cluster.deliverPicks(picksAfterCoin(round, coin));
    cluster.deliverPicks(remainingPicks(round).flat());
    if (this.isDecided) return null;
    const open = honestReplicas.map((i) => cluster.summary(i).instances?.open);
    const states = open.map((instance) => ({ ...instance, phase: (instance?.phase ?? 0) - round }));
    const inFlight = cluster.packets.map(({ from, to, message }) => {
      const body = 'statement' in message ? message.statement.body : { round };
      return [from, to, { ...body, round: body.round - round }];
    });
    return JSON.stringify([states, inFlight]);
  }
}

/** A round depends only on the previous coin and on its own. These three series contain all four pairs. */
export const coinSequences: Readonly<Record<string, (round: number) => Bit>> = {
  'always 0': () => 0,
  'always 1': () => 1,
  'in turn': (round) => (round % 2) as Bit,
};

export function findAttackLoop(...setting: ConstructorParameters<typeof CoinAttack>): Lasso | null {
  const attack = new CoinAttack(...setting);
  return findLasso(() => attack.playRound(), 16);
}

/**
 * Looks for an endless loop of rounds. It must occur with all three coin series, because an unlucky coin alone can also
 * prevent every decision.
 */
export function findLivelock(create: ReplicaFactory): Violation | null {
  if (!Object.values(coinSequences).every((coinOf) => findAttackLoop(create, coinOf))) return null;
  const text =
    'the same rounds repeat for ever, whatever the coins show, although every honest message arrives';
  return { id: 'CCS1', text };
}
