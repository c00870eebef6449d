<script lang="ts">
  import type { ReceivedOrder } from '#protocols/generals/rules.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { namesOnPath, quoteRelayedOrder } from './order-text.ts';

  /** Lists the orders that one general received. Direct orders have a solid border, and relayed ones a dashed one. */
  interface Props {
    readonly heard: readonly (ReceivedOrder & { readonly isForged?: boolean })[];
    readonly names: readonly string[];
    readonly isSigned: boolean;
  }
  const { heard, names, isSigned }: Props = $props();
</script>

<ul class="stack" aria-label="What you were told">
  {#each heard as one, i (i)}
    {const sender = $derived(namesOnPath(one.path, names).at(-1) ?? '')}
    <li class="row">
      <i aria-hidden="true"><Text value={[...sender][0]} /></i>
      <p class={{ hearsay: one.path.length > 1 }}>
        <span class="small soft">
          <Text value="{sender}{one.path.length === 1 ? ', who gives the order' : ''}" />
        </span>
        <strong><Text value={quoteRelayedOrder(one, names)} /></strong>
        {#if isSigned}
          <span class="small {one.isForged ? 'tone-fail' : 'soft'}">
            <Text value={one.isForged ? `✗ not signed by ${names[0]}` : `signed by ${names[0]}`} />
          </span>
        {/if}
      </p>
    </li>
  {/each}
</ul>

<style>
  ul {
    align-content: start;
    container-type: inline-size;
  }

  i {
    display: grid;
    flex: none;
    place-items: center;
    width: 40px;
    height: 40px;
    font-style: normal;
    font-weight: var(--bold);
    background: var(--raised);
    border: 1.5px solid var(--ink);
    border-radius: 50%;
  }

  p {
    display: grid;
    flex: 1;
    padding: var(--s1) var(--s3);
    background: var(--raised);
    border: 2px solid var(--ink);
    border-radius: var(--radius);
  }

  strong {
    font-size: var(--t-l);
  }

  .hearsay {
    border: 1.5px dashed var(--line-strong);
  }

  @container (max-width: 240px) {
    i {
      display: none;
    }

    p {
      padding: var(--s1) var(--s2);
    }

    strong {
      font-size: inherit;
    }
  }
</style>
