<script lang="ts">
  import { agendas } from '#lib/lessons/content/index.ts';
  import type { MemberId } from '#protocols/contract/ids.ts';
  import type { Lesson } from '#lib/lessons/lesson.ts';
  import { hasCards } from '#lib/lessons/run.ts';
  import type { LessonChoice } from './agenda-items.ts';
  import type { RoomLessons } from './room-lessons.svelte.ts';
  import type { LobbyMember } from '#lib/ui/model/members.ts';
  import Icon from '#lib/ui/kit/Icon.svelte';
  import Sheet from '#lib/ui/kit/Sheet.svelte';
  import LessonList from './LessonList.svelte';

  /** The facilitator's button that starts an agenda or a single lesson. */
  interface Props {
    readonly lessons: RoomLessons;
    readonly members: readonly LobbyMember[];
    readonly quiet?: boolean;
  }
  const { lessons, members, quiet = false }: Props = $props();
  let isOpen = $state(false);
  let isStarting = $state(false);
  let isScored = $derived(lessons.workshop?.isScored ?? false);
  let isByName = $derived(lessons.workshop?.isByName ?? false);
  /** The chosen lesson, while the facilitator decides who gets its card. */
  let dealing = $state.raw<Lesson | null>(null);

  function close(): void {
    isOpen = false;
    isStarting = false;
    dealing = null;
  }

  async function start(choice: LessonChoice, holder: MemberId | null) {
    isStarting = true;
    await lessons.conducting?.start(choice, { isScored, isByName, holder });
    close();
  }
</script>

<button
  class={quiet ? 'quiet' : 'primary'}
  type="button"
  aria-haspopup="dialog"
  onclick={() => (isOpen = true)}
>
  {#if !quiet}<Icon name="book" />{/if}Lessons
</button>

{#if isOpen}
  <Sheet title="Lessons" onClose={close} wide>
    {#if isStarting}
      <p role="status">Giving out the roles…</p>
    {:else if dealing}
      {@const lesson = dealing}
      <h3>Who gets the secret card?</h3>
      <button class="primary" type="button" onclick={() => start({ lesson: lesson.id }, null)}>
        Draw at random
      </button>
      <p class="soft">Choose a person only if nobody else can see this screen.</p>
      <div class="row wrap">
        {#each members.filter(({ wantsSeat, bot }) => wantsSeat && bot === '') as { id, name } (id)}
          <button type="button" onclick={() => start({ lesson: lesson.id }, id)}>{name}</button>
        {/each}
      </div>
    {:else}
      <p>
        Each lesson starts a new, empty cluster. Bots fill free seats, and everybody answers the
        questions.
      </p>
      <div class="row wrap">
        {#each agendas as [minutes, agenda] (minutes)}
          <button class="primary" type="button" onclick={() => start({ agenda, index: 0 }, null)}>
            {agenda.title}
          </button>
        {/each}
        {#if lessons.view && lessons.isConductor}
          <button type="button" onclick={() => (lessons.conducting?.finish(), close())}>
            End the lessons
          </button>
        {/if}
        <label class="checkable">
          <input type="checkbox" bind:checked={isScored} />Keep a score
        </label>
        <label class="checkable">
          <input type="checkbox" bind:checked={isByName} />Save answers by name, and tell everybody
        </label>
      </div>
      <LessonList
        onChoose={(lesson) =>
          hasCards(lesson) ? (dealing = lesson) : start({ lesson: lesson.id }, null)}
      />
    {/if}
  </Sheet>
{/if}
