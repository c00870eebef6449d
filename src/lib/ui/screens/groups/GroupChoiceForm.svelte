<script lang="ts">
  import type { GroupState } from '#runtime/groups/follower.ts';
  import type { GroupChoice } from '#runtime/hall/group-messages.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { describeGroupRequest } from './place-text.ts';

  /** Asks for a group by its number, and for a new one while people gather. */
  interface Props {
    readonly groups: GroupState;
    readonly onChoose: (choice: GroupChoice) => void;
  }
  const { groups, onChoose }: Props = $props();
  const id = $props.id();
  let typed = $state<number | null>(null);

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    if (typed !== null) onChoose(typed);
  }
</script>

<div class="stack loose">
  {#if groups.waitsFor === 'start' && groups.place?.members.length !== 1}
    <button type="button" onclick={() => onChoose('new')}>New group</button>
  {/if}
  <form class="with-button" {onsubmit}>
    <label for={id}>Number of the group</label>
    <input {id} type="number" inputmode="numeric" required bind:value={typed} />
    <button class="primary" type="submit">Join this group</button>
    <p class={{ 'tone-fail': groups.request?.refusal }} role="status">
      <Text value={describeGroupRequest(groups)} />
    </p>
  </form>
</div>

<style>
  div {
    width: 100%;
    font-size: var(--t-m);
    text-align: start;
  }
</style>
