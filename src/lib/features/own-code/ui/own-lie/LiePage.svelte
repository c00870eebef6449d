<script lang="ts">
  import { draftWork } from '#features/own-code/ui/editor/draft-storage.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Header from '#ui/base/site/Header.svelte';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import { lieChallenges } from './challenges.ts';
  import SimulatedLieEditor from './SimulatedLieEditor.svelte';
  import {
    defaultLieSubject,
    lieAddress,
    lieDraftName,
    parseLieAddress,
    type LiePageParams,
  } from './lie-link.ts';

  /** The page *Write your own lie*. `link`: its address after `#/code/lie/`. */
  const { link }: { readonly link: string } = $props();
  const linked = $derived(parseLieAddress(link));
  const params = $derived(linked ?? (parseLieAddress('') as LiePageParams));
  const { challenge } = $derived(params);

  const solved = $derived(
    lieChallenges.map(({ id }) => id).filter((id) => draftWork(lieDraftName(id)).value?.passed[id]),
  );
  const title = $derived.by(() => {
    if (!linked) return 'This lie cannot be opened';
    return challenge ? `Write your own lie: ${challenge.title}` : 'Write your own lie';
  });
  let main: HTMLElement;
</script>

<DocumentTitle {title} />

<div class="page">
  <Header section="code" isWide onSkip={() => main.focus()} />
  <main tabindex="-1" bind:this={main}>
    <div class="row wrap">
      <h1>Write your own lie</h1>
      <nav class="wrap tight" aria-label="Challenges">
        <a
          class="button compact"
          href={lieAddress(challenge ? defaultLieSubject : params.subject)}
          aria-current={challenge ? undefined : 'page'}
        >
          Any lie
        </a>
        {#each lieChallenges as { id, title }, i (id)}
          <a
            class="button compact"
            href={lieAddress(id)}
            aria-current={id === challenge?.id ? 'page' : undefined}
          >
            <Text value="{i + 1}. {title}" />
            {#if solved.includes(id)}
              <Icon name="check" size={16} /><span class="unseen">(solved)</span>
            {/if}
          </a>
        {/each}
      </nav>
      <a class="small soft" href="#/code"><Text value="Or write a Raft" /></a>
      <GuideLink to="writing-code#your-own-lie" title="Your own lie" />
      {#if !linked}
        <p class="small tone-fail" role="alert">
          The link is damaged or too long. This is your own text.
        </p>
      {/if}
    </div>
    {#key params}<SimulatedLieEditor {params} />{/key}
  </main>
</div>

<style>
  .page {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: var(--page-height);
  }

  main {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: var(--s2);
    padding: var(--s2) var(--s3) var(--s3);
    outline: none;
  }

  h1 {
    margin-right: var(--s3);
    font-size: var(--t-l);
  }

  a[aria-current] {
    color: var(--surface);
    background: var(--ink);
  }

  @media (max-width: 1000px), (--short) {
    .page {
      height: auto;
    }
  }
</style>
