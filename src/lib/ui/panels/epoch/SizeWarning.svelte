<script lang="ts">
  import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Warns if the protocol is too slow for a room with so many seats. */
  interface Props {
    readonly protocol: RoomProtocolName;
    readonly size: number;
  }
  const { protocol, size }: Props = $props();
  const { title, phonesMax = Infinity } = $derived(protocolNamed(protocol));
</script>

{#if size > phonesMax}
  <p class="small tone-unknown" role="status">
    <Text value="{title} is too slow for over {phonesMax} phones." />
  </p>
{/if}

<style>
  p {
    text-align: center;
  }
</style>
