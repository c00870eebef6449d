<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { isOnShortPath, shortPathLessons } from '#features/workshop/ui/learn/course.ts';
  import { lessons } from '#features/workshop/lessons/content/index.ts';
  import type { Lesson } from '#features/workshop/lessons/lesson.ts';
  import StatusIcon from '#ui/base/kit/graphics/StatusIcon.svelte';

  /** Shown below the verdict of a lesson played alone: the course progress, the next lesson, and a link to more. */
  interface Props {
    readonly lesson: Lesson;
    /** The ids of the finished lessons, with this one. */
    readonly done: readonly string[];
    readonly next: Lesson | null;
  }
  const { lesson, done, next }: Props = $props();

  const countOf = (some: readonly Lesson[]): string =>
    `${some.filter(({ id }) => done.includes(id)).length} of ${some.length} lessons`;
  const count = $derived(
    isOnShortPath(lesson) ? `${countOf(shortPathLessons)} of the short path` : countOf(lessons),
  );
</script>

<div class="surface row loose wrap">
  <StatusIcon status="done" />
  <p>
    <strong><Text value="You have finished {count}." /></strong>
    {#if next}
      <span class="soft">
        <Text value="The next one is “{next.title}” ({next.subject})." />
      </span>
    {/if}
  </p>
  {#if lesson.more}
    <a class="button" href={lesson.more.href}>
      <Text value={lesson.more.title} />
    </a>
  {/if}
</div>

<style>
  div {
    padding: var(--s2) var(--s3);
    font-size: max(var(--t-s), 0.8em);
  }

  p {
    flex: 1 1 12em;
  }

  strong {
    font-weight: var(--semibold);
  }
</style>
