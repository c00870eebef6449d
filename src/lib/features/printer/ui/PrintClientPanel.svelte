<script lang="ts">
  import type { Snippet } from 'svelte';
  import { clockRates, type ClockRate } from '#protocols/shared/contract/device-clock.ts';
  import type { PrintClientView } from '#features/printer/device/print-client.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { formatClockRate } from '#ui/cluster/model/seat-text.ts';
  import SessionList from './SessionList.svelte';
  import {
    describeLackOfRoom,
    describePrintClient,
    describeTimeToLive,
    describeWatchEvent,
    type PrintClientActions,
    type PrinterUsers,
  } from './view.ts';

  /** One person's phone: one large button, the lease as a ring, *Fall asleep*, the clock, and the watch. */
  interface Props {
    readonly printClient: PrintClientView;
    readonly people: PrinterUsers;
    readonly rate: ClockRate;
    readonly actions: PrintClientActions;
    /** Controls for more faults, shown beside the clock. */
    readonly children?: Snippet;
  }
  const { printClient, people, rate, actions, children }: Props = $props();
  const { phase, sleepState, leaseLeft, watch } = $derived(printClient);
  const [headline, detail] = $derived(describePrintClient(printClient, people));
  const lackOfRoom = $derived(describeLackOfRoom(printClient));
  const isWaiting = $derived(phase === 'waiting' || phase === 'renewing');
  const isBusy = $derived(phase === 'printing' || sleepState === 'asleep' || printClient.isPaused);
  const sleepLabels = $derived({
    off: `Fall asleep ${phase === 'printing' ? 'before the next line' : 'during my page'}`,
    set: 'Stay awake after all',
    asleep: 'Wake up',
  });

  /** Never falls asleep before line 1, because a late line 1 would begin a new page instead of mixing into another. */
  function toggleSleep() {
    const line = phase === 'printing' ? 2 : 3;
    actions.perform(sleepState === 'off' ? { type: 'sleep', line } : { type: 'wake' });
  }

  function onPrint() {
    if (!isBusy) actions.perform({ type: isWaiting ? 'cancel' : 'print' });
  }
</script>

<section class="stack" aria-label="Your page">
  <div class="state row loose">
    <svg viewBox="0 0 40 40" role="img" aria-label="{Math.round(100 * leaseLeft)} % of your lease">
      <circle cx="20" cy="20" r="16" />
      <circle
        class="left"
        cx="20"
        cy="20"
        r="16"
        pathLength="1"
        stroke-dasharray="{leaseLeft} 1"
        transform="rotate(-90 20 20)"
      />
    </svg>
    <div>
      <h2 aria-live="polite"><Explained text={headline} /></h2>
      <p class="soft number"><Explained text={detail} /></p>
    </div>
  </div>
  <!-- This button is never removed or moved, so it stays under the thumb and keeps the keyboard focus. -->
  <button
    class={['print', { primary: !isBusy && !isWaiting, soft: isBusy }]}
    type="button"
    aria-disabled={isBusy}
    onclick={onPrint}
  >
    <Text value={isWaiting ? 'Stop waiting' : 'Print my page'} />
  </button>
  <button
    class={['lever', { primary: sleepState === 'asleep' }]}
    type="button"
    onclick={toggleSleep}
  >
    <Icon name={sleepState === 'off' ? 'pause' : 'play'} /><Text value={sleepLabels[sleepState]} />
  </button>
  {#if lackOfRoom}
    <p class="tone-fail small" role="alert"><Text value={lackOfRoom} /></p>
  {/if}
  <Disclosure
    look="boxed"
    title="More"
    summary={rate === 1 ? 'clock, changes' : `your clock runs at ${formatClockRate(rate)}`}
  >
    <div class="clock row small">
      <span class="soft" aria-hidden="true">Your clock</span>
      <SegmentedControl
        label="Speed of your clock"
        options={clockRates.map(formatClockRate)}
        chosen={clockRates.indexOf(rate)}
        onChoose={(i) => actions.setRate(clockRates[i] ?? 1)}
      />
    </div>
    {@render children?.()}
    <p class="soft small number"><Explained text={describeTimeToLive(printClient.ttl)} /></p>
    {#if watch}
      <div class="stack small">
        <p class="soft">
          <Explained
            text="A watch tells you each change of the lock and the sessions. It is as old as its replica, and is silent while that is cut off."
          />
        </p>
        <SessionList title="Here, by your watch" here={watch.here} {people} />
        <p class="soft number"><Text value="It has heard the log up to entry {watch.index}." /></p>
        <ScrollRegion label="What your watch has heard">
          <ol class="heard">
            {#each watch.recentEvents.toReversed() as event, i (i)}
              <li>
                <span class="soft number"><Text value={event.index} /></span>
                <Text value={describeWatchEvent(event, people)} />
              </li>
            {/each}
          </ol>
        </ScrollRegion>
      </div>
    {:else}
      <p class="soft small">
        <Explained
          text="You have no replica, and so no watch. While you wait, you ask the cluster again and again."
        />
      </p>
    {/if}
  </Disclosure>
</section>

<style>
  section {
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    font-size: 1rem;
  }

  /* Reserve height for the longest status text, so that the buttons below do not move. */
  .state {
    min-height: 6em;
    line-height: 1.25;
  }

  h2 {
    font-size: 1.15em;
  }

  svg {
    flex: none;
    width: 4em;
    fill: none;
    stroke: var(--sunken);
    stroke-width: 7;
  }

  .left {
    stroke: var(--ok);
  }

  @media (prefers-reduced-motion: no-preference) {
    .left {
      transition: stroke-dasharray 0.25s linear;
    }
  }

  .print {
    min-height: 4em;
    font-size: 1.2em;
  }

  .lever {
    padding-inline: var(--s1);
    font-size: var(--t-m);
  }

  .clock > :global(div) {
    flex: 1;
  }

  .heard {
    max-height: 12em;
  }
</style>
