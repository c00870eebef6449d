/** Takes the players' names out of a workshop's records, for a file that is to have none. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
import type { LessonRecord } from '#features/workshop/lessons/messages.ts';
import { pseudonymsOf } from '#runtime/room/recording/anonymizer.ts';

/** The members whom `records` mention, in the order of their first mention. */
export function membersMentionedIn(records: readonly LessonRecord[]): readonly MemberId[] {
  const members = new Set<MemberId>();
  withMentionsResolved(records, (id) => {
    members.add(id);
    return '';
  });
  return [...members];
}

/** Replaces each mention by a pseudonym, such as `Replica 2`. */
export const withPseudonyms = (records: readonly LessonRecord[]): readonly LessonRecord[] =>
  withMentionsResolved(records, pseudonymsOf(membersMentionedIn(records)));
