/**
 * Moves a lesson from step to step. It knows the cluster only from the reports of the participants and from evidence.
 * It has no clock and does no I/O: a room and a simulated cluster drive the same code.
 */
import type { MemberId } from '#protocols/contract/ids.ts';
import { isSame } from '#protocols/kit/same.ts';
import { list } from '#protocols/contract/words.ts';
import { isUp, unexpected, type Lesson, type Replica, type Seen } from './lesson.ts';
import {
  roles,
  type Progress,
  type ReplicaReport,
  type Report,
  type Role,
  type Run,
  type Vote,
} from './messages.ts';
import { entered } from './moves.ts';
import {
  actOf,
  clusterOf,
  filled,
  isAsking,
  isElected,
  isRunning,
  playersOf,
  sealOf,
  sorted,
  stepOf,
  type Person,
} from './run.ts';

/** All in ms. */
export const patience = {
  vote: 60_000,
  /** People talk before they accuse somebody. */
  accusation: 180_000,
  /** What is left of it once four in five have voted, and once all have. */
  lastVotes: 15_000,
  change: 2_000,
  open: 4_000,
  act: 30_000,
  /** After this long, screens say that a step is slow. It still goes on waiting. */
  watch: 45_000,
} as const;

/** What the driver knows at a tick. */
export interface Surroundings {
  /** The people who may answer questions. */
  readonly voters: readonly Person[];
  readonly present: readonly MemberId[];
  readonly convicted: readonly MemberId[];
  readonly wiped: readonly MemberId[];
  readonly isForked: boolean;
  /** The time that results get, in whole ms. */
  readonly now: number;
}

const unheard: ReplicaReport = {
  ...{ condition: 'starting', leads: false, follows: null, term: 0, committed: 0, voters: [] },
  ...{ log: [], store: {}, decisions: [], answers: [], notes: [], messages: 0 },
};

export const noProgress: Progress = {
  secondsLeft: 0,
  done: [],
  waiting: [],
  helped: [],
  gone: [],
  isSlow: false,
};

export class Conductor {
  readonly lesson: Lesson;
  /** Replaced at every change. While its `epoch` is 0, the driver must start the cluster and call {@link started}. */
  run: Run;
  readonly #reports = new Map<MemberId, Report>();
  /** As they were when the vote closed. */
  readonly #seals = new Map<MemberId, string>();
  readonly #look: () => Surroundings;
  /** In ms: since the phase began, since a replica changed, and when the vote closes. */
  #elapsed = 0;
  #still = 0;
  #closesAt = 0;

  constructor(lesson: Lesson, run: Run, look: () => Surroundings) {
    this.lesson = lesson;
    this.run = run;
    this.#look = look;
    this.#go(run);
  }

  get progress(): Progress {
    const { voters, present, wiped } = this.#look();
    const { phase, cast } = this.run;
    const names = (people: readonly Person[]) => sorted(people).map(({ name }) => name);
    const asked = isAsking(this.run) ? voters : this.#actors;
    const isDone = ({ id }: Person) =>
      this.#reports.get(id)?.[isAsking(this.run) ? 'seal' : 'actedBy'];
    const end = phase === 'ask' ? this.#closesAt : phase === 'act' ? patience.act : 0;
    return {
      secondsLeft: Math.max(0, Math.ceil((end - this.#elapsed) / 1_000)),
      done: names(asked.filter(isDone)),
      waiting: names(asked.filter((one) => !isDone(one))),
      helped: names(
        cast.filter(({ id, isBot }) => !isBot && this.#reports.get(id)?.actedBy === 'bot'),
      ),
      gone: names(cast.filter(({ id }) => !present.includes(id) && !wiped.includes(id))),
      isSlow: isRunning(this.run) && this.#elapsed > patience.watch,
    };
  }

  started(epoch: number): void {
    this.run = { ...this.run, epoch };
  }

  take(from: MemberId, report: Report): void {
    if (report.turn !== this.run.turn) return;
    if (!isSame(report.replica, this.#reports.get(from)?.replica ?? null)) this.#still = 0;
    this.#reports.set(from, report);
  }

  /** `ms` have passed. Ends the phase if what it waits for has happened. */
  tick(ms: number): void {
    this.#elapsed += ms;
    this.#still += ms;
    const { phase, isLate } = this.run;
    if (phase === 'act' && this.#actors.every(({ id }) => this.#reports.get(id)?.actedBy)) {
      this.#go({ ...this.run, phase: 'watch' });
    } else if (phase === 'act' ? !isLate && this.#elapsed >= patience.act : this.#isDue())
      this.next();
  }

  /** Ends the phase now. If people have yet to act, bots do it for them first. */
  next(): void {
    const { run, lesson } = this;
    switch (run.phase) {
      case 'ask':
        this.#seals.clear();
        for (const [id, { seal }] of this.#reports) if (seal) this.#seals.set(id, seal);
        return this.#go({ ...run, phase: 'open' });
      case 'open': {
        const phase = stepOf(lesson, run).cluster ? 'setup' : 'act';
        return this.#go({ ...run, phase, votes: [...run.votes, ...this.#opened()] });
      }
      case 'setup':
        return this.#go({ ...run, phase: 'act' });
      case 'act':
        return this.#go(run.isLate ? { ...run, phase: 'watch' } : { ...run, isLate: true });
      case 'watch':
        return this.#endStep();
      case 'result':
        return this.#go(entered(lesson, run, run.step + 1));
    }
  }

  get #actors(): readonly Person[] {
    return this.run.cast.filter(({ id }) => actOf(this.lesson, this.run, id));
  }

  #go(run: Run): void {
    if (run.turn !== this.run.turn) this.#reports.clear();
    this.run = run;
    [this.#elapsed, this.#still] = [0, 0];
    const { ask = {} } = stepOf(this.lesson, run);
    this.#closesAt = 'suspects' in ask ? patience.accusation : patience.vote;
  }

  #isDue(): boolean {
    switch (this.run.phase) {
      case 'ask': {
        const { done, waiting } = this.progress;
        const left = waiting.length === 0 ? patience.change : patience.lastVotes;
        const areMostIn = done.length > 0 && done.length >= 4 * waiting.length;
        if (areMostIn) this.#closesAt = Math.min(this.#closesAt, this.#elapsed + left);
        return this.#elapsed >= this.#closesAt;
      }
      case 'open':
        return this.#opened().length === this.#seals.size || this.#elapsed >= patience.open;
      case 'setup':
        return this.#isReady();
      case 'watch':
        return this.#hasHappened(this.#seen());
      default:
        return false;
    }
  }

  /** The votes that match their seals. */
  #opened(): Run['votes'] {
    const { step, turn } = this.run;
    return this.#look().voters.flatMap(({ id, name }) => {
      const isSealed = (vote: Vote): boolean => sealOf(id, turn, vote) === this.#seals.get(id);
      const opened = this.#reports.get(id)?.opened.find(isSealed);
      return opened ? { step, id, name, answer: opened.answer } : [];
    });
  }

  #isReady(): boolean {
    const { all, L, Z } = this.#seen();
    const cluster = clusterOf(this.lesson, this.run);
    if (!all.every(isUp) || (cluster.hasNewcomer && !isUp(Z))) return false;
    const isLevel = all.every(
      ({ term, committed }) => term === L.term && committed === L.log.length,
    );
    return !isElected(cluster) || (L.leads && isLevel);
  }

  /** Without a report, a replica would seem to be down. */
  #hasHappened(seen: Seen): boolean {
    const { present } = this.#look();
    const isHeard = this.run.cast.every(({ id }) => this.#reports.has(id) || !present.includes(id));
    return isHeard && stepOf(this.lesson, this.run).until(seen);
  }

  #endStep(): void {
    const { lesson, run } = this;
    const { result, waits } = stepOf(lesson, run);
    const seen = this.#seen();
    const told = this.#hasHappened(seen)
      ? result?.(seen)
      : unexpected(`The step was skipped while it waited for ${waits}.`);
    if (told === undefined) return this.#go(entered(lesson, run, run.step + 1));
    const outcome = typeof told === 'string' ? { text: told, isExpected: true } : told;
    const last = {
      ...outcome,
      text: filled(run, outcome.text).slice(0, 1_000),
      step: run.step,
      at: this.#look().now,
    };
    this.#go({ ...run, phase: 'result', results: [...run.results, last] });
    if (run.step < run.replayTo) this.next();
  }

  #seen(): Seen {
    const { run, lesson } = this;
    const { convicted, wiped, isForked } = this.#look();
    const replicaOf = (role: Role): Replica => {
      const player = run.cast.find((one) => one.role === role);
      const report = (player && this.#reports.get(player.id)?.replica) ?? unheard;
      const condition = player && wiped.includes(player.id) ? 'wiped' : report.condition;
      return {
        ...report,
        condition,
        name: player?.name ?? '',
        answer: report.answers.at(-1) ?? null,
      };
    };
    const by = Object.fromEntries(roles.map((role) => [role, replicaOf(role)])) as Record<
      Role,
      Replica
    >;
    const all = playersOf(lesson, run, 'all').map(({ role }) => by[role]);
    const among = (ids: unknown) =>
      sorted(run.cast).filter(({ id }) => Array.isArray(ids) && ids.includes(id));
    return {
      ...{ ...by, all, isForked },
      leader: all.toSorted((a, b) => b.term - a.term).find((one) => one.leads && isUp(one)),
      isAnswered: Object.values(by).every(({ answers }) => !answers.includes(null)),
      seconds: Math.floor(this.#elapsed / 1_000),
      stillSeconds: Math.floor(this.#still / 1_000),
      messages: all.reduce((sum, { messages }) => sum + messages, 0),
      convicted: among(convicted).map(({ role }) => by[role]),
      figure: run.results.findLast(({ figure }) => figure !== undefined)?.figure ?? 0,
      events: (name) => all.flatMap(({ notes }) => notes.filter(({ note }) => note === name)),
      names: (ids) => list(among(ids).map(({ name }) => name)),
    };
  }
}
