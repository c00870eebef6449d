<script lang="ts">
  import type { PresenterStatus } from '#features/workshop/lessons/runner/commands.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LessonControls } from '#features/workshop/in-room/lesson-controls.svelte.ts';
  import StepCommandButtons from './StepCommandButtons.svelte';

  /** The presenter's *Back* and *Next* buttons. A disabled one still takes clicks, to explain why they are ignored. */
  interface Props {
    readonly controls: LessonControls;
    readonly status: PresenterStatus;
    /** Selects the layout for the lecturer's remote: *Next* is labelled with its action, below the other commands. */
    readonly isLarge?: boolean;
    /** Whether the step's result is unexpected. If so, all commands are shown with full labels, as on a remote. */
    readonly isUnexpected?: boolean;
    /** Called when *Next* is pressed while no lesson is chosen. */
    readonly onChoose?: () => void;
  }
  const { controls, status, isLarge = false, isUnexpected = false, onChoose }: Props = $props();
  const isExplicit = $derived(isLarge || isUnexpected);
  const choose = $derived(status.nextRefusal === 'unchosen' ? onChoose : undefined);
  const next = $derived(choose ? 'Choose a lesson' : status.next);
</script>

<div class={['steps', { large: isLarge }]} role="group" aria-label="Lead the lesson">
  <div class="others">
    {#if status.replaying}
      {const { seconds, left } = $derived(status.replaying)}
      <label class="row number">
        <Text value={left > 0 ? `Ready in about ${left} s` : 'Almost ready'} />
        <progress max={seconds + 1} value={seconds - left}></progress>
      </label>
    {/if}
    {#if isExplicit}<StepCommandButtons {controls} {status} />{/if}
  </div>
  <button
    type="button"
    aria-keyshortcuts="PageUp"
    onclick={() => controls.dispatch({ type: 'back' })}
  >
    Back
  </button>
  {#if status.nextRefusal !== 'over'}
    <button
      class="primary next"
      type="button"
      title={isExplicit ? undefined : next}
      data-advances
      aria-keyshortcuts="PageDown"
      aria-disabled={!choose && (!controls.isConnected || status.nextRefusal !== null)}
      onclick={choose ?? (() => controls.dispatch({ type: 'next' }))}
    >
      <Text value={isExplicit ? next : 'Next'} />
    </button>
  {/if}
</div>

<style>
  .steps,
  .others {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
    justify-content: end;
  }

  .steps {
    margin-left: auto;
  }

  .next {
    min-width: 5em;
  }

  progress {
    width: 5em;
  }

  .large {
    display: grid;
    grid-template-columns: 1fr 3fr;
    margin: 0;
  }

  /* A fixed minimum height keeps the row below from moving under the thumb. */
  .large .others {
    grid-column: 1 / -1;
    min-height: var(--touch);
  }

  .large .others > :global(*) {
    flex: 1;
    padding-inline: var(--s2);
  }

  .large .next {
    min-height: 4.5rem;
    font-size: var(--t-l);
    line-height: 1.2;
    white-space: normal;
  }
</style>
