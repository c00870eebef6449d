<script lang="ts">
  import type { GroupState } from '#runtime/groups/follower.ts';
  import Note from '#ui/base/kit/Note.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { describeGroupRequest } from './place-text.ts';

  /** The banner on a group member's phone: the group's number, the instruction, and a button to change groups. */
  interface Props {
    readonly groups: GroupState;
    readonly onChoose: (number: number) => void;
  }
  const { groups, onChoose }: Props = $props();
  const { instruction } = $derived(groups);
  const number = $derived(groups.place?.number);
  const id = $props.id();
  let isOpen = $state(false);
  let typed = $state<number | null>(null);
  $effect(() => {
    if (number !== undefined) isOpen = false;
  });

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    if (typed !== null) onChoose(typed);
    if (typed === number) isOpen = false;
  }
</script>

<section aria-label="Your group">
  <div class="line row dark">
    {#if number !== undefined}
      <button class="quiet" type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
        <b><Text value="Group {number}" /></b>
        <span class="soft">Change group</span>
      </button>
    {/if}
    <p class:long={instruction.length > 48} dir="auto" aria-live="polite" aria-atomic="true">
      <Text value={instruction} />
    </p>
  </div>
  {#if number !== undefined && !groups.isCoordinatorHere}
    <Note
      text="No news of the facilitator. Your group can go on."
      label="The facilitator"
      icon="warning"
      tone="unknown"
    />
  {/if}
</section>

{#if isOpen}
  <Sheet title="Change group" onClose={() => (isOpen = false)}>
    <p>
      To join your neighbours, type the number on their screens. Your replica then leaves this
      cluster.
    </p>
    <form class="with-button" {onsubmit}>
      <label for={id}>Number of the group</label>
      <input {id} type="number" inputmode="numeric" required bind:value={typed} />
      <button class="primary" type="submit">Join this group</button>
      <p class:tone-fail={groups.request?.refusal} role="status">
        <Text value={describeGroupRequest(groups)} />
      </p>
    </form>
  </Sheet>
{/if}

<style>
  .line {
    min-height: var(--touch);
    padding-inline: var(--s1);
    line-height: 1.2;
    background: var(--raised);
  }

  .line button {
    flex: none;
    flex-direction: column;
    gap: 0;
    align-items: start;
    padding-inline: var(--s2);
    font-size: var(--t-l);
  }

  .soft {
    font-size: var(--t-xs);
    font-weight: var(--regular);
    text-decoration: underline;
  }

  .line p {
    min-width: 0;
    padding: var(--s1);
    color: var(--value-yellow);
    font-size: clamp(1rem, 2vw, var(--t-xl));
    font-weight: var(--bold);
  }

  @media (--phone) {
    .line .long {
      font-size: var(--t-xs);
    }
  }
</style>
