<script lang="ts">
  import { isOnShortPath } from './course.ts';
  import { lessons } from '#features/workshop/lessons/content/index.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import ChapterRow from './ChapterRow.svelte';
  import { courseParts, practiceLinks } from './contents.ts';
  import { readCourseProgress } from './progress.ts';
  import ShortPath from './ShortPath.svelte';
  import { lessonAddress, lessonToContinue } from './completion.ts';

  /** All lessons, with the progress of this browser. */
  let progress = $state.raw(readCourseProgress());
  const next = $derived(lessonToContinue(progress));
  const done = $derived(lessons.filter(({ id }) => progress.done.includes(id)).length);
</script>

<svelte:window onstorage={() => (progress = readCourseProgress())} />

<div class="standing row wrap spread">
  <p class="row wrap">
    <progress value={done} max={lessons.length} aria-hidden="true"></progress>
    <strong><Text value="{done} of {lessons.length} lessons done" /></strong>
    <span class="small soft">Kept in this browser</span>
  </p>
  {#if next && !isOnShortPath(next)}
    <a class="button primary" href={lessonAddress(next)}>
      <span><Text value="Continue: {next.title}" /></span><Icon name="right" size={16} />
    </a>
  {/if}
</div>

<ShortPath {progress} {next} />

<p class="offer surface row wrap spread">
  <span>
    <strong>For programmers:</strong>
    <Text value="write your own Raft in five stages, and see what breaks it." />
  </span>
  <a class="button" href="#/code"><Text value="Write a Raft" /></a>
</p>

<p class="offer surface row wrap spread">
  <span>
    <strong>For engineers:</strong>
    <Text value="do what etcd, Cassandra and Spanner do, and cause known failures." />
  </span>
  <span class="row wrap">
    {#each practiceLinks as { title, href } (href)}<a class="button" {href}>
        <Text value={title} />
      </a>{/each}
  </span>
</p>

<p class="offer surface row wrap spread">
  <span>
    <strong>For teachers:</strong> put lessons, scenarios and your own questions into one hour.
  </span>
  <a class="button" href="#/agendas">Make an agenda</a>
</p>

{#each courseParts as { title, chapters } (title)}
  <h2><Text value={title} /></h2>
  <ol>
    {#each chapters as chapter (chapter.number)}<ChapterRow {chapter} {progress} {next} />{/each}
  </ol>
{/each}

<style>
  .offer {
    row-gap: var(--s2);
    margin-top: var(--s3);
    padding: var(--s2) var(--s4);
  }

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
    margin-block: var(--s6) var(--s3);
    font-size: 1.25rem;
  }

  @media (--narrow) {
    .small {
      display: none;
    }
  }
</style>
