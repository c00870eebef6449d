/**
 * Counts and stores the audience's votes in a facilitator's tab. Votes that arrive close together share one write (group
 * commit). While a question is open, a vote is acknowledged only once it is on disk, and its voter repeats it until then.
 * If the disk still refuses when the question closes, the voters learn what was counted; the page says that it is unsaved.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { Ballots, type StoredBallots } from '#features/workshop/lessons/votes/ballots.ts';
import { lessonOf } from '#features/workshop/lessons/content/index.ts';
import {
  lessonLimits,
  type TopScores,
  type Workshop,
} from '#features/workshop/lessons/messages.ts';
import type { OwnAudienceVotes, AudienceVote } from '#runtime/hall/content.ts';
import type { PersistOutcome } from '#runtime/host/storage/storage.ts';
import type { Moderation, ModerationRules } from '#runtime/room/moderation/moderation.ts';
import { pollsOf } from '#features/workshop/lessons/lesson-run.ts';
import { replacementNameOf } from '#runtime/room/moderation/kept-names.ts';

/** The shortest interval between two writes of the ballots to disk, in ms. */
export const ballotWriteIntervalMs = 500;

export interface VoteCounterOptions {
  /** Stores the ballots on disk, and resolves when the write has finished. */
  readonly write: (ballots: StoredBallots) => Promise<PersistOutcome>;
  readonly moderation: Pick<Moderation, 'names' | 'rules' | 'isRemoved'>;
  /** Called after a write, with the voters whose {@link VoteCounter.ownOf} has changed. */
  readonly confirmed: (changed: readonly MemberId[]) => void;
}

/** The votes and scores that the voters have been told. */
interface ConfirmedVotes {
  readonly votes: ReadonlyMap<MemberId, AudienceVote>;
  /** The score of each voter; `null` unless the room keeps a score. */
  readonly scores: ReadonlyMap<MemberId, number> | null;
}

const ownIn = ({ votes, scores }: ConfirmedVotes, id: MemberId): OwnAudienceVotes => ({
  vote: votes.get(id) ?? null,
  score: scores && votes.has(id) ? (scores.get(id) ?? 0) : null,
});

export class VoteCounter {
  /** The highest scores; of equal ones, the earlier voter's comes first. */
  topScores: TopScores = [];
  readonly #options: VoteCounterOptions;
  #ballots = new Ballots();
  /** The moderation rules that were last applied to `#ballots`. */
  #rules: ModerationRules | null = null;
  #confirmed: ConfirmedVotes = { votes: new Map(), scores: null };
  /** The version of the ballots, and the workshop, at the last write. */
  #written: { readonly version: number; readonly workshop: Workshop } | null = null;
  #isWriting = false;
  #pauseMs = 0;

  constructor(options: VoteCounterOptions) {
    this.#options = options;
  }

  /** The ballots, without the votes of the people who are currently removed from the room. */
  get ballots(): Ballots {
    const { moderation } = this.#options;
    if (moderation.rules !== this.#rules) {
      this.#rules = moderation.rules;
      // The scores must not show a hidden name until the next count is due.
      this.#pauseMs = 0;
      this.#ballots.exclude((id) => moderation.isRemoved(id));
    }
    return this.#ballots;
  }

  ownOf(id: MemberId): OwnAudienceVotes {
    return ownIn(this.#confirmed, id);
  }

  /** Replaces the ballots with `stored`, from the disk or the presenter. Without `stored`, clears them. */
  follow(stored?: StoredBallots): void {
    this.#ballots = new Ballots(stored);
    this.#rules = null;
    this.#confirmed = { votes: new Map(), scores: null };
    this.#written = null;
    void this.#options.write(this.#ballots.stored);
  }

  /** Counts, stores and confirms new votes. Called while this tab presents, with the `ms` since the last call. */
  tick(ms: number, workshop: Workshop): void {
    const { ballots } = this;
    this.#pauseMs -= ms;
    if (this.#isWriting || this.#pauseMs > 0) return;
    this.#pauseMs = ballotWriteIntervalMs;
    const { moderation } = this.#options;
    const { names, rules } = moderation;
    // Move a person's votes to their new device. This is repeated, because the old device may still vote.
    for (const { id, was } of rules.given) if (was) ballots.move(was, id);
    ballots.rename((id) => names.get(id) ?? replacementNameOf(moderation, id));
    if (this.#written?.version === ballots.version && this.#written.workshop === workshop) return;
    const confirmed = this.#count(workshop);
    const isStored = this.#written?.version === ballots.version;
    this.#written = { version: ballots.version, workshop };
    this.#isWriting = true;
    const writing = isStored ? { ok: true } : this.#options.write(ballots.stored);
    void Promise.resolve(writing).then(({ ok }) => {
      this.#isWriting = false;
      // The next tick that is due writes again.
      if (!ok) this.#written = null;
      const mayConfirm = ok || workshop.run?.phase !== 'ask';
      if (mayConfirm && ballots === this.ballots) this.#confirm(confirmed);
    });
  }

  #count({ run, past, isScored }: Workshop): ConfirmedVotes {
    const { ballots } = this;
    const lesson = lessonOf(run);
    const finished = past.flatMap(({ polls }) => polls);
    // Drop the rounds that no longer count: after *Back*, a question is asked again.
    ballots.retainRounds([...finished, ...(run?.votes ?? [])].flatMap(({ turns }) => turns));
    const running = lesson && run && run.phase !== 'verdict' ? pollsOf(lesson, run) : [];
    const scores = isScored ? ballots.scores([...finished, ...running]) : null;
    this.topScores = [...ballots.names]
      .map(([id, name]) => ({ id, name, sum: scores?.get(id) ?? 0 }))
      .filter(({ sum }) => sum > 0)
      .sort((a, b) => b.sum - a.sum)
      .slice(0, lessonLimits.topScoresMax);
    return { votes: ballots.newest(), scores };
  }

  #confirm(now: ConfirmedVotes): void {
    const before = this.#confirmed;
    this.#confirmed = now;
    const all = new Set([...before.votes.keys(), ...now.votes.keys()]);
    this.#options.confirmed([...all].filter((id) => !isSame(ownIn(before, id), ownIn(now, id))));
  }
}
