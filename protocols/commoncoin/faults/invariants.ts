/** The invariants of the agreement, checked after every step of every honest replica (CCI1 to CCI6). */
import type { Checker, DiskOf, Violation } from '#protocols/shared/checking/checker.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { InstanceInvariants } from '#protocols/shared/instances/faults.ts';
import { agreementKey, coinNameIn } from '#protocols/shared/kit/agreement/agreement.ts';
import { topicOf } from '#protocols/shared/kit/agreement/evidence.ts';
import type { AgreementStatement } from '#protocols/shared/kit/agreement/messages.ts';
import { sayTheSame } from '#protocols/shared/kit/signatures/signed.ts';
import type { CoinNote } from '../events.ts';
import type { CoinMessage } from '../messages.ts';
import type { CoinEffect } from '../replica.ts';
import { withoutConf } from '../setting.ts';
import type { CoinState } from '../state.ts';

/** One round of one instance, as all honest replicas together know it. */
interface Seen {
  /** The value that an honest replica has had as its only one: in its CONF, or in the union of n − f CONFs. */
  single: Bit | null;
  /** `soleValue` at the moment when the first honest coin share was sent; absent before that. */
  bound?: Bit | null;
  coin: Bit | null;
}

type InRound = Pick<AgreementStatement, 'instance' | 'round'>;
const where = ({ instance, round }: InRound): string => `round ${round} of instance ${instance}`;

export class CoinInvariants implements Checker<CoinMessage, CoinState, CoinNote> {
  readonly #instances = new InstanceInvariants({ agreement: 'CCI1', validity: 'CCI2' });
  readonly #diskOf: DiskOf;
  readonly #rounds = new Map<string, Seen>();
  /** The first statement that each signer has sent on each topic, to detect equivocation. */
  readonly #sent = new Map<string, AgreementStatement>();

  constructor(diskOf: DiskOf) {
    this.#diskOf = diskOf;
  }

  check(state: CoinState, effects: readonly CoinEffect[], event: Event<CoinMessage>): Violation[] {
    const found: Violation[] = [];
    const add = (id: string, text: string) => found.push({ id, text: `${state.self} ${text}` });
    this.#instances.check(state.self, effects, found);
    for (const effect of effects) {
      if (effect.type === 'send' && effect.message.type === 'CONF') {
        const { body } = effect.message.statement;
        this.#singleOut(body, body.values, add);
      }
      if (effect.type !== 'note') continue;
      const { note } = effect;
      if (note.note === 'valuesFixed') {
        this.#singleOut(note, note.values, add);
        const { bound } = this.#seen(note);
        const isLate = note.values.length === 1 && bound === null;
        if (isLate && !state.switches.includes(withoutConf.name)) {
          add('CCI5', `was led to one value in ${where(note)} after its coin could be known`);
        }
      }
      if (note.note === 'coinOpened') {
        const seen = this.#seen(note);
        const name = event.type === 'answer' && coinNameIn(event.answer);
        if (!name || where(name) !== where(note)) add('CC10', `uses an old coin in ${where(note)}`);
        seen.coin ??= note.coin;
        if (seen.coin !== note.coin) add('CC10', `has its own coin in ${where(note)}`);
      }
    }
    if (event.type === 'receive' && event.message.type === 'BVAL') {
      checkBvals(state, event.message.statement.body, add);
    }
    if (state.agreements.size > 2 * limits.instancesKept + 1)
      add('K11', 'keeps too many instances');
    return found;
  }

  checkSent(self: ReplicaId, effect: CoinEffect): Violation[] {
    if (effect.type !== 'send' || effect.message.type === 'AGAIN') return [];
    const { body } = effect.message.statement;
    const topic = `${self} ${topicOf(body)}`;
    const before = this.#sent.get(topic);
    if (before) {
      if (sayTheSame(before, body)) return [];
      return [{ id: 'CCI6', text: `${self} sends two different ${body.kind} in ${where(body)}` }];
    }
    this.#sent.set(topic, body);
    if (body.kind === 'COIN') {
      const seen = this.#seen(body);
      if (seen.bound === undefined) seen.bound = seen.single;
    }
    // A halted or deleted instance needs no record, because the replica never votes there again.
    const disk = this.#diskOf(self);
    const record = disk.get(agreementKey(body.instance)) as
      | { readonly said: readonly AgreementStatement[]; readonly isHalted: boolean }
      | undefined;
    const series = disk.get('series') as { readonly open: InRound } | undefined;
    const isDeleted = body.instance < (series?.open.instance ?? 0) - limits.instancesKept;
    const isIt = (one: AgreementStatement) => one.kind === body.kind && one.round === body.round;
    if (isDeleted || record?.isHalted || record?.said.some(isIt)) return [];
    return [{ id: 'K2', text: `${self} sends a ${body.kind} that is not on its disk` }];
  }

  markCrashed(): void {}

  markByzantine(): void {}

  #seen({ instance, round }: InRound): Seen {
    const key = `${instance} ${round}`;
    const seen = this.#rounds.get(key) ?? { single: null, coin: null };
    this.#rounds.set(key, seen);
    return seen;
  }

  /** In one round, all honest replicas that have only one value have the same one (CCI4). */
  #singleOut(at: InRound, [value, other]: readonly Bit[], add: Add): void {
    if (value === undefined || other !== undefined) return;
    const seen = this.#seen(at);
    seen.single ??= value;
    if (seen.single !== value) add('CCI4', `singles out a second value in ${where(at)}`);
  }
}

type Add = (id: string, text: string) => void;

/**
 * Checks that a replica accepts a value only with 2f + 1 BVALs, and relays it at f + 1. So once all messages have
 * arrived, all honest replicas have accepted the same values (CCI3).
 */
function checkBvals({ agreements, voters }: CoinState, at: InRound, add: Add): void {
  const agreement = agreements.get(at.instance);
  const round = agreement?.rounds.get(at.round);
  if (!agreement || !round || agreement.isHalted) return;
  const f = faultsTolerated(voters.length);
  for (const value of [0, 1] as const) {
    const { size } = round.bvals[value];
    if (round.bin.includes(value) && size <= 2 * f) {
      add('CCI3', `accepts ${value} in ${where(at)}, but the others may never do so`);
    }
    const isSaid = (body: AgreementStatement) =>
      body.kind === 'BVAL' && body.round === at.round && body.value === value;
    if (size > f && at.round <= agreement.round && !agreement.said.some(isSaid)) {
      add('CCI3', `does not pass ${value} on in ${where(at)}, so the others may never accept it`);
    }
  }
}
