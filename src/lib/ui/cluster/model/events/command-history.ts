/** The commands that this tab's client sent, and their results. */
import type { Result, ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import { describeCommand } from '#protocols/shared/contract/service/command-text.ts';
import {
  type StoreCommand,
  commandSpecOf,
  isStoreError,
  storeErrors,
} from '#protocols/shared/contract/service/commands.ts';
import type { ClientCommand } from '#runtime/controls/actions.ts';
import type { SettledAnswer } from '#runtime/cluster/cluster-events.ts';
import { markCommandVerbatim } from '../untrusted/mark-verbatim.ts';
import { describeCommandError, leavesOutcomeOpen } from './command-error-text.ts';

/** A command this tab's client sent. */
export interface CommandHistoryEntry {
  readonly id: number;
  /** The time at which the client sent the command, in ms. */
  readonly moment: number;
  /** The command as the user would type it: `put colour = teal`. */
  readonly text: string;
  readonly state: 'waiting' | 'done' | 'refused' | 'unknown';
  /** The result in words; empty while waiting, and if the answer is a plain acknowledgement. */
  readonly outcome: string;
  /** How a read was served and its cost, in words; empty for writes and while waiting. */
  readonly served: string;
  readonly latencyMs: number | null;
  /** Log position at which it executed; `null` if it has none. */
  readonly index: number | null;
  /** Set if an earlier cluster acknowledged it. That says nothing about the copies of the present one. */
  readonly isOfEarlierCluster?: true;
  /** The name of its client, if that is not the person's own. Only a simulation shows such commands. */
  readonly sender?: string;
}

/** The maximum number of commands in the history. */
const linesMax = 100;

/** For each read mode, a text that explains its cost and its consistency guarantee. */
const costs: Readonly<Record<ServedReadMode, string>> = {
  log: 'through the log: an entry on a quorum of disks',
  index: 'by a read index: one round of heartbeats, nothing written',
  lease: "by the leader's lease: no extra round, but relies on its clock",
  local: 'from one replica’s own copy: asks nobody else, may be out of date',
  quorum: 'by a quorum of equal answers: nothing ordered, nothing written',
};

/** The result in words; empty for a plain acknowledgement. */
export function outcomeOf(command: Pick<StoreCommand, 'op'>, result: Result): string {
  return result.ok
    ? commandSpecOf(command.op).successText(result.value)
    : describeCommandError(result);
}

export function stateOf(result: Result): 'done' | 'refused' | 'unknown' {
  if (result.ok) return 'done';
  const { error } = result;
  if (isStoreError(error) && storeErrors[error].isCondition) return 'done';
  return leavesOutcomeOpen(error) ? 'unknown' : 'refused';
}

/**
 * How a read was served, and whether the answer came before the commit.
 * @param read the mode that was asked for; `null` for a write
 */
export function servedText(
  read: ServedReadMode | null,
  { served, tentative, index }: Pick<SettledAnswer, 'served' | 'tentative' | 'index'>,
): string {
  if (read !== null && served === 'log' && index === 0) return 'without a log: may be out of date';
  const tooFew = read === 'quorum' && served === 'log';
  const words = tooFew ? ['too few equal answers, so it was ordered'] : [];
  if (read !== null && !tooFew) words.push(costs[served]);
  if (tentative) words.push('answered tentatively: by a quorum, before it was committed');
  return words.join('; ');
}

export class CommandHistory {
  #lines: CommandHistoryEntry[] = [];
  /** Unanswered commands, by the session's id, which starts from 1 again in every epoch. */
  readonly #waiting = new Map<number, { readonly line: number; readonly command: ClientCommand }>();
  #nextLine = 1;
  /** Answers whose commits are not on the screen yet, and when each came. */
  #early: readonly (readonly [SettledAnswer, number])[] = [];

  get lines(): readonly CommandHistoryEntry[] {
    return this.#lines;
  }

  sent(id: number, command: ClientCommand, moment = performance.now()): void {
    const line = this.#nextLine++;
    this.#waiting.set(id, { line, command });
    markCommandVerbatim(command);
    const way = command.op === 'get' && command.read !== 'log' ? ` by ${command.read}` : '';
    const text = describeCommand(command) + way;
    const none = { outcome: '', served: '', latencyMs: null, index: null };
    const fresh = { state: 'waiting', ...none } as const;
    this.#lines = [...this.#lines.slice(1 - linesMax), { id: line, moment, text, ...fresh }];
  }

  /** Buffers an answer that arrived at `now` (in ms) until `settle` shows it. */
  answered(answer: SettledAnswer, now: number): void {
    this.#early = [...this.#early, [answer, now]];
  }

  /**
   * Shows the answers of all entries up to `committed`, which the screen shows as committed. The client may get an
   * answer before the screen shows the commit. No answer waits for longer than `patienceMs`.
   */
  settle(committed: number, now: number, patienceMs: number): void {
    const isEarly = ([{ index, tentative }, cameAt]: readonly [SettledAnswer, number]): boolean =>
      index > committed && !tentative && now - cameAt < patienceMs;
    for (const early of this.#early) if (!isEarly(early)) this.settled(early[0]);
    this.#early = this.#early.filter(isEarly);
  }

  /** Shows an answer at once, and returns its line. */
  settled(answer: SettledAnswer): CommandHistoryEntry | undefined {
    const { id, index, result, latencyMs } = answer;
    const sent = this.#waiting.get(id);
    if (!sent) return;
    this.#waiting.delete(id);
    const state = stateOf(result);
    const outcome = outcomeOf(sent.command, result);
    const served = servedText(sent.command.op === 'get' ? sent.command.read : null, answer);
    this.#lines = this.#lines.map((line) =>
      line.id === sent.line
        ? { ...line, state, outcome, served, latencyMs, index: index || null }
        : line,
    );
    return this.#lines.find((line) => line.id === sent.line);
  }

  /** Forgets all commands, as a reload does. */
  clear(): void {
    this.#lines = [];
    this.#early = [];
    this.#waiting.clear();
  }

  /** The client's session has ended with its cluster: the outcome of unanswered commands stays unknown. */
  forgetWaiting(): void {
    this.settle(Infinity, 0, 0);
    this.#waiting.clear();
    this.#lines = this.#lines.map((line) => {
      if (line.state === 'done') return { ...line, isOfEarlierCluster: true };
      if (line.state !== 'waiting') return line;
      return { ...line, state: 'unknown', outcome: 'no answer before the cluster was changed' };
    });
  }
}
