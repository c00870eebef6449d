/**
 * One replica's part in one binary agreement with a common coin (CC1 to CC10), for n ≥ 3f + 1. A replica may run many
 * of them at once. An agreement has no timer. Links lose messages, so its owner asks the others to repeat their
 * statements while it has not halted, and limits how often it answers them (K11).
 *
 * "MMR" is the paper that `rules.ts` names. Its Figure 1 is the broadcast of values, and its Figure 2 a round.
 */
import * as v from 'valibot';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { JobResult, DurableState, Effect, Json } from '#protocols/shared/contract/replica.ts';
import type { Signed } from '../signatures/signed.ts';
import { sharesNeeded, type CoinName } from '../signatures/threshold.ts';
import type { AgreementNote } from './events.ts';
import {
  bodySchema,
  messageOf,
  type AgreementMessage,
  type AgreementStatement,
  type Decided,
} from './messages.ts';
import type { Rules } from './rules.ts';

/** The replica that runs agreements. */
export interface AgreementReplica {
  readonly self: ReplicaId;
  readonly voters: readonly ReplicaId[];
  readonly rules: Rules;
  /**
   * Whether rounds have the CONF phase (CC6). Without it, a Byzantine replica who controls the network can prevent a
   * decision.
   */
  readonly hasConfPhase: boolean;
  /** Whether only every third round has a real coin (CC11). */
  readonly usesFixedCoins: boolean;
  emit(effect: Effect<AgreementMessage, AgreementNote>): void;
}

/** The messages that a replica has received in one round. Only a signer's first AUX, CONF and coin share count. */
export interface AgreementRound {
  /** The signers of a BVAL for 0, and those of a BVAL for 1. A signer may be in both. */
  readonly bvals: readonly [Set<ReplicaId>, Set<ReplicaId>];
  /** The accepted values, in the order of their acceptance. It only grows. */
  readonly binValues: Bit[];
  /** The value of each signer's AUX, as a list of one, so that AUX and CONF are counted alike. */
  readonly auxes: Map<ReplicaId, readonly Bit[]>;
  /** The values of each signer's CONF. */
  readonly confs: Map<ReplicaId, readonly Bit[]>;
  /** The coin share of each signer; `null` if it proved invalid. */
  readonly shares: Map<ReplicaId, Signed<CoinName> | null>;
  /** U: the values that n − f replicas support in this round. It is fixed before this replica reveals its coin share (CC6). */
  supportedValues: readonly Bit[] | null;
  /** The round's coin; `asked` while the host combines the shares. Once it is a bit, the round has ended. */
  coin: Bit | 'asked' | null;
}

export interface Agreement {
  /** The agreement's number. It is part of the coins' names, so it must be unique within an epoch. */
  readonly instance: number;
  /** The current round: the last one in which this replica has sent a BVAL, or 1 if it has sent none. */
  round: number;
  /** The state of each round, up to `limits.roundsAheadMax` rounds beyond `round`. */
  readonly rounds: Map<number, AgreementRound>;
  /** This replica's statements, persisted before they are sent (K2). After it halts, only its decision remains. */
  sentStatements: readonly AgreementStatement[];
  /** The first DECIDED of each signer. */
  readonly decisions: Map<ReplicaId, Decided>;
  /** The decision of this agreement; `null` until there is one. Once set, it never changes. */
  ownDecision: Decided | null;
  /** Whether this replica has stopped taking part. It only resends its DECIDED if that was lost. */
  isHalted: boolean;
}

export function newAgreement(instance: number): Agreement {
  return {
    instance,
    round: 1,
    rounds: new Map(),
    sentStatements: [],
    decisions: new Map(),
    ownDecision: null,
    isHalted: false,
  };
}

/** Whether the replica has an estimate: its own input, or a value that it relayed before it had an input. */
const hasInput = ({ sentStatements }: Agreement): boolean => sentStatements.length > 0;

/** Begins round 1 with `value` as the estimate (MMR, Figure 2; CC1). Only the first input counts. */
export function giveInput(party: AgreementReplica, agreement: Agreement, value: Bit): void {
  if (!hasInput(agreement)) beginRound(party, agreement, 1, value);
}

/**
 * Keeps a verified message of this instance, and takes the steps that it allows (MMR, Figures 1 and 2; CC2 to CC7). The
 * message counts for its signer, whoever has brought it.
 */
export function onAgreementMessage(
  party: AgreementReplica,
  agreement: Agreement,
  message: AgreementMessage,
): void {
  const { signer, body } = message.statement;
  if (agreement.isHalted) return;
  if (!party.voters.includes(signer)) return;
  if (body.kind === 'DECIDED') return onDecided(party, agreement, signer, body);
  if (body.round > agreement.round + limits.roundsAheadMax) return;

  const round = roundOf(party, agreement, body.round);
  switch (body.kind) {
    case 'BVAL':
      round.bvals[body.value].add(signer);
      break;
    case 'AUX':
      keepFirstVote(round.auxes, signer, [body.value]);
      break;
    case 'CONF':
      keepFirstVote(round.confs, signer, body.values);
      break;
    case 'COIN':
      keepFirstVote(round.shares, signer, message.statement as Signed<CoinName>);
  }
  advanceRound(party, agreement, body.round);
}

/** The name of the coin that a job result belongs to; `null` if the result is not about a coin. */
export function coinNameIn(answer: JobResult): CoinName | null {
  if (answer.type !== 'coin' && answer.type !== 'falseShares') return null;
  return answer.body.kind === 'COIN' ? (answer.body as CoinName) : null;
}

/**
 * Ends the round with the coin that the host has opened (MMR, Figure 2; CC7). If some shares were false, the replica
 * tries again without them.
 */
export function onCoin(party: AgreementReplica, agreement: Agreement, answer: JobResult): void {
  const { instance, round: number } = agreement;
  if (agreement.isHalted) return;
  if (coinNameIn(answer)?.round !== number) return;
  const round = agreement.rounds.get(number);
  if (!round?.supportedValues || round.coin !== 'asked') return;

  if (answer.type === 'falseShares') {
    for (const signer of answer.signers) round.shares.set(signer, null);
    round.coin = null;
    note(party, { note: 'sharesRefused', instance, round: number, of: answer.signers });
    advanceRound(party, agreement, number);
  } else if (answer.type === 'coin') {
    note(party, { note: 'coinOpened', instance, round: number, coin: answer.coin });
    endRound(party, agreement, round.supportedValues, answer.coin);
  }
}

/** Sends all own statements again, unchanged. Past rounds are among them: others may still have to pass a value on. */
export function repeatStatements(
  party: AgreementReplica,
  agreement: Agreement,
  to: readonly ReplicaId[],
): void {
  for (const body of agreement.sentStatements) {
    party.emit({ type: 'send', to, message: messageOf(party.self, body) });
  }
}

/** Begins a round with a BVAL for the estimate (MMR, Figure 2; CC1). */
function beginRound(
  party: AgreementReplica,
  agreement: Agreement,
  round: number,
  value: Bit,
): void {
  agreement.round = round;
  persistAndSend(party, agreement, { kind: 'BVAL', instance: agreement.instance, round, value });
  advanceRound(party, agreement, round);
}

/** Takes every step that the messages of a round allow (CC2 to CC7). Only BVALs matter outside the present round. */
function advanceRound(party: AgreementReplica, agreement: Agreement, number: number): void {
  const { rules, voters } = party;
  const round = roundOf(party, agreement, number);
  countBvals(party, agreement, number);
  if (number !== agreement.round) return;

  sendAux(party, agreement, round);
  if (!round.supportedValues) {
    const values = rules.unionOf(round.auxes.values(), round.binValues, voters.length);
    if (!values) return;
    const fixedCoin = party.usesFixedCoins ? rules.fixedCoin(number) : null;
    if (fixedCoin !== null) return endRound(party, agreement, values, fixedCoin);
    round.supportedValues = party.hasConfPhase
      ? confirmValues(party, agreement, round, values)
      : values;
    if (!round.supportedValues) return;
    releaseShare(party, agreement, round.supportedValues);
  }
  askForCoin(party, agreement, round);
}

/** Accepts a value at 2f + 1 BVALs, and passes it on at f + 1 (MMR, Figure 1; CC2, CC3). */
function countBvals(party: AgreementReplica, agreement: Agreement, number: number): void {
  const { rules, voters } = party;
  const { bvals, binValues } = roundOf(party, agreement, number);
  for (const value of [0, 1] as const) {
    const count = bvals[value].size;
    if (rules.accepts(count, voters.length) && !binValues.includes(value)) binValues.push(value);
    if (number > agreement.round) continue;
    if (!rules.relaysBval(count, voters.length)) continue;
    if (hasSent(agreement, number, 'BVAL', value)) continue;
    persistAndSend(party, agreement, {
      kind: 'BVAL',
      instance: agreement.instance,
      round: number,
      value,
    });
  }
}

/** Sends an AUX with the first accepted value of the present round (MMR, Figure 2; CC4). */
function sendAux(party: AgreementReplica, agreement: Agreement, round: AgreementRound): void {
  const { instance, round: number } = agreement;
  for (const value of round.binValues) {
    if (hasSent(agreement, number, 'AUX', value)) continue;
    const sentInRound = hasSent(agreement, number, 'AUX') ? 1 : 0;
    if (!party.rules.sendsAux(sentInRound)) continue;
    persistAndSend(party, agreement, { kind: 'AUX', instance, round: number, value });
  }
}

/**
 * Sends a CONF with the values of the counted AUX. Returns U once n − f CONF are in, and `null` before. This phase is
 * not in the paper: HoneyBadgerBFT added it against the attack on the coin (CC6).
 */
function confirmValues(
  party: AgreementReplica,
  agreement: Agreement,
  round: AgreementRound,
  values: readonly Bit[],
): readonly Bit[] | null {
  const { instance, round: number } = agreement;
  if (!hasSent(agreement, number, 'CONF')) {
    persistAndSend(party, agreement, { kind: 'CONF', instance, round: number, values });
  }
  return party.rules.unionOf(round.confs.values(), round.binValues, party.voters.length);
}

/** Sends its own share of the coin. U is fixed, so knowing the coin no longer helps a Byzantine replica (CC7). */
function releaseShare(party: AgreementReplica, agreement: Agreement, union: readonly Bit[]): void {
  const { instance, round } = agreement;
  note(party, { note: 'valuesFixed', instance, round, values: union });
  if (!hasSent(agreement, round, 'COIN'))
    persistAndSend(party, agreement, { kind: 'COIN', instance, round });
}

/** Asks the host to combine f + 1 shares into the coin (CC7). {@link onCoin} gets the answer. */
function askForCoin(party: AgreementReplica, agreement: Agreement, round: AgreementRound): void {
  if (round.coin !== null) return;
  if (isLastRound(party, agreement)) return;
  const needed = sharesNeeded(party.voters.length);
  const shares = [...round.shares.values()].filter((share) => share !== null);
  if (shares.length < needed) return;

  round.coin = 'asked';
  party.emit({ type: 'ask', job: { type: 'coin', shares: shares.slice(0, needed) } });
}

/** Whether this replica has made a statement of this kind in `round`; if `value` is given, one for that value. */
function hasSent(
  agreement: Agreement,
  round: number,
  kind: AgreementStatement['kind'],
  value?: Bit,
): boolean {
  return agreement.sentStatements.some((body) => {
    if (body.round !== round || body.kind !== kind) return false;
    return value === undefined || ('value' in body && body.value === value);
  });
}

/** Decides if the coin shows the only value of U, and begins the next round (MMR, Figure 2; CC8). */
function endRound(
  party: AgreementReplica,
  agreement: Agreement,
  union: readonly Bit[],
  coin: Bit,
): void {
  const { instance, round } = agreement;
  const ended = roundOf(party, agreement, round);
  ended.supportedValues = union;
  ended.coin = coin;
  const value = party.rules.nextEstimate(union, coin);
  if (party.rules.decides(union, coin)) {
    decide(party, agreement, { kind: 'DECIDED', instance, round, value });
  }
  if (!isLastRound(party, agreement)) beginRound(party, agreement, round + 1, value);
}

/**
 * Counts a DECIDED: f + 1 equal ones make this replica decide, and n − f let it halt. Not in the paper, whose replicas
 * never halt; the rule is from hbbft (CC9).
 *
 * A replica that is only told the decision goes on until the latest round that those f + 1 have named. An honest
 * replica has decided by then, so in later rounds no honest replica says anything else than its DECIDED does.
 */
function onDecided(
  party: AgreementReplica,
  agreement: Agreement,
  signer: ReplicaId,
  body: Decided,
): void {
  const { rules, voters } = party;
  if (agreement.decisions.has(signer)) return;
  agreement.decisions.set(signer, body);
  const matching = [...agreement.decisions.values()].filter(({ value }) => value === body.value);
  if (rules.provesDecision(matching.length, voters.length)) {
    const round = Math.max(agreement.round, ...matching.map((decision) => decision.round));
    decide(party, agreement, { ...body, round });
  }
  if (agreement.ownDecision && rules.halts(matching.length, voters.length)) {
    agreement.isHalted = true;
    agreement.sentStatements = [agreement.ownDecision];
    return persistAgreement(party, agreement);
  }
  for (const [number, round] of agreement.rounds) {
    if (rules.countsInRound(body, number)) countAsVotes(round, signer, body);
  }
  for (const number of agreement.rounds.keys()) advanceRound(party, agreement, number);
}

/** Fixes the output, and tells all replicas (CC9). */
function decide(party: AgreementReplica, agreement: Agreement, body: Decided): void {
  if (agreement.ownDecision) return;
  agreement.ownDecision = body;
  persistAndSend(party, agreement, body);
}

/**
 * Whether a replica that has decided may stop after this round. A Byzantine replica's DECIDED may name a round that never
 * comes, so the replica also stops when the coin matches its only value for the second time. After the first match all
 * honest estimates are equal, so every honest replica decides at the second (CC8, CC9, K11).
 */
function isLastRound(party: AgreementReplica, agreement: Agreement): boolean {
  if (agreement.ownDecision === null) return false;
  if (agreement.round >= agreement.ownDecision.round) return true;
  const decidingRounds = [...agreement.rounds.values()].filter(
    ({ supportedValues, coin }) =>
      supportedValues && typeof coin === 'number' && party.rules.decides(supportedValues, coin),
  );
  return decidingRounds.length >= 2;
}

/** Returns the round, and creates it if it is missing. A new round begins with the votes that DECIDEDs stand for. */
function roundOf(party: AgreementReplica, agreement: Agreement, number: number): AgreementRound {
  const known = agreement.rounds.get(number);
  if (known) return known;
  const round: AgreementRound = {
    bvals: [new Set(), new Set()],
    binValues: [],
    auxes: new Map(),
    confs: new Map(),
    shares: new Map(),
    supportedValues: null,
    coin: null,
  };
  for (const [signer, body] of agreement.decisions) {
    if (party.rules.countsInRound(body, number)) countAsVotes(round, signer, body);
  }
  agreement.rounds.set(number, round);
  return round;
}

/** Counts a DECIDED as its signer's BVAL, AUX and CONF in a later round (CC9). */
function countAsVotes(round: AgreementRound, signer: ReplicaId, decided: Decided): void {
  round.bvals[decided.value].add(signer);
  keepFirstVote(round.auxes, signer, [decided.value]);
  keepFirstVote(round.confs, signer, [decided.value]);
}

function keepFirstVote<T>(votes: Map<ReplicaId, T>, signer: ReplicaId, value: T): void {
  if (!votes.has(signer)) votes.set(signer, value);
}

/** Persists a statement, and broadcasts it. The sender counts it only when its own copy arrives (K2, K4). */
function persistAndSend(
  party: AgreementReplica,
  agreement: Agreement,
  body: AgreementStatement,
): void {
  agreement.sentStatements = [...agreement.sentStatements, body];
  persistAgreement(party, agreement);
  party.emit({ type: 'send', to: party.voters, message: messageOf(party.self, body) });
}

const note = ({ emit }: AgreementReplica, note: AgreementNote): void =>
  emit({ type: 'note', note });

const keyPrefix = 'agreement/';
/** The key of an agreement's record. Keys are in the order of instances, so a range deletes old ones. */
export const agreementKey = (instance: number): string =>
  keyPrefix + String(instance).padStart(16, '0');

function persistAgreement(
  { emit }: AgreementReplica,
  { instance, sentStatements, isHalted }: Agreement,
): void {
  const value = { said: sentStatements, isHalted } as unknown as Json;
  emit({ type: 'persist', writes: [{ type: 'put', key: agreementKey(instance), value }] });
}

/** The stored record of an agreement. `said` holds the statements that this replica has sent. */
const recordSchema = v.strictObject({ said: v.array(bodySchema), isHalted: v.boolean() });

/**
 * Recovers the agreements from a disk, in order; `null` if one is corrupt. Received messages are not durable. The caller
 * resends the statements of each agreement that has not halted, to all voters and to itself.
 */
export function recoverAgreements(durable: DurableState): Agreement[] | null {
  const agreements: Agreement[] = [];
  for (const [key, record] of durable) {
    if (!key.startsWith(keyPrefix)) continue;
    if (!v.is(recordSchema, record)) return null;
    const { said: sentStatements, isHalted } = record as v.InferOutput<typeof recordSchema>;
    const instance = Number(key.slice(keyPrefix.length));
    const ownDecision = sentStatements.find((body) => body.kind === 'DECIDED') ?? null;
    if (sentStatements.some((body) => body.instance !== instance)) return null;
    if (isHalted && !ownDecision) return null;
    const round = Math.max(
      1,
      ...sentStatements.map((body) => (body.kind === 'BVAL' ? body.round : 0)),
    );
    agreements.push({ ...newAgreement(instance), round, sentStatements, ownDecision, isHalted });
  }
  return agreements;
}
