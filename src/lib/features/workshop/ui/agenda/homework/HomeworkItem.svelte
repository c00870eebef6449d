<script lang="ts">
  import { untrack } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { agendaItemProblem, type AgendaItem } from '#features/workshop/lessons/agenda/agenda.ts';
  import type { Lesson } from '#features/workshop/lessons/lesson.ts';
  import { stepToContinue } from '#features/workshop/ui/learn/completion.ts';
  import {
    lessonOfItem,
    itemTitleOf,
    unknownItemProblem,
  } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import { ScenarioPlayer } from '#features/workshop/ui/lessons/scenario/scenario-player.svelte.ts';
  import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
  import type { Homework } from './homework.svelte.ts';
  import HomeworkGroups from './HomeworkGroups.svelte';
  import HomeworkLesson from './HomeworkLesson.svelte';
  import HomeworkScenario from './HomeworkScenario.svelte';
  import HomeworkSlide from './HomeworkSlide.svelte';
  import HomeworkText from './HomeworkText.svelte';

  /** Opens one homework item where the person stopped. It reads its props once, so mount it anew for each item. */
  const props: { homework: Homework; item: AgendaItem; onOvertaken: () => void } = $props();
  const { homework, item, onOvertaken } = untrack(() => ({ ...props }));
  const { index, step } = homework.progress;
  const next = index + 1 < homework.agenda.items.length ? 'Next item' : 'Finish';

  function openLesson(lesson: Lesson): Promise<SimulatedLesson> {
    const bookmark = { id: lesson.id, title: lesson.title, step };
    const seed = Math.floor(Math.random() * 2 ** 30);
    return SimulatedLesson.open(lesson, seed, stepToContinue(lesson, { done: [], bookmark }));
  }

  /** Loads the item's lesson or scenario. Returns an error message if it cannot be played, and `null` for other items. */
  async function open(): Promise<SimulatedLesson | ScenarioPlayer | string | null> {
    const problem = agendaItemProblem(item) || (await unknownItemProblem(item));
    const lesson = lessonOfItem(item);
    if (problem !== '') return problem;
    if (lesson) return openLesson(lesson);
    return item.type === 'scenario' ? ScenarioPlayer.open(item.protocol, item.name) : null;
  }
  const opening = open().catch(
    () => 'This item did not load. Check your network, and reload this page.',
  );
</script>

{#await opening}
  <p class="entering" role="status">Loading…</p>
{:then opened}
  {#if typeof opened === 'string'}
    <HomeworkSlide
      {homework}
      title={itemTitleOf(item)}
      remark="cannot be played"
      next="Skip"
      onBack={() => homework.go(-1)}
      onNext={() => homework.go(1)}
    >
      <p class="problem" role="alert"><Text value={opened} /></p>
      {#snippet caption()}<p>You can go on with the next item.</p>{/snippet}
    </HomeworkSlide>
  {:else if opened instanceof SimulatedLesson}
    <HomeworkLesson {homework} simulation={opened} savedStep={step} {next} {onOvertaken} />
  {:else if opened && item.type === 'scenario'}
    <HomeworkScenario
      {homework}
      player={opened}
      href="#/scenarios/{item.protocol}/{item.name}"
      {next}
    />
  {:else if item.type === 'groups'}
    <HomeworkGroups {homework} {item} {next} />
  {:else if 'text' in item}
    <HomeworkText {homework} {item} {next} />
  {/if}
{/await}

<style>
  .problem {
    place-self: center;
    padding: var(--s4);
  }
</style>
