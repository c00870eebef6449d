<script lang="ts">
  import type { EntrySummary } from '#protocols/shared/contract/summary.ts';
  import { eraColour } from '#ui/base/kit/colours.ts';
  import type { LogCell, NotStored } from './logs.ts';
  import type { ShownValue } from '#ui/cluster/model/values.ts';
  import { roomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { firstWith, holds } from '#ui/cluster/time/run.ts';
  import { getLookBack } from '#ui/cluster/time/context.ts';
  import { duration } from '#ui/base/kit/words/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** One entry of one log: its term, in a box that is filled once this replica committed it, and dashed before. */
  interface Props {
    readonly cell: LogCell;
    /** Set only where replicas differ: which of the row's commands this one holds. */
    readonly value?: ShownValue | undefined;
    readonly notStored?: NotStored | null;
    /** In the past: after how many ms the replica removed it, if it did. */
    readonly removedAfterMs?: number | undefined;
  }
  const { cell, value, notStored = null, removedAfterMs }: Props = $props();
  const room = roomProtocol();
  const words = $derived(room.screen.terms);
  const lookBack = getLookBack();

  /** Shows the moment when the entry came up. */
  function show(entry: EntrySummary) {
    const moment = firstWith(lookBack().run, holds(entry));
    if (moment !== null) lookBack().show(moment);
  }
</script>

{#if cell.kind === 'entry'}
  <!-- It takes no focus: there are many, and the arrow keys reach all moments. -->
  <button
    class="entry"
    class:committed={cell.committed}
    class:unstored={notStored !== null}
    class:removed={removedAfterMs !== undefined}
    style:--era={eraColour(cell.entry.term, words.firstEra)}
    type="button"
    tabindex="-1"
    onmousedown={(event) => event.preventDefault()}
    onclick={() => show(cell.entry)}
  >
    <b class="number" translate="no">{words.eraMark(cell.entry.term)}</b>
    {#if value}<span class="value" translate="no" style:background={value.colour}>
        {value.name}
      </span>{/if}
    <span class="unseen"><Text value={cell.committed ? words.done : `not ${words.done}`} /></span>
  </button>
  {#if removedAfterMs !== undefined}
    <span class="later"><Text value="removed {duration(removedAfterMs)} later" /></span>
  {/if}
{:else if cell.kind === 'older'}
  <span class="entry older" class:committed={cell.committed} class:unstored={notStored !== null}>
    <span class="unseen"><Text value={cell.committed ? words.done : `not ${words.done}`} /></span>
  </span>
{/if}
{#if notStored !== null}
  <span class="later">
    <Text value={notStored === 'only in memory' ? 'not on disk' : 'lost'} />
  </span>
{/if}

<style>
  .entry {
    display: flex;
    flex-wrap: wrap;
    align-items: stretch;
    justify-content: flex-start;
    gap: 0;
    width: 100%;
    min-width: 0;
    min-height: 22px;
    padding: 1px;
    overflow: hidden;
    color: var(--on-term);
    font-size: 11px;
    line-height: 18px;
    background: none;
    border: 1.5px dashed var(--line-strong);
    border-radius: 4px;
  }

  .committed {
    padding: 0;
    line-height: 20px;
    background: var(--era);
    border: 1.5px solid var(--ink-soft);
  }

  .older {
    --era: var(--term-none);
  }

  .unstored {
    background: repeating-linear-gradient(-45deg, var(--era) 0 3px, transparent 3px 7px);
  }

  .unstored,
  .removed {
    border-color: var(--unknown);
  }

  b {
    padding: 0 2px;
    background: var(--era);
  }

  .value {
    flex: 1 1 var(--value-width);
    font-weight: var(--regular);
    letter-spacing: -0.03em;
    text-align: center;
    white-space: normal;
    overflow-wrap: anywhere;
  }

  .later {
    display: block;
    color: var(--unknown);
    font-size: 11px;
    font-weight: var(--semibold);
    line-height: 1.1;
  }
</style>
