<script lang="ts">
  import type { Attachment } from 'svelte/attachments';
  import type { StoreView } from '#ui/cluster/model/stage-picture.ts';
  import { filteredValueColour } from '#ui/cluster/model/value-labels.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The replicated state as one replica holds it. New values flash in their colour. */
  const { store }: { readonly store: StoreView } = $props();

  /** Each row needs a unique id. Keys can repeat: hidden keys all look the same, and a liar may report one twice. */
  const rows = $derived.by(() => {
    const counts: Record<string, number> = Object.create(null);
    return store.entries.map(({ key, value }) => {
      counts[key] = (counts[key] ?? 0) + 1;
      return { key, value, row: `${counts[key]} ${key}` };
    });
  });

  // Set after the first frame, so that the initial values do not flash.
  let settled = false;
  const settle: Attachment = () => {
    const frame = requestAnimationFrame(() => (settled = true));
    return () => cancelAnimationFrame(frame);
  };
  // A change flashes only if no other came within this time. Under load, constant flashing would say nothing.
  const flashEveryMs = 60;
  let flashedAt = 0;
  const flash: Attachment<HTMLElement> = (cell) => {
    const time = performance.now();
    if (settled && time - flashedAt > flashEveryMs) cell.classList.add('changed');
    flashedAt = time;
  };
</script>

<ScrollRegion role="group" label="Stored data" {@attach settle}>
  {#if store.total === 0}
    <p class="soft small">Nothing is stored yet.</p>
  {:else}
    <table>
      <caption class="unseen">
        <Text value="Keys and values as {store.holder} holds them, the newest first" />
      </caption>
      <thead class="unseen">
        <tr>
          <th scope="col">Key</th>
          <th scope="col">Value</th>
        </tr>
      </thead>
      <tbody translate="no">
        {#each rows as entry (entry.row)}
          <tr>
            <th scope="row">{entry.key}</th>
            {#key entry.value}
              <td style:--value={filteredValueColour(entry.value)} {@attach flash}>
                {entry.value}
              </td>
            {/key}
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</ScrollRegion>

<style>
  table {
    font-family: var(--mono);
    font-size: var(--t-s);
    table-layout: fixed;
  }

  th,
  td {
    padding: 5px var(--s2);
    vertical-align: top;
    border-top: 1px solid var(--line);
  }

  tr:first-child > * {
    border-top: 0;
  }

  th {
    width: 38%;
    font-weight: var(--regular);
    color: var(--ink-soft);
  }

  td {
    font-weight: var(--semibold);
    border-radius: 3px;
  }

  /* The store has little height below the logs, so its key-value pairs wrap like words in a paragraph. */
  @media (min-width: 1161px) {
    tbody {
      display: flex;
      flex-wrap: wrap;
      gap: 2px var(--s3);
    }

    tbody tr {
      display: flex;
      min-width: 0;
    }

    tbody :is(th, td) {
      width: auto;
      padding: 0 3px;
      overflow-wrap: anywhere;
      border: 0;
    }

    tbody th {
      flex: none;
      max-width: 12em;
    }
  }

  td:global(.changed) {
    animation: changed 1.6s ease-out;
  }

  @keyframes changed {
    from {
      background: var(--value);
      color: var(--on-term);
    }
  }
</style>
