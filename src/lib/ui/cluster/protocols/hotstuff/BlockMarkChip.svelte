<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { BlockMark } from './block-marks.ts';

  /** The replicas that are locked on a block, or committed up to it: dots in their nodes' colours, and names. */
  interface Props {
    readonly mark: BlockMark;
  }
  const { mark }: Props = $props();

  const paths = {
    lock: 'M3 6.5h8v6H3zM4.8 6.5V4.6a2.2 2.2 0 0 1 4.4 0v1.9',
    commit: 'M3 7.5 6 10.5 11.5 4',
  };
</script>

<span class="mark" title={mark.title}>
  <svg viewBox="0 0 14 14" width="13" height="13" aria-hidden="true">
    <path d={paths[mark.kind]} />
  </svg>
  <span class="what"><Text value={mark.kind} /></span>
  <span class="dots" aria-hidden="true">
    {#each mark.colours as colour (colour)}<span style:background={colour}></span>{/each}
  </span>
  <span class="who"><Text value={mark.text} /></span>
</span>

<style>
  .mark {
    display: inline-flex;
    gap: 3px;
    align-items: center;
    min-width: 0;
    font-size: 0.6875rem;
    line-height: 1.2;
    white-space: nowrap;
  }

  svg {
    flex: none;
    fill: none;
    stroke: var(--ink-soft);
    stroke-width: 1.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .what {
    color: var(--ink-soft);
  }

  @container (max-width: 290px) {
    .what {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }

  .dots {
    display: flex;
  }

  .dots span {
    width: 8px;
    height: 8px;
    margin-right: -2px;
    border: 1px solid var(--ink);
    border-radius: 50%;
  }

  .who {
    overflow: hidden;
    margin-left: 2px;
    font-weight: var(--semibold);
    text-overflow: ellipsis;
  }
</style>
