<script lang="ts">
  import { parseAgendaLink } from '#features/workshop/ui/lessons/agendas/agenda-link.ts';
  import LoadErrorPage from '#ui/base/site/LoadErrorPage.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Handout from '../handout/Handout.svelte';
  import { Homework } from './homework.svelte.ts';
  import HomeworkSummary from './HomeworkSummary.svelte';
  import HomeworkOverview from './HomeworkOverview.svelte';

  /** The page of an agenda's link. `code`: all that follows `#/agenda/`. */
  const { code }: { code: string } = $props();
  let isHandout = $state(false);
  /** Counts how often another tab has moved within the open lesson, which then opens again at that step. */
  let timesOvertaken = $state(0);

  /** Parses the link, or returns an error message. */
  function read(): Homework | string {
    try {
      return new Homework(parseAgendaLink(`#/agenda/${code}`));
    } catch (error) {
      return (error as Error).message;
    }
  }
  const homework = $derived(read());
</script>

{#if typeof homework === 'string'}
  <Page title="This agenda cannot be opened" section="learn">
    <div class="stack">
      <p role="alert"><Text value={homework} /></p>
      <p class="soft">Nothing in this browser has changed.</p>
      <p><a class="button" href="#/agendas">Open a file instead</a></p>
    </div>
  </Page>
{:else if isHandout}
  <Handout agenda={homework.agenda} isForStudents onClose={() => (isHandout = false)} />
{:else if !homework.progress.isOpen}
  <HomeworkOverview {homework} onHandout={() => (isHandout = true)} />
{:else}
  {const item = $derived(homework.agenda.items[homework.progress.index])}
  {const place = $derived(`${code} ${homework.progress.restarts} ${homework.progress.index}`)}
  <DocumentTitle title="Homework" />
  {#if item}
    {#await import('./HomeworkItem.svelte')}
      <p class="entering" role="status">Loading…</p>
    {:then { default: HomeworkItem }}
      {#key `${place} ${timesOvertaken}`}
        <HomeworkItem {homework} {item} onOvertaken={() => timesOvertaken++} />
      {/key}
    {:catch}
      <LoadErrorPage />
    {/await}
  {:else}
    <HomeworkSummary {homework} />
  {/if}
{/if}
