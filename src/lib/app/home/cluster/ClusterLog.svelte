<script lang="ts">
  import { valueColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { DemoEntryView } from './demo-cluster.ts';

  /** The last writes of the log, each with a dot for every replica that has it. */
  const { entries }: { readonly entries: readonly DemoEntryView[] } = $props();
</script>

<div class="log">
  <p class="small"><strong>The log</strong> <span class="soft">A dot is a copy.</span></p>
  <ol aria-label="The log">
    {#each entries as { index, term, word, copies, isCommitted } (`${term}/${index}`)}
      <li class={{ open: !isCommitted }} style:--copy={valueColour(word)}>
        <code class="ellipsis" translate="no">{word}</code>
        <span class="row">
          {#each copies as has, i (i)}<i class={{ has }}></i>{/each}
          <span class="unseen">
            <Text value="{copies.filter(Boolean).length} of {copies.length} copies," />
          </span>
          <span class="word ellipsis {isCommitted ? 'tone-ok' : 'tone-unknown'}">
            <Text value={isCommitted ? 'committed' : 'waits'} />
          </span>
        </span>
      </li>
    {/each}
  </ol>
</div>

<style>
  .log {
    display: flex;
    gap: var(--s2);
    align-items: center;
    padding-inline: var(--s3);
    border-top: 1px solid var(--line);
    container-type: inline-size;
  }

  p {
    display: grid;
    flex: none;
    max-width: 18cqi;
    line-height: 1.25;
  }

  ol {
    display: grid;
    flex: 1;
    grid-auto-flow: column;
    grid-template-columns: repeat(var(--shown, 4), minmax(0, 1fr));
    gap: 6px;
    font-size: var(--t-xs);
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
    padding: 5px 6px;
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
  }

  .open {
    background: none;
    border-style: dashed;
  }

  .row {
    gap: 2px;
  }

  i {
    flex: none;
    width: 9px;
    height: 9px;
    border: 1px solid var(--line-strong);
    border-radius: 50%;
  }

  .has {
    background: var(--copy);
    border-color: var(--ink);
  }

  .word {
    margin-left: auto;
    font-weight: var(--semibold);
  }

  @container (max-width: 730px) {
    ol {
      --shown: 3;
    }

    li:nth-last-child(n + 4) {
      display: none;
    }
  }

  @container (max-width: 580px) {
    ol {
      --shown: 2;
    }

    li:nth-last-child(n + 3) {
      display: none;
    }
  }

  @container (max-width: 400px) {
    p {
      display: none;
    }
  }
</style>
