/** Prepares a workshop's records for a file that is to have no names and no typed values. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
import { withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
import type { LessonRecord } from '#features/workshop/lessons/messages.ts';
import { LessonStringTable } from '#features/workshop/lessons/reports/replica-report.ts';
import { sampleWords } from '#runtime/controls/sample-commands.ts';
import { pseudonymsOf } from '#runtime/saved-run/anonymizer.ts';

/** The members whom `records` mention, in the order of their first mention. */
export function membersMentionedIn(records: readonly LessonRecord[]): readonly MemberId[] {
  const members = new Set<MemberId>();
  withMentionsResolved(records, (id) => {
    members.add(id);
    return '';
  });
  return [...members];
}

/** Replaces each mention by a pseudonym, such as `Replica 2`. A picture has small cells, so there it is `R2`. */
export function withPseudonyms(records: readonly LessonRecord[]): readonly LessonRecord[] {
  const nameOf = pseudonymsOf(membersMentionedIn(records));
  const shortNameOf = (id: MemberId): string => nameOf(id).replace('Replica ', 'R');
  return records.map((record) => ({
    ...withMentionsResolved({ ...record, results: [] }, nameOf),
    results: record.results.map(({ scene, ...result }) => ({
      ...withMentionsResolved(result, nameOf),
      ...(scene && { scene: withMentionsResolved(scene, shortNameOf) }),
    })),
  }));
}

/** The keys and values that come from Synod itself: those of its buttons, and of the lessons in `records`. */
export function builtInTextsOf(records: readonly LessonRecord[]): ReadonlySet<string> {
  const lessons = new Set(records.flatMap(({ lesson }) => lessonNamed(lesson) ?? []));
  const tables = [...lessons].map((lesson) => new LessonStringTable(lesson));
  return new Set([
    lunchKey,
    ...sampleWords,
    ...tables.flatMap(({ keys, all }) => [...keys, ...all]),
  ]);
}
