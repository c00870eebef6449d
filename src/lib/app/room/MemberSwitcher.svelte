<script lang="ts">
  import SegmentedControl from '#ui/base/kit/SegmentedControl.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { memberNameTag } from '#ui/cluster/model/foreign/text-tags.ts';
  import type { TabScreens } from './tab-screens.svelte.ts';

  /** Chooses among the members that this tab holds, if there is a choice. */
  interface Props {
    readonly screens: TabScreens;
  }
  const { screens }: Props = $props();
</script>

{#if screens.all.length > 1}
  <nav class="row wrap" aria-label="Screens">
    <span class="soft small"><Text value="Choose one of {screens.all.length} screens:" /></span>
    <SegmentedControl
      label="Whose screen"
      options={screens.all.map(
        ({ session }) => screens.current?.filterText(memberNameTag(session.id)) ?? '',
      )}
      chosen={screens.chosen}
      onChoose={(index) => screens.choose(index)}
    />
  </nav>
{/if}

<style>
  nav {
    gap: 0 var(--s2);
    margin-left: auto;
  }
</style>
