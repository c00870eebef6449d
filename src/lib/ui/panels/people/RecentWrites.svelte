<script lang="ts">
  import { untrack } from 'svelte';
  import { hiddenTextsMax } from '#runtime/hall/group-limits.ts';
  import { allTextsFingerprint } from '#runtime/room/moderation/moderation-config.ts';
  import type { ModerationActions } from '#ui/panels/facilitator/moderation-actions.ts';
  import { hiddenTextPlaceholder } from '#runtime/room/moderation/text-tags.ts';
  import { getTextFilter } from '#ui/cluster/model/untrusted/text-filter-context.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { maskText } from './people-view.ts';

  /** The latest keys and values with their writers. The list refreshes only on request, so no row moves during a tap. */
  interface Props {
    /** The fingerprints of the texts that a facilitator has hidden. */
    readonly hidden: readonly string[];
    readonly actions: Pick<ModerationActions, 'written' | 'hide'>;
    /** Whether keys and values are masked, so that the audience cannot read them. */
    readonly isMasked: boolean;
  }
  const { hidden, actions, isMasked }: Props = $props();
  const filterText = getTextFilter();

  const rowsAtFirst = 4;
  const kinds = { key: 'key', value: 'value', words: 'words of a replica' } as const;

  let written = $state.raw(untrack(() => actions.written()));
  let isLong = $state(false);
  const first = $derived(written.filter(({ kind }) => kind !== 'words').slice(0, rowsAtFirst));
  const rows = $derived(filterText(isLong ? written : first));
  const isNearlyFull = $derived(hidden.length > 0.9 * hiddenTextsMax);
</script>

<section aria-labelledby="people-written">
  <div class="row spread">
    <h3 id="people-written">Latest keys and values</h3>
    <button class="quiet compact" type="button" onclick={() => (written = actions.written())}>
      <Icon name="restart" size={16} />Refresh
    </button>
  </div>
  {#if hidden.includes(allTextsFingerprint)}
    <p class="small tone-fail" role="status">
      This room has more to hide than it can list, so it hides all typed keys and values. To show
      them again, start a new room.
    </p>
  {:else if isNearlyFull}
    <p class="small soft" role="status">
      The list of hidden texts is nearly full. After that, this room hides all typed keys and
      values. Remove their writer instead.
    </p>
  {/if}
  <ul>
    {#each rows as { text, kind, by, fingerprints } (fingerprints[0])}
      {const isHidden = $derived(hidden.includes(fingerprints[0] ?? ''))}
      {const label = $derived(isMasked && text !== hiddenTextPlaceholder ? maskText(text) : text)}
      <li class="listed">
        <div>
          <bdi
            translate={text === hiddenTextPlaceholder ? undefined : 'no'}
            class={['mono', { soft: text === hiddenTextPlaceholder }]}
          >
            <Text value={label} />
          </bdi>
          <span class="small soft"><Text value="{kinds[kind]} {isMasked ? '' : by}" /></span>
        </div>
        {#if isHidden || text !== hiddenTextPlaceholder}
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
  .all {
    width: 100%;
  }
</style>
