/** One general, fed by hand. Δ is 100 ticks. */
import type { Effect, Event, Json } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { GeneralsNote } from '#protocols/generals/events.ts';
import type { OrderMessage } from '#protocols/generals/messages.ts';
import { generals } from '#protocols/generals/protocol.ts';
import { createReplica, type GeneralsReplica } from '#protocols/generals/replica.ts';
import { attack, generalsOn, type Order, type Path } from '#protocols/generals/rules.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import { r, roster } from '../fixtures/ids.ts';
import { signAll } from '../pbft/statements.ts';

export type Effects = readonly Effect<OrderMessage, GeneralsNote>[];

export const oralOrder = (path: Path, order: Order = attack, instance = 1): OrderMessage => ({
  type: 'ORDER',
  instance,
  order,
  path: generalsOn(path),
  chain: [],
});

export function signedOrder(path: Path, order: Order = attack, instance = 1): OrderMessage {
  const chain = generalsOn(path).map((by, i, all) => {
    const body = { kind: 'ORDER', instance, order, before: all.slice(0, i) } as const;
    return signAll(r(by), toBeSigned(r(by), body));
  });
  return { ...oralOrder(path, order, instance), chain };
}

/** Each message as `01=1 to 23`: path, order and receivers. */
export const sentLinesIn = (effects: Effects): string[] =>
  effects.flatMap((effect) => {
    if (effect.type !== 'send') return [];
    const to = effect.to.map((id) => parseInt(id, 16)).join('');
    return `${effect.message.path.join('')}=${effect.message.order} to ${to}`;
  });

export const noteEffectsIn = (effects: Effects): GeneralsNote[] =>
  effects.flatMap((effect) => (effect.type === 'note' ? effect.note : []));

/** The reason of each note, or else its name. */
export const noteReasonsIn = (effects: Effects): string[] =>
  noteEffectsIn(effects).map((note) => ('reason' in note ? note.reason : note.note));

/** Each timer that is set as `round 400`, and each that is cancelled as `no round`. */
export const timersIn = (effects: Effects): string[] =>
  effects.flatMap((effect) => {
    if (effect.type === 'cancelTimer') return `no ${effect.timer}`;
    return effect.type === 'setTimer' ? `${effect.timer} ${effect.ticksMin}` : [];
  });

export class GeneralsTestBench {
  readonly general: GeneralsReplica;
  readonly startEffects: Effects;
  readonly n: number;
  readonly switches: readonly string[];
  readonly self: number;
  readonly disk: Map<string, Json>;

  constructor(n = 4, switches: readonly string[] = [], self = 1, disk = new Map<string, Json>()) {
    this.n = n;
    this.switches = switches;
    this.self = self;
    this.disk = disk;
    this.general = createReplica({
      self: r(self),
      voters: roster(n),
      timing: profiles.fast,
      switches,
    });
    this.startEffects = this.step({ type: 'start', durable: new Map(disk), incarnation: 1 });
  }

  get summary() {
    return generals.summarize(this.general.state);
  }

  /** The instances that it keeps. */
  get numbers(): number[] {
    return this.general.state.instances.map(({ number }) => number);
  }

  step(event: Event<OrderMessage>): Effects {
    const effects = this.general.step(event);
    for (const one of effects) if (one.type === 'persist') applyWrites(this.disk, one.writes);
    return effects;
  }

  restarted(): GeneralsTestBench {
    return new GeneralsTestBench(this.n, this.switches, this.self, new Map(this.disk));
  }

  receive(message: OrderMessage, from = message.path.at(-1) as number): Effects {
    return this.step({ type: 'receive', from: r(from), message });
  }

  /** An order comes from the last general on `path`. */
  receiveOrder(path: Path, order: Order = attack, instance = 1): Effects {
    return this.receive(
      (this.general.state.isSigned ? signedOrder : oralOrder)(path, order, instance),
    );
  }

  command(instance: number, value: Order = attack): Effects {
    return this.step({ type: 'operate', operation: { type: 'propose', instance, value } });
  }

  /** The round of this instance ends. */
  endRound(number = 1): Effects {
    const timer = this.general.state.instances.find((one) => one.number === number)?.timer;
    if (!timer) throw new Error(`No timer runs for instance ${number}.`);
    return this.step({ type: 'timeout', timer });
  }
}
