<script lang="ts">
  import type { GroupState } from '#runtime/groups/follower.ts';
  import FreezeButton from '#ui/panels/facilitator/FreezeButton.svelte';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { agendaTitle } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import PresenterButtons from '#features/workshop/ui/lessons/room/PresenterButtons.svelte';
  import LessonPicker from '#features/workshop/ui/lessons/picker/LessonPicker.svelte';
  import ResultsButton from '#features/workshop/ui/lessons/room/ResultsButton.svelte';
  import type { LessonsLoader } from '#features/workshop/in-room/lessons-loader.svelte.ts';
  import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import type { HallStatus } from '#ui/cluster/status/hall-status.ts';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import type { RoomSplitView } from '#ui/screens/groups/room-split-view.ts';
  import SplitButton from '#ui/screens/groups/SplitButton.svelte';
  import AgendaJumpList from './AgendaJumpList.svelte';
  import { formatAgendaClock } from './agenda-clock.ts';
  import Notes from './Notes.svelte';
  import RemoteGroups from './RemoteGroups.svelte';
  import WallPreview from './WallPreview.svelte';

  /** The remote on a lecturer's phone: notes on top, buttons for one thumb below. The wall's tab is the presenter. */
  interface Props {
    readonly screen: {
      readonly lessonsLoader: LessonsLoader;
      readonly facilitatorActions: FacilitatorActions;
      readonly seatChoice: { setRemote(isRemote: boolean): void };
    };
    readonly lessons: RoomLessons;
    readonly header: RoomHeader;
    readonly hall: HallStatus;
    readonly members: readonly LobbyMember[];
    readonly split: RoomSplitView;
    /** The state of the groups; `null` unless the room is split. */
    readonly groups: GroupState | null;
    readonly isWallBlank: boolean;
    /** Whether the screen may turn off, because this browser grants no wake lock. */
    readonly maySleep: boolean;
  }
  const { screen, lessons, header, hall, members, split, groups, isWallBlank, maySleep }: Props =
    $props();
  const { lessonsLoader: loader, facilitatorActions, seatChoice } = $derived(screen);
  const { controls, view, agenda, workshop, handle } = $derived(lessons);
  const { status } = $derived(controls);
  const problem = $derived(header.problem || (status?.problem ?? ''));
  const place = $derived(
    [
      view?.place && `Item ${view.place.index + 1} of ${view.place.count}`,
      view &&
        !view.record &&
        view.steps.length > 1 &&
        `step ${view.step + 1} of ${view.steps.length}`,
    ]
      .filter(Boolean)
      .join(', '),
  );
  const namedHandsMax = 3;
  /** The number of raised hands comes from the status, because the list `hall.hands` is truncated. */
  const hands = $derived(status?.hands ?? 0);
  const handNames = $derived(
    hall.hands.slice(0, namedHandsMax).map((id) => handle.room.nameOf(id)),
  );

  function takePart() {
    seatChoice.setRemote(false);
    handle.own.presence.setWantsSeat(true);
  }
</script>

<div class="remote">
  <header>
    <h1 class="ellipsis" dir="auto"><Text value={view?.title ?? 'Remote'} /></h1>
    <p class="row spread small number">
      <span class="soft"><Text value={place} /></span>
      {#if status && status.minutes !== null}
        <span class="row tight" role="timer">
          <Icon name="clock" size={16} /><Text
            value={formatAgendaClock(status.minutes, agenda, workshop?.run?.place?.index)}
          />
        </span>
      {/if}
    </p>
  </header>

  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <main class="stack" tabindex="0">
    {#if !header.facilitator}
      <p>
        This device does not lead yet. In the wall’s menu, press “Lead from your phone”, and scan
        the code.
      </p>
      <button type="button" onclick={takePart}>Take part as a guest</button>
    {:else}
      {#if !controls.isConnected}
        <div class="note stack wash-fail" role="alert">
          <p><strong>Not connected to the wall.</strong> This device keeps trying.</p>
          {#if controls.isOwnerGone && lessons.isOn}
            <p>If the wall is gone for good, this device can lead. The step then begins again.</p>
            <button type="button" onclick={() => lessons.controller?.takeOver()}>
              Lead from this device
            </button>
          {/if}
        </div>
      {/if}
      {#if problem !== ''}
        <p class="note wash-fail" role="alert"><Text value={problem} /></p>
      {/if}
      {#if isWallBlank}<p class="note wash-unknown" role="status">The wall is blank.</p>{/if}
      {#if header.frozen && !groups}
        <p class="note wash-unknown" role="status">The room is frozen.</p>
      {/if}
      {#if hands > 0}
        <p class="note wash-ok">
          <strong><Text value="{pluralize(hands, 'raised hand')}:" /></strong>
          <span translate="no">{handNames.join(', ')}{hands > handNames.length ? ' …' : ''}</span>
        </p>
      {/if}

      <section class="surface stack tight" aria-label="Now">
        <h2>On the wall</h2>
        {#if groups}
          <RemoteGroups {groups} {split} allowsLies={header.lies} actions={facilitatorActions} />
        {:else if view}
          <WallPreview {lessons} {view} />
        {:else if lessons.isOn}
          <p>The summary of the lessons.</p>
          <button type="button" onclick={() => controls.dispatch({ type: 'leave' })}>
            Play freely
          </button>
        {:else}
          <p>No lesson runs yet.</p>
        {/if}
      </section>
      {#if view}
        <section class="surface stack tight" aria-label="Notes">
          <h2>Notes, only for you</h2>
          <Notes {lessons} />
        </section>
      {/if}
      <section class="surface stack tight" aria-label="Agenda">
        <h2 dir="auto"><Text value={agenda ? agendaTitle(agenda) : 'Agenda'} /></h2>
        {#if agenda}<AgendaJumpList {lessons} {agenda} />{/if}
        <div class="row wrap">
          <LessonPicker {loader} {members} quiet={agenda !== null} />
          <ResultsButton {lessons} />
        </div>
      </section>
      {#if maySleep}
        <p class="small soft">
          This browser may let the screen turn off. After a sleep, the remote connects again.
        </p>
      {/if}
      <button class="quiet" type="button" onclick={() => seatChoice.setRemote(false)}>
        Show the room instead
      </button>
    {/if}
  </main>

  {#if header.facilitator}
    <footer class="stack tight">
      <div class="tools">
        <PeopleButton isTool />
        {#if !groups}
          <FreezeButton isFrozen={header.frozen} onFreeze={facilitatorActions.freeze} />
          <SplitButton isTool />
        {/if}
        <button
          class="tool"
          type="button"
          onclick={() => facilitatorActions.blankWall(!isWallBlank)}
        >
          <Icon name="screen" /><Text value={isWallBlank ? 'Show the wall' : 'Blank the wall'} />
        </button>
      </div>
      {#if groups && !lessons.groupsItemStatus}
        <button
          class={['back', { primary: !split.plan?.isGathering }]}
          type="button"
          onclick={facilitatorActions.callBack}
        >
          Bring everybody back
        </button>
      {:else if status && status.nextRefusal !== 'unchosen'}
        <PresenterButtons {controls} {status} isLarge />
      {/if}
    </footer>
  {/if}
</div>

<style>
  .remote {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    width: min(100%, 34rem);
    height: var(--page-height);
    margin-inline: auto;
    /* A double tap must not zoom. */
    touch-action: manipulation;
  }

  header,
  main,
  footer,
  section,
  .note {
    padding: var(--s2) var(--s3);
  }

  h1 {
    font-size: var(--t-l);
  }

  h2 {
    font-size: var(--t-s);
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  main {
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    padding-top: 0;
    overflow-y: auto;
    overscroll-behavior: contain;
  }

  .note {
    color: var(--ink);
    border-radius: var(--radius);
  }

  footer {
    padding-block: 0 max(var(--s2), env(safe-area-inset-bottom));
    background: var(--surface);
    border-top: 1px solid var(--line);
  }

  .tools {
    display: grid;
    grid-auto-columns: 1fr;
    grid-auto-flow: column;
  }

  .tools > :global(.tool) {
    justify-content: start;
    padding-top: 6px;
    white-space: normal;
  }

  .back {
    min-height: 4.5rem;
    font-size: var(--t-l);
  }

  /* The toolbar buttons are wide here, so move each count badge next to its icon. */
  .tools :global(.count) {
    right: calc(50% - 2.6em);
  }

  @media (--phone-sideways) {
    .remote {
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) 20rem;
      width: 100%;
    }

    footer {
      grid-area: 1 / 2 / 3;
      align-content: end;
    }
  }
</style>
