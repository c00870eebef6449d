<script lang="ts">
  import type { ScenePrintout } from '#features/printer/panel-schema.ts';
  import { personColour } from '#ui/base/kit/graphics/colours.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { layoutPaper, type PrintedLine } from './printed-pages.ts';

  /**
   * Draws the printer's newest pages beside the refused lines. Each line shows its sender's colour and its fencing
   * token ("ticket"). It renders without JavaScript.
   */
  const { panel }: { readonly panel: ScenePrintout } = $props();
  const { sheets, refused, rows, columnWidth } = $derived(layoutPaper(panel));
</script>

{#snippet printedLine({ name, colour, number, token, fate }: PrintedLine)}
  <p class="line {fate}" style:--colour={personColour(colour)}>
    <bdi class="ellipsis" translate="no">{name}</bdi>
    <span><Text value="line {number}" /></span>
    {#if token > 0}
      <span class="ticket ellipsis"><Text value="ticket {token}" /></span>
    {/if}
  </p>
{/snippet}

<div
  class="roll"
  role="group"
  aria-label="The paper"
  style:--rows={rows}
  style:--column="{columnWidth.toFixed(1)}em"
>
  {#each sheets as { page, state, isContinued, lines }, i (i)}
    <div class={['sheet', state]}>
      <p class="head">
        <span><Text value={isContinued ? '…' : `Page ${page}`} /></span>
        {#if state === 'clean' || state === 'mixed'}
          <strong><Text value={state} /></strong>
        {/if}
      </p>
      {#each lines as line, k (k)}{@render printedLine(line)}{/each}
      {#if state === 'unfinished'}<p class="soft">unfinished</p>{/if}
    </div>
  {:else}
    <div class="sheet"><p class="head soft">Nothing is printed yet.</p></div>
  {/each}
  {#if refused.length > 0}
    <div class="beside">
      <p class="tone-fail"><Icon name="close" /><strong>Refused</strong></p>
      {#each refused as line (line.place)}{@render printedLine(line)}{/each}
    </div>
  {/if}
</div>

<style>
  .roll {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, var(--column)), 1fr));
    gap: 0.4em;
  }

  .sheet,
  .beside {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: 1.4em;
    gap: 0.1em;
  }

  .sheet {
    --edge-colour: var(--line-strong);

    grid-template-rows: repeat(calc(var(--rows) + 1), 1.4em);
    padding: 0.2em;
    background: var(--raised);
    border: 0.12em solid var(--edge-colour);
  }

  .sheet.clean {
    --edge-colour: var(--ok);
  }

  .sheet.mixed {
    --edge-colour: var(--fail);
  }

  .beside {
    align-content: center;
    padding-inline: 0.3em;

    :global(svg) {
      width: 1em;
      height: 1em;
    }
  }

  p {
    display: flex;
    gap: 0.35em;
    align-items: center;
    padding-inline: 0.25em;
    white-space: nowrap;
  }

  .head {
    justify-content: space-between;
    padding-right: 0;

    strong {
      padding-inline: 0.25em;
      color: var(--surface);
      background: var(--edge-colour);
      border-radius: 0.2em;
    }
  }

  .line {
    color: var(--on-term);
    background: var(--colour);
  }

  bdi {
    font-weight: var(--semibold);
  }

  /* A very long ticket number must not push the sender's name out of the line. */
  .ticket {
    flex: none;
    max-width: 45%;
    margin-left: auto;
  }

  .line.mixed,
  .refused {
    outline: 0.12em solid var(--fail);
    outline-offset: -0.06em;
    rotate: -1.5deg;
  }

  .refused {
    rotate: -4deg;
    translate: 0 0.3em;
  }

  @media (prefers-reduced-motion: no-preference) {
    .refused {
      animation: bounce 0.6s ease-out;
    }
  }

  @keyframes bounce {
    0% {
      translate: -2.5em 0.3em;
    }
  }
</style>
