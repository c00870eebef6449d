<script lang="ts">
  /** One phase of a diagram of messages: a piece of each lane, and an arrow for each message. It fills its parent. */
  interface Props {
    /** Empty for the sample arrow of a legend. */
    readonly lanes: readonly { readonly isDotted: boolean }[];
    readonly arrows: readonly Arrow[];
    /** Whether time runs to the right. Otherwise it runs downwards. */
    readonly isAcross: boolean;
  }
  interface Arrow {
    /** Indexes into `lanes`. */
    readonly from: number;
    readonly to: number;
    readonly isLost?: boolean;
    readonly isRefusal?: boolean;
    readonly isFaint?: boolean;
  }
  const { lanes, arrows, isAcross }: Props = $props();
  const id = $props.id();

  /** The fraction of its path after which a lost message ends with a cross. */
  const lostAt = 0.88;

  function line({ from, to, isLost }: Arrow) {
    const share = isLost ? lostAt : 1;
    const at = (lane: number) => `${((100 * (lane + 0.5)) / (lanes.length || 1)).toFixed(1)}%`;
    const start = at(from);
    const end = at(from + share * (to - from));
    const time = `${100 * share}%`;
    return isAcross
      ? { x1: 0, y1: start, x2: time, y2: end }
      : { x1: start, y1: 0, x2: end, y2: time };
  }

  const headOf = ({ isLost, isRefusal }: Arrow) => (isLost ? 'lost' : isRefusal ? 'no' : 'yes');
</script>

<svg aria-hidden="true">
  <marker id="{id}-yes" orient="auto" overflow="visible"><path d="M-6-2.2 0 0-6 2.2z" /></marker>
  <marker id="{id}-no" orient="auto" overflow="visible">
    <path class="hollow" d="M-7-2.5-1 0-7 2.5z" />
  </marker>
  <marker id="{id}-lost" overflow="visible"><path class="cross" d="M-2-2 2 2M-2 2 2-2" /></marker>
  {#each lanes as { isDotted }, lane (lane)}
    <line class={['lane', { dotted: isDotted }]} {...line({ from: lane, to: lane })} />
  {/each}
  {#each arrows as arrow, i (i)}
    <line
      class={{ lost: arrow.isLost, refusal: arrow.isRefusal, faint: arrow.isFaint }}
      marker-end="url(#{id}-{headOf(arrow)})"
      {...line(arrow)}
    />
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
    fill: currentcolor;
  }

  line {
    stroke: currentcolor;
    stroke-width: max(1.2px, var(--arrow-width, 0px));
  }

  .lane {
    stroke: var(--line-strong);
    stroke-opacity: 0.7;
    stroke-width: max(1px, 0.04em);
  }

  .dotted {
    stroke-dasharray: 0.15em 0.3em;
  }

  .lost {
    stroke-dasharray: 0.25em 0.2em;
    stroke-opacity: 0.7;
  }

  .refusal,
  .hollow,
  .cross {
    fill: var(--surface);
    stroke: var(--fail);
  }

  .faint {
    opacity: 0.5;
    stroke-opacity: 1;
  }
</style>
