<script lang="ts">
  import type { SceneCell } from '#runtime/hall/cluster-scene.ts';
  import { valueColour } from '#ui/base/kit/graphics/colours.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { cellIcons } from './sizes.ts';

  /** One cell of a scene: an entry, a vote or an answer. sizes.ts computes its size. */
  interface Props {
    readonly cell: SceneCell;
    /** Whether to draw the cell as a speech bubble. */
    readonly isSaid?: boolean;
    /** Whether to draw the cell in grey, because its replica has stopped. */
    readonly isOld?: boolean;
  }
  const { cell, isSaid = false, isOld = false }: Props = $props();
  const { text, state, isValue, isWrong, was, note, isMarked } = $derived(cell);
  const icon = $derived(isWrong ? 'warning' : cellIcons[state]);
</script>

<span
  class={[
    'cell',
    isWrong ? 'wrong' : state,
    { value: isValue, marked: isMarked, said: isSaid, old: isOld },
  ]}
  style:--value={isValue ? valueColour(text.split(' = ').at(-1) ?? null) : undefined}
>
  {#if was}<s translate="no">{was}</s>{/if}
  <span class="line" translate={isValue ? 'no' : undefined}>
    {#if icon}<Icon name={icon} />{/if}<Text value={text} />
  </span>
  {#if note}
    <small><Text value={note} /></small>
  {/if}
</span>

<style>
  .cell {
    --edge-colour: var(--line-strong);
    --fill: var(--sunken);

    position: relative;
    display: grid;
    place-content: center;
    min-height: 1.6em;
    padding: 0.12em 0.25em;
    font-weight: var(--bold);
    color: var(--ink);
    text-align: center;
    background: var(--fill);
    border: 0.1em solid var(--edge-colour);
    border-radius: 0.3em;
  }

  .line {
    display: flex;
    gap: 0.05em;
    align-items: center;
    justify-content: center;

    :global(svg) {
      width: 0.9em;
      height: 0.9em;
    }

    :global(path) {
      stroke-width: 3;
    }
  }

  .sent .line {
    gap: 0.15em;

    :global(path) {
      stroke-width: 2;
    }
  }

  small {
    font-size: 0.8em;
    font-weight: var(--regular);
  }

  .plain:not(.value) {
    font-weight: var(--regular);
  }

  .done,
  .leads,
  .locked {
    --edge-colour: var(--ok);
    --fill: var(--ok-wash);
  }

  .value:is(.plain, .done, .locked, .sent) {
    --edge-colour: var(--ink);
    --fill: var(--value);

    color: var(--on-term);
  }

  .open,
  .missing {
    --fill: color-mix(in srgb, var(--value, var(--surface)) 30%, var(--surface));

    border-style: dashed;
  }

  .missing {
    font-weight: var(--regular);
    color: var(--ink-soft);
  }

  .planned {
    --edge-colour: var(--ink);
    --fill: var(--surface);

    font-style: italic;
    font-weight: var(--regular);
    border-style: dotted;
  }

  .waits {
    --edge-colour: var(--unknown);
    --fill: var(--unknown-wash);

    color: var(--unknown);
  }

  /* A wrong entry keeps the colour of its value, so that two conflicting values look different. */
  .wrong {
    --edge-colour: var(--fail);
    --fill: var(--value, var(--value-red));

    color: var(--on-term);
    outline: 0.1em solid var(--edge-colour);
  }

  .fault,
  .lost {
    --edge-colour: var(--fail);
    --fill: var(--fail);

    color: var(--surface);
  }

  .lost {
    --fill: var(--surface);

    color: var(--fail);
    border-style: dashed;
  }

  s,
  .lost .line {
    text-decoration: line-through 0.08em;
  }

  s {
    color: var(--fail);
    background: var(--surface);
    border-radius: 0.2em;
  }

  .cell.old {
    --edge-colour: var(--line-strong);
    --fill: var(--sunken);

    color: var(--ink-soft);
    filter: grayscale(1);
  }

  /* Highlight with an outline and keep the border, so that a dashed (uncommitted) entry does not look final. */
  .marked:not(.wrong) {
    outline: 0.17em solid var(--term-5);
  }

  .said {
    border-radius: 0.7em;
  }

  .said::before {
    position: absolute;
    bottom: calc(100% + 0.05em);
    left: calc(50% - 0.3em);
    content: '';
    border: solid transparent;
    border-width: 0 0.3em 0.35em;
    border-bottom-color: var(--edge-colour);
  }
</style>
