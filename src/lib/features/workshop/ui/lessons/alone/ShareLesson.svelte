<script lang="ts">
  import type { Lesson } from '#features/workshop/lessons/lesson.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import ShareFields from '#ui/base/share/ShareFields.svelte';

  /** The button *Share* of a lesson alone, and its sheet. */
  const { lesson }: { readonly lesson: Lesson } = $props();
  let isOpen = $state(false);
</script>

<button class="quiet" type="button" onclick={() => (isOpen = true)}>
  <Icon name="link" />Share
</button>

{#if isOpen}
  <Sheet title="Share" onClose={() => (isOpen = false)}>
    <ShareFields
      hash="#/lessons/{lesson.id}"
      title={lesson.title}
      label="This link opens the lesson"
    />
  </Sheet>
{/if}
