<script lang="ts">
  import type { GroupState } from '#runtime/groups/follower.ts';
  import type { GroupChoice } from '#runtime/hall/group-messages.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GroupBanner from './GroupBanner.svelte';
  import GroupChoiceForm from './GroupChoiceForm.svelte';
  import { describeGroupWait } from './place-text.ts';

  /** The screen on which a user chooses a group, and waits until its cluster runs. */
  interface Props {
    readonly groups: GroupState;
    /** Whether this tab has loaded the JavaScript that runs a replica. */
    readonly hasCode: boolean;
    readonly onChoose: (choice: GroupChoice) => void;
    readonly onLeave: () => void;
  }
  const { groups, hasCode, onChoose, onLeave }: Props = $props();
  const { place } = $derived(groups);
  const isGathering = $derived(groups.waitsFor === 'start');
  const title = $derived(
    isGathering ? 'Form a group with your neighbours' : 'The room splits into groups',
  );
</script>

<main>
  {#if place || (groups.instruction && !isGathering)}<GroupBanner {groups} {onChoose} />{/if}
  <div class="stack loose">
    {#if isGathering && place}
      <b class="number" translate="no" aria-hidden="true">
        {place.number}
      </b>
    {:else}
      <Icon name="rings" size={56} />
    {/if}
    <h1>
      <Text value={place ? `You are in group ${place.number}` : title} />
    </h1>
    <p role="status"><Text value={describeGroupWait(groups, hasCode ? 'loaded' : 'loading')} /></p>
    {#if isGathering && place}
      <ul aria-label="Members">
        {#each place.members as { id, name } (id)}
          <li><bdi translate="no">{name}</bdi></li>
        {/each}
      </ul>
    {:else if isGathering}
      <GroupChoiceForm {groups} {onChoose} />
    {/if}
    <p class="soft">Keep this page open.</p>
  </div>
  <button class="quiet" type="button" onclick={onLeave}>Leave the room</button>
</main>

<style>
  main {
    display: flex;
    flex-direction: column;
    min-height: 100dvh;
    padding-bottom: max(var(--s2), env(safe-area-inset-bottom));
    background: var(--surface);
  }

  div {
    justify-items: center;
    max-width: 28rem;
    margin: auto;
    padding: var(--s5);
    font-size: var(--t-l);
    text-align: center;
  }

  /* A neighbour reads the number from the next seat. */
  b {
    font-size: 6rem;
    line-height: 1;
  }

  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) var(--s2);
    justify-content: center;
  }

  li {
    padding-inline: var(--s2);
    background: var(--sunken);
    border-radius: var(--radius);
  }

  h1 {
    font-size: var(--t-xl);
  }

  button {
    align-self: center;
  }
</style>
