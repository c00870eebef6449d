<script lang="ts">
  import type { Snippet } from 'svelte';
  import { ownAnswer, type HallView } from '#features/workshop/lessons/public-view.ts';
  import type { GroupState } from '#runtime/groups/follower.ts';
  import type { HallHandle } from '#runtime/room/entry/hall-entry.ts';
  import type { SignalingState } from '#runtime/room/entry/signaling-client.ts';
  import { roomDisplayName } from '#ui/base/addresses/invitation-params.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import LessonSlide from '#features/workshop/ui/lessons/slide/LessonSlide.svelte';
  import Verdicts from '#features/workshop/ui/lessons/slide/Verdicts.svelte';
  import type { LessonActions, LessonView } from '#features/workshop/ui/lessons/view.ts';
  import JoinAddress from '#ui/screens/lobby/JoinAddress.svelte';
  import WallLobby from '#ui/screens/lobby/WallLobby.svelte';
  import Welcome from '#ui/screens/lobby/Welcome.svelte';
  import BlankWall from '#ui/panels/people/BlankWall.svelte';
  import PairingCodeForm from '#ui/panels/people/PairingCodeForm.svelte';
  import PairingSheet from '#ui/panels/people/PairingSheet.svelte';
  import RollCallForm from '#ui/panels/people/RollCallForm.svelte';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import SlideLayout from '#ui/cluster/stage/SlideLayout.svelte';
  import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import HallCluster from './HallCluster.svelte';
  import HallKeptOut from './HallKeptOut.svelte';
  import HallWriteForm from './HallWriteForm.svelte';
  import { raiseHandLabels, hallCountText, connectionProblemText } from './hall-text.ts';

  /** The screen of a guest in the hall. It shows the welcome, a lesson, the cluster between lessons, or the summary. */
  interface Props {
    readonly handle: HallHandle<HallView>;
    readonly inviteUrl: string;
    readonly signaling: SignalingState;
    /** Whether this is a wall: a large screen that only displays, and does not take part. */
    readonly isWall: boolean;
    /** The state of the breakout groups; `null` unless the room is split. A guest sees `groupWait` until in a group. */
    readonly groups: GroupState | null;
    readonly groupWait: Snippet;
    /** Called when the guest raises a hand, and so may soon become a member. */
    readonly onHandRaised: () => void;
    readonly onLeave: () => void;
  }
  const { handle, inviteUrl, signaling, isWall, groups, groupWait, onHandRaised, onLeave }: Props =
    $props();
  const { guest, code } = $derived(handle);

  let guestState = $derived(guest.state);
  $effect(() => guest.onChange(() => (guestState = guest.state)));
  const { name, hostName, cluster, isHandRaised } = $derived(guestState);
  const { lesson, summary } = $derived(guestState.view);
  const lecturer = $derived(hostName || 'The lecturer');
  $effect.pre(() => [name, hostName].forEach(addVerbatimName));
  $effect(() => {
    if (isHandRaised) onHandRaised();
  });

  /** The delay before a connection problem is shown, in ms: reconnecting and the host's greeting are often quick. */
  const troubleAfterMs = 2_000;
  const trouble = $derived(connectionProblemText(signaling, guestState));
  const isTroubled = $derived(trouble !== '');
  let hasLasted = $state(false);
  $effect(() => {
    hasLasted = false;
    if (!isTroubled) return;
    const timer = setTimeout(() => (hasLasted = true), troubleAfterMs);
    return () => clearTimeout(timer);
  });

  const noRole = { button: '', secrets: [], testimonies: [], undo: null };
  const view: LessonView | null = $derived(
    lesson && {
      ...lesson,
      own: {
        ...noRole,
        isAudience: !lesson.item,
        ...ownAnswer(lesson, guestState.own, guestState.sent),
      },
    },
  );
  const actions: LessonActions = {
    answer(answer) {
      if (lesson?.question) guest.vote({ turn: lesson.question.turn, answer });
    },
    // A guest in the hall has no buttons to press or undo: only members with a seat do.
    press: () => undefined,
    undo: () => undefined,
  };

  let isMoreOpen = $state(false);
  const questionTurn = $derived(lesson?.question?.turn);
  // Close the *More* sheet when a new question appears, so that it does not cover the question.
  $effect(() => {
    if (questionTurn !== undefined) isMoreOpen = false;
  });
</script>

<DocumentTitle title="{name || 'You'} in room {code}" />

{#snippet notes()}
  <div role="status">
    {#if isTroubled && hasLasted}
      <p class="note row wash-unknown"><Icon name="warning" /><Text value={trouble} /></p>
    {:else if isHandRaised}
      <p class="note small soft"><Text value={raiseHandLabels.raised} /></p>
    {/if}
  </div>
{/snippet}

{#snippet foot()}
  {#if !isWall}
    <button
      class={['hand', { primary: isHandRaised }]}
      type="button"
      title={raiseHandLabels.lowered}
      onclick={() => guest.raiseHand(!isHandRaised)}
    >
      <Icon name="hand" /><Text value={isHandRaised ? 'Lower my hand' : 'Raise my hand'} />
    </button>
    <button class="quiet" type="button" aria-haspopup="dialog" onclick={() => (isMoreOpen = true)}>
      More
    </button>
    <button class="quiet leave" type="button" onclick={onLeave}>Leave</button>
  {:else if lesson || summary || cluster || groups}
    <p><JoinAddress url={inviteUrl} /></p>
  {/if}
{/snippet}

{#if isWall && guestState.isBlank}
  <BlankWall onShow={null} />
{:else if signaling.state === 'waiting'}
  <SlideLayout {isWall}>
    {#snippet head()}<h1>You are not in the room any more</h1>{/snippet}
    <HallKeptOut id={guest.id} />
    {#snippet caption()}<p>Keep this page open. It goes on by itself.</p>{/snippet}
    {#snippet foot()}
      <button class="quiet leave" type="button" onclick={onLeave}>Leave</button>
    {/snippet}
  </SlideLayout>
{:else if groups && isWall}
  {#await import('#ui/screens/groups/GroupWall.svelte')}
    <p class="entering" role="status">Loading the groups…</p>
  {:then { default: GroupWall }}
    <GroupWall {groups} {code} url={inviteUrl} {notes} {foot} />
  {:catch}
    <p class="entering" role="alert">The groups did not load. Check your network, and reload.</p>
  {/await}
{:else if groups && guestState.pairing.step === 'idle'}
  {@render groupWait()}
{:else if view}
  <LessonSlide
    {view}
    {actions}
    room={{ presenterName: lecturer, isPresenter: false, isWall }}
    {notes}
    {foot}
  />
{:else if summary}
  <SlideLayout {isWall} {notes} {foot}>
    {#snippet head()}<h1>What we found out</h1>{/snippet}
    <Verdicts {summary} own={guestState.own.score} {isWall} />
    {#snippet caption()}
      <p>
        <Text value="{isWall ? '' : 'This is the end of the workshop. '}What surprised you?" />
      </p>
    {/snippet}
  </SlideLayout>
{:else if cluster}
  <SlideLayout {isWall} {notes} {foot}>
    {#snippet head()}
      <div>
        <h1><Text value={roomDisplayName(code, hostName)} /></h1>
        <p class="soft small number"><Text value={hallCountText(guestState.people)} /></p>
      </div>
    {/snippet}
    <HallCluster {cluster} />
    {#snippet caption()}
      {#if isWall}
        <p><Text value="The cluster runs" /> <span translate="no">{cluster.protocol}</span>.</p>
      {:else}
        <HallWriteForm {guestState} onWrite={(put) => guest.write(put)} />
      {/if}
    {/snippet}
  </SlideLayout>
{:else if isWall}
  <WallLobby {code} url={inviteUrl} names={[]} people={guestState.people} {notes} {foot} />
{:else}
  <SlideLayout {isWall} {notes} {foot}>
    {#snippet head()}
      <p class="small soft">
        <Text value={roomDisplayName(code, hostName)} />
      </p>
    {/snippet}
    {#if name === ''}
      <h1 class="greeting">Entering the hall…</h1>
    {:else}
      <Welcome
        {name}
        attendance={guestState.people > 0 ? hallCountText(guestState.people) : ''}
        startsSoon={guestState.isHostReachable}
      />
    {/if}
  </SlideLayout>
{/if}

{#if guestState.rollCall}
  <RollCallForm step={guestState.rollCall} onCode={(typed) => guest.answerRollCall(typed)} />
{/if}

{#if isMoreOpen}
  <Sheet title="You are in the hall" onClose={() => (isMoreOpen = false)}>
    <p>
      <Text
        value="{hallCountText(
          guestState.people,
        )} Here you answer the questions, and see what the cluster
        does."
      />
    </p>
    <p><Text value={raiseHandLabels.lowered} /></p>
    {#if lesson || summary}
      <h3>Write to the cluster</h3>
      <HallWriteForm {guestState} onWrite={(put) => guest.write(put)} />
    {/if}
    <PairingCodeForm
      onCode={(typed) => {
        isMoreOpen = false;
        guest.askPairing(typed);
      }}
    />
  </Sheet>
{/if}
<PairingSheet pairing={guestState.pairing} onClose={() => guest.endPairing()} />

<style>
  .note {
    padding: var(--s2) var(--edge);
  }

  .hand {
    margin: var(--s1) var(--s1) var(--s1) 0;
  }

  .greeting {
    margin: auto;
    font-size: 1.25em;
  }

  .leave {
    margin-left: auto;
  }
</style>
