<script lang="ts">
  import { seconds } from '#protocols/shared/contract/words.ts';
  import type { MessageFlow, FlowParticipant, FlowStep } from './message-flow.ts';
  import { messageCountsIn, describeFlowStep, type FlowLane } from './message-flow-text.ts';
  import { watchWidth } from '#ui/base/kit/watch-width.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** A lane for each party, and an arrow for each message. Time runs to the right if all steps fit, else downwards. */
  const { flow, lanes }: { flow: MessageFlow; lanes: readonly FlowLane[] } = $props();
  const arrow = $props.id();

  /** Pixels that the names of the lanes need, and a letter in the name of a message. */
  const namesPx = 96;
  const letterPx = 7.5;
  const stepPx = (step: FlowStep): number =>
    Math.max(72, 16 + letterPx * Math.max(...messageCountsIn(step).map(({ name }) => name.length)));

  /** A line may break between the words of `AppendEntries`. */
  const wordsOf = (name: string): string[] => name.split(/(?<=[a-z])(?=[A-Z])/);

  let width = $state(0);
  const isAcross = $derived(flow.steps.reduce((sum, step) => sum + stepPx(step), namesPx) <= width);

  /** The point on the lane of `party`, at `time` per cent of a step. */
  function point(party: FlowParticipant, time: number) {
    const place = lanes.findIndex((lane) => lane.party === party);
    const lane = `${(100 * (place + 0.5)) / lanes.length}%`;
    return isAcross ? { x: `${time}%`, y: lane } : { x: lane, y: `${time}%` };
  }

  function line(from: FlowParticipant, to: FlowParticipant) {
    const start = point(from, 0);
    const end = point(to, 100);
    return { x1: start.x, y1: start.y, x2: end.x, y2: end.y };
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
                {#each wordsOf(name) as word, k (k)}<wbr />{word}{/each}
              </strong> <span class="soft">×{count}</span>
            </span>
          {/each}
          <span class="unseen"><Text value={describeFlowStep(step, flow)} /></span>
        </p>
        <svg aria-hidden="true">
          {#if i === 0}
            <marker
              id={arrow}
              viewBox="0 0 12 6"
              refX="12"
              refY="3"
              markerWidth="12"
              markerHeight="6"
              orient="auto"
            >
              <path d="M0 0 8 3 0 6z" />
            </marker>
          {/if}
          {#each lanes as { party } (party)}
            <line
              class="lane"
              class:dotted={party === 'client' || party === flow.crashed}
              {...line(party, party)}
            />
          {/each}
          {#each step.messages as { from, to }, j (j)}
            <line class:lost={to === flow.crashed} marker-end="url(#{arrow})" {...line(from, to)} />
          {/each}
        </svg>
        <svg class="marks" aria-hidden="true">
          {#each step.deciders as party (party)}
            <svg {...point(party, 100)}>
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
  div {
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
    background: color-mix(in srgb, var(--paper) 60%, transparent);
  }

  svg {
    grid-area: lanes;
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  line {
    stroke: var(--ink-soft);
  }

  marker path {
    fill: var(--ink-soft);
  }

  .lane {
    stroke: var(--line-strong);
    stroke-opacity: 0.7;
  }

  .dotted {
    stroke-dasharray: 2 4;
  }

  .lost {
    stroke-dasharray: 4 3;
    opacity: 0.45;
  }

  /* A tick lies on the border between two steps, above both. */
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

  /* The names stay in sight beside a long run. */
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
