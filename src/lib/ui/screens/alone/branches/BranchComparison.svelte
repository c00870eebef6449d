<script lang="ts">
  import { untrack } from 'svelte';
  import { divergenceTickOf, type SimulationBranch } from './branch-tree.ts';
  import { simulatedPicture } from '../views/simulated-picture.ts';
  import type { SimulatedCluster } from '../simulated-cluster.svelte.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import DecisionTable from '#ui/cluster/stage/log/DecisionTable.svelte';
  import { captionOf } from '#ui/cluster/headline/headline.ts';
  import DecisiveEventSearch from './DecisiveEventSearch.svelte';

  /** Compares the final states of two branches side by side: the current branch, and another of the same epoch. */
  const { cluster, onClose }: { cluster: SimulatedCluster; onClose: () => void } = $props();
  const room = getRoomProtocol();
  const own = untrack(() => cluster.branch);
  const others = untrack(() => cluster.branches).filter(
    (one) => one.epoch === own.epoch && one !== own,
  );
  const start = others.at(-1) as SimulationBranch;
  const timelinesWith = (other: SimulationBranch) =>
    Promise.all([cluster.timeline, cluster.timelineOf(other)]);

  let other = $state.raw(start);
  let timelines = $state.raw(timelinesWith(start));
  let isAsked = $state(false);
  const divergedAt = $derived(divergenceTickOf(own.script.steps, other.script.steps));

  function choose(index: number) {
    other = others[index] as SimulationBranch;
    timelines = timelinesWith(other);
    isAsked = false;
  }
</script>

<div class="compare stack loose">
  {#if others.length > 1}
    <SegmentedControl
      label="Compare with"
      options={others.map(({ number }) => `With branch ${number}`)}
      chosen={others.indexOf(other)}
      onChoose={choose}
    />
  {/if}
  {#await timelines}
    <progress value={cluster.progress ?? 0} aria-label="Simulating"></progress>
  {:then both}
    {#if !isAsked}
      <p>
        <button class="primary" type="button" onclick={() => (isAsked = true)}>
          What decided it?
        </button>
      </p>
    {/if}
    <div class="sides">
      {#each both as timeline, i (i)}
        {const { number } = $derived(i === 0 ? own : other)}
        {const { header, seats } = $derived(simulatedPicture(timeline.last, cluster.viewContext))}
        {const lines = $derived(timeline.run.events.filter(({ moment }) => moment >= divergedAt))}
        <section aria-label="Branch {number}" style:order={number}>
          <h3><Text value="The end of branch {number}" /></h3>
          <p><Text value={captionOf({ header, seats })} /></p>
          <div>
            <DecisionTable {seats} rowsMax={8} label="{room.screen.terms.logs}, ending {number}" />
          </div>
          {#if isAsked}
            <DecisiveEventSearch
              {cluster}
              branch={number}
              {timeline}
              other={both[1 - i] ?? null}
              {onClose}
            />
          {/if}
          <h3>Since they parted</h3>
          <ol class="small">
            {#each lines as { id, text, tone } (id)}
              <li class={{ 'tone-fail': tone === 'warning' }}><Text value={text} /></li>
            {:else}
              <li class="soft">Nothing has happened.</li>
            {/each}
          </ol>
        </section>
      {/each}
    </div>
  {:catch error}
    <p role="alert"><Text value={error.message} /></p>
  {/await}
</div>

<style>
  .compare {
    align-content: start;
    overflow: auto;
  }

  .sides {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 22rem), 1fr));
    gap: var(--s5);
  }

  section {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
  }
</style>
