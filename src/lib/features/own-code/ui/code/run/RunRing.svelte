<script lang="ts">
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import SceneNode from '#ui/cluster/scene/SceneNode.svelte';
  import { messageArrowsOf, type MessageArrow } from './message-arrows.ts';
  import type { RunFrame } from './frames.ts';
  import { isCrowded, ringLayoutOf } from './ring-layout.ts';
  import { describeRoles } from './step-text.ts';

  /** The replicas after a step, with the messages between them. */
  const { frame }: { readonly frame: RunFrame } = $props();
  const { replicas, cutOff, replica: actor } = $derived(frame.step);
  let width = $state(0);
  let height = $state(0);

  /** How far a message's label is shifted to the right of its link, in px. This leaves room for the answer. */
  const lane = 10;
  const nameHeight = 24;
  /**
   * The minimum vertical offset of a label from the middle of its link, in px. It keeps the labels of a request and its
   * answer from overlapping.
   */
  const riseMin = 11;

  const crowded = $derived(isCrowded(replicas.length));
  const { disc, places } = $derived(ringLayoutOf(replicas.length, width, height));
  const placeOf = (replica: number) => places[replica - 1] ?? { x: 0, y: 0 };
  const links = $derived(
    crowded
      ? []
      : replicas.flatMap((_, i) => replicas.slice(0, i).map((_, k) => [k + 1, i + 1] as const)),
  );

  function courseOf({ from, to }: MessageArrow) {
    const a = placeOf(from);
    const b = placeOf(to);
    const angle = Math.atan2(b.y - a.y, b.x - a.x);
    // Shorten an arrow from below, so that it does not cross the name under its receiver. S1 has its name at the side.
    const covered = to === 1 || crowded ? 0 : nameHeight * Math.max(0, -Math.sin(angle));
    const length = Math.hypot(b.x - a.x, b.y - a.y) - covered;
    const down = (b.y - a.y) * 0.05 + Math.cos(angle) * lane;
    return {
      length,
      transform: `translate(${a.x} ${a.y}) rotate(${(angle * 180) / Math.PI})`,
      x: a.x + (b.x - a.x) * 0.55 - Math.sin(angle) * lane,
      y: (a.y + b.y) / 2 + Math.sign(down) * Math.max(riseMin, Math.abs(down)),
    };
  }
  const arrows = $derived(
    messageArrowsOf(frame).map((arrow) => ({ ...arrow, ...courseOf(arrow) })),
  );
  /** The arrows that get a label. In a crowded ring, these are only the arriving message and one sent message. */
  const named = $derived.by(() => {
    if (!crowded) return arrows;
    const arrived = arrows.filter(({ fate }) => fate === 'arrived');
    const left = arrows.filter(({ fate }) => fate === 'sent' || fate === 'lost');
    return [...left.slice(left.length >> 1).slice(0, 1), ...arrived];
  });
  const description = $derived(
    replicas.map(({ role, term }, i) => `S${i + 1}: ${role} in term ${term}.`).join(' '),
  );
</script>

<div
  class={['ring', { crowded }]}
  style:--disc="{disc}px"
  role="img"
  aria-label={description}
  bind:clientWidth={width}
  bind:clientHeight={height}
>
  <svg>
    {#each links as [a, b] (`${a} ${b}`)}
      <path
        class={['link', { cut: cutOff.includes(a) || cutOff.includes(b) }]}
        d="M{placeOf(a).x} {placeOf(a).y}L{placeOf(b).x} {placeOf(b).y}"
      />
    {/each}
    {#each arrows as { from, to, fate, length, transform } (`${from} ${to}`)}
      <g class={fate} {transform}>
        <path class="shaft" d="M{disc / 2 + 1} 5H{length - disc / 2 - 9}" />
        <path class="head" d="M{length - disc / 2 - 4} 5l-9 -4v8z" />
      </g>
    {/each}
  </svg>
  <p class="soft">The number is the term.</p>
  {#each replicas as { role, term }, i (i)}
    {const { x, y } = $derived(placeOf(i + 1))}
    <div
      class={[
        'replica',
        {
          top: i === 0 && !crowded,
          leads: role === 'leader',
          away: crowded && cutOff.includes(i + 1),
          acts: frame.number > 0 && actor === i + 1,
          fails: frame.failure?.replica === i + 1,
        },
      ]}
      style:left="{x}px"
      style:top="{y}px"
      style:--angle="{i / replicas.length}turn"
    >
      <span class="disc">
        <SceneNode
          seat={{
            condition: 'running',
            lead: role === 'leader' ? 'leads' : null,
            liar: null,
            era: term,
          }}
        />
      </span>
      {#if crowded}
        <span class="outside" translate="no">S{i + 1}</span>
      {:else}
        <span class="name"><strong translate="no">S{i + 1}</strong> <Text value={role} /></span>
        {#if cutOff.includes(i + 1)}<span class="name tone-fail">cut off</span>{/if}
      {/if}
    </div>
  {/each}
  {#each named as { from, to, fate, label, term, x, y } (`${from} ${to}`)}
    <span
      class="message {fate}"
      style:left="{x}px"
      style:top="{y}px"
      style:--term={eraColour(term, 1)}
    >
      <span translate="no">{label}</span>
      {#if fate === 'lost'}<span class="tone-fail">lost</span>{/if}
    </span>
  {/each}
</div>
{#if crowded}
  <div class="roles small"><Text value={describeRoles(frame)} /></div>
{/if}

<style>
  .ring {
    position: relative;
    flex: 1;
    min-height: var(--ring-height);
    overflow: hidden;
    font-size: var(--t-xs);
    line-height: 1.25;
  }

  .crowded {
    min-height: 320px;
  }

  .roles {
    padding: 0 var(--s3) var(--s2);
  }

  svg {
    position: absolute;
    width: 100%;
    height: 100%;
  }

  p {
    position: absolute;
    top: var(--s2);
    left: var(--s3);
    width: 7em;
  }

  .link {
    stroke: var(--line);
  }

  .cut {
    stroke: var(--fail);
    stroke-dasharray: 4;
  }

  g {
    color: var(--ink-soft);
    stroke-width: 1.25;
  }

  g.arrived {
    color: var(--ink);
    stroke-width: 2.5;
  }

  g.lost,
  g.waiting {
    color: var(--line-strong);
  }

  .shaft {
    stroke: currentColor;
  }

  .lost .shaft {
    stroke-dasharray: 3;
  }

  .head {
    fill: currentColor;
  }

  .replica {
    position: absolute;
    display: grid;
    justify-items: center;
    translate: -50% calc(var(--disc) / -2);
  }

  .disc {
    display: flex;
    margin-bottom: 3px;
    border-radius: 50%;
  }

  .acts .disc {
    box-shadow: 0 0 0 4px var(--unknown);
  }

  .fails .disc {
    box-shadow: 0 0 0 4px var(--fail);
  }

  .name {
    padding-inline: 2px;
    white-space: nowrap;
    background: var(--surface);
  }

  .top .name {
    position: absolute;
    top: -4px;
    left: calc(100% + 6px);
  }

  .top .name + .name {
    top: -19px;
  }

  .outside {
    --distance: calc(var(--disc) / 2 + 14px);

    position: absolute;
    top: calc(var(--disc) / 2 - var(--distance) * cos(var(--angle)));
    left: calc(50% + var(--distance) * sin(var(--angle)));
    translate: -50% -50%;
  }

  .crowded :is(.leads, .acts, .fails) {
    z-index: 1;
    font-weight: var(--bold);
  }

  .leads .outside {
    --distance: calc(var(--disc) / 2 + 14px + max(0px, 10px * cos(var(--angle))));
  }

  .away .disc {
    opacity: 0.4;
  }

  .message {
    position: absolute;
    padding: 0 5px;
    color: var(--on-term);
    white-space: nowrap;
    background: var(--term);
    border: 1px solid var(--ink);
    border-radius: 1em;
    translate: -50% -50%;
  }

  .message.arrived {
    font-weight: var(--bold);
    border-width: 2px;
  }

  .message.lost,
  .message.waiting {
    color: var(--ink-soft);
    background: var(--surface);
    border-color: var(--line-strong);
  }

  .message.lost {
    border-style: dashed;
  }
</style>
