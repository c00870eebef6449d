<script lang="ts">
  import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
  import { readAgendaFile, parseAgendaLink } from '../agendas/agenda-link.ts';

  /** Opens an agenda from a pasted link or from a file. */
  const { onOpen }: { onOpen: (agenda: Agenda) => void } = $props();
  const id = $props.id();
  const draft = new SheetDraft('agenda-link', () => ({ link: '' }));
  const { link } = $derived(draft.fields);
  let problem = $state('');

  async function open(read: () => Agenda | Promise<Agenda>) {
    problem = '';
    try {
      onOpen(await read());
      draft.clear();
    } catch (error) {
      problem = (error as Error).message;
    }
  }

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    void open(() => parseAgendaLink(link));
  }

  async function choose(field: HTMLInputElement) {
    const [file] = field.files ?? [];
    if (file) await open(() => readAgendaFile(file));
    field.value = '';
  }
</script>

<div class="stack">
  <form class="with-button" {onsubmit}>
    <label for="{id}-link">The link of an agenda</label>
    <input
      id="{id}-link"
      bind:value={() => link, (typed) => draft.change({ link: typed })}
      autocomplete="off"
      translate="no"
      required
    />
    <button>Open</button>
  </form>
  <label class="stack tight">
    The file of an agenda
    <input
      type="file"
      accept=".json,application/json"
      onchange={({ currentTarget }) => choose(currentTarget)}
    />
  </label>
  {#if problem !== ''}
    <p class="tone-fail" role="alert"><Text value={problem} /></p>
  {/if}
</div>

<style>
  [type='file'] {
    align-content: center;
  }
</style>
