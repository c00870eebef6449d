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

const a = 0;
const b = 1;
const c = 2;
const liar = 3;
const honestSeats = [a, b, c];
/** The inputs of A, B, C and the Byzantine replica. */
export const attackInputs: readonly Bit[] = [0, 0, 1, 0];
export const attackBehaviour = { what: coinLie.peekAtCoin, to: [c], with: [], when: null };

export const moveBuilderFor =
  (round: number) =>
  (from: number, to: number, kind: string, value?: Bit): PacketPick => ({
    from,
    to,
    where: value === undefined ? { kind, round } : { kind, round, value },
  });

/** The deliveries until the adversary has f + 1 coin shares. A and B have the estimate `v`. */
export function movesBeforeCoin(round: number, v: Bit): PacketPick[] {
  const move = moveBuilderFor(round);
  const w = oppositeBit(v);
  const exchange = (kind: string) => [
    move(a, b, kind),
    move(b, a, kind),
    move(liar, a, kind),
    move(liar, b, kind),
  ];
  return [
    move(a, liar, 'BVAL'),
    move(c, a, 'BVAL', w),
    move(liar, a, 'BVAL', w),
    move(a, b, 'BVAL', v),
    move(liar, b, 'BVAL', v),
    move(b, a, 'BVAL', v),
    move(liar, a, 'BVAL', v),
    move(a, b, 'BVAL', w),
    move(liar, b, 'BVAL', w),
    ...exchange('AUX'),
    ...exchange('CONF'),
    move(a, liar, 'COIN'),
    move(a, b, 'COIN'),
    move(b, a, 'COIN'),
  ];
}

/** The deliveries after the adversary knows the coin: C receives only votes for the opposite value. */
export function movesAfterCoin(round: number, coin: Bit): PacketPick[] {
  const move = moveBuilderFor(round);
  const from = (kind: string) =>
    [a, b, liar].map((sender) => move(sender, c, kind, oppositeBit(coin)));
  return [...from('BVAL'), ...from('AUX'), move(liar, c, 'CONF'), move(a, c, 'COIN')];
}

/** The most messages that one replica sends another in a round. */
const messagesPerLinkMax = 7;

/** Delivers all other messages of the round. Each wave delivers one message on every link. */
export function remainingMoves(round: number): PacketPick[][] {
  const all = [...honestSeats, liar];
  const wave = all.flatMap((from) =>
    all.flatMap((to) => (from === to ? [] : { from, to, where: { round } })),
  );
  return Array.from({ length: messagesPerLinkMax }, () => wave);
}

export class CoinAttack {
  readonly cluster: Cluster;
  round = 0;

  constructor(
    create: ReplicaFactory,
    coinOf: (round: number) => Bit,
    switches: readonly string[] = [],
  ) {
    this.cluster = new Cluster({ create, switches, coinOf: ({ round }) => coinOf(round) });
    this.cluster.makeByzantine(liar, attackBehaviour);
    attackInputs.forEach((value, i) => this.cluster.propose(i, value));
  }

  get isDecided(): boolean {
    return honestSeats.every((i) => this.cluster.summary(i).commitIndex > 0);
  }

  /** The current estimates of the honest replicas. */
  get estimates(): (Bit | null)[] {
    return honestSeats.map((i) => this.cluster.summary(i).instances?.open.value ?? null);
  }

  /**
   * Plays one round. Returns the resulting state as text, to detect a loop; `null` once all honest replicas have
   * decided.
   */
  play(): string | null {
    const { cluster } = this;
    const round = ++this.round;
    cluster.pick(movesBeforeCoin(round, this.estimates[a] ?? 0));
    // The adversary knows the coin only if the Byzantine replica has had enough shares to reveal it.
    const coin = cluster.coinsKnownTo(liar).get(round);
    if (coin !== undefined) cluster.pick(movesAfterCoin(round, coin));
    cluster.pick(remainingMoves(round).flat());
    if (this.isDecided) return null;
    const open = honestSeats.map((i) => cluster.summary(i).instances?.open);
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
  return findLasso(() => attack.play(), 16);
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
