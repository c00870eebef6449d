<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatTransfer } from './bot-seats.ts';

  /** Lists the buttons that give a bot's seat to a member who joined late. */
  interface Props {
    readonly seatTransfers: readonly SeatTransfer[];
    readonly onTransfer: (transfer: SeatTransfer) => void;
  }
  const { seatTransfers, onTransfer }: Props = $props();
  const id = $props.id();
</script>

<ul class="stack tight">
  {#each seatTransfers as transfer (transfer.person.id)}
    <li class="stack tight">
      <button
        type="button"
        aria-describedby="{id}-{transfer.person.id}"
        onclick={() => onTransfer(transfer)}
      >
        <Text value="Give {transfer.bot.name}’s seat to {transfer.person.name}" />
      </button>
      <p id="{id}-{transfer.person.id}" class="small soft"><Text value={transfer.forecast} /></p>
    </li>
  {/each}
</ul>
