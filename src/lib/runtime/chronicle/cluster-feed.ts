/** Translates a member's session into the events of its cluster. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import { factKeyOf, type ClusterEvent } from '#runtime/cluster/cluster-events.ts';

export class ClusterFeed {
  readonly #session: ScreenSession;
  #run: EpochRun | null = null;
  /** The facts of this epoch as they were last stated, by their keys. */
  readonly #stated = new Map<string | null, ClusterEvent>();

  constructor(session: ScreenSession) {
    this.#session = session;
  }

  /** The events that bring a new model up to date; none before the first epoch. */
  begin(): readonly ClusterEvent[] {
    const { run, id: self, forensics } = this.#session;
    this.#run = run;
    this.#stated.clear();
    if (!run) return [];
    const { timing } = run.setting;
    const fork = forensics.archive?.fork;
    return [
      { type: 'epoch', genesis: run.genesis, timing, self, hasOperations: true },
      ...this.changes(),
      ...(fork ? [{ type: 'forked', fork } as const] : []),
    ];
  }

  translate(event: SessionEvent): readonly ClusterEvent[] {
    switch (event.type) {
      case 'epoch':
        return this.begin();
      case 'steps':
      case 'machine':
      case 'faults':
      case 'doubt':
      case 'deed':
      case 'operations':
        return [event];
      case 'store':
        return [{ type: 'store', from: event.from, entries: event.entries, total: event.total }];
      case 'forked':
        return [...this.changes(), event];
      case 'sent':
        return event.id === null ? [] : [{ type: 'sent', id: event.id, command: event.command }];
      case 'settled': {
        const { id, result, index, latencyMs, served, tentative } = event;
        return [{ type: 'answer', answer: { id, result, index, latencyMs, served, tentative } }];
      }
      case 'changed':
      case 'roomConfig':
      case 'link':
      case 'declared':
      case 'convicted':
        return this.changes();
      default:
        return [];
    }
  }

  /** The facts that have changed since the last call. Some change without an event of the session. */
  changes(): readonly ClusterEvent[] {
    const { run } = this.#session;
    if (!run || run !== this.#run) return [];
    return this.#facts(run).filter((fact) => {
      const key = factKeyOf(fact);
      const isNew = !isSame(fact, this.#stated.get(key));
      if (isNew) this.#stated.set(key, fact);
      return isNew;
    });
  }

  #facts({ membership }: EpochRun): ClusterEvent[] {
    const { roomConfig, freeze, clockStop, forensics, moderation, writer } = this.#session;
    const { archive } = forensics;
    return [
      { type: 'membership', configuration: membership.latest.configuration },
      { type: 'removed', members: [...moderation.rules.removed] },
      { type: 'partition', sides: roomConfig?.partition ?? null },
      { type: 'freeze', isFrozen: freeze.frozen, isByHand: freeze.isByHand },
      { type: 'clockStop', holders: clockStop.holders },
      { type: 'writing', isWaiting: writer.isWaiting },
      ...this.#seatFacts(membership.members),
      ...(archive?.proposals ?? []).map((one): ClusterEvent => ({ type: 'proposal', ...one })),
      ...(archive?.convictions ?? []).map((evidence): ClusterEvent => {
        return { type: 'convicted', evidence, holders: archive?.holdersOf(evidence) ?? [] };
      }),
    ];
  }

  #seatFacts(seats: readonly MemberId[]): ClusterEvent[] {
    const { id, machine, members, roomConfig, forensics, moderation } = this.#session;
    const links = this.#session.links.needed();
    return seats.flatMap((from) => {
      const link = links.get(from);
      const tab = {
        isAway: link?.state === 'suspect' || !members.get(from)?.present,
        deviceAnswers: link?.deviceAnswers ?? false,
        botHost: roomConfig?.bots.find((bot) => bot.id === from)?.tab ?? null,
        condition: from === id ? (machine?.condition ?? ('unknown' as const)) : null,
      };
      const name = moderation.names.get(from);
      return [
        { type: 'tab', from, tab, ...(name && { name }) },
        { type: 'declared', from, declaration: forensics.declarationOf(from) },
      ];
    });
  }
}
