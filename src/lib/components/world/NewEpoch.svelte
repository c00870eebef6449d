<script lang="ts">
  import { untrack } from 'svelte';
  import { protocolNamed } from '#protocols/registry.ts';
  import { alone, aloneNames } from '../../view/world/scenarios.ts';
  import type { World } from '../../view/world/world.svelte.ts';
  import RulesPicker, { type Rules } from '../lobby/RulesPicker.svelte';

  /** Plans another simulated cluster. The present one stays among the branches. */
  const { world, onClose }: { world: World; onClose: () => void } = $props();
  const { protocol, profile, switches, roster } = untrack(() => world.timeline.genesis);
  let rules = $state<Rules>({ protocol, profile, switches, bug: null });
  let wanted = $state(Math.min(roster.length, aloneNames.length));
  let isCarried = $state(true);
  const { votersMin } = $derived(protocolNamed(rules.protocol));
  const nodes = $derived(Math.max(votersMin, wanted));
  const { store } = $derived(world.picture);

  function start() {
    const entries = isCarried ? store.entries.toReversed() : [];
    void world.open(alone(rules.protocol, { ...$state.snapshot(rules), nodes, entries }));
    onClose();
  }
</script>

<label>
  Replicas: {nodes}
  <input type="range" min={votersMin} max={aloneNames.length} bind:value={wanted} />
</label>
<RulesPicker bind:rules seats={nodes} />
<div class="cards">
  <label>
    <input type="checkbox" bind:checked={isCarried} />
    Write the keys and values that {store.holder} holds into the new cluster
  </label>
</div>
<button class="primary" type="button" onclick={start}>Start epoch {world.epochs.length + 1}</button>
