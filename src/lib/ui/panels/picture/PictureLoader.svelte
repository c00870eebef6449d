<script lang="ts">
  import { onMount, type ComponentProps } from 'svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import type PictureChoices from './PictureChoices.svelte';

  /** The sheet *Save the picture*. It holds the moment of the press, and only then loads its code. */
  type Props = ComponentProps<typeof PictureChoices> & { readonly onClose: () => void };
  const { onClose, ...props }: Props = $props();
  const timeTravel = getTimeTravel()();

  // A room's past stands still, and yet loses each text that is hidden meanwhile. A copy of the picture would keep it.
  onMount(() => {
    if (timeTravel.isPlaying) timeTravel.toggle();
    if (timeTravel.picture) return;
    timeTravel.openBar();
    return () => timeTravel.live();
  });
</script>

<Sheet title="Save the picture" {onClose} wide>
  {#await import('./PictureChoices.svelte') then { default: Choices }}
    <Choices {...props} />
  {:catch}
    <p role="alert">This did not load. Check your network, and reload.</p>
  {/await}
</Sheet>
