<script lang="ts">
  import type { Snippet } from 'svelte';
  import LessonPicker from '#features/workshop/ui/lessons/picker/LessonPicker.svelte';
  import PresenterButtons from '#features/workshop/ui/lessons/room/PresenterButtons.svelte';
  import ResultsButton from '#features/workshop/ui/lessons/room/ResultsButton.svelte';
  import StepCommandButtons from '#features/workshop/ui/lessons/room/StepCommandButtons.svelte';
  import NotesButton from '#features/workshop/ui/remote/NotesButton.svelte';
  import RemoteButton from '#features/workshop/ui/remote/RemoteButton.svelte';
  import Menu from '#ui/base/kit/overlays/Menu.svelte';
  import MenuGroup from '#ui/base/kit/overlays/MenuGroup.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import { getPeopleSheetOpener } from '#ui/panels/people/people-sheet-context.ts';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import SplitButton from '#ui/screens/groups/SplitButton.svelte';
  import type { RoomActions, RoomView } from '#ui/screens/room/room-view.ts';
  import type { RoomScreen } from './room-screen.svelte.ts';

  /** The footer of a wall or of a facilitator's slide: a menu, and the buttons *Back* and *Next*. */
  interface Props {
    readonly screen: RoomScreen;
    readonly view: RoomView;
    readonly actions: RoomActions;
    readonly isWall: boolean;
    /** The menu's buttons that act on the whole room. Only a facilitator gets them. */
    readonly roomItems: Snippet;
    readonly screenItems: Snippet;
    /** What stands between the menu and the buttons. */
    readonly children?: Snippet;
  }
  const { screen, view, actions, isWall, roomItems, screenItems, children }: Props = $props();
  const { lessons, lessonsLoader: loader, seatChoice } = $derived(screen);
  const status = $derived(lessons?.controls.status);
  const opener = getPeopleSheetOpener();
  const people = $derived(opener());
  const waiting = $derived(people ? people.waiting + people.hands + people.flooding : 0);
  const mayTakeOver = $derived(lessons?.view && !lessons.isPresenter);
  let picker = $state<LessonPicker>();
</script>

{#snippet takeOver()}
  <button type="button" onclick={() => lessons?.controller?.takeOver()}>
    <Text value="Lead instead of {lessons?.presenterName}" />
  </button>
{/snippet}

<Menu label="Menu" icon="menu" {waiting} opensUp>
  {#if lessons?.controller}
    {const { controls } = $derived(lessons)}
    <MenuGroup title="Now">
      {#if status}<StepCommandButtons {controls} {status} />{/if}
      {#if lessons.view && !isWall}<NotesButton {lessons} />{/if}
      {#if mayTakeOver && !controls.isOwnerGone}{@render takeOver()}{/if}
      {#if lessons.workshop?.run === null}
        <button type="button" onclick={() => controls.dispatch({ type: 'leave' })}>
          Play freely
        </button>
      {/if}
    </MenuGroup>
  {/if}
  {#if view.header.facilitator}
    <MenuGroup title="Workshop">
      <LessonPicker bind:this={picker} {loader} members={view.members} quiet />
      {#if lessons}<ResultsButton {lessons} />{/if}
      <RemoteButton header={view.header} {actions} {seatChoice} />
      <GuideLink to="first-workshop#when-something-fails" />
    </MenuGroup>
    <MenuGroup title="The room">
      <PeopleButton />
      <SplitButton />
      {@render roomItems()}
    </MenuGroup>
  {/if}
  <MenuGroup title="This screen">{@render screenItems()}</MenuGroup>
</Menu>
{@render children?.()}
{#if lessons?.controller}
  {const { controls } = $derived(lessons)}
  <!-- A lesson cannot advance without its presenter, so offer to take over. -->
  {#if mayTakeOver && controls.isOwnerGone}
    {@render takeOver()}
  {:else if status}
    <PresenterButtons
      {controls}
      {status}
      isUnexpected={lessons.view?.isUnexpected ?? false}
      onChoose={() => picker?.open()}
    />
  {/if}
{/if}
