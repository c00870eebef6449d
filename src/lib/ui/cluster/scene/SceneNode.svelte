<script lang="ts">
  import type { SceneSeat } from '#runtime/hall/cluster-scene.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import ReplicaSign from '#ui/cluster/signs/ReplicaSign.svelte';

  /** One replica of a scene, drawn as in the live ring. Its width is `--disc`. */
  interface Props {
    readonly seat: Pick<SceneSeat, 'condition' | 'lead' | 'liar' | 'era'>;
  }
  const { seat }: Props = $props();
  const { condition, lead, liar, era } = $derived(seat);
  const isStopped = $derived(condition !== 'running' && condition !== 'unknown');
</script>

<ReplicaSign
  radius="calc(var(--disc) / 2)"
  fill={eraColour(era ?? 1, 1)}
  role={lead ? 'leader' : undefined}
  state={condition === 'unknown' ? 'unknown' : isStopped ? 'down' : undefined}
  liar={liar === 'lies' ? 'declared' : liar}
  text={condition === 'unknown' ? '?' : `${era ?? ''}`}
  symbol={condition === 'running' || condition === 'unknown' ? undefined : condition}
/>
