/**
 * Checks the timing rules (§5.2). The checks measure, on each replica's own clock, when it starts elections and sends
 * messages. So they work both for a file with separate timers and for a file that counts ticks.
 */
import type { JudgeRuleId } from '../rules.ts';
import type { StageNumber } from '../run-schema.ts';
import type { RunTiming } from '../run-timing.ts';
import {
  hasBecomeLeader,
  hasGrantedVote,
  hasStartedElection,
  messageTypeWithArticle,
  receivedMessageOf,
  sentMessagesOf,
  type CheckedFileCall,
  type ReportViolation,
} from './checked-call.ts';
import { PerReplica } from './per-replica.ts';
import { hasIgnoredVoteRequest } from './terms.ts';

/** The time limits that the checks enforce for a given timing, in ms. */
const boundsOf = ({ heartbeat, electionMin, electionMax }: RunTiming) => ({
  /**
   * The shortest allowed election timeout. A timer may be half as long as `timing` says, and a count of ticks may be
   * short by one heartbeat.
   */
  waitMin: { timer: 0.4 * electionMin, ticks: electionMin - heartbeat },
  /**
   * The longest allowed wait for an election. A file that checks a flag whenever its timer expires needs up to two
   * timeouts.
   */
  waitMax: 3 * electionMax,
  /** If a replica starts no election within this time, we assume that it never will. This leaves room for backoff. */
  silenceMax: 20 * electionMax,
  /** The longest allowed gap between two Appends to a follower. The rest of the timeout is for network latency. */
  gapMax: Math.round(0.8 * electionMin),
  /** The least mean gap between heartbeats. It is so small that only a fixed time, at a slow pace, falls below it. */
  gapMin: heartbeat / 16,
  /**
   * The least difference between the longest and the shortest timeout. With less, candidates start elections before
   * they receive each other's requests.
   */
  spreadMin: (electionMax - electionMin) / 10,
});
/** The number of election timeouts that the judge samples before it checks their spread. */
export const timeoutsForSpread = 24;
/** The number of a leader's first heartbeats over which the judge measures their pace. */
export const beatsForPace = 5;
/**
 * After this many identical election timeouts, a file counts as not randomizing them, even if it measures time in whole
 * heartbeats.
 */
const equalTimeouts = { first: 5, later: 8 } as const;

/** An event after which a replica should restart its election timer. */
type Reason = 'started' | 'stood' | 'heard from its leader' | 'granted its vote' | 'stepped down';

/** The time at which a replica breaks a rule, unless it acts before. */
export interface RuleDeadline {
  readonly at: number;
  readonly rule: JudgeRuleId;
  readonly sentence: () => string;
}

/** The times of one leadership. */
interface Lead {
  /** The time at which the replica won. */
  readonly since: number;
  /** By follower: the time of the last Append. */
  readonly sentAt: number[];
  /** The times of the first heartbeats that a timer sent to one follower. */
  readonly beats: number[];
}

export class TimerChecks {
  readonly #ids: readonly number[];
  readonly #stage: StageNumber;
  readonly #timing: RunTiming;
  readonly #bounds: ReturnType<typeof boundsOf>;
  #clocks = new PerReplica(() => ({
    reason: 'started' as Reason,
    since: 0,
    /** The replica's term at the time `since`. */
    term: 0,
    /** The time of the last event at which a restart of the timer is optional: a new term or a repeated vote. */
    choiceAt: 0,
    /** The last time at which the replica was the leader, or got an Append from its leader. */
    leaderAt: -Infinity,
    /** The last term in which the replica granted its vote. */
    votedIn: 0,
    /** The times that the replica waited between its consecutive elections. */
    timeouts: [] as number[],
    /**
     * Set once the replica handles a RequestVote right after an Append. It then does not use the §6 option to ignore
     * it.
     */
    answersCandidates: false,
    lead: null as Lead | null,
  }));
  /** The time from each replica's start to its first election, in ms. */
  #firstTimeouts: number[] = [];

  constructor(ids: readonly number[], stage: StageNumber, timing: RunTiming) {
    this.#ids = ids;
    this.#stage = stage;
    this.#timing = timing;
    this.#bounds = boundsOf(timing);
  }

  fork(): TimerChecks {
    const copy = new TimerChecks(this.#ids, this.#stage, this.#timing);
    copy.#clocks = this.#clocks.fork();
    copy.#firstTimeouts = [...this.#firstTimeouts];
    return copy;
  }

  deadlineOf(id: number): RuleDeadline {
    const { lead, since, choiceAt, reason } = this.#clocks.of(id);
    const { heartbeat, roomText } = this.#timing;
    const { silenceMax, gapMax } = this.#bounds;
    if (!lead) {
      const sentence = () =>
        `${reason} and then heard from no leader, but never stood for ${reason === 'stood' ? 'another' : 'an'} election.`;
      return { at: Math.max(since, choiceAt) + silenceMax, rule: 'stands', sentence };
    }
    let late = 0;
    let at = Infinity;
    for (const other of this.#ids) {
      const sentAt = lead.sentAt[other];
      const due = sentAt === undefined ? lead.since + heartbeat : sentAt + gapMax;
      if (other === id || at <= due) continue;
      late = other;
      at = due;
    }
    const sentence = () =>
      lead.sentAt[late] === undefined
        ? `won its election, but did not send an Append to S${late} at once.`
        : `leads, but sent no Append to S${late} for ${gapMax} ms. Use timing.heartbeat, which is ${heartbeat} ms in ${roomText}.`;
    return { at, rule: 'heartbeats', sentence };
  }

  /** @param now the current time on the replica's own clock, in ms */
  hasRecentLeader(id: number, now: number): boolean {
    return now - this.#clocks.of(id).leaderAt <= this.#bounds.waitMax;
  }

  check(call: CheckedFileCall, report: ReportViolation): void {
    const { id, now, before, after } = call;
    const clock = this.#clocks.of(id);
    if (after.role !== 'leader') clock.lead = null;
    else if (hasBecomeLeader(call)) clock.lead = { since: now, sentAt: [], beats: [] };
    if (clock.lead)
      for (const { to } of sentMessagesOf(call, 'Append')) clock.lead.sentAt[to] = now;

    if (before.role === 'leader' || receivedMessageOf(call, 'Append')) clock.leaderAt = now;

    // In later stages, a timer may also send lost entries again, and need not wait for a heartbeat.
    if (this.#stage === 1) this.#checkPace(call, report);
    this.#checkIgnoredRequest(call, report);
    const hasRepeatedVote = hasGrantedVote(call) && clock.votedIn === after.term;
    if (hasGrantedVote(call)) clock.votedIn = after.term;
    const reason = hasRepeatedVote ? null : reasonIn(call);
    if (reason === 'stood' && before.role !== 'leader') this.#checkTimeout(call, report);
    if (reason) {
      clock.reason = reason;
      clock.since = now;
      clock.term = after.term;
    }
    if (after.term !== before.term || hasRepeatedVote) clock.choiceAt = now;
    else if (!reason && after.role !== 'leader') this.#checkDelay(call, report);
  }

  /** Reports a leader whose heartbeats have a fixed, short period, which would flood a slow room. */
  #checkPace(call: CheckedFileCall, report: ReportViolation): void {
    const { id, now, input } = call;
    const beats = this.#clocks.of(id).lead?.beats;
    if (!beats || beats.length === beatsForPace || input.type !== 'timer') return;
    const follower = id === 1 ? 2 : 1;
    if (!sentMessagesOf(call, 'Append').some(({ to }) => to === follower)) return;
    if (beats.push(now) < beatsForPace) return;
    const gap = Math.round((now - (beats[0] as number)) / (beatsForPace - 1));
    if (gap >= this.#bounds.gapMin) return;
    const { heartbeat, roomText } = this.#timing;
    report(
      'heartbeats',
      `sent a heartbeat every ${gap} ms. Use timing.heartbeat, which is ${heartbeat} ms in ${roomText}.`,
    );
  }

  /**
   * §6 lets replicas ignore a RequestVote while a leader is alive. Report a file that does so as a leader but not as a
   * follower: it has forgotten to step down.
   */
  #checkIgnoredRequest(call: CheckedFileCall, report: ReportViolation): void {
    const request = receivedMessageOf(call, 'RequestVote');
    if (!request || request.term === call.before.term) return;
    const clock = this.#clocks.of(call.id);
    if (!hasIgnoredVoteRequest(call)) {
      const isFresh = clock.since === call.now && clock.term === call.before.term;
      clock.answersCandidates ||= isFresh && clock.reason === 'heard from its leader';
    } else if (clock.answersCandidates && call.after.role === 'leader') {
      report(
        'steps-down',
        `got a RequestVote of term ${request.term}, but still leads term ${call.after.term}.`,
      );
    }
  }

  #checkTimeout({ id, now, hadLongTimer }: CheckedFileCall, report: ReportViolation): void {
    const { reason, since, timeouts } = this.#clocks.of(id);
    const waited = now - since;
    const { waitMin, spreadMin } = this.#bounds;
    const isSoon = waited < (hadLongTimer ? waitMin.timer : waitMin.ticks);
    if (isSoon && reason !== 'stepped down' && reason !== 'started') {
      const last = reason === 'stood' ? 'its last election began' : `it ${reason}`;
      report('restarts-timer', `stood for election only ${waited} ms after ${last}.`);
    }
    const completesEqual = (list: number[], count: number): boolean =>
      list.push(waited) === count && list.every((ms) => ms === waited);
    const harm = 'Equal timeouts split the vote again and again.';
    if (reason === 'started' && completesEqual(this.#firstTimeouts, equalTimeouts.first)) {
      report(
        'random-timeouts',
        `waited exactly ${waited} ms, like all candidates before it. ${harm}`,
      );
    }
    if (reason === 'stood' && completesEqual(timeouts, equalTimeouts.later)) {
      report(
        'random-timeouts',
        `waited exactly ${waited} ms before each of ${timeouts.length} elections. ${harm}`,
      );
    }
    if (reason !== 'stood' || timeouts.length !== timeoutsForSpread) return;
    const shortest = Math.min(...timeouts);
    const longest = Math.max(...timeouts);
    if (longest - shortest < spreadMin) {
      report(
        'random-timeouts',
        `waited from ${shortest} to ${longest} ms before each of ${timeouts.length} elections. Such similar timeouts split the vote again and again.`,
      );
    }
  }

  /** Checks that the replica does not postpone its next election in a call that gave it no reason to. */
  #checkDelay(call: CheckedFileCall, report: ReportViolation): void {
    const { id, now, input, after, hasRestartedTimer } = call;
    const { since, choiceAt } = this.#clocks.of(id);
    const { waitMax } = this.#bounds;
    const waited = now - Math.max(since, choiceAt);
    if (
      input.type === 'timer' &&
      waited > waitMax &&
      sentMessagesOf(call, 'RequestVote').length > 0
    ) {
      report('new-term', `still asks for votes in term ${after.term} after ${waited} ms.`);
    }
    if (input.type !== 'message') return;
    const { message, from } = input;
    if (message.type !== 'RequestVote' && message.type !== 'Append') return;
    const refused = `${messageTypeWithArticle(message)} of term ${message.term} from S${from}`;
    if (hasRestartedTimer) {
      report(
        'timer-runs-on',
        `did not accept ${refused}, but restarted its timer. So S${from} can keep it from standing.`,
      );
    } else if (after.role === 'follower' && waited > waitMax) {
      report(
        'timer-runs-on',
        `has not stood for ${waited} ms, although it got only requests that it did not accept.`,
      );
    }
  }
}

function reasonIn(call: CheckedFileCall): Reason | null {
  const { input, before, after } = call;
  if (hasStartedElection(call)) return 'stood';
  if (input.type === 'start' || input.type === 'restart') return 'started';
  if (receivedMessageOf(call, 'Append')) return 'heard from its leader';
  if (hasGrantedVote(call)) return 'granted its vote';
  if (before.role !== 'follower' && after.role === 'follower') return 'stepped down';
  return null;
}
