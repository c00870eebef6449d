<script lang="ts">
  import { agendaVersion } from '#features/workshop/lessons/agenda/agenda.ts';
  import { builtInAgendas } from '#features/workshop/lessons/content/index.ts';
  import { pluralize, formatLastSeen } from '#ui/base/kit/text/amounts.ts';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import {
    agendaTitle,
    agendaMinutes,
  } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import {
    deleteAgenda,
    agendaEditorAddress,
    agendaWork,
    storedAgendaProblems,
    storedAgendas,
  } from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';
  import OpenAgendaForm from '#features/workshop/ui/lessons/picker/OpenAgendaForm.svelte';
  import { editAgendaCopy } from '../actions.ts';

  /** Lists the agendas stored in this browser, with controls to create or import one. */
  const stored = $derived(storedAgendas());
  const problems = $derived(storedAgendaProblems());
</script>

<div class="parts">
  <section class="surface stack">
    <h2>Make one</h2>
    <button
      class="primary"
      type="button"
      onclick={() =>
        editAgendaCopy({
          agenda: { version: agendaVersion, title: '', items: [] },
          isForeign: false,
        })
      }
    >
      New agenda
    </button>
    {#each builtInAgendas as [minutes, agenda] (minutes)}
      <button
        type="button"
        onclick={() =>
          editAgendaCopy({
            agenda: { ...agenda, title: `My workshop of ${minutes} minutes` },
            isForeign: false,
          })
        }
      >
        <Text value="Begin with the workshop of {minutes} minutes" />
      </button>
    {/each}
  </section>
  <section class="surface stack">
    <h2>Open one</h2>
    <OpenAgendaForm onOpen={(agenda) => editAgendaCopy({ agenda, isForeign: true })} />
  </section>
  <section class="kept surface stack">
    <h2>In this browser</h2>
    {#if stored.length + problems.length === 0}<p class="soft">You have no agenda yet.</p>{/if}
    <ul>
      {#each stored as { id, agenda, isForeign, changedAt } (id)}
        <li class="listed">
          <div>
            <bdi id="agenda-{id}">
              <a href={agendaEditorAddress(id)}><Text value={agendaTitle(agenda)} /></a>
            </bdi>
            <span class="small soft">
              <Text
                value="{pluralize(agenda.items.length, 'item')}, {agendaMinutes(
                  agenda,
                )} min · changed {formatLastSeen(changedAt, Date.now())}{isForeign
                  ? ' · from a link or a file'
                  : ''}"
              />
            </span>
            {#if !agendaWork(id).isSaved}<span class="small tone-fail">Not saved</span>{/if}
          </div>
          <button
            type="button"
            aria-describedby="agenda-{id}"
            onclick={() => editAgendaCopy({ agenda, isForeign })}
          >
            Copy
          </button>
          <ConfirmButton
            label="Delete"
            confirm="Really delete"
            describedBy="agenda-{id}"
            onConfirm={() => deleteAgenda(id)}
          />
        </li>
      {/each}
      {#each problems as problem, i (i)}
        <li class="listed">
          <p class="soft"><Text value={problem} /></p>
        </li>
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
