<script lang="ts">
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import EmptyStoreWarning from './EmptyStoreWarning.svelte';
  import type { RollCallView } from './roll-call-view.ts';
  import RollCallReminder from './RollCallReminder.svelte';

  /** A roll call on a facilitator's screen: the number of answers to confirm, and the code if this tab collects them. */
  interface Props {
    readonly rollCall: RollCallView;
    readonly actions: Pick<FacilitatorActions, 'finishRollCall' | 'cancelRollCall'>;
  }
  const { rollCall, actions }: Props = $props();
  let isOpen = $state(true);
  const { code, count, counterName, isConfirmed } = $derived(rollCall);
  const isExpired = $derived(count?.secondsLeft === 0);
</script>

{#if isOpen}
  <Sheet title="Roll call" onClose={() => (isOpen = false)} full={code !== null}>
    <div class={['stack loose', { wall: code !== null }]}>
      {#if isExpired}
        <p>The code has expired. For a new one, cancel and start again.</p>
      {:else if code === null}
        <p><Text value="The code is on the screen of {counterName}." /></p>
      {:else}
        <p>To stay in the room, type this code on your device:</p>
        <p class="code mono" data-roll-call-code translate="no">
          {code.slice(0, 4)}
          {code.slice(4)}
        </p>
      {/if}
      {#if count}
        <p class="number">
          <strong><Text value="{count.answered} answered, {count.missing} did not." /></strong>
          {#if !isExpired}
            <span class="soft">
              <Text value="{count.secondsLeft} s left." />
            </span>
          {/if}
        </p>
      {:else}
        <p class="tone-unknown" role="status">
          <Text value="Waiting for the tab of {counterName}…" />
        </p>
      {/if}
      <p class="soft">
        If more have answered than there are people, a script has the code. Those who are removed
        lose their votes, names, values and seats.
      </p>
      {#if count?.emptiesStore}<EmptyStoreWarning />{/if}
      <div class="row wrap">
        <button type="button" onclick={actions.cancelRollCall}>Cancel</button>
        <button
          class="danger"
          type="button"
          disabled={!count || isConfirmed}
          onclick={actions.finishRollCall}
        >
          <Text
            value={
              count ? `Keep these ${count.answered}, remove all others` : 'Waiting for the count'
            }
          />
        </button>
      </div>
    </div>
  </Sheet>
{:else}
  <RollCallReminder label="Show the roll call" onOpen={() => (isOpen = true)} />
{/if}

<style>
  .wall {
    place-content: safe center;
    justify-items: center;
    gap: 0.6em;
    overflow-y: auto;
    font-size: clamp(1rem, 2.2vw, 2.5rem);
    text-align: center;
  }

  .wall p {
    max-width: 40em;
  }

  .wall .row {
    gap: 0.6em;
    justify-content: center;
  }

  .wall button {
    padding: 0.4em 0.8em;
    font-size: inherit;
  }

  .code {
    font-size: min(13vw, 26dvh);
    font-weight: var(--bold);
    line-height: 1.1;
    white-space: nowrap;
  }
</style>
