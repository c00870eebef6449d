/** The invariants of the agreement, checked after every step of every honest replica (CCI1 to CCI6). */
import type { Checker, DiskLookup, Violation } from '#protocols/shared/checking/checker.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { InstanceInvariants } from '#protocols/shared/instances/faults.ts';
import { agreementKey, coinNameIn } from '#protocols/shared/kit/agreement/agreement.ts';
import { topicOf } from '#protocols/shared/kit/agreement/evidence.ts';
import type { AgreementStatement } from '#protocols/shared/kit/agreement/messages.ts';
import { isSameStatement } from '#protocols/shared/kit/signatures/signed.ts';
import type { CoinNote } from '../events.ts';
import type { CoinMessage } from '../messages.ts';
import type { CoinEffect } from '../replica.ts';
import { noConfSwitch } from '../setting.ts';
import type { CoinState } from '../state.ts';

/** One round of one instance, as all honest replicas together know it. */
interface RoundRecord {
  /** The value that an honest replica has had as its only one: in its CONF, or in the union of n − f CONFs. */
  soleValue: Bit | null;
  /** `soleValue` at the moment when the first honest coin share was sent; absent before that. */
  valueBeforeCoin?: Bit | null;
  coin: Bit | null;
}

type RoundId = Pick<AgreementStatement, 'instance' | 'round'>;
const roundLabel = ({ instance, round }: RoundId): string =>
  `round ${round} of instance ${instance}`;

export class CoinInvariants implements Checker<CoinMessage, CoinState, CoinNote> {
  readonly #instanceChecker = new InstanceInvariants({ agreement: 'CCI1', validity: 'CCI2' });
  readonly #diskOf: DiskLookup;
  readonly #rounds = new Map<string, RoundRecord>();
  /** The first statement that each signer has sent on each topic, to detect equivocation. */
  readonly #sentStatements = new Map<string, AgreementStatement>();

  constructor(diskOf: DiskLookup) {
    this.#diskOf = diskOf;
  }

  check(state: CoinState, effects: readonly CoinEffect[], event: Event<CoinMessage>): Violation[] {
    const violations: Violation[] = [];
    const fail = (id: string, text: string) =>
      violations.push({ id, text: `${state.self} ${text}` });
    this.#instanceChecker.check(state.self, effects, violations);
    for (const effect of effects) {
      if (effect.type === 'send' && effect.message.type === 'CONF') {
        const { body } = effect.message.statement;
        this.#checkSoleValue(body, body.values, fail);
      }
      if (effect.type !== 'note') continue;
      const { note } = effect;
      if (note.note === 'valuesFixed') {
        this.#checkSoleValue(note, note.values, fail);
        const { valueBeforeCoin } = this.#recordOf(note);
        const isLate = note.values.length === 1 && valueBeforeCoin === null;
        if (isLate && !state.switches.includes(noConfSwitch.name)) {
          fail('CCI5', `was led to one value in ${roundLabel(note)} after its coin could be known`);
        }
      }
      if (note.note === 'coinOpened') {
        const round = this.#recordOf(note);
        const name = event.type === 'answer' && coinNameIn(event.answer);
        if (!name || roundLabel(name) !== roundLabel(note))
          fail('CC10', `uses an old coin in ${roundLabel(note)}`);
        round.coin ??= note.coin;
        if (round.coin !== note.coin) fail('CC10', `has its own coin in ${roundLabel(note)}`);
      }
    }
    if (event.type === 'receive' && event.message.type === 'BVAL') {
      checkBvals(state, event.message.statement.body, fail);
    }
    if (state.agreements.size > 2 * limits.instancesKept + 1)
      fail('K11', 'keeps too many instances');
    return violations;
  }

  checkSent(self: ReplicaId, effect: CoinEffect): Violation[] {
    if (effect.type !== 'send' || effect.message.type === 'AGAIN') return [];
    const { body } = effect.message.statement;
    const topic = `${self} ${topicOf(body)}`;
    const previous = this.#sentStatements.get(topic);
    if (previous) {
      if (isSameStatement(previous, body)) return [];
      return [
        { id: 'CCI6', text: `${self} sends two different ${body.kind} in ${roundLabel(body)}` },
      ];
    }
    this.#sentStatements.set(topic, body);
    if (body.kind === 'COIN') {
      const round = this.#recordOf(body);
      if (round.valueBeforeCoin === undefined) round.valueBeforeCoin = round.soleValue;
    }
    // A halted or deleted instance needs no record, because the replica never votes there again.
    const disk = this.#diskOf(self);
    const record = disk.get(agreementKey(body.instance)) as
      | { readonly said: readonly AgreementStatement[]; readonly isHalted: boolean }
      | undefined;
    const series = disk.get('series') as { readonly open: RoundId } | undefined;
    const isDeleted = body.instance < (series?.open.instance ?? 0) - limits.instancesKept;
    const isSameStep = (stored: AgreementStatement) =>
      stored.kind === body.kind && stored.round === body.round;
    if (isDeleted || record?.isHalted || record?.said.some(isSameStep)) return [];
    return [{ id: 'K2', text: `${self} sends a ${body.kind} that is not on its disk` }];
  }

  markCrashed(): void {}

  markByzantine(): void {}

  #recordOf({ instance, round }: RoundId): RoundRecord {
    const key = `${instance} ${round}`;
    const observed = this.#rounds.get(key) ?? { soleValue: null, coin: null };
    this.#rounds.set(key, observed);
    return observed;
  }

  /** Checks that honest replicas that are left with a single value in a round all have the same one (CCI4). */
  #checkSoleValue(id: RoundId, [value, other]: readonly Bit[], fail: ReportViolation): void {
    if (value === undefined || other !== undefined) return;
    const round = this.#recordOf(id);
    round.soleValue ??= value;
    if (round.soleValue !== value) fail('CCI4', `singles out a second value in ${roundLabel(id)}`);
  }
}

type ReportViolation = (id: string, text: string) => void;

/**
 * Checks that a replica accepts a value only with 2f + 1 BVALs, and relays it at f + 1. So once all messages have
 * arrived, all honest replicas have accepted the same values (CCI3).
 */
function checkBvals({ agreements, voters }: CoinState, id: RoundId, fail: ReportViolation): void {
  const agreement = agreements.get(id.instance);
  const round = agreement?.rounds.get(id.round);
  if (!agreement || !round || agreement.isHalted) return;
  const f = faultsTolerated(voters.length);
  for (const value of [0, 1] as const) {
    const { size } = round.bvals[value];
    if (round.binValues.includes(value) && size <= 2 * f) {
      fail('CCI3', `accepts ${value} in ${roundLabel(id)}, but the others may never do so`);
    }
    const isOwnBval = (body: AgreementStatement) =>
      body.kind === 'BVAL' && body.round === id.round && body.value === value;
    if (size > f && id.round <= agreement.round && !agreement.sentStatements.some(isOwnBval)) {
      fail(
        'CCI3',
        `does not pass ${value} on in ${roundLabel(id)}, so the others may never accept it`,
      );
    }
  }
}
