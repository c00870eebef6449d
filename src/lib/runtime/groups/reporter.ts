/** Builds a tab's report for the group coordinator from the tab's own replicas, and from what it sees of the others. */
import * as v from 'valibot';
import { botNameSchema } from '#runtime/room/config/room-config.ts';
import { turnMsOf } from '#runtime/room/writing/turns.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import { offeredWordIndexOf } from '#runtime/controls/sample-commands.ts';
import { wordPairSchema } from '#runtime/hall/experiment-messages.ts';
import type {
  GroupClusterReport,
  GroupReplicaReport,
  GroupReport,
} from '#runtime/hall/group-messages.ts';
import { ClusterObserver } from './observer.ts';
import type { ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import { ClusterFeed } from '#runtime/chronicle/cluster-feed.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';

/** A replica counts as committing if it has committed within this many turns of the room's automatic writes, rests aside. */
const recentTurns = 4;

export class GroupReporter {
  readonly #handle: JoinedRoom;
  readonly #watched = new WeakSet<ScreenSession>();
  /** The observer of the present cluster; `null` before the first epoch. */
  observer: ClusterObserver | null = null;

  constructor(handle: JoinedRoom) {
    const { session, bots } = handle;
    const feed = new ClusterFeed(session);
    this.#handle = handle;
    this.#add(feed.begin());
    session.listen((event) => {
      const isOfBot = (id: MemberId) =>
        id !== session.id && bots.sessions.some((bot) => bot.id === id);
      if (event.type !== 'steps' || !isOfBot(event.from)) this.#add(feed.translate(event));
    });
  }

  /** Builds the tab's current report of its group. Call it about twice a second. */
  report({ wasInterrupted }: { readonly wasInterrupted: boolean }): GroupReport {
    const { session, bots, group } = this.#handle;
    const { code, roomConfig } = session;
    const { observer } = this;
    for (const member of bots.sessions) if (member !== session) this.#watch(member);
    if (!observer) return { code, cluster: null };
    const { run } = observer;
    const { cluster, voters } = run.setting;
    const told = bots.sessions.map(toldWordsOf).find(Boolean);
    return {
      code,
      cluster: {
        id: cluster,
        // A bot's name does not prove that a seat is a bot, because the group's untrusted founder writes these names.
        seats: run.genesis.roster.map(({ id }) =>
          v.is(botNameSchema, session.nameOf(id)) && !group?.members.includes(id) ? null : id,
        ),
        replicas: bots.sessions.flatMap((member) =>
          member.run?.setting.cluster === cluster && voters.includes(member.id)
            ? replicaReportOf(member, observer)
            : [],
        ),
        convicted: observer.seats.flatMap(({ liar, index }) => (liar === 'convicted' ? index : [])),
        liars: observer.liars,
        harm: observer.harm,
        isNext: roomConfig?.next?.draft.roster.some(({ id }) => id === session.id) ?? false,
        ...(told && { told }),
        ...(wasInterrupted && { wasInterrupted }),
      },
    };
  }

  /** Reads a bot's trace in the bot's own session, because a cut link may keep it from the tab's person. */
  #watch(member: ScreenSession): void {
    if (this.#watched.has(member)) return;
    this.#watched.add(member);
    member.listen((event) => {
      const isCurrent = member.run?.setting.cluster === this.observer?.run.setting.cluster;
      if (event.type === 'steps' && event.from === member.id && isCurrent) this.#add([event]);
    });
  }

  #add(events: readonly ClusterEvent[]): void {
    const { run, clock } = this.#handle.session;
    for (const event of events) {
      if (event.type === 'epoch' && run) this.observer = new ClusterObserver(run, event);
      this.observer?.add(event, clock.now());
    }
  }
}

function replicaReportOf(member: ScreenSession, observer: ClusterObserver): GroupReplicaReport {
  const { setting, enteredAt } = observer.run;
  const { voters, timing } = setting;
  const leader = observer.summaryOf(member.id)?.leader;
  const recently = member.writer.startOfLast(recentTurns * turnMsOf(timing));
  const commits = observer.hasCommittedSince(member.id, recently);
  const condition = conditionOf(member, observer);
  const isNew = condition === 'running' && !commits && enteredAt > recently;
  const says = observer.firstWordOf(member.id);
  return {
    seat: voters.indexOf(member.id),
    condition: isNew ? 'starting' : condition,
    leader: leader && voters.includes(leader) ? voters.indexOf(leader) : null,
    commits,
    lies: member.forensics.isLying,
    ...(says !== undefined && { says }),
  };
}

/** The sample words of this member's lie, once its replica has proposed them. */
function toldWordsOf({ forensics }: ScreenSession): GroupClusterReport['told'] {
  const lie = forensics.lying.find(({ words }) => words);
  const words = lie?.words?.map(offeredWordIndexOf);
  const report = forensics.lies.find(
    ({ what, sent }) =>
      what === lie?.what && sent.some(({ carries, subject }) => carries ?? subject),
  );
  // A backup of PBFT can only vote for the words.
  const hasProposed = report?.sent.every(({ subject }) => subject?.act !== 'vote');
  return hasProposed && v.is(wordPairSchema, words) ? words : undefined;
}

function conditionOf(
  { id, machine, links }: ScreenSession,
  observer: ClusterObserver,
): GroupReplicaReport['condition'] {
  const condition = machine?.condition ?? 'starting';
  if (condition !== 'running') return condition === 'halted' ? 'crashed' : condition;
  if (observer.summaryOf(id)?.assumptionBroken) return 'stopped';
  const { voters } = observer.run.setting;
  if (voters.every((other) => other === id || links.cutOf(other) === 'both')) return 'cut off';
  return observer.isForked(id) ? 'forked' : 'running';
}
