<script lang="ts">
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import { bitLabel, type CoinView } from './rounds.ts';

  /** Draws a round's common coin as an envelope, with one seal for each seat's share. */
  const { envelope }: { readonly envelope: CoinView } = $props();
  const { round, seals, needed, coin, isFixed } = $derived(envelope);
  // A released coin share gets a dot, not a check mark: shares are verified only if they combine to an invalid coin.
  const marks = { given: '●', false: '✗', missing: '' };
  const words = { given: 'share given', false: 'false share', missing: 'no share yet' };
</script>

<figure
  class={['stack tight', { open: coin !== null }]}
  translate="no"
  style:--round={eraColour(round, 1)}
>
  <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
    <path d="M0 0 50 100 100 0Z" />
  </svg>
  <b class="coin">
    <span class="unseen">The coin of round {round}:</span>
    {#if coin === null}
      <span aria-hidden="true">?</span><span class="unseen">closed</span>
    {:else}
      {bitLabel(coin)}
    {/if}
  </b>
  <ul class={['wrap tight', { many: seals.length > 8 }]}>
    {#each seals as { name, mine, share }, i (i)}
      <li class={share}>
        <span class="seal" aria-hidden="true">{marks[share]}</span>
        <span class="name ellipsis">{mine ? 'you' : name}</span><span class="unseen">
          : {words[share]}
        </span>
      </li>
    {/each}
  </ul>
  <figcaption>{isFixed ? 'fixed: no shares needed' : `any ${needed} shares open it`}</figcaption>
</figure>

<style>
  figure {
    position: relative;
    justify-items: center;
    width: min(100%, 250px);
    margin: 22px auto 0;
    padding: var(--s1) var(--s2);
    font-size: var(--t-xs);
    background: var(--raised);
    border: 1.5px solid var(--ink);
    border-radius: 3px;
  }

  /* The SVG is the flap of the envelope. */
  svg {
    position: absolute;
    inset: -1px 0 auto;
    width: 100%;
    height: 44px;
    overflow: visible;
    transform-origin: top;
    transition: transform 0.4s;
  }

  .open svg {
    transform: scaleY(-0.48);
  }

  path {
    fill: var(--sunken);
    stroke: var(--ink);
    stroke-width: 1.5;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
  }

  .coin {
    position: relative;
    display: grid;
    place-items: center;
    width: 52px;
    height: 52px;
    font-size: var(--t-xl);
    background: var(--raised);
    border: 2px solid var(--ink);
    border-radius: 50%;
    box-shadow: 0 3px var(--ink);
  }

  .open .coin {
    color: var(--on-term);
    font-size: var(--t-m);
    background: var(--round);
  }

  ul {
    justify-content: center;
    margin-top: var(--s1);
  }

  li {
    display: grid;
    justify-items: center;
    width: 52px;
  }

  .many li {
    width: 34px;
  }

  .name {
    max-width: 100%;
  }

  .seal {
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    font-weight: var(--bold);
    border: 1.5px dashed var(--line-strong);
    border-radius: 50%;
  }

  .given .seal {
    color: var(--on-term);
    background: var(--round);
    border: 1.5px solid var(--ink);
  }

  .false .seal {
    color: var(--fail);
    background: var(--fail-wash);
    border: 1.5px solid var(--fail);
  }

  figcaption {
    font-weight: var(--bold);
  }
</style>
