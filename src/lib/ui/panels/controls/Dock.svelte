<script lang="ts">
  import { flushSync } from 'svelte';
  import type { FaultAction, ReplicaControls } from '#runtime/controls/actions.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import Write from './commands/Write.svelte';
  import type { ControlsView } from './controls-view.ts';
  import type { DockedReplica } from './docked-replica.ts';
  import KeepWritingSwitch from './KeepWritingSwitch.svelte';
  import MyPart from './MyPart.svelte';
  import MyReplica from './MyReplica.svelte';

  /**
   * The dock holds the fixed controls: *My replica*, and *Write* or *My part*. Its height depends only on the window's
   * size. Its popovers open above it, so no ancestor may clip it.
   */
  interface Props {
    readonly view: ControlsView;
    readonly controls: ReplicaControls;
    /** The past moment that the user is viewing in a room, or `null` when live. The controls are disabled in the past. */
    readonly past: StagePicture | null;
    /** The replica's name for the title, if one person controls several replicas. A bot's name is shown by default. */
    readonly owner?: string | undefined;
    /** Set while another replica than the person's own has the replica card. `onBack` takes it back. */
    readonly docked?:
      | (DockedReplica & ReplicaControls<FaultAction> & { readonly onBack: () => void })
      | null;
    /** Shows the switch *Keep writing*, in a wide window. `view.header.writing` is its state. */
    readonly onKeepWriting?: ((isOn: boolean) => void) | undefined;
    /** A hint shown after “Choose your input”, for protocols without a log. */
    readonly inputHint?: string | undefined;
    readonly isDeskOpen?: boolean;
    /** Opens or closes the message desk. Without it, the dock has no button *Messages*. */
    readonly onDesk?: (() => void) | undefined;
  }
  const {
    view,
    controls,
    past,
    owner,
    docked,
    onKeepWriting,
    inputHint = '',
    isDeskOpen = false,
    onDesk,
  }: Props = $props();
  const room = getRoomProtocol();
  const { instances } = $derived(room.screen);
  const cardView = $derived({ ...view, ...docked?.view });
  const seat = $derived(cardView.seats.find(({ mine }) => mine));
  let card: MyReplica | undefined = $state();
  let write: Write | undefined = $state();

  export function focusCommand() {
    write?.focus();
  }

  export function focusDeskButton() {
    card?.focusButton('Messages');
  }

  /** Opens the sheet of lies for the replica that has the dock, even if it has only just got it. */
  export function openLies() {
    // A change of the replica closes the card's popovers, so it must come first.
    flushSync();
    card?.openLies();
  }
</script>

{#snippet keepWriting()}
  {#if onKeepWriting}
    <fieldset class="keep-writing" disabled={past !== null}>
      <KeepWritingSwitch
        isOn={view.header.writing !== 'off'}
        blocker={view.header.writingBlocker}
        onChange={onKeepWriting}
      />
    </fieldset>
  {/if}
{/snippet}

<div class="dock">
  <section
    class={['mine surface', { docked }]}
    aria-label={docked ? `${docked.seat.name}’s replica` : 'My replica'}
  >
    {#if seat && cardView.replica}
      <MyReplica
        bind:this={card}
        view={cardView}
        {seat}
        replica={cardView.replica}
        controls={docked ?? controls}
        isClosed={past !== null}
        owner={owner ?? (docked || seat.bot !== '' ? seat.name : null)}
        onBack={docked?.onBack}
        {isDeskOpen}
        {onDesk}
      />
    {:else}
      <div class="watching row small">
        <ScrollRegion label="Why you watch" role="group">
          <p>
            <strong>You watch.</strong>
            <Explained text={view.header.unseatedBecause} />
            <Text value={instances ? '' : 'You can still write.'} />
          </p>
        </ScrollRegion>
      </div>
    {/if}
  </section>
  <section class="write surface" aria-label={instances ? 'My part' : 'Write'}>
    {#if instances}
      <MyPart {view} {instances} {controls} isClosed={past !== null} {inputHint} {keepWriting} />
    {:else}
      <Write bind:this={write} {view} {controls} {past} {keepWriting} />
    {/if}
  </section>
</div>

<style>
  .dock {
    --dock-head: 32px;
    --dock-controls: 40px;
    /* The height that a popover must leave free for the dock, anything below it, and the top bar. */
    --popover-floor: 168px;

    position: relative;
    display: grid;
    flex: none;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s3);
  }

  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
    padding: var(--s1) var(--s4) 10px;
  }

  .docked {
    border-color: var(--ok);
  }

  .watching {
    height: calc(var(--dock-head) + var(--dock-controls));
    line-height: 1.25;
  }

  .watching > :global(:first-child) {
    max-height: 100%;
  }

  .keep-writing {
    display: none;
    flex: none;
  }

  @media (--wide) {
    .keep-writing {
      display: flex;
    }
  }

  @media (--phone) {
    .dock {
      --dock-head: 30px;
      --dock-controls: 44px;
      --popover-floor: 256px;

      grid-template-columns: minmax(0, 1fr);
      gap: 0;
      padding: 0 var(--s2);
    }

    section {
      padding: 0;
      background: none;
      border: 0;
    }
  }

  /* Reverses the lower card, so that all controls are adjacent and the command's status line comes last. */
  @media (--phone-upright) {
    .write {
      flex-direction: column-reverse;
      padding-top: 6px;
    }
  }

  @media (--phone-sideways) {
    .dock {
      --dock-head: 26px;
      --dock-controls: 36px;
      --popover-floor: 84px;

      grid-template-columns: repeat(2, minmax(0, 1fr));
      gap: var(--s3);
      padding-bottom: var(--s1);
    }

    section :global(:is(.controls > *, .controls > form > *)) {
      min-height: 0;
    }
  }
</style>
