<script lang="ts">
  import { untrack } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { demoProtocol, type DemoCluster } from './demo-cluster.ts';
  import ClusterLog from './ClusterLog.svelte';
  import ClusterRing from './ClusterRing.svelte';
  import { DemoClusterPlayer } from './demo-cluster-player.svelte.ts';

  /** The three rows of `ClusterCard`: the cluster's status, its ring, and its log. */
  const { cluster }: { readonly cluster: DemoCluster } = $props();
  const player = new DemoClusterPlayer(untrack(() => cluster));
  const { view, clock, noteInput } = $derived(player);
  setRoomProtocol(() => demoProtocol);

  let isInWindow = $state(false);
  let visibility = $state<DocumentVisibilityState>();
  $effect(() => {
    if (!isInWindow || visibility !== 'visible') return;
    untrack(() => player.setVisible(true));
    return () => player.setVisible(false);
  });

  function watch(element: HTMLElement) {
    const observer = new IntersectionObserver((changes) => {
      isInWindow = changes.at(-1)?.isIntersecting ?? false;
    });
    observer.observe(element);
    return () => observer.disconnect();
  }
</script>

<svelte:document bind:visibilityState={visibility} />
<svelte:window
  onpointermove={noteInput}
  onpointerdown={noteInput}
  onkeydown={noteInput}
  onscroll={noteInput}
/>

<div class="state">
  <p class="row" role="status">
    <i class="tone-{view.state.tone}"></i><strong><Text value={view.state.text} /></strong>
  </p>
  <p class="note small soft ellipsis">
    <Text value={player.isPaused ? 'It rests until you move.' : 'Real Raft, simulated here.'} />
  </p>
</div>
<div {@attach watch}>
  <ClusterRing {view} {clock} onToggle={(machine) => player.toggle(machine)} />
</div>
<ClusterLog entries={view.entries} />

<style>
  .state {
    padding: var(--s2) var(--s3);
  }

  i {
    flex: none;
    width: 8px;
    height: 8px;
    background: currentColor;
    border-radius: 50%;
  }

  /* Leave space for the card's link at the end of this line. */
  .note {
    padding-inline: var(--s4) 7.5em;
  }
</style>
