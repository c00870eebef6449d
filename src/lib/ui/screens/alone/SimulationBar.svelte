<script lang="ts">
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';
  import SegmentedControl from '#ui/base/kit/SegmentedControl.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import RoomTools from '#ui/panels/layout/RoomTools.svelte';
  import { isEmbedded } from '#ui/base/share/embed-context.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SimulationSheet } from './SimulationSheets.svelte';

  /** The bar at the top: what runs, what is simulated, and how it is shown. */
  interface Props {
    readonly cluster: SimulatedCluster;
    readonly onSheet: (sheet: SimulationSheet) => void;
    readonly onClose: () => void;
  }
  const { cluster, onSheet, onClose }: Props = $props();
  const { protocol } = $derived(cluster.timeline.harness);

  function show(index: number) {
    cluster.isByHand = index === 1;
    if (cluster.isByHand) cluster.timeTravel.show(cluster.timeTravel.position);
  }
</script>

<header class="toolbar">
  <div class="what">
    <h1><Text value={cluster.scenario.title} /></h1>
    <p class="small soft">
      <Text
        value="Real protocol code. Simulated: clocks,
        network{protocol.signed ? ', disks and keys' : ' and disks'}."
      />
    </p>
  </div>
  <RoomTools {onSheet} onLeave={onClose} without="vitals">
    {#snippet first()}
      <div class="choices wrap">
        <SegmentedControl
          label="Picture"
          options={['Ring', 'By hand']}
          chosen={Number(cluster.isByHand)}
          onChoose={show}
        />
        <SegmentedControl
          label="Point of view"
          options={['As it is', `As ${cluster.machines[cluster.machine]?.name} sees it`]}
          chosen={Number(cluster.isSubjective)}
          onChoose={(index) => (cluster.isSubjective = index === 1)}
        />
      </div>
      {#if !isEmbedded()}
        <button class="tool" type="button" onclick={() => onSheet('link')}>
          <Icon name="link" />Share
        </button>
      {/if}
    {/snippet}
  </RoomTools>
  {#if cluster.progress !== null}
    <progress value={cluster.progress} aria-label="Simulating"></progress>
    <button class="small cancel" type="button" onclick={() => cluster.cancel()}>Cancel</button>
  {/if}
</header>

<style>
  header {
    position: relative;
  }

  h1 {
    font-size: var(--t-l);
  }

  .what {
    flex: 1;
    min-width: 0;
  }

  .choices > :global(*) {
    flex: 1 0 auto;
  }

  @media (--wide) {
    .choices {
      margin-right: var(--s3);
    }
  }

  progress {
    position: fixed;
    inset: 0 0 auto;
    z-index: 5;
    height: 6px;
  }

  /* It appears only if the work lasts, and moves nothing else. */
  .cancel {
    position: fixed;
    top: var(--s3);
    left: 50%;
    z-index: 5;
    translate: -50%;
    animation: appear 1s step-end;
  }

  @keyframes appear {
    from {
      visibility: hidden;
    }
  }

  @media (--phone) {
    header {
      padding: 2px var(--s1) 2px var(--s2);
    }

    h1 {
      font-size: var(--t-m);
    }

    p {
      font-size: var(--t-xs);
      line-height: 1.15;
    }
  }
</style>
