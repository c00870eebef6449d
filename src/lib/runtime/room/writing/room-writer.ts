/**
 * This member's part in the room's automatic writing. The replicas' clients take turns to write. No message passes the
 * turn on, so nobody can keep or steal it. Each tab counts turns on its own clock, from the last event that all tabs
 * see at about the same time: the start of the cluster, the end of an idle period, a partition or a lie. A tab that
 * counts differently, as after a reload, makes the writes less even but not more frequent.
 */
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { policySignerOf } from '#signaling/rules/signed-policy.ts';
import { automaticWrite } from '#runtime/controls/sample-commands.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { RoomConfigUpdate } from '../config/config-store.ts';
import type { EpochRun } from '../epoch/epoch-run.ts';
import type { RoomSession } from '../session.ts';
import type { SessionEvent } from '../session-events.ts';
import { reportIntervalMs } from '#runtime/reports/machine.ts';
import { type ActiveMessage, IdleTracker } from './idle-tracker.ts';
import { ShortRest } from './short-rest.ts';
import { turnMsOf, writersOfTurn } from './turns.ts';

/** The state of automatic writing. `resting`: enabled, but everybody is idle. `off`: disabled or blocked. */
export type WritingState = 'on' | 'resting' | 'off';
/** A feature that needs the cluster for itself, and so stops automatic writing even if it is enabled. */
export type WritingBlocker = 'lesson' | 'activity';

/** The delay before the first turn, in ms. It gives the other tabs time to apply a new partition or lie. */
const firstTurnMs = 250;
/** A replica that has not reported for this long, in ms, gets no turn. */
const silentMs = 7 * reportIntervalMs;
/** A tab that joins a running cluster skips this many turns, so that its replica can catch up. */
const catchUpTurns = 2;

/** What the writer knows of the running epoch. */
interface WriterEpoch {
  readonly run: EpochRun;
  readonly turnMs: number;
  /** Before this time, this tab does not write. */
  readonly readyAt: number;
  /** Limits the write rate, because a seat could restart the turns again and again by declaring lies. */
  readonly limiter: RateLimiter;
  /** When each replica last reported that it runs. One that has not reported yet counts from `begunAt`. */
  readonly ranAt: Map<ReplicaId, number>;
  readonly begunAt: number;
  /** The turns go on during a short rest, so that all tabs still count alike after it. */
  readonly rest: ShortRest;
  /** The last reported store of this tab's replica. */
  entries: Extract<SessionEvent, { type: 'store' }>['entries'];
  /** How many other replicas had a link to this tab at the last tick. */
  linked: number;
  /** Whether this tab's replica has run. */
  hasStarted: boolean;
  /** The id of this writer's command that has no answer yet. */
  outstanding: number | null;
  /** For protocols without a log: the instance that needs an input now, and the one that did in the previous turn. */
  wanted: number | null;
  wantedBefore: number | null;
}

export class RoomWriter {
  readonly idle: IdleTracker;
  readonly #session: RoomSession;
  #epoch: WriterEpoch | null = null;
  /** The time of turn 0, and the timer of the next turn; `null` while this tab takes no turns. */
  #turns: { readonly firstAt: number; readonly timer: TimerHandle } | null = null;
  #notifiedState: WritingState = 'off';
  #knowsRoom = false;
  #isClosed = false;

  constructor(session: RoomSession) {
    this.#session = session;
    this.idle = new IdleTracker({
      clock: session.clock,
      broadcast: (message) => session.network.router.broadcast(message),
      isSecret: () => session.isSecret,
      onAction: (subject, at) => this.#onAction(subject, at),
    });
    session.listen((event) => this.#onEvent(event));
  }

  /** The state of automatic writing. It stays `on` during a short rest, a freeze and an epoch change, although nothing is written. */
  get state(): WritingState {
    if (!this.#session.roomConfig?.keepWriting || this.blocker) return 'off';
    return this.idle.isRecent('anything') ? 'on' : 'resting';
  }

  get blocker(): WritingBlocker | null {
    const { roomConfig, presenter } = this.#session;
    const { activities = {} } = roomConfig ?? {};
    if (presenter) return 'lesson';
    return Object.keys(activities).length > 0 ? 'activity' : null;
  }

  /** Whether this tab's last automatic write has no answer yet. */
  get isWaiting(): boolean {
    return (this.#epoch?.outstanding ?? null) !== null;
  }

  /** Starts or stops the turns. To be called every second or two: a resting writer has no timer of its own. */
  tick(): void {
    if (this.#epoch) this.#watchLinks(this.#epoch);
    if (!this.#takesTurns) this.#stopTurns();
    else if (!this.#turns) this.#restartTurns();
    const { state } = this;
    if (state === this.#notifiedState) return;
    this.#notifiedState = state;
    this.#session.changed();
  }

  /** A member has announced an action. Only a seat can lie, so only a seat gets the longer rest. */
  onActive(from: MemberId, message: ActiveMessage): void {
    const isSeat = this.#epoch?.run.membership.members.includes(from);
    if (isSeat || message.subject !== 'lie') this.idle.onMessage(message);
  }

  /** When the last `ms` of writing began. A short rest does not count, because nothing is committed in it. */
  startOfLast(ms: number): number {
    return this.#epoch?.rest.startOfLast(ms, this.#now) ?? this.#now - ms;
  }

  close(): void {
    this.#isClosed = true;
    this.#stopTurns();
  }

  get #takesTurns(): boolean {
    const { roomConfig, isFrozen } = this.#session;
    if (this.#isClosed || !this.#epoch?.hasStarted || !this.#epoch.run.seated) return false;
    return this.state === 'on' && !isFrozen && !roomConfig?.next;
  }

  get #now(): number {
    return this.#session.clock.now();
  }

  #onEvent(event: SessionEvent): void {
    switch (event.type) {
      case 'changed':
        return this.tick();
      case 'roomConfig':
        return this.#onRoomConfig(event);
      case 'epoch':
        return this.#onEpoch(event.run);
      case 'declared': {
        const { behaviours } = event.declaration;
        const isNewLie = behaviours.length > 0 && !isSame(behaviours, event.before.behaviours);
        if (isNewLie) this.#restartTurns();
        return;
      }
      default:
        if (this.#epoch) this.#observe(this.#epoch, event);
    }
  }

  #onAction(subject: ActiveMessage['subject'], at: number): void {
    if (subject === 'write' || subject === 'lie') this.#epoch?.rest.begin(subject, at, this.#now);
    if (subject === 'fault') this.#endRest(at);
    this.tick();
  }

  /** A fault often shows only with the next write, so that write comes at once. */
  #endRest(at: number): void {
    const rest = this.#epoch?.rest;
    const wasOn = rest?.isOn(this.#now);
    rest?.end(at, this.#now);
    if (wasOn && !rest?.isOn(this.#now)) this.#restartTurns();
  }

  /** A tab that is closed announces nothing, so a lost link counts as a fault. */
  #watchLinks(epoch: WriterEpoch): void {
    const { links } = this.#session;
    const linked = epoch.run.membership.members.filter((one) => links.isUp(one)).length;
    if (linked < epoch.linked) this.#endRest(this.#now);
    epoch.linked = linked;
  }

  #onRoomConfig({ roomConfig, before, policy }: RoomConfigUpdate): void {
    const { id, clock } = this.#session;
    this.#knowsRoom = true;
    if (policySignerOf(policy) === id) this.idle.note();
    // Write soon after a partition, so that the side without a quorum gets a command before its leader steps down.
    if (before && !isSame(before.partition, roomConfig.partition)) {
      this.#endRest(this.#now);
      this.#restartTurns();
    }
    // With relays, a newcomer has links to only a few members, so announce its arrival again over the relay tree.
    if (!before && roomConfig.relayed)
      clock.setTimeout(() => this.idle.announce('anything'), reportIntervalMs);
  }

  #onEpoch(run: EpochRun): void {
    const turnMs = turnMsOf(run.setting.timing);
    this.#stopTurns();
    this.#epoch = {
      run,
      turnMs,
      readyAt: this.#now + (this.#knowsRoom ? 0 : catchUpTurns * turnMs),
      limiter: new RateLimiter(2 * turnMs),
      ranAt: new Map(),
      begunAt: this.#now,
      rest: new ShortRest(run.setting.timing),
      entries: [],
      linked: 0,
      hasStarted: false,
      outstanding: null,
      wanted: null,
      wantedBefore: null,
    };
  }

  #observe(epoch: WriterEpoch, event: SessionEvent): void {
    const { id } = this.#session;
    if (event.type === 'settled' && event.id === epoch.outstanding) epoch.outstanding = null;
    if (event.type === 'machine' && event.report.condition !== 'starting') {
      const isRunning = event.report.condition === 'running';
      epoch.ranAt.set(event.from, isRunning ? this.#now : -Infinity);
      epoch.hasStarted ||= isRunning && event.from === id;
    }
    if (event.type === 'store' && event.from === id && !isSame(event.entries, epoch.entries)) {
      epoch.entries = event.entries;
      epoch.rest.noteChange(this.#now);
    }
    if (event.type === 'steps' && event.from === id) {
      const open = event.batch.summary.instances?.open;
      epoch.wanted = open?.wantsInput ? open.instance : null;
    }
  }

  /** Counts from turn 0 again, unless that turn is about to come. */
  #restartTurns(): void {
    const isAboutToStart = this.#turns !== null && this.#turns.firstAt > this.#now;
    if (!this.#epoch || !this.#takesTurns || isAboutToStart) return;
    this.#stopTurns();
    this.#scheduleTurn(this.#epoch, this.#now + firstTurnMs, 0);
  }

  #stopTurns(): void {
    if (this.#turns) this.#session.clock.clear(this.#turns.timer);
    this.#turns = null;
  }

  #scheduleTurn(epoch: WriterEpoch, firstAt: number, turn: number): void {
    const onTimer = (): void => {
      // Skip the turns that were missed while the tab slept.
      const current = Math.max(turn, Math.floor((this.#now - firstAt) / epoch.turnMs));
      this.#scheduleTurn(epoch, firstAt, current + 1);
      this.#takeTurn(epoch, current);
    };
    const waitMs = firstAt + turn * epoch.turnMs - this.#now;
    this.#turns = { firstAt, timer: this.#session.clock.setTimeout(onTimer, waitMs) };
  }

  #takeTurn(epoch: WriterEpoch, turn: number): void {
    const isRunning = this.#session.machine?.condition === 'running';
    if (!this.#takesTurns || !isRunning || this.#now < epoch.readyAt) return;
    if (protocolNamed(epoch.run.setting.protocol).instances) this.#giveInput(epoch);
    else if (!epoch.rest.isOn(this.#now)) this.#write(epoch, turn);
  }

  #write(epoch: WriterEpoch, turn: number): void {
    const { id, forensics } = this.#session;
    const replicas = this.#reachableReplicas(epoch);
    // With a Byzantine replica, two clients write: a leader cannot forge commands, so it needs two to equivocate.
    const hasLiar = replicas.some((one) => forensics.declarationOf(one).behaviours.length > 0);
    const place = writersOfTurn(replicas, turn, hasLiar ? 2 : 1).indexOf(id);
    if (place < 0 || epoch.outstanding !== null) return;
    if (!epoch.limiter.trySpend(epoch.turnMs, this.#now)) return;
    const lunch = epoch.entries.find(([key]) => key === lunchKey)?.[1] ?? null;
    // The second writer is two words ahead, because the first may skip one.
    epoch.outstanding = epoch.run.submit(automaticWrite(turn + 2 * place, lunch));
  }

  /** The reachable replicas, which take turns to write with this one. Each side of a partition has its own turns. */
  #reachableReplicas({ run, ranAt, begunAt }: WriterEpoch): readonly ReplicaId[] {
    const { id, mesh } = this.#session;
    const isReachable = (other: ReplicaId): boolean =>
      !mesh.faultOf(other).cut && this.#now - (ranAt.get(other) ?? begunAt) < silentMs;
    return run.membership.inRosterOrder.filter((one) => one === id || isReachable(one));
  }

  /** Proposes a random input, but only after the replica has waited a full turn and while no person gives inputs. */
  #giveInput(epoch: WriterEpoch): void {
    const { run, wanted: instance, wantedBefore } = epoch;
    epoch.wantedBefore = instance;
    if (instance === null || instance !== wantedBefore || this.idle.isRecent('input')) return;
    if (!epoch.limiter.trySpend(epoch.turnMs, this.#now)) return;
    const value = this.#session.platform.random() < 0.5 ? 0 : 1;
    run.machine?.operate({ type: 'propose', instance, value });
  }
}
