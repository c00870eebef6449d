<script lang="ts">
  import { writerAction } from './actions.ts';
  import { nameIn } from './words.ts';
  import type { World } from './world.svelte.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The client that keeps writing: what it does, and a button that stops or starts it. Nothing in a run without one. */
  const { world }: { world: World } = $props();
  const { writer } = $derived(world.frame);
  const { script, harness } = $derived(world.timeline);
  const name = $derived(writer && nameIn(script, script.world.nodes + writer.client));
  const words = $derived(
    harness.protocol.instances
      ? { on: 'Replicas get random inputs.', off: 'Only you give inputs.', what: 'inputs' }
      : { on: `${name} keeps writing.`, off: `${name} has stopped.`, what: 'writing' },
  );
</script>

{#if writer}
  {@const { client, isOn, last } = writer}
  <div class="row spread small" role="group" aria-label="The client that keeps writing">
    <div>
      <p><Text value={isOn ? words.on : words.off} /></p>
      {#if last}
        <p class="soft">
          <code translate="no">{last.text}</code>
          <span class:tone-ok={last.state === 'done'}><Text value={last.state} /></span>
        </p>
      {/if}
    </div>
    <button type="button" onclick={() => world.act(writerAction(client, isOn ? 'off' : 'on'))}>
      <Icon name={isOn ? 'pause' : 'play'} /><Text
        value={isOn ? `Stop ${words.what}` : `Start ${words.what}`}
      />
    </button>
  </div>
{/if}

<style>
  button {
    flex: none;
  }
</style>
