<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { readCourseProgress } from '#features/workshop/ui/learn/progress.ts';
  import { lessonCompletionOf } from '#features/workshop/ui/learn/completion.ts';
  import StatusIcon from '#ui/base/kit/graphics/StatusIcon.svelte';
  import type { ArticleLink, ArticleList } from './article.ts';
  import ExpandableList from './ExpandableList.svelte';

  /** A card with lessons, scenarios, lies or mistakes. */
  interface Props {
    readonly title: string;
    /** What a link does, in a few words. */
    readonly hint: string;
    readonly list: ArticleList;
  }
  const { title, hint, list }: Props = $props();
  const noun = $derived(title.toLowerCase());
  const progress = $derived(readCourseProgress());
</script>

{#snippet row({ href, title, remark, lesson }: ArticleLink)}
  {const completion = $derived(lesson && lessonCompletionOf(lesson, progress))}
  <a class="row loose" {href}>
    {#if completion}<StatusIcon status={completion} />{/if}
    <span class="words">
      <strong><Text value={title} /></strong>
      {#if remark}
        <span class="small soft">
          <Text value={completion && completion !== 'new' ? `${remark} · ${completion}` : remark} />
        </span>
      {/if}
    </span>
    <Icon name={lesson ? 'later' : 'play'} size={16} />
  </a>
{/snippet}

<div class="surface">
  <div class="head row wrap spread">
    <h3><Text value={title} /></h3>
    <p class="small soft"><Text value={hint} /></p>
  </div>
  {#if list.links.length === 0}
    <p class="note small soft"><Text value="This protocol has no {noun} yet." /></p>
  {:else}
    {#if list.borrowedFrom}
      <p class="note small soft">
        <Text value="This form has no {noun} of its own. These run {list.borrowedFrom}." />
      </p>
    {/if}
    <ExpandableList items={list.links} {noun} {row} />
  {/if}
</div>

<style>
  .surface {
    display: flex;
    flex-direction: column;
    overflow: hidden;
  }

  .head {
    gap: 0 var(--s3);
    padding: var(--s3) var(--s4);
    border-bottom: 1px solid var(--line);
  }

  h3 {
    font-size: var(--t-m);
  }

  .note {
    padding: var(--s3) var(--s4);
  }

  .note:not(:last-child) {
    padding-bottom: 0;
  }

  a {
    min-height: 52px;
    padding: var(--s2) var(--s4);
    text-decoration: none;
    outline-offset: -2px;
  }

  a:hover {
    background: var(--raised);
  }

  .words {
    display: grid;
    flex: 1;
    gap: 2px;
    line-height: 1.3;
  }

  strong {
    font-size: 0.875rem;
    font-weight: var(--semibold);
  }
</style>
