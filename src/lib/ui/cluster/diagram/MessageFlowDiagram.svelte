<script lang="ts" module>
  export interface FlowDiagramLane {
    readonly name: string;
    /** A word below the name. */
    readonly role: string;
    readonly isClient: boolean;
    readonly isDown: boolean;
  }

  export interface FlowDiagramStep {
    /** The names of its messages, each with a few characters beside it, such as their count. */
    readonly names: readonly { readonly name: string; readonly aside: string }[];
    /** Stands above the names; may be empty. */
    readonly remark: string;
    /** For screen readers. */
    readonly description: string;
    /** Their ends, and the lanes with a check mark at the end of the step, are indexes into the lanes. */
    readonly arrows: ComponentProps<typeof PhaseArrows>['arrows'];
    readonly checked?: readonly number[];
    readonly background?: string;
  }
</script>

<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { watchWidth } from '#ui/base/kit/layout/watch-width.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { messageNameParts } from './message-name.ts';
  import PhaseArrows from './PhaseArrows.svelte';

  /** A sequence diagram with a lane for each participant. Time runs to the right if all steps fit, else downwards. */
  interface Props {
    readonly lanes: readonly FlowDiagramLane[];
    readonly steps: readonly FlowDiagramStep[];
    /** The distance of the lanes while time runs to the right, in px. */
    readonly lanePx?: number;
  }
  const { lanes, steps, lanePx = 44 }: Props = $props();

  /** Widths in px: of the column with the lanes' names, and of one letter in a message's name. */
  const namesPx = 96;
  const letterPx = 7.5;
  const stepPx = ({ names }: FlowDiagramStep): number => {
    const parts = names.flatMap(({ name }) => messageNameParts(name));
    return Math.max(72, 16 + letterPx * Math.max(...parts.map(({ length }) => length)));
  };

  let width = $state(0);
  const isAcross = $derived(steps.reduce((sum, step) => sum + stepPx(step), namesPx) <= width);
  const drawnLanes = $derived(lanes.map((lane) => ({ isDotted: lane.isClient || lane.isDown })));

  /** The point on a lane at the end of a step. */
  function endOf(index: number) {
    const lane = `${(100 * (index + 0.5)) / lanes.length}%`;
    return isAcross ? { x: '100%', y: lane } : { x: lane, y: '100%' };
  }
</script>

<div
  class={isAcross ? 'across' : 'down'}
  style:--height="{lanes.length * lanePx}px"
  {@attach watchWidth((px) => (width = px))}
>
  <ul aria-label="Who takes part">
    {#each lanes as { name, role, isClient, isDown }, i (i)}
      <li>
        <strong translate={isClient ? undefined : 'no'}><Text value={name} /></strong>
        <span class={isDown ? 'tone-fail' : 'soft'}><Text value={role} /></span>
      </li>
    {/each}
  </ul>
  <ol aria-label="Steps">
    {#each steps as step, i (i)}
      <li style:flex-basis="{stepPx(step)}px" style:background={step.background}>
        <p>
          {#if step.remark !== ''}
            <span class="tone-unknown"><Text value={step.remark} /></span>
          {/if}
          {#each step.names as { name, aside } (name)}
            <span translate="no">
              <strong>
                {#each messageNameParts(name) as word, k (k)}<wbr />{word}{/each}
              </strong>
              <span class="soft">{aside}</span>
            </span>
          {/each}
          <span class="unseen"><Text value={step.description} /></span>
        </p>
        <div class="arrows">
          <PhaseArrows lanes={drawnLanes} arrows={step.arrows} {isAcross} />
        </div>
        <svg class="marks" aria-hidden="true">
          {#each step.checked ?? [] as lane (lane)}
            <svg {...endOf(lane)}>
              <circle r="8" />
              <path d="M-3.5 0-1 2.5 3.5-2.5" />
            </svg>
          {/each}
        </svg>
      </li>
    {/each}
  </ol>
</div>

<style>
  .across,
  .down {
    display: grid;
    font-size: var(--t-xs);
    line-height: 1.3;
  }

  strong {
    font-weight: var(--semibold);
  }

  ul {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-rows: minmax(0, 1fr);
  }

  ul li,
  p {
    display: grid;
    align-content: center;
  }

  ol li {
    display: grid;
  }

  ol li:nth-child(even) {
    background: color-mix(in srgb, var(--page) 60%, transparent);
  }

  svg {
    grid-area: lanes;
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  .arrows {
    position: relative;
    grid-area: lanes;
    color: var(--ink-soft);
  }

  /* A check mark lies on the border between two steps, so it must be drawn above both. */
  .marks {
    z-index: 1;
  }

  .marks circle {
    fill: var(--ok);
  }

  .marks path {
    fill: none;
    stroke: var(--surface);
    stroke-width: 2;
  }

  .across {
    grid-template-columns: auto minmax(0, 1fr);
    padding-inline: var(--s4);
  }

  .across ul {
    align-self: end;
    height: var(--height);
    padding-right: var(--s3);
  }

  .across ol {
    display: flex;
  }

  .across ol li {
    flex-grow: 1;
    grid-template: 'words' 1fr 'lanes' var(--height) / minmax(0, 1fr);
    min-width: 0;
  }

  .across p {
    align-content: start;
    padding: var(--s3) 0 0 6px;
    overflow-wrap: normal;
  }

  .down {
    --words: clamp(7.5rem, 30%, 13rem);
    padding-bottom: var(--s3);
  }

  /* Keep the participants' names visible while the user scrolls through a long diagram. */
  .down ul {
    position: sticky;
    top: 0;
    z-index: 2;
    grid-auto-flow: column;
    padding: var(--s2) 0 var(--s2) var(--words);
    background: var(--surface);
    text-align: center;
  }

  .down ul li {
    align-content: start;
  }

  .down ol li {
    grid-template: 'words lanes' minmax(56px, auto) / var(--words) minmax(0, 1fr);
  }

  .down ol li > svg {
    height: 0;
    min-height: 100%;
  }

  .down p {
    padding: var(--s1) 0 var(--s1) var(--s3);
    overflow-wrap: anywhere;
  }
</style>
