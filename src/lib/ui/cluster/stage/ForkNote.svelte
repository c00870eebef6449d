<script lang="ts">
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { describeForkPosition, isForkOfLogs } from '#runtime/forks/fork-detector.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';

  /** Lists which replicas report which digest for a forked index. Unsigned digests convict nobody (DK5). */
  const { seats }: { readonly seats: readonly SeatView[] } = $props();
  const fork = $derived(seats.find((seat) => seat.fork)?.fork);
  const sides = $derived.by(() => {
    const all = fork?.sides ?? [];
    return all.map(({ digest, seats: ids }) => {
      const names = seats.filter(({ id }) => ids.includes(id)).map(({ name }) => name);
      return { digest, names: formatShortList(names, 4) };
    });
  });
  const isOnTwoSides = $derived(
    seats.some(
      ({ id }) => (fork?.sides ?? []).filter((side) => side.seats.includes(id)).length > 1,
    ),
  );
</script>

{#if fork}
  {const opening = $derived(isForkOfLogs(fork) ? 'A fork: replicas' : 'Replicas')}
  <div class="wash-fail small" role="group" aria-label="Replicas disagree">
    <p>
      <strong><Text value="{opening} disagree on {describeForkPosition(fork)}." /></strong>
    </p>
    <ul class="wrap">
      {#each sides.slice(0, 4) as { digest, names } (digest)}
        <li><Text value="{names}:" /> <span class="mono" translate="no">{digest}</span></li>
      {/each}
    </ul>
    <p>
      <Text
        value="These digests have no signatures, so they convict nobody.
        {isOnTwoSides ? 'A replica on two sides has executed both, one after a restart.' : ''}"
      />
    </p>
  </div>
{/if}

<style>
  div {
    flex: none;
    margin-bottom: var(--s2);
    padding: var(--s2) var(--s3);
    line-height: 1.3;
    border-radius: var(--radius);
    overflow-wrap: anywhere;
  }

  ul {
    gap: 0 var(--s4);
  }

  ul,
  ul + p {
    color: var(--ink);
  }
</style>
