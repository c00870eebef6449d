/** A workshop's wall explains these words on the first slide that has them, in its text or in its picture. */
import { expect, test } from 'vitest';
import { builtInAgendas, lessonNamed } from '#features/workshop/lessons/content/index.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { endedRunOf } from './play-lesson.ts';
import { wallSlidesOf } from './wall-slides.ts';

const explanations = {
  commit: 'A committed command keeps',
  view: 'A view is',
  digest: 'A digest is',
  signature: 'A signature proves',
};

test.each([...builtInAgendas])(
  'the lessons of the workshop of %i minutes explain a word where they first use it',
  async (_, { items }) => {
    const slides: string[] = [];
    for (const item of items.filter((one) => one.type === 'lesson')) {
      const lesson = present(lessonNamed(item.id));
      for (const { words, pictureWords } of wallSlidesOf(lesson, await endedRunOf(lesson)))
        slides.push([...words, ...pictureWords].join(' '));
    }
    const firstUses = Object.entries(explanations).flatMap(([word, explanation]) => {
      const slide = slides.find((text) => new RegExp(`\\b${word}`, 'i').test(text));
      return slide ? { slide, explanation } : [];
    });
    for (const { slide, explanation } of nonEmpty(firstUses)) expect(slide).toContain(explanation);
  },
);
