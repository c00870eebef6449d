<script lang="ts">
  import Icon from '#ui/base/kit/Icon.svelte';
  import { initialsOf } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import ReplicaSign from '#ui/cluster/signs/ReplicaSign.svelte';
  import { ringLayout } from '#ui/cluster/stage/ring/layout.ts';
  import type { LobbyPlace } from './lobby-places.ts';

  /** The seats of the first cluster, and the links between them. It fills its positioned parent. */
  const { places }: { readonly places: readonly LobbyPlace[] } = $props();
  let [width, height] = $state([0, 0]);
  const layout = $derived(ringLayout([places.length], { width, height, em: 12, nameWidth: 4 }));
</script>

<ul aria-label="Seats" bind:clientWidth={width} bind:clientHeight={height}>
  {#each places as { key, name, kind }, i (key)}
    <li style:left="{layout.panels[0]?.places[i]?.x}px" style:top="{layout.panels[0]?.places[i]?.y}px">
      <ReplicaSign
        radius="{layout.radius}px"
        fill="var(--term-none)"
        text={kind === 'free' ? '' : initialsOf(name)}
      >
        {#if kind === 'free'}<Icon name="bot" />{/if}
      </ReplicaSign>
      <span class="unseen"><Text value={name} /></span>
    </li>
  {/each}
</ul>

<style>
  ul {
    position: absolute;
    inset: 0;
  }

  li {
    position: absolute;
    translate: -50% -50%;
  }
</style>
