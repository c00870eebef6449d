<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { clientRowsOf } from './chart-layout.ts';
  import type { Figure } from './figures.ts';
  import OperationFigure from './OperationFigure.svelte';
  import TimelineChart from './TimelineChart.svelte';

  /** A figure for a file. Whoever looks at it has no row of their own. */
  type Props = { readonly figure: Figure } & Pick<
    ComponentProps<typeof TimelineChart>,
    'wording' | 'period' | 'verdicts'
  >;
  const { figure, ...chart }: Props = $props();
  const { timeline, chapters, explanation } = $derived(figure);
</script>

{#if explanation}
  <OperationFigure {explanation} wording={chart.wording} />
{:else}
  <TimelineChart {timeline} {chapters} rows={clientRowsOf(timeline, undefined)} {...chart} />
{/if}
