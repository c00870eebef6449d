<script lang="ts">
  import { seconds } from '#protocols/shared/contract/display/words.ts';
  import type { MessageFlow, FlowParticipant, FlowStep } from './message-flow.ts';
  import { messageCountsIn, describeFlowStep, type FlowLane } from './message-flow-text.ts';
  import { watchWidth } from '#ui/base/kit/layout/watch-width.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { messageNameParts } from '#ui/cluster/diagram/message-name.ts';
  import PhaseArrows from '#ui/cluster/diagram/PhaseArrows.svelte';

  /** A sequence diagram with a lane for each participant. Time runs to the right if all steps fit, else downwards. */
  const { flow, lanes }: { flow: MessageFlow; lanes: readonly FlowLane[] } = $props();

  /** Widths in px: of the column with the lanes' names, and of one letter in a message's name. */
  const namesPx = 96;
  const letterPx = 7.5;
  const stepPx = (step: FlowStep): number =>
    Math.max(72, 16 + letterPx * Math.max(...messageCountsIn(step).map(({ name }) => name.length)));

  let width = $state(0);
  const isAcross = $derived(flow.steps.reduce((sum, step) => sum + stepPx(step), namesPx) <= width);

  const laneOf = (party: FlowParticipant) => lanes.findIndex((lane) => lane.party === party);
  const drawnLanes = $derived(
    lanes.map(({ party }) => ({ isDotted: party === 'client' || party === flow.crashed })),
  );
  const arrowsOf = ({ messages }: FlowStep) =>
    messages.map(({ from, to }) => ({
      from: laneOf(from),
      to: laneOf(to),
      isLost: to === flow.crashed,
    }));

  /** The point on the lane of `party` at the end of a step. */
  function endOf(party: FlowParticipant) {
    const lane = `${(100 * (laneOf(party) + 0.5)) / lanes.length}%`;
    return isAcross ? { x: '100%', y: lane } : { x: lane, y: '100%' };
  }
</script>

<div
  class={isAcross ? 'across' : 'down'}
  style:--lanes={lanes.length}
  {@attach watchWidth((px) => (width = px))}
>
  <ul aria-label="Who takes part">
    {#each lanes as { party, name, role } (party)}
      <li>
        <strong translate={party === 'client' ? undefined : 'no'}><Text value={name} /></strong>
        <span class={party === flow.crashed ? 'tone-fail' : 'soft'}><Text value={role} /></span>
      </li>
    {/each}
  </ul>
  <ol aria-label="Steps">
    {#each flow.steps as step, i (i)}
      <li style:flex-basis="{stepPx(step)}px">
        <p>
          {#if step.waitedTicks > 0}
            <span class="tone-unknown"><Text value="{seconds(step.waitedTicks)} later" /></span>
          {/if}
          {#each messageCountsIn(step) as { name, count } (name)}
            <span translate="no">
              <strong>
                {#each messageNameParts(name) as word, k (k)}<wbr />{word}{/each}
              </strong>
              <span class="soft">×{count}</span>
            </span>
          {/each}
          <span class="unseen"><Text value={describeFlowStep(step, flow)} /></span>
        </p>
        <div class="arrows">
          <PhaseArrows lanes={drawnLanes} arrows={arrowsOf(step)} {isAcross} />
        </div>
        <svg class="marks" aria-hidden="true">
          {#each step.deciders as party (party)}
            <svg {...endOf(party)}>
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
    --height: calc(var(--lanes) * 44px);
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
