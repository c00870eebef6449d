<script lang="ts">
  import { untrack } from 'svelte';
  import { goto } from '$app/navigation';
  import { navigating } from '$app/state';
  import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
  import { keepRun, keptRunAt, saveScriptFile } from './script/kept-runs.ts';
  import { tabOnlyVersion } from './setups/scenarios.ts';
  import { SimulatedCluster, type SimulationSetup } from './simulated-cluster.svelte.ts';
  import { setLieEditorOpener } from '#ui/cluster/lies/menu/lie-editor-context.ts';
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
  /** The address at which the run was opened, and that under which it is kept now. */
  let firstAddress = '';
  let address = '';
  const addressOnly = { shallow: true, replace: true };

  $effect(() => {
    const opened = (cluster = new SimulatedCluster());
    firstAddress = address = location.hash;
    const kept = untrack(() => keptRunAt(address));
    // A kept run needs no setup, so it does not matter if the setup fails.
    Promise.resolve(setup).catch(() => undefined);
    void (kept ? opened.restore(kept) : opened.open(setup));
    return () => {
      keep(opened);
      opened.close();
    };
  });

  function keep(run: SimulatedCluster | undefined, next = address): void {
    if (!run?.timeTravel || !run.isChanged) return;
    if (!keepRun(run.snapshot(), next, address, () => saveScriptFile(run)))
      run.problem = 'This run is too large to survive a reload. Save it under “Share”.';
    address = next;
  }

  // Once a person has changed the run, the browser's address becomes the link to the branch on the stage.
  $effect(() => {
    if (!cluster?.branch || !cluster.isChanged) return;
    const { branch, scenario, timeline } = cluster;
    // The past of a saved run has other people's data, which does not belong in the browser's history.
    const link =
      !branch.script.world.past &&
      scriptLinkOf({ ...timeline.storedScript, title: scenario.title });
    // Debounce the update, because browsers rate-limit `replaceState`.
    const timer = setTimeout(() => {
      // `goto` would cancel the navigation to another page.
      if (navigating.to) return;
      keep(cluster, link || `#/run/${tabOnlyVersion}/${Date.now()}`);
      void goto(address, addressOnly);
    }, 400);
    return () => clearTimeout(timer);
  });

  async function leave(): Promise<void> {
    // The player of a saved run comes back without a navigation.
    if (cluster?.epochs[0]?.script.world.past) await goto(firstAddress, addressOnly);
    onClose();
  }
</script>

<!-- A phone may discard a hidden tab without another event. -->
<svelte:document onvisibilitychange={() => keep(cluster)} />
<svelte:window onpagehide={() => keep(cluster)} />

{#if cluster?.timeTravel}
  <DocumentTitle title={cluster.scenario.title} />
  <SimulationScreen {cluster} onClose={leave} />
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
