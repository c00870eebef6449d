<script lang="ts">
  import type { EntrySummary } from '#protocols/shared/contract/display/summary.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import type { LogCell, NotStoredReason } from './log-rows.ts';
  import type { ValueLabel } from '#ui/cluster/model/value-labels.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { firstTimeMatching, holdsLogEntry } from '#ui/cluster/time/stage-history.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { formatDuration } from '#ui/base/kit/text/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** One cell of the log table. It shows the entry's term in a box: filled if committed, otherwise dashed. */
  interface Props {
    readonly cell: LogCell;
    /** The label of the command that this replica holds. Set only if replicas hold different commands here. */
    readonly value?: ValueLabel | undefined;
    readonly notStored?: NotStoredReason | null;
    /** While the user views the past: how many ms later the replica removed this entry, if it did. */
    readonly removedAfterMs?: number | undefined;
  }
  const { cell, value, notStored = null, removedAfterMs }: Props = $props();
  const room = getRoomProtocol();
  const terms = $derived(room.screen.terms);
  const timeTravel = getTimeTravel();

  /** Jumps to the moment at which the entry first appeared. */
  function show(entry: EntrySummary) {
    const moment = firstTimeMatching(timeTravel().run, holdsLogEntry(entry));
    if (moment !== null) timeTravel().show(moment);
  }
</script>

{#if cell.kind === 'entry'}
  <!-- Entries cannot be focused: there are too many, and the arrow keys already reach every moment. -->
  <button
    class={[
      'entry',
      {
        committed: cell.committed,
        unstored: notStored !== null,
        removed: removedAfterMs !== undefined,
      },
    ]}
    style:--era={eraColour(cell.entry.term, terms.firstEra)}
    type="button"
    tabindex="-1"
    onmousedown={(event) => event.preventDefault()}
    onclick={() => show(cell.entry)}
  >
    <b class="number" translate="no">{terms.eraLabel(cell.entry.term)}</b>
    {#if value}
      <span class="value" translate="no" style:background={value.colour}>
        {value.name}
      </span>
    {/if}
    <span class="unseen">
      <Text value={cell.committed ? terms.committedWord : `not ${terms.committedWord}`} />
    </span>
  </button>
  {#if removedAfterMs !== undefined}
    <span class="later"><Text value="removed {formatDuration(removedAfterMs)} later" /></span>
  {/if}
{:else if cell.kind === 'older'}
  <span class={['entry older', { committed: cell.committed, unstored: notStored !== null }]}>
    <span class="unseen">
      <Text value={cell.committed ? terms.committedWord : `not ${terms.committedWord}`} />
    </span>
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
    min-height: 2em;
    padding: 1px;
    overflow: hidden;
    color: var(--on-term);
    font-size: var(--entry-font, 11px);
    line-height: calc(2em - 4px);
    background: none;
    border: var(--entry-edge, 1.5px) dashed var(--line-strong);
    border-radius: 4px;
  }

  .committed {
    padding: 0;
    line-height: calc(2em - 2px);
    background: var(--era);
    border: var(--entry-edge, 1.5px) solid var(--ink-soft);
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
