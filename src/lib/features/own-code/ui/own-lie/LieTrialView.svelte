<script lang="ts">
  import { untrack } from 'svelte';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import EventList from '#ui/cluster/stage/EventList.svelte';
  import DecisionTable from '#ui/cluster/stage/log/DecisionTable.svelte';
  import RingWithCaption from '#ui/cluster/stage/RingWithCaption.svelte';
  import { setTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { TimeTravel } from '#ui/cluster/time/time-travel.svelte.ts';
  import { lieFindings } from './findings.ts';
  import type { LieTrialCluster, LieTrialTrace } from './trial-types.ts';

  /** Replays a simulated trial of a lie: the ring of replicas, beside the findings, the logs or the events. */
  interface Props {
    readonly trace: LieTrialTrace;
    readonly cluster: LieTrialCluster;
  }
  const { trace, cluster }: Props = $props();
  const findings = $derived(lieFindings(trace.outcome, cluster));
  const timeTravel = new TimeTravel({ run: () => trace.run, broadcast: null });
  setTimeTravel(() => timeTravel);
  setRoomProtocol(() => cluster.protocol);
  timeTravel.show(untrack(() => findings.find(({ at }) => at !== undefined)?.at) ?? Infinity);
  $effect(() => () => timeTravel.close());

  const parts = ['Outcome', 'Logs', 'Events'];
  let part = $state(0);
  const seconds = $derived(`${(timeTravel.position / 1_000).toFixed(1)} s`);

  export function show(at: number) {
    timeTravel.show(at);
  }
</script>

{#if timeTravel.picture}
  {const { seats, removed } = $derived(timeTravel.picture)}
  <div class="run">
    <div class="ring">
      <h2 class="small soft">Simulated</h2>
      <RingWithCaption picture={timeTravel.picture} />
    </div>
    <div class="side">
      <SegmentedControl
        label="Show"
        options={parts}
        chosen={part}
        onChoose={(next) => (part = next)}
      />
      {#if part === 0}
        <ScrollRegion label="Outcome">
          <ul class="stack small">
            {#each findings as { tone, title, text, at } (title)}
              <li>
                <strong class="tone-{tone}"><Text value="{title}." /></strong>
                <Text value={text} />
                {#if at !== undefined}
                  <button class="quiet compact at" type="button" onclick={() => show(at)}>
                    <Text value="Go to {(at / 1_000).toFixed(1)} s" />
                  </button>
                {/if}
              </li>
            {/each}
          </ul>
        </ScrollRegion>
      {:else if part === 1}
        <DecisionTable {seats} {removed} />
      {:else}
        <EventList events={trace.run.events} bare />
      {/if}
    </div>
    <div class="time row tight">
      <button
        class="quiet compact"
        type="button"
        aria-label="Earlier event"
        onclick={() => timeTravel.stepEvent(-1)}
      >
        <Icon name="earlier" size={16} />
      </button>
      <button class="quiet compact" type="button" onclick={() => timeTravel.toggle()}>
        <Icon name={timeTravel.isPlaying ? 'pause' : 'play'} size={16} />
        <Text value={timeTravel.isPlaying ? 'Pause' : 'Play'} />
      </button>
      <button
        class="quiet compact"
        type="button"
        aria-label="Later event"
        onclick={() => timeTravel.stepEvent(1)}
      >
        <Icon name="later" size={16} />
      </button>
      <input
        type="range"
        aria-label="Time in the run"
        aria-valuetext={seconds}
        max={trace.run.end}
        step={100}
        value={timeTravel.position}
        oninput={({ currentTarget }) => show(currentTarget.valueAsNumber)}
      />
      <span class="small soft number"><Text value={seconds} /></span>
    </div>
  </div>
{/if}

<style>
  .run {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) auto / minmax(0, 3fr) minmax(0, 2fr);
    gap: 0 var(--s3);
    min-height: 0;
  }

  .ring {
    position: relative;
  }

  h2 {
    position: absolute;
  }

  .side {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    min-height: 0;
  }

  .at {
    min-height: 24px;
    padding: 0;
    text-decoration: underline;
  }

  .time {
    grid-column: 1 / -1;
  }

  input {
    flex: 1;
    min-width: 0;
    min-height: 24px;
  }

  .time span {
    min-width: 4em;
    text-align: end;
  }

  @media (--narrow) {
    .run {
      grid-template: auto 340px auto / minmax(0, 1fr);
    }

    .side {
      order: -1;
      max-height: 320px;
    }
  }
</style>
