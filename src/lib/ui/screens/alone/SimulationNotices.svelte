<script lang="ts">
  import type { ScenarioVersion } from '#protocols/shared/checking/scenario.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Note from '#ui/base/kit/Note.svelte';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import { withoutRuleIds } from '#ui/base/kit/text/rule-ids.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { stopOnStage } from './setups/scenario-caption.ts';
  import { scenarioTaskAt } from './setups/scenarios.ts';
  import ScenarioStops from './setups/ScenarioStops.svelte';
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';
  import { markScenarioSolved } from './setups/solved-scenarios.ts';

  /** The notices below a simulated cluster's headline: violations, a hint on what to do next, and a scenario's stops. */
  interface Props {
    readonly cluster: SimulatedCluster;
    readonly onWhy: () => void;
  }
  const { cluster, onWhy }: Props = $props();
  const { scenario, version, stops, timeTravel, timeline, frame } = $derived(cluster);

  const stop = $derived(stopOnStage(cluster));
  const task = $derived(scenarioTaskAt(scenario, timeTravel.run, frame.at));
  // Only the last task has no condition: it says what was learned.
  $effect(() => void (task && !task.isDone && markScenarioSolved(scenario)));
  // The violation, once the time bar has reached it. It is read again whenever the position changes.
  const violation = $derived(
    timeTravel.position >= (timeline.observer.violation?.at ?? Infinity)
      ? timeline.observer.violation
      : null,
  );
  const hint = $derived.by(() => {
    if (cluster.isSubjective) {
      return 'The others are shown as this replica last knew them. The time bar and the controls show what is true.';
    }
    const nextStop = stops.find(({ at }) => at > timeTravel.position);
    // In *By hand* mode, point to the stop's button, because on a phone the desk hides the play button.
    if (nextStop && cluster.isByHand) return `Press “${nextStop.title}” to see what happens next.`;
    if (nextStop) return 'Press play: it stops where there is something to see.';
    if (frame !== timeline.last) return 'If you act here, a new branch begins.';
    if (timeline.problem !== '') return `${timeline.problem} Go back, or change the cluster.`;
    if (timeline.isFull) return 'This branch is full. Go back, or change the cluster.';
    if (!timeTravel.isPlaying && cluster.deskPlayback.isResting)
      return 'Time stands still while a message is open. Press play to go on.';
    if (!timeTravel.isPlaying && timeline.isUnattended && !cluster.isByHand)
      return 'Nobody has acted for ten minutes, so time stands still. Press play to go on.';
    if (timeTravel.isPlaying) return 'Press a replica to control it. You can always go back.';
    return cluster.isByHand
      ? `${timeline.harness.protocol.instances ? 'Give an input' : 'Write something'}, deliver a message, or let a timer expire.`
      : 'Time stands still until you press play.';
  });
  const cause = $derived(
    cluster.event > 0 && (frame.isFrozen || !timeTravel.isPlaying)
      ? `${withoutRuleIds(frame.cause)}.`
      : '',
  );
</script>

{#if cluster.problem !== ''}
  <Note text={cluster.problem} label="A problem" icon="warning" tone="fail" />
{:else if cluster.note !== ''}
  <Note
    text={cluster.note}
    label="A note"
    icon="warning"
    tone="unknown"
    action={{ label: 'Close', onPress: () => (cluster.note = '') }}
  />
{/if}
<div class="choices">
  <ScenarioStops {cluster} />
  {#if task?.isDone}
    {const { since } = $derived(task)}
    <button
      class="compact"
      type="button"
      disabled={frame.at <= since}
      onclick={() => timeTravel.show(since)}
    >
      Begin this task again
    </button>
  {/if}
  {#if scenario.versions.length > 1}
    <SegmentedControl
      label="Rules"
      options={scenario.versions.map(({ title }) => title)}
      chosen={scenario.versions.indexOf(version)}
      onChoose={(index) => cluster.choose(scenario.versions[index] as ScenarioVersion)}
    />
  {/if}
</div>
{#if violation}
  <Note
    text="A checker found a violation: {violation.text}"
    label="A violation"
    icon="broken"
    tone="fail"
    action={{ label: 'What decided it?', onPress: onWhy }}
  />
{/if}
{#if !stop && !task}
  <p
    class={['small', { aside: cluster.deskPlayback.opened }]}
    role="status"
    aria-label="What to do"
  >
    <Text value={cause} /> <span class="soft"><Explained text={hint} /></span>
  </p>
{/if}

<style>
  .choices {
    --touch: 32px;

    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) var(--s3);
    justify-content: space-between;
  }

  .choices:not(:has(:global(button))) {
    display: none;
  }

  p {
    line-height: 1.25;
  }

  /* On a phone, the choices scroll sideways instead of wrapping, so that they take no height from the ring. */
  @media (--phone) {
    .choices {
      flex-wrap: nowrap;
      overflow-x: auto;
      scrollbar-width: thin;
    }

    .choices > :global(*) {
      flex: none;
      max-width: none;
    }

    p {
      font-size: var(--t-xs);
    }

    /* An open message leaves the ring little height. */
    .aside {
      display: none;
    }
  }
</style>
