<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import TextWithCode from './TextWithCode.svelte';

  /** Shows one hint at a time, so that students do not see more hints than they asked for. */
  interface Props {
    readonly ofFailure: string | null;
    readonly ofStage: readonly string[];
  }
  const { ofFailure, ofStage }: Props = $props();
  const hints = $derived([
    ...(ofFailure ? [{ title: 'About this failure', text: ofFailure }] : []),
    ...ofStage.map((text, i) => ({ title: `Hint ${i + 1} of ${ofStage.length}`, text })),
  ]);
  let shown = $state(0);
  const hint = $derived(hints[shown]);
</script>

{#snippet turn(by: 1 | -1, label: string)}
  {const isEnd = $derived(hints[shown + by] === undefined)}
  <button
    class="icon"
    type="button"
    aria-label={label}
    title={label}
    aria-disabled={isEnd}
    onclick={() => (shown += isEnd ? 0 : by)}
  >
    <Icon name={by > 0 ? 'later' : 'earlier'} />
  </button>
{/snippet}

<div class="row tight">
  <p class="small" role="status">
    {#if hint}
      <strong><Text value="{hint.title}." /></strong> <TextWithCode text={hint.text} />
    {/if}
  </p>
  {@render turn(-1, 'Previous hint')}
  {@render turn(1, 'Next hint')}
</div>

<style>
  div {
    grid-column: 1 / -1;
    padding: var(--s1) var(--s1) var(--s1) var(--s3);
    background: var(--page);
    border-radius: var(--radius);
  }

  p {
    flex: 1;
    min-width: 0;
  }
</style>
