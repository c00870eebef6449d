<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { isReplicaDown } from '#runtime/cluster/seat-view.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import { getPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import DeskChoice from './DeskChoice.svelte';
  import DeskList from './DeskList.svelte';
  import type { DeskPanelActions, DeskPanelView } from './desk-panel-view.ts';
  import { deskTimeText, heldRowsOf } from './desk-text.ts';
  import { keepFocus } from './keep-focus.ts';
  import { emptyDraft, type Draft } from './message/draft.ts';
  import OpenMessage from './message/OpenMessage.svelte';
  import ReplicaLogAndVote from './ReplicaLogAndVote.svelte';
  import StopAt from './StopAt.svelte';

  /**
   * The message desk of one replica: its list, and the open message. They stand side by side where there is room, and
   * otherwise take turns. The screen around it starts and ends the watch, so that looking back releases nothing.
   */
  interface Props {
    readonly view: DeskPanelView;
    readonly actions: DeskPanelActions;
    readonly onClose: () => void;
    readonly onChoose: (replica: ReplicaId) => void;
    /** The driver's extra controls, on a line below the head. */
    readonly tools?: Snippet | undefined;
    /** Whether a person who takes steps by hand sees the replica's log and vote here. */
    readonly showsLog?: boolean;
  }
  const { view, actions, onClose, onChoose, tools, showsLog = true }: Props = $props();
  const people = getPeopleDirectory();
  const { self, desk, seats } = $derived(view);
  const seat = $derived(seats.find(({ id }) => id === self));
  const title = $derived(people.isSelf(self) ? 'My messages' : `${people.nameOf(self)}’s messages`);

  /** After a press in the list or in a message, no newly held message takes its place for so long, in ms. */
  const busyMs = 3_000;

  let panes: HTMLElement;
  let listPane: HTMLElement;
  let messagePane = $state<HTMLElement>();
  let openedId = $state<string | null>(null);
  const opened = $derived(desk?.rows.find(({ id }) => id === openedId));
  const heldIds = $derived(heldRowsOf(desk).map(({ id }) => id));
  const otherHeld = $derived(heldIds.filter((id) => id !== openedId));
  const isArmed = $derived(desk !== null && (desk.stopAt.length > 0 || desk.preparedFor !== null));
  /** By replica and row. */
  const drafts = new SvelteMap<string, Draft>();

  let busyUntil = 0;
  function onPress({ target }: Event) {
    busyUntil = panes.contains(target as Node) ? performance.now() + busyMs : 0;
  }

  $effect.pre(() => {
    void self;
    openedId = null;
  });

  // The whole room may wait for a newly held message, so it comes to the front.
  let heldBefore: readonly string[] = [];
  $effect(() => {
    const fresh = heldIds.find((id) => !heldBefore.includes(id));
    const isBusy = untrack(() => {
      if (opened?.heldFor.length) return true;
      return (opened !== undefined || heldBefore.length > 0) && performance.now() < busyUntil;
    });
    heldBefore = heldIds;
    if (fresh && !isBusy) untrack(() => void open(fresh));
  });

  $effect(() => {
    void self;
    const watch = { opened: openedId };
    untrack(() => actions.watchDesk(watch));
  });

  /** The focus follows a press in the list. Otherwise it moves only if the open message hides its element. */
  async function open(id: string | null) {
    const focused = document.activeElement;
    const isPressed = focused instanceof HTMLElement && focused.dataset['row'] === id;
    openedId = id;
    await tick();
    if (isPressed || focused?.getClientRects().length === 0) messagePane?.focus();
  }

  async function back() {
    const row = listPane.querySelector<HTMLElement>('[aria-current="true"]');
    openedId = null;
    await tick();
    (row ?? listPane).focus();
  }
</script>

<svelte:window onpointerdowncapture={onPress} onkeydowncapture={onPress} />

<section
  {@attach keepFocus}
  class="surface"
  aria-label="Messages"
  tabindex="-1"
  data-open-message={opened ? '' : undefined}
>
  <header class="row tight">
    <h2 class="ellipsis"><Text value={title} /></h2>
    {#if desk}
      {#key self}
        <StopAt {desk} onChange={(kinds) => actions.actAtDesk({ type: 'stopAt', kinds })} />
      {/key}
    {/if}
    <button class="icon quiet" type="button" aria-label="Close the messages" onclick={onClose}>
      <Icon name="close" />
    </button>
  </header>
  <div class={['tools', { spare: desk && !tools }]}>
    <DeskChoice {view} {onChoose} children={tools} />
  </div>
  <div class={['time row spread small', { 'wash-ok': view.time === 'stopped' }]}>
    <p role="status"><Text value={deskTimeText(view)} /></p>
    {#if opened && otherHeld.length > 0}
      <button class="wash-unknown" type="button" onclick={() => open(otherHeld[0] ?? null)}>
        <Text value="{otherHeld.length} {opened.heldFor.length > 0 ? 'more ' : ''}held" />
      </button>
    {/if}
    {#if desk?.preparedFor}
      <button type="button" onclick={() => actions.actAtDesk({ type: 'unprepare' })}>
        Cancel the edit
      </button>
    {:else if heldIds.length > 0 || isArmed}
      <button
        type="button"
        title="Delivers all that is held, and stops at nothing"
        onclick={() => actions.actAtDesk({ type: 'clear' })}
      >
        Let all go
      </button>
    {/if}
  </div>
  <div bind:this={panes} class="panes">
    <div bind:this={listPane} class="list" tabindex="-1">
      {#if showsLog && seat?.summary && view.mayStep && view.time === 'frozen'}
        <div class="remark"><ReplicaLogAndVote summary={seat.summary} {seats} /></div>
      {/if}
      {#if desk}
        {#if desk.problem && !opened}
          <p class="remark small tone-fail" role="alert"><Text value={desk.problem} /></p>
        {/if}
        {#key self}
          <DeskList {view} {desk} {openedId} onOpen={open} onAct={actions.actAtDesk} />
        {/key}
      {:else}
        <p class="remark small soft">
          {#if seat && isReplicaDown(seat)}
            <Text value="{seat.name} is down, so it has no messages." />
            {#if seats.some(({ id, isInReach }) => isInReach && id !== self)}
              <Text value="Choose another replica above." />
            {/if}
          {:else}
            <Text value="Waiting for the replica…" />
          {/if}
        </p>
        {#if view.mayStep && view.isUnanswered}
          <p class="remark">
            <button type="button" onclick={() => actions.actAtDesk({ type: 'retry' })}>
              Send commands again
            </button>
          </p>
        {/if}
      {/if}
    </div>
    {#if opened}
      <div bind:this={messagePane} class="message" tabindex="-1">
        {#key opened.id}
          {const key = $derived(`${self} ${opened.id}`)}
          <OpenMessage
            {view}
            row={opened}
            {actions}
            bind:draft={() => drafts.get(key) ?? emptyDraft, (draft) => drafts.set(key, draft)}
            onBack={back}
          />
        {/key}
      </div>
    {:else}
      <div class="message hint small soft stack">
        <p>Press a message to read it, and to send a changed copy.</p>
        <p>To change a message before it leaves, choose its kind under <b>Stop&nbsp;at</b>.</p>
        <GuideLink to="message-desk" title="The message desk" />
      </div>
    {/if}
  </div>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-height: 0;
    outline: none;
  }

  header {
    position: relative;
    flex: none;
    padding: var(--s1) var(--s1) var(--s1) var(--s3);
  }

  h2 {
    flex: 1 0 auto;
    max-width: 45%;
    margin-right: auto;
    font-size: var(--t-m);
  }

  .tools,
  header > button {
    flex: none;
  }

  .time {
    --touch: 30px;

    flex: none;
    min-height: 36px;
    padding: 2px var(--s2) 2px var(--s3);
    line-height: 1.2;
    border-block: 1px solid var(--line);
  }

  .time p {
    flex: 1;
  }

  .time:not(.wash-ok) p {
    color: var(--ink-soft);
  }

  .time button {
    flex: none;
    padding: 0 var(--s2);
    color: var(--ink);
  }

  .panes {
    display: flex;
    flex: 1;
    min-height: 0;
    container-type: inline-size;
  }

  .list,
  .message {
    position: relative;
    min-width: 0;
    overflow: hidden auto;
    outline: none;
    scrollbar-width: thin;
  }

  .list {
    flex: 0 0 max(15.5rem, 37%);
    padding-bottom: var(--s2);
  }

  .message {
    flex: 1;
    padding: var(--s3);
    background: var(--raised);
    border-left: 1px solid var(--line);
    border-bottom-right-radius: var(--radius-l);
  }

  .hint {
    place-content: center;
    padding: var(--s5);
    text-align: center;
  }

  .remark {
    padding: var(--s1) var(--s3) 0;
  }

  @container (max-width: 600px) {
    .list {
      flex: 1;
    }

    .hint,
    [data-open-message] .list {
      display: none;
    }

    .message {
      border-left: 0;
      border-bottom-left-radius: var(--radius-l);
    }
  }

  @media (--phone) {
    section {
      border: 0;
      border-radius: 0;
    }

    header {
      --touch: 36px;

      padding-block: 2px;
    }

    /* The ring also leads to another desk, and the headline says whether time stands still. */
    .spare,
    .time:not(.wash-ok, :has(button)),
    [data-open-message] .tools {
      display: none;
    }

    .time {
      font-size: var(--t-xs);
    }

    .message {
      padding-top: 0;
      border-radius: 0;
    }
  }
</style>
