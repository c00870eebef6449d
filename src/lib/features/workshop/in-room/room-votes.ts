/**
 * One member's side of votes in a room. It repeats its vote until the presenter confirms it. A facilitator also keeps
 * the ballots: it counts them while it presents, and otherwise receives them from the presenter. All these messages are
 * encrypted. The votes of the hall go into the same ballots.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { HallHostEvent } from '#runtime/hall/host.ts';
import { lessonsActivity } from '#features/workshop/activity.ts';
import { ballotsSchema, type StoredBallots } from '#features/workshop/lessons/votes/ballots.ts';
import type { LessonMessage } from '#features/workshop/lessons/messages.ts';
import {
  ownAudienceVotesSchema,
  audienceVoteSchema,
  type OwnAudienceVotes,
  type AudienceVote,
} from '#runtime/hall/content.ts';
import type { WorkDescription } from '#runtime/platform/unsaved-work.ts';
import type { DiskValue, TabValue } from '#runtime/room/seats/member-storage.ts';
import {
  ownAnswer,
  type OwnAnswer,
  type PublicLessonView,
} from '#features/workshop/lessons/public-view.ts';
import { VoteCounter } from './vote-counter.ts';
import type { WorkshopRoom } from './workshop-room.ts';

/** Shortest intervals, in ms: for resending a vote, for sending a changed vote, and for sharing the ballots. */
const repeatMs = 1_500;
const changeMs = 150;
const sharePauseMs = 1_000;
/** The interval for resending unchanged ballots, in ms. Nobody acknowledges them. */
const shareAgainMs = 10_000;

const noVotes: OwnAudienceVotes = { vote: null, score: null };

export class RoomVotes {
  readonly counter: VoteCounter;
  readonly close: () => void;
  readonly #handle: WorkshopRoom;
  readonly #storedVote: TabValue<AudienceVote>;
  readonly #storedBallots: DiskValue<StoredBallots>;
  readonly #onVote: (from: MemberId, vote: AudienceVote) => void;
  /** This person's last vote, and what a presenter has last confirmed. */
  #vote: AudienceVote | null;
  #own = { by: '', votes: noVotes };
  #sent: { readonly vote: AudienceVote | null; readonly at: number } = { vote: null, at: 0 };
  /** While this tab presents: the members who need a confirmation, and each facilitator's version of the ballots. */
  readonly #unconfirmed = new Set<MemberId>();
  readonly #shared = new Map<MemberId, number>();
  #sharedAt = 0;

  /**
   * @param results what the page says and offers if the browser refuses the ballots
   * @param onVote called with each vote that reaches this tab while it presents
   */
  constructor(
    handle: WorkshopRoom,
    results: WorkDescription,
    onVote: (from: MemberId, vote: AudienceVote) => void,
  ) {
    const { storage } = handle.room;
    this.#handle = handle;
    this.#onVote = onVote;
    this.#storedVote = storage.inTab('votes', audienceVoteSchema, { label: 'your answer' });
    this.#storedBallots = storage.workOnDisk('votes', ballotsSchema, results);
    this.#vote = this.#storedVote.load();
    this.counter = new VoteCounter({
      write: (ballots) => this.#storedBallots.save(ballots),
      moderation: handle.moderation,
      confirmed: (changed) => this.#confirm(changed),
    });
    this.close = handle.hall.listen((event) => this.#onHallEvent(event));
  }

  /** Reads the ballots that this tab had before a reload. */
  async load(): Promise<void> {
    const ballots = await this.#storedBallots.load();
    if (ballots) this.counter.follow(ballots);
  }

  /** Gives or changes this person's answer. */
  answer({ phase, question }: PublicLessonView, answer: number): void {
    if (phase !== 'ask' || !question) return;
    this.#vote = { turn: question.turn, answer };
    this.#storedVote.save(this.#vote);
  }

  answerIn(view: PublicLessonView): OwnAnswer {
    return ownAnswer(view, this.#own.votes, this.#vote);
  }

  receive(from: MemberId, { type, sealed }: Extract<LessonMessage, { sealed: string }>): void {
    const { presenter, id, isFacilitator } = this.#handle.room;
    if (type === 'lessonVote' && presenter === id) {
      const vote = this.#handle.cipher.openVote(from, sealed, audienceVoteSchema);
      if (vote) this.#onMemberVote(from, vote);
    }
    if (from !== presenter) return;
    if (type === 'lessonVoteAck') {
      const votes = this.#handle.cipher.openVote(from, sealed, ownAudienceVotesSchema);
      if (votes) this.#own = { by: from, votes };
    }
    if (type === 'lessonBallots' && isFacilitator) {
      const ballots = this.#handle.cipher.openBallots(from, sealed);
      if (ballots) this.counter.follow(ballots);
    }
  }

  /** Resends the confirmation (and, to a facilitator, the ballots) after `member` has missed a message or reloaded. */
  remind(member: MemberId): void {
    this.#unconfirmed.add(member);
    this.#shared.delete(member);
  }

  /** Sends this member's vote if it is due. The presenter also sends confirmations and the ballots. */
  tick(presenter: MemberId, view: PublicLessonView | null): void {
    const { id, clock } = this.#handle.room;
    const now = clock.now();
    if (view?.phase === 'ask' && this.#vote && this.#vote.turn === view.question?.turn)
      this.#send(presenter, this.#vote, now);
    if (presenter !== id) return this.#shared.clear();
    this.#own = { by: id, votes: this.counter.ownOf(id) };
    for (const member of this.#unconfirmed) this.#sendVotes(member);
    this.#unconfirmed.clear();
    if (now - this.#sharedAt >= shareAgainMs) this.#shared.clear();
    if (now - this.#sharedAt >= sharePauseMs) this.#share(now);
  }

  #send(presenter: MemberId, vote: AudienceVote, now: number): void {
    const { id } = this.#handle.room;
    if (presenter === id) return this.#onVote(id, vote);
    const isNew = vote !== this.#sent.vote;
    // Send every new vote, even one that was confirmed before: an earlier, different vote may still be in flight.
    if (!isNew && this.#own.by === presenter && isSame(this.#own.votes.vote, vote)) return;
    if (now - this.#sent.at < (isNew ? changeMs : repeatMs)) return;
    this.#sent = { vote, at: now };
    const sealed = this.#handle.cipher.sealVote(presenter, vote);
    if (sealed)
      this.#handle.room.channel(lessonsActivity).send(presenter, { type: 'lessonVote', sealed });
  }

  #onMemberVote(from: MemberId, vote: AudienceVote): void {
    this.#onVote(from, vote);
    // The member has resent a vote that is already confirmed, so the acknowledgement was lost. Send it again.
    if (isSame(this.counter.ownOf(from).vote, vote)) this.#unconfirmed.add(from);
  }

  #onHallEvent(event: HallHostEvent): void {
    const { room, hall } = this.#handle;
    if (room.presenter !== room.id) return;
    if (event.type === 'vote') this.#onVote(event.from, event.vote);
    if (event.type === 'welcomed') hall.sendVotes(event.from, this.counter.ownOf(event.from));
  }

  #confirm(changed: readonly MemberId[]): void {
    const { room, hall, seating } = this.#handle;
    for (const id of changed) {
      hall.sendVotes(id, this.counter.ownOf(id));
      if (room.members.get(id) && !seating.isInHall(id)) this.#unconfirmed.add(id);
    }
  }

  #sendVotes(member: MemberId): void {
    const { id } = this.#handle.room;
    if (member === id) return;
    const sealed = this.#handle.cipher.sealVote(member, this.counter.ownOf(member));
    if (sealed)
      this.#handle.room.channel(lessonsActivity).send(member, { type: 'lessonVoteAck', sealed });
  }

  #share(now: number): void {
    const { id, facilitators, members } = this.#handle.room;
    const { ballots } = this.counter;
    for (const { id: member } of members.present()) {
      const isDue = member !== id && this.#shared.get(member) !== ballots.version;
      if (!isDue || !facilitators.includes(member)) continue;
      const sealed = this.#handle.cipher.sealBallots(member, ballots.stored);
      if (!sealed) continue;
      this.#handle.room.channel(lessonsActivity).send(member, { type: 'lessonBallots', sealed });
      this.#shared.set(member, ballots.version);
      this.#sharedAt = now;
    }
  }
}
