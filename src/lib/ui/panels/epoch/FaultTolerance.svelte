<script lang="ts">
  import type { SizeView } from '#protocols/shared/contract/terms.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** How many faults a cluster of this size tolerates, in numbers and in words. */
  interface Props {
    readonly size: SizeView;
  }
  const { size }: Props = $props();
</script>

<div class="size stack" role="status">
  <dl class="number">
    {#each size.figures as { symbol, value, meaning } (symbol)}
      <div>
        <dt class="small soft"><Explained text={symbol} /></dt>
        <dd><b><Text {value} /></b> <span class="soft"><Text value={meaning} /></span></dd>
      </div>
    {/each}
  </dl>
  <p class="number"><Explained text={size.text} /></p>
</div>

<style>
  .size {
    padding: var(--s2) var(--s3) 0;
  }

  dl {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: var(--s3);
  }

  dt {
    font-style: italic;
  }

  dd {
    display: grid;
    font-size: var(--t-xs);
    line-height: 1.2;
  }

  b {
    font-size: var(--t-xl);
    line-height: 1.15;
  }

  p {
    font-size: var(--t-s);
    line-height: 1.4;
    text-wrap: pretty;
  }
</style>
