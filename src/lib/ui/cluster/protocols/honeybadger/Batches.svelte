<script lang="ts">
  import { detailOf } from '#protocols/honeybadger/summary.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import { batchCellsOf, describeSlotProgress, batchStages } from './batches.ts';
  import { representativeSeatOf } from '#ui/cluster/model/confirmed-state.ts';
  import ReplicaTable from '#ui/cluster/protocols/ReplicaTable.svelte';

  /** The newest slot as one replica sees it: a row for each batch, from its broadcast to its content. */
  const { seats, Explained }: ProtocolDetailProps = $props();

  let chosen = $state<string | null>(null);
  const observers = $derived(seats.filter(({ summary }) => summary?.detail));
  const observer = $derived(
    observers.find(({ id }) => id === chosen) ?? representativeSeatOf(observers),
  );
  const slot = $derived(observer?.summary ? detailOf(observer.summary) : null);
  const names = $derived(seats.map(({ name }) => name));
  const columns = batchStages.map((stage, i) => `${i + 1}. ${stage}`);
</script>

{#if slot && observer}
  {const { n, proposals } = $derived(slot)}
  <section
    class="stack tight"
    aria-label="Slot {n}, as {observer.name} sees it"
    style:--slot={eraColour(n, 1)}
  >
    <header class="row spread">
      <h3 class="number"><Text value="Slot {n}" /></h3>
      <label class="soft">
        <Text value="As seen by" />
        <select
          value={observer.id}
          onchange={({ currentTarget }) => (chosen = currentTarget.value)}
        >
          {#each observers as { id, name } (id)}
            <option value={id} translate="no">
              {name}
            </option>
          {/each}
        </select>
      </label>
    </header>
    <ReplicaTable translate="no" aria-label="Batches" corner="Batch of" {columns} isCentred>
      {#each proposals as proposal, place (place)}
        <tr>
          <th scope="row">{names[place]}</th>
          {#each batchCellsOf(proposal, proposals.length) as { text, state, share = 0 }, i (i)}
            <td><span class={state} style:--share="{100 * share}%">{text}</span></td>
          {/each}
        </tr>
      {/each}
    </ReplicaTable>
    <p><Explained text={describeSlotProgress(proposals, names)} /></p>
    <p class="soft note">
      No timer decides anything. A replica only uses one to ask for lost messages.
    </p>
  </section>
{/if}

<style>
  section {
    flex: none;
    min-width: 0;
    font-size: var(--t-s);
  }

  h3 {
    padding: 2px var(--s2);
    color: var(--on-term);
    font-size: var(--t-m);
    background: var(--slot);
    border-radius: 4px;
  }

  select {
    width: auto;
    max-width: 9em;
    padding: 0 var(--s1);
    font-size: inherit;
  }

  th,
  td {
    overflow-wrap: anywhere;
  }

  td {
    width: 24%;
  }

  td:last-child {
    width: 37%;
  }

  span {
    display: block;
    padding: 3px 2px;
    line-height: 1.2;
    border: 1px solid transparent;
    border-radius: 4px;
  }

  .ahead {
    color: var(--ink-soft);
    border: 1px dashed var(--line-strong);
  }

  .working {
    background: linear-gradient(90deg, var(--slot) var(--share), transparent 0) bottom / 100% 3px
      no-repeat;
    border-color: var(--ink);
  }

  .done {
    color: var(--on-term);
    font-weight: var(--semibold);
    background: var(--slot);
  }

  .out {
    color: var(--ink-soft);
    background: var(--sunken);
  }

  p {
    max-width: 68ch;
    line-height: 1.35;
  }

  .note {
    font-size: var(--t-xs);
  }
</style>
