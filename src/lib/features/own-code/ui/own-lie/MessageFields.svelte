<script lang="ts">
  import { formatComparedValue, type ComparedMessage } from '#runtime/lie/comparison.ts';

  /** Shows one message, and highlights the fields in which its honest and its sent version differ. */
  const { card }: { readonly card: ComparedMessage } = $props();

  /** Splits a field's path where a line may break. A changed field shows its full path, as the code of a lie needs it. */
  const partsOf = (path: string, { isChanged }: { readonly isChanged: boolean }): string[] =>
    (isChanged ? path : path.replace(/^statement\.(body\.)?/, '')).split(/(?<=\.)/);
</script>

<div class={['card', { changed: card.isChanged }]}>
  <p class="head wrap spread">
    <strong translate="no">{card.type}</strong>
    {#if card.isChanged}<span class="tone-fail">changed</span>{/if}
  </p>
  <ul class="mono">
    {#each card.fields as { path, value, isChanged }, index (index)}
      {const text = $derived(formatComparedValue(value))}
      <li title={path}>
        <span class="soft" translate="no">
          {#each partsOf(path, { isChanged }) as part, i (i)}{part}<wbr />{/each}
        </span>
        {#if isChanged}
          <mark translate="no">{text}</mark><span class="unseen">(differs)</span>
        {:else}
          <span translate="no">{text}</span>
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  .card {
    padding: var(--s1) var(--s2);
    font-size: var(--t-xs);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    overflow-wrap: anywhere;
  }

  .head {
    gap: 0 var(--s2);
  }

  .changed {
    border-color: var(--fail);
  }

  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s3);
    font-size: inherit;
  }

  mark {
    padding-inline: 2px;
    color: inherit;
    font-weight: var(--bold);
    background: var(--sunken);
    border-radius: 3px;
  }

  .changed mark {
    color: var(--fail);
    background: var(--fail-wash);
  }
</style>
