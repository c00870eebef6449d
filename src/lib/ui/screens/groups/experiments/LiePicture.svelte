<script lang="ts">
  import type { ToldLie } from '#runtime/hall/experiment-messages.ts';
  import { noValueColour, valueColour } from '#ui/base/kit/graphics/colours.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import ReplicaSign from '#ui/cluster/signs/ReplicaSign.svelte';
  import { isLiar, namedSeatsOf, wordOfLie, wordsSaidIn } from './experiment-text.ts';
  import WordChip from './WordChip.svelte';

  /** One group's lie, from the top down: the liars, the word that each honest replica was told, and its copy. */
  interface Props {
    readonly lie: ToldLie;
    /** By seat. */
    readonly names: readonly string[];
  }
  const { lie, names }: Props = $props();
  const seats = $derived(namedSeatsOf(lie, names));
  const liars = $derived(seats.filter(isLiar));
  const leader = $derived(liars.filter(({ role }) => role === 'liar'));
  const accomplices = $derived(liars.filter(({ role }) => role === 'accomplice'));
  const honest = $derived(
    ([0, 1] as const).flatMap((version) =>
      seats.flatMap((seat) => (seat.told === version ? { ...seat, told: version } : [])),
    ),
  );
  const isForked = $derived(wordsSaidIn(lie).length > 1);
</script>

{#snippet liar({ role, name, isConvicted }: (typeof seats)[number])}
  <li class={role}>
    <ReplicaSign
      radius="1.1em"
      fill="var(--sunken)"
      role={role === 'liar' ? 'leader' : undefined}
      liar={isConvicted ? 'convicted' : 'declared'}
    >
      <span class="mask"><Icon name="mask" size="1.3em" /></span>
    </ReplicaSign>
    <bdi class="ellipsis" translate="no">{name}</bdi>
    <span class="part tone-fail"><Text value={role === 'liar' ? 'lies' : 'helps'} /></span>
  </li>
{/snippet}

<div class={['lie', { crowded: honest.length > 4 }]} style:--columns={honest.length}>
  <ul class="liars" aria-label="Liars">
    {#each [...leader, ...accomplices] as one, i (i)}{@render liar(one)}{/each}
  </ul>
  <svg viewBox="0 0 {honest.length} 1" preserveAspectRatio="none" aria-hidden="true">
    {#each honest as _, i (i)}<line x1={honest.length / 2} y1="0" x2={i + 0.5} y2="1" />{/each}
  </svg>
  <p class="label told" aria-hidden="true">was told</p>
  <p class="label says" aria-hidden="true">copy says</p>
  <ul class="honest" aria-label="Honest replicas">
    {#each honest as { name, told, says }, i (i)}
      {const word = $derived(says === null ? null : wordOfLie(lie, says))}
      {const before = $derived(honest[i - 1]?.says ?? null)}
      <li>
        <p><span class="unseen">Was told</span> <WordChip word={wordOfLie(lie, told)} /></p>
        {#if says !== null && says !== told}
          <span class="outvoted soft">outvoted</span>
        {:else}
          <Icon name="down" size="1.1em" />
        {/if}
        <div class="copy">
          <ReplicaSign
            radius="var(--radius-copy)"
            fill={word ? valueColour(word) : noValueColour}
            text={word ?? '–'}
            isWord
            {isForked}
          />
          <span class="unseen"><Text value="The copy says {word ?? 'neither word'}." /></span>
          {#if says !== null && before !== null}
            <b class={['sign', { 'tone-fail': says !== before }]} aria-hidden="true" translate="no">
              {says === before ? '=' : '≠'}
            </b>
          {/if}
        </div>
        <bdi class="ellipsis" translate="no">{name}</bdi>
      </li>
    {/each}
  </ul>
</div>

<style>
  .lie {
    --radius-copy: 1.75em;
    display: grid;
    grid-template: auto 1.7em repeat(4, auto) / auto minmax(0, 1fr);
    width: min(100%, 4.5em + max(3, var(--columns)) * 7em);
    margin-inline: auto;
    line-height: 1.2;
  }

  .liars {
    display: grid;
    grid-area: 1 / 2;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    padding-top: 1.3em;
  }

  .liars li,
  .honest li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
  }

  .liars li {
    grid-row: 1;
  }

  .liar {
    grid-column: 2;
  }

  .accomplice:nth-child(2) {
    grid-column: 3;
  }

  .mask {
    display: flex;
    color: var(--ink);
  }

  bdi {
    max-width: 95%;
    margin-top: 0.3em;
    font-weight: var(--bold);
  }

  .part {
    font-weight: var(--semibold);
  }

  svg {
    grid-area: 2 / 2;
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  line {
    stroke: var(--fail);
    stroke-width: 0.1em;
    vector-effect: non-scaling-stroke;
  }

  .label {
    grid-column: 1;
    align-self: center;
    width: 4.5em;
    color: var(--ink-soft);
  }

  .told {
    grid-row: 3;
  }

  .says {
    grid-row: 5;
  }

  .honest {
    display: grid;
    grid-area: 3 / 2 / 7;
    grid-template: subgrid / repeat(var(--columns), minmax(0, 1fr));
  }

  .honest li {
    grid-row: span 4;
    grid-template-rows: subgrid;
  }

  .outvoted {
    font-size: max(var(--t-xs), 0.8em);
  }

  .copy {
    position: relative;
    display: grid;
    place-items: center;
    width: 100%;
  }

  .sign {
    position: absolute;
    left: 0;
    font-size: 1.6em;
    translate: -50%;
  }

  .crowded {
    font-size: max(var(--t-xs), 0.76em);
  }

  @media (--phone) {
    .label {
      width: 2.4em;
      font-size: var(--t-xs);
    }

    .sign {
      font-size: 1.2em;
    }

    .crowded {
      --radius-copy: 1.5em;
      font-size: var(--t-xs);
    }

    .crowded .outvoted {
      visibility: hidden;
    }
  }
</style>
