<script lang="ts">
  import { manualFlipSwitch } from '#protocols/benor/setting.ts';
  import { detailOf } from '#protocols/benor/summary.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { OwnReplicaProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import ValueIcon from './ValueIcon.svelte';
  import { bitLabel } from './phases.ts';

  /** Shows the votes that this tab's replica has received in its current step, and its coin. */
  const { seat, seats, switches, operate }: OwnReplicaProps = $props();
  const open = $derived(seat.summary?.instances?.open);
  const detail = $derived(seat.summary ? detailOf(seat.summary) : undefined);
  const isReporting = $derived(detail?.step === 'REPORT');
  const tally = $derived(open?.tallies[isReporting ? 0 : 1]);
  const mayFlip = $derived(detail?.step === 'toss' && seat.condition === 'running');
  const shown = $derived(detail?.hasFlipped && !mayFlip ? (open?.value ?? null) : null);
</script>

{#if open && tally && open.value !== null}
  {#if switches.includes(manualFlipSwitch) || shown !== null}
    <div class="flip row loose">
      <button
        type="button"
        aria-label="Flip my coin"
        aria-disabled={!mayFlip}
        onclick={() => mayFlip && operate({ type: 'toss' })}
      >
        {#each shown === null ? ([0, 1] as const) : [shown] as value (value)}
          <ValueIcon {value} size={shown === null ? 30 : 44} />
        {/each}
      </button>
      <p role="status">
        {#if mayFlip}
          <strong>Too few propose a value, so chance decides what you want.</strong>
          <Text value="Tap the coin." />
        {:else if shown !== null}
          <Text value="Your coin shows" /> <strong><Text value={bitLabel(shown)} /></strong><Text
            value=". If all now want the same, this phase ends it."
          />
        {:else}
          <Text value="You flip the coin only if too few propose a value." />
        {/if}
      </p>
    </div>
  {/if}
  <p class="small soft">
    <Text
      value="Phase {open.phase}: {tally.votes.length} of {tally.needed}
      {isReporting ? 'reports' : 'proposals'} are in."
    />
  </p>
  <ul class="small">
    {#each seats as { id, name } (id)}
      {const vote = $derived(tally.votes.find(({ from }) => from === id))}
      <li>
        <span class={['face', { heard: vote }]} style:background={vote && eraColour(open.phase, 1)}>
          {#if vote}<ValueIcon value={vote.value} />{/if}
        </span>
        <strong><Text value={id === seat.id ? 'you' : name} /></strong>
        <span class="soft"><Text value={vote ? bitLabel(vote.value) : 'no news'} /></span>
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) var(--s3);
    margin: var(--s1) 0 var(--s2);
  }

  li {
    display: grid;
    justify-items: center;
    min-width: 4.2em;
    line-height: 1.25;
  }

  .face {
    display: grid;
    place-items: center;
    width: 32px;
    height: 32px;
    color: var(--on-term);
    border: 1.5px dashed var(--line-strong);
    border-radius: 50%;
  }

  .heard {
    border: 1.5px solid var(--ink);
  }

  .flip {
    margin-bottom: var(--s2);
  }

  button {
    flex: none;
    gap: 0;
    width: 88px;
    height: 88px;
    padding: 0;
    border: 2.5px solid var(--ink);
    border-radius: 50%;
    box-shadow: 0 4px 0 var(--ink);
  }

  /* The button uses `aria-disabled`, not `disabled`, so that it keeps the focus for the next flip. */
  [aria-disabled='true'] {
    color: var(--ink-soft);
    background: transparent;
    border: 1.5px dashed var(--line-strong);
    box-shadow: none;
    cursor: not-allowed;
  }
</style>
