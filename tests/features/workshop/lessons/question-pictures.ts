/** Checks the pictures of a lesson's questions, as a member gets them who has seen no earlier step. */
import * as v from 'valibot';
import { isSame } from '#protocols/shared/kit/same.ts';
import { lessonStepOf } from '#features/workshop/lessons/lesson-run.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type { LessonPage, LessonRun, Workshop } from '#features/workshop/lessons/messages.ts';
import { earlierPagesOfRun } from '#features/workshop/lessons/runner/page-history.ts';
import { areRolesSecret, publicLessonRun } from '#features/workshop/lessons/roles/secret-roles.ts';
import { withoutPastScenes } from '#features/workshop/lessons/scenes/past-scenes.ts';
import { sceneBeforeQuestion } from '#features/workshop/lessons/scenes/question-scene.ts';
import { earlierPageView } from '#features/workshop/ui/lessons/view.ts';
import { clusterSceneSchema } from '#features/workshop/lessons/scenes/scene-schema.ts';
import { nonEmpty, present } from '../../../setup/present.ts';

function faultsOf(lesson: Lesson, page: LessonPage): readonly (string | false | undefined)[] {
  const { run } = page;
  const workshop = withoutPastScenes({ run, past: [] } as unknown as Workshop, lesson);
  const sent = publicLessonRun(lesson, present(workshop.run));
  const { scene } = earlierPageView(lesson, { ...page, run: sent }, null);
  if (!scene || !v.safeParse(clusterSceneSchema, scene).success) return ['is missing or malformed'];
  const { cluster, acts, ask } = lessonStepOf(lesson, run);
  const json = JSON.stringify(scene);
  const held = run.results.find(({ step }) => step === run.step - 1)?.scene;
  const unmarked = JSON.stringify(held ?? scene).replaceAll('"isMarked":true', '"isMarked":false');
  const facts = scene.seats.flatMap((seat) => seat.facts);
  return [
    scene.seats.length + scene.panels.length === 0 && 'is empty',
    !isSame(scene, earlierPageView(lesson, page, null).scene) && 'differs for a member',
    !cluster && !sceneBeforeQuestion(lesson, run) && 'lacks the state of the cluster',
    !cluster && !acts?.length && json !== unmarked && 'is not the result before it',
    !cluster && ask?.situation?.apart && 'plans sides in an old cluster',
    cluster && facts.some(({ state }) => state !== 'planned') && 'shows a plan as a fact',
    json.includes('"isMarked":true') && 'has a mark',
    facts.some(({ text }) => /^will .*\byou|\{[A-Z]\}/.test(text)) &&
      'has an order or a role in a bubble',
    areRolesSecret(lesson, run) && run.cast.some(({ id }) => json.includes(id)) && 'names a player',
  ];
}

/** @param ended a run of `lesson` that has reached its verdict */
export function questionPictureFaults(lesson: Lesson, ended: LessonRun): readonly string[] {
  const questions = earlierPagesOfRun(ended).filter(({ run }) => run.phase === 'voted');
  return nonEmpty(questions).flatMap((page) =>
    faultsOf(lesson, page).flatMap((fault) =>
      fault ? `The picture of step ${page.run.step + 1} ${fault}.` : [],
    ),
  );
}
