<script lang="ts">
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { scrollIfAnchor } from '#ui/base/site/anchor.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ProtocolArticleData } from './article.ts';
  import { usesAnchor } from './groups.ts';
  import MessageFlowFigure from './MessageFlowFigure.svelte';
  import LinkList from './LinkList.svelte';
  import RuleList from './RuleList.svelte';

  /** The body of a protocol's page: everything below its title. */
  const { article }: { article: ProtocolArticleData } = $props();
  const { harness, guide, keyFigures } = $derived(article);
  const { paper, firstPaper, realWorldUses, usesRemark } = $derived(guide);
</script>

{#snippet source({ title, url }: { title: string; url: string })}
  <a href={url} target="_blank" rel="noreferrer" translate="no">{title}</a>
{/snippet}

{#each firstPaper ? [firstPaper, paper] : [paper] as one (one.url)}
  <p class="paper soft">
    {@render source(one)} <span translate="no">· {one.authors}, {one.year}</span>
  </p>
{/each}
<p class="idea"><Explained text={guide.overview} /></p>

<MessageFlowFigure {harness} {guide} />

<dl class="figures">
  {#each keyFigures as { title, value, remark } (title)}
    <div>
      <dt class="small soft"><Text value={title} /></dt>
      <dd>
        <strong><Text {value} /></strong> <span class="small soft"><Text value={remark} /></span>
      </dd>
    </div>
  {/each}
</dl>

<h2>Understand it</h2>
<div class="pair">
  <LinkList title="Lessons" hint="Guess, then try" list={article.lessons} />
  <LinkList title="Scenarios" hint="Watch, then take over" list={article.scenarios} />
</div>

<h2>Break it</h2>
<div class="pair">
  <LinkList title="Lies" hint="One replica tells it" list={article.lies} />
  <LinkList title="Classic mistakes" hint="Every replica makes it" list={article.mistakes} />
</div>

{#if guide.rules}
  <h2>The rules</h2>
  <RuleList choice={guide.rules} />
{/if}

<h2 id={usesAnchor} {@attach scrollIfAnchor}>Where it is used</h2>
{#if realWorldUses.length > 0}
  <ul class="uses">
    {#each realWorldUses as { system, usage, sources } (system)}
      <li>
        <h3 translate="no">{system}</h3>
        <p class="soft"><Text value={usage} /></p>
        {#each sources as one (one.url)}
          <p class="source small soft"><Text value="Source:" /> {@render source(one)}</p>
        {/each}
      </li>
    {/each}
  </ul>
{/if}
{#if usesRemark}
  <p class="remark soft"><Text value={usesRemark} /></p>
{/if}

<style>
  .paper {
    margin-top: var(--s2);
  }

  .idea {
    margin-block: var(--s4) var(--s5);
    font-size: 1.0625rem;
    line-height: 1.55;
  }

  h2 {
    margin-block: var(--s6) var(--s3);
    font-size: 1.375rem;
  }

  .figures {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(45%, 9rem), 1fr));
    gap: var(--s4) var(--s3);
    margin-top: var(--s5);
  }

  .figures div {
    padding-left: var(--s3);
    border-left: 1px solid var(--line-strong);
  }

  dd {
    display: grid;
    gap: 2px;
    line-height: 1.3;
  }

  dd strong {
    font-size: 1.0625rem;
  }

  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    gap: var(--s4);
  }

  /* When one list is expanded, do not stretch the card beside it to the same height. */
  .pair:has(:global([aria-expanded='true'])) {
    align-items: start;
  }

  .uses {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 16rem), 1fr));
    gap: var(--s5);
  }

  h3 {
    margin-bottom: var(--s1);
    font-size: var(--t-m);
  }

  .source {
    margin-top: 6px;
  }

  .remark {
    max-width: 46em;
  }

  .uses + .remark {
    margin-top: var(--s4);
  }

  @media (--narrow) {
    .idea {
      font-size: var(--t-m);
    }

    .figures div:last-child:nth-child(odd) {
      grid-column: span 2;
    }
  }
</style>
