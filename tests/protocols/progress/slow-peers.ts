/** A replica comes back to an idle cluster, and the replicas that it asks first help it correctly, but slowly. */
import type { Effect, Event, Replica } from '#protocols/shared/contract/replica.ts';
import { retryPeriodOf } from '#protocols/shared/kit/answers.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { type LieFactory, ProgressCluster, range } from './cluster.ts';

type Message = { readonly type: string };
type Send = Extract<Effect<unknown, unknown>, { type: 'send' }>;
type Step = (event: Event<unknown>) => readonly Effect<unknown, unknown>[];

/** What a replica misses. Several clients write it, since each has only a quota of the store. */
export interface Absence {
  readonly writes: number;
  readonly characters: number;
  /** Slots or blocks between two checkpoints; 0: the protocol's own number. */
  readonly every: number;
  /** The store is large already, so the history is cheaper than a state (K24). */
  readonly hasLargeStore?: true;
  /** The others restart at the end, so they keep no decisions from before their checkpoint. */
  readonly isHistoryLost?: true;
  /** It was only cut off, so it asks nobody by itself. The next write shows it that it is behind. */
  readonly isUnnoticed?: true;
}

export const absences = {
  'a state': { writes: 36, characters: 7_000, every: 8, isHistoryLost: true },
  'many decisions': { writes: 100, characters: 1, every: 10_000, hasLargeStore: true },
  'a few decisions': { writes: 13, characters: 1, every: 0, isUnnoticed: true },
} satisfies Record<string, Absence>;

export interface Pace {
  /** What a liar sends just before each timeout: one piece, decision or block, or all that it was asked for. */
  readonly gives: 'one' | 'all';
  /** It answers from a copy of itself, made after this many writes. The honest replicas no longer have that state. */
  readonly frozenAfter?: number;
}

const questions = ['FETCH', 'FETCH-STATE', 'FETCH-DECIDED'];
const decisions = ['DECIDED', 'DECISION', 'EXECUTED'];
const typeOf = ({ message }: Send): string => (message as Message).type;

/** An answer with blocks, cut down to its first. */
function firstBlockOf(send: Send): Send {
  const message = send.message as HotStuffMessage;
  if (message.type !== 'BLOCKS') return send;
  const [, second] = message.blocks;
  const lastQC = second?.justify ?? message.lastQC;
  return { ...send, message: { ...message, blocks: message.blocks.slice(0, 1), lastQC } };
}

export class Comeback {
  readonly cluster: ProgressCluster;
  /** The last seat. It asks the first seats first. */
  readonly away: number;
  readonly liars: readonly number[];
  hasInstalled = false;
  private readonly absence: Absence;
  private isBack = false;
  private written = 0;

  /** @param pace of the first f seats; `null`: nobody lies */
  constructor(name: ProtocolName, nodes: number, absence: Absence, pace: Pace | null) {
    const world = { nodes, snapshots: { every: absence.every, kept: 0 } };
    this.cluster = new ProgressCluster(name, world, {
      checkers: 'off',
      trace: ({ effects }) => {
        this.hasInstalled ||= effects.some(({ type }) => type === 'restore');
      },
    });
    const { cluster } = this;
    this.absence = absence;
    this.away = nodes - 1;
    this.liars = pace ? range(faultsTolerated(nodes)) : [];
    cluster.write(0);
    for (const i of range(absence.hasLargeStore ? 16 : 0)) {
      cluster.waitFor(cluster.ask(i % this.away, `large${i}`, 16_000));
    }
    cluster.run(cluster.timeout);
    if (absence.isUnnoticed) cluster.setAway(this.away, 'both');
    else cluster.crash(this.away);
    const turn = (): void => {
      if (pace) for (const seat of this.liars) cluster.turn(seat, this.slowLiar(pace));
    };
    if (pace?.frozenAfter === undefined) {
      this.writeUpTo(absence.writes);
      if (absence.isHistoryLost) this.restart(range(this.away));
      turn();
    } else {
      this.writeUpTo(pace.frozenAfter);
      turn();
      this.writeUpTo(absence.writes);
      this.restart(range(this.away).slice(this.liars.length));
    }
  }

  private writeUpTo(count: number): void {
    const { cluster, away, absence } = this;
    for (; this.written < count; this.written++) {
      const key = `k${this.written % 40}`;
      cluster.waitFor(cluster.ask(this.written % away, key, absence.characters));
    }
    cluster.run(cluster.timeout);
  }

  private restart(seats: readonly number[]): void {
    const { cluster } = this;
    for (const machine of seats) {
      cluster.crash(machine);
      cluster.act({ type: 'restart', machine });
      cluster.run(cluster.timeout);
    }
  }

  /** Brings the replica back, and returns the ticks until it is level; infinite after two minutes. */
  ticksUntilLevel(): number {
    const { cluster, away } = this;
    const committed = cluster.commitIndex(away - 1);
    const isLevel = () => cluster.commitIndex(away) >= committed;
    const since = cluster.now;
    this.isBack = true;
    if (this.absence.isUnnoticed) {
      cluster.setAway(away, null);
      cluster.ask(0);
    } else {
      cluster.act({ type: 'restart', machine: away });
    }
    // The state from its own disk does not count.
    this.hasInstalled = false;
    for (const machine of this.liars) cluster.act({ type: 'toss', machine });
    while (!isLevel() && cluster.now < since + 120_000) cluster.run(20);
    return isLevel() ? cluster.now - since : Infinity;
  }

  private slowLiar({ gives, frozenAfter }: Pace): LieFactory {
    const { simulation } = this.cluster;
    const victim = simulation.idOf(this.away);
    const ticks = 0.9 * retryPeriodOf(simulation.timing);
    const timer = { type: 'setTimer', timer: 'slow', ticksMin: ticks, ticksMax: ticks } as const;
    const isForVictim = (effect: Effect<unknown, unknown>): effect is Send =>
      effect.type === 'send' && effect.to.length === 1 && effect.to[0] === victim;

    /** It knows how far the victim is, and needs no question. */
    const nextDecision = (step: Step): Send[] => {
      const n = simulation.summary(this.away)?.executed?.n ?? 0;
      const message = { type: 'FETCH-DECIDED', stable: n, executed: n, size: 0, takesState: false };
      step({ type: 'timeout', timer: 'answers' });
      const answers = step({ type: 'receive', from: victim, message }).filter(isForVictim);
      return answers.some((one) => decisions.includes(typeOf(one))) ? answers : [];
    };

    return ({ createTwin, readDisk }) => {
      let frozen: Replica<unknown, unknown, unknown> | null = null;
      if (frozenAfter !== undefined) {
        frozen = createTwin();
        frozen.step({ type: 'start', durable: new Map(readDisk()), incarnation: 1 });
      }
      const held: Send[] = [];
      /** Returns what is sent now. Offers and proofs pass at once, so that the victim counts on the liar. */
      const holdBack = (effect: Effect<unknown, unknown>): Effect<unknown, unknown>[] => {
        if (!isForVictim(effect)) return [effect];
        const type = typeOf(effect);
        // A returned probe would end its turn.
        if (type === 'PROBE') return [];
        if (![...decisions, 'DATA', 'BLOCKS'].includes(type)) return [effect];
        if (gives === 'all') held.push(effect);
        else if (!decisions.includes(type)) held.push(firstBlockOf(effect));
        return [];
      };
      return (event, step) => {
        if (!this.isBack) return step(event);
        if (event.type === 'operate') return [timer];
        if (event.type === 'timeout' && event.timer === timer.timer) {
          frozen?.step({ type: 'timeout', timer: 'answers' });
          if (gives === 'all') return [...held.splice(0), timer];
          return [...held.splice(0, 1), ...nextDecision(step), timer];
        }
        const isQuestion =
          event.type === 'receive' && questions.includes((event.message as Message).type);
        if (frozen && isQuestion) return frozen.step(event).filter(isForVictim).flatMap(holdBack);
        return step(event).flatMap(holdBack);
      };
    };
  }
}
