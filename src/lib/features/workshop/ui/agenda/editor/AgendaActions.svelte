<script lang="ts">
  import { withoutPrivateNotes } from '#features/workshop/lessons/agenda/agenda.ts';
  import { getShareUrl } from '#ui/base/addresses/site-address-context.ts';
  import CopyField from '#ui/base/kit/controls/CopyField.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import { agendaProblem } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import { agendaLink } from '#features/workshop/ui/lessons/agendas/agenda-link.ts';
  import {
    saveAgendaFile,
    type OpenedAgenda,
  } from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { startRoomWithAgenda } from '../actions.ts';

  /** The actions beside the editor: start a room, share, print and save. An unfinished agenda can only be saved. */
  const { opened, onHandout }: { opened: OpenedAgenda; onHandout: () => void } = $props();
  const shareUrl = getShareUrl();
  const { agenda } = $derived(opened);
  const problem = $derived(agendaProblem(agenda));
  const disabled = $derived(problem !== '');
  let isSharing = $state(false);
</script>

{#snippet link(hash: string | null, label: string)}
  {#if hash}
    <CopyField text={shareUrl(hash)} {label} />
  {:else}
    <p class="tone-fail">
      The agenda is too long for a link. Save it as a file, or shorten its texts.
    </p>
  {/if}
{/snippet}

<section class="surface stack" aria-label="Use it">
  <h2>Use it</h2>
  {#if disabled}
    <p class="small soft"><Text value={problem} /></p>
  {/if}
  <button class="primary" type="button" {disabled} onclick={() => startRoomWithAgenda(opened)}>
    <Icon name="groups" />Start a room with it
  </button>
  <button type="button" aria-haspopup="dialog" {disabled} onclick={() => (isSharing = true)}>
    <Icon name="link" />Links and homework
  </button>
  <button type="button" {disabled} onclick={onHandout}><Icon name="book" />Handout</button>
  <button type="button" onclick={() => saveAgendaFile(agenda)}>
    <Icon name="disk" />Save as a file
  </button>
  <p class="small soft">The file has your private notes and the right answers.</p>
</section>

{#if isSharing}
  {const forStudents = $derived(agendaLink(withoutPrivateNotes(agenda)))}
  <Sheet title="Links and homework" onClose={() => (isSharing = false)}>
    <p>
      A link contains the whole agenda, and no server keeps it. After a change, copy a new link.
    </p>
    <h3>Homework</h3>
    <p class="soft">
      Students play all items alone, and can save or print a summary. This link has none of your
      private notes. It does contain the right answers, and a student can read them out of it: so it
      is no exam.
    </p>
    {@render link(forStudents, 'Link for students')}
    {#if forStudents}
      <p><a href={forStudents} target="_blank">Try it in a new tab</a></p>
    {/if}
    <h3>For yourself or a colleague</h3>
    <p class="soft">This link also has your private notes.</p>
    {@render link(agendaLink(agenda), 'Link with notes')}
  </Sheet>
{/if}

<style>
  section {
    padding: var(--s4);
  }

  h2 {
    font-size: var(--t-l);
  }
</style>
