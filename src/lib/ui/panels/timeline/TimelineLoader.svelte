<script lang="ts">
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';

  /** The sheet *What happened*. Its code loads when it opens. */
  const { picture }: { readonly picture: StagePicture } = $props();
  const timeTravel = getTimeTravel();
</script>

<Sheet title="What happened" onClose={() => (timeTravel().timeline = null)} full>
  {#await import('./TimelinePanel.svelte')}
    <p role="status">Loading the timeline…</p>
  {:then { default: TimelinePanel }}
    {const recorder = $derived(timeTravel().run.timeline)}
    {#if recorder}
      {#key recorder}<TimelinePanel {recorder} {picture} />{/key}
    {/if}
  {:catch}
    <p role="alert">This did not load. Check your network, and reload.</p>
  {/await}
</Sheet>
