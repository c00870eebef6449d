<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { LieView } from '../evidence/forensics.ts';

  /** Each lie of this tab's replica, next to what an honest replica would have done. */
  interface Props {
    /** The lies that this tab's replica has told, newest first. */
    readonly lies: readonly LieView[];
  }
  const { lies }: Props = $props();
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (a region that scrolls must be reachable by keyboard) -->
<ol class="small stack" tabindex="0" aria-label="Lies told">
  {#each lies as lie (lie.number)}
    <li>
      <p class="soft"><Text value="Lie {lie.number}," /> <span translate="no">{lie.what}</span></p>
      {#each lie.heard as item, i (i)}
        <p><span class="soft">heard</span> <Text value="{item.message} ← {item.with}" /></p>
        {#each lie.taken as taken, j (j)}
          <p class="sent"><span class="soft">treated it as</span> <Text value={taken.message} /></p>
        {:else}
          <p class="sent soft">ignored it</p>
        {/each}
      {/each}
      {#if lie.instead.length + lie.sent.length > 0}
        {#each lie.instead as item, i (i)}
          <p>
            <span class="soft">should have sent</span>
            <Text value="{item.message} → {item.with}" />
          </p>
        {:else}
          <p class="soft">should have sent nothing</p>
        {/each}
        {#each lie.sent as item, i (i)}
          <p class="sent">
            <span class="soft">sent</span>
            <Text value="{item.message} → {item.with}" />
          </p>
        {:else}
          <p class="sent soft">sent nothing</p>
        {/each}
      {/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    max-height: 12rem;
    overflow: auto;
    overflow-wrap: anywhere;
  }

  li {
    padding-top: var(--s1);
    border-top: 1px solid var(--line);
  }

  .sent {
    color: var(--fail);
  }
</style>
