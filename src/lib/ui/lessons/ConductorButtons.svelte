<script lang="ts">
  import { agendas, lessonNamed } from '#lib/lessons/content/index.ts';
  import type { Workshop } from '#lib/lessons/messages.ts';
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
  const agenda = $derived(agendas.get(workshop.agenda ?? 0));
  const spare = $derived(
    (agenda ?? []).reduce((left, { minutes }) => left - minutes, workshop.agenda ?? 0),
  );
  const next = $derived(upcoming(workshop));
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
  after={next ? `Next: ${next.title}` : 'Finish'}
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
      <h3>Your {workshop.agenda} minutes</h3>
      <ol>
        {#each agenda as one (one.id)}
          <li>
            {one.title} <span class="soft">{one.minutes} min</span>
            {#if one === lesson}<strong>now</strong>{/if}
          </li>
        {/each}
      </ol>
      <p>
        The other {spare} minutes are for joining{spare > 15 ? ', a break' : ''} and the end: everybody
        says what surprised them, and saves the workshop.
      </p>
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
