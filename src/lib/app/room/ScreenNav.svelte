<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { BackButtonTarget } from './select-screen.ts';
  import type { TabScreens } from './tab-screens.svelte.ts';
  import MemberSwitcher from './MemberSwitcher.svelte';

  /** Above the controls: buttons that lead back to a lesson, an activity or the wall, and to this tab's bots. */
  interface Props {
    readonly back: BackButtonTarget | null;
    /** What happens in the lesson now. */
    readonly caption?: string | undefined;
    /** `null` if this page offers no choice. */
    readonly screens: TabScreens | null;
    /** The button for a guest who is a wall. */
    readonly toWall: Snippet;
    readonly onBack: () => void;
  }
  const { back, caption, screens, toWall, onBack }: Props = $props();
</script>

{#if back || (screens && screens.all.length > 1)}
  <nav class="toolbar wrap" aria-label="Other screens">
    {#if back?.type === 'activity'}
      <button class="primary" type="button" onclick={onBack}>
        <Text value="Back to {back.noun}" />
      </button>
    {:else if back?.type === 'lesson'}
      <button class="primary" type="button" onclick={onBack}>Back to the lesson</button>
      <p class="small"><Text value={caption} /></p>
    {:else if back}{@render toWall()}{/if}
    {#if screens}<MemberSwitcher {screens} />{/if}
  </nav>
{/if}
