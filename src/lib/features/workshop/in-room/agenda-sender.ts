/**
 * Sends the agenda, encrypted, to the other facilitators, so that they can show its notes and take over. Guests never
 * get the agenda, because it contains notes and right answers.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomHandle } from '#runtime/room/handle.ts';
import { lessonsActivity } from '#features/workshop/activity.ts';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import type { LessonCipher } from './lesson-cipher.ts';

/**
 * Bounds of the exponential backoff for resending the agenda, in ms. Nobody acknowledges an agenda, and a remote that
 * was just paired may miss the first copy.
 */
const pauseMs = 1_000;
const pauseMsMax = 10_000;

/** The agenda that was last sent to a facilitator, the time of sending, and the delay until it is resent. */
interface SentAgenda {
  readonly agenda: Agenda | null;
  readonly at: number;
  readonly againMs: number;
}

export class AgendaSender {
  readonly #room: RoomHandle;
  readonly #cipher: LessonCipher;
  readonly #sent = new Map<MemberId, SentAgenda>();

  constructor(room: RoomHandle, cipher: LessonCipher) {
    this.#room = room;
    this.#cipher = cipher;
  }

  /** Resends the agenda soon to `member`, who has missed a message or has reloaded. */
  remind(member: MemberId): void {
    const sent = this.#sent.get(member);
    if (sent) this.#sent.set(member, { ...sent, agenda: null });
  }

  /** Sends `agenda` to each other facilitator whose resend delay has passed. */
  share(agenda: Agenda): void {
    const { id, facilitators, members, clock } = this.#room;
    const now = clock.now();
    for (const { id: member } of members.present()) {
      if (member === id || !facilitators.includes(member)) continue;
      const sent = this.#sent.get(member);
      const waitMs = sent?.agenda === agenda ? sent.againMs : pauseMs;
      if (sent && now - sent.at < waitMs) continue;
      const sealed = this.#cipher.sealAgenda(member, agenda);
      if (!sealed) continue;
      this.#room.channel(lessonsActivity).send(member, { type: 'lessonAgenda', sealed });
      this.#sent.set(member, { agenda, at: now, againMs: Math.min(2 * waitMs, pauseMsMax) });
    }
  }
}
