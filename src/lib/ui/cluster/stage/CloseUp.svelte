<script lang="ts">
  import type { ProtocolPicture as Own } from '#ui/cluster/protocols/protocol-screen.ts';
  import type { StagePicture } from '#ui/cluster/time/run.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { getLookBack } from '#ui/cluster/time/context.ts';
  import Guarded from '#ui/base/kit/Guarded.svelte';

  /** The protocol's own picture. A room loads only the one that it shows. */
  interface Props {
    readonly load: Own['closeUp'];
    readonly of: Pick<StagePicture, 'header' | 'seats'>;
  }
  const { load, of }: Props = $props();
  const lookBack = getLookBack();
</script>

<!-- Without the key, the old picture would get the seats of the next protocol until that one is loaded. -->
{#key load}
  {#await load() then { default: Shown }}
    <Guarded>
      <Shown seats={of.seats} switches={of.header.switches} time={lookBack()} {Explained} />
    </Guarded>
  {:catch}
    <p class="small soft">This protocol’s picture could not be loaded.</p>
  {/await}
{/key}
