<script lang="ts">
  import type { Lesson } from '#features/workshop/lessons/lesson.ts';
  import ClusterSketch from '#ui/base/kit/graphics/ClusterSketch.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { shortPathEntries } from './contents.ts';
  import type { CourseProgress } from './progress.ts';
  import { lessonAddress, lessonCompletionOf } from './completion.ts';
  import StatusIcon from '#ui/base/kit/graphics/StatusIcon.svelte';

  /** Shows the short path (the introductory lessons) along a progress line. It highlights `next` if that is one of them. */
  const { progress, next }: { progress: CourseProgress; next: Lesson | null } = $props();
  const isFirstVisit = $derived(progress.bookmark === null && progress.done.length === 0);
</script>

<section class="surface" aria-labelledby="short-path">
  <div class="head row wrap">
    <h2 id="short-path">The short path</h2>
    <p class="soft">The main ideas in half an hour.</p>
    <a class="button quiet compact" href="#/rooms#workshops">
      <Icon name="groups" size={18} />Teach it in a room
    </a>
  </div>
  <ol>
    {#each shortPathEntries as { lesson, happens, sketch } (lesson.id)}
      {const completion = $derived(lessonCompletionOf(lesson, progress))}
      <li class={{ done: completion === 'done' }}>
        <a href={lessonAddress(lesson)} aria-current={lesson === next ? 'step' : undefined}>
          <span class="sketch"><ClusterSketch {sketch} size={100} /></span>
          <span class="stop"><StatusIcon status={completion} /></span>
          <span class="words">
            <strong><Text value={lesson.title} /></strong>
            <span class="small"><Text value={lesson.subject} /></span>
            <span class="small soft"><Text value={happens} /></span>
          </span>
          {#if lesson === next}
            <span class="end button primary compact">
              <span><Text value={isFirstVisit ? 'Start here' : 'Continue'} /></span><Icon
                name="right"
                size={16}
              />
            </span>
          {:else if completion === 'done'}
            <strong class="end small tone-ok">Done</strong>
          {:else}
            <span class="end small soft"><Text value="{lesson.minutes} min" /></span>
          {/if}
        </a>
      </li>
    {/each}
  </ol>
</section>

<style>
  section {
    padding: var(--s3) var(--s4) var(--s4);
  }

  .head {
    gap: 0 var(--s4);
    margin-bottom: var(--s2);
  }

  .head p {
    flex: 1 1 16rem;
  }

  h2 {
    font-size: 1.25rem;
  }

  ol {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
  }

  li a {
    display: grid;
    grid-template-rows: auto auto 1fr var(--touch);
    gap: var(--s2);
    place-items: start center;
    height: 100%;
    padding-block: var(--s2) var(--s3);
    border-radius: var(--radius);
    text-align: center;
    text-decoration: none;
  }

  li a:hover,
  [aria-current] {
    background: var(--raised);
    box-shadow: inset 0 0 0 1px var(--line-strong);
  }

  .sketch,
  .words {
    display: grid;
  }

  .words {
    padding-inline: var(--s2);
  }

  strong {
    font-weight: var(--semibold);
  }

  .end {
    align-self: center;
  }

  /* Each lesson draws its own segment of the progress line, on both sides of its completion icon. */
  .stop {
    display: flex;
    align-items: center;
    width: 100%;
  }

  .stop::before,
  .stop::after {
    flex: 1;
    border-top: 2px solid var(--line);
    content: '';
  }

  .done .stop::after,
  .done + li .stop::before {
    border-color: var(--ok);
  }

  li:first-child .stop::before,
  li:last-child .stop::after {
    visibility: hidden;
  }

  @media (--narrow) {
    section {
      display: grid;
      padding: var(--s3) var(--s2) var(--s2);
    }

    .head {
      display: contents;
    }

    h2,
    .head p {
      padding-inline: var(--s2);
    }

    .head a {
      order: 1;
    }

    ol {
      grid-auto-flow: row;
      margin-top: var(--s2);
    }

    li a {
      grid-template: 'stop words end' auto / 20px minmax(0, 1fr) auto;
      gap: var(--s1);
      place-items: center start;
      padding: 0 var(--s2);
      text-align: left;
    }

    .sketch {
      display: none;
    }

    .stop {
      grid-area: stop;
      flex-direction: column;
      height: 100%;
    }

    .stop::before,
    .stop::after {
      border-top: 0;
      border-left: 2px solid var(--line);
    }

    .words {
      padding-block: var(--s2);
      padding-right: 0;
    }
  }
</style>
