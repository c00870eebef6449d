/** Looks at the honest tabs again and again during an attack, and says at the end what went wrong. */
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { formatPercentiles, type StressReport } from '../stress-report.ts';
import {
  inHostilePage,
  attackerMarkerOf,
  measureKeyLatency,
  type HostileRoom,
  type MemberTab,
} from './room.ts';
import type { TabSnapshot } from './tab-monitor.ts';

const pressMsMax = 1_000;
/** A write may wait for an election or a view change, when the hostile seat led and is muted. */
const answerMsMax = 10_000;

/** An answer can be this many commands ahead of the traces, which show only some steps of a busy replica. */
const unseenMax = 10_000;

const snapshotOf = (member: MemberTab): Promise<TabSnapshot> =>
  inHostilePage(member, ({ hostile: { monitor } }) => {
    if (!monitor) throw new Error('the tab has lost its script');
    return monitor.look();
  });

const lastAppliedOf = ({ tab }: MemberTab): Promise<number> =>
  tab.inPage(({ watch }) => watch.fold.applied.reduce((last, [index]) => Math.max(last, index), 0));

/** The first index that cannot be right. A tab has one write at a time, so its indices must grow. */
const wrongIn = (indices: readonly number[], lastApplied: number): number | undefined =>
  indices.find((index, i) => index > lastApplied + unseenMax || index < (indices[i - 1] ?? 0));

/** How far the honest replicas are, by their own traces. */
interface Truth {
  readonly committed: number;
  readonly executed: number;
}

export class AttackObserver {
  /** Writes of all honest tabs. */
  answered = 0;
  /** The highest term or view of an honest replica. */
  term = 0;
  readonly #room: HostileRoom;
  /** The facilitator's, when the attack began. */
  readonly #first: TabSnapshot;
  readonly #problems = {
    authority: new Set<string>(),
    ring: new Set<string>(),
    commits: new Set<string>(),
  };
  readonly #presses: number[] = [];
  #looks = 0;
  #lines = 0;

  private constructor(room: HostileRoom, first: TabSnapshot) {
    this.#room = room;
    this.#first = first;
  }

  static async begin(room: HostileRoom): Promise<AttackObserver> {
    for (const member of room.honest) {
      await inHostilePage(member, ({ hostile: { monitor } }) => monitor?.timeAnswers());
    }
    return new AttackObserver(room, await snapshotOf(room.honest[0] as MemberTab));
  }

  /** Reads every honest screen, and presses a button on one. Resolves to the attackers that a tab has muted. */
  async look(): Promise<readonly string[]> {
    const { honest } = this.#room;
    const snapshots = await Promise.all(honest.map(snapshotOf));
    // Afterwards, so that no screen can be ahead of them.
    const statuses = await Promise.all(honest.map(({ tab }) => tab.status()));
    const committed = Math.max(...statuses.map(({ commitIndex }) => commitIndex));
    // PBFT's screens count commands, and its commit index counts slots.
    const executed = Math.max(committed, ...(await Promise.all(honest.map(lastAppliedOf))));
    this.term = Math.max(...statuses.map(({ term }) => term));
    this.answered = statuses.reduce((sum, { answered }) => sum + answered, 0);
    for (const [i, snapshot] of snapshots.entries())
      this.#check(honest[i]?.tab.name ?? '', snapshot, { committed, executed });
    const { page } = honest[this.#looks++ % honest.length] ?? {};
    if (page) this.#presses.push(await measureKeyLatency(page));
    return [...new Set(snapshots.flatMap(({ muted }) => muted))];
  }

  #check(name: string, snapshot: TabSnapshot, { committed, executed }: Truth): void {
    const { authority, ring, commits } = this.#problems;
    const first = this.#first;
    if (!isSame(snapshot.facilitators, first.facilitators) || snapshot.orders !== first.orders)
      authority.add(`${name} follows ${snapshot.facilitators.join(', ')} with ${snapshot.orders}`);
    if (!isSame(snapshot.ring, first.ring)) ring.add(`${name} shows ${snapshot.ring.join(', ')}`);
    if (snapshot.committed > committed)
      commits.add(`${name} shows ${snapshot.committed} entries as committed, but ${committed} are`);
    this.#lines += snapshot.lines.length;
    for (const line of snapshot.lines.filter((one) => this.#isForged(one, executed)))
      commits.add(`${name} shows ${JSON.stringify(line.slice(0, 200))}`);
  }

  /** A line may repeat what the hostile seat claims, if it names that seat (T4). */
  #isForged(line: string, executed: number): boolean {
    if (line.includes(attackerMarkerOf('watcher')) || line.includes(attackerMarkerOf('removed')))
      return true;
    if (line.includes(this.#room.hostile.seat.tab.name)) return false;
    const [, index] = /(?:^Committed at|\(command|, up to) (\d+)/.exec(line) ?? [];
    return line.includes(attackerMarkerOf('seat')) || Number(index) > executed;
  }

  async judge(protocol: ProtocolName, report: StressReport): Promise<void> {
    const { authority, ring, commits } = this.#problems;
    const verdict = (title: string, checked: number, problems: Iterable<string>): void =>
      report.verdict({ title: `${protocol}: ${title}`, checked, problems: [...problems] });
    const { honest } = this.#room;
    const looks = this.#looks * honest.length;
    const writers = await Promise.all(
      honest.map(async (member) => ({
        name: member.tab.name,
        ...(await inHostilePage(member, ({ hostile: { monitor }, writer }) => ({
          silenceMs: monitor?.longestSilenceMs ?? Infinity,
          indices: writer.acks.map(({ index }) => index),
          claimed: [...(monitor?.claimedIndices ?? [])],
          refusals: writer.refusals,
        }))),
      })),
    );
    const last = Math.max(...(await Promise.all(honest.map(lastAppliedOf))));
    for (const { name, indices, claimed } of writers) {
      // Raft's client believes one seat. So an index that the hostile seat has named says nothing about the honest ones.
      const believed = protocolNamed(protocol).signed ? [] : claimed;
      const trusted = indices.filter((index) => !believed.includes(index));
      const wrong = wrongIn(trusted, last);
      if (wrong !== undefined) commits.add(`${name} was told “written” at index ${wrong}`);
      const forged = wrongIn(indices, last);
      if (wrong === undefined && forged !== undefined)
        report.figure(`${protocol}, ${name}`, `believed the hostile seat's index ${forged}`);
    }
    verdict('the honest tabs keep their facilitator and its orders', looks, authority);
    verdict('they keep their ring', looks, ring);
    verdict('they show no commit that did not happen', this.#lines, commits);

    report.figure(`${protocol}, from a press to its sheet`, formatPercentiles(this.#presses));
    const slow = this.#presses.filter((ms) => ms > pressMsMax);
    verdict(
      'they answer a press within a second',
      this.#presses.length,
      slow.map((ms) => `one took ${ms.toFixed(0)} ms`),
    );

    const silenceMs = Math.max(...writers.map((one) => one.silenceMs));
    const refusals = writers.flatMap((one) => one.refusals);
    const reasons = [...new Set(refusals)];
    report.figure(
      `${protocol}, honest writes`,
      `${this.answered} answered, ${refusals.length} of them with a refusal${reasons.map((one) => ` “${one}”`).join('')}; at most ${silenceMs.toFixed(0)} ms between two of a tab`,
    );
    verdict(
      `their writes are answered throughout, at least every ${answerMsMax / 1_000} s`,
      this.answered,
      writers
        .filter((one) => one.silenceMs > answerMsMax)
        .map((one) => `${one.name} waited ${one.silenceMs.toFixed(0)} ms`),
    );
    // T10: an attacker fills only its own quota of the store.
    verdict('none is refused', this.answered, reasons);
  }
}
