<script lang="ts">
  import { joinNames } from '#protocols/shared/contract/display/words.ts';
  import { isSame } from '#protocols/shared/kit/same.ts';
  import { protocolNamed } from '#protocols/registry.ts';
  import { createEventLoopYielder } from '#runtime/budget/time-budget.ts';
  import { measureProtocol, type ProtocolMeasurements } from './measure-protocol.ts';
  import { comparisonFaults } from './faults.ts';
  import {
    comparisonColumnOf,
    contenders,
    comparisonPresets,
    comparisonRowTitles,
    comparisonSeeds,
    comparableClusterSizes,
    type ComparisonCell,
    type ComparisonConfig,
    type Contender,
  } from './side-by-side.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import SideBySideTable from './SideBySideTable.svelte';
  import SingleDecisionTable from './SingleDecisionTable.svelte';

  /** Compares several protocols under one fault script. The user chooses the script, cluster size and protocols. */
  interface Props {
    readonly comparison: ComparisonConfig;
    readonly onChange: (next: ComparisonConfig) => void;
  }
  const { comparison, onChange }: Props = $props();
  const { fault, nodes, protocols } = $derived(comparison);
  const titles = $derived(protocols.map(({ title }) => title));
  const outlines = $derived(protocols.map(({ protocol }) => protocolNamed(protocol)));
  const leaderless = $derived(outlines.filter(({ terms }) => !terms.roleLegend.leader));
  const caveats = $derived(
    new Set(outlines.flatMap(({ messageCounts }) => messageCounts?.leaderChange?.caveat ?? [])),
  );
  const sizes = $derived(comparableClusterSizes(protocols));
  const change = (part: Partial<ComparisonConfig>) => onChange({ ...comparison, ...part });

  let columns = $state.raw<readonly (readonly ComparisonCell[])[]>([]);
  let hasFailed = $state(false);

  $effect(() => {
    columns = [];
    hasFailed = false;
    play(comparison).catch(() => (hasFailed = true));
  });

  /** Measures each protocol in turn. It stops early if the user chooses another comparison meanwhile. */
  async function play(played: ComparisonConfig) {
    const pause = createEventLoopYielder();
    for (const { protocol, switches } of played.protocols) {
      const harness = await protocolNamed(protocol).harness();
      const runs: ProtocolMeasurements[] = [];
      for (const seed of comparisonSeeds) {
        const work = measureProtocol(harness, { ...played, switches, seed });
        let next = work.next();
        for (; !next.done && played === comparison; next = work.next()) await pause();
        if (!next.done || played !== comparison) return;
        runs.push(next.value);
      }
      columns = [...columns, comparisonColumnOf(runs)];
    }
  }

  function turn(chosen: Contender) {
    const isOn = protocols.includes(chosen);
    change({
      protocols: isOn ? protocols.filter((one) => one !== chosen) : [...protocols, chosen],
    });
  }
</script>

<Page title="Side by side" section="protocols">
  <div class="choices">
    <SegmentedControl
      label="Usual protocols"
      options={comparisonPresets.map(({ title }) => title)}
      chosen={comparisonPresets.findIndex((one) => isSame(one.protocols, protocols))}
      onChoose={(i) => change(comparisonPresets[i] ?? {})}
    />
    <SegmentedControl
      label="Script"
      options={comparisonFaults.map(({ title }) => title)}
      chosen={comparisonFaults.indexOf(fault)}
      onChoose={(i) => change({ fault: comparisonFaults[i] ?? fault })}
    />
    <SegmentedControl
      label="Replicas"
      options={sizes.map((n) => `n = ${n}`)}
      chosen={sizes.indexOf(nodes)}
      onChoose={(i) => change({ nodes: sizes[i] ?? nodes })}
    />
  </div>
  <Disclosure look="boxed" title="Protocols" summary="{joinNames(titles)}.">
    <div class="chips" role="group" aria-label="Protocols">
      {#each contenders as one (one.id)}
        {const checked = $derived(protocols.includes(one))}
        {const disabled = $derived(checked && protocols.length === 1)}
        <label>
          <input type="checkbox" {checked} {disabled} onchange={() => turn(one)} />
          <Text value={one.title} />
        </label>
      {/each}
    </div>
  </Disclosure>
  <p class="script">
    <Text value="A client writes ten commands a second to {nodes} replicas." />
    <strong><Text value={fault.text} /></strong>
    <Text
      value="Every message takes 0.1 s: one delay. Timeouts may be random, so each protocol plays
        this {comparisonSeeds.length} times in the simulator. Press a figure to see its run."
    />
    {#each fault.kind === 'slow' ? [] : leaderless as { title } (title)}
      <Text
        value="{title} has no leader: where the script needs one, it takes the first replica."
      />
    {/each}
  </p>
  <SideBySideTable {titles} rows={comparisonRowTitles} {columns} />
  {#each caveats as caveat (caveat)}
    <p class="small"><Text value={caveat} /></p>
  {/each}
  <p class="small soft" role="status">
    {#if hasFailed}
      <Text value="The protocols could not be loaded." />
    {:else if columns.length < titles.length}
      <Text value="Simulating {titles[columns.length]}…" />
    {:else}
      <Text
        value="All figures were measured just now. They describe Synod’s implementations, with the
        switches of a new room. A replica waits 1.5 s for its leader: less with a linear view change,
        and up to 3 s if its protocol draws that time at random."
      />
    {/if}
  </p>
  <Disclosure look="boxed" title="Protocols without clients" summary="single decisions.">
    <SingleDecisionTable {nodes} />
  </Disclosure>
  <GuideLink to="measurements" title="Measurements" />
</Page>

<style>
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2) var(--s4);
    margin: var(--s3) 0 var(--s2);
  }

  p {
    margin: var(--s3) 0;
  }
</style>
