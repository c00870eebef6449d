/** The faults end, people undo what they have pressed, and the room must come back by itself. */
import type { HistoryVerdict } from '#protocols/shared/checking/linearizability/index.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { isSampleText } from '#runtime/controls/sample-commands.ts';
import { hallWriteLimits } from '#runtime/hall/write-queue.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { hiddenTextPlaceholder } from '#runtime/room/moderation/text-tags.ts';
import { applicantNumberOf } from '#ui/cluster/status/signaling-view.ts';
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import { commandLineOf, sendPut, RoomFailure, type SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { proposeIfWaiting } from './acts/controls.ts';
import { epochChoiceOf } from './acts/facilitator.ts';
import { falseClaimIn, falseStallIn, headlineOn, headlineTextOn } from './headline-check.ts';
import type { FuzzOracle } from './oracle.ts';
import { describeDifference, screenSnapshotOf } from './screen-snapshots.ts';
import { hiddenStateIn } from './service-check.ts';
import { unfitVotersOf } from './true-cluster.ts';
import { startCheck, timelineOn, verdictsOn } from '../timeline.ts';

/** What a room promises once the faults have ended, in ms. */
const recoveryDeadlines = {
  /** Everybody is in the room again, and all screens show the same people. */
  returnMs: 60_000,
  /** From then on, everybody's write is answered. */
  answerMs: 60_000,
  /** From then on, all screens agree. */
  agreeMs: 30_000,
};
type RecoveryDeadlines = Readonly<typeof recoveryDeadlines>;

/** People undo something at most this often, in ms. */
const undoEveryMs = 2_000;

/** A synchronous protocol loses an instance that begins before all links are up. People begin another after this long. */
const instanceMsMax = 20_000;

/** After this long, the hall has forgotten who wrote. */
const lateAnswerMsMax = 35_000;

/** The hall calls the outcome of a slow write unknown. Its answer may still come, unless the guest has written again. */
const mayComeLate = (waitedMs: number): boolean =>
  waitedMs > hallWriteLimits.timeoutMs && waitedMs < lateAnswerMsMax;

export interface RecoveryResult {
  /** From the end of the faults to the last answer, in ms. */
  readonly tookMs: number;
  /** Whether too few voters were fit, so that the facilitator began an empty epoch. */
  readonly hadNoQuorum: boolean;
  /** The founder's verdict on linearizability; `null` under a protocol that does not promise it. */
  readonly verdict: HistoryVerdict['verdict'] | null;
}

export class RecoveryCheck {
  readonly #room: SimulatedRoom;
  readonly #oracle: FuzzOracle;
  readonly #deadlines: RecoveryDeadlines;
  #undoneAt = -Infinity;

  constructor(room: SimulatedRoom, oracle: FuzzOracle, deadlines: Partial<RecoveryDeadlines> = {}) {
    this.#room = room;
    this.#oracle = oracle;
    this.#deadlines = { ...recoveryDeadlines, ...deadlines };
  }

  /** @throws RoomFailure if the room breaks one of its {@link recoveryDeadlines} */
  async run(): Promise<RecoveryResult> {
    const room = this.#room;
    const begun = room.now;
    await this.#endFaults();
    await this.#expect(
      'outside',
      this.#deadlines.returnMs,
      () =>
        this.#whoIsOutside(this.#admitted) ??
        this.#differs(['epoch', 'people']) ??
        this.#whoIsMiscounted(),
    );
    await this.#leaveLobby();
    const hadNoQuorum = await this.#serve();
    const tookMs = room.now - begun;
    await this.#expectOwnWrites();
    await this.#expect(
      'screens differ',
      this.#deadlines.agreeMs,
      () => this.#differs() ?? this.#faultLeft(),
    );
    await this.#expect('hidden text', this.#deadlines.agreeMs, () =>
      this.#oracle.rude.problemOn(this.#admitted),
    );
    await this.#expect('lost write', this.#deadlines.agreeMs, () => this.#lostWrites());
    const verdict = await this.#judgeHistory();
    this.#oracle.checkSafety();
    await this.#expect(
      'headline',
      this.#deadlines.agreeMs,
      () => falseClaimIn(room, this.#oracle) ?? falseStallIn(room),
    );
    return { tookMs, hadNoQuorum, verdict };
  }

  /**
   * The same while a script is in the room, and only for the people who `isOwed`: they come back, and their writes
   * succeed after an `attack`.
   */
  async runBeside(attack: () => Promise<void>, isOwed: (person: Person) => boolean): Promise<void> {
    const { returnMs, answerMs, agreeMs } = this.#deadlines;
    const owed = () => this.#admitted.filter(isOwed);
    const isBack = () => this.#whoIsOutside(owed()) ?? this.#differs(['epoch'], owed());
    await this.#endFaults();
    await this.#expect('outside', returnMs, () => this.#whoIsOutside(this.#admitted) ?? isBack());
    await this.#leaveLobby();
    if (this.#oracle.isHarmed || !this.hasQuorum(this.#oracle.liar)) await this.#startEmpty();
    await attack();
    await this.#expect('outside beside the script', returnMs, isBack);
    await this.#expect('no write beside the script', answerMs, this.#answerCheck(owed));
    await this.#expect('lost write', agreeMs, () => this.#lostWrites());
  }

  /** Whether enough voters are here and fit, under each configuration that a replica knows. */
  hasQuorum(without: MemberId | null = null): boolean {
    const run = this.#session?.run;
    if (!run) return false;
    const sessions = this.#members.flatMap((person) => person.sessions);
    const unfit = unfitVotersOf(this.#room, run);
    const sound = sessions.flatMap(({ id }) => (unfit.has(id) ? [] : id));
    const { quorum } = protocolNamed(run.genesis.protocol);
    const configurations = sessions.flatMap(({ run: own }) =>
      own ? [own.membership.voters, own.membership.votersOld] : [],
    );
    return configurations.every((voters) => {
      const here = voters.filter((id) => id !== without && sound.includes(id));
      return voters.length === 0 || here.length >= quorum(voters.length, run.genesis.switches);
    });
  }

  async #endFaults(): Promise<void> {
    const room = this.#room;
    room.world.server.start();
    this.#undo([room.founder]);
    await room.pass(300);
    // *Heal all* comes while the others are still away. It alone must end their cuts, clocks and disks.
    await this.#expect(
      'outside',
      this.#deadlines.returnMs,
      () => this.#whoIsOutside([room.founder]),
      [room.founder],
    );
    void room.facilitatorActions.healAll();
    await room.pass(300);
    this.#undoneAt = -Infinity;
  }

  /** Everybody whom no facilitator has removed. */
  get #admitted(): readonly Person[] {
    return this.#room.people.filter(
      ({ place }) => place?.at !== 'notice' || place.notice !== 'removed',
    );
  }

  get #members(): readonly Person[] {
    return this.#admitted.filter(({ guest }) => guest === null);
  }

  get #session(): RoomSession | undefined {
    return this.#room.founder.screen?.session;
  }

  /** Gets everybody's write answered, in an empty epoch if the running one promises nothing. Returns whether it had no quorum. */
  async #serve(): Promise<boolean> {
    let hadNoQuorum = false;
    if (!this.#oracle.isHarmed) {
      const check = this.#answerCheck();
      await this.#expect('no answer', this.#deadlines.answerMs, () =>
        this.hasQuorum() ? check() : null,
      );
      if (this.hasQuorum()) return false;
      hadNoQuorum = true;
      await this.#expect('no quorum, and not shown', this.#deadlines.agreeMs, () =>
        this.#whoSeesQuorum(),
      );
      const run = this.#session?.run;
      for (const state of run ? unfitVotersOf(this.#room, run).values() : [])
        this.#oracle.excusedStates.add(state);
    }
    await (this.#hasTooManyLiars ? this.#takeOfferedCluster() : this.#startEmpty());
    await this.#expect('no answer', this.#deadlines.answerMs, this.#answerCheck());
    return hadNoQuorum;
  }

  /** A room that writes by itself must do so again. Then it is switched off, so that all screens can become equal. */
  async #expectOwnWrites(): Promise<void> {
    const { founder, facilitatorActions } = this.#room;
    const session = this.#session;
    if (!session?.run || !session.roomConfig?.keepWriting) return;
    const samples = () =>
      founder.view?.store.entries
        .flatMap(({ key, value }) => (isSampleText(key) ? `${key}=${value}` : []))
        .join();
    const before = samples();
    // Under a protocol without a log, people have just given inputs, so the room gives none.
    if (!protocolNamed(session.run.genesis.protocol).instances) {
      await this.#expect('no writes of the room', this.#deadlines.answerMs, () => {
        session.writer.idle.note();
        return samples() === before ? `the store stays at “${before}”` : null;
      });
    }
    void facilitatorActions.keepWriting(false);
  }

  /** Every member reads the newest write. Then the founder presses *Check what clients saw*. */
  async #judgeHistory(): Promise<RecoveryResult['verdict']> {
    const { founder } = this.#room;
    const { answerMs } = this.#deadlines;
    const key = this.#oracle.writes.acknowledged.at(-1)?.key;
    const header = founder.view?.header;
    if (!header || !key || !hasLog(protocolNamed(header.protocol))) return null;
    const modes = header.readModes.filter((mode) => mode !== 'local' && mode !== 'lease');
    const readers = this.#members.filter(({ link }) => !link.includes('watch'));
    for (const [i, { screen }] of readers.entries()) {
      const read = modes[i % modes.length] ?? 'log';
      screen?.session.controls.perform({ type: 'send', command: { op: 'get', key, read } });
    }
    const hasRead = ({ view }: Person): boolean => {
      const line = view?.commands.at(-1);
      return line?.state === 'done' && line.text.startsWith(`get ${key}`);
    };
    await this.#expect(
      'no answer to a read',
      answerMs,
      () => readers.find((reader) => !hasRead(reader))?.name ?? null,
    );
    return this.#checkWhatClientsSaw();
  }

  async #checkWhatClientsSaw(): Promise<RecoveryResult['verdict']> {
    const { founder } = this.#room;
    void startCheck(founder);
    await this.#expect('no verdict', this.#deadlines.agreeMs, () =>
      verdictsOn(founder) ? null : 'the check goes on',
    );
    // Nothing that a run has left may make its timeline throw.
    timelineOn(founder);
    return verdictsOn(founder)?.at(-1)?.verdict ?? null;
  }

  /** If the room has no cluster yet, the founder presses *Start*. */
  async #leaveLobby(): Promise<void> {
    const { founder, facilitatorActions } = this.#room;
    if (founder.view?.header.phase !== 'lobby') return;
    void facilitatorActions.start();
    await this.#expectEpochAfter(0);
  }

  /** Only liars that are still here count, because a reloaded screen cannot know of others. A lesson may hide its liars. */
  get #hasTooManyLiars(): boolean {
    const run = this.#session?.run;
    if (!run || this.#oracle.hadLesson) return false;
    const unfit = unfitVotersOf(this.#room, run);
    const here = run.membership.voters.filter((id) => unfit.get(id) !== 'gone');
    return this.#oracle.hasTooManyLiars(run, here);
  }

  /** Every headline names a new cluster as the way back, and the founder presses its button. */
  async #takeOfferedCluster(): Promise<void> {
    await this.#expect('no way back', this.#deadlines.agreeMs, () => {
      const blind = this.#members.find((one) => !headlineOn(one)?.needsNewCluster);
      return blind ? `${blind.name} reads “${headlineTextOn(blind)}”` : null;
    });
    const epoch = this.#session?.run?.genesis.epoch ?? 0;
    void this.#room.facilitatorActions.changeCluster({ state: 'empty' });
    await this.#expectEpochAfter(epoch);
  }

  async #startEmpty(): Promise<void> {
    const { founder, facilitatorActions } = this.#room;
    const epoch = this.#session?.run?.genesis.epoch ?? 0;
    // She presses *Take a seat*. Without her own choice, a lecture would make her laptop a wall again.
    founder.tab.app?.screens.chooseSeat(true);
    await this.#room.pass(1_000);
    const { view } = founder;
    const choice =
      view &&
      (epochChoiceOf(view, view.header.protocol, 'empty') ?? epochChoiceOf(view, 'raft', 'empty'));
    if (choice) void facilitatorActions.newEpoch(choice);
    await this.#expectEpochAfter(epoch);
  }

  async #expectEpochAfter(epoch: number): Promise<void> {
    const { founder } = this.#room;
    const isNew = () => (founder.view?.header.epoch ?? 0) > epoch;
    await this.#expect('no new epoch', this.#deadlines.agreeMs, () =>
      isNew() ? this.#differs(['epoch']) : `the founder sees “${founder.view?.header.problem}”`,
    );
  }

  /** A liar that has lost writes counts as faulty, and is still shown as running. */
  #whoSeesQuorum(): string | null {
    const run = this.#session?.run;
    if (!run || this.hasQuorum()) return null;
    const blind = this.#members.find(({ view }) => {
      const faulty = view?.seats.filter(({ hasLostWrites }) => hasLostWrites).length ?? 0;
      return !view || view.header.alive - faulty >= view.header.quorum;
    });
    return blind
      ? `${blind.name} counts ${blind.view?.header.alive} alive`
      : hiddenStateIn(this.#room, run);
  }

  /** Returns a check that writes for each person, again only if a screen says that the outcome will not come. */
  #answerCheck(people = () => this.#admitted): () => string | null {
    const keys = new Map<
      Person,
      { readonly key: string; readonly by: unknown; readonly at: number }
    >();
    const decidedBefore = new Map<string, number>();
    let begunAt = this.#room.now;
    const hasInstances = () =>
      protocolNamed(this.#room.founder.view?.header.protocol ?? 'raft').instances;
    const isAnswered = (person: Person): boolean => {
      const { view, guest, screen } = person;
      if (hasInstances()) return this.#hasDecided(person, decidedBefore);
      const sent = keys.get(person);
      const state = sent && sent.by === (guest ?? screen) ? stateOf(person, sent.key) : 'unknown';
      if (state === 'done' || state === 'waiting') return state === 'done';
      if (guest && sent && state === 'unknown' && mayComeLate(this.#room.now - sent.at))
        return false;
      // Somebody who has just left the hall has a screen before it has the cluster, and cannot write yet.
      if (guest ? !guest.state.isHostReachable : view?.header.phase !== 'running') return false;
      const put = this.#oracle.writes.newPut();
      if (guest) guest.write(put);
      else sendPut(person, put);
      keys.set(person, { key: put.key, by: guest ?? screen, at: this.#room.now });
      return false;
    };
    return () => {
      if (this.#room.now - begunAt > instanceMsMax) {
        decidedBefore.clear();
        begunAt = this.#room.now;
      }
      // Without a log, a decision needs the inputs of others too, also of people who are owed no answer.
      if (hasInstances())
        for (const person of this.#admitted) this.#hasDecided(person, decidedBefore);
      const writers = people().filter(({ link }) => !link.includes('watch'));
      const waiting = writers.filter((person) => !isAnswered(person));
      const words = waiting.map((one) => `${one.name} (${stateOf(one, keys.get(one)?.key ?? '')})`);
      return waiting.length > 0 ? words.join(', ') : null;
    };
  }

  /** Without clients, every seat gives its input, and must decide one more instance. */
  #hasDecided({ view, screen }: Person, before: Map<string, number>): boolean {
    if (!view || !screen || !view.header.seated) return true;
    const open = view.seats.find(({ mine }) => mine)?.summary?.instances?.open;
    if (!open) return false;
    const name = `${view.header.epoch} ${screen.session.id}`;
    before.set(name, before.get(name) ?? open.instance);
    const last = Math.max(
      ...[...before].flatMap(([key, at]) => (key.startsWith(`${view.header.epoch} `) ? at : [])),
    );
    if (open.instance <= last || open.wantsToss) proposeIfWaiting(screen.session, view, 1);
    return open.instance > last || (open.instance === last && open.decision !== null);
  }

  #whoIsOutside(people: readonly Person[]): string | null {
    const isInside = ({ view, guest, groups, isLooking }: Person): boolean =>
      isLooking &&
      !groups &&
      (guest
        ? guest.state.isHostReachable
        : view?.header.signaling.state === 'connected' && !view.header.group);
    const outside = people.filter((person) => !isInside(person));
    const words = outside.map(({ name, place, tab }) => {
      const where = place?.at === 'notice' ? `${place.notice} ${place.detail}` : place?.at;
      return `${name} (${where}; server: ${tab.app?.signaling.state})`;
    });
    return outside.length > 0 ? words.join(', ') : null;
  }

  /** Screens that agree may still all be wrong. */
  #whoIsMiscounted(): string | null {
    const here = this.#members.flatMap(({ sessions }) => sessions);
    const shown = this.#room.founder.view?.members ?? [];
    const ghost = shown.find(({ id }) => !here.some((session) => session.id === id));
    if (ghost) return `the screens show ${ghost.name}, who has gone`;
    const missing = here.find(({ id }) => !shown.some((member) => member.id === id));
    return missing ? `no screen shows ${missing.seat.name}` : null;
  }

  #differs(
    parts?: Parameters<typeof describeDifference>[1],
    people = this.#admitted,
  ): string | null {
    const members = people.filter(({ guest }) => guest === null);
    const pictures = members.map(
      ({ name, view }) => [name, view && screenSnapshotOf(view)] as const,
    );
    return describeDifference(pictures, parts);
  }

  /** What *Heal all* and the people's own presses should have ended. */
  #faultLeft(): string | null {
    const { view } = this.#room.founder;
    if (!view || view.header.nextEpoch) return 'an epoch still waits';
    const here = new Set(this.#members.flatMap(({ sessions }) => sessions.map(({ id }) => id)));
    const faulty = view.seats.find(({ id, condition, stale, liar, faults, clock, disk }) => {
      const hasFault =
        condition !== 'running' || stale || faults.length > 0 || clock.rate !== 1 || disk;
      return here.has(id) && (hasFault || liar === 'declared');
    });
    return faulty
      ? `the seat of ${faulty.name} still has a fault: ${screenSnapshotOf(view).faults}`
      : null;
  }

  #lostWrites(): string | null {
    const genesis = this.#session?.run?.genesis;
    if (!genesis || protocolNamed(genesis.protocol).instances) return null;
    const { entries = [], total = 0 } = this.#room.founder.view?.store ?? {};
    const stored = entries.map(({ key }) => key);
    // Screens hide what a removed person has written, and show only the newest entries.
    const unseen = total - stored.filter((key) => !key.includes(hiddenTextPlaceholder)).length;
    const lost = this.#oracle.writes.owedBy(genesis).filter((key) => !stored.includes(key));
    return lost.length > unseen ? lost.join(', ') : null;
  }

  /** Waits until `problemOf` finds nothing. Meanwhile `people` come back, and undo what their screens show. */
  async #expect(
    kind: string,
    msMax: number,
    problemOf: () => string | null,
    people = this.#room.people,
  ): Promise<void> {
    let problem: string | null = null;
    const isWell = await this.#room.until(msMax, () => {
      this.#undo(people);
      problem = problemOf() ?? this.#orderLeft();
      return problem === null;
    });
    if (!isWell) throw new RoomFailure(kind, `after ${msMax / 1_000} s: ${problem}`);
  }

  /** An order that keeps the room from serving. A deputy's order may arrive at any time. */
  #orderLeft(): string | null {
    const { frozen, partition, split, presenter, activities } = this.#session?.roomConfig ?? {};
    const left = Object.entries({ frozen, partition, split, presenter, ...activities }).find(
      ([, value]) => value,
    );
    return left ? `the room config still has ${left[0]}` : null;
  }

  #undo(people: readonly Person[]): void {
    const room = this.#room;
    if (room.now - this.#undoneAt < undoEveryMs) return;
    this.#undoneAt = room.now;
    for (const person of people) {
      person.setNetwork('online');
      person.device.channelBytesMax = {};
      person.comeBack();
      findRoom(person);
      person.tab.app?.screens.choose(0);
      for (const session of person.sessions) undoPresses(session);
    }
    const { screen, view } = room.founder;
    const roomConfig = screen?.session.roomConfig;
    if (!screen || !roomConfig) return;
    const { facilitatorActions, lessons } = screen;
    if (roomConfig.frozen !== null) void facilitatorActions.freeze(false);
    if (roomConfig.partition) void facilitatorActions.healAll();
    if (roomConfig.split) void facilitatorActions.callBack();
    if (roomConfig.presenter) void lessons?.controls.dispatch({ type: 'leave' });
    else void screen.runningActivity?.set(() => null);
    if (view?.door?.entry !== 'open') void facilitatorActions.setEntry('open');
    // A private demo keeps out all who are not in its browser.
    if (
      screen.session.door.isPrivate &&
      people.some(({ browser }) => browser !== room.founder.browser)
    )
      void facilitatorActions.seatNewcomers();
    if (!roomConfig.hallWrites) void facilitatorActions.allowHallWrites(true);
    if (roomConfig.rollCall) void facilitatorActions.cancelRollCall();
    if (this.#oracle.script) letBackIn(screen, this.#admitted);
    if (view?.people.isBlank) void facilitatorActions.blankWall(false);
  }
}

/** People who were removed together with a script wait at the door, and show their numbers. */
function letBackIn({ facilitatorActions }: RoomScreen, people: readonly Person[]): void {
  const removed = people
    .flatMap(({ memberId }) => memberId ?? [])
    .filter((id) =>
      facilitatorActions.findRemoved(applicantNumberOf(id)).some((one) => one.id === id),
    );
  if (removed.length > 0) void facilitatorActions.admit(removed);
}

/** Somebody who has left for another room, or for a code that does not let them in, scans the invitation again. */
function findRoom(person: Person): void {
  const { tab, view, place, link } = person;
  const isLost = place?.at === 'notice' && place.notice === 'unknownRoom';
  const isAlone = view?.header.facilitation.mayMove && view.header.phase === 'joining';
  if (tab.state === 'open' && (person.hasMoved || isLost || isAlone)) {
    person.hasMoved = false;
    tab.navigate(link);
  }
}

/** *Restart*, *Wake* and *Stop lying*. Nobody restarts a replica that has halted without a press. */
function undoPresses({ machine, controls, forensics }: RoomSession): void {
  if (machine?.condition === 'crashed') controls.perform({ type: 'restart' });
  if (machine?.condition === 'paused') controls.perform({ type: 'wake' });
  if (forensics.isLying) controls.perform({ type: 'behave', behaviours: [] });
}

/** A write that is not on the screen yet is waiting. */
function stateOf(person: Person, key: string): 'waiting' | 'done' | 'refused' | 'unknown' {
  if (!person.guest) return commandLineOf(person, key)?.state ?? 'waiting';
  const outcome = person.guest.state.writes.find((write) => write.key === key)?.outcome;
  if (outcome?.type === 'answered') return outcome.result.ok ? 'done' : 'refused';
  return outcome?.type ?? 'unknown';
}
