<script lang="ts">
  import { onMount } from 'svelte';
  import { DeviceCheck } from './device-check.svelte.ts';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';

  /** The page that checks whether this device can run a replica, and suggests a remedy for each problem. */
  const preflight = new DeviceCheck();
  const { checks, summary, running, untestedHosts } = $derived(preflight);
  onMount(() => void preflight.run());

  const marks = {
    ok: 'works',
    unknown: 'works less well',
    fail: 'fails',
    waiting: 'looking',
  } as const;
  const signs = { ok: '✓', unknown: '!', fail: '✗', waiting: '…' } as const;
</script>

<Page
  title="Check this device"
  section="rooms"
  lead="Can this browser be a replica in this network? Try it before a workshop."
>
  <p class="summary tone-{summary.tone}" role="status"><Text value={summary.text} /></p>

  <ul class="surface">
    {#each checks as { title, tone, text, remedy } (title)}
      <li>
        <span class="sign wash-{tone}" aria-hidden="true"><Text value={signs[tone]} /></span>
        <h2>
          <Text value={title} /><span class="unseen"><Text value=": {marks[tone]}" /></span>
        </h2>
        <p>
          <Text value={text} />
          {#if remedy !== ''}
            <span class="remedy"><Text value={remedy} /></span>
          {/if}
        </p>
      </li>
    {/each}
  </ul>

  <div class="again row loose wrap">
    <button type="button" disabled={running} onclick={() => void preflight.run()}>
      <Text value={running ? 'Looking…' : 'Look again'} />
    </button>
    {#if untestedHosts.length > 0 && !running}
      <button type="button" onclick={() => void preflight.runWithUntestedHosts()}>
        <Text value="Also test {untestedHosts.join(', ')}" />
      </button>
    {/if}
    <p class="small soft">
      To test the links between devices, start a room and let the others join. The lobby shows a
      table of round trips.
    </p>
  </div>
  <GuideLink to="browsers" title="Browsers" />
</Page>

<style>
  ul {
    margin-block: var(--s4);
  }

  .summary {
    font-size: var(--t-l);
    font-weight: var(--semibold);
  }

  li {
    display: grid;
    grid-template-columns: 24px 9em minmax(0, 1fr);
    gap: var(--s1) var(--s3);
    align-items: baseline;
    padding: var(--s3) var(--s4);
  }

  li + li {
    border-top: 1px solid var(--line);
  }

  h2 {
    font-size: var(--t-m);
  }

  .sign {
    width: 24px;
    height: 24px;
    border-radius: 50%;
    font-size: var(--t-s);
    font-weight: var(--bold);
    line-height: 24px;
    text-align: center;
  }

  .wash-waiting {
    color: var(--ink-soft);
    background: var(--sunken);
  }

  .remedy {
    font-weight: var(--semibold);
  }

  .again p {
    flex: 1 1 16em;
  }

  @media (--narrow) {
    li {
      grid-template-columns: 24px minmax(0, 1fr);
    }

    li p {
      grid-column: 2;
    }
  }
</style>
