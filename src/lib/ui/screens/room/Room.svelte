<script lang="ts">
  import { flushSync, untrack, type Snippet } from 'svelte';
  import type { FaultAction } from '#runtime/controls/actions.ts';
  import Note from '#ui/base/kit/Note.svelte';
  import { keyAction } from '#ui/base/kit/shortcuts.ts';
  import Headline from '#ui/cluster/headline/Headline.svelte';
  import { setLieEditorOpener } from '#ui/cluster/lies/menu/lie-editor-context.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import Ring from '#ui/cluster/stage/ring/Ring.svelte';
  import { plainWordingOf } from '#ui/cluster/wall/wall-text.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import Dock from '#ui/panels/controls/Dock.svelte';
  import DeskLoader from '#ui/panels/desk/DeskLoader.svelte';
  import { InspectorState } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import RoomLayout from '#ui/panels/layout/RoomLayout.svelte';
  import { fileRemediesOf } from './file-remedies.ts';
  import LeaderVibration from './LeaderVibration.svelte';
  import RoomBar, { type BackButton } from './RoomBar.svelte';
  import RoomDetails from './RoomDetails.svelte';
  import RoomNotices from './RoomNotices.svelte';
  import RoomSheets, { type RoomSheet } from './RoomSheets.svelte';
  import { shownMomentOf, type RoomView, type RoomActions } from './room-view.ts';
  import { presentPictureOf } from './slow-write.ts';
  import type { SuggestionActions } from './suggestions/suggestion.ts';
  import SuggestionLine from './suggestions/SuggestionLine.svelte';

  /** The screen of a running room. The app passes in its own parts, such as lessons and editors, as snippets. */
  interface Props {
    readonly view: RoomView;
    readonly actions: RoomActions;
    readonly back: BackButton | null;
    /** Hides terms and roles on the ring during a lesson, as students may not know them yet. *Details* still shows them. */
    readonly isPlain: boolean;
    /** Whether a press on a replica in reach gives it the dock. */
    readonly mayDock: boolean;
    /** For facilitators: the button *Lessons*, and more buttons for the menu *Room*. */
    readonly lessons: Snippet;
    readonly menuItems: Snippet;
    /** Content shown below the top bar. */
    readonly banner: Snippet;
    readonly moreNotices: Snippet;
    /** Extra buttons for the replica that the user has selected. */
    readonly seatActions: Snippet<[SeatView]>;
    /** Lets the user switch between the screens of this tab's members, if it has several. */
    readonly memberChoice: Snippet;
    /** The panels for students' files. */
    readonly files: Snippet;
    /** The sheet in which the user edits the protocol code that their replica runs. */
    readonly fileEditor: Snippet<[onClose: () => void]>;
    /** The sheet in which a person writes a lie. */
    readonly lieEditor: Snippet<[onClose: () => void]>;
  }
  const {
    view,
    actions,
    back,
    isPlain,
    mayDock,
    lessons,
    menuItems,
    banner,
    moreNotices,
    seatActions,
    memberChoice,
    files,
    fileEditor,
    lieEditor,
  }: Props = $props();
  const { header } = $derived(view);

  const timeTravel = getTimeTravel();
  const past = $derived(timeTravel().picture);
  const moment = $derived(shownMomentOf(view, timeTravel()));
  const picture = $derived(past ?? presentPictureOf(view));
  const slowWrite = $derived(past ? null : view.slowWrite);
  /** The facilitator's actions are disabled while the user views the past. */
  const mayOrder = $derived(header.facilitator && !past);

  const docked = $derived.by(() => {
    if (!view.docked) return null;
    const { id } = view.docked.seat;
    const perform = (action: FaultAction) => actions.performAt(id, action);
    return { ...view.docked, perform, onBack: () => actions.giveDock(null) };
  });

  const inspector = new InspectorState();
  const runsOwnFiles = $derived(header.protocol === 'own');
  $effect(() => {
    if (runsOwnFiles) inspector.suggest('Replica');
  });

  $effect(() => {
    const { setInspecting } = actions;
    setInspecting(inspector.isOpen);
    return () => setInspecting(false);
  });

  let layout: RoomLayout;
  let controls = $state<Dock>();
  let sheet = $state<RoomSheet | null>(null);
  let isEditingFile = $state(false);
  let isWritingLie = $state(false);
  setLieEditorOpener(() => (isWritingLie = true));

  const isByHand = $derived(header.facilitation.isByHand);
  /** The desk opens when time is handed over, and closes when that ends. A press overrides that. */
  let wantsDesk = $derived(isByHand);
  const isDeskOpen = $derived(wantsDesk && (docked !== null || view.replica !== null));
  const { watchDesk } = $derived(actions);
  $effect(() => {
    if (!isDeskOpen) return;
    // The function changes when the tab shows another member's screen.
    const watch = watchDesk;
    untrack(() => watch({ opened: null }));
    return () => watch(null);
  });

  function closeDesk() {
    flushSync(() => (wantsDesk = false));
    controls?.focusDeskButton();
  }

  const suggestion = $derived(past || view.suggestion?.isClosed ? null : view.suggestion);
  const suggestionActions: SuggestionActions = $derived({
    ...actions,
    openLies(seat) {
      actions.giveDock(seat);
      controls?.openLies();
    },
    openDesk(seat, kinds) {
      actions.giveDock(seat);
      flushSync(() => (wantsDesk = true));
      actions.actAtDesk({ type: 'stopAt', kinds });
    },
    openInvitation: () => (sheet = 'invite'),
    openTimeline: () => timeTravel().openTimeline(),
  });

  function onkeydown(event: KeyboardEvent) {
    const action = keyAction(event, event.target);
    if (action === null || document.querySelector('dialog[open]')) return;
    if (action === 'legend') sheet = action;
    if (action === 'freeze' && mayOrder) void actions.freeze(!header.frozen);
    if (action === 'command' && !past) controls?.focusCommand();
    event.preventDefault();
  }
</script>

<svelte:window {onkeydown} />

{#snippet desk()}
  <DeskLoader view={view.desk} {actions} onChoose={actions.giveDock} onClose={closeDesk} />
{/snippet}

<RoomLayout
  bind:this={layout}
  {picture}
  {inspector}
  docked={docked?.seat.id}
  timeBar={{ header, isCoarse: view.isPastCoarse, hasEarlier: view.hasEarlierChronicle }}
  desk={isDeskOpen && !past ? desk : undefined}
>
  {#snippet bar()}
    <RoomBar {view} {actions} {back} {lessons} {menuItems} onSheet={(next) => (sheet = next)} />
    {@render banner()}
  {/snippet}
  {#snippet headline()}
    <Headline
      picture={moment}
      slowWrite={slowWrite?.progress}
      room={moment.header}
      liar={moment.forensics?.liar}
      onProof={() => layout.inspect('Lies')}
      onPbft={suggestion?.repeatsLie ? undefined : () => actions.repeatLieUnder('pbft')}
      onNewCluster={
        mayOrder && !isPlain ? () => actions.changeCluster({ state: 'empty' }) : undefined
      }
      onStartClocks={mayOrder ? actions.startClocks : undefined}
      remediesFor={(blamed) => fileRemediesOf(view, blamed, actions, () => (isEditingFile = true))}
    />
  {/snippet}
  {#snippet notices()}
    {#if suggestion}
      <SuggestionLine
        {suggestion}
        actions={suggestionActions}
        onClose={() => actions.setSuggestionsClosed(true)}
      />
    {/if}
    {#if
      isByHand && !past && !view.replica && view.commands.some(({ state }) => state === 'waiting')
    }
      <Note
        text="Your command has no answer, and your client’s timer stands still."
        label="Your client"
        icon="clock"
        tone="ok"
        action={{ label: 'Send it again', onPress: () => actions.actAtDesk({ type: 'retry' }) }}
      />
    {/if}
    <RoomNotices
      {view}
      {actions}
      {inspector}
      onInspect={(tab) => layout.inspect(tab)}
      children={moreNotices}
    />
  {/snippet}
  {#snippet ring()}
    <Ring
      {picture}
      onOpen={(seat) => layout.inspectSeat(seat)}
      onPartition={mayOrder ? actions.partition : undefined}
      onLink={past ? undefined : (fault) => actions.perform({ type: 'setLink', fault })}
      docked={docked?.seat.id}
      onDock={mayDock && !past ? actions.giveDock : undefined}
      onCloseLie={past ? undefined : actions.closeLie}
      {seatActions}
      dotValue={slowWrite?.value}
      wording={isPlain ? plainWordingOf(picture) : undefined}
    />
  {/snippet}
  {#snippet details()}
    <RoomDetails {inspector} {moment} {view} {actions} {seatActions} {memberChoice} {files} />
  {/snippet}
  {#snippet dock()}
    <Dock
      bind:this={controls}
      {view}
      controls={actions}
      {docked}
      {past}
      {isDeskOpen}
      onDesk={() => (wantsDesk = !isDeskOpen)}
      onKeepWriting={header.facilitator ? actions.keepWriting : undefined}
    />
  {/snippet}
</RoomLayout>

<LeaderVibration seats={view.seats} />
<RoomSheets {sheet} {view} {actions} tab={inspector.openTab} onClose={() => (sheet = null)} />
{#if isEditingFile}{@render fileEditor(() => (isEditingFile = false))}{/if}
{#if isWritingLie}{@render lieEditor(() => (isWritingLie = false))}{/if}
