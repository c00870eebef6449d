<script lang="ts">
  import type { GroupBoard, GroupPicture } from '#runtime/hall/group-messages.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { groupSeatPoint } from './board-layout.ts';
  import { groupSeatNames, groupStateLabel } from './board-text.ts';
  import GroupSeatSign from './GroupSeatSign.svelte';
  import GroupStateSign from './GroupStateSign.svelte';

  /**
   * Draws a group's replicas in a ring around its number. It fills its parent, and shows labels if they fit. Screen
   * readers skip it.
   */
  interface Props {
    /** Lets a button add the tile's words to its name, so that voice control finds it by them. */
    readonly id?: string;
    readonly group: GroupPicture;
    readonly verb: GroupBoard['verb'];
  }
  const { id, group, verb }: Props = $props();
  const names = $derived(groupSeatNames(group.seats));
</script>

<span {id} class="tile" data-state={group.state} aria-hidden="true">
  <span class="state row tight">
    <GroupStateSign state={group.state} />
    <span class="word"><Text value={groupStateLabel(group.state, verb)} /></span>
  </span>
  {#if group.isDone}
    <span class="done"><Text value="done" /></span>
  {/if}
  <span class={['ring', { crowded: names.length > 5 }]}>
    <b class="number" translate="no">{group.number}</b>
    {#each group.seats as seat, i (i)}
      {const { x, y } = $derived(groupSeatPoint(i, names.length))}
      <span class="seat" style:--across={x.toFixed(3)} style:--down={y.toFixed(3)}>
        <span class="replica"><GroupSeatSign {seat} isLeader={i === group.leader} /></span>
        <bdi class="ellipsis" translate="no">{names[i]}</bdi>
      </span>
    {/each}
  </span>
</span>

<style>
  .tile {
    --ground: var(--raised);
    position: absolute;
    inset: 0;
    container-type: size;
    font-size: max(var(--t-s), 0.8em);
    line-height: 1.2;
    background: var(--ground);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
  }

  [data-state='no quorum'] {
    --ground: var(--fail-wash);
    border-color: var(--fail);
  }

  [data-state='forked'],
  [data-state='stopped'] {
    --ground: var(--fail-wash);
    border: 3px solid var(--fail);
  }

  [data-state='stalled'] {
    --ground: var(--unknown-wash);
    border-color: var(--unknown);
  }

  [data-state='silent'] {
    --ground: var(--sunken);
    color: var(--ink-soft);
  }

  .state {
    position: absolute;
    top: 3cqmin;
    left: 3cqmin;
    font-size: max(1em, 5cqmin);
    font-weight: var(--semibold);
  }

  .done {
    position: absolute;
    top: 3cqmin;
    right: 3cqmin;
    padding-inline: 0.3em;
    color: var(--surface);
    font-size: max(1em, 5cqmin);
    font-weight: var(--bold);
    background: var(--ink);
    border-radius: var(--radius);
  }

  .ring {
    --orbit: 30cqmin;
    position: absolute;
    top: calc(50% + 4cqmin);
    left: 50%;
    display: grid;
    place-items: center;
    width: calc(2 * var(--orbit));
    height: calc(2 * var(--orbit));
    border: max(1px, 0.4cqmin) solid var(--line);
    border-radius: 50%;
    translate: -50% -50%;
  }

  b {
    font-size: max(1em, 0.66 * var(--orbit));
  }

  .seat {
    position: absolute;
    top: calc(50% + var(--down) * var(--orbit));
    left: calc(50% + var(--across) * var(--orbit));
    translate: -50% -50%;
  }

  .replica {
    display: block;
    font-size: calc(var(--size, 0.37) * var(--orbit));
  }

  .crowded {
    --size: 0.31;
  }

  .word,
  .done,
  bdi {
    display: none;
  }

  @container (min-width: 7em) and (min-height: 7em) {
    .done {
      display: block;
    }
  }

  @container (min-width: 13.5em) and (min-height: 8em) {
    .word {
      display: block;
    }

    .ring {
      --orbit: 27cqmin;
      top: calc(50% + 9cqmin);
    }
  }

  @container (min-width: 19em) and (min-height: 19em) {
    .ring {
      --orbit: 32cqmin;
      --size: 0.25;
      top: calc(50% + 1cqmin);
    }

    .crowded {
      --size: 0.19;
    }

    bdi {
      position: absolute;
      top: 112%;
      left: 50%;
      display: block;
      max-width: 33cqmin;
      font-size: max(1em, 3.6cqmin);
      font-weight: var(--bold);
      background: var(--ground);
      translate: -50%;
    }

    .crowded bdi {
      max-width: 27cqmin;
    }
  }
</style>
