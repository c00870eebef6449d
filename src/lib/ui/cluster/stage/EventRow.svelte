<script lang="ts">
  import { type EventLogLine, eventToneLabel } from '#ui/cluster/model/events/event-log.ts';
  import { protocolTermsAt } from '#ui/cluster/time/stage-history.ts';
  import { getMomentShower, getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { formatClockTime } from '#ui/base/kit/text/durations.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import WhyButton from '#ui/base/kit/glossary/WhyButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** One row of the event list. Clicking it shows the moment at which the event happened. */
  interface Props {
    readonly line: EventLogLine;
    /** The moment that the screen shows. Later events are pale. */
    readonly position: number;
  }
  const { line, position }: Props = $props();
  const timeTravel = getTimeTravel();
  const washes: Partial<Record<EventLogLine['tone'], string>> = {
    commit: 'wash-ok',
    election: 'wash-unknown',
    warning: 'wash-unknown',
    fault: 'wash-fail',
  };
  const showMoment = getMomentShower();
  const word = $derived(eventToneLabel(line.tone, protocolTermsAt(timeTravel().run, line.moment)));
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions (the arrow keys reach all moments) -->
<p
  class={[line.tone, { later: line.moment > position }]}
  onmousedown={(event) => event.preventDefault()}
  onclick={({ defaultPrevented }) => defaultPrevented || showMoment(line.moment)}
>
  <button type="button" tabindex="-1">
    <time class="number small"><Text value={formatClockTime(line.at)} /></time>
  </button>
  <span>
    {#if word !== ''}
      <i class={['small', washes[line.tone] ?? 'plain']}><Text value={word} /></i>
    {/if}
    <Explained text={line.text} />
    {#if line.rationale}<WhyButton about={line.text} why={line.rationale} />{/if}
  </span>
</p>

<style>
  p {
    display: grid;
    grid-template-columns: 4.6em minmax(0, 1fr);
    gap: var(--s2);
    padding: 2px 0;
    font-size: 0.9em;
    line-height: 1.45;
    align-items: start;
    border-radius: 3px;
    cursor: pointer;
  }

  button {
    justify-content: start;
    padding: 0;
    min-height: 0;
    font-weight: inherit;
    background: none;
    border: 0;
  }

  p:hover,
  i.plain {
    background: var(--sunken);
  }

  .later {
    color: var(--ink-faint);
  }

  time {
    color: var(--ink-faint);
    line-height: 1.6;
  }

  i {
    padding: 0 5px;
    font-style: normal;
    font-weight: var(--semibold);
    border-radius: 3px;
  }
</style>
