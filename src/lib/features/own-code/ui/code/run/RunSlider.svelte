<script lang="ts">
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import { termSpansOf, type RunFrame } from './frames.ts';
  import { isCrowded } from './ring-layout.ts';

  /** A slider over the whole run, with each replica's terms. */
  interface Props {
    readonly frames: readonly RunFrame[];
    readonly current: number;
    readonly onShow: (number: number) => void;
  }
  const { frames, current, onShow }: Props = $props();
  const rows = $derived(frames[0]?.step.replicas.map((_, i) => termSpansOf(frames, i + 1)) ?? []);
</script>

<div class={['strip', { crowded: isCrowded(rows.length) }]} style:--steps={frames.length}>
  {#each rows as spans, i (i)}
    <div class="terms">
      {#each spans as { term, leads, length }, k (k)}
        <span
          style:flex={length}
          style:background={leads ? 'var(--ink)' : eraColour(term, 1)}
        ></span>
      {/each}
    </div>
  {/each}
  <span class="now" style:left="{(100 * (current + 0.5)) / frames.length}%"></span>
  <input
    type="range"
    aria-label="Step"
    title="One row for each replica. A colour is a term, and the strongest bar is a leader."
    max={frames.length - 1}
    value={current}
    oninput={({ currentTarget }) => onShow(currentTarget.valueAsNumber)}
  />
</div>

<style>
  .strip {
    position: relative;
    display: grid;
    flex: 1 1 120px;
    gap: 1px;
    height: 32px;
  }

  .crowded {
    gap: 0;
  }

  .strip:has(:focus-visible) {
    outline: 2.5px solid var(--ok);
    outline-offset: 3px;
  }

  .terms {
    display: flex;
  }

  .now {
    position: absolute;
    inset-block: -4px;
    width: 5px;
    background: var(--ink);
    border: 1px solid var(--surface);
    translate: -50%;
  }

  /* Align the ends of the slider with the centres of the first and the last step. */
  input {
    position: absolute;
    top: 50%;
    left: calc(50% / var(--steps) - 8px);
    width: calc(100% - 100% / var(--steps) + 16px);
    margin: 0;
    cursor: pointer;
    opacity: 0;
    translate: 0 -50%;
  }
</style>
