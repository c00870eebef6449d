<script lang="ts">
  import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { ControlsView } from './controls-view.ts';

  /** The protocol-specific view of the user's own replica, for protocols without clients. */
  interface Props {
    readonly view: ControlsView;
    readonly operate: (operation: OperatorRequest) => void;
  }
  const { view, operate }: Props = $props();
  const { seats } = $derived(view);
  const room = getRoomProtocol();
  const { mine } = $derived(room.screen);
  const seat = $derived(seats.find((one) => one.mine));
</script>

{#if mine && seat}
  {#key mine}
    {#await mine() then { default: Mine }}
      <Mine {seat} {seats} switches={view.header.switches} {operate} />
    {:catch}
      <p class="small soft">This protocol’s picture could not be loaded.</p>
    {/await}
  {/key}
{/if}
