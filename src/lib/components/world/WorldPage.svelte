<script lang="ts">
  import { World, type Opening } from '../../view/world/world.svelte.ts';
  import Notice from '../home/Notice.svelte';
  import WorldScreen from './WorldScreen.svelte';

  /** Opens a simulated cluster, or says why it cannot. */
  interface Props {
    readonly opening: Opening | Promise<Opening>;
    readonly onClose: () => void;
  }
  const { opening, onClose }: Props = $props();

  let world = $state.raw<World>();
  $effect(() => {
    const opened = (world = new World());
    void opened.open(opening);
    return () => opened.close();
  });
</script>

{#if world?.lookBack}
  <WorldScreen {world} {onClose} />
{:else if world?.problem}
  <Notice kind="problem" detail={world.problem} onChoose={onClose} />
{:else}
  <p class="entering number" role="status">
    Simulating: {Math.floor(100 * (world?.progress ?? 0))} %
  </p>
{/if}
