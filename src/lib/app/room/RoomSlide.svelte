<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { media } from '#ui/base/kit/styles/media.ts';
  import type { RoomScreen } from './room-screen.svelte.ts';
  import type { SlideScreen } from './select-screen.ts';
  import SlideFoot from './SlideFoot.svelte';
  import type { RoomView, RoomActions } from '#ui/screens/room/room-view.ts';
  import { keyAction } from '#ui/base/kit/shortcuts.ts';
  import LessonSlide from '#features/workshop/ui/lessons/slide/LessonSlide.svelte';
  import SceneTraffic from '#features/workshop/ui/lessons/slide/SceneTraffic.svelte';
  import LessonsLoading from '#features/workshop/ui/lessons/room/LessonsLoading.svelte';
  import WorkshopSummary from '#features/workshop/ui/lessons/room/WorkshopSummary.svelte';
  import FreezeButton from '#ui/panels/facilitator/FreezeButton.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import SavePictureButton from '#ui/panels/picture/SavePictureButton.svelte';
  import RoomNotes from '#ui/cluster/status/RoomNotes.svelte';
  import JoinButton from '#ui/screens/lobby/JoinButton.svelte';
  import RoomSheets, { type RoomSheet } from '#ui/screens/room/RoomSheets.svelte';
  import ActivityScreen from '#ui/screens/room/ActivityScreen.svelte';
  import ActivityStartButtons from '#ui/screens/room/ActivityStartButtons.svelte';
  import LeaderVibration from '#ui/screens/room/LeaderVibration.svelte';
  import { liveStageClock } from '#ui/cluster/time/stage-clock.ts';
  import WallStage from '#ui/cluster/wall/WallStage.svelte';
  import Wall from '#ui/screens/room/Wall.svelte';

  /** The presentation view of a room, without the full controls: the current lesson or activity, or the wall view. */
  interface Props {
    readonly screen: RoomScreen;
    readonly view: RoomView;
    readonly actions: RoomActions;
    readonly selected: SlideScreen;
    readonly onControls: () => void;
    /** Takes a seat, or makes this tab a wall; `null` if this page only watches. */
    readonly onSeat: ((wantsSeat: boolean) => void) | null;
  }
  const { screen, view, actions, selected, onControls, onSeat }: Props = $props();
  const { content, isWall, offersControls } = $derived(selected);
  const { lessons, lessonsLoader: loader, timeTravel, activities } = $derived(screen);
  const activity = $derived(screen.runningActivity);
  const { header } = $derived(view);
  const lesson = $derived(lessons?.view);
  const picture = $derived(timeTravel.picture ?? view);
  const self = $derived((!isWall && view.seats.find(({ mine }) => mine)?.id) || null);
  const large = new MediaQuery(media['not-phone']);
  let sheet = $state<RoomSheet | null>(null);

  /** When the last lesson ended, in ms of `performance.now()`. */
  let lessonsEndedAt = $state(-Infinity);
  const isInLessons = $derived(loader.isOn);
  $effect(() => (isInLessons ? () => (lessonsEndedAt = performance.now()) : undefined));

  function onkeydown(event: KeyboardEvent) {
    if (document.querySelector('dialog[open]')) return;
    const action = keyAction(event, event.target);
    if (action === 'legend') sheet = action;
    if (action === 'freeze' && header.facilitator) void actions.freeze(!header.frozen);
  }
</script>

<svelte:window {onkeydown} />

{#snippet corner()}
  {#if !isWall && header.facilitator}
    <button
      class="code mono"
      type="button"
      aria-label="Invite to {header.code}"
      onclick={() => (sheet = 'invite')}
    >
      <Icon name={header.locked ? 'lock' : 'qr'} /><span translate="no">{header.code}</span>
    </button>
  {/if}
{/snippet}

{#snippet notes()}
  <RoomNotes {header} {actions} hasHeadline={content.type === 'wall'} {isWall} />
{/snippet}

{#snippet scenario(route: string)}
  {#await
    import('#features/workshop/ui/lessons/scenario/RoomScenario.svelte') then {
      default: RoomScenario,
    }
  }
    <RoomScenario {route} stop={lesson?.step ?? 0} large={isWall} />
  {:catch}
    <p role="alert">The scenario did not load.</p>
  {/await}
{/snippet}

{#snippet ownItems(isInMenu: boolean)}
  <button class="quiet" type="button" onclick={() => (sheet = 'legend')}>
    {#if isInMenu}<Icon name="help" />{/if}<Text value="Help" />
  </button>
  {#if offersControls}
    <button class="quiet" type="button" onclick={onControls}>
      {#if isInMenu}<Icon name="sliders" />{/if}<Text value="Controls" />
    </button>
  {/if}
  {#if lesson?.record && view.forensics?.exports && header.seated}
    <button class="quiet" type="button" onclick={actions.saveTranscript}>
      Save what was signed
    </button>
  {/if}
{/snippet}

{#snippet foot(activityItems?: Snippet)}
  {#if isWall || header.facilitator}
    <SlideFoot {screen} {view} {actions} {isWall}>
      {#if isWall}<JoinButton {header} onInvite={() => (sheet = 'invite')} />{/if}
      {#snippet roomItems()}
        <FreezeButton isFrozen={header.frozen} onFreeze={actions.freeze} />
        {#if isWall && !loader.isOn}
          <ActivityStartButtons controllers={activities.all} />
        {/if}
        {@render activityItems?.()}
      {/snippet}
      {#snippet screenItems()}
        {#if onSeat && (isWall || large.current)}
          <button type="button" onclick={() => onSeat(isWall)}>
            <Icon name={isWall ? 'person' : 'screen'} />
            <Text value={isWall ? 'Take a seat' : 'Wall screen'} />
          </button>
        {/if}
        {#if content.type === 'wall'}<SavePictureButton onclick={() => (sheet = 'picture')} />{/if}
        {@render ownItems(true)}
      {/snippet}
    </SlideFoot>
  {:else}
    {@render ownItems(false)}
    <button class="quiet leave" type="button" onclick={actions.leave}>Leave</button>
  {/if}
{/snippet}

{#if content.type === 'activitySlide' && activity}
  <ActivityScreen controller={activity} frame={{ isWall, corner, notes, tools: foot }} />
{:else if content.type === 'wall'}
  <Wall {view} {actions} {notes} {foot}>
    <WallStage
      {picture}
      epoch={header.epoch}
      since={lessonsEndedAt}
      isFacilitator={header.facilitator}
    />
  </Wall>
{:else if content.type === 'lesson' && lessons && lesson}
  {const { presenterName, isPresenter } = $derived(lessons)}
  <LessonSlide
    view={lesson}
    actions={lessons}
    room={{ presenterName, isPresenter, isWall, self }}
    scenario={isWall || header.facilitator ? scenario : undefined}
    {corner}
    {notes}
    {foot}
  >
    {#snippet overlay(scene, seats)}
      {#if header.epoch === lesson.epoch}
        <SceneTraffic traffic={{ ...view, clock: liveStageClock }} {scene} {seats} />
      {/if}
    {/snippet}
  </LessonSlide>
{:else if content.type === 'summary' && lessons}
  <WorkshopSummary {lessons} {isWall} {notes} {foot} />
{:else}
  <main>
    <PeopleButton />
    {@render notes()}
    {#if lessons}
      <p class="entering" role="status">
        <Text
          value={
            content.type === 'unknownLesson'
              ? 'This page does not know the lesson of this room. Reload it.'
              : 'Joining the lesson…'
          }
        />
      </p>
    {:else}
      <LessonsLoading {loader} isPage />
    {/if}
  </main>
{/if}

<!-- Vibrate only while the slide shows the running cluster. -->
{#if lesson && !lesson.isHidden && !['setup', 'result'].includes(lesson.phase) && !isWall}
  <LeaderVibration seats={view.seats} />
{/if}
<RoomSheets {sheet} {view} {actions} onClose={() => (sheet = null)} />

<style>
  .code,
  .leave {
    margin-left: auto;
  }

  .code {
    font-size: 0.8em;
  }
</style>
