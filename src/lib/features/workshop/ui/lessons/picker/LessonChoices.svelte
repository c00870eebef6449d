<script lang="ts">
  import { untrack } from 'svelte';
  import type { MemberId } from '#protocols/shared/contract/ids.ts';
  import { isSame } from '#protocols/shared/kit/same.ts';
  import { builtInAgendas } from '#features/workshop/lessons/content/index.ts';
  import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
  import type { Lesson } from '#features/workshop/lessons/lesson.ts';
  import { hasSecretCards } from '#features/workshop/lessons/lesson-run.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import {
    agendaProblem,
    agendaTitle,
    agendaMinutes,
    type LessonChoice,
  } from '../agendas/agenda-items.ts';
  import AgendaStartList from './AgendaStartList.svelte';
  import { storedAgendas, type OpenedAgenda } from '../agendas/stored-agendas.ts';
  import LessonList from './LessonList.svelte';
  import OpenAgendaForm from './OpenAgendaForm.svelte';
  import OptionCheckbox from '../room/OptionCheckbox.svelte';
  import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';

  /** The inside of the sheet *Lessons*: agendas, and then single lessons. */
  interface Props {
    readonly lessons: RoomLessons;
    readonly members: readonly LobbyMember[];
    /** The agenda to show first. */
    readonly first: OpenedAgenda | null;
    readonly onClose: () => void;
  }
  const { lessons, members, first, onClose }: Props = $props();
  const id = $props.id();
  let isStarting = $state(false);
  /** The chosen lesson, while the facilitator decides who gets its card. */
  let dealing = $state.raw<Lesson | null>(null);
  let shown = $state.raw(untrack(() => first));
  const stored = $derived(storedAgendas());
  /** The agenda that was last opened from a link or a file. It stays in the list. */
  const draft = new SheetDraft('lessons', () => ({ foreign: [] as readonly OpenedAgenda[] }));

  const isChosen = ({ agenda }: OpenedAgenda): boolean => isSame(agenda, lessons.agenda);
  const isStarted = (opened: OpenedAgenda): boolean => lessons.isOn && isChosen(opened);
  const offered = $derived.by(() => {
    const built = [...builtInAgendas.values()].map((agenda) => ({ agenda, isForeign: false }));
    const all: readonly OpenedAgenda[] = [...draft.fields.foreign, ...stored, ...built];
    const started =
      lessons.agenda && (all.find(isChosen) ?? { agenda: lessons.agenda, isForeign: false });
    return started ? [started, ...all.filter((one) => one !== started)] : all;
  });

  async function start(choice: LessonChoice, holder: MemberId | null = null) {
    isStarting = true;
    await lessons.controls.dispatch({ type: 'start', choice, holder });
    onClose();
  }

  function open(agenda: Agenda) {
    shown = { agenda, isForeign: true };
    draft.change({ foreign: [shown] });
  }

  /** Starts an agenda. If it is already running, untrusted or unfinished, shows its items first. */
  function choose(opened: OpenedAgenda) {
    const { agenda, isForeign } = opened;
    if (isStarted(opened) || isForeign || agendaProblem(agenda) !== '') shown = opened;
    else void start({ agenda, index: 0 });
  }
</script>

{#if isStarting}
  <p role="status">Starting…</p>
{:else if dealing}
  {const choice = $derived({ lesson: dealing.id })}
  <h3>Who gets the secret card?</h3>
  <button class="primary" type="button" onclick={() => start(choice)}>Draw at random</button>
  <p class="soft">Choose a person only if nobody else can see this screen.</p>
  <div class="row wrap">
    {#each members.filter(({ wantsSeat, bot }) => wantsSeat && bot === '') as member (member.id)}
      <button type="button" onclick={() => start(choice, member.id)}>
        <Text value={member.name} />
      </button>
    {/each}
  </div>
{:else}
  <div class="options row wrap">
    <OptionCheckbox controls={lessons.controls} option="isScored" label="Keep a score" />
    <OptionCheckbox
      controls={lessons.controls}
      option="isByName"
      label="Save answers by name{lessons.view
        ? ' from the next question on'
        : ''}, and tell everybody"
    />
    {#if lessons.view && (lessons.isPresenter || lessons.controls.isRemote)}
      <button
        type="button"
        onclick={() => (lessons.controls.dispatch({ type: 'finish' }), onClose())}
      >
        End the lessons
      </button>
    {/if}
  </div>
  {#if shown}
    {const { agenda } = $derived(shown)}
    <AgendaStartList
      opened={shown}
      running={isStarted(shown) ? (lessons.view?.place?.index ?? -1) : -1}
      onStart={(index) => start({ agenda, index })}
      onBack={() => (shown = null)}
    />
  {:else}
    <h3>Agendas</h3>
    <ul class="stack" aria-label="Agendas">
      {#each offered as opened, i (i)}
        {const { agenda } = $derived(opened)}
        <li class="with-button">
          <button class="agenda" type="button" onclick={() => choose(opened)}>
            <Icon name="play" size={16} />
            <bdi id="{id}-{i}"><Text value={agendaTitle(agenda)} /></bdi>
            <span class="small soft">
              <Text
                value="{isStarted(opened) ? 'started · ' : ''}{pluralize(
                  agenda.items.length,
                  'item',
                )}, {agendaMinutes(agenda)} min"
              />
            </span>
          </button>
          <button
            class="quiet"
            type="button"
            aria-describedby="{id}-{i}"
            onclick={() => (shown = opened)}
          >
            Items
          </button>
        </li>
      {/each}
    </ul>
    <p>
      <a href="#/agendas" target="_blank">Make or change an agenda</a>
      <span class="soft">in a new tab. It then appears here.</span>
    </p>
    <GuideLink to="leading-a-workshop" title="Leading a workshop" />
    <Disclosure title="Open a link or a file">
      <OpenAgendaForm onOpen={open} />
    </Disclosure>
    <h3>One lesson</h3>
    <p class="soft">
      Each lesson starts a new, empty cluster. Bots fill free seats, and everybody answers the
      questions.
    </p>
    <LessonList
      onChoose={(lesson) =>
        hasSecretCards(lesson) ? (dealing = lesson) : start({ lesson: lesson.id })
      }
    />
  {/if}
{/if}

<style>
  .options {
    gap: 0 var(--s4);
  }

  .agenda {
    flex-wrap: wrap;
    justify-content: start;
    row-gap: 0;
    text-align: start;
    overflow-wrap: anywhere;
  }

  .agenda span {
    margin-left: auto;
    font-weight: var(--regular);
  }
</style>
