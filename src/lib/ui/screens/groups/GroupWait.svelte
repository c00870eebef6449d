<script lang="ts">
  import type { GroupState } from '#runtime/groups/follower.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GroupBanner from './GroupBanner.svelte';
  import { describeGroupWait } from './place-text.ts';

  /** The waiting screen that a user sees after the room splits, until their group's cluster is running. */
  interface Props {
    readonly groups: GroupState;
    /** Whether this tab has loaded the JavaScript that runs a replica. */
    readonly hasCode: boolean;
    readonly onChoose: (number: number) => void;
    readonly onLeave: () => void;
  }
  const { groups, hasCode, onChoose, onLeave }: Props = $props();
  const { place } = $derived(groups);
</script>

<main>
  {#if place || groups.instruction}<GroupBanner {groups} {onChoose} />{/if}
  <div class="stack loose">
    <Icon name="rings" size={56} />
    <h1>
      <Text value={place ? `You are in group ${place.number}` : 'The room splits into groups'} />
    </h1>
    <p role="status"><Text value={describeGroupWait(groups, hasCode ? 'loaded' : 'loading')} /></p>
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

  h1 {
    font-size: var(--t-xl);
  }

  button {
    align-self: center;
  }
</style>
