<script lang="ts">
  import { isOnShortPath } from './course.ts';
  import { lessons } from '#features/workshop/lessons/content/index.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { isWorkKept } from '#ui/base/work/stored-work.ts';
  import ChapterRow from './ChapterRow.svelte';
  import { courseParts, practiceLinks } from './contents.ts';
  import { readCourseProgress } from './progress.ts';
  import ShortPath from './ShortPath.svelte';
  import { lessonAddress, lessonToContinue } from './completion.ts';

  /** All lessons, with the progress of this browser. */
  const progress = $derived(readCourseProgress());
  const next = $derived(lessonToContinue(progress));
  const done = $derived(lessons.filter(({ id }) => progress.done.includes(id)).length);
</script>

<div class="standing row wrap spread">
  <p class="row wrap">
    <progress value={done} max={lessons.length} aria-hidden="true"></progress>
    <strong><Text value="{done} of {lessons.length} lessons done" /></strong>
    {#if isWorkKept()}<span class="where small soft">Kept in this browser</span>{/if}
  </p>
  {#if next && !isOnShortPath(next)}
    <a class="button primary" href={lessonAddress(next)}>
      <span><Text value="Continue: {next.title}" /></span><Icon name="right" size={16} />
    </a>
  {/if}
</div>

<ShortPath {progress} {next} />

<h2>All lessons</h2>
<div class="offers row wrap spread small soft">
  <p class="row wrap">
    <span>For engineers:</span>
    {#each practiceLinks as { title, href } (href)}
      <a {href}><Text value={title} /></a>
    {/each}
  </p>
  <p class="row wrap">
    <span>For programmers:</span><a href="#/code"><Text value="Write a Raft" /></a>
  </p>
  <p class="row wrap">
    <span>For teachers:</span><a href="#/guides/first-workshop">Your first workshop</a>
    <a href="#/agendas">Make an agenda</a>
  </p>
</div>

{#each courseParts as { title, chapters } (title)}
  <h3><Text value={title} /></h3>
  <ol>
    {#each chapters as chapter (chapter.number)}<ChapterRow {chapter} {progress} {next} />{/each}
  </ol>
{/each}

<style>
  .standing {
    gap: var(--s3);
    margin-bottom: var(--s4);
  }

  p {
    gap: 0 var(--s3);
  }

  progress {
    width: 6rem;
  }

  strong {
    font-weight: var(--semibold);
  }

  h2 {
    margin-top: var(--s6);
    font-size: 1.25rem;
  }

  .offers {
    gap: 0 var(--s5);
    margin-top: var(--s1);
  }

  .offers a {
    align-content: center;
    min-height: var(--touch);
  }

  h3 {
    margin-block: var(--s5) var(--s3);
    font-size: var(--t-l);
  }

  @media (--narrow) {
    .where {
      display: none;
    }
  }
</style>
