<script lang="ts" module>
  export const facilitatorTools = ['partition', 'freeze', 'lessons', 'people'] as const;
  export type FacilitatorTool = (typeof facilitatorTools)[number];
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import PartitionButton from '#ui/panels/controls/PartitionButton.svelte';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import type { FacilitatorActions } from './facilitator-actions.ts';
  import FreezeButton from './FreezeButton.svelte';

  /** The facilitator's most used buttons. Each appears in the top bar or in its menu. */
  interface Props {
    readonly tools: readonly FacilitatorTool[];
    readonly header: RoomHeader;
    readonly seats: readonly SeatView[];
    readonly actions: FacilitatorActions;
    /** The button *Lessons*. */
    readonly lessons: Snippet;
  }
  const { tools, header, seats, actions, lessons }: Props = $props();
  const timeTravel = getTimeTravel();
</script>

<fieldset disabled={timeTravel().picture !== null}>
  {#if tools.includes('partition')}
    <PartitionButton
      {seats}
      quorum={header.quorum}
      partition={header.partition}
      onPartition={actions.partition}
    />
  {/if}
  {#if tools.includes('freeze')}
    <FreezeButton isFrozen={header.frozen} onFreeze={actions.freeze} />
  {/if}
  {#if tools.includes('lessons')}{@render lessons()}{/if}
</fieldset>
{#if tools.includes('people')}<PeopleButton isTool />{/if}

<style>
  /* The fieldset only disables the buttons while the user views the past. It must not affect the layout. */
  fieldset {
    display: contents;
  }
</style>
