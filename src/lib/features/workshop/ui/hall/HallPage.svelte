<script lang="ts">
  import { ownAnswer, type HallView } from '#features/workshop/lessons/public-view.ts';
  import type { HallHandle } from '#runtime/room/entry/hall-entry.ts';
  import type { SignalingState } from '#runtime/room/entry/signaling-client.ts';
  import { roomName } from '#ui/base/addresses/room-name.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import LessonSlide from '#features/workshop/ui/lessons/slide/LessonSlide.svelte';
  import Verdicts from '#features/workshop/ui/lessons/slide/Verdicts.svelte';
  import type { LessonActions, LessonView } from '#features/workshop/ui/lessons/view.ts';
  import WallLobby from '#ui/screens/lobby/WallLobby.svelte';
  import BlankWall from '#ui/panels/people/BlankWall.svelte';
  import DeviceCode from '#ui/panels/people/DeviceCode.svelte';
  import Scene from '#ui/cluster/scene/Scene.svelte';
  import Title from '#ui/base/site/Title.svelte';
  import Slide from '#ui/cluster/stage/Slide.svelte';
  import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import HallCluster from './HallCluster.svelte';
  import HallWelcome from './HallWelcome.svelte';
  import HallWriting from './HallWriting.svelte';
  import { handWords, peopleWords, troubleWords } from './words.ts';

  /** The screen of a guest in the hall: the wait for the start, a lesson, a cluster that plays freely, or the end. */
  interface Props {
    readonly visit: HallHandle<HallView>;
    readonly inviteUrl: string;
    readonly signaling: SignalingState;
    /** A large screen without an own part. */
    readonly isWall: boolean;
    /** This guest may soon be a member. */
    readonly onHandRaised: () => void;
    readonly onDeviceCode: (code: string) => void;
    readonly onLeave: () => void;
  }
  const { visit, inviteUrl, signaling, isWall, onHandRaised, onDeviceCode, onLeave }: Props =
    $props();
  const { guest, code } = $derived(visit);

  let now = $derived(guest.state);
  $effect(() => guest.onChange(() => (now = guest.state)));
  const { name, hostName, cluster, isHandRaised } = $derived(now);
  const { lesson, summary } = $derived(now.view);
  const lecturer = $derived(hostName || 'The lecturer');
  $effect.pre(() => [name, hostName].forEach(addVerbatimName));
  $effect(() => {
    if (isHandRaised) onHandRaised();
  });

  /** A connection is often back at once, and the host needs a moment to greet a guest. In ms. */
  const troubleAfterMs = 2_000;
  const trouble = $derived(troubleWords(signaling, now));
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
      own: { ...noRole, isAudience: !lesson.item, ...ownAnswer(lesson, now.own, now.sent) },
    },
  );
  const actions: LessonActions = {
    answer(answer) {
      if (lesson?.question) guest.vote({ turn: lesson.question.turn, answer });
    },
    // Only seats have such buttons.
    press: () => undefined,
    undo: () => undefined,
  };

  let isMoreOpen = $state(false);
  const questionTurn = $derived(lesson?.question?.turn);
  // A sheet must not cover a new question.
  $effect(() => {
    if (questionTurn !== undefined) isMoreOpen = false;
  });
</script>

<Title title="{name || 'You'} in room {code}" />

{#snippet notes()}
  <div role="status">
    {#if isTroubled && hasLasted}
      <p class="note row wash-unknown"><Icon name="warning" /><Text value={trouble} /></p>
    {:else if isHandRaised && (lesson || summary || cluster)}
      <p class="note small soft"><Text value={handWords.raised} /></p>
    {/if}
  </div>
{/snippet}

{#snippet hand()}
  <button
    class:primary={isHandRaised}
    type="button"
    title={handWords.lowered}
    onclick={() => guest.raiseHand(!isHandRaised)}
  >
    <Icon name="hand" /><Text value={isHandRaised ? 'Lower my hand' : 'Raise my hand'} />
  </button>
{/snippet}

{#snippet foot()}
  {#if !isWall}
    {#if lesson || summary || cluster}<div class="in-foot">{@render hand()}</div>{/if}
    <button class="quiet" type="button" aria-haspopup="dialog" onclick={() => (isMoreOpen = true)}>
      More
    </button>
    <button class="quiet leave" type="button" onclick={onLeave}>Leave</button>
  {:else if lesson || cluster}
    <p class="soft"><Text value="Room" /> <span class="mono" translate="no">{code}</span></p>
  {/if}
{/snippet}

{#snippet live()}
  {#if lesson?.scene}<div class="live"><Scene scene={lesson.scene} large={isWall} /></div>{/if}
{/snippet}

{#if isWall && now.isBlank}
  <BlankWall onShow={null} />
{:else if view}
  <LessonSlide
    {view}
    {actions}
    room={{ conductorName: lecturer, isConductor: false, isWall }}
    live={view.scene ? live : null}
    {notes}
    {foot}
  />
{:else if summary}
  <Slide {isWall} {notes} {foot}>
    {#snippet head()}<h1>What we have seen</h1>{/snippet}
    <Verdicts past={summary.verdicts} best={summary.best} own={isWall ? null : now.own.score} />
    {#snippet caption()}<p>This is the end of the workshop. What surprised you?</p>{/snippet}
  </Slide>
{:else if isWall && !cluster}
  <WallLobby {code} url={inviteUrl} names={[]} people={now.people} {notes} {foot} />
{:else}
  <Slide {isWall} {notes} {foot}>
    {#snippet head()}
      <div>
        <h1><Text value={roomName(code, hostName)} /></h1>
        {#if cluster}<p class="soft small number"><Text value={peopleWords(now.people)} /></p>{/if}
      </div>
    {/snippet}
    {#if cluster}<HallCluster {cluster} {isWall} />{:else}<HallWelcome {now} />{/if}
    {#snippet caption()}
      {#if isWall}
        <p><Text value="The cluster runs" /> <span translate="no">{cluster?.protocol}</span>.</p>
      {:else if cluster}
        <HallWriting {now} onWrite={(put) => guest.write(put)} />
      {:else}
        <div class="hand stack">
          <p role="status"><Text value={isHandRaised ? handWords.raised : handWords.lowered} /></p>
          {@render hand()}
        </div>
      {/if}
    {/snippet}
  </Slide>
{/if}

{#if isMoreOpen}
  <Sheet title="You are in the hall" onClose={() => (isMoreOpen = false)}>
    <p>
      <Text
        value="{peopleWords(now.people)} Here you answer the questions, and see what the cluster
        does."
      />
    </p>
    <p><Text value={handWords.lowered} /></p>
    {#if lesson || summary}
      <h3>Write to the cluster</h3>
      <HallWriting {now} onWrite={(put) => guest.write(put)} />
    {/if}
    <DeviceCode
      onCode={(typed) => {
        isMoreOpen = false;
        onDeviceCode(typed);
      }}
    />
  </Sheet>
{/if}

<style>
  .note {
    padding: var(--s2) var(--edge);
  }

  .in-foot {
    margin: var(--s1) var(--s1) var(--s1) 0;
  }

  .leave {
    margin-left: auto;
  }

  .live {
    display: grid;
    padding: var(--s2) var(--edge);
  }

  .hand {
    width: min(100%, 32em);
    margin-inline: auto;
    font-size: var(--t-m);
  }
</style>
