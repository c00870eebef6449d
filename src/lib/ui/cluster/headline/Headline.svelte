<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { PlainClock } from '#runtime/platform/clock.ts';
  import { fitToHeight } from '#ui/base/kit/layout/fit-to-height.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import WhyButton from '#ui/base/kit/glossary/WhyButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LiarView } from '#ui/cluster/lies/evidence/forensics.ts';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { headlineOf } from './headline.ts';
  import { type HeadlineRemedy, titleText } from './line.ts';
  import { phaseCaptionOf, type WriteProgress } from './phase-caption.ts';
  import PhaseList from './PhaseList.svelte';
  import { HeadlineHolder } from './reading-time.ts';
  import type { HeadlinePicture } from './situation.ts';

  /**
   * The headline, which says what is happening in the cluster and why. It is as wide as its parent, and keeps one
   * height as long as its text fits. It reads earlier pictures from the screen's time travel.
   */
  interface Props {
    /** The cluster state that the stage shows: the current one, or a past one during time travel. */
    readonly picture: HeadlinePicture;
    /** How far a write has played in slow motion. The caption of its phase covers the headline. */
    readonly slowWrite?: WriteProgress | null | undefined;
    /** The header of the room at the picture's moment. */
    readonly room?: RoomHeader | null | undefined;
    /** The lies of this screen's replica at that moment. */
    readonly liar?: LiarView | null | undefined;
    /** Whether the picture shows only what one simulated replica can know. */
    readonly isSubjective?: boolean | undefined;
    /** Whether this is the wall's headline: larger, without "you", and with no buttons except remedies. */
    readonly isWall?: boolean | undefined;
    /** Handles the button *See the proof*. Without this callback, the button is hidden. */
    readonly onProof?: (() => void) | undefined;
    /** Handles the button *Try it under PBFT*. In a room, only a facilitator sees the button. */
    readonly onPbft?: (() => void) | undefined;
    /** Handles the button *Start an empty cluster*. Without this callback, the button is hidden. */
    readonly onNewCluster?: (() => void) | undefined;
    /** Handles the button *Start the clocks*. Without this callback, the button is hidden. */
    readonly onStartClocks?: (() => void) | undefined;
    /** Returns the buttons to offer when the headline blames the student code of the replicas in `blamed`. */
    readonly remediesFor?: (blamed: readonly ReplicaId[]) => readonly HeadlineRemedy[];
  }
  const {
    picture,
    slowWrite = null,
    room = null,
    liar = null,
    isSubjective = false,
    isWall = false,
    onProof,
    onPbft,
    onNewCluster,
    onStartClocks,
    remediesFor,
  }: Props = $props();
  const timeTravel = getTimeTravel();

  const isLookingBack = $derived(timeTravel().isOpen && timeTravel().picture !== null);
  const newest = $derived(
    headlineOf(isSubjective ? { ...picture, lie: null, isForked: false } : picture, {
      history: isSubjective ? null : timeTravel().history,
      room,
      liar,
      isPublic: isWall,
    }),
  );
  /**
   * A key for what the screen shows. When it changes, as on a jump in time, the headline is replaced at once. It
   * includes the names, so that a name which a facilitator has removed disappears at once (T6). It is `null` while the
   * user steps through a run: then no headline is held.
   */
  const scene = $derived.by(() => {
    const { picture: past, isPlaying, soughtTo } = timeTravel();
    const self = picture.seats.find(({ mine }) => mine)?.id;
    const names = picture.seats.map(({ name }) => name);
    return past && !isPlaying
      ? null
      : [picture.header.epoch, self, isSubjective, isLookingBack, soughtTo, ...names].join();
  });

  let shown = $state.raw(untrack(() => newest));
  const holder = new HeadlineHolder(new PlainClock(), (headline) => (shown = headline));
  $effect(() => holder.update(newest, scene));
  onDestroy(() => holder.close());

  const offer = $derived.by(() => {
    if (shown.offer === 'proof' && onProof) return { label: 'See the proof', onclick: onProof };
    if (shown.offer !== 'pbft' || !onPbft || isLookingBack) return null;
    return { label: 'Try it under PBFT', onclick: onPbft };
  });
  const remedies = $derived.by((): readonly HeadlineRemedy[] => {
    if (isLookingBack) return [];
    if (onStartClocks && picture.seats.some(({ stopsClocks }) => stopsClocks))
      return [{ label: 'Start the clocks', onPress: onStartClocks }];
    if (shown.needsNewCluster && onNewCluster) {
      return [{ label: 'Start an empty cluster', onPress: onNewCluster }];
    }
    return (shown.blamed && remediesFor?.(shown.blamed)) ?? [];
  });

  function actionNow(): HeadlineRemedy | undefined {
    const { run, shownAt } = timeTravel();
    if (!run.timeline?.isAnybodyWaitingAt(shownAt)) return;
    return { label: 'See the waiting write', onPress: () => timeTravel().openTimeline('waiting') };
  }
</script>

<div class={['headline', { wall: isWall, covered: slowWrite }]} {@attach !isWall && fitToHeight}>
  <!-- Phases change too fast to be read aloud, so they are outside the status. -->
  {#if slowWrite}
    {const { title, remark, names } = $derived(phaseCaptionOf(slowWrite, picture))}
    <div class="phase">
      <p class="title"><Text value={title} /></p>
      <p class="reason"><Text value={remark} /></p>
      <PhaseList {names} current={slowWrite.current} />
    </div>
  {/if}
  <div role="status" data-headline={shown.topic}>
    <p class="title">
      <span class={shown.tone}><Text value={shown.title[0]} /></span>
      <Text value={shown.title[1]} />
    </p>
    <p class="reason">
      {#if isWall}<Text value={shown.reason} />{:else}<Explained text={shown.reason} />{/if}
    </p>
  </div>
  {#each remedies as { label, onPress } (label)}
    <button class="quiet" type="button" onclick={onPress}><Text value={label} /></button>
  {/each}
  {#if !isWall}
    {#if offer}
      <button class="quiet offer" type="button" onclick={() => offer.onclick()}>
        <Text value={offer.label} />
      </button>
    {/if}
    <span class="why"><WhyButton about={titleText(shown)} why={shown.why} {actionNow} /></span>
  {/if}
</div>

<style>
  /* The height is fixed, so that the ring does not jump. Long words get smaller type instead. */
  .headline {
    --title: 1.75rem;
    --reason: var(--t-m);
    flex: none;
    width: 100%;
    min-width: 0;
    height: 4.75rem;
    overflow: hidden;
    font-size: max(var(--reason-min, var(--t-xs)), var(--fit, 1) * var(--reason));
    line-height: 1.3;
    overflow-wrap: anywhere;
  }

  /* The buttons come last, and may be the only way back. So text that is too long for the smallest type gets more room. */
  .headline:global([data-overflowing]) {
    height: auto;
  }

  /* Inline, so that the buttons follow the text. They are outside the status, so screen readers do not announce them. */
  [role='status'],
  .reason {
    display: inline;
  }

  /* The headline keeps its place and its size below the caption, and a button that gets the focus shows again. */
  .covered {
    position: relative;
  }

  .phase {
    position: absolute;
    z-index: 1;
    inset: 0;
    background: var(--surface);
  }

  .phase .reason {
    margin-right: var(--s2);
  }

  .covered:has(:global(:focus-visible)) .phase {
    display: none;
  }

  .title {
    margin-bottom: 2px;
    font-size: max(var(--t-s), var(--fit, 1) * var(--title));
    font-weight: var(--bold);
    line-height: 1.15;
    letter-spacing: -0.01em;
  }

  .reason,
  .grey {
    color: var(--ink-soft);
  }

  .warning {
    color: var(--unknown);
  }

  .fail {
    color: var(--fail);
  }

  .headline :global(button) {
    min-height: 0;
    margin-block: -6px;
    padding: 5px var(--s1);
    color: var(--ink);
    font-size: inherit;
    text-decoration: underline;
    text-underline-offset: 0.2em;
    white-space: nowrap;
  }

  /* Two buttons may then stand in two lines, and their touch targets must not overlap. */
  .headline:global([data-overflowing] button) {
    margin-block: 0;
  }

  @media (--phone) {
    .headline {
      --title: 1.1875rem;
      --reason: var(--t-s);
      height: 5.25rem;
    }

    .offer + .why {
      display: none;
    }
  }

  @media (--phone-sideways) {
    .headline {
      --title: 1.0625rem;
      --reason: var(--t-xs);
      height: var(--headline-height, 3.375rem);
    }
  }

  /* The wall scales its headline itself, so the height is not fixed here. */
  .headline.wall {
    height: auto;
    min-height: 4.6em;
    overflow: visible;
    font-size: inherit;
  }

  .wall .title {
    font-size: 1.5em;
  }
</style>
