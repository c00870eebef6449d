<script lang="ts">
  import type { GroupState } from '#runtime/groups/follower.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Menu from '#ui/base/kit/overlays/Menu.svelte';
  import ThemeToggle from '#ui/base/kit/controls/ThemeToggle.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import PrivateDemoNote from '#ui/panels/facilitator/PrivateDemoNote.svelte';
  import RoomNotes from '#ui/cluster/status/RoomNotes.svelte';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import GroupControls from '#ui/screens/groups/GroupControls.svelte';
  import GroupMembers from '#ui/screens/groups/GroupMembers.svelte';
  import GroupWall from '#ui/screens/groups/GroupWall.svelte';
  import type { RoomActions, RoomView } from '#ui/screens/room/room-view.ts';
  import RoomSheets from '#ui/screens/room/RoomSheets.svelte';
  import JoinButton from '#ui/screens/lobby/JoinButton.svelte';
  import type { PresenterStatus, StepCommand } from '#features/workshop/lessons/runner/commands.ts';
  import PresenterButtons from '#features/workshop/ui/lessons/room/PresenterButtons.svelte';
  import StepCommandButtons from '#features/workshop/ui/lessons/room/StepCommandButtons.svelte';
  import RemoteButton from '#features/workshop/ui/remote/RemoteButton.svelte';
  import type { RoomScreen } from './room-screen.svelte.ts';

  /** The overview of all groups of a split room, as a member sees it. A facilitator also gets controls. */
  interface Props {
    readonly screen: RoomScreen;
    readonly view: RoomView;
    readonly groups: GroupState;
    readonly actions: RoomActions;
    /** Takes a seat; `null` if this page only watches. */
    readonly onSeat: (() => void) | null;
  }
  const { screen, view, groups, actions, onSeat }: Props = $props();
  const { header, split } = $derived(view);
  const { lessons, seatChoice } = $derived(screen);
  const agendaStatus = $derived(lessons?.groupsItemStatus);
  const isInExperiment = $derived(split.plan?.experiment && !split.plan.isGathering);
  let sheet = $state<'invite' | null>(null);
</script>

{#snippet orders(number: number)}<GroupMembers {number} {split} {actions} />{/snippet}

{#snippet commands(status: PresenterStatus, wanted: StepCommand)}
  {const available = $derived(status.available.filter((type) => type === wanted))}
  {#if lessons}
    <StepCommandButtons controls={lessons.controls} status={{ ...status, available }} />
  {/if}
{/snippet}

{#snippet groupControls()}
  {#if header.facilitator && split.plan}
    <GroupControls plan={split.plan} allowsLies={header.lies} {actions} quiet />
  {/if}
{/snippet}

{#snippet groupButtons()}
  {#if !isInExperiment}{@render groupControls()}{/if}
  {#if header.facilitator && split.plan}
    <PeopleButton />
    <button
      class={{ back: !agendaStatus, primary: !agendaStatus && !split.plan.isGathering }}
      type="button"
      onclick={actions.callBack}
    >
      {#if agendaStatus}<Icon name="groups" />{/if}<Text value="Bring everybody back" />
    </button>
  {/if}
{/snippet}

<GroupWall
  {groups}
  code={header.code}
  url={header.inviteUrl}
  orders={header.facilitator ? orders : undefined}
>
  {#snippet notes()}
    <RoomNotes {header} {actions} hasHeadline isWall />
    {#if groups.board?.isGathering}<PrivateDemoNote />{/if}
  {/snippet}
  {#snippet foot()}
    <Menu label="Menu" icon="menu" opensUp>
      {#if agendaStatus}{@render commands(agendaStatus, 'skip')}{@render groupButtons()}{/if}
      <button type="button" aria-haspopup="dialog" onclick={() => (sheet = 'invite')}>
        <Icon name="qr" />Invite…
      </button>
      <RemoteButton {header} {actions} {seatChoice} />
      {#if onSeat && !header.facilitator}
        <button type="button" onclick={onSeat}><Icon name="person" />Take a seat</button>
      {/if}
      <GuideLink to="leading-a-workshop#groups-everybody-runs-a-replica" />
      <ThemeToggle isTool />
      <button type="button" onclick={actions.leave}><Icon name="out" />Leave the room</button>
    </Menu>
    {#if !agendaStatus}{@render groupButtons()}{/if}
    {#if agendaStatus || !header.facilitator}
      <JoinButton {header} onInvite={() => (sheet = 'invite')} />
    {/if}
    <div class="lead row">
      {#if isInExperiment}{@render groupControls()}{/if}
      {#if lessons && agendaStatus}
        {@render commands(agendaStatus, 'tryAgain')}
        <PresenterButtons controls={lessons.controls} status={agendaStatus} />
      {/if}
    </div>
  {/snippet}
</GroupWall>
<RoomSheets {sheet} {view} {actions} onClose={() => (sheet = null)} />

<style>
  .lead:empty {
    display: none;
  }

  .back,
  .lead {
    margin-left: auto;
  }
</style>
