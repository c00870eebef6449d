<script lang="ts">
  import Icon from '#ui/base/kit/Icon.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { threeTabsNames, type ThreeTabsName } from './three-tabs.ts';

  /** What each of the three tabs shows until their room is open. */
  interface Props {
    readonly own: ThreeTabsName;
    readonly present: readonly ThreeTabsName[];
    readonly addressOf: (name: ThreeTabsName) => string;
    /** Why the room does not open; empty if nothing is known. */
    readonly problem: string;
  }
  const { own, present, addressOf, problem }: Props = $props();
  const next = $derived(threeTabsNames.find((name) => !present.includes(name)));
</script>

<Page title="Tab {threeTabsNames.indexOf(own) + 1} of 3" section="rooms">
  <div class="stack loose">
    <ol class="surface">
      {#each threeTabsNames as name (name)}
        <li class="row">
          <strong translate="no">{name}</strong>
          {#if present.includes(name)}
            <span class="row tight tone-ok">
              <Icon name="check" size={16} /><Text value={name === own ? 'this tab' : 'open'} />
            </span>
          {:else}
            <span class="soft">not open yet</span>
          {/if}
        </li>
      {/each}
    </ol>
    {#if problem !== ''}
      <p class="tone-fail" role="alert"><Text value={problem} /></p>
    {:else if next}
      <a class="button primary" href={addressOf(next)} target="_blank" rel="noopener">
        <Icon name="open" /><Text value="Open tab {threeTabsNames.indexOf(next) + 1}" />
      </a>
      <p class="soft">
        Most browsers open only one tab for each press. The room starts when all three are open.
      </p>
    {:else}
      <p role="status">All three are open. The room starts…</p>
    {/if}
  </div>
</Page>

<style>
  div {
    max-width: 28rem;
  }

  li {
    justify-content: space-between;
    padding: var(--s3) var(--s4);
  }

  li + li {
    border-top: 1px solid var(--line);
  }

  a {
    min-height: 52px;
    font-size: var(--t-l);
  }
</style>
