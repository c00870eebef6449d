<script lang="ts">
  import type { Snippet } from 'svelte';
  import { protocolNamed } from '#protocols/registry.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { describeQuorumCounts, quorumCountsOf } from '#ui/cluster/status/status-text.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import { timeoutsTitle } from '#ui/panels/epoch/epoch-text.ts';
  import InspectorSection from './InspectorSection.svelte';

  /** How the cluster is set up. */
  interface Props {
    readonly picture: Pick<StagePicture, 'header' | 'seats'>;
    /** Extra rows for the list, as pairs of `dt` and `dd`. */
    readonly children?: Snippet | undefined;
  }
  const { picture, children }: Props = $props();
  const { header, seats } = $derived(picture);
  const { title, switches } = $derived(protocolNamed(header.protocol));
</script>

<InspectorSection title="The cluster" summary="Epoch {header.epoch}, {title}">
  <dl class="facts number">
    <dt><Explained text="Quorum" /></dt>
    <dd><Text value={describeQuorumCounts(quorumCountsOf(seats, header.quorum))} /></dd>
    {#if header.profile}
      <dt>Timeouts</dt>
      <dd><Text value={timeoutsTitle(header.profile)} /></dd>
    {/if}
    {#each switches.filter(({ name }) => header.switches.includes(name)) as one (one.name)}
      <dt><Text value={one.title} /></dt>
      <dd><Text value="On. {one.benefit}" /></dd>
    {/each}
    {#if header.bug}
      <dt>Lab</dt>
      <dd><Text value="Every replica makes the mistake “{header.bug}”." /></dd>
    {/if}
    {@render children?.()}
  </dl>
</InspectorSection>

<style>
  dl {
    grid-template-columns: 6.5em minmax(0, 1fr);
  }
</style>
