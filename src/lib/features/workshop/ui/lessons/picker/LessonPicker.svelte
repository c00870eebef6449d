<script lang="ts">
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { pendingAgenda, type OpenedAgenda } from '../agendas/stored-agendas.ts';
  import LessonsLoading from '../room/LessonsLoading.svelte';
  import type { LessonsLoader } from '#features/workshop/in-room/lessons-loader.svelte.ts';

  /** The facilitator's button that starts an agenda or a single lesson. */
  interface Props {
    readonly loader: LessonsLoader;
    readonly members: readonly LobbyMember[];
    readonly quiet?: boolean;
  }
  const { loader, members, quiet = false }: Props = $props();
  const { lessons } = $derived(loader);
  /** The open *Lessons* sheet; `null` while it is closed. `first` is the agenda that it shows first. */
  let sheet = $state.raw<{ readonly first: OpenedAgenda | null } | null>(null);
  /** The agenda that the person has chosen with *Start a room with it*, until the lessons begin. */
  const ready = $derived(loader.isOn ? null : pendingAgenda());
  const close = () => (sheet = null);

  export function open(first: OpenedAgenda | null = null): void {
    loader.load();
    sheet = { first };
  }
</script>

{#if ready}
  <button class="primary" type="button" aria-haspopup="dialog" onclick={() => open(ready)}>
    <Icon name="play" />Your agenda
  </button>
{/if}
<button
  class={{ quiet, primary: !quiet && !ready }}
  type="button"
  aria-haspopup="dialog"
  onclick={() => open()}
>
  <Icon name="book" /><Text value="Lessons" />
</button>

{#if sheet}
  {const { first } = $derived(sheet)}
  <Sheet title="Lessons" onClose={close} wide>
    {#if lessons}
      {#await import('./LessonChoices.svelte')}
        <p role="status">Loading…</p>
      {:then { default: LessonChoices }}
        <LessonChoices {lessons} {members} {first} onClose={close} />
      {:catch}
        <p role="alert">The lessons did not load. Check your network, and reload this page.</p>
      {/await}
    {:else}
      <LessonsLoading {loader} />
    {/if}
  </Sheet>
{/if}
