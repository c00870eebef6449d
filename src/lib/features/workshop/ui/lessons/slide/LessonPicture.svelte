<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { PublicLessonView } from '#features/workshop/lessons/public-view.ts';
  import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
  import type { PlacedSeat } from '#ui/cluster/scene/layout.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { messageFlowIn, sceneAsSeenBy } from '#ui/cluster/scene/replica-view.ts';
  import Scene from '#ui/cluster/scene/Scene.svelte';
  import { allFeaturePanelUis } from '../panel-uis.ts';

  /**
   * A lesson's picture: live while a step runs, and frozen at its result. The heading above it keeps its height, so
   * that the picture does not move.
   */
  interface Props {
    readonly view: Pick<PublicLessonView, 'turn' | 'phase' | 'scene' | 'replay'>;
    /** The viewer's member id. A viewer with a seat can switch to their own replica's view. */
    readonly self: string | null;
    readonly isSimulated: boolean;
    readonly isPaused: boolean;
    readonly large: boolean;
    /** Drawn over the ring while a step runs. */
    readonly overlay?: Snippet<[ClusterScene, readonly PlacedSeat[]]> | undefined;
    /** More buttons above the picture. */
    readonly tools?: Snippet | undefined;
  }
  const { view, self, isSimulated, isPaused, large, overlay: traffic, tools }: Props = $props();
  const { turn, scene, replay } = $derived(view);
  const isHeld = $derived(view.phase === 'result');

  /** How long each earlier scene stays, in ms. The scenes replace each other without any motion. */
  const sceneMs = 2_500;

  const earlier = $derived(replay?.earlier ?? []);
  /** The replayed scene, as an index into `earlier`. An index past the end shows the result. */
  let at = $state(Infinity);
  let isOwnShown = $state(false);
  const moment = $derived(earlier[at]);
  /** The scene to draw. A replayed scene shows no messages in flight, so it has a ring only if the result has one. */
  const shown = $derived(moment && scene ? { ...moment.scene, hasRing: scene.hasRing } : scene);
  const own = $derived(isHeld ? shown?.seats.find(({ id }) => id === self) : undefined);
  /** Whether the scene is a message diagram. If so, a player initially sees their own replica's messages. */
  const hasFlow = $derived(Boolean(scene && messageFlowIn(scene)));
  const timesShown = $derived(replay?.shown ?? 0);
  let timesFollowed = 0;

  // Reset the replay and the chosen view at each new step or result. Replays from before this moment are skipped.
  $effect.pre(() => {
    void [turn, isHeld];
    at = Infinity;
    isOwnShown = hasFlow;
    timesFollowed = untrack(() => timesShown);
  });
  $effect(() => {
    if (timesShown > timesFollowed) at = 0;
    timesFollowed = timesShown;
  });
  $effect(() => {
    const next = at + 1;
    if (next > untrack(() => earlier.length)) return;
    const timer = setTimeout(() => (at = next), sceneMs);
    return () => clearTimeout(timer);
  });

  const heading = $derived.by(() => {
    if (moment) {
      const when = moment.seconds > 0 ? `${moment.seconds} s` : 'just';
      return `Again, ${at + 1} of ${earlier.length + 1}: ${when} before`;
    }
    // A wall shows no heading, to keep its text short. Its caption already says whether the step is running.
    if (large) return '';
    if (own && isOwnShown) return hasFlow ? 'Your replica’s messages' : 'What your replica knew';
    if (hasFlow) return isSimulated ? 'Simulated: a recording' : 'A recording of this run';
    if (isPaused && !isHeld) return 'Simulated: paused';
    if (isSimulated) return isHeld ? 'Simulated: the result' : 'Simulated: live';
    return isHeld ? 'Held at the result' : 'Live';
  });
</script>

{#snippet overlay(seats: readonly PlacedSeat[])}
  {#if scene && !isHeld}{@render traffic?.(scene, seats)}{/if}
{/snippet}

<section
  class={['lesson-picture', { large }]}
  aria-label={isHeld ? 'Picture of the result' : 'Live picture'}
>
  <div class="heading row tight">
    <p class="soft" aria-live="polite"><Text value={shown ? heading : ''} /></p>
    {#if own}
      <button
        class={['compact', { primary: isOwnShown }]}
        type="button"
        aria-pressed={isOwnShown}
        onclick={() => (isOwnShown = !isOwnShown)}
      >
        My replica’s view
      </button>
    {/if}
    {@render tools?.()}
    {#if earlier.length > 0 && !large}
      <button class="compact" type="button" onclick={() => (at = 0)}>Show again</button>
    {/if}
  </div>
  {#if shown}
    <Scene
      scene={own && isOwnShown ? sceneAsSeenBy(shown, own) : shown}
      {overlay}
      featureUis={allFeaturePanelUis}
    />
  {:else}
    <p class="starting soft" role="status">The replicas are starting…</p>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 0.2em;
    min-height: 0;
    padding: 0 var(--edge) var(--s2);
    /* Clip the labels at the edge of the ring, whose boxes are wider than their text. */
    overflow-x: clip;
  }

  .heading {
    flex: none;
    height: 44px;
    font-size: 0.82em;
    line-height: 1.1;
  }

  .heading p {
    flex: 1;
  }

  /* Translated words may be longer, and then take two lines. */
  .heading > :global(:is(button, a)) {
    flex: 0 1 auto;
    min-width: 0;
    white-space: normal;
  }

  .large .heading {
    height: 1.1em;
    font-size: var(--t-s);
  }

  .starting {
    margin: auto;
    padding-block: 2em;
    font-size: 1.3em;
  }
</style>
