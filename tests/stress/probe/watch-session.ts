/** Collects from the session's events what this tab's replica did, and which leaders the others' traces show. */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { RaftNote } from '#protocols/raft/events.ts';
import type { TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import type { ProbedPage, LeaderObservation, TabStatus } from './types.ts';

/** Runs in the page. */
export function watchSession(): void {
  const page = globalThis as unknown as ProbedPage;
  const { gathered } = page;
  const applied = new Map<number, string | null>();
  const positions = new Map<number, number>();
  const sightings = new Map<number, LeaderObservation>();
  const waiting = new Set<() => void>();
  let session: RoomSession | null = null;
  let summary: ReplicaSummary | null = null;
  let incarnation = 0;
  let commitIndex = 0;
  let store: readonly (readonly [string, string])[] = [];
  let storeTotal = 0;

  function noteOnce<T>(known: Map<number, T>, index: number, value: T, what: string): void {
    const before = known.get(index);
    if (before === undefined) known.set(index, value);
    else if (before !== value) {
      gathered.contradictions.push(`${what} ${index}: ${String(before)}, then ${String(value)}`);
    }
  }

  function takeEvent(event: TraceBatch<RaftNote>['events'][number]): void {
    for (const effect of event.effects) {
      if (effect.type === 'apply') {
        const { command, index } = effect;
        const value = command && 'value' in command ? command.value : null;
        noteOnce(applied, index, value, 'applied at');
      } else if (effect.type === 'note' && effect.note.note === 'becameLeader') {
        gathered.led.add(effect.note.term);
      } else if (effect.type === 'note' && effect.note.note === 'assumptionBroken') {
        gathered.complaints.push(effect.note.text);
      }
    }
  }

  function takeOwn(batch: TraceBatch<RaftNote>): void {
    incarnation = batch.incarnation;
    summary = batch.summary;
    for (const event of batch.events) takeEvent(event);
    if (summary.role === 'leader') gathered.led.add(summary.term);
    commitIndex = Math.max(commitIndex, summary.commitIndex);
    const committed = summary.log.find(({ index }) => index === summary?.commitIndex);
    if (committed) noteOnce(positions, committed.index, committed.term, 'term of committed');
    for (const look of waiting) look();
  }

  function takeOther(leader: string, batch: TraceBatch<RaftNote>): void {
    const { role, term } = batch.summary;
    if (role !== 'leader' || sightings.has(term)) return;
    const began = batch.events.find(({ effects }) =>
      effects.some((e) => e.type === 'note' && e.note.note === 'becameLeader'),
    );
    sightings.set(term, { term, leader, seenAt: Date.now(), ledAt: began?.at ?? null });
    for (const look of waiting) look();
  }

  function take(sessionEvent: SessionEvent): void {
    if (sessionEvent.type === 'steps') {
      const batch = sessionEvent.batch as TraceBatch<RaftNote>;
      if (sessionEvent.from === session?.id) takeOwn(batch);
      else takeOther(sessionEvent.from, batch);
    } else if (sessionEvent.type === 'store') {
      store = sessionEvent.entries;
      storeTotal = sessionEvent.total;
    }
  }

  function status(): Omit<TabStatus, 'submitted' | 'answered'> {
    const machine = session?.run?.machine;
    const condition = machine?.state.condition ?? 'crashed';
    const now = machine?.incarnation === incarnation && condition === 'running' ? summary : null;
    return {
      id: session?.id ?? '',
      condition,
      role: now?.role ?? null,
      term: now?.term ?? 0,
      leader: now?.leader ?? null,
      commitIndex: now?.commitIndex ?? 0,
      lastIndex: now?.lastIndex ?? 0,
    };
  }

  function leaderAbove(term: number, ms: number): Promise<LeaderObservation | null> {
    return new Promise((resolve) => {
      // A leader's own screen shows no other.
      const look = (): void => {
        const found = [...sightings.values()].find((sighting) => sighting.term > term);
        const own = summary?.role === 'leader' && summary.term > term;
        if (found || own) finish(found ?? null);
      };
      const timer = setTimeout(() => finish(null), ms);
      const finish = (outcome: LeaderObservation | null): void => {
        clearTimeout(timer);
        waiting.delete(look);
        resolve(outcome);
      };
      waiting.add(look);
      look();
    });
  }

  const watch: ProbedPage['watch'] = {
    attach() {
      session = page.synod.screen?.session ?? null;
      gathered.self = session?.id ?? '';
      session?.listen(take);
    },
    get fold() {
      const fold = { commitIndex, store, storeTotal };
      return { ...fold, applied: [...applied], positions: [...positions] };
    },
    status,
    leaderAbove,
  };
  Object.assign(page, { watch });
}
