<script lang="ts">
  import { agendaVersion } from '#features/workshop/lessons/agenda.ts';
  import { agendas } from '#features/workshop/lessons/content/index.ts';
  import { count, lastSeenWords } from '#ui/base/kit/words/amounts.ts';
  import ConfirmButton from '#ui/base/kit/ConfirmButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { agendaTitle, totalMinutes } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import {
    dropAgenda,
    editorAddress,
    keptAgendaProblems,
    keptAgendas,
  } from '#features/workshop/ui/lessons/agendas/kept-agendas.ts';
  import OpenAgenda from '#features/workshop/ui/lessons/picker/OpenAgenda.svelte';
  import { editCopy } from '../actions.ts';

  /** The agendas of this browser, and the ways to begin one. */
  let kept = $state.raw(keptAgendas());
  let problems = $state.raw(keptAgendaProblems());

  function refresh() {
    kept = keptAgendas();
    problems = keptAgendaProblems();
  }

  function drop(id: string) {
    dropAgenda(id);
    refresh();
  }
</script>

<svelte:window onstorage={refresh} />

<div class="parts">
  <section class="surface stack">
    <h2>Make one</h2>
    <button
      class="primary"
      type="button"
      onclick={() =>
        editCopy({ agenda: { version: agendaVersion, title: '', items: [] }, isForeign: false })}
    >
      New agenda
    </button>
    {#each agendas as [minutes, agenda] (minutes)}
      <button
        type="button"
        onclick={() =>
          editCopy({
            agenda: { ...agenda, title: `My workshop of ${minutes} minutes` },
            isForeign: false,
          })}
      >
        <Text value="Begin with the workshop of {minutes} minutes" />
      </button>
    {/each}
  </section>
  <section class="surface stack">
    <h2>Open one</h2>
    <OpenAgenda onOpen={(agenda) => editCopy({ agenda, isForeign: true })} />
  </section>
  <section class="kept surface stack">
    <h2>In this browser</h2>
    {#if kept.length + problems.length === 0}<p class="soft">You have no agenda yet.</p>{/if}
    <ul>
      {#each kept as { id, agenda, isForeign, changedAt } (id)}
        <li class="listed">
          <div>
            <bdi id="agenda-{id}">
              <a href={editorAddress(id)}><Text value={agendaTitle(agenda)} /></a>
            </bdi>
            <span class="small soft">
              <Text
                value="{count(agenda.items.length, 'item')}, {totalMinutes(
                  agenda,
                )} min · changed {lastSeenWords(changedAt, Date.now())}{isForeign
                  ? ' · from a link or a file'
                  : ''}"
              />
            </span>
          </div>
          <button
            type="button"
            aria-describedby="agenda-{id}"
            onclick={() => editCopy({ agenda, isForeign })}
          >
            Copy
          </button>
          <ConfirmButton
            label="Delete"
            confirm="Really delete"
            describedBy="agenda-{id}"
            onConfirm={() => drop(id)}
          />
        </li>
      {/each}
      {#each problems as problem, i (i)}
        <li class="listed"><p class="soft"><Text value={problem} /></p></li>
      {/each}
    </ul>
  </section>
</div>

<style>
  .parts {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s3);
  }

  section {
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    padding: var(--s4);
  }

  .kept {
    grid-column: 1 / -1;
  }

  h2 {
    font-size: var(--t-l);
  }

  @media (--narrow) {
    .parts {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
