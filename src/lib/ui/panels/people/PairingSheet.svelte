<script lang="ts">
  import type { PairingView } from '#ui/cluster/status/facilitation.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The pairing sheet on the second device. It shows the number to compare, or else the pairing's status. */
  interface Props {
    readonly pairing: PairingView;
    readonly onClose: () => void;
  }
  const { pairing, onClose }: Props = $props();

  const sentences: Partial<Record<PairingView['step'], string>> = {
    asking: 'Asking the first device…',
    comparing: 'Confirm this number on the first device.',
    refused:
      'This device was not accepted: the code is wrong, or it has ended. Ask for a new code.',
    unanswered:
      'The first device did not answer. Check that it is in the room, and that no other device presents the lessons. ' +
      'Then ask for a new code.',
  };
  const sentence = $derived(sentences[pairing.step]);
</script>

{#if sentence}
  <Sheet title="Second device" {onClose}>
    <div class="stack loose" role="status">
      {#if pairing.step === 'comparing'}
        <p class="large mono" data-device-number>
          <Text value={pairing.number} />
        </p>
      {/if}
      <p><Text value={sentence} /></p>
    </div>
  </Sheet>
{/if}

<style>
  .large {
    font-size: var(--t-2xl);
    font-weight: var(--bold);
    letter-spacing: 0.08em;
    text-align: center;
  }
</style>
