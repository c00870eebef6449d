<script lang="ts">
  import { replaceState } from '$app/navigation';
  import { scriptLink } from '#runtime/simulator/scripts/script-link.ts';
  import { World, type Opening } from './world.svelte.ts';
  import { setLieWriter } from '#ui/cluster/lies/writer.ts';
  import NoticePage from '#ui/base/site/NoticePage.svelte';
  import Title from '#ui/base/site/Title.svelte';
  import Simulating from './Simulating.svelte';
  import WorldScreen from './WorldScreen.svelte';

  /** Opens a simulated cluster, or says why it cannot. */
  interface Props {
    readonly opening: Opening | Promise<Opening>;
    readonly onClose: () => void;
  }
  const { opening, onClose }: Props = $props();

  let world = $state.raw<World>();
  // A lie runs only in a worker, so it has a page of its own.
  setLieWriter(() => (location.hash = `#/code/lie/${world?.timeline.genesis.protocol}`));
  $effect(() => {
    const opened = (world = new World());
    void opened.open(opening);
    return () => opened.close();
  });

  // Once a person has changed the run, the browser's address becomes the link to that run, so that a reload does not
  // lose it.
  $effect(() => {
    if (!world?.branch || world.branch.script.world.past) return;
    const { branch, scenario } = world;
    const isChanged =
      branch.number > 1 || branch.script.steps.length > scenario.script.steps.length;
    const link = isChanged && scriptLink({ ...branch.script, title: scenario.title });
    // Browsers limit how often a page may change its address.
    const timer = setTimeout(() => link && replaceState(link, {}), 400);
    return () => clearTimeout(timer);
  });
</script>

{#if world?.lookBack}
  <Title title={world.scenario.title} />
  <WorldScreen {world} {onClose} />
{:else if world?.problem}
  <NoticePage kind="noRun" detail={world.problem} onChoose={onClose} />
{:else}
  <Title title="Opening the run" />
  <Simulating share={world?.progress ?? 0} onGoOn={world?.goOn ?? null} onCancel={onClose} />
{/if}
