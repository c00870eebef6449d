<script lang="ts">
  import { autoWriterAction } from './script-actions.ts';
  import { endpointNameIn } from './script-text.ts';
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The client that keeps writing: what it does, and a button that stops or starts it. Nothing in a run without one. */
  const { cluster }: { cluster: SimulatedCluster } = $props();
  const { writer } = $derived(cluster.frame);
  const { script, harness } = $derived(cluster.timeline);
  const name = $derived(writer && endpointNameIn(script, script.world.nodes + writer.client));
  const labels = $derived(
    harness.protocol.instances
      ? { on: 'Replicas get random inputs.', off: 'Only you give inputs.', what: 'inputs' }
      : { on: `${name} keeps writing.`, off: `${name} has stopped.`, what: 'writing' },
  );
</script>

{#if writer}
  {@const { client, isOn, last } = writer}
  <div class="row spread small" role="group" aria-label="The client that keeps writing">
    <div>
      <p><Text value={isOn ? labels.on : labels.off} /></p>
      {#if last}
        <p class="soft">
          <code translate="no">{last.text}</code>
          <span class:tone-ok={last.state === 'done'}><Text value={last.state} /></span>
        </p>
      {/if}
    </div>
    <button
      type="button"
      onclick={() => cluster.act(autoWriterAction(client, isOn ? 'off' : 'on'))}
    >
      <Icon name={isOn ? 'pause' : 'play'} /><Text
        value={isOn ? `Stop ${labels.what}` : `Start ${labels.what}`}
      />
    </button>
  </div>
{/if}

<style>
  button {
    flex: none;
  }
</style>
