<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import { readStageClock } from '#ui/cluster/time/stage-clock.ts';
  import { chosenAndKnownTimes } from './ballot-grid.ts';

  /** A stopwatch that runs from the moment when a value is chosen until the first replica learns it. */
  const { time, slot }: Pick<ProtocolDetailProps, 'time'> & { readonly slot: number } = $props();

  const tickMs = 100;
  let now = $derived(readStageClock(time.clock));
  const { chosenAt, knownAt } = $derived(
    chosenAndKnownTimes(time.run.moments, slot, readStageClock(time.clock)),
  );
  const ms = $derived(chosenAt === null ? 0 : Math.max(0, (knownAt ?? now) - chosenAt));

  $effect(() => {
    if (knownAt !== null || time.clock.rate === 0) return;
    const timer = setInterval(() => (now = readStageClock(time.clock)), tickMs);
    return () => clearInterval(timer);
  });
</script>

{#if knownAt === null || ms > 0}
  <span role="timer">
    <Text value={knownAt === null ? 'Unknown for' : 'It was unknown for'} />
    <b><Text value="{(ms / 1_000).toFixed(1)} s" /></b>
  </span>
{/if}

<style>
  b {
    color: var(--ok);
    font-size: var(--t-l);
    font-variant-numeric: tabular-nums;
  }
</style>
