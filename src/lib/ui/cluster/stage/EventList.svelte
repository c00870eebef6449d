<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import {
    isEventLogFull,
    linesShownAt,
    type EventLogLine,
  } from '#ui/cluster/model/events/event-log.ts';
  import { collapseEvents } from '#ui/cluster/model/events/collapse-events.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import EventRow from './EventRow.svelte';

  /**
   * Lists the events, newest at the bottom, each linked to its moment. It stops scrolling while the user reads older
   * ones. In the past, it ends just after the shown moment. With a filter, events are not collapsed.
   */
  interface Props {
    readonly events: readonly EventLogLine[];
    /** Hides the filter, as on a projector. */
    readonly bare?: boolean;
  }
  const { events, bare = false }: Props = $props();

  type Tone = EventLogLine['tone'];
  const room = getRoomProtocol();
  const ofProtocol: readonly { tone: Tone; label: string }[] = $derived(
    room.screen.isUnordered
      ? [{ tone: 'commit', label: 'Writes' }]
      : [
          { tone: 'election', label: room.screen.terms.leaderChangesLabel },
          { tone: 'commit', label: room.screen.instances ? 'Decisions' : 'Commits' },
        ],
  );
  const tones: readonly { tone: Tone | 'all'; label: string }[] = $derived([
    { tone: 'all', label: 'All' },
    ...ofProtocol,
    { tone: 'fault', label: 'Faults' },
    { tone: 'room', label: 'Room' },
    { tone: 'warning', label: 'Warnings' },
  ]);
  const timeTravel = getTimeTravel();
  const position = $derived(timeTravel().shownAt);
  /** While the user views the past, this many events after the shown moment are listed. */
  const laterMax = 1;
  /** The list is shorter in the past, because each jump in time redraws all of its lines. */
  const linesMax = $derived(position < Infinity ? 20 : 120);

  let only = $state<Tone | 'all'>('all');
  let away = $state(false);
  let box: HTMLElement | undefined = $state();
  const filtered = $derived(only === 'all' ? events : events.filter((line) => line.tone === only));
  const happened = $derived(linesShownAt(filtered, position));
  const before = $derived((only === 'all' ? collapseEvents(happened) : happened).slice(-linesMax));
  const after = $derived(filtered.filter(({ moment }) => moment > position).slice(0, laterMax));

  // The box is laid out from its end, so the browser itself keeps the newest line in sight. Measuring it here
  // would cost one layout for each line.
  function toEnd() {
    if (box) box.scrollTop = 0;
  }

  // While the user views the past, scroll to the end of the list, which is where the viewed moment is.
  $effect(() => {
    if (position < Infinity) toEnd();
  });

  function onscroll() {
    if (box) away = box.scrollTop < -40;
  }
</script>

<div class="events">
  {#if !bare}
    <div class="filter wrap" role="group" aria-label="Show">
      {#each tones as { tone, label } (tone)}
        <button
          class="quiet small"
          type="button"
          aria-pressed={only === tone}
          onclick={() => (only = tone)}
        >
          <Text value={label} />
        </button>
      {/each}
    </div>
  {/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a region that scrolls must be reachable by keyboard) -->
  <div
    class="box"
    role="log"
    aria-live="polite"
    aria-label="Events"
    tabindex="0"
    bind:this={box}
    {onscroll}
  >
    <div>
      {#each before as line (line.id)}
        <EventRow {line} {position} />
      {:else}
        <p class="soft small">
          <Text
            value={
              isEventLogFull(events) ? 'The list no longer reaches back so far.' : 'No events yet.'
            }
          />
        </p>
      {/each}
      {#if position < Infinity}<p class="here row small">You are here</p>{/if}
      {#each after as line (line.id)}<EventRow {line} {position} />{/each}
    </div>
  </div>
  {#if away}<button class="newest small" type="button" onclick={toEnd}>Newest</button>{/if}
</div>

<style>
  .events {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--s2);
    min-height: 0;
  }

  .filter {
    gap: 2px;
  }

  .filter button {
    min-height: 32px;
    padding: 0 6px;
    color: var(--ink-soft);
  }

  .filter button[aria-pressed='true'] {
    color: var(--surface);
    background: var(--ink);
  }

  .box {
    display: flex;
    flex: 1;
    flex-direction: column-reverse;
    min-height: 32px;
    overflow: auto;
  }

  .here {
    padding-block: 2px;
    font-weight: var(--bold);
  }

  .here::after {
    flex: 1;
    border-top: 2px solid var(--ink);
    content: '';
  }

  .newest {
    position: absolute;
    right: var(--s3);
    bottom: var(--s2);
    min-height: 36px;
    box-shadow: var(--lift);
  }

  @media (pointer: coarse) {
    .filter button,
    .newest {
      min-height: var(--touch);
    }
  }
</style>
