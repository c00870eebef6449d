<script lang="ts">
  import type { FaultAction, ReplicaControls } from '#runtime/controls/actions.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { PopoverFocus } from '#ui/base/kit/overlays/popover.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import LiePicker from '#ui/cluster/lies/menu/LiePicker.svelte';
  import { getLieEditorOpener } from '#ui/cluster/lies/menu/lie-editor-context.ts';
  import { isLeading, type SeatView } from '#runtime/cluster/seat-view.ts';
  import type { ControlsView } from './controls-view.ts';
  import DockCard from './DockCard.svelte';
  import type { DockLine } from './dock-line.ts';
  import DockPopover from './DockPopover.svelte';
  import MoreFaults from './MoreFaults.svelte';
  import ReplicaButton from './ReplicaButton.svelte';
  import type { ReplicaButtonView, ReplicaControl, ReplicaPanelView } from './replica-buttons.ts';

  /** The card *My replica*: four fault buttons, *Messages*, a status line, and the popover that a button has opened. */
  interface Props {
    readonly view: ControlsView;
    readonly seat: SeatView;
    readonly replica: ReplicaPanelView;
    readonly controls: ReplicaControls<FaultAction>;
    /** Whether the controls are disabled because the user is viewing the past. */
    readonly isClosed: boolean;
    /** The name in the title; `null`: it is the person's own replica. */
    readonly owner: string | null;
    /** Gives the dock back to the person's own replica. Set only while another replica has it. */
    readonly onBack: (() => void) | undefined;
    readonly isDeskOpen: boolean;
    readonly onDesk: (() => void) | undefined;
  }
  const { view, seat, replica, controls, isClosed, owner, onBack, isDeskOpen, onDesk }: Props =
    $props();
  const openLieEditor = getLieEditorOpener();

  const deskButton: ReplicaButtonView = {
    control: 'Messages',
    label: 'Messages',
    icon: 'letter',
    isOpposite: false,
    press: { type: 'open' },
  };

  let card: HTMLElement;
  /** When this key changes (another epoch or seat, or a switch between live and past), the popover and refusal reset. */
  const occasion = $derived(`${view.header.epoch} ${seat.id} ${isClosed}`);
  let opened = $state<ReplicaControl | null>(null);
  let refused = $state<ReplicaControl | null>(null);
  $effect.pre(() => {
    void occasion;
    opened = null;
    refused = null;
  });

  /** Why the last press was refused. It becomes `null` as soon as the reason no longer applies. */
  const refusal = $derived.by(() => {
    const press = replica.buttons.find(({ control }) => control === refused)?.press;
    return press?.type === 'refuse' ? press.why : null;
  });
  const line = $derived.by((): DockLine => {
    if (isClosed) {
      return { main: 'You are looking back.', after: 'Press “Back to live”.', tone: 'unknown' };
    }
    return refusal === null ? replica.line : { main: refusal, tone: 'unknown' };
  });
  /** The popovers say "you" to whoever has the dock, so their titles name that replica. */
  const role = $derived(onBack ? ` as ${owner}` : '');
  /** The undo button is hidden while *More faults* is open, because that popover has the same button. */
  const undo = $derived(isClosed || opened === 'More' ? null : replica.undo);

  function onPress({ control, press }: ReplicaButtonView) {
    refused = press.type === 'refuse' ? control : null;
    opened = press.type === 'open' && opened !== control ? control : null;
    if (press.type === 'perform') controls.perform(press.action);
  }

  function pressDesk() {
    opened = null;
    onDesk?.();
  }

  export function openLies() {
    if (!isClosed) opened = 'Lie';
  }

  export function focusButton(control: ReplicaControl | null) {
    card.querySelector<HTMLElement>(`[data-control='${control}']`)?.focus({ preventScroll: true });
  }

  /** Closes the popover, and by default returns the focus to the button that opened it. */
  function close(focus: PopoverFocus = 'inside') {
    if (focus === 'inside') focusButton(opened);
    opened = null;
  }

  function perform(action: FaultAction) {
    close();
    controls.perform(action);
  }

  function writeLie() {
    close();
    openLieEditor?.();
  }

  function pressUndo() {
    if (undo) controls.perform(undo.action);
    focusButton('More');
  }

  function pressBack() {
    focusButton('More');
    onBack?.();
  }
</script>

{#snippet undoButton()}
  <button class="undo wash-unknown" type="button" onclick={pressUndo}>
    <Text value={undo?.label} />
  </button>
{/snippet}

{#snippet backButton()}
  <button
    class="back"
    type="button"
    title="Back to my replica"
    aria-label="Back to my replica"
    onclick={pressBack}
  >
    <Icon name="close" size={16} />
  </button>
{/snippet}

<div bind:this={card} onfocusout={() => (refused = null)}>
  <DockCard
    title={owner === null ? 'My replica' : `${owner}’s replica`}
    isTitleNeeded={owner !== null || undo === null}
    {line}
    isAnnounced={line.tone !== 'plain'}
    afterTitle={onBack && backButton}
    afterLine={undo ? undoButton : undefined}
  >
    {#each replica.buttons as button (button.control)}
      {#if button.control === 'More' && onDesk}
        <ReplicaButton
          button={deskButton}
          isOpen={isDeskOpen && !isClosed}
          disabled={isClosed}
          onPress={pressDesk}
        />
      {/if}
      <ReplicaButton
        {button}
        isOpen={opened === button.control}
        disabled={isClosed}
        onPress={() => onPress(button)}
      />
    {/each}
  </DockCard>
  {#if opened === 'More'}
    <DockPopover title="More faults{role}" isOpen side="left" takesFocus onClose={close}>
      <MoreFaults {view} {seat} {replica} {controls} {perform} />
    </DockPopover>
  {:else if opened === 'Lie' && view.forensics?.liar}
    <DockPopover title="Lie{role}" isOpen side="left" takesFocus sparesRing onClose={close}>
      <LiePicker
        protocol={view.header.protocol}
        liar={view.forensics.liar}
        isLeader={isLeading(seat)}
        onBehave={(behaviours) => perform({ type: 'behave', behaviours })}
        onWrite={openLieEditor && writeLie}
      />
    </DockPopover>
  {/if}
</div>

<style>
  .undo {
    border-color: currentColor;
  }

  button.back {
    padding: 0;
    color: inherit;
    background: none;
    border: 0;
    border-radius: inherit;
    aspect-ratio: 1;
  }
</style>
