<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import { getPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import DeskList from './DeskList.svelte';
  import type { DeskPanelActions, DeskPanelView } from './desk-panel-view.ts';
  import { keepFocus } from './keep-focus.ts';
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
    /** The driver's extra controls, on a line below the head. */
    readonly tools?: Snippet | undefined;
    /** With these, a person who takes steps by hand sees the replica's log and vote. */
    readonly seats?: readonly SeatView[] | undefined;
  }
  const { view, actions, onClose, tools, seats = [] }: Props = $props();
  const people = getPeopleDirectory();
  const { self, desk } = $derived(view);
  const summary = $derived(seats.find(({ id }) => id === self)?.summary);
  const title = $derived(people.isSelf(self) ? 'My messages' : `${people.nameOf(self)}’s messages`);

  let listPane: HTMLElement;
  let messagePane = $state<HTMLElement>();
  let openedId = $state<string | null>(null);
  const opened = $derived(desk?.rows.find(({ id }) => id === openedId));
  const firstHeld = $derived(desk?.rows.find(({ heldFor }) => heldFor.length > 0)?.id);
  const isHolding = $derived(firstHeld !== undefined);
  const isArmed = $derived(desk !== null && (desk.stopAt.length > 0 || desk.preparedFor !== null));
  const stopsClocks = $derived(isHolding && view.mayStopClocks && view.time === 'stopped');

  const timeText = $derived.by(() => {
    if (view.time === 'frozen') {
      return view.mayStep ? 'Time stands still. You choose what happens next.' : 'Time is frozen.';
    }
    if (view.time === 'stopped') return 'The clocks are stopped. Other messages still travel.';
    return view.mayStopClocks
      ? 'A held message stops all clocks, so you have time.'
      : 'The clocks run here, also while you hold a message.';
  });

  $effect.pre(() => {
    void self;
    openedId = null;
  });

  $effect(() => {
    void self;
    if (isHolding) untrack(() => !opened && void open(firstHeld ?? null));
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
  {#if tools}<div class="tools">{@render tools()}</div>{/if}
  <div
    class={[
      'time row spread small',
      { 'wash-ok': view.time === 'stopped', frozen: view.time === 'frozen' },
    ]}
  >
    <p role="status">
      <Text
        value={desk?.preparedFor ? `An edit waits for the next ${desk.preparedFor}.` : timeText}
      />
    </p>
    {#if desk?.preparedFor}
      <button type="button" onclick={() => actions.actAtDesk({ type: 'unprepare' })}>
        Cancel the edit
      </button>
    {:else if isHolding || isArmed}
      <button
        type="button"
        title="Delivers all that is held, and stops at nothing"
        onclick={() => actions.actAtDesk({ type: 'clear' })}
      >
        <Text value={stopsClocks ? 'Start the clocks' : 'Let all go'} />
      </button>
    {/if}
  </div>
  <div class="panes">
    <div bind:this={listPane} class="list" tabindex="-1">
      {#if summary && view.mayStep && view.time === 'frozen'}
        <div class="remark"><ReplicaLogAndVote {summary} {seats} /></div>
      {/if}
      {#if desk}
        {#if desk.problem && !opened}
          <p class="remark small tone-fail" role="alert"><Text value={desk.problem} /></p>
        {/if}
        {#key self}
          <DeskList {view} {desk} {openedId} onOpen={open} onAct={actions.actAtDesk} />
        {/key}
      {:else}
        <p class="remark small soft">The replica does not run.</p>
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
        {#key opened.id}<OpenMessage {view} row={opened} {actions} onBack={back} />{/key}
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

    .frozen:not(:has(button)),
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
