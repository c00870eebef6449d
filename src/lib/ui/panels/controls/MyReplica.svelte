<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import type { ReplicaAction, ReplicaControls } from '#runtime/controls/actions.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import ErrorBoundary from '#ui/base/kit/ErrorBoundary.svelte';
  import LiePicker from '#ui/cluster/lies/LiePicker.svelte';
  import { getLieEditorOpener } from '#ui/cluster/lies/lie-editor-context.ts';
  import { eraOf } from '#ui/cluster/model/consensus-instances.ts';
  import { isLeading, type SeatView } from '#ui/cluster/model/seat-view.ts';
  import { seatStatusText } from '#ui/cluster/model/seat-text.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import {
    withPressRefused,
    type ReplicaButtonView,
    type FaultPickerName,
    type ReplicaPanelView,
  } from './replica-buttons.ts';
  import ClockFaultPicker from './device/ClockFaultPicker.svelte';
  import DiskFaultPicker from './device/DiskFaultPicker.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import UnstoredWrites, { showsUnstoredWrites } from './device/UnstoredWrites.svelte';
  import ReplicaButton from './ReplicaButton.svelte';
  import type { ControlsView } from './controls-view.ts';

  /** The six buttons of this tab's replica, their forecast, and the choice that one of them has opened. */
  interface Props {
    readonly view: ControlsView;
    readonly seat: SeatView;
    readonly replica: ReplicaPanelView;
    readonly controls: ReplicaControls;
    /** Why no button acts now; `null` if they do. */
    readonly closedBecause: string | null;
  }
  const { view, seat, replica, controls, closedBecause }: Props = $props();
  const id = $props.id();
  const room = getRoomProtocol();
  const openWriter = getLieEditorOpener();
  const terms = $derived(room.screen.terms);
  const buttons = $derived(
    replica.buttons.map((button) => withPressRefused(button, closedBecause)),
  );
  const { count, outcome } = $derived(replica.forecast);

  /** A phone has no room below the buttons, so the unstored writes of a lying disk replace the forecast. */
  const phone = new MediaQuery(media.phone);

  let panel: HTMLElement;
  let opened = $state<FaultPickerName | null>(null);
  let refused = $state<ReplicaButtonView['control'] | null>(null);
  const choice = $derived(closedBecause === null ? opened : null);
  /** It goes away with its reason. */
  const refusal = $derived.by(() => {
    const press = buttons.find(({ control }) => control === refused)?.press;
    return press?.type === 'refuse' ? press.why : '';
  });

  function onPress({ control, press }: ReplicaButtonView) {
    refused = press.type === 'refuse' ? control : null;
    opened = press.type === 'open' && opened !== press.choice ? press.choice : null;
    if (press.type === 'perform') controls.perform(press.action);
  }

  export function open(next: FaultPickerName) {
    opened = next;
  }

  /** The keyboard goes on from the button that opened the choice. */
  function close() {
    panel.querySelector<HTMLElement>(`[data-control='${opened}']`)?.focus({ preventScroll: true });
    opened = null;
  }

  function perform(action: ReplicaAction) {
    close();
    controls.perform(action);
  }

  function writeLie() {
    close();
    openWriter?.();
  }

  function onkeydown(event: KeyboardEvent) {
    if (event.key !== 'Escape' || choice === null) return;
    event.preventDefault();
    close();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (Esc closes the choice, from any of its parts) -->
<section class="my-replica surface stack" aria-label="My replica" bind:this={panel} {onkeydown}>
  <header class="row spread">
    <h2>My replica</h2>
    <p class="small soft number ellipsis">
      <strong translate="no">{seat.name}</strong>
      <Text
        value="· {seatStatusText(seat, terms)}
          {seat.summary && seat.summary.keys === undefined
          ? `· ${terms.era} ${eraOf(seat.summary)}`
          : ''}"
      />
    </p>
  </header>
  <div class="buttons">
    {#each buttons as button (button.control)}
      <ReplicaButton
        {button}
        isOpen={choice === button.control}
        describedBy="{id}-forecast"
        onPress={() => onPress(button)}
      />
    {/each}
  </div>
  <div id="{id}-forecast" class="forecast small number" class:replaced={choice !== null}>
    <p class="tone-unknown refusal" role="status"><Text value={refusal} /></p>
    {#if refusal === '' && phone.current && showsUnstoredWrites(seat)}
      <UnstoredWrites {seat} />
    {:else if refusal === ''}
      <p><Text value={count} /> <strong><Explained text={outcome} /></strong></p>
    {/if}
  </div>
  {#if choice !== null}
    <div class="choice stack" role="group" aria-label={choice}>
      <div class="title row spread">
        <h2><Text value={choice} /></h2>
        <button class="quiet" type="button" onclick={close}>Cancel</button>
      </div>
      <ErrorBoundary>
        {#if choice === 'Clock'}
          <ClockFaultPicker {view} {seat} {perform} />
        {:else if choice === 'Disk'}
          <DiskFaultPicker {view} {seat} {perform} />
        {:else if view.forensics?.liar}
          <LiePicker
            protocol={view.header.protocol}
            liar={view.forensics.liar}
            isLeader={isLeading(seat)}
            onBehave={(behaviours) => perform({ type: 'behave', behaviours })}
            onWrite={openWriter && writeLie}
          />
        {/if}
      </ErrorBoundary>
    </div>
  {/if}
</section>

<style>
  section {
    grid-template-columns: minmax(0, 1fr);
    padding: var(--s2) var(--s3) var(--s3);
  }

  h2 {
    flex: none;
    font-size: var(--t-m);
  }

  header strong {
    color: var(--ink);
  }

  .buttons {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 6px;
  }

  .forecast {
    line-height: 1.3;
  }

  .forecast strong,
  .refusal {
    font-weight: var(--semibold);
  }

  .choice {
    grid-template-columns: minmax(0, 1fr);
  }

  /* A choice has its own forecast, and the button above it is its title. */
  @media (--not-phone) {
    .replaced,
    .title {
      display: none;
    }
  }

  @media (--phone) {
    section {
      gap: var(--s1);
      padding: 0;
      background: none;
      border: 0;
    }

    /* The thumb does not cover the forecast. It has room for two lines, so that the buttons keep their places. */
    header,
    .forecast {
      order: -1;
    }

    .forecast {
      --tray-padding: 0 var(--s2);
      align-content: center;
      min-height: 2lh;
    }

    /* A choice lies over the buttons and the bars. The ring stays in sight. */
    .choice {
      position: fixed;
      inset: auto 0 0;
      z-index: 6;
      max-height: 66dvh;
      padding: 0 var(--s3) max(var(--s3), env(safe-area-inset-bottom));
      overflow: auto;
      overscroll-behavior: contain;
      background: var(--surface);
      border-top: 1px solid var(--line-strong);
      border-radius: var(--radius-l) var(--radius-l) 0 0;
      box-shadow: var(--lift);
    }

    .title {
      margin: 0 calc(-1 * var(--s3)) calc(-1 * var(--s2)) 0;
    }

    .title h2 {
      font-size: var(--t-l);
    }
  }

  @media (--phone-sideways) {
    .choice {
      inset: 0 0 0 48vw;
      align-content: start;
      max-height: none;
      padding-right: max(var(--s3), env(safe-area-inset-right));
      border-radius: 0;
    }
  }
</style>
