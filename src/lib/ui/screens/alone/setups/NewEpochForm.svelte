<script lang="ts">
  import { untrack } from 'svelte';
  import { votersMinOf } from '#protocols/shared/contract/switches.ts';
  import { families, protocolNamed, type ProtocolName } from '#protocols/registry.ts';
  import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { nextClusterSetup } from './next-cluster.ts';
  import { simulatedMemberNames } from './scenarios.ts';
  import type { SimulatedCluster } from '../simulated-cluster.svelte.ts';
  import RulesPicker, { type EpochRules } from '#ui/panels/epoch/RulesPicker.svelte';

  /** The form that starts another simulated cluster. The current one stays available in the list of branches. */
  const { cluster, onClose }: { cluster: SimulatedCluster; onClose: () => void } = $props();
  const { protocol, profile, switches, roster } = untrack(() => cluster.timeline.genesis);
  const current: EpochRules<ProtocolName> = { protocol, profile, switches, bug: null };
  const size = Math.min(roster.length, simulatedMemberNames.length);
  const draft = new SheetDraft(
    'simulated-cluster',
    () => ({ rules: current, wanted: size, isCarried: true }),
    () => [current, size],
  );
  const { rules, wanted, isCarried } = $derived(draft.fields);
  const next = $derived(protocolNamed(rules.protocol));
  const votersMin = $derived(votersMinOf(next, rules.switches));
  const nodes = $derived(Math.max(votersMin, wanted));
  const { instances, isUnordered } = protocolNamed(protocol);
  // The store to carry over. There is none if the protocol does not order writes, because its replicas may diverge.
  const store = $derived(
    isUnordered ? null : instances ? cluster.carriedStore : cluster.picture.store,
  );

  function start() {
    cluster.carriedStore = isCarried ? store : null;
    const written = next.instances
      ? {}
      : { entries: cluster.carriedStore?.entries.toReversed() ?? [] };
    const plan = { ...rules, nodes, ...written };
    void cluster.open(nextClusterSetup(cluster, rules.protocol, plan));
    draft.clear();
    onClose();
  }
</script>

<label>
  <Text value="Replicas: {nodes}" />
  <input
    type="range"
    min={votersMin}
    max={simulatedMemberNames.length}
    bind:value={() => wanted, (chosen) => draft.change({ wanted: chosen })}
  />
</label>
<RulesPicker
  bind:rules={() => rules, (chosen) => draft.change({ rules: chosen })}
  {families}
  seats={nodes}
/>
{#if store}
  <div class="cards">
    <label>
      <input
        type="checkbox"
        bind:checked={() => isCarried, (isOn) => draft.change({ isCarried: isOn })}
      />
      <Text
        value={
          next.instances
            ? `Keep the keys and values that ${store.holder} holds for a later cluster`
            : `Write the keys and values that ${store.holder} holds into the new cluster`
        }
      />
    </label>
  </div>
{/if}
<button class="primary" type="button" onclick={start}>
  <Text value="Start {next.title}" />
</button>
