<script lang="ts">
  import { goto } from '$app/navigation';
  import { isSame } from '#protocols/shared/kit/same.ts';
  import {
    keptAgenda,
    keptAgendaProblem,
  } from '#features/workshop/ui/lessons/agendas/kept-agendas.ts';
  import Page from '#ui/base/site/Page.svelte';
  import { AgendaDraft } from './draft.svelte.ts';
  import Editor from './Editor.svelte';
  import Handout from '../handout/Handout.svelte';

  /** The page of one of this browser's agendas. */
  const { id }: { id: string } = $props();
  const draft = $derived.by(() => {
    const kept = keptAgenda(id);
    return kept && new AgendaDraft(kept);
  });
  const problem = $derived(keptAgendaProblem(id));
  let isHandout = $state(false);

  /** Otherwise the next change here would undo the work of another tab. */
  function onstorage() {
    const kept = keptAgenda(id);
    if (kept && draft?.isSaved && !isSame(kept.agenda, draft.agenda)) draft.follow(kept.agenda);
  }
</script>

<svelte:window {onstorage} />

{#if !draft}
  <Page
    title={problem ? 'This agenda cannot be opened' : 'This browser has no such agenda'}
    section="learn"
    lead={problem ??
      'This address works only in the browser that made the agenda. To pass an agenda on, use its link or its file.'}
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
    {#key draft}<Editor {draft} onHandout={() => (isHandout = true)} />{/key}
  </Page>
{/if}

<style>
  div {
    padding-block: var(--s5) var(--s4);
  }
</style>
