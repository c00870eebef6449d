<script lang="ts">
  import type { GroupState } from '#runtime/groups/follower.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import { describeGroupBoard } from '#ui/screens/groups/board-text.ts';
  import ExperimentCounts from '#ui/screens/groups/experiments/ExperimentCounts.svelte';
  import GroupControls from '#ui/screens/groups/GroupControls.svelte';
  import GroupGrid from '#ui/screens/groups/GroupGrid.svelte';
  import GroupMembers from '#ui/screens/groups/GroupMembers.svelte';
  import type { RoomSplitView } from '#ui/screens/groups/room-split-view.ts';

  /** Shows the breakout groups on the lecturer's remote. The controls come first, since the list of groups may be long. */
  interface Props {
    readonly groups: GroupState;
    readonly split: RoomSplitView;
    readonly allowsLies: boolean;
    readonly actions: FacilitatorActions;
  }
  const { groups, split, allowsLies, actions }: Props = $props();
</script>

<p class="summary number"><Text value={describeGroupBoard(groups)} /></p>
{#if groups.instruction}
  <p dir="auto">
    <Text value="{split.plan?.isGathering ? 'After the start: ' : ''}“{groups.instruction}”" />
  </p>
{/if}
{#if split.plan}
  <div class="stack tight">
    <GroupControls plan={split.plan} {allowsLies} {actions} />
  </div>
{/if}
{#if !split.plan?.isGathering && !groups.experiment}
  <p class="small soft">
    Healing ends crashes and lies. A broken group starts again, with an empty store.
  </p>
{/if}
{#if groups.board}
  {#if groups.experiment}<ExperimentCounts counts={groups.board.counts} isRunning />{/if}
  <GroupGrid board={groups.board}>
    {#snippet orders(number)}<GroupMembers {number} {split} {actions} />{/snippet}
  </GroupGrid>
{/if}

<style>
  /* The buttons below must not move under the thumb when the sentence grows. */
  .summary {
    min-height: 3.9em;
    font-weight: var(--bold);
    line-height: 1.3;
  }

  div {
    grid-template-columns: 1fr 1fr;
  }

  div > :global(button) {
    justify-content: start;
    padding-inline: var(--s2);
    font-size: var(--t-s);
  }
</style>
