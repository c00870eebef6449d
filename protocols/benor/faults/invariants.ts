/** The invariants of Ben-Or, checked from outside after every step of every honest replica. */
import type { Checker, DiskLookup, Violation } from '#protocols/shared/checking/checker.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import { InstanceInvariants } from '#protocols/shared/instances/faults.ts';
import type { BenOrNote } from '../events.ts';
import type { BenOrMessage, Vote } from '../messages.ts';
import { phasesAheadMax } from '../rules.ts';
import type { BenOrState } from '../state.ts';

type BenOrEffect = Effect<BenOrMessage, BenOrNote>;

interface InstanceRecord {
  /** By phase: the values that honest replicas have reported and proposed. */
  readonly REPORT: Map<number, Set<Bit | null>>;
  readonly PROPOSAL: Map<number, Set<Bit | null>>;
  /** The earliest decision that a replica reached by counting proposals, with its phase. */
  firstDecision: { readonly phase: number; readonly value: Bit } | null;
}

export class BenOrInvariants implements Checker<BenOrMessage, BenOrState, BenOrNote> {
  readonly #instanceChecker = new InstanceInvariants({ agreement: 'BOI1', validity: 'BOI2' });
  readonly #diskOf: DiskLookup;
  readonly #instances = new Map<number, InstanceRecord>();
  /** The value of every message sent, by sender, instance, phase and kind. */
  readonly #sentValues = new Map<string, Bit | null>();
  /** The instance and phase of each replica's last coin flip, to detect a second one. A crash deletes the entry. */
  readonly #lastFlipPhase = new Map<ReplicaId, string>();

  constructor(diskOf: DiskLookup) {
    this.#diskOf = diskOf;
  }

  check(
    state: Readonly<BenOrState>,
    effects: readonly BenOrEffect[],
    event: Event<BenOrMessage>,
  ): Violation[] {
    const violations: Violation[] = [];
    const { self } = state.series;
    this.#instanceChecker.check(self, effects, violations);
    const isByProposals = event.type === 'receive' && event.message.type === 'PROPOSAL';
    for (const effect of effects) {
      if (effect.type === 'ask') this.#checkFlip(state, violations);
      if (effect.type !== 'note' || effect.note.note !== 'instanceDecided') continue;
      if (!isByProposals) continue;
      const instance = this.#recordOf(effect.note.instance);
      if (effect.note.phase < (instance.firstDecision?.phase ?? Infinity))
        instance.firstDecision = effect.note;
      checkAfterDecision(instance, effect.note.instance, violations);
    }
    const buffered = [...state.tallies.values()];
    if (buffered.length > 2 || buffered.some(({ size }) => size > phasesAheadMax + 1)) {
      violations.push({ id: 'K11', text: `${self} keeps votes of too many phases` });
    }
    return violations;
  }

  checkSent(self: ReplicaId, effect: BenOrEffect): Violation[] {
    if (effect.type !== 'send' || effect.message.type === 'STATUS') return [];
    const { body } = effect.message.statement;
    const phase = body.kind === 'DECIDED' ? 0 : body.phase;
    const key = `${self} sent ${body.kind} in phase ${phase} of instance ${body.instance}`;
    const sentValue = this.#sentValues.get(key);
    if (sentValue !== undefined) {
      return sentValue === body.value ? [] : [{ id: 'BOI5', text: `${key} with two values` }];
    }
    this.#sentValues.set(key, body.value);
    if (body.kind === 'DECIDED') return [];
    return this.#isDurable(self, body)
      ? this.#checkVote(body)
      : [{ id: 'K2', text: `${key} before it was durable` }];
  }

  markCrashed(self: ReplicaId): void {
    this.#lastFlipPhase.delete(self);
  }

  markByzantine(): void {
    // Messages that the replica sent before it turned Byzantine remain valid.
  }

  #recordOf(number: number): InstanceRecord {
    const existing = this.#instances.get(number);
    const instance = existing ?? { REPORT: new Map(), PROPOSAL: new Map(), firstDecision: null };
    this.#instances.set(number, instance);
    return instance;
  }

  /** Whether the vote is on the disk. A finished instance counts too: the same write may have deleted its votes. */
  #isDurable(self: ReplicaId, { kind, instance, phase, value }: Vote): boolean {
    const disk = this.#diskOf(self);
    const series = disk.get('series') as { open: { instance: number } } | undefined;
    if (series && series.open.instance > instance) return true;
    const own = disk.get(`open/${phase}`) as readonly unknown[] | undefined;
    return own?.[kind === 'REPORT' ? 0 : 1] === value;
  }

  #checkVote({ kind, instance: number, phase, value }: Vote): Violation[] {
    const violations: Violation[] = [];
    const instance = this.#recordOf(number);
    const values = instance[kind].get(phase) ?? new Set();
    instance[kind].set(phase, values.add(value));
    const position = `in phase ${phase} of instance ${number}`;
    if (kind === 'PROPOSAL' && values.has(0) && values.has(1)) {
      violations.push({ id: 'BOI3', text: `both values were proposed ${position}` });
    }
    checkAfterDecision(instance, number, violations);
    // Every replica decides at most one phase after the first decision, and then votes in one more phase (BOI7).
    if (instance.firstDecision && phase > instance.firstDecision.phase + 2) {
      const text = `a replica still votes ${position}, after a decision in phase ${instance.firstDecision.phase}`;
      violations.push({ id: 'BOI7', text });
    }
    return violations;
  }

  #checkFlip(
    { series, ownVotes, tallies, thresholds }: Readonly<BenOrState>,
    violations: Violation[],
  ): void {
    const { self, open } = series;
    const position = `in phase ${ownVotes.length} of instance ${open.instance}`;
    const tally =
      tallies.get(open.instance)?.get(ownVotes.length)?.PROPOSAL ?? new Map<never, never>();
    const others = [...tally].filter(([id]) => id !== self).slice(0, thresholds.votesToAwait - 1);
    const values = [ownVotes.at(-1)?.[1], ...others.map(([, { body }]) => body.value)];
    const topCount = Math.max(
      ...[0, 1].map((bit) => values.filter((value) => value === bit).length),
    );
    if (values.length < thresholds.votesToAwait || topCount >= thresholds.proposalsToAdopt) {
      const text = `${self} flips after ${values.length} proposals, ${topCount} for a value, ${position}`;
      violations.push({ id: 'BOI6', text });
    }
    if (this.#lastFlipPhase.get(self) === position) {
      violations.push({ id: 'BOI6', text: `${self} flips twice ${position}` });
    }
    this.#lastFlipPhase.set(self, position);
  }
}

/** In the phase after a decision, everybody reports and proposes its value (BOI4). */
function checkAfterDecision(
  instance: InstanceRecord,
  number: number,
  violations: Violation[],
): void {
  if (!instance.firstDecision) return;
  const { phase, value } = instance.firstDecision;
  for (const kind of ['REPORT', 'PROPOSAL'] as const) {
    if ([...(instance[kind].get(phase + 1) ?? [])].every((voted) => voted === value)) continue;
    const text = `${value} was decided in phase ${phase} of instance ${number}, but a ${kind} of the next phase differs`;
    violations.push({ id: 'BOI4', text });
  }
}
