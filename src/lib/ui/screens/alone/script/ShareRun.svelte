<script lang="ts">
  import { getAbortSignal } from 'svelte';
  import { withEndDigest } from '#runtime/simulator/scripts/end-digest.ts';
  import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import ShareFields from '#ui/base/share/ShareFields.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import { saveScriptFile } from './kept-runs.ts';
  import { timelineFrameDigest } from '../frames/timeline-frame.ts';
  import type { SimulatedCluster } from '../simulated-cluster.svelte.ts';

  /** Lets the user share a simulated run as a link, an iframe or a file. */
  const { cluster }: { readonly cluster: SimulatedCluster } = $props();
  const { title } = $derived(cluster.scenario);
  const until = $derived(Math.floor(cluster.timeTravel.position));
  // The timeline is usually past this moment, so the script plays once more to get the moment's digest.
  const moment = $derived.by(async () => {
    const script = { ...cluster.timeline.script, title, until };
    if (!scriptLinkOf(script)) return null;
    const signal = getAbortSignal();
    return scriptLinkOf(await withEndDigest(script, cluster.timeline.harness, { signal }));
  });

  /**
   * The URL hash of the unchanged scenario or *Try alone* run, else `null`. Only a scenario's own URL includes its
   * stops.
   */
  const start = /^#\/(scenarios|alone)\//.test(location.hash) ? location.hash : null;
  let isFromStart = $state(location.hash.startsWith('#/scenarios/'));
</script>

{#if start}
  <SegmentedControl
    label="What to share"
    options={['From the start', 'This moment']}
    chosen={Number(!isFromStart)}
    onChoose={(index) => (isFromStart = index === 0)}
  />
{/if}
{#if start && isFromStart}
  <ShareFields hash={start} {title} label="This link opens it from the start" />
{:else}
  {#await moment}
    <p role="status">Preparing the link…</p>
  {:then hash}
    {#if hash}
      <ShareFields
        {hash}
        {title}
        label="This link plays this branch again, and stops at this moment"
      />
    {:else}
      <p>This run is too long for a link. You can save it as a script.</p>
    {/if}
  {:catch}
    <p role="alert">The link could not be made. You can save the run as a script.</p>
  {/await}
{/if}
<p class="small">
  <Text value="The state at event {cluster.event} has the digest" />
  <code translate="no">{timelineFrameDigest(cluster.frame)}</code><Text
    value=". It is the same in every browser."
  />
</p>
<button type="button" onclick={() => saveScriptFile(cluster)}>Save as a script</button>
<p class="small soft">
  To play the file, run <code translate="no">synod simulate --script FILE</code>.
</p>
<GuideLink to="command-line" title="The command line" />
