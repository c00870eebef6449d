<script lang="ts">
  import type { FaultAction, ReplicaControls } from '#runtime/controls/actions.ts';
  import type { DeviceFaultPickerProps } from './controls-view.ts';
  import ClockFaultPicker from './device/ClockFaultPicker.svelte';
  import DiskFaultPicker from './device/DiskFaultPicker.svelte';
  import DockLineText from './DockLineText.svelte';
  import LinkFaults from './LinkFaults.svelte';
  import ReplicaButton from './ReplicaButton.svelte';
  import type { ReplicaButtonView, ReplicaControl, ReplicaPanelView } from './replica-buttons.ts';

  /** The *More faults* popover: the buttons Pause, Clock, Disk and My links, and the picker that one of them opened. */
  interface Props extends DeviceFaultPickerProps {
    readonly replica: ReplicaPanelView;
    /** Link faults use this in place of `perform`, so that the popover stays open for further changes. */
    readonly controls: ReplicaControls<FaultAction>;
  }
  const { view, seat, replica, controls, perform }: Props = $props();

  let pressed = $state<ReplicaControl | null>(null);
  const press = $derived(replica.moreButtons.find(({ control }) => control === pressed)?.press);
  const opened = $derived(press?.type === 'open' ? pressed : null);

  function onPress(button: ReplicaButtonView) {
    if (button.press.type === 'perform') perform(button.press.action);
    else pressed = opened === button.control ? null : button.control;
  }
</script>

<div class="buttons">
  {#each replica.moreButtons as button (button.control)}
    <ReplicaButton {button} isOpen={opened === button.control} onPress={() => onPress(button)} />
  {/each}
</div>
{#if opened === 'Clock'}
  <ClockFaultPicker {view} {seat} {perform} />
{:else if opened === 'Disk'}
  <DiskFaultPicker {view} {seat} {perform} />
{:else if opened === 'Links'}
  <LinkFaults peers={view.seats.filter(({ mine }) => !mine)} faults={view.faults} {controls} />
{:else}
  <div role="status">
    <DockLineText
      line={press?.type === 'refuse' ? { main: press.why, tone: 'unknown' } : replica.line}
    />
  </div>
{/if}

<style>
  /* The popover grows upwards, so these buttons stick to its bottom, where they do not move. */
  .buttons {
    position: sticky;
    z-index: 1;
    bottom: calc(-1 * var(--s3));
    display: flex;
    order: 1;
    gap: 6px;
    margin-bottom: calc(-1 * var(--s3));
    padding-block: var(--s2) var(--s3);
    background: var(--surface);
    border-top: 1px solid var(--line);
  }

  .buttons > :global(button) {
    min-height: 44px;
    font-size: var(--t-xs);
  }
</style>
