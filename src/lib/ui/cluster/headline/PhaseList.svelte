<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';

  /** The list of a write's phases, in which the current one is marked. A phone shows a dot for each. */
  interface Props {
    readonly names: readonly string[];
    /** The position of the current phase in `names`. */
    readonly current: number;
  }
  const { names, current }: Props = $props();
</script>

<ol aria-label="Phases">
  {#each names as name, i (i)}
    <li class={{ done: i < current }} aria-current={i === current ? 'step' : undefined}>
      <span><Text value={name} /></span>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: inline-flex;
    flex-wrap: wrap;
    gap: 0 var(--s1);
    margin: 0;
    padding: 0;
    list-style: none;
  }

  li {
    padding-inline: 0.5em;
    color: var(--ink-soft);
    border: 1px solid var(--line);
    border-radius: 1em;
  }

  .done {
    color: var(--ink);
    border-color: var(--ink);
  }

  [aria-current] {
    color: var(--surface);
    background: var(--ink);
    border-color: var(--ink);
  }

  @media (--phone) {
    li {
      width: 0.7em;
      height: 0.7em;
      padding: 0;
      overflow: hidden;
      border-color: var(--ink-soft);
    }

    .done {
      background: var(--ink-soft);
    }

    [aria-current] {
      width: 1.6em;
    }

    span {
      opacity: 0;
    }
  }
</style>
