<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { apiGuide } from './api-guide.ts';
  import TextWithCode from './TextWithCode.svelte';
</script>

<div class="guide stack">
  {#each apiGuide as { title, items } (title)}
    <section class="stack">
      <h2><Text value={title} /></h2>
      <dl>
        {#each items as [code, meaning] (code)}
          <dt><code translate="no">{code}</code></dt>
          <dd class="soft"><TextWithCode text={meaning} /></dd>
        {/each}
      </dl>
    </section>
  {/each}
</div>

<style>
  .guide {
    gap: var(--s4);
  }

  h2 {
    font-size: var(--t-l);
  }

  dt {
    font-weight: var(--semibold);
  }

  dd {
    margin: 0 0 var(--s2) var(--s4);
  }
</style>
