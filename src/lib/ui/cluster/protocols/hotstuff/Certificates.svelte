<script lang="ts">
  import type { CertificateCosts } from '#runtime/host/crypto/certificate-costs.ts';
  import { measureCertificates } from '#runtime/tab/certificate-costs.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { bytesText, certificatesTitle, evidenceTexts, formRows } from './certificate-words.ts';

  /** Both forms of a certificate, measured on this device when opened, and what forensics can prove with them. */
  interface Props {
    /** Voters. */
    readonly n: number;
    readonly quorum: number;
    readonly aggregate: boolean;
  }
  const { n, quorum, aggregate }: Props = $props();

  let open = $state(false);
  let costs = $state.raw<CertificateCosts | null>(null);
  let failed = $state(false);

  /** The room is redrawn all the time, but only another size needs a new measurement. */
  const size = $derived(n);

  $effect(() => {
    if (!open) return;
    let isCurrent = true;
    costs = null;
    failed = false;
    measureCertificates(size).then(
      (measured) => isCurrent && (costs = measured),
      () => isCurrent && (failed = true),
    );
    return () => (isCurrent = false);
  });
</script>

<details bind:open>
  <summary><Text value={certificatesTitle(quorum, aggregate)} /></summary>
  {#if costs}
    <table class="small number ruled" translate="no">
      <thead>
        <tr>
          <th scope="col">Form</th>
          <th scope="col">Signatures</th>
          <th scope="col" class="right">Bytes</th>
          <th scope="col" class="right">To check</th>
        </tr>
      </thead>
      <tbody>
        {#each formRows(costs, aggregate) as { form, signatures, bytes, check, chosen } (form)}
          <tr class:chosen>
            <th scope="row">{form}{chosen ? ', here' : ''}</th>
            <td>{signatures}</td>
            <td class="right">{bytes}</td>
            <td class="right">{check}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    <p class="soft"><Text value={bytesText(costs)} /></p>
  {:else}
    <p class="soft" role="status">
      <Text
        value={failed
          ? 'They could not be measured here.'
          : 'Measuring both forms on this device …'}
      />
    </p>
  {/if}
  {#each evidenceTexts(n) as text (text)}
    <p><Text value={text} /></p>
  {/each}
</details>

<style>
  details {
    padding: var(--s2) 0;
    border-top: 1px solid var(--line);
  }

  summary {
    cursor: pointer;
    font-weight: var(--semibold);
  }

  p,
  table {
    margin-top: var(--s2);
    text-wrap: pretty;
  }

  th,
  td {
    padding: 4px 8px 4px 0;
    font-weight: var(--regular);
  }

  thead th {
    color: var(--ink-soft);
  }

  .right {
    padding-right: 0;
    text-align: end;
    white-space: nowrap;
  }

  .chosen th,
  .chosen td {
    font-weight: var(--semibold);
  }
</style>
