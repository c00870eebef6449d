/** Checks the clients' answers against the executed log (I14, I16). */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import { wasExecuted } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { formatWitness } from '#protocols/shared/checking/linearizability/text.ts';
import {
  checkLinearizability,
  type HistoryOperation,
} from '#protocols/shared/checking/linearizability/index.ts';
import type { ClientCall } from '../clients.ts';
import type { Simulation } from '../simulation.ts';
import { PossibleValuesCheck } from './possible-values.ts';
import type { AppliedEntry } from './invariant-monitor.ts';

/** The step limit of the linearizability search in one run. It takes a few hundredths of a second. */
const searchStepsMax = 500_000;

/**
 * An unordered protocol does not promise linearizability, so a campaign must reach this outcome, as it must reach each
 * deep state.
 */
export const notLinearizableTitle = 'answers that are not linearizable';

/** A violation, or `open`: the linearizability check gave up. */
export type HistoryFinding = 'ok' | 'open' | Violation;

/**
 * Checks that every answer matches the log, that every request has its own log index, and that the history is
 * linearizable. Only local reads may be stale, but no client may see the state go back.
 * @param liarWrites writes without a history. Each may take effect at any time
 */
export function checkClientHistory(
  history: readonly ClientCall[],
  applied: readonly AppliedEntry[],
  liarWrites: readonly Command[] = [],
): HistoryFinding {
  const executed = history.filter(isExecuted);
  const current = history.filter(({ served }) => served !== 'local');
  const wrong =
    wrongAnswer(
      executed.filter(({ served }) => served === 'log'),
      applied,
    ) ??
    wrongRead(
      executed.filter(({ served }) => served !== 'log'),
      applied,
    ) ??
    wentBack(current.filter(isExecuted)) ??
    wentBackForOne(executed);
  const unanswered = { client: 'a liar', calledAt: 0, answeredAt: null, result: null };
  return (
    wrong ?? checkOrder([...current, ...liarWrites.map((command) => ({ ...unanswered, command }))])
  );
}

/** Checks all answers that clients got in a simulation. Without a log, it checks only their linearizability. */
export function checkClientAnswers({ options, clients, monitor }: Simulation): HistoryFinding {
  if (options.harness.protocol.isUnordered) return checkOrder(clients.history);
  return checkClientHistory(clients.history, monitor.applied, monitor.liarWrites);
}

/** Finds an answer that violates the protocol's guarantees. Always `null` for an unordered protocol. */
export function wrongAnswerIn(simulation: Simulation): Violation | null {
  const verdict =
    !simulation.options.harness.protocol.isUnordered && checkClientAnswers(simulation);
  return typeof verdict === 'object' ? verdict : null;
}

function checkOrder(history: readonly HistoryOperation[]): HistoryFinding {
  const verdict = checkLinearizability(history, { stepsMax: searchStepsMax });
  if (verdict.verdict === 'ok') return 'ok';
  if (verdict.verdict === 'unknown') return 'open';
  return { id: 'I16', text: `no order explains these answers:\n${formatWitness(verdict)}` };
}

/** Number of local reads that were stale: some client had already seen a newer state when they started. */
export function countStaleReads(history: readonly ClientCall[]): number {
  let stale = 0;
  inOrder(history.filter(isExecuted), ({ served, index }, known) => {
    if (served === 'local' && (index ?? 0) < known) stale++;
    return null;
  });
  return stale;
}

/** Only executed requests have a log index. */
function isExecuted({ result }: ClientCall): boolean {
  return result !== null && wasExecuted(result);
}

function wrongAnswer(
  executed: readonly ClientCall[],
  applied: readonly AppliedEntry[],
): Violation | null {
  const takenBy = new Map<number, ClientCall>();
  for (const call of executed) {
    const { client, seq, command, result } = call;
    const index = call.index ?? 0;
    const entry = applied[index - 1];
    const who = `request ${seq} of client ${client}`;
    if (takenBy.has(index)) return { id: 'I14', text: `${who} shares entry ${index} with another` };
    takenBy.set(index, call);
    // A tentative answer is final even if nobody has committed the entry yet.
    if (call.tentative && entry === undefined) continue;
    if (JSON.stringify(entry?.command) !== JSON.stringify(command)) {
      return { id: 'I14', text: `${who} was answered for entry ${index}, which differs` };
    }
    if (JSON.stringify(entry?.result) !== JSON.stringify(result)) {
      return { id: 'I16', text: `${who} got another result than entry ${index}` };
    }
  }
  return null;
}

/** A read must show the store as it was at its index. */
function wrongRead(
  reads: readonly ClientCall[],
  applied: readonly AppliedEntry[],
): Violation | null {
  const store = new PossibleValuesCheck(applied);
  for (const { client, seq, command, index, result } of [...reads].sort(byIndex)) {
    if (!('key' in command) || !result) continue;
    if (store.mayBe(command.key, result.value, index ?? 0)) continue;
    return { id: 'I16', text: `query ${seq} of client ${client} does not fit entry ${index}` };
  }
  return null;
}

function byIndex(a: ClientCall, b: ClientCall): number {
  return (a.index ?? 0) - (b.index ?? 0);
}

/** R36: a request that starts after another's answer has a higher log index. A read must not have a lower one. */
function wentBack(executed: readonly ClientCall[]): Violation | null {
  return inOrder(executed, ({ client, seq, served, index }, known) => {
    const least = served === 'log' ? known + 1 : known;
    if ((index ?? 0) >= least) return null;
    const what = served === 'log' ? 'request' : 'query';
    const text = `${what} ${seq} of client ${client} has index ${index}, but ${known} was known`;
    return { id: 'I16', text };
  });
}

/** R40: the state that one client sees never goes back, whichever replica answers. */
function wentBackForOne(executed: readonly ClientCall[]): Violation | null {
  const byClient = new Map<string, ClientCall[]>();
  for (const call of executed) {
    const own = byClient.get(call.client);
    if (own) own.push(call);
    else byClient.set(call.client, [call]);
  }
  for (const own of byClient.values()) {
    const violation = inOrder(own, ({ client, seq, served, index }, known) => {
      if (served === 'log' || (index ?? 0) >= known) return null;
      const text = `query ${seq} of client ${client} has index ${index}, but it had seen ${known}`;
      return { id: 'R40', text };
    });
    if (violation) return violation;
  }
  return null;
}

/**
 * Visits the operations in call order, and returns the first violation that `visit` reports. `known` is the highest log
 * index in any answer received before the operation began.
 */
function inOrder(
  executed: readonly ClientCall[],
  visit: (call: ClientCall, known: number) => Violation | null,
): Violation | null {
  const byCall = [...executed].sort((a, b) => a.calledAt - b.calledAt);
  const byAnswer = [...executed].sort((a, b) => (a.answeredAt ?? 0) - (b.answeredAt ?? 0));
  let settled = 0;
  let known = 0;
  for (const call of byCall) {
    for (; (byAnswer[settled]?.answeredAt ?? Infinity) < call.calledAt; settled++) {
      known = Math.max(known, byAnswer[settled]?.index ?? 0);
    }
    const violation = visit(call, known);
    if (violation) return violation;
  }
  return null;
}
