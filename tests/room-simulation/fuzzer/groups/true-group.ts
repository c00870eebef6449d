/** What is really so in one group, and where its picture differs. It reads tabs and workers, and never a report. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { shorten } from '#protocols/shared/contract/display/words.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';
import type { GroupPicture, GroupSeatPicture } from '#runtime/hall/group-messages.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { InspectedReplica } from '#runtime/tab/replica/replica-process.ts';
import { leadershipOf } from '#ui/cluster/headline/claims.ts';
import type { Person } from '../../person.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { replicasOf } from '../headline-check.ts';
import type { CoreHistories } from './core-histories.ts';

interface TrueSeat {
  readonly id: MemberId;
  /** As the big room calls its person; `null` for a bot. */
  readonly name: string | null;
  /** Absent unless it is in a tab that is awake. */
  readonly session: RoomSession | undefined;
  readonly core: InspectedReplica | undefined;
  readonly condition: GroupSeatPicture['condition'];
}

export const nameOnBoard = (name: string): string => shorten(name, groupLimits.nameCharactersMax);

export class TrueGroup {
  readonly run: EpochRun;
  readonly seats: readonly TrueSeat[];
  /** The members who are awake, and have no seat. */
  readonly unseated: readonly Person[];
  readonly #histories: CoreHistories;

  /** @param awake the members whose tabs run. All are in the cluster of `run` */
  constructor(
    room: SimulatedRoom,
    awake: readonly Person[],
    run: EpochRun,
    histories: CoreHistories,
  ) {
    const { roster } = run.genesis;
    const cores = replicasOf(room, run.setting.cluster);
    const sessions = awake.flatMap((person) => person.sessions);
    const names = room.founder.screen?.session.moderation;
    this.run = run;
    this.#histories = histories;
    this.unseated = awake.filter(({ memberId }) => !roster.some(({ id }) => id === memberId));
    this.seats = roster.map(({ id }) => {
      const isBot = sessions.some((one) => one.run === run && one.nameOf(id).startsWith('Bot '));
      const session = sessions.find((one) => one.id === id);
      const core = cores.find((one) => one.id === id);
      return {
        id,
        name: isBot ? null : nameOnBoard(names?.nameOf(id) ?? ''),
        session,
        core,
        condition: session ? this.#conditionOf(session, core) : 'unknown',
      };
    });
  }

  get quorum(): number {
    const { protocol, switches } = this.run.genesis;
    return protocolNamed(protocol).quorum(this.seats.length, switches);
  }

  get running(): readonly RoomSession[] {
    return this.seats.flatMap(({ session, condition }) =>
      session && condition === 'running' ? session : [],
    );
  }

  /** A seat with a fault that *Heal all groups* must end. */
  get faulty(): TrueSeat | undefined {
    return this.seats.find(({ session, condition }) => {
      if (!session) return false;
      const { faults, clock, disk } = session.controls.settings;
      const isSet = faults.length > 0 || clock.rate !== 1 || disk !== null;
      return isSet || condition !== 'running' || session.forensics.isLying;
    });
  }

  /** The first thing that is false in `picture`, in words; `null` if there is none. Only a write shows whether it commits. */
  differenceFrom(picture: GroupPicture): string | null {
    const textOf = (seats: readonly Pick<TrueSeat, 'name' | 'condition'>[]): string =>
      seats.map(({ name, condition }) => `${name ?? 'bot'} ${condition}`).join(', ');
    const hasForked = this.#histories.hasForked(this.run.setting.cluster);
    const shown = picture.seats.map((seat) =>
      hasForked && seat.condition === 'forked' ? { ...seat, condition: 'running' as const } : seat,
    );
    if (textOf(shown) !== textOf(this.seats)) return `its seats are ${textOf(this.seats)}`;
    const marked = this.seats.find(
      (seat, i) => !this.#marksOf(seat).includes(picture.seats[i]?.liar ?? null),
    );
    if (marked) return `the mark of ${marked.name ?? 'a bot'} is ${this.#marksOf(marked)[0]}`;
    if (picture.unseated < this.unseated.length) return `${this.unseated.length} have no seat`;
    if (picture.state === 'forked') return hasForked ? null : 'no two cores differ';
    if (this.#hasRunningFork) return 'it has forked';
    const hasStopped =
      this.#histories.stopped.has(this.run.setting.cluster) &&
      this.running.length < this.seats.length;
    if (picture.state === 'stopped') return hasStopped ? null : 'no core has stopped';
    if (this.seats.some(({ condition }) => condition === 'stopped')) return 'a core has stopped';
    if (picture.state === 'commits') return this.#falseLeaderIn(picture);
    const state = this.running.length < this.quorum ? 'no quorum' : 'stalled';
    return picture.state === state ? null : `${this.running.length} replicas run`;
  }

  /** Whether two replicas differ that run now, so that the phones can compare them. */
  get #hasRunningFork(): boolean {
    const { protocol, cluster } = this.run.setting;
    const ids = this.running.map(({ id }) => id);
    return !protocolNamed(protocol).isUnordered && this.#histories.hasForked(cluster, ids);
  }

  #conditionOf({ id, machine, controls }: RoomSession, core: InspectedReplica | undefined) {
    if (!core || machine?.condition === 'halted') return 'crashed';
    if (machine?.condition === 'paused') return 'paused';
    if (core.summary.assumptionBroken) return 'stopped';
    const cut = controls.settings.faults.flatMap((one) => (one.cut === 'both' ? one.peer : []));
    const isCutOff = this.run.genesis.roster.every((one) => one.id === id || cut.includes(one.id));
    return isCutOff ? 'cut off' : 'running';
  }

  /** The marks that are true. A conviction must show once all have the evidence, unless one person's word would decide. */
  #marksOf({ id, session }: TrueSeat): readonly GroupSeatPicture['liar'][] {
    const declared = session?.forensics.isLying ? 'lies' : null;
    const people = this.seats.filter(({ name }) => name !== null);
    const awake = people.flatMap((seat) => seat.session ?? []);
    const witnesses = awake.filter(({ forensics }) =>
      forensics.archive?.convictions.some(({ accused }) => accused === id),
    ).length;
    if (witnesses === 0) return [declared];
    const isDue = witnesses === awake.length && (witnesses > 1 || people.length === 1);
    return isDue ? ['convicted'] : ['convicted', declared];
  }

  #falseLeaderIn({ leader }: GroupPicture): string | null {
    if (leadershipOf(protocolNamed(this.run.genesis.protocol)) !== 'stable') return null;
    const [newest] = this.seats
      .filter(({ core, condition }) => condition === 'running' && core?.summary.role === 'leader')
      .sort((a, b) => (b.core?.summary.term ?? 0) - (a.core?.summary.term ?? 0));
    if (newest === this.seats[leader ?? -1]) return null;
    return newest ? `seat ${this.seats.indexOf(newest)} leads` : 'nobody leads';
  }
}
