<script lang="ts">
  import type { Lesson } from '#features/workshop/lessons/lesson.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import ShareFields from '#ui/base/share/ShareFields.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { lessonStepAddress } from './lesson-links.ts';

  /** The *Share* button of a lesson played alone, and the dialog that it opens. */
  const { lesson, step }: { readonly lesson: Lesson; readonly step: number } = $props();
  /** The step at which the sheet was opened: the lesson may run on behind it. `null` while it is closed. */
  let shared = $state<number | null>(null);
  let isAtStep = $state(true);
</script>

<button class="quiet" type="button" onclick={() => (shared = step)}>
  <Icon name="link" />Share
</button>

{#if shared !== null}
  <Sheet title="Share" onClose={() => (shared = null)}>
    {#if lessonStepAddress(lesson, shared) !== lessonStepAddress(lesson, 0)}
      <label class="checkable">
        <input type="checkbox" bind:checked={isAtStep} />
        <Text value="Begin at step {shared + 1}: {lesson.steps[shared]?.title}" />
      </label>
    {/if}
    <ShareFields
      hash={lessonStepAddress(lesson, isAtStep ? shared : 0)}
      title={lesson.title}
      label="This link opens the lesson"
    />
  </Sheet>
{/if}
