<script lang="ts">
  import type { ConvictionView } from '../../view/forensics-types.ts';
  import MomentLink from '../time/MomentLink.svelte';

  /** The replicas that evidence convicts, with the signed statements that prove it. */
  interface Props {
    readonly convictions: readonly ConvictionView[];
  }
  const { convictions }: Props = $props();
</script>

<ul aria-label="Convictions">
  {#each convictions as { id, name, mine, kind, title, claim, statements, publicKey } (id)}
    <li>
      <p><strong>{name}{mine ? ' (you)' : ''}</strong> {claim}</p>
      <p class="small soft">
        {kind}, {title}. {publicKey === ''
          ? 'These signatures are simulated:'
          : 'Anyone can verify it:'}
      </p>
      {#each statements as statement (statement.signature)}
        <p class="statement small mono">
          {statement.kind}: {statement.text}
          <span class="soft" title={statement.signature}>
            signed {statement.signature.replace(/^0{16,}/, '').slice(0, 16)}…
          </span>
        </p>
      {/each}
      <MomentLink has={(picture) => picture.convictions.some((one) => one.id === id)} />
      {#if publicKey !== ''}<p class="small soft mono" title={publicKey}>
          key {publicKey.slice(0, 16)}…
        </p>{/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: var(--s3);
  }

  li {
    display: grid;
    gap: var(--s1);
    padding: var(--s3);
    background: var(--fail-wash);
    border-radius: var(--radius);
    overflow-wrap: anywhere;
  }

  .statement {
    padding-left: var(--s2);
    border-left: 2px solid var(--fail);
  }
</style>
