<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import RoomNotes from '#ui/cluster/status/RoomNotes.svelte';
  import Invite from './Invite.svelte';
  import LobbyBar from './LobbyBar.svelte';
  import LobbyPeople from './LobbyPeople.svelte';
  import LobbyStart from './LobbyStart.svelte';
  import { describeAttendance } from './lobby-text.ts';
  import type { LobbyActions, LobbyView } from './lobby-view.ts';
  import Welcome from './Welcome.svelte';

  /** Where facilitators and guests wait for the first epoch. It fills the window. A guest gets only a welcome. */
  interface Props {
    readonly view: LobbyView;
    readonly actions: LobbyActions;
    /** For facilitators: the button *Lessons*, and more buttons for the menu *Room*. */
    readonly lessonButtons: Snippet;
    readonly menuItems: Snippet;
    /** Renders the status line about the protocol code that students have written. */
    readonly files: Snippet;
  }
  const { view, actions, lessonButtons, menuItems, files }: Props = $props();
  const { header, members, hall } = $derived(view);
  /** Without the room config, this tab does not know whether the room waits, runs or plays a lesson. */
  const isJoining = $derived(header.phase === 'joining');
  /** This tab's member, if it is a guest who only waits for the start. */
  const guest = $derived(
    header.phase === 'lobby' && !header.facilitator
      ? members.find(({ mine, wantsSeat }) => mine && wantsSeat)
      : undefined,
  );
  /** Whether the guest has asked for the whole lobby. */
  let wantsAll = $state(false);
</script>

<div class="lobby">
  <LobbyBar {view} {actions} {lessonButtons} {menuItems}>
    {#if guest}
      <button type="button" onclick={() => (wantsAll = !wantsAll)}>
        <Icon name="sliders" /><Text value="{wantsAll ? 'Hide' : 'Show'} invitation and settings" />
      </button>
    {/if}
  </LobbyBar>
  <main>
    <RoomNotes {header} {actions} />
    {#if isJoining}
      <section class="joining surface" aria-label="People">
        <LobbyPeople {view} {actions} {files} />
      </section>
    {:else if guest && !wantsAll}
      <Welcome
        name={guest.name}
        attendance={hall.isOpen ? '' : describeAttendance(members, hall)}
        startsSoon={header.facilitation.absence === null}
      />
      <div class="remarks">
        {@render files()}
        {#if header.recorded}<p class="small soft">This room records all commands.</p>{/if}
      </div>
    {:else}
      <div class="columns">
        <section class="invite surface" aria-label="Invitation">
          <h2>Scan to join</h2>
          <Invite code={header.code} url={header.inviteUrl} tabUrl={header.tabUrl} fillsCard />
        </section>
        <section class="people surface" aria-label="People">
          <LobbyPeople {view} {actions} {files} />
        </section>
        <section class="start surface" aria-label="Start">
          <LobbyStart {view} {actions} />
        </section>
      </div>
    {/if}
  </main>
</div>

<style>
  .lobby,
  main,
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }

  .lobby {
    --pad: 20px;

    height: var(--page-height);
  }

  /* The lobby scrolls only if the window is too short for the cards at their minimum height. */
  main {
    flex: 1;
    overflow: auto;
  }

  .joining {
    --pad: var(--s4);

    width: min(100% - 2 * var(--s3), 30rem);
    margin: auto;
  }

  .remarks {
    width: min(100%, 30rem);
    margin: 0 auto max(var(--s3), env(safe-area-inset-bottom));
  }

  .remarks > p {
    text-align: center;
  }

  .columns {
    display: grid;
    flex: 1 0 0;
    grid-template: 'invite people start' minmax(0, 1fr) / minmax(0, 27fr) minmax(0, 41fr) minmax(
        340px,
        29fr
      );
    gap: var(--s3);
    min-height: 420px;
    padding: var(--s3);
  }

  .invite {
    grid-area: invite;
    gap: var(--s3);
    padding: var(--pad);
  }

  h2 {
    font-size: var(--t-l);
  }

  .people {
    grid-area: people;
  }

  .start {
    grid-area: start;
  }

  @media (--not-wide) {
    .lobby {
      --pad: var(--s4);
    }

    .columns {
      grid-template: 'invite start' auto 'people start' minmax(0, 1fr) / minmax(0, 1fr) 340px;
    }

    h2 {
      display: none;
    }
  }

  @media (--phone) {
    .lobby {
      --pad: var(--s2);
    }

    .columns {
      grid-template: 'invite' auto 'people' minmax(min-content, 1fr) 'start' auto / minmax(0, 1fr);
      gap: 6px;
      min-height: auto;
      padding: 6px;
    }
  }

  @media (--phone-sideways) {
    .columns {
      grid-template: 'invite people' auto 'start people' minmax(0, 1fr) / minmax(0, 1fr) minmax(
          0,
          1fr
        );
      min-height: 255px;
    }
  }
</style>
