<script lang="ts">
  import type { DeskCommand, DeskView, RowView } from '#runtime/tab/desk-view.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import { formatLatency } from '#ui/base/kit/text/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { DeskPanelView } from './desk-panel-view.ts';
  import DeskRow from './DeskRow.svelte';
  import { timerActionText } from './timer-text.ts';

  /** The desk's list: waiting and held messages, the timers, and then earlier messages. */
  interface Props {
    readonly view: DeskPanelView;
    readonly desk: DeskView;
    readonly openedId: string | null;
    readonly onOpen: (id: string) => void;
    readonly onAct: (command: DeskCommand) => void;
  }
  const { view, desk, openedId, onOpen, onAct }: Props = $props();
  const listId = $props.id();
  const room = getRoomProtocol();
  const { terms, instances } = $derived(room.screen);
  const people = getPeopleDirectory();
  const wording = $derived({ view, terms, nameOf: people.nameOf });

  /** How long the rows keep their places after a pointer has moved over them, in ms. */
  const steadyMs = 800;
  /** The rows as they were when a pointer began to aim at them; `null` while the list follows the replica. */
  let steadyRows = $state.raw<readonly RowView[] | null>(null);
  let steadyTimer: ReturnType<typeof setTimeout> | undefined;
  const rows = $derived(steadyRows ?? desk.rows);

  function keepSteady() {
    steadyRows ??= desk.rows;
    clearTimeout(steadyTimer);
    steadyTimer = setTimeout(follow, steadyMs);
  }

  function follow() {
    steadyRows = null;
  }

  const isPending = ({ state }: RowView) => state === 'waiting' || state === 'held';
  const waiting = $derived(rows.filter(({ state }) => state === 'waiting'));
  const held = $derived(rows.filter(({ state }) => state === 'held'));
  const earlier = $derived(rows.filter((row) => !isPending(row) && !row.isRoutine));
  const kinds = $derived([...new Set(earlier.map(({ kind }) => kind))].sort());
  /** The kind to which the earlier messages are narrowed; empty for all. */
  let wantedKind = $state('');
  const routine = $derived(rows.filter((row) => !isPending(row) && row.isRoutine));
  const routineCount = $derived(routine.reduce((sum, { count }) => sum + count, 0));
  const isStepping = $derived(view.mayStep && view.time === 'frozen');
  const mayRetry = $derived(view.mayStep && view.isUnanswered);

  const emptyText = $derived.by(() => {
    if (isStepping) {
      if (waiting.length + held.length > 0) return '';
      return 'No message waits here. A number at a replica counts its waiting messages.';
    }
    if (waiting.length + held.length + earlier.length > 0) return '';
    const act = instances ? 'Choose your input' : 'Write a word';
    return desk.stopAt.length > 0
      ? `Nothing is held yet. ${act}, so that messages travel.`
      : `The list begins when you open it. ${act}, and its messages appear here.`;
  });

  const actsOnAll = [
    { type: 'deliver', label: 'Deliver' },
    { type: 'drop', label: 'Drop' },
  ] as const;
</script>

{#snippet list(label: string, some: readonly RowView[])}
  <ul aria-label={label}>
    {#each some as row (row.id)}
      <DeskRow {row} {wording} isOpen={row.id === openedId} onOpen={() => onOpen(row.id)} {onAct} />
    {/each}
  </ul>
{/snippet}

{#snippet pending(title: string, some: readonly RowView[])}
  {#if some.length > 0}
    <h3 class="soft"><Text value={title} /></h3>
    {@render list(title, some)}
    {#if some.length > 1}
      <div class="all row tight">
        {#each actsOnAll as { type, label } (type)}
          {const ids = $derived(some.filter(({ acts }) => acts.includes(type)).map(({ id }) => id))}
          {#if ids.length > 1}
            <button class="compact" type="button" onclick={() => onAct({ type, ids })}>
              <Text value="{label} these {ids.length}" />
            </button>
          {/if}
        {/each}
      </div>
    {/if}
  {/if}
{/snippet}

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (it only watches the pointer) -->
<div
  class="rows small"
  onpointerdown={keepSteady}
  onpointermove={keepSteady}
  onpointerleave={({ pointerType }) => pointerType === 'mouse' && follow()}
  onclick={follow}
>
  {@render pending('Waiting', waiting)}
  {#if desk.waitingOmitted > 0}
    <p class="soft"><Text value="and {desk.waitingOmitted} more" /></p>
  {/if}
  {@render pending('Held', held)}
  {#if desk.lost > 0}
    <p class="tone-unknown">
      <Text value="The desk was full, and lost {pluralize(desk.lost, 'message')}." />
    </p>
  {/if}
  {#if emptyText}
    <p class="soft"><Text value={emptyText} /></p>
  {/if}
  {#if mayRetry || (view.mayStep && desk.timers.length > 0)}
    <div class="timers">
      <Disclosure title="Timers" summary="press one, and it expires" isOpen={isStepping}>
        <div class="stack tight">
          {#each desk.timers as { name, leftTicks }, i (name)}
            <button
              type="button"
              aria-label="Let it expire: {timerActionText(terms, name)}"
              aria-describedby="{listId}-{i}"
              onclick={() => onAct({ type: 'expire', timer: name })}
            >
              <Text value={timerActionText(terms, name)} />
              <span id="{listId}-{i}" class="number soft">
                <Text value="(in {formatLatency(leftTicks)})" />
              </span>
            </button>
          {/each}
          {#if mayRetry}
            <button
              type="button"
              aria-label="Let it expire: Send commands again"
              onclick={() => onAct({ type: 'retry' })}
            >
              Send commands again <span class="soft">(client)</span>
            </button>
          {/if}
        </div>
      </Disclosure>
    </div>
  {/if}
  {#if earlier.length > 0}
    {const kind = $derived(kinds.includes(wantedKind) ? wantedKind : '')}
    <div class="earlier row spread">
      <h3 class="soft">Earlier</h3>
      <select
        aria-label="Kind of earlier messages"
        value={kind}
        onchange={({ currentTarget }) => (wantedKind = currentTarget.value)}
      >
        <option value="">All kinds</option>
        {#each kinds as one (one)}
          <option value={one} translate="no">{one}</option>
        {/each}
      </select>
    </div>
    {@render list('Earlier', kind ? earlier.filter((row) => row.kind === kind) : earlier)}
  {/if}
  {#if routine.length > 0}
    <div class="routine">
      <Disclosure title={pluralize(routineCount, 'routine message')}>
        {@render list('Routine', routine)}
      </Disclosure>
    </div>
  {/if}
</div>

<style>
  h3,
  p,
  .all,
  .timers .stack {
    padding: var(--s1) var(--s3);
  }

  h3,
  p {
    padding-top: var(--s2);
    font-size: inherit;
  }

  span {
    font-weight: var(--regular);
  }

  .earlier {
    padding: var(--s1) var(--s2) 2px 0;
  }

  select {
    width: auto;
    min-width: 0;
    min-height: 30px;
    padding-block: 0;
  }

  .all > button {
    flex: 1 1 0;
  }

  .timers button {
    flex-wrap: wrap;
    gap: 0 var(--s2);
    align-content: center;
    justify-content: space-between;
    padding: 0 var(--s2);
    text-align: left;
  }

  :is(.routine, .timers) :global(.toggle) {
    padding-inline: var(--s2);
  }
</style>
