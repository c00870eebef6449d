<script lang="ts">
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import {
    certificatesTitle,
    certificateEvidenceTexts,
    certificateFormRows,
  } from './certificate-text.ts';

  /** Compares signature lists with aggregate signatures: their sizes, and what forensics can prove with them. */
  interface Props {
    /** The number of voters. */
    readonly n: number;
    readonly quorum: number;
    readonly aggregate: boolean;
  }
  const { n, quorum, aggregate }: Props = $props();
</script>

<div>
  <Disclosure title={certificatesTitle(quorum, aggregate)}>
    <table class="small number ruled" translate="no">
      <thead>
        <tr>
          <th scope="col">Form</th>
          <th scope="col">Signatures</th>
          <th scope="col" class="right">Bytes</th>
        </tr>
      </thead>
      <tbody>
        {#each
          certificateFormRows(n, quorum, aggregate) as { form, signatures, bytes, chosen } (form)
        }
          <tr class={{ chosen }}>
            <th scope="row">{form}{chosen ? ', here' : ''}</th>
            <td>{signatures}</td>
            <td class="right">{bytes}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    <p class="soft">
      <Text
        value="The bytes are the signatures and a bitmap of the signers. An aggregate is smaller, but
      a BLS signature takes much longer to check than an Ed25519 signature."
      />
    </p>
    {#each certificateEvidenceTexts(n) as text (text)}
      <p><Text value={text} /></p>
    {/each}
  </Disclosure>
</div>

<style>
  div {
    padding: var(--s2) 0;
    border-top: 1px solid var(--line);
  }

  div :global(.toggle) {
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
