<script lang="ts">
  import { replaceState } from '$app/navigation';
  import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
  import { SimulatedCluster, type SimulationSetup } from './simulated-cluster.svelte.ts';
  import { setLieEditorOpener } from '#ui/cluster/lies/lie-editor-context.ts';
  import NoticePage from '#ui/base/site/NoticePage.svelte';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import SimulationProgress from './SimulationProgress.svelte';
  import SimulationScreen from './SimulationScreen.svelte';

  /** Opens a simulated cluster, or says why it cannot. */
  interface Props {
    readonly setup: SimulationSetup | Promise<SimulationSetup>;
    readonly onClose: () => void;
  }
  const { setup, onClose }: Props = $props();

  let cluster = $state.raw<SimulatedCluster>();
  // A user's own lie can run only in a worker, so the lie editor opens as a separate page.
  setLieEditorOpener(() => (location.hash = `#/code/lie/${cluster?.timeline.genesis.protocol}`));
  $effect(() => {
    const opened = (cluster = new SimulatedCluster());
    void opened.open(setup);
    return () => opened.close();
  });

  // Once a person has changed the run, the browser's address becomes the link to that run, so that a reload does not
  // lose it.
  $effect(() => {
    if (!cluster?.branch || cluster.branch.script.world.past) return;
    const { branch, scenario, timeline } = cluster;
    const isChanged =
      branch.number > 1 || branch.script.steps.length > scenario.script.steps.length;
    const link = isChanged && scriptLinkOf({ ...timeline.storedScript, title: scenario.title });
    // Debounce the update, because browsers rate-limit `replaceState`.
    const timer = setTimeout(() => link && replaceState(link, {}), 400);
    return () => clearTimeout(timer);
  });
</script>

{#if cluster?.timeTravel}
  <DocumentTitle title={cluster.scenario.title} />
  <SimulationScreen {cluster} {onClose} />
{:else if cluster?.problem}
  <NoticePage kind="noRun" detail={cluster.problem} onChoose={onClose} />
{:else}
  <DocumentTitle title="Opening the run" />
  <SimulationProgress
    share={cluster?.progress ?? 0}
    onContinue={cluster?.resumeWork ?? null}
    onCancel={onClose}
  />
{/if}
