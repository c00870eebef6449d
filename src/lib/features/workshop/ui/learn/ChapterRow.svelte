<script lang="ts">
  import { protocolNamed } from '#protocols/registry.ts';
  import type { Lesson } from '#features/workshop/lessons/lesson.ts';
  import { hasSecretCards } from '#features/workshop/lessons/lesson-run.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { Chapter } from './contents.ts';
  import type { CourseProgress } from './progress.ts';
  import { lessonAddress, lessonCompletionOf } from './completion.ts';
  import StatusIcon from '#ui/base/kit/graphics/StatusIcon.svelte';

  /** One chapter: its lessons, and below them links to its protocols and to things to explore. */
  interface Props {
    readonly chapter: Chapter;
    readonly progress: CourseProgress;
    readonly next: Lesson | null;
  }
  const { chapter, progress, next }: Props = $props();
  const { number, title, lessons, protocols, exploreLinks } = $derived(chapter);

  function detailsOf(lesson: Lesson): string {
    const completion = lessonCompletionOf(lesson, progress);
    const details = [
      lesson.subject,
      completion !== 'new' && completion,
      hasSecretCards(lesson) && 'best in a room',
    ];
    return details.filter(Boolean).join(' · ');
  }
</script>

<li class="chapter">
  <h4>
    <span class="soft number"><Text value={number || ''} /></span>
    <span><Text value={title} /></span>
  </h4>
  <ul class="tiles">
    {#each lessons as lesson (lesson.id)}
      <li>
        <a href={lessonAddress(lesson)} aria-current={lesson === next ? 'step' : undefined}>
          <StatusIcon status={lessonCompletionOf(lesson, progress)} />
          <span class="words">
            <strong><Text value={lesson.title} /></strong>
            <span><Text value={detailsOf(lesson)} /></span>
          </span>
          <span class="minutes soft"><Text value="{lesson.minutes} min" /></span>
        </a>
      </li>
    {/each}
  </ul>
  {#each lessons.filter(hasSecretCards) as lesson (lesson.id)}
    <p class="secret small soft">
      <Text
        value="“{lesson.title}” gives people secret roles. Alone, you only guess who has which."
      />
      <a href="#/rooms">Start a room</a>
    </p>
  {/each}
  <div class="more small soft">
    {#if protocols.length > 0}
      <p>
        <span>How it works:</span>
        {#each protocols as name (name)}
          <a href="#/protocols/{name}" translate="no">{protocolNamed(name).title}</a>
        {/each}
      </p>
    {/if}
    {#if exploreLinks.length > 0}
      <p>
        <span>Explore:</span>
        {#each exploreLinks as link (link.href)}
          <a href={link.href}><Text value={link.title} /></a>
        {/each}
      </p>
    {/if}
  </div>
</li>

<style>
  .chapter {
    display: grid;
    grid-template-columns: 12.5rem minmax(0, 1fr);
    gap: 0 var(--s3);
    padding-block: var(--s2);
    border-top: 1px solid var(--line);
  }

  h4 {
    display: grid;
    grid-template-columns: 1.75em minmax(0, 1fr);
    align-content: center;
    height: 56px;
    margin: 0;
    line-height: 1.2;
    font-size: var(--t-m);
    font-weight: var(--semibold);
  }

  .number {
    font-weight: var(--regular);
  }

  .tiles {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 16rem), 1fr));
    gap: var(--s2);
  }

  .tiles a {
    display: flex;
    gap: 10px;
    align-items: center;
    height: 100%;
    min-height: 56px;
    padding: 6px var(--s2) 6px var(--s3);
    background: var(--surface);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    text-decoration: none;
  }

  .tiles a:hover,
  .tiles [aria-current] {
    background: var(--raised);
    border-color: var(--ink);
  }

  .words {
    display: grid;
    flex: 1;
    gap: 2px;
    font-size: var(--t-s);
    line-height: 1.2;
  }

  .minutes {
    flex: none;
    font-size: var(--t-xs);
  }

  strong {
    font-size: 0.875rem;
    font-weight: var(--semibold);
  }

  .secret {
    grid-column-end: -1;
    padding-top: var(--s2);
  }

  .more,
  .more p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s3);
    align-items: center;
  }

  .more {
    grid-column-end: -1;
    column-gap: var(--s6);
  }

  .more:has(p) {
    margin-bottom: calc(-1 * var(--s2));
  }

  .more a {
    align-content: center;
    min-height: var(--touch);
  }

  @media (--narrow) {
    .chapter {
      grid-template-columns: minmax(0, 1fr);
      padding-bottom: var(--s3);
    }

    h4 {
      display: block;
      height: auto;
      padding-block: var(--s1) var(--s3);
    }
  }
</style>
