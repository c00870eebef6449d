<script lang="ts">
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import type { ForkView } from '#ui/cluster/model/events/evidence-views.ts';
  import { firstTimeMatching } from '#ui/cluster/time/stage-history.ts';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import SeeMoment from './SeeMoment.svelte';
  import SignedValue from './SignedValue.svelte';

  /** Two logs that decide one slot differently, who signed each, and which replicas the evidence names. */
  interface Props {
    readonly fork: ForkView;
  }
  const { fork }: Props = $props();
  const both = $derived(
    fork.ledgers[0].signers
      .map(({ id }) => id)
      .filter((id) => fork.ledgers[1].signers.some((signer) => signer.id === id)),
  );
</script>

<div class="ledgers">
  {#each fork.ledgers as ledger, i (i)}
    <section aria-label="Ledger of {ledger.holder}">
      <h3><Text value="{ledger.holder} {ledger.signed ? 'holds' : 'is said to hold'}" /></h3>
      <SignedValue statement={ledger.decided} />
      <p class="soft">Signed by</p>
      <ul>
        {#each ledger.signers as signer (signer.id)}
          <li class={{ both: both.includes(signer.id) }}>
            <Text value="{signer.name}{both.includes(signer.id) ? ', signed both' : ''}" />
          </li>
        {/each}
      </ul>
    </section>
  {/each}
</div>
<p class="verdict" role="status">
  {#if fork.liars.length > 0}
    <Text value="The evidence names" />
    <strong><Text value={formatShortList(fork.liars, 31)} /></strong><Text
      value=": {fork.because}."
    />
  {:else}
    <Text value="The evidence cannot tell who lied: {fork.because}." />
  {/if}
</p>
<div class="digests">
  <Disclosure title="Digests">
    {#each fork.ledgers as { holder, decided }, i (i)}
      <p class="mono">
        <Text value="{holder}: {decided.text}" />
      </p>
    {/each}
  </Disclosure>
</div>
<SeeMoment momentIn={(run) => firstTimeMatching(run, ({ isForked }) => isForked)} />

<style>
  .ledgers {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 0.6em;
  }

  .ledgers,
  .digests {
    font-size: 0.87em;
  }

  section {
    padding: 0.6em;
    border: 1px solid var(--fail);
    border-radius: var(--radius);
    overflow-wrap: anywhere;
  }

  h3 {
    font-size: 1em;
  }

  .both {
    color: var(--fail);
    font-weight: var(--semibold);
  }

  .verdict {
    padding: 0.5em 0.8em;
    background: var(--fail-wash);
    border-radius: var(--radius);
  }
</style>
