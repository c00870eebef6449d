<script lang="ts">
  import { isOnShortPath } from './course.ts';
  import { lessons } from '#features/workshop/lessons/content/index.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import ChapterRow from './ChapterRow.svelte';
  import { practiceLinks, searchCourse } from './contents.ts';
  import { readCourseProgress } from './progress.ts';
  import ShortPath from './ShortPath.svelte';
  import { lessonAddress, lessonToContinue } from './completion.ts';

  /** All lessons, with the progress of this browser. */
  let progress = $state.raw(readCourseProgress());
  const next = $derived(lessonToContinue(progress));
  const done = $derived(lessons.filter(({ id }) => progress.done.includes(id)).length);

  let query = $state('');
  const parts = $derived(searchCourse(query));
  const found = $derived(parts.flatMap(({ chapters }) => chapters).flatMap((one) => one.lessons));
</script>

<svelte:window onstorage={() => (progress = readCourseProgress())} />

<div class="standing row wrap spread">
  <p class="row wrap">
    <progress value={done} max={lessons.length} aria-hidden="true"></progress>
    <strong><Text value="{done} of {lessons.length} lessons done" /></strong>
    <span class="where small soft">Kept in this browser</span>
  </p>
  {#if next && !isOnShortPath(next)}
    <a class="button primary" href={lessonAddress(next)}>
      <span><Text value="Continue: {next.title}" /></span><Icon name="right" size={16} />
    </a>
  {/if}
</div>

<ShortPath {progress} {next} />

<div class="find row wrap spread">
  <h2>All lessons</h2>
  <input
    type="search"
    aria-label="Search the lessons"
    placeholder="Search, such as view change or etcd"
    bind:value={query}
  />
</div>
{#if query === ''}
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
    <p class="row wrap"><span>For teachers:</span><a href="#/agendas">Make an agenda</a></p>
  </div>
{/if}

<!-- Keep the results tall during a search. If the page shrank, the search field would move while the user types. -->
<div class={{ searching: query !== '' }}>
  <p role="status">
    <Text value={query === '' ? '' : `${pluralize(found.length, 'lesson')} found.`} />
  </p>
  {#each parts as { title, chapters } (title)}
    <h3><Text value={title} /></h3>
    <ol>
      {#each chapters as chapter (chapter.number)}<ChapterRow {chapter} {progress} {next} />{/each}
    </ol>
  {/each}
</div>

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

  .find {
    margin-top: var(--s6);
  }

  h2 {
    font-size: 1.25rem;
  }

  input {
    width: min(100%, 24rem);
  }

  .offers {
    gap: 0 var(--s5);
    margin-top: var(--s1);
  }

  .offers a {
    align-content: center;
    min-height: var(--touch);
  }

  .searching {
    min-height: 100vh;
    padding-top: var(--s2);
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
