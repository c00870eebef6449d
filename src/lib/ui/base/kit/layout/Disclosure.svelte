<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Icon from '../graphics/Icon.svelte';
  import type { IconName } from '../graphics/icons.ts';
  import ErrorBoundary from './ErrorBoundary.svelte';

  /** A collapsible section: a title row that shows or hides the content below it. Hidden content is not rendered. */
  interface Props {
    readonly title: string;
    /** A few words about the content, such as what is chosen in it. */
    readonly summary?: string;
    /** `plain`: like the text around it. `boxed`: a wide button. `setting`: a row of a list. `card`: a titled section. */
    readonly look?: 'plain' | 'boxed' | 'setting' | 'card';
    /** An icon to show instead of the arrow. */
    readonly icon?: IconName;
    isOpen?: boolean;
    /** A control at the end of the line. */
    readonly action?: Snippet;
    readonly children: Snippet;
  }
  let {
    title,
    summary = '',
    look = 'plain',
    icon,
    isOpen = $bindable(false),
    action,
    children,
  }: Props = $props();

  function reveal(content: HTMLElement) {
    content.parentElement?.scrollIntoView({ block: 'nearest' });
  }
</script>

{#snippet toggle(note: string)}
  <button
    class={['toggle', { quiet: look !== 'boxed' }]}
    type="button"
    aria-expanded={isOpen}
    onclick={() => (isOpen = !isOpen)}
  >
    <span class={['sign', { arrow: !icon }]}><Icon name={icon ?? 'down'} size={16} /></span>
    <span class="words">
      <Text value={look === 'boxed' ? `${title}:` : title} />
      {#if note}
        <span class={['summary', { ellipsis: look === 'setting' }]}>
          <Text value={note} />
        </span>
      {/if}
    </span>
  </button>
{/snippet}

<div class={['disclosure', look, { surface: look === 'card' }]}>
  <div class="row">
    {#if look === 'card'}
      <h2>{@render toggle('')}</h2>
      <p class="summary small number"><Text value={summary} /></p>
    {:else}
      {@render toggle(summary)}
    {/if}
    {@render action?.()}
  </div>
  {#if isOpen}
    <div class="content" {@attach look === 'setting' && reveal}>
      <ErrorBoundary>{@render children()}</ErrorBoundary>
    </div>
  {/if}
</div>

<style>
  .disclosure {
    min-width: 0;
  }

  button,
  .words,
  .summary {
    flex: 1;
    min-width: 0;
  }

  button {
    text-align: left;
    outline-offset: -2px;
  }

  .words {
    display: flex;
    gap: var(--s2);
    align-items: center;
  }

  .summary {
    color: var(--ink-soft);
    font-weight: var(--regular);
    text-align: right;
  }

  /* A long summary must not make the list wider. */
  .ellipsis {
    width: 0;
  }

  .sign {
    display: grid;
    color: var(--ink-soft);
    transition: rotate 120ms;
  }

  /* Rotates the arrow. In front of the title it points right (closed) or down (open); behind it, down or up. */
  :is(.plain, .card) > .row [aria-expanded='false'] .arrow {
    rotate: -90deg;
  }

  :is(.boxed, .setting) > .row .arrow {
    order: 1;
  }

  :is(.boxed, .setting) > .row [aria-expanded='true'] .arrow {
    rotate: 180deg;
  }

  /* `:where` lowers the specificity, so that a parent's style for `.toggle` wins. */
  :where(.plain > .row, h2) > button {
    gap: var(--s1);
    padding: 0;
    font-weight: inherit;
    background: none;
  }

  .boxed > .row .words {
    display: block;
  }

  .boxed > .content {
    display: grid;
    gap: var(--s4);
    padding-top: var(--s4);
  }

  .setting {
    border-top: 1px solid var(--line);
  }

  .setting > .row button {
    min-height: max(40px, var(--touch));
    padding-inline: var(--s1);
  }

  .setting > .content {
    display: grid;
    gap: var(--s2);
    padding-bottom: var(--s3);
  }

  .card {
    padding-inline: var(--s3);
  }

  .card > .content {
    padding-bottom: var(--s3);
  }

  h2 {
    display: flex;
    font-size: var(--t-m);
  }
</style>
