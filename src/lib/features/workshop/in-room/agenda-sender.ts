/**
 * An agenda has notes and right answers, so the workshop that guests get is without it. The presenter sends it to the
 * other facilitators alone, sealed: they show its notes, and can take over.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomHandle } from '#runtime/room/handle.ts';
import { lessonsActivity } from '#features/workshop/activity.ts';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import type { LessonCipher } from './lesson-cipher.ts';

/**
 * In ms: nobody confirms it, so it is sent again, after pauses that double from the short one to the long one. A remote
 * that was just paired may not be ready for the first copy.
 */
const pauseMs = 1_000;
const pauseMsMax = 10_000;

/** What a facilitator last got, when, and how long the same agenda waits after that. */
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

  /** `member` has missed something, or has reloaded. */
  remind(member: MemberId): void {
    const sent = this.#sent.get(member);
    if (sent) this.#sent.set(member, { ...sent, agenda: null });
  }

  /** While this tab presents: sends what is due. */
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
