<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import {
    interpolatePoint,
    trimSegment,
    headingDegrees,
    type Point,
    type RingLayout,
  } from './geometry.ts';
  import type { FaultyLink } from '#ui/cluster/model/link-faults.ts';

  /** The links: a thin line for each while they are few, and marks for declared faults. */
  interface Props {
    /** Without `labels`, it keeps no room for names, and draws no ellipse. */
    readonly layout: RingLayout | { places: readonly Point[]; nodeRadius: number; labels?: never };
    readonly marks: readonly FaultyLink[];
    readonly placeOf: ReadonlyMap<ReplicaId, Point | undefined>;
  }
  const { layout, marks, placeOf }: Props = $props();

  /** With more replicas, the thin lines would merge into a grey disc. */
  const chordsMax = 9;

  const chords = $derived(
    layout.places.length > chordsMax
      ? []
      : layout.places.flatMap((from, i) =>
          layout.places.slice(i + 1).map((to, j) => ({ id: `${i}-${i + 1 + j}`, from, to })),
        ),
  );
  const drawn = $derived(
    marks.flatMap((mark) => {
      const a = placeOf.get(mark.a);
      const b = placeOf.get(mark.b);
      if (!a || !b) return [];
      const [from, to] = trimSegment(
        a,
        b,
        layout.nodeRadius + 10,
        layout.labels === 'below' ? 38 : 0,
      );
      const cut = mark.cutAtoB || mark.cutBtoA;
      const both = mark.cutAtoB && mark.cutBtoA;
      // A one-way mark points in the direction that is cut.
      const turn = mark.cutAtoB ? headingDegrees(a, b) : headingDegrees(b, a);
      return [
        { id: mark.a + mark.b, from, to, middle: interpolatePoint(from, to, 0.5), cut, both, turn },
      ];
    }),
  );
</script>

<g aria-hidden="true">
  {#if layout.labels === 'beside' || layout.labels === 'inside'}
    <ellipse class="hair" cx={layout.centre.x} cy={layout.centre.y} rx={layout.rx} ry={layout.ry} />
  {/if}
  {#each chords as chord (chord.id)}
    <line class="hair" x1={chord.from.x} y1={chord.from.y} x2={chord.to.x} y2={chord.to.y} />
  {/each}
  {#each drawn as mark (mark.id)}
    <line class="under" x1={mark.from.x} y1={mark.from.y} x2={mark.to.x} y2={mark.to.y} />
    <line
      class={mark.cut ? 'cut' : 'disturbed'}
      x1={mark.from.x}
      y1={mark.from.y}
      x2={mark.to.x}
      y2={mark.to.y}
    />
    {#if mark.cut}
      <g transform="translate({mark.middle.x} {mark.middle.y}) rotate({mark.turn})">
        <rect class="gap" x="-6" y="-10" width="12" height="20" />
        {#if mark.both}
          <path class="bar" d="M-5 -9V9M5 -9V9" />
        {:else}
          <path class="bar" d="M5 -9V9M-12 0H-1M-5 -5 0 0l-5 5" />
        {/if}
      </g>
    {/if}
  {/each}
</g>

<style>
  .hair {
    fill: none;
    stroke: var(--line);
    stroke-width: 1;
  }

  .under {
    stroke: var(--surface);
    stroke-width: 4;
  }

  .cut {
    stroke: var(--fail);
    stroke-width: 2;
    stroke-dasharray: 7 6;
  }

  .disturbed {
    stroke: var(--unknown);
    stroke-width: 2.5;
    stroke-linecap: round;
    stroke-dasharray: 0.1 7;
  }

  .gap {
    fill: var(--surface);
  }

  .bar {
    fill: none;
    stroke: var(--fail);
    stroke-width: 2.5;
    stroke-linecap: round;
  }
</style>
