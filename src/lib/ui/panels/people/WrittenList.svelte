<script lang="ts">
  import { untrack } from 'svelte';
  import type { Moderating } from '#ui/panels/facilitator/moderating.ts';
  import { hiddenText } from '#ui/cluster/model/foreign/filter.ts';
  import { getShown } from '#ui/cluster/model/foreign/context.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { covered } from './people.ts';

  /** The latest keys and values with their writers. The list stands still, so that no row moves under a finger. */
  interface Props {
    /** The fingerprints of all that the facilitator has hidden. */
    readonly hidden: readonly string[];
    readonly actions: Pick<Moderating, 'written' | 'hide'>;
    /** Whether the hall must not read them. */
    readonly isCovered: boolean;
  }
  const { hidden, actions, isCovered }: Props = $props();
  const shown = getShown();

  const rowsAtFirst = 4;
  const kinds = { key: 'key', value: 'value', words: 'words of a replica' } as const;

  let written = $state.raw(untrack(() => actions.written()));
  let isLong = $state(false);
  const first = $derived(written.filter(({ kind }) => kind !== 'words').slice(0, rowsAtFirst));
  const rows = $derived(shown(isLong ? written : first));
</script>

<section aria-labelledby="people-written">
  <div class="row spread">
    <h3 id="people-written">Latest keys and values</h3>
    <button class="quiet compact" type="button" onclick={() => (written = actions.written())}>
      <Icon name="restart" size={16} />Refresh
    </button>
  </div>
  <ul>
    {#each rows as { text, kind, by, fingerprints } (fingerprints[0])}
      {@const isHidden = hidden.includes(fingerprints[0] ?? '')}
      {@const label = isCovered && text !== hiddenText ? covered(text) : text}
      <li class="listed">
        <div>
          <bdi
            translate={text === hiddenText ? undefined : 'no'}
            class="mono"
            class:soft={text === hiddenText}
          >
            <Text value={label} />
          </bdi>
          <span class="small soft"><Text value="{kinds[kind]} {isCovered ? '' : by}" /></span>
        </div>
        {#if isHidden || text !== hiddenText}
          <button
            type="button"
            aria-label={isHidden ? `Show the ${kinds[kind]} again` : `Hide ${label}`}
            onclick={() => actions.hide(fingerprints, !isHidden)}
          >
            <Text value={isHidden ? 'Show' : 'Hide'} />
          </button>
        {/if}
      </li>
    {:else}
      <li class="listed small soft">Nobody has written anything yet.</li>
    {/each}
  </ul>
  {#if written.length > first.length}
    <button
      class="quiet compact all"
      type="button"
      aria-expanded={isLong}
      onclick={() => (isLong = !isLong)}
    >
      <Text value={isLong ? 'List only the latest' : `List all ${written.length}`} />
    </button>
  {/if}
</section>

<style>
  h3 {
    font-size: var(--t-m);
  }

  .all {
    width: 100%;
  }
</style>
