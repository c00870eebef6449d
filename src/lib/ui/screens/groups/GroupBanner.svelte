<script lang="ts">
  import type { GroupState } from '#runtime/groups/follower.ts';
  import type { GroupChoice } from '#runtime/hall/group-messages.ts';
  import Note from '#ui/base/kit/Note.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GroupChoiceForm from './GroupChoiceForm.svelte';

  /** The banner on a group member's phone: the group's number, the instruction, and a button to change groups. */
  interface Props {
    readonly groups: GroupState;
    readonly onChoose?: (choice: GroupChoice) => void;
  }
  const { groups, onChoose }: Props = $props();
  const isGathering = $derived(groups.waitsFor === 'start');
  const instruction = $derived(isGathering ? '' : groups.instruction);
  const number = $derived(groups.place?.number);
  const isInExperiment = $derived(groups.experiment !== null && !isGathering);
  let isOpen = $state(false);
  $effect(() => {
    if (number !== undefined) isOpen = false;
  });

  function choose(choice: GroupChoice) {
    onChoose?.(choice);
    if (choice === number) isOpen = false;
  }
</script>

<section aria-label="Your group">
  <div class="line row dark">
    {#if number !== undefined && isInExperiment}
      <b class="fixed"><Text value="Group {number}" /></b>
    {:else if number !== undefined}
      <button class="quiet" type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
        <b><Text value="Group {number}" /></b>
        <span class="soft">Change group</span>
      </button>
    {/if}
    <p class={{ long: instruction.length > 48 }} dir="auto" aria-live="polite" aria-atomic="true">
      <Text value={instruction} />
    </p>
  </div>
  {#if number !== undefined && !isGathering && !groups.isCoordinatorHere}
    <Note
      text="No news of the facilitator. {isInExperiment
        ? 'The experiment waits.'
        : 'Your group can go on.'}"
      label="The facilitator"
      icon="warning"
      tone="unknown"
    />
  {:else if groups.isFormedAnew && !groups.place?.isBroken && !isInExperiment}
    <Note
      text="Your group starts again, with an empty store."
      label="Your group is formed anew"
      icon="restart"
      tone="ok"
    />
  {/if}
</section>

{#if isOpen && !isInExperiment}
  <Sheet title="Change group" onClose={() => (isOpen = false)}>
    <p>To join your neighbours, type the number on their screens. You then leave this group.</p>
    <GroupChoiceForm {groups} onChoose={choose} />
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

  .fixed {
    flex: none;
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
      font-size: var(--t-s);
    }
  }
</style>
