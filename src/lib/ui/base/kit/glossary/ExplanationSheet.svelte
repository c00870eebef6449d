<script lang="ts">
  import { onMount } from 'svelte';
  import type { Rationale } from '#protocols/shared/contract/display/events.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Icon from '../graphics/Icon.svelte';
  import Sheet from '../overlays/Sheet.svelte';
  import { getLessonTitleLoader } from './lesson-titles.ts';

  /** A dialog that explains a term or the reason for an event, and links to the lesson about it. */
  interface Props extends Pick<Rationale, 'text'> {
    readonly lesson: Rationale['lesson'] | null;
    readonly title: string;
    /** The sentence that is explained. */
    readonly about?: string;
    /** A button that closes the sheet, and leads on. */
    readonly action?: { readonly label: string; readonly onPress: () => void } | undefined;
    readonly onClose: () => void;
  }
  const { title, about, text, lesson, action, onClose }: Props = $props();

  /** The title loads on demand, because a guest in the hall has not loaded the lessons. The link works without it. */
  let lessonTitle = $state('');
  const loadTitle = getLessonTitleLoader();
  onMount(() => {
    if (!lesson) return;
    loadTitle?.(lesson).then(
      (loaded) => (lessonTitle = loaded),
      () => undefined,
    );
  });
</script>

<Sheet {title} {onClose}>
  {#if about}
    <p class="soft"><Text value={/[.…!?]$/.test(about) ? about : `${about}.`} /></p>
  {/if}
  <p class="answer"><Text value={text} /></p>
  {#if action}
    <button
      class="primary"
      type="button"
      onclick={() => {
        onClose();
        action.onPress();
      }}
    >
      <Text value={action.label} />
    </button>
  {/if}
  {#if lesson}
    <!-- The lesson opens in a new tab, so that the user does not lose their seat or their simulated run. -->
    <a class="button" href="#/lessons/{lesson}" target="_blank" rel="noopener">
      <Icon name="open" /><Text value="Lesson: {lessonTitle}" /><span class="unseen">
        (in a new tab)
      </span>
    </a>
  {/if}
</Sheet>

<style>
  .answer {
    font-size: var(--t-l);
  }
</style>
