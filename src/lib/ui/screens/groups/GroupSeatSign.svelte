<script lang="ts">
  import type { GroupSeatPicture } from '#runtime/hall/group-messages.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import ReplicaSign from '#ui/cluster/signs/ReplicaSign.svelte';
  import { hasBotIcon } from './key-signs.ts';

  /**
   * One replica of a group, drawn with the room's symbols at a radius of 1em. A bot gets an icon, because small rings
   * have no names.
   */
  interface Props {
    readonly seat: GroupSeatPicture;
    readonly isLeader: boolean;
  }
  const { seat, isLeader }: Props = $props();
  const { condition, liar } = $derived(seat);
  const isDown = $derived(condition === 'crashed' || condition === 'paused');
  /** A harmed replica is usually honest, so it does not get the liar's colour. */
  const isHarmed = $derived(condition === 'forked' || condition === 'stopped');
  const symbol = $derived(
    condition === 'crashed' || condition === 'paused' || condition === 'starting'
      ? condition
      : undefined,
  );
</script>

<ReplicaSign
  radius="1em"
  fill={isHarmed ? 'var(--surface)' : 'var(--term-0)'}
  role={isLeader ? 'leader' : undefined}
  state={isDown ? 'down' : condition === 'unknown' ? 'unknown' : undefined}
  liar={liar === 'lies' ? 'declared' : liar}
  alarm={condition === 'cut off' ? 'cut' : undefined}
  {symbol}
>
  {#if isHarmed}
    <span class="row">
      <Icon name={condition === 'forked' ? 'branch' : 'broken'} size="1.5em" />
    </span>
  {:else if hasBotIcon(seat)}
    <Icon name="bot" size="1.2em" />
  {/if}
</ReplicaSign>

<style>
  span {
    color: var(--ink);
  }
</style>
