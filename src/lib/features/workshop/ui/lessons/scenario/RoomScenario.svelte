<script lang="ts">
  import { ScenarioPlayer } from './scenario-player.svelte.ts';
  import ScenarioBoard from './ScenarioBoard.svelte';

  /** Each screen that draws the scenario of a room simulates it by itself. The same script gives the same run. */
  const { route, stop, large }: { route: string; stop: number; large: boolean } = $props();
  const address = $derived(route);
  const opening = $derived.by(() => {
    const [, protocol = '', name = ''] = address.split('/');
    return ScenarioPlayer.open(protocol, name);
  });
</script>

{#await opening}
  <p class="soft" role="status">Loading the scenario…</p>
{:then player}
  {#key player}<ScenarioBoard {player} {stop} {large} />{/key}
{:catch}
  <p role="alert">The scenario did not load.</p>
{/await}

<style>
  p {
    place-self: center;
  }
</style>
