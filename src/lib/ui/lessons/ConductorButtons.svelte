<script lang="ts">
  import { lessonNamed } from '#lib/lessons/content/index.ts';
  import type { Workshop } from '#lib/lessons/messages.ts';
  import { minutesOf, publicTitleOf } from './agenda-items.ts';
  import { upcoming, type Conducting } from './conducting.ts';
  import type { LessonView } from './view.ts';
  import Sheet from '#lib/ui/kit/Sheet.svelte';
  import StepButtons from './StepButtons.svelte';

  /** The facilitator's buttons during a lesson, and the notes for leading it. */
  const {
    view,
    workshop,
    conducting,
  }: { view: LessonView; workshop: Workshop; conducting: Conducting } = $props();
  const lesson = $derived(lessonNamed(view.id));
  const agenda = $derived(view.place ? conducting.workshop.agenda : null);
  const next = $derived(upcoming({ agenda, run: workshop.run }));
  let isOpen = $state(false);
</script>

<button class="quiet" type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
  Notes
</button>
{#if view.phase === 'ask' && !view.progress.isCounting}
  <button type="button" onclick={() => conducting.startCountdown()}>Start the countdown</button>
{:else if view.mayAskAgain}
  <button type="button" onclick={() => conducting.askAgain()}>Ask again</button>
{/if}
<StepButtons
  {view}
  after={next ? `Next: ${publicTitleOf(next)}` : 'Finish'}
  onBack={() => conducting.back()}
  onNext={() => conducting.next()}
/>

{#if isOpen && lesson}
  <Sheet title="Notes for the facilitator" onClose={() => (isOpen = false)}>
    <p>
      Read the sentence on the screen aloud. Stay silent while people vote, and explain nothing in
      advance. If the room needs time to talk, press <em>Freeze</em>: it also stops the countdown.
    </p>
    <details>
      <summary>About this lesson ({lesson.minutes} min; gives the answer away)</summary>
      <p><strong>Many people believe:</strong> {lesson.notes.belief}</p>
      <p><strong>The lesson shows:</strong> {lesson.verdict}</p>
      <p><strong>Ask afterwards:</strong> {lesson.notes.talk}</p>
    </details>
    {#if agenda}
      <h3>Your agenda</h3>
      <ol>
        {#each agenda.items as item, i (i)}
          <li>
            {publicTitleOf(item)} <span class="soft">{minutesOf(item)} min</span>
            {#if i === view.place?.index}<strong>now</strong>{/if}
          </li>
        {/each}
      </ol>
      <p>If you are late, choose a later lesson of this list under <em>Lessons</em>.</p>
    {/if}
  </Sheet>
{/if}

<style>
  summary,
  details p {
    padding-block: var(--s2);
  }

  ol {
    padding-left: 1.8em;
    list-style: decimal;
  }
</style>
