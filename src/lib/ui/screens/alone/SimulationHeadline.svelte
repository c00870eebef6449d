<script lang="ts">
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Headline from '#ui/cluster/headline/Headline.svelte';
  import type { LiarView } from '#ui/cluster/lies/evidence/forensics.ts';
  import { clearAllDesksActions } from './desk/desk-steps.ts';
  import { sameClusterAnew, sameRunUnderPbft } from './setups/next-cluster.ts';
  import { scenarioCaptionOf } from './setups/scenario-caption.ts';
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';

  /** The headline of a simulated cluster. A scenario's caption, if there is one, replaces it. */
  interface Props {
    readonly cluster: SimulatedCluster;
    readonly liar: LiarView | null | undefined;
    readonly onProof: () => void;
  }
  const { cluster, liar, onProof }: Props = $props();
  const caption = $derived(scenarioCaptionOf(cluster));
</script>

<section aria-label="Captions">
  <div
    class={{ caption, short: cluster.isDeskOpen }}
    role="status"
    data-headline={caption ? 'caption' : undefined}
  >
    {#if caption}
      <p class="title"><Text value={caption.title} /></p>
      <p><Explained text={caption.text} /></p>
    {/if}
  </div>
  {#if !caption}
    <Headline
      picture={cluster.picture}
      {liar}
      isSubjective={cluster.isSubjective}
      {onProof}
      onStartClocks={() => cluster.act(...clearAllDesksActions(cluster.frame))}
      onNewCluster={() => cluster.open(sameClusterAnew(cluster))}
      onPbft={() => cluster.open(sameRunUnderPbft(cluster))}
    />
  {/if}
</section>

<style>
  /* A caption is at least as high as the headline that it replaces. */
  .caption {
    min-height: 4.75rem;
    padding-bottom: var(--s1);
    line-height: 1.3;
  }

  .title {
    margin-bottom: 2px;
    font-size: var(--t-xl);
    font-weight: var(--bold);
    line-height: 1.15;
  }

  @media (--phone) {
    .caption {
      font-size: var(--t-s);
    }

    .short {
      min-height: 0;
    }

    .title {
      font-size: var(--t-m);
    }
  }
</style>
