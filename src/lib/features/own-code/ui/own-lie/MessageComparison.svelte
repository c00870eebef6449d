<script lang="ts">
  import { joinNames } from '#protocols/shared/contract/display/words.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import MessageFields from './MessageFields.svelte';
  import type { LieMessageSample, MessageTypeSamples } from './trial-types.ts';

  /** Compares the honest messages with those that the lie sent instead, for one message type and one step at a time. */
  interface Props {
    readonly messages: readonly MessageTypeSamples[];
    /** The replicas' names, in the order of the roster. */
    readonly names: readonly string[];
    /** Called with the displayed sample. `by` says whether the user or the page selected it. */
    readonly onShow: (sample: LieMessageSample | null, by: 'person' | 'page') => void;
  }
  const { messages, names, onShow }: Props = $props();

  let chosen = $state<string | null>(null);
  let wanted = $state(0);
  const shown = $derived(
    messages.find(({ type }) => type === chosen) ??
      messages.find(({ changed }) => changed > 0) ??
      messages[0],
  );
  const samples = $derived(shown?.samples ?? []);
  const index = $derived(Math.min(wanted, samples.length - 1));
  const sample = $derived(samples[index] ?? null);
  const nameOf = (id: number): string => names[id - 1] ?? String(id);

  $effect(() => onShow(sample, 'page'));

  function show(type: string, next: number) {
    chosen = type;
    wanted = next;
    onShow(sample, 'person');
  }
</script>

{#if shown && sample}
  <div class="pairs">
    <div class="types wrap tight" role="group" aria-label="Type of message">
      {#each messages as { type, changed } (type)}
        <button
          class="quiet compact"
          type="button"
          aria-pressed={type === shown.type}
          onclick={() => show(type, 0)}
        >
          <span translate="no">{type}</span>
          {#if changed > 0}
            <span class="tone-fail"><Text value="{changed} changed" /></span>
          {/if}
        </button>
      {/each}
    </div>
    <ScrollRegion label="Honest and sent messages">
      <table class="small">
        <thead>
          <tr class="soft">
            <th scope="col"><span class="unseen">Receivers</span></th>
            <th scope="col">An honest replica sends</th>
            <th scope="col">
              <span translate="no">{nameOf(sample.from)}</span>
              <Text value="sends" />
            </th>
          </tr>
        </thead>
        <tbody>
          {#each sample.rows as { to, honest, sent, lines, prints }, i (i)}
            <tr>
              <th scope="row">
                <Text value="To" /> <span translate="no">{joinNames(to.map(nameOf))}</span>
                {#if lines.length > 0}
                  <span class="line soft">
                    <Text value="line {lines.at(-1)}" />
                  </span>
                {/if}
              </th>
              <td><MessageFields card={honest} /></td>
              <td>
                <div class="stack tight">
                  {#each sent as card, j (j)}
                    <MessageFields {card} />
                  {:else}
                    <p class="nothing tone-fail">Nothing</p>
                  {/each}
                  {#each prints as text, j (j)}
                    <p class="print">
                      <Text value="Printed:" /> <span class="mono" translate="no">{text}</span>
                    </p>
                  {/each}
                </div>
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
    </ScrollRegion>
    <div class="row small soft number">
      {#each [-1, 1] as by (by)}
        <button
          class="quiet compact"
          type="button"
          aria-label={by < 0 ? 'Earlier message' : 'Later message'}
          disabled={samples[index + by] === undefined}
          onclick={() => show(shown.type, index + by)}
        >
          <Icon name={by < 0 ? 'earlier' : 'later'} size={16} />
        </button>
      {/each}
      <p role="status">
        <Text
          value="Example {index + 1} of {samples.length}{sample.at === null
            ? ''
            : `, at ${(sample.at / 1_000).toFixed(1)} s`}"
        />
      </p>
    </div>
  </div>
{:else}
  <p class="soft">The lie has seen no message.</p>
{/if}

<style>
  .pairs {
    display: grid;
    flex: 1;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: var(--s1);
    min-height: 0;
  }

  .types button {
    font-size: var(--t-xs);
  }

  .types button[aria-pressed='true'] {
    background: var(--sunken);
    border-color: var(--line-strong);
  }

  table {
    width: 100%;
    table-layout: fixed;
  }

  th,
  td {
    padding: 2px var(--s1);
    text-align: start;
    vertical-align: top;
    overflow-wrap: anywhere;
  }

  thead th:first-child {
    width: 14%;
  }

  .line {
    display: block;
    font-size: var(--t-xs);
    font-weight: var(--regular);
  }

  .nothing {
    padding: var(--s2);
    font-weight: var(--semibold);
    text-align: center;
    border: 1px dashed var(--fail);
    border-radius: var(--radius);
  }

  .print {
    font-size: var(--t-xs);
  }

  /* On a narrow screen, put the receivers' names above the honest and the sent message. */
  @media (--narrow) {
    tr {
      display: grid;
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }

    tbody th {
      grid-column: 1 / -1;
      padding-top: var(--s2);
    }

    thead th:first-child {
      display: none;
    }

    .line {
      display: inline;
    }
  }
</style>
