<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatGift } from './bots.ts';

  /** Gives the seat of a bot to a latecomer. */
  interface Props {
    readonly gifts: readonly SeatGift[];
    readonly onGive: (gift: SeatGift) => void;
  }
  const { gifts, onGive }: Props = $props();
  const id = $props.id();
</script>

<ul class="stack tight">
  {#each gifts as gift (gift.person.id)}
    <li class="stack tight">
      <button type="button" aria-describedby="{id}-{gift.person.id}" onclick={() => onGive(gift)}>
        <Text value="Give {gift.bot.name}’s seat to {gift.person.name}" />
      </button>
      <p id="{id}-{gift.person.id}" class="small soft"><Text value={gift.forecast} /></p>
    </li>
  {/each}
</ul>
