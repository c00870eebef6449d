<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { dockLineText, type DockLine } from './dock-line.ts';

  /** A status line of the dock. The parent may clamp it to `--lines` lines; the tooltip has the full text. */
  const { line }: { readonly line: DockLine } = $props();
</script>

<p class="soft number" title={dockLineText(line)}>
  <Text value={line.before} />
  {#if line.command}<code translate="no">{line.command}</code>{/if}
  <strong class="tone-{line.tone}"><Text value={line.main} /></strong>
  <Text value={line.after} />
</p>

<style>
  p {
    display: -webkit-box;
    overflow: hidden;
    font-size: var(--line-size, var(--t-s));
    line-height: 1.15;
    text-wrap: balance;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: var(--lines, none);
    line-clamp: var(--lines, none);
  }

  strong {
    font-weight: var(--semibold);
  }
</style>
