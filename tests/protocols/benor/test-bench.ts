/** Replica 0 of Ben-Or, fed by hand. Its own votes return only when a test says so. */
import type { BenOrNote } from '#protocols/benor/events.ts';
import type { BenOrMessage, BenOrStatement, Vote } from '#protocols/benor/messages.ts';
import { benOr } from '#protocols/benor/protocol.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import type { Effect, Event, Json } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import { r, roster } from '../fixtures/ids.ts';
import { signAll } from '../pbft/statements.ts';
import { testService } from '../fixtures/service.ts';

export type Effects = readonly Effect<BenOrMessage, BenOrNote>[];

export const signedStatement = (by: number, body: BenOrStatement) =>
  signAll(r(by), toBeSigned(r(by), body));
export const signedMessage = (by: number, body: BenOrStatement): BenOrMessage => ({
  type: body.kind,
  statement: signedStatement(by, body),
  saw: [],
});

/** Each message as `REPORT 1.2=0 to 012`: instance, phase, value and receivers. */
export const sentLinesIn = (effects: Effects): string[] =>
  effects.flatMap((effect) => {
    if (effect.type !== 'send') return [];
    const { message } = effect;
    const body = message.type === 'STATUS' ? message : message.statement.body;
    const phase = 'phase' in body ? `.${body.phase}` : '';
    const value = 'value' in body ? `=${body.value}` : '';
    const to = effect.to.map((id) => parseInt(id, 16)).join('');
    return `${message.type} ${body.instance}${phase}${value} to ${to}`;
  });

export const noteEffectsIn = (effects: Effects): BenOrNote[] =>
  effects.flatMap((effect) => (effect.type === 'note' ? effect.note : []));

/** Each timer that is set as `status 150`, and each that is cancelled as `no toss`. */
export const timersIn = (effects: Effects): string[] =>
  effects.flatMap((effect) => {
    if (effect.type === 'cancelTimer') return `no ${effect.timer}`;
    return effect.type === 'setTimer' ? `${effect.timer} ${effect.ticksMin}` : [];
  });

export class BenOrTestBench {
  readonly replica;
  readonly startEffects: Effects;
  readonly n: number;
  readonly switches: readonly string[];
  readonly disk: Map<string, Json>;

  constructor(n = 3, switches: readonly string[] = [], disk = new Map<string, Json>()) {
    this.n = n;
    this.switches = switches;
    this.disk = disk;
    const context = { self: r(0), voters: roster(n), timing: profiles.fast, switches };
    this.replica = benOr.create({ ...context, service: testService() });
    this.startEffects = this.step({ type: 'start', durable: new Map(disk), incarnation: 1 });
  }

  get summary() {
    return benOr.summarize(this.replica.state);
  }

  get open() {
    return this.summary.instances?.open;
  }

  step(event: Event<BenOrMessage>): Effects {
    const effects = this.replica.step(event);
    for (const one of effects) if (one.type === 'persist') applyWrites(this.disk, one.writes);
    return effects;
  }

  restarted(): BenOrTestBench {
    return new BenOrTestBench(this.n, this.switches, new Map(this.disk));
  }

  input(value: Bit): Effects {
    const { instance } = this.replica.state.series.open;
    return this.step({ type: 'operate', operation: { type: 'propose', instance, value } });
  }

  receive(from: number, body: BenOrStatement): Effects {
    return this.step({ type: 'receive', from: r(from), message: signedMessage(from, body) });
  }

  /** Replica 0, 1 … vote these values in a phase of the open instance. */
  votes(kind: Vote['kind'], phase: number, ...values: (Bit | null)[]): Effects {
    const { instance } = this.replica.state.series.open;
    return values.flatMap((value, from) =>
      this.receive(from, { kind, instance, phase, value } as Vote),
    );
  }

  announce(instance: number, value: Bit, ...senders: number[]): Effects {
    return senders.flatMap((from) => this.receive(from, { kind: 'DECIDED', instance, value }));
  }

  status(from: number, instance: number, phase: number): Effects {
    return this.step({
      type: 'receive',
      from: r(from),
      message: { type: 'STATUS', instance, phase },
    });
  }

  timeout(timer: string): Effects {
    return this.step({ type: 'timeout', timer });
  }

  flipped(value: Bit): Effects {
    return this.step({ type: 'answer', answer: { type: 'flipped', value } });
  }
}
