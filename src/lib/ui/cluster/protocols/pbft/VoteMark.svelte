<script lang="ts">
  import type { VoteState } from './vote-matrix.ts';

  /** Shows one vote as letters, in its view's colour if it counts. The parent adds the text label. */
  interface Props {
    readonly mark: VoteState;
    readonly letters: string;
    readonly colour: string;
  }
  const { mark, letters, colour }: Props = $props();
  const counts = $derived(mark === 'counted' || mark === 'implied');
</script>

<span
  class="mark {mark}"
  style:background={counts ? colour : null}
  aria-hidden="true"
  translate="no"
>
  {#if mark === 'none'}·{:else if mark === 'conflicting'}≠ {letters}{:else}{letters}{/if}
</span>

<style>
  .mark {
    display: inline-block;
    min-width: 26px;
    padding: 0 5px;
    color: var(--on-term);
    font-size: var(--t-xs);
    font-weight: var(--bold);
    line-height: 1.45;
    text-align: center;
    border: 1.5px solid transparent;
    border-radius: 9px;
  }

  .counted {
    border-color: var(--ink);
  }

  .implied {
    border-color: var(--line-strong);
    font-weight: var(--regular);
  }

  .none {
    color: var(--ink-faint);
  }

  .early {
    color: var(--unknown);
    border: 1.5px dashed var(--unknown);
  }

  .late,
  .misled {
    color: var(--ink-soft);
    border-color: var(--line-strong);
  }

  .conflicting {
    color: var(--fail);
    background: var(--fail-wash);
    border-color: var(--fail);
  }
</style>
