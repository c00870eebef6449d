<script lang="ts">
  import type { Version } from '#protocols/shared/checking/scenario.ts';
  import { scenarioTaskAt } from './scenarios.ts';
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';
  import SegmentedControl from '#ui/base/kit/SegmentedControl.svelte';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Above the stage: the stops of a scenario, what there is to see, and what the checkers found. */
  const { cluster, onWhy }: { cluster: SimulatedCluster; onWhy: () => void } = $props();
  const { scenario, version, stops, timeTravel, timeline, frame } = $derived(cluster);

  const stop = $derived(stops.findLast(({ at }) => timeline.frameAt(at) === frame));
  // Read anew whenever the position changes.
  const violation = $derived(
    timeTravel.position >= (timeline.observer.violation?.at ?? Infinity)
      ? timeline.observer.violation
      : null,
  );
  const task = $derived(scenarioTaskAt(scenario, timeTravel.run, frame.at));
  const hint = $derived.by(() => {
    if (cluster.isSubjective) {
      return 'The others are shown as this replica last heard of them. The time bar and the controls show what is true.';
    }
    const isPast = frame !== timeline.last;
    if (stops.some(({ at }) => at > timeTravel.position))
      return 'Press play: it stops where there is something to see.';
    if (isPast) return 'If you act here, a new branch begins.';
    if (timeline.problem !== '') return `${timeline.problem} Go back, or start a new epoch.`;
    if (timeline.isFull) return 'This branch is full. Go back, or start a new epoch.';
    if (!timeTravel.isPlaying && timeline.isUnattended && !cluster.isByHand)
      return 'Nobody has acted for ten minutes, so time stands still. Press play to go on.';
    if (timeTravel.isPlaying)
      return 'Choose a replica, and crash it, cut it off or make it lie. You can always go back.';
    return cluster.isByHand
      ? `${cluster.timeline.harness.protocol.instances ? 'Give an input' : 'Write something'}, deliver a message, or let a timer expire.`
      : 'Time stands still until you press play.';
  });
  const cause = $derived(
    cluster.event === 0
      ? scenario.intro
      : frame.isFrozen || !timeTravel.isPlaying
        ? `${frame.cause}.`
        : '',
  );
</script>

<section class="stack" aria-label="Captions">
  {#if version.stops.length > 0 || scenario.versions.length > 1}
    <div class="choices row wrap spread">
      {#if version.stops.length > 0}
        <SegmentedControl
          label="Stops"
          options={version.stops.map(({ title }) => title)}
          chosen={stop ? version.stops.indexOf(stop) : -1}
          onChoose={(index) => version.stops[index] && cluster.goToStop(version.stops[index])}
        />
      {/if}
      {#if task?.isDone}
        {@const { number, since } = task}
        <p class="small row wrap spread">
          <strong><Text value="Task {number} of {(scenario.tasks?.length ?? 1) - 1}" /></strong>
          <button type="button" disabled={frame.at <= since} onclick={() => timeTravel.show(since)}>
            Begin this task again
          </button>
        </p>
      {/if}
      {#if scenario.versions.length > 1}
        <SegmentedControl
          label="Rules"
          options={scenario.versions.map(({ title }) => title)}
          chosen={scenario.versions.indexOf(version)}
          onChoose={(index) => cluster.choose(scenario.versions[index] as Version)}
        />
      {/if}
    </div>
  {/if}
  {#if cluster.problem !== ''}<p class="tone-unknown" role="alert">
      <Text value={cluster.problem} />
    </p>{/if}
  <p class:tall={version.stops.length > 0 || cluster.isByHand} role="status">
    {#if stop || task}<Explained text={(stop ?? task)?.text ?? ''} />{:else}<Text value={cause} />
      <span class="soft"><Explained text={hint} /></span>{/if}
  </p>
  {#if violation}
    <div class="violation row wrap spread" role="alert">
      <p><strong>A checker found a violation:</strong> <Text value={violation.text} /></p>
      <button class="small" type="button" onclick={onWhy}>What decided it?</button>
    </div>
  {/if}
</section>

<style>
  section {
    grid-template-columns: minmax(0, 1fr);
    line-height: 1.3;
  }

  /* So that the stage does not jump between captions. */
  .tall {
    min-height: 2.6em;
  }

  .violation {
    padding: var(--s1) var(--s1) var(--s1) var(--s3);
    background: var(--fail-wash);
    border-radius: var(--radius);
  }

  .violation p {
    flex: 1 1 16rem;
  }

  @media (--phone) {
    section {
      flex: none;
      gap: var(--s1);
      padding: var(--s1) var(--s2);
      font-size: var(--t-s);
    }

    .choices {
      gap: var(--s1);
    }

    /* One row that scrolls, so that the ring keeps its height. */
    .choices > :global([role='radiogroup']) {
      flex-wrap: nowrap;
      overflow-x: auto;
      scrollbar-width: thin;
    }

    [role='status'] {
      min-height: 2.6em;
    }

    .violation {
      flex-wrap: nowrap;
      padding-left: var(--s2);
    }

    .violation button {
      flex: 0 0 7em;
      padding-inline: var(--s1);
      line-height: 1.1;
    }
  }
</style>
