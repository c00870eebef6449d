<script lang="ts">
  import type { ProtocolUiParts as Own } from '#ui/cluster/protocols/protocol-ui.ts';
  import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import ErrorBoundary from '#ui/base/kit/layout/ErrorBoundary.svelte';

  /** Loads and shows the protocol-specific detail picture. Other protocols' pictures are not downloaded. */
  interface Props {
    readonly load: Own['closeUp'];
    readonly of: Pick<ShownMoment, 'header' | 'seats' | 'slot'>;
    readonly isSaved?: boolean;
  }
  const { load, of, isSaved = false }: Props = $props();
  const wantedSlot = $derived(of.slot);
  const timeTravel = getTimeTravel();
</script>

<!-- Remount when the protocol changes, or the old picture would get the new protocol's seats during loading. -->
{#key load}
  {#await load() then { default: Detail }}
    <ErrorBoundary>
      <Detail
        seats={of.seats}
        {wantedSlot}
        switches={of.header.switches}
        time={timeTravel()}
        {isSaved}
        {Explained}
      />
    </ErrorBoundary>
  {:catch}
    <p class="small soft">This protocol’s picture could not be loaded.</p>
  {/await}
{/key}
