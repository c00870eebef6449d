/** The field's terms that the course must teach. The glossary says which lesson introduces each. */
import { lessons } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { glossary } from '#ui/base/kit/glossary/glossary.ts';
import type { CountedSlide } from './wall-slides.ts';

const fieldTerms = [
  'equivocation',
  'split brain',
  'state machine replication',
  'safety',
  'liveness',
  'validity',
  'quorum certificate',
  'checkpoint',
  'snapshot',
  'Sybil attack',
  'fsync',
];

/** Empty if the wall says each term that `lesson` introduces, and none that a later lesson introduces. */
export function misplacedTerms(lesson: Lesson, slides: readonly CountedSlide[]): readonly string[] {
  const said = slides.flatMap(({ words }) => words).join(' ');
  const place = lessons.indexOf(lesson);
  return fieldTerms.flatMap((term) => {
    const entry = glossary.find(({ name }) => name === term);
    if (!entry) return `the glossary lacks “${term}”`;
    const due = lessons.findIndex(({ id }) => id === entry.lesson);
    const isSaid = new RegExp(`\\b${term}`, 'i').test(said);
    if (place === due && !isSaid) return `no slide says “${term}”`;
    return place < due && isSaid ? `“${term}” comes before ${entry.lesson} introduces it` : [];
  });
}
