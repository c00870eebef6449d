<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { chapterTitles } from '#features/workshop/lessons/chapters.ts';
  import { lessons } from '#features/workshop/lessons/content/index.ts';
  import type { Lesson } from '#features/workshop/lessons/lesson.ts';

  /** The lessons by chapter, as buttons that start them in a room. */
  const { onChoose }: { onChoose: (lesson: Lesson) => void } = $props();
</script>

<ol>
  {#each chapterTitles as name, number (number)}
    <li>
      <h3 class="small soft"><Text value="{number || ''} {name}" /></h3>
      {#each lessons.filter(({ chapter }) => chapter === number) as lesson (lesson.id)}
        <button class="quiet" type="button" onclick={() => onChoose(lesson)}>
          <Text value={lesson.title} />
          <span class="small soft"><Text value="{lesson.subject} · {lesson.minutes} min" /></span>
        </button>
      {/each}
    </li>
  {/each}
</ol>

<style>
  ol {
    columns: 15rem;
  }

  li {
    padding-bottom: var(--s3);
    break-inside: avoid;
  }

  h3,
  span {
    font-weight: var(--regular);
  }

  button {
    display: grid;
    gap: 0;
    justify-content: start;
    justify-items: start;
    width: 100%;
    padding: var(--s1) 0;
    text-align: left;
    font-weight: var(--semibold);
  }
</style>
