<script lang="ts">
  import type { PairingOfferView } from '#ui/cluster/status/facilitation.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Lets the founder confirm the second device: with one press or, if several sent the code, by typing its number. */
  interface Props {
    readonly offer: PairingOfferView;
    /** Resolves to `false` unless exactly one device has this number. */
    readonly onConfirm: (number: string) => Promise<boolean>;
    /** Formats a name for display. It masks the name if the audience must not read it. */
    readonly displayName: (name: string) => string;
  }
  const { offer, onConfirm, displayName }: Props = $props();
  const { isContested, only } = $derived(offer);
  const id = $props.id();
  let typed = $state('');
  let isWrong = $state(false);

  async function send(event: SubmitEvent) {
    event.preventDefault();
    isWrong = !(await onConfirm(typed));
  }

  /** Scrolls the question into view, because on a phone it may be below the visible area. */
  const reveal = (question: HTMLElement) => question.scrollIntoView({ block: 'nearest' });
</script>

<div role="status">
  {#if only}
    <p>
      <bdi><Text value={displayName(only.name)} /></bdi> has sent the code. Does
      <strong>your own</strong> device show this number?
    </p>
  {:else if isContested}
    <p>Several devices have sent the code. None of them gets anything by that.</p>
  {/if}
</div>
{#if only}
  <p class="number mono" data-device-number><Text value={only.number} /></p>
  <button class="primary" type="button" onclick={() => onConfirm(only.number)} {@attach reveal}>
    Yes, the same
  </button>
{:else if isContested}
  <form class="with-button" onsubmit={send} {@attach reveal}>
    <label for={id}>Type the number that <strong>your own</strong> device shows</label>
    <input {id} class="mono" inputmode="numeric" autocomplete="off" bind:value={typed} />
    <button class="primary" type="submit">Confirm</button>
    {#if isWrong}
      <p class="small tone-fail" role="alert">
        This number does not name one device. Check it, or cancel and use a new code.
      </p>
    {/if}
  </form>
{/if}

<style>
  .number {
    font-size: var(--t-2xl);
    font-weight: var(--bold);
    letter-spacing: 0.08em;
  }

  bdi {
    font-weight: var(--semibold);
  }
</style>
