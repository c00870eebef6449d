<script lang="ts">
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';
  import InspectorSection from '#ui/panels/inspector/InspectorSection.svelte';
  import type { TabScreens } from './tab-screens.svelte.ts';

  /** Switches between the screens of the members that run in this tab. Hidden if there is only one. */
  const { screens }: { readonly screens: TabScreens } = $props();
</script>

{#if screens.members.length > 1}
  <InspectorSection title="Screens in this tab" summary="Each bot has its own.">
    <SegmentedControl
      label="Whose screen"
      options={screens.members.map(
        ({ session }) => screens.current?.filterText(memberNameTag(session.id)) ?? '',
      )}
      chosen={screens.chosen}
      onChoose={(index) => screens.choose(index)}
    />
  </InspectorSection>
{/if}
