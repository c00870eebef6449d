<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { afterFirstPaint } from './after-first-paint.ts';

  /** The card around the demo cluster. Its size is fixed, so the layout does not shift when the cluster loads. */
  const { onLoaded }: { readonly onLoaded: () => void } = $props();
  const loading = afterFirstPaint(async () => {
    const [{ default: RunningCluster }, { DemoCluster }] = await Promise.all([
      import('./RunningCluster.svelte'),
      import('./demo-cluster.ts'),
    ]);
    return { RunningCluster, cluster: await DemoCluster.open() };
  }).finally(() => onLoaded());
</script>

<section class="surface" aria-label="A running cluster">
  {#await loading}
    <p class="soft">Starting five replicas…</p>
  {:then { RunningCluster, cluster }}
    <RunningCluster {cluster} />
  {:catch}
    <p class="soft">The cluster did not load.</p>
  {/await}
  <a class="button quiet compact" href="#/alone/raft">Try alone<Icon name="right" size={16} /></a>
</section>

<style>
  section {
    position: relative;
    display: grid;
    grid-template: 56px clamp(290px, 100dvh - 408px, 400px) 72px / minmax(0, 1fr);
  }

  p {
    grid-row: 2;
    place-self: center;
  }

  a {
    position: absolute;
    inset: var(--s2) var(--s1) auto auto;
    gap: var(--s1);
    padding-inline: var(--s2);
  }

  /* A translated link may be longer and overlap the note beside it, so it has an opaque background. */
  a:not(:hover) {
    background: var(--surface);
  }

  @media (--narrow) {
    section {
      grid-template-rows: 56px 290px 72px;
    }

    /* On a narrow screen, the link sits lower so that the status sentence above it gets the full width. */
    a {
      top: 16px;
    }
  }
</style>
