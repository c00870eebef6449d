<script lang="ts">
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import type { ManualStep } from '#runtime/tab/replica/waiting-input.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import ReplicaLogAndVote from './ReplicaLogAndVote.svelte';
  import PendingStepList from './PendingStepList.svelte';
  import type { PendingStepsView } from './pending-steps.ts';

  /** In a frozen room, shows this tab's replica with the pending messages and timers that the user can trigger. */
  interface Props {
    readonly waiting: PendingStepsView<ManualStep>;
    readonly seats: readonly SeatView[];
    readonly onStep: (step: ManualStep) => void;
  }
  const { waiting, seats, onStep }: Props = $props();
  const room = getRoomProtocol();
  const seat = $derived(seats.find(({ mine }) => mine));
  const name = $derived(seat?.bot ? seat.name : 'you');
  const ids = $derived(waiting.messages.map(({ id }) => id));
  let list = $state<HTMLElement>();

  function perform(step: ManualStep) {
    // The pressed button may disappear. So the list takes the focus, and Tab goes to the next button.
    list?.focus({ preventScroll: true });
    onStep(step);
  }
</script>

<section aria-label="Waiting for you">
  <header>
    <h2><Text value="Waiting for {name}" /></h2>
    <p class="small soft number" role="status">
      <Text
        value="{pluralize(waiting.total, 'message')}, {pluralize(waiting.timers.length, 'timer')}"
      />
    </p>
  </header>
  {#if seat?.summary}<ReplicaLogAndVote summary={seat.summary} {seats} />{/if}
  <div class="list stack tight" bind:this={list} tabindex="-1">
    <PendingStepList {waiting} {name} isUnfolded onStep={perform}>
      {#if ids.length === 0}
        <p class="none small soft">
          {#if !seat}
            <Text
              value="You have no seat{room.screen.instances ? '' : ', but you can send a command'}."
            />
          {:else if seat.condition !== 'frozen'}
            <Text value="Your replica does not run." />
          {:else}
            <Text
              value="No message waits. {room.screen.instances ? 'Look' : 'Send a command, or look'}
              at the ring: a number at a replica counts its waiting messages."
            />
          {/if}
        </p>
      {:else if ids.length > 1}
        <p class="row spread small">
          <span class="soft">You choose the order. No step can be undone.</span>
          <button type="button" onclick={() => perform({ type: 'deliver', ids })}>
            <Text value="Deliver all {ids.length}" />
          </button>
        </p>
      {/if}
      {#if waiting.timers.length > 0}
        <h3 class="small">Timers <span class="soft">press one, and it expires</span></h3>
      {/if}
    </PendingStepList>
  </div>
</section>

<style>
  section {
    padding: var(--s3);
  }

  header {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
  }

  h2 {
    font-size: var(--t-m);
  }

  h3 {
    margin-top: var(--s2);
  }

  h3 span {
    font-weight: var(--regular);
  }

  .list {
    margin-top: var(--s2);
    outline: none;
  }

  .none {
    padding: var(--s3);
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius-l);
  }

  button {
    flex: none;
    padding-inline: var(--s2);
  }
</style>
