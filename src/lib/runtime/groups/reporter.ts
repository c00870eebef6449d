/** Builds a tab's report for the group coordinator from the state of the tab's own replicas. It does not need the UI. */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { botNameSchema } from '#runtime/room/config/room-config.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import { turnMsOf } from '#runtime/room/writing/turns.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import type { GroupReplicaReport, GroupReport } from './messages.ts';

/** A replica counts as committing if it has committed within this many turns of the room's automatic writes. */
const recentTurns = 4;

interface Progress {
  readonly leader: MemberId | null;
  /** The highest commit index or instance seen so far. The replica's current value may be lower after a restart. */
  readonly reached: number;
  /** When `reached` last grew; `null` if it has not grown since this page first saw the replica. */
  readonly grewAt: number | null;
}

export class GroupReporter {
  readonly #handle: JoinedRoom;
  readonly #watched = new WeakSet<ScreenSession>();
  readonly #progress = new WeakMap<EpochRun, Progress>();

  constructor(handle: JoinedRoom) {
    this.#handle = handle;
    this.#watch(handle.session);
  }

  /** Builds the tab's current report of its group. Call it about twice a second. */
  report(): GroupReport {
    const { session, bots, group } = this.#handle;
    const { code } = session;
    const { run, roomConfig, forensics } = session;
    for (const member of bots.sessions) this.#watch(member);
    if (!run) return { code, cluster: null };
    const { cluster, voters } = run.setting;
    const accused = forensics.archive?.convictions.map((evidence) => evidence.accused) ?? [];
    return {
      code,
      cluster: {
        id: cluster,
        // A bot's name does not prove that a seat is a bot, because the group's untrusted founder writes these names.
        seats: run.genesis.roster.map(({ id, name }) =>
          v.is(botNameSchema, name) && !group?.members.includes(id) ? null : id,
        ),
        replicas: bots.sessions.flatMap((member) =>
          member.run?.setting.cluster === cluster && voters.includes(member.id)
            ? this.#replicaReport(member, member.run)
            : [],
        ),
        convicted: voters.flatMap((id, seat) => (accused.includes(id) ? seat : [])),
        isNext: roomConfig?.next?.draft.roster.some(({ id }) => id === session.id) ?? false,
      },
    };
  }

  get #now(): number {
    return this.#handle.session.platform.clock.now();
  }

  #watch(member: ScreenSession): void {
    if (this.#watched.has(member)) return;
    this.#watched.add(member);
    member.listen((event) => {
      if (event.type === 'steps' && event.from === member.id && member.run)
        this.#onSummary(member.run, event.batch.summary);
    });
  }

  #onSummary(run: EpochRun, { leader, commitIndex, instances }: ReplicaSummary): void {
    const position = instances?.open.instance ?? commitIndex;
    const { reached = position, grewAt = null } = this.#progress.get(run) ?? {};
    this.#progress.set(run, {
      leader,
      reached: Math.max(reached, position),
      grewAt: position > reached ? this.#now : grewAt,
    });
  }

  #replicaReport(member: ScreenSession, run: EpochRun): GroupReplicaReport {
    const { voters, timing, protocol } = run.setting;
    const { leader = null, grewAt = null } = this.#progress.get(run) ?? {};
    const isRecent = (at: number): boolean => this.#now - at < recentTurns * turnMsOf(timing);
    // A protocol without consensus always counts as committing: each replica applies writes on its own.
    const commits =
      protocolNamed(protocol).isUnordered === true || (grewAt !== null && isRecent(grewAt));
    const condition = conditionOf(member, voters);
    const isNew = condition === 'running' && !commits && isRecent(run.enteredAt);
    return {
      seat: voters.indexOf(member.id),
      condition: isNew ? 'starting' : condition,
      leader: leader && voters.includes(leader) ? voters.indexOf(leader) : null,
      commits,
      lies: member.forensics.isLying,
    };
  }
}

function conditionOf(
  { id, machine, links }: ScreenSession,
  voters: readonly MemberId[],
): GroupReplicaReport['condition'] {
  const condition = machine?.condition ?? 'starting';
  if (condition !== 'running') return condition === 'halted' ? 'crashed' : condition;
  const isCutOff = voters.every((other) => other === id || links.cutOf(other) === 'both');
  return isCutOff ? 'cut off' : 'running';
}
