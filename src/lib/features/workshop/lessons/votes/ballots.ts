/** Stores each person's votes in a workshop. Only facilitators have them. A round of voting is identified by its turn. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { textSchema, type DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { lessonLimits, type Poll } from '../messages.ts';
import type { AudienceVote } from '#runtime/hall/content.ts';

const { votersMax, pastMax, questionsMax, nameMax } = lessonLimits;
/** The most rounds of voting: those of a full workshop, and two for each question of the running lesson. */
const roundsMax = pastMax + 2 * questionsMax;
const noAnswer = '-';

export const ballotsSchema = v.strictObject({
  turns: v.pipe(v.array(integerSchema), v.maxLength(roundsMax)),
  /** One tuple per voter: id, name, and answers. The answers are one digit per round in `turns`, or `-` for no vote. */
  voters: v.pipe(
    v.array(
      v.strictTuple([
        replicaIdSchema,
        textSchema(nameMax),
        v.pipe(textSchema(roundsMax), v.regex(/^[\d-]*$/)),
      ]),
    ),
    v.maxLength(votersMax),
  ),
});
export type StoredBallots = DeepReadonly<v.InferOutput<typeof ballotsSchema>>;

/** Whether a voter is in the room. `unknown`: neither the list of members nor that of the hall's guests has it any more. */
export type VoterPresence = 'here' | 'absent' | 'unknown';

export class Ballots {
  /** A counter that grows with every change to the ballots. */
  version = 0;
  /** Everybody who has voted, in the order of their first votes, with the name that they last had. */
  readonly #names = new Map<MemberId, string>();
  /** Each voter's answer in each voting round. Rounds are keyed by their turn, oldest first. */
  readonly #rounds = new Map<number, Map<MemberId, number>>();
  /** The voters left out of all counts. Their votes are still kept and stored, because a removal can be undone. */
  #excluded: ReadonlySet<MemberId> = new Set();

  constructor({ turns, voters }: StoredBallots = { turns: [], voters: [] }) {
    for (const [id, name] of voters) this.#names.set(id, name);
    for (const [i, turn] of turns.entries()) {
      const given = voters.filter(([, , answers]) => (answers[i] ?? noAnswer) !== noAnswer);
      this.#rounds.set(turn, new Map(given.map(([id, , answers]) => [id, Number(answers[i])])));
    }
  }

  get names(): ReadonlyMap<MemberId, string> {
    return this.#withoutExcluded(this.#names);
  }

  /** The excluded voters. The set keeps its identity until {@link exclude} changes it. */
  get excluded(): ReadonlySet<MemberId> {
    return this.#excluded;
  }

  get stored(): StoredBallots {
    const rounds = [...this.#rounds.values()];
    const answersOf = (id: MemberId) => rounds.map((round) => round.get(id) ?? noAnswer).join('');
    return {
      turns: [...this.#rounds.keys()],
      voters: [...this.#names].map(([id, name]) => [id, name, answersOf(id)]),
    };
  }

  /**
   * Records a vote, replacing the voter's earlier one in that round. At `votersMax` voters, a new one evicts an
   * excluded voter, or else the newest who is unknown or absent. So Sybil identities evict only each other.
   */
  cast(
    id: MemberId,
    { turn, answer }: AudienceVote,
    presenceOf: (id: MemberId) => VoterPresence,
  ): void {
    if (this.#rounds.get(turn)?.get(id) === answer) return;
    if (!this.#names.has(id)) {
      if (this.#names.size >= votersMax) {
        const voters = [...this.#names.keys()];
        const gone =
          voters.findLast((other) => this.#excluded.has(other)) ??
          voters.findLast((other) => presenceOf(other) === 'unknown') ??
          voters.findLast((other) => presenceOf(other) === 'absent');
        if (!gone) return;
        this.#forget(gone);
      }
      this.#names.set(id, '');
    }
    const round = this.#rounds.get(turn) ?? new Map<MemberId, number>();
    this.#rounds.set(turn, round.set(id, answer));
    this.version++;
  }

  /** Replaces the set of voters who are left out of all names, counts and scores. */
  exclude(isExcluded: (id: MemberId) => boolean): void {
    const excluded = [...this.#names.keys()].filter(isExcluded);
    if (excluded.length === this.#excluded.size && excluded.every((id) => this.#excluded.has(id)))
      return;
    this.#excluded = new Set(excluded);
    this.version++;
  }

  /** Updates the voters' names. If `nameOf` returns `undefined`, a voter keeps the old name. */
  rename(nameOf: (id: MemberId) => string | undefined): void {
    for (const [id, before] of this.names) {
      const name = nameOf(id)?.slice(0, nameMax) ?? before;
      if (name === before) continue;
      this.#names.set(id, name);
      this.version++;
    }
  }

  /** Gives the votes of `from` to `to`. In a round in which both have voted, the vote of `to` stays. */
  move(from: MemberId, to: MemberId): void {
    const name = this.#names.get(from);
    if (name === undefined || from === to) return;
    for (const round of this.#rounds.values()) {
      const answer = round.get(to) ?? round.get(from);
      if (answer !== undefined) round.set(to, answer);
    }
    this.#forget(from);
    this.#names.set(to, name);
    this.version++;
  }

  /** Deletes every round that is not in `turns`. */
  retainRounds(turns: readonly number[]): void {
    const kept = new Set(turns);
    for (const turn of this.#rounds.keys()) {
      if (kept.has(turn)) continue;
      this.#rounds.delete(turn);
      this.version++;
    }
  }

  answersIn(turn: number): ReadonlyMap<MemberId, number> {
    return this.#withoutExcluded(this.#rounds.get(turn) ?? new Map());
  }

  /** Whether anybody has voted in this round, and the round is not forgotten. */
  hasRound(turn: number): boolean {
    return this.#rounds.has(turn);
  }

  /** The number of votes for each answer in the round `turn`. `answers` is the number of choices. */
  counts(turn: number, answers: number): number[] {
    const counts = Array.from({ length: answers }, () => 0);
    for (const answer of this.answersIn(turn).values())
      if (answer < answers) counts[answer] = (counts[answer] ?? 0) + 1;
    return counts;
  }

  /** The newest vote of each voter. */
  newest(): ReadonlyMap<MemberId, AudienceVote> {
    const votes = new Map<MemberId, AudienceVote>();
    for (const turn of [...this.#rounds.keys()].reverse())
      for (const [id, answer] of this.answersIn(turn))
        if (!votes.has(id)) votes.set(id, { turn, answer });
    return votes;
  }

  /** The answer of each voter to `poll`: that of the second round if they gave one, otherwise that of the first. */
  lastAnswers({ turns }: Pick<Poll, 'turns'>): ReadonlyMap<MemberId, number> {
    return new Map(turns.flatMap((turn) => [...this.answersIn(turn)]));
  }

  /** Each voter's score: one point for each right answer to `polls`. Voters with no points are not in the map. */
  scores(polls: readonly Poll[]): ReadonlyMap<MemberId, number> {
    const scores = new Map<MemberId, number>();
    for (const poll of polls)
      for (const [id, answer] of this.lastAnswers(poll))
        if (answer === poll.right) scores.set(id, (scores.get(id) ?? 0) + 1);
    return scores;
  }

  #withoutExcluded<T>(byVoter: ReadonlyMap<MemberId, T>): ReadonlyMap<MemberId, T> {
    if (this.#excluded.size === 0) return byVoter;
    return new Map([...byVoter].filter(([id]) => !this.#excluded.has(id)));
  }

  #forget(id: MemberId): void {
    this.#names.delete(id);
    for (const round of this.#rounds.values()) round.delete(id);
  }
}
