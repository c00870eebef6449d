/** Turns the events of one epoch into lines of the event log. */
import { isAccurateClock } from '#protocols/shared/contract/device-clock.ts';
import type { Tone } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import { otherPartitionSide, type PartitionSides } from '#runtime/membership/partition.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import type { ConsistentCut } from '#runtime/cluster/causal-order.ts';
import { describeClockStop, describeDeed } from './desk-texts.ts';
import { describeFaultDeclaration } from './evidence-views.ts';
import {
  describeForkPosition,
  isForkOfLogs,
  type ReportedFork,
} from '#runtime/forks/fork-detector.ts';
import type { ReplicaCondition } from '#runtime/cluster/seat-view.ts';
import { CommitLogger } from './commit-logger.ts';
import type { EventLog } from './event-log.ts';
import { ReplicaNoteLogger } from './replica-note-logger.ts';
import { EventSources } from './event-sources.ts';
import { isCorroborated, trustedClaimSource } from '#runtime/membership/corroboration.ts';
import { linkPathLabels } from '../link-text.ts';
import { describeClockChange, describeDiskChange } from '../seat-text.ts';
import { describeLagChange } from '../slowness-text.ts';
import type { SeatState } from '#runtime/cluster/seat-tracker.ts';

/** After logging a change of a replica's link delay or loss, further changes are skipped for this long, in ms. */
const oneChangeMs = 1_000;

const conditions: Readonly<Record<ReplicaCondition, string | null>> = {
  running: 'runs',
  crashed: 'crashed: only its disk is left',
  paused: 'is paused: its clock and inbox have stopped',
  frozen: null,
  wiped: null,
  removed: null,
  starting: 'starts and reads its disk',
  halted: 'halted: it cannot continue; its own screen says why',
  unknown: null,
};

type SeatChange = Pick<SeatState, 'condition' | 'lag' | 'settings'>;

export class EventLogger {
  readonly sources: EventSources;
  readonly #eventLog: EventLog;
  readonly #name: (id: ReplicaId) => string;
  /** The loggers for protocol notes and for commits. */
  readonly #notes: ReplicaNoteLogger;
  readonly #commits: CommitLogger;
  /** The facilitator's partition. It is logged as one line, so the links that it cuts are not logged separately. */
  partition: PartitionSides | null = null;
  readonly #delayLoggedAt = new Map<ReplicaId, number>();

  /** @param claimSource says how far a member's reports are trusted. By default all are, as in simulations and replays */
  constructor(
    eventLog: EventLog,
    name: (id: ReplicaId) => string,
    claimSource: EventSources['claimSource'] = () => trustedClaimSource,
  ) {
    this.sources = new EventSources(name, claimSource, eventLog.now);
    this.#notes = new ReplicaNoteLogger(eventLog, this.sources);
    this.#commits = new CommitLogger(eventLog, claimSource);
    this.#eventLog = eventLog;
    this.#name = name;
  }

  /** The highest index that was logged as committed. */
  get committed(): number {
    return this.#commits.loggedUpTo;
  }

  newEpoch(genesis: Genesis): void {
    const names = joinNames(genesis.roster.map(({ id }) => this.#name(id)));
    const state = genesis.carried
      ? 'It starts with the data of the cluster before.'
      : 'It starts empty.';
    const hasClients = !protocolNamed(genesis.protocol).instances;
    const text = `Cluster ${genesis.epoch} begins with ${names}${hasClients ? `. ${state}` : ''}`;
    this.#eventLog.add(text, 'room', []);
    const on = protocolNamed(genesis.protocol).switches.filter(({ name }) =>
      genesis.switches.includes(name),
    );
    for (const { title, benefit, costs } of on) {
      this.#eventLog.add(`${title} is on. ${benefit} ${costs}`, 'room', []);
    }
    if (genesis.bug) {
      const lab = `This cluster is a lab: every replica has the bug “${genesis.bug}”`;
      this.#eventLog.add(lab, 'warning', []);
    }
  }

  /** Logs the steps of replicas. */
  addCut(cut: ConsistentCut, name: RoomProtocolName): void {
    const protocol = protocolNamed(name);
    this.#notes.addCut(cut, protocol);
    this.#commits.addCut(cut, protocol.terms);
  }

  /** Drops everything that only `member` has reported. */
  forget(member: ReplicaId): void {
    this.#notes.forget(member);
    this.#commits.forget(member);
    this.#eventLog.forget(member);
  }

  /** Logs an event whose only source is the first member in `about`, unless that member is over its rate limit. */
  #report(
    text: string,
    tone: Tone,
    about: readonly [ReplicaId, ...ReplicaId[]],
    at?: number,
  ): void {
    const [reportedBy] = about;
    if (this.sources.mayLog(reportedBy)) this.#eventLog.add({ text, reportedBy }, tone, about, at);
  }

  /** Logs declarations, convictions, doubtful claims and forks. */
  forensics(
    event: Extract<SessionEvent, { type: 'declared' | 'convicted' | 'doubt' | 'forked' }>,
  ): void {
    switch (event.type) {
      case 'declared': {
        const { from, before, declaration } = event;
        const declared = describeFaultDeclaration(declaration);
        const wasDeclared = describeFaultDeclaration(before);
        const isFirstLie = declaration.hasLied && !before.hasLied;
        if (isFirstLie && declared !== '' && declared === wasDeclared) return;
        const honest = isFirstLie ? 'says it has lied earlier' : 'says it is honest again';
        const text = declared === '' ? honest : `declares: it ${declared}`;
        return this.#report(`${this.#name(from)}'s replica ${text}`, 'fault', [from]);
      }
      case 'convicted': {
        const { accused, kind, claim } = event.evidence;
        const text = `${this.#name(accused)} is convicted (${kind}): ${claim}`;
        return void this.#eventLog.add(text, 'warning', [accused]);
      }
      case 'doubt': {
        const { replica, slot } = event;
        const claim = `${this.#name(replica)} claims a different decision for slot ${slot} than yours`;
        const text = `${claim}. No votes prove it`;
        return this.#report(text, 'warning', [replica]);
      }
      case 'forked': {
        const { what, verdict } = event.fork;
        const named = [...new Set(verdict.evidence.map(({ accused }) => accused))];
        const found =
          verdict.verdict === 'liars'
            ? `the evidence names ${joinNames(named.map(this.#name))}`
            : 'the evidence cannot tell who lied';
        return void this.#eventLog.add(
          `Fork: ${what} is decided twice; ${found}`,
          'warning',
          named,
        );
      }
    }
  }

  deed({ from, deed }: Extract<SessionEvent, { type: 'deed' }>): void {
    const text = `${this.#name(from)} ${describeDeed(deed, this.#name)}`;
    this.#report(text, deed.act === 'deliver' ? 'plain' : 'fault', [from, ...deed.peers]);
  }

  /** Logs a change of the seats that stop the clocks. */
  clockStop(before: readonly ReplicaId[], after: readonly ReplicaId[]): void {
    const [last] = before;
    for (const id of after.filter((one) => !before.includes(one)))
      this.#report(describeClockStop([this.#name(id)]), 'room', [id]);
    if (last && after.length === 0) this.#report('The clocks run again', 'room', [last]);
  }

  /** Logs a fork known only from unsigned digests. Unless two sides are corroborated, the line names its source. */
  reportedFork(fork: ReportedFork): void {
    const about = [...new Set(fork.sides.flatMap(({ seats }) => seats))];
    const weak = fork.sides.filter(
      ({ seats }) => !isCorroborated(seats.map(this.sources.claimSource)),
    );
    const isSure = fork.sides.length - weak.length > 1;
    const reportedBy = isSure ? null : (weak[0]?.seats[0] ?? null);
    const doubt = reportedBy ? `, if ${this.#name(reportedBy)} tells the truth` : '';
    const meaning = isForkOfLogs(fork) ? 'the log has forked' : 'the copies differ';
    const text = `Replicas report different digests for ${describeForkPosition(fork)}: ${meaning}${doubt}`;
    this.#eventLog.add({ text, reportedBy }, 'warning', about);
  }

  /** Logs unusual changes of the machine, the lag and the settings of `from`, as its tab reports them. */
  seat(from: ReplicaId, before: SeatChange, after: SeatChange, at: number): void {
    const text = before.condition === after.condition ? null : conditions[after.condition];
    const tone = ['running', 'starting'].includes(after.condition) ? 'plain' : 'fault';
    if (text) this.#report(`${this.#name(from)}'s replica ${text}`, tone, [from], at);
    const lag = describeLagChange(this.#name(from), before.lag, after.lag);
    if (lag) this.#report(lag, 'plain', [from], at);
    this.#faults(from, before.settings.faults, after.settings.faults, at);
    const { clock, disk } = after.settings;
    if (!isSame(before.settings.clock, clock)) {
      const event = `${this.#name(from)}'s ${describeClockChange(clock)}`;
      this.#report(event, isAccurateClock(clock) ? 'plain' : 'fault', [from], at);
    }
    if (!isSame(before.settings.disk, disk)) {
      this.#report(
        `${this.#name(from)}'s ${describeDiskChange(disk)}`,
        disk ? 'fault' : 'plain',
        [from],
        at,
      );
    }
  }

  #faults(
    from: ReplicaId,
    before: readonly LinkFault[],
    after: readonly LinkFault[],
    at: number,
  ): void {
    const cut = (faults: readonly LinkFault[]): string[] =>
      faults.filter(({ cut }) => cut).map(({ peer }) => peer);
    const cutNow = cut(after).filter((peer) => !cut(before).includes(peer)) as ReplicaId[];
    const healed = cut(before).filter((peer) => !cut(after).includes(peer)) as ReplicaId[];
    const who = this.#name(from);
    const names = (ids: readonly ReplicaId[]): string => joinNames(ids.map(this.#name));
    if (cutNow.some((peer) => !otherPartitionSide(this.partition, from).includes(peer))) {
      this.#report(`${who} cuts the link to ${names(cutNow)}`, 'fault', [from, ...cutNow], at);
    }
    if (healed.length > 0) {
      this.#report(`${who} heals the link to ${names(healed)}`, 'plain', [from, ...healed], at);
    }
    const other = (faults: readonly LinkFault[]): string =>
      JSON.stringify(faults.map((fault) => ({ ...fault, cut: null })));
    if (cutNow.length + healed.length === 0 && other(before) !== other(after)) {
      // A tab reports each link separately, so changes that come close together get one line.
      const isLogged = at - (this.#delayLoggedAt.get(from) ?? -Infinity) < oneChangeMs;
      if (isLogged) return;
      this.#delayLoggedAt.set(from, at);
      this.#report(`${who} changes the delay or loss of its links`, 'fault', [from], at);
    }
  }

  /** Logs a change of this tab's link to the tab of `peer`. */
  link({ peer, state, why, path, deviceAnswers }: LinkStatus): void {
    if (state === 'connecting' || !this.sources.mayLog(peer)) return;
    const name = this.#name(peer);
    if (state === 'down')
      this.#eventLog.add(`The link to ${name} is gone: ${why}`, 'fault', [peer]);
    if (state === 'suspect') {
      const what = deviceAnswers
        ? 'says nothing, but its device still answers: slow, not dead'
        : 'is silent: asleep, slow or cut off';
      this.#eventLog.add(`${name}'s tab ${what}`, 'fault', [peer]);
    }
    const how = path === null ? '' : ` ${linkPathLabels[path]}`;
    if (state === 'up') this.#eventLog.add(`Linked with ${name}${how}`, 'plain', [peer]);
  }
}
