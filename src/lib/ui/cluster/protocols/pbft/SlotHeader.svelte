<script lang="ts">
  import type { SlotSummary } from '#protocols/pbft/summary.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { batchText } from '#ui/cluster/model/batch-text.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';

  /** The header of PBFT's vote table. It lets the user select a slot, and the replica whose knowledge is shown. */
  interface Props {
    readonly slot: SlotSummary;
    readonly colour: string;
    readonly observer: SeatView;
    readonly observers: readonly SeatView[];
    readonly hasEarlier: boolean;
    readonly hasLater: boolean;
    /** Without it, the header has no buttons. */
    readonly onStep: ((by: number) => void) | undefined;
    readonly onObserver: (id: string) => void;
  }
  const { slot, colour, observer, observers, hasEarlier, hasLater, onStep, onObserver }: Props =
    $props();
  const id = $props.id();
</script>

<header class="row wrap">
  <div class="steps">
    {#if onStep}
      <button
        class="quiet icon"
        type="button"
        aria-label="Earlier slot"
        disabled={!hasEarlier}
        onclick={() => onStep(-1)}
      >
        ‹
      </button>
    {/if}
    <h3 class="number"><Text value="Slot {slot.n}" /></h3>
    {#if onStep}
      <button
        class="quiet icon"
        type="button"
        aria-label="Later slot"
        disabled={!hasLater}
        onclick={() => onStep(1)}
      >
        ›
      </button>
    {/if}
  </div>
  <span class="view number" style:background={colour}><Text value="view {slot.view}" /></span>
  <span class="mono what">
    {#if slot.missing}
      <Text value="commands not here yet" />
    {:else}
      <Text value={batchText(slot.batch) || (slot.digest ? 'null request' : 'not known yet')} />
    {/if}
  </span>
  <span class="witness row tight">
    <label for="{id}-witness">as</label>
    <select
      id="{id}-witness"
      aria-label="As seen by"
      value={observer.id}
      onchange={({ currentTarget }) => onObserver(currentTarget.value)}
    >
      {#each observers as seat (seat.id)}
        <option value={seat.id} translate="no">{seat.name}{seat.mine ? ' (you)' : ''}</option>
      {/each}
    </select>
    <span aria-hidden="true"><Text value="sees it{observer.stale ? ', long ago' : ''}" /></span>
  </span>
</header>

<style>
  header {
    gap: 2px var(--s2);
    font-size: var(--t-s);
  }

  .steps {
    display: flex;
    align-items: center;
    margin-left: calc(-1 * var(--s1));
  }

  .steps button {
    min-width: 32px;
    min-height: 32px;
    font-size: var(--t-l);
    line-height: 1;
  }

  .steps button:disabled {
    border-color: transparent;
  }

  h3 {
    min-width: 3.6em;
    font-size: var(--t-m);
    text-align: center;
  }

  .view {
    padding: 0 7px;
    color: var(--on-term);
    font-weight: var(--bold);
    border-radius: 4px;
  }

  .what {
    min-width: 0;
    overflow-wrap: anywhere;
    font-weight: var(--semibold);
  }

  .witness {
    margin-left: auto;
    color: var(--ink-soft);
  }

  select {
    width: auto;
    max-width: 9em;
    min-height: 32px;
    padding: 0 var(--s1);
    font-size: var(--t-s);
  }

  @media (pointer: coarse) {
    .steps button,
    select {
      min-width: var(--touch);
      min-height: var(--touch);
    }
  }
</style>
