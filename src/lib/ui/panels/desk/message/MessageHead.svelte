<!-- @component The name of the open message, its way, and its meaning. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { RowView } from '#runtime/tab/desk-view.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { meaningOf } from '#ui/cluster/message/message-text.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';

  interface Props {
    readonly row: RowView;
    readonly nameOf: (id: ReplicaId) => string;
    /** How many other replicas there are. */
    readonly peerCount: number;
    readonly showsMeaning: boolean;
    readonly onBack: () => void;
    readonly children: Snippet;
  }
  const { row, nameOf, peerCount, showsMeaning, onBack, children }: Props = $props();
  const room = getRoomProtocol();

  const way = $derived.by(() => {
    const { state, direction, heldFor, droppedFor, peers } = row;
    const names = (ids: readonly ReplicaId[]) =>
      ids.length > 1 && ids.length === peerCount ? 'all' : formatShortList(ids.map(nameOf));
    if (direction === 'out' && heldFor.length > 0) return `held for ${names(heldFor)}`;
    if (direction === 'out' && state === 'dropped') return `dropped for ${names(droppedFor)}`;
    const route = `${direction === 'in' ? 'from' : 'to'} ${names(peers)}`;
    return state === 'passed' ? route : `${state}, ${route}`;
  });
</script>

<header class="row tight">
  <button class="quiet icon" type="button" aria-label="Back to the list" onclick={onBack}>
    <Icon name="right" />
  </button>
  <div>
    <h3><span translate="no">{row.summary?.name ?? row.kind}</span></h3>
    <span class="small soft"><Text value={way} /></span>
    {#if row.summary && showsMeaning}
      <p class="small soft"><Text value={meaningOf(row.summary, room.screen.terms)} /></p>
    {/if}
  </div>
  {@render children()}
</header>
{#if row.state === 'refused'}
  <p class="small tone-fail">
    Your replica refused this: a signature that came with it is invalid. The signers below are only
    named, not proved.
  </p>
{/if}

<style>
  div {
    flex: 1;
    min-width: 0;
    line-height: 1.3;
  }

  h3 {
    display: inline;
    margin-right: var(--s1);
    font-size: var(--t-m);
  }

  .icon {
    min-width: 32px;
    margin-left: calc(-1 * var(--s2));
    rotate: 180deg;
  }
</style>
