<script lang="ts">
  import { seconds } from '#protocols/shared/contract/display/words.ts';
  import type { SceneSilence } from '#runtime/hall/cluster-scene.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Cell from '../Cell.svelte';
  import { largest } from '../sizes.ts';

  /** Draws a crash and timers over the lanes of one phase. Each timer is a bar, filled up to the moment of the timeout. */
  const { silence, isAcross }: { silence: SceneSilence; isAcross: boolean } = $props();
  const timers = $derived(silence.timers.flatMap((timer) => timer ?? []));
  const elapsedMs = $derived(largest(timers.map(({ ms, isTimeout }) => (isTimeout ? ms : 0))));
  /** The time that the phase spans. It leaves space for the word after a timeout. */
  const lengthMs = $derived(largest([1.8 * elapsedMs, ...timers.map(({ ms }) => 1.05 * ms)]));
</script>

<div class={['silence', { down: !isAcross }]}>
  {#each silence.timers as timer, place (place)}
    <div class="lane">
      {#if timer}
        <span
          class={['timer', { ended: timer.isTimeout }]}
          style:flex-basis="{(100 * timer.ms) / lengthMs}%"
          style:--elapsed="{(100 * elapsedMs) / timer.ms}%"
        >
          <Text value="{isAcross ? 'timer ' : ''}{seconds(timer.ms)}" />
        </span>
        {#if timer.isTimeout}<b>timeout</b>{/if}
      {:else if place === silence.crashed}
        <Cell cell={{ text: 'crash', state: 'fault' }} />
      {/if}
    </div>
  {/each}
</div>

<style>
  .silence {
    --time: to right;

    position: absolute;
    inset: 0;
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-rows: minmax(0, 1fr);
    font-size: 0.85em;
    white-space: nowrap;
  }

  .lane {
    display: flex;
    align-items: center;
  }

  .timer {
    flex-shrink: 0;
    min-width: 0;
    min-height: 0;
    padding: 0.15em 0.25em;
    background: linear-gradient(
      var(--time),
      var(--line) calc(var(--elapsed) - 0.15em),
      var(--ink) 0 var(--elapsed),
      var(--surface) 0
    );
    border: 0.08em dashed var(--ink-soft);
  }

  .ended {
    color: var(--surface);
    background: var(--ink);
    border-style: solid;
  }

  /* The underline joins the timer to the messages that its timeout causes. */
  b {
    flex: 1;
    padding-inline: 0.2em;
    border-bottom: 0.12em solid;
    translate: 0 calc(0.06em - 50%);
  }

  .down {
    --time: to bottom;

    grid-auto-flow: column;

    .lane {
      flex-direction: column;
    }

    b {
      border: none;
      translate: none;
    }
  }
</style>
