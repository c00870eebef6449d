<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Fitted from './Fitted.svelte';
  import { layoutRing, type PlacedSeat } from './layout.ts';
  import type { FeaturePanelUis } from './panels/feature-panels.ts';
  import Panel from './panels/Panel.svelte';
  import { arePanelsStacked, panelSizeOf, type PanelContext } from './panels/panel-sizes.ts';
  import { messageFlowIn } from './replica-view.ts';
  import SceneRing from './SceneRing.svelte';
  import { describeScene } from './scene-text.ts';
  import { largest } from './sizes.ts';

  /** Draws a scene (the ring and its panels) at the largest font size that fits. It works without JavaScript. */
  interface Props {
    /** The scene, with the names of its seats filled in. */
    readonly scene: ClusterScene;
    /** The renderers for the panels of `scene` that come from features. */
    readonly featureUis?: FeaturePanelUis;
    /** Whether the scene has only half of a wall. If it has panels, it then omits its ring. */
    readonly isBrief?: boolean;
    /** Extra content that is drawn over the ring, in the same coordinates as the seats. */
    readonly overlay?: Snippet<[seats: readonly PlacedSeat[]]> | undefined;
  }
  const { scene, featureUis = {}, isBrief = false, overlay }: Props = $props();
  /** Panels get this much more space than the ring, and so a larger font, because they show the result. */
  const panelWeight = 1.3;
  const { seats, panels, headline } = $derived(scene);
  /** The index of the first table, which shows the seats' speech bubbles. Without a table (-1), the ring does. */
  const factsAt = $derived(panels.findIndex(({ type }) => type === 'table'));
  const hasRing = $derived(scene.hasRing && seats.length > 0 && !(isBrief && panels.length > 0));
  const ring = $derived(hasRing ? layoutRing(scene, factsAt < 0) : null);
  const sizedFor = (room: PanelContext['room']) =>
    panels.map((panel, i) => {
      const context = { scene, hasFacts: i === factsAt, hasStatuses: !hasRing, room, featureUis };
      return { panel, context, size: panelSizeOf(panel, context) };
    });
  const sized = $derived(sizedFor(isBrief ? 'half' : 'wide'));
  const hasFlow = $derived(messageFlowIn(scene) !== undefined);
  const isStacked = $derived(hasRing || hasFlow || arePanelsStacked(sized.map(({ size }) => size)));
  const columns = $derived(isStacked && sized.length > 0 ? [sized] : sized.map((one) => [one]));
  /** The panels in their phone layout; `null` if there is no separate one. Both are rendered, and CSS shows one. */
  const upright = $derived.by(() => {
    if (hasRing || (panels.length > 1 && !hasFlow)) return null;
    const all = sizedFor('phone');
    return all[0]?.size.width === sized[0]?.size.width ? null : all;
  });
</script>

<div class="scene" role="img" aria-label={describeScene(scene, featureUis).join(' ')}>
  {#if headline}
    <p><Text value={headline} /></p>
  {/if}
  <div class={['parts', { detailed: hasFlow }]}>
    {#if ring}
      <div class="column" style:--across={ring.width} style:--down={ring.height}>
        <Fitted size={ring}>
          <SceneRing {scene} layout={ring} hasFacts={factsAt < 0} {overlay} />
        </Fitted>
      </div>
    {/if}
    {#each columns as column, i (i)}
      <div
        class={['column', { 'unless-phone': upright }]}
        style:--across={panelWeight * largest(column.map(({ size }) => size.width))}
        style:--down={column.reduce((all, { size }) => all + size.height, 0)}
      >
        {#each column as { panel, context, size }, k (k)}
          <Fitted {size}><Panel {panel} {context} /></Fitted>
        {/each}
      </div>
    {/each}
    {#if upright}
      <div class="column only-phone" style:--down={1}>
        {#each upright as { panel, context, size }, k (k)}
          <Fitted {size}><Panel {panel} {context} /></Fitted>
        {/each}
      </div>
    {/if}
  </div>
</div>

<style>
  .scene {
    --ground: var(--surface);
    --type-min: var(--scene-type-min, 0.8em);
    --type-max: 2em;

    container: scene / inline-size;
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: 0.3em;
    min-width: 0;
    padding-block: 0.3em;
    line-height: 1.15;
    color: var(--ink);
    background: var(--ground);
  }

  p {
    font-weight: var(--bold);
  }

  .parts,
  .column {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: 0.5em 1.6em;
    min-width: 0;
  }

  .column {
    flex: var(--down) 1 auto;
  }

  /* A diagram has small labels, so on a phone it makes the page longer instead of shrinking further. */
  .detailed .only-phone {
    --type-min: calc(1.15 * var(--scene-type-min, 0.8em));
  }

  @container scene (max-width: 24em) {
    .unless-phone {
      display: none;
    }
  }

  @container scene (width > 24em) {
    .only-phone {
      display: none;
    }
  }

  /* A diagram whose time runs to the right needs more width than a table. */
  @container scene (max-width: 40em) {
    .detailed .unless-phone {
      display: none;
    }

    .detailed .only-phone {
      display: flex;
    }
  }

  @container scene (min-width: 36em) {
    .parts {
      flex-direction: row;
    }

    .column {
      flex: var(--across) 1 0;
    }
  }
</style>
