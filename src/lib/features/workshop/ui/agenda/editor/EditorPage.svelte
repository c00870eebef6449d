<script lang="ts">
  import { goto } from '$app/navigation';
  import { storedAgendaProblem } from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';
  import Page from '#ui/base/site/Page.svelte';
  import { AgendaDraft } from './draft.svelte.ts';
  import AgendaEditor from './AgendaEditor.svelte';
  import Handout from '../handout/Handout.svelte';

  /** The page of one of this browser's agendas. */
  const { id }: { id: string } = $props();
  const draft = $derived(new AgendaDraft(id));
  const problem = $derived(storedAgendaProblem(id));
  let isHandout = $state(false);
</script>

{#if !draft.exists}
  <Page
    title={problem ? 'This agenda cannot be opened' : 'This browser has no such agenda'}
    section="learn"
    lead={
      problem ??
      'This address works only in the browser that made the agenda. To pass an agenda on, use its link or its file.'
    }
  >
    <p><a class="button" href="#/agendas">Your agendas</a></p>
  </Page>
{:else if isHandout}
  <Handout agenda={draft.agenda} onClose={() => (isHandout = false)} />
{:else}
  <Page title="Edit an agenda" section="learn" onForgotten={() => void goto('#/agendas')}>
    {#snippet heading()}
      <div class="row wrap spread">
        <h1>Edit an agenda</h1>
        <a href="#/agendas">All your agendas</a>
      </div>
    {/snippet}
    {#key draft}<AgendaEditor {draft} onHandout={() => (isHandout = true)} />{/key}
  </Page>
{/if}

<style>
  div {
    padding-block: var(--s5) var(--s4);
  }
</style>
