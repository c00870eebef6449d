<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { AgendaItem } from '#features/workshop/lessons/agenda/agenda.ts';
  import { unknownItemProblem } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';

  /** Shows an error if this version of Synod does not have the lesson or the scenario of `item`. */
  const { item }: { item: AgendaItem } = $props();
</script>

{#await unknownItemProblem(item) then unknown}
  {#if unknown !== ''}
    <p class="small tone-fail">
      <Text value="{unknown} The other items work." />
    </p>
  {/if}
{:catch}
  <p class="small tone-unknown">The scenario did not load.</p>
{/await}
