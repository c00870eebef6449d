/** The phases of one instance, and its end (BO1 to BO6). Steps 1 to 3 are those of the paper: see `rules.ts`. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import {
  decide,
  recordAnnouncement,
  persistWhileOpen,
  openInstance,
  announcersOf,
  type InstanceDecision,
} from '#protocols/shared/instances/series.ts';
import { toBeSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { BenOrStatement, SignedMessage, Vote } from './messages.ts';
import { lastPhaseAfter } from './rules.ts';
import { timers, manualFlipSwitch } from './setting.ts';
import {
  countedVotes,
  phaseOf,
  positionOf,
  resultsKeptMax,
  type BenOrCore,
  type BenOrState,
  type OwnVotes,
  type PhaseTallies,
} from './state.ts';

export const statisticsKey = 'statistics';
export const lastPhaseKey = 'last';

/**
 * Signs and sends a statement.
 *
 * @param justification the votes that led to it. Against Byzantine replicas they travel with it, as possible evidence
 * (BO10)
 */
export function send(
  benOr: BenOrCore,
  to: readonly ReplicaId[],
  body: BenOrStatement,
  justification: SignedMessage['saw'] = [],
): void {
  const { state, effects } = benOr;
  const { self } = state.series;
  const saw = state.model === 'crash' ? [] : justification.filter(({ signer }) => signer !== self);
  effects.push({
    type: 'send',
    to,
    message: { type: body.kind, statement: toBeSigned(self, body), saw },
  });
}

export function otherVoters(benOr: BenOrCore): ReplicaId[] {
  const { self, voters } = benOr.state.series;
  return voters.filter((id) => id !== self);
}

/** Schedules the next STATUS: soon if the replica waits for messages, later if it waits for its user (BO8). */
export function setStatusTimer(benOr: BenOrCore): void {
  const { state, effects } = benOr;
  const { timing } = benOr.context;
  const isIdle = state.step === 'input' || state.step === 'toss';
  const ticks = isIdle ? timing.electionTicksMax : 3 * timing.heartbeatTicks;
  effects.push({ type: 'setTimer', timer: timers.status, ticksMin: ticks, ticksMax: ticks });
}

/** Persists a vote, and then sends it to all (BO7). The replica counts it on receiving its own copy (K4). */
function castVote(
  benOr: BenOrCore,
  body: Vote,
  ownVotes: OwnVotes,
  justification: SignedMessage['saw'],
): void {
  const { state, rules, effects } = benOr;
  state.ownVotes[body.phase - 1] = ownVotes;
  state.step = body.kind;
  if (rules.isDurable(body.kind)) persistWhileOpen(`${body.phase}`, ownVotes, effects);
  send(benOr, state.series.voters, body, justification);
  // After deciding, the replica waits only for DECIDED messages, so its own votes must not postpone the next STATUS.
  if (state.series.open.decision === null) setStatusTimer(benOr);
}

/** Begins the next phase: reports `value` to all (step 1; BO1). */
export function beginPhase(benOr: BenOrCore, value: Bit): void {
  const { state } = benOr;
  const { instance } = state.series.open;
  const phase = phaseOf(state) + 1;
  const justification = phase > 1 ? countedVotes(state, 'PROPOSAL') : [];
  state.tallies.get(instance)?.delete(phase - 1);
  state.hasFlipped = false;
  castVote(benOr, { kind: 'REPORT', instance, phase, value }, [value], justification);
}

/**
 * Keeps the first vote of each sender, and ends the step that the replica is in once it has n − f votes for it (steps 2
 * and 3; BO5). Votes of later phases and of the next instance wait.
 */
export function onVote(benOr: BenOrCore, statement: Signed<Vote>): void {
  const { state, rules } = benOr;
  const { kind, instance } = statement.body;
  const ahead = instance - state.series.open.instance;
  if (ahead < 0 || ahead > 1) return;
  const ownPhase = ahead === 0 ? Math.max(1, phaseOf(state)) : 1;
  const phase = rules.phaseToCount(statement.body.phase, ownPhase);
  if (phase === null) return;
  const tally = talliesAt(state, instance, phase)[kind];
  if (tally.has(statement.signer)) return;

  tally.set(statement.signer, statement);
  if (kind !== state.step) return;
  const votes = countedVotes(state, kind);
  if (votes.length < state.thresholds.votesToAwait) return;
  if (kind === 'REPORT') onReportQuorum(benOr, votes);
  else onProposalQuorum(benOr, votes);
}

/** Returns the votes of a phase, and creates empty tallies if there are none yet. */
function talliesAt(state: BenOrState, instance: number, phase: number): PhaseTallies {
  const phases = state.tallies.get(instance) ?? new Map<number, PhaseTallies>();
  state.tallies.set(instance, phases);
  const tallies = phases.get(phase) ?? { REPORT: new Map(), PROPOSAL: new Map() };
  phases.set(phase, tallies);
  return tallies;
}

const valuesOf = (votes: readonly Signed<Vote>[]) => votes.map(({ body }) => body.value);

/** After n − f reports, proposes the value that enough of them have, or nothing (step 2; BO2). */
function onReportQuorum(benOr: BenOrCore, reports: readonly Signed<Vote>[]): void {
  const { state, rules, effects } = benOr;
  const { instance, phase } = positionOf(state);
  const value = rules.proposalOf(valuesOf(reports), state.thresholds);
  const [report] = state.ownVotes[phase - 1] as OwnVotes;
  effects.push({ type: 'note', note: { note: 'proposed', instance, phase, value } });
  castVote(benOr, { kind: 'PROPOSAL', instance, phase, value }, [report, value], reports);
}

/**
 * After n − f proposals, decides, adopts or flips, and begins the next phase (step 3; BO3). A replica that has decided
 * votes in one more phase, so that the others can decide too (BO6).
 */
function onProposalQuorum(benOr: BenOrCore, proposals: readonly Signed<Vote>[]): void {
  const { state, rules, effects } = benOr;
  if (phaseOf(state) === state.lastPhase) return;
  const outcome = rules.outcomeOf(valuesOf(proposals), state.thresholds);
  if (outcome.type === 'flip') return chooseByCoin(benOr);

  const { value } = outcome;
  const { instance, decision } = state.series.open;
  if (outcome.type === 'adopt') {
    if (decision === null) {
      effects.push({ type: 'note', note: { note: 'adopted', ...positionOf(state), value } });
    }
    return beginPhase(benOr, value);
  }

  if (decision === null) {
    decideAndAnnounce(benOr, value, proposals);
    if (haltIfAnnounced(benOr, { instance, value })) return;
  }
  state.lastPhase = lastPhaseAfter(phaseOf(state));
  persistWhileOpen(lastPhaseKey, state.lastPhase, effects);
  beginPhase(benOr, value);
}

/**
 * Leaves the next value to the coin (step 3; BO4). The flip comes only now, so that the network cannot know it earlier.
 */
function chooseByCoin(benOr: BenOrCore): void {
  const { state, rules, context, effects } = benOr;
  const reports = valuesOf(countedVotes(state, 'REPORT')) as Bit[];
  const value = rules.nextValue(reports);
  if (value !== 'flip') return beginPhase(benOr, value);
  if (!context.switches?.includes(manualFlipSwitch)) return askForFlip(benOr);
  state.step = 'toss';
  effects.push({ type: 'note', note: { note: 'tossAwaited', ...positionOf(state) } });
  setTossTimer(benOr);
  setStatusTimer(benOr);
}

/** Starts the timer that limits how long the user may take to flip the coin by hand. */
export function setTossTimer({ context, effects }: BenOrCore): void {
  const ticks = 3 * context.timing.electionTicksMax;
  effects.push({ type: 'setTimer', timer: timers.toss, ticksMin: ticks, ticksMax: ticks });
}

/** Asks the host for a random bit, once the user has flipped the coin or the timer for that has expired. */
export function tossCoin(benOr: BenOrCore): void {
  if (benOr.state.step !== 'toss') return;
  benOr.effects.push({ type: 'cancelTimer', timer: timers.toss });
  askForFlip(benOr);
}

function askForFlip({ state, effects }: BenOrCore): void {
  state.step = 'flip';
  effects.push({ type: 'ask', job: { type: 'flip', below: 2 } });
}

/** Begins the next phase with the bit that the host has drawn (step 3; BO4). */
export function onFlipped(benOr: BenOrCore, value: Bit): void {
  const { state, effects } = benOr;
  if (state.step !== 'flip') return;
  effects.push({ type: 'note', note: { note: 'flipped', ...positionOf(state), value } });
  beginPhase(benOr, value);
  state.hasFlipped = true;
}

// ── The end of an instance ──────────────────────────────────────────────────────────────────────────────────────────

/** Decides `value`, and sends DECIDED to the others (BO6). */
function decideAndAnnounce(
  benOr: BenOrCore,
  value: Bit,
  justification: SignedMessage['saw'],
): void {
  const { state, effects } = benOr;
  const { series } = state;
  const { instance } = series.open;
  decide(series, value, phaseOf(state), effects);
  recordAnnouncement(series, series.self, { instance, value });
  send(benOr, otherVoters(benOr), { kind: 'DECIDED', instance, value }, justification);
}

/**
 * Counts a DECIDED. Enough equal ones make this replica decide too, leave the instance, or skip to a later one. Our
 * addition: the paper does not say how a replica stops (BO6, BO9).
 */
export function onDecided(benOr: BenOrCore, from: ReplicaId, decision: InstanceDecision): void {
  const { state, effects } = benOr;
  const { series, thresholds } = state;
  const { instance, value } = decision;
  if (instance < series.open.instance) return;
  recordAnnouncement(series, from, decision);
  const count = announcersOf(series, decision).length;
  if (instance > series.open.instance) {
    if (count < thresholds.decisionsToSkip) return;
    effects.push({ type: 'note', note: { note: 'skipped', instance } });
    moveToInstance(benOr, instance);
  }
  if (series.open.decision === null) {
    if (count < thresholds.decisionsToAccept) return;
    decideAndAnnounce(benOr, value, []);
  }
  if (haltIfAnnounced(benOr, decision)) return;
  if (state.step !== 'input') return;
  // The replica no longer accepts an input, but undecided peers may need its votes, so it reports the decision.
  beginPhase(benOr, value);
  setStatusTimer(benOr);
}

/** Leaves the instance once enough replicas have announced its decision (BO6). Returns whether it has left. */
function haltIfAnnounced(benOr: BenOrCore, decision: InstanceDecision): boolean {
  const { series, thresholds } = benOr.state;
  const isKnown = announcersOf(series, decision).length >= thresholds.decisionsToHalt;
  if (isKnown) moveToInstance(benOr, decision.instance + 1);
  return isKnown;
}

/** Opens instance `next`, and waits for an input. */
function moveToInstance(benOr: BenOrCore, next: number): void {
  const { state, effects } = benOr;
  recordStatistics(benOr);
  openInstance(state.series, next, effects);
  for (const instance of state.tallies.keys()) {
    if (instance < next) state.tallies.delete(instance);
  }
  state.ownVotes = [];
  state.lastPhase = null;
  state.step = 'input';
  state.hasFlipped = false;
  setStatusTimer(benOr);
}

/** Adds the open instance to the numbers that screens show. */
function recordStatistics(benOr: BenOrCore): void {
  const { state, effects } = benOr;
  const { instance, input, decision, phase } = state.series.open;
  const results = [...state.statistics.results];
  if (decision !== null) results.push([instance, input, phase]);
  const value = {
    phases: state.statistics.phases + phaseOf(state),
    results: results.slice(-resultsKeptMax),
  };
  state.statistics = value;
  effects.push({ type: 'persist', writes: [{ type: 'put', key: statisticsKey, value }] });
}
