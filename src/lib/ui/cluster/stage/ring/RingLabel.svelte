<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import NameTag from '#ui/cluster/signs/NameTag.svelte';
  import { boxStyle } from './geometry.ts';
  import type { LabelBox } from './label-layout.ts';
  import type { RingLayout } from './layout.ts';
  import { fittingWordsOf, type StatusWord } from './seat-look.ts';

  /** The name and status of a replica, inside the box that the layout has reserved. Screen readers get them from the replica. */
  interface Props {
    readonly box: LabelBox;
    readonly fonts: RingLayout['fonts'];
    readonly name: string;
    readonly isMine: boolean;
    readonly hasDock?: boolean;
    readonly words: readonly StatusWord[];
    /** The height of the replica's crown, in px; 0 if it has none. */
    readonly crownHeight: number;
  }
  const { box, fonts, name, isMine, hasDock = false, words, crownHeight }: Props = $props();
  const shown = $derived(fittingWordsOf(words, box.width / fonts.status, box.statusLines));
</script>

<div
  class="label {box.side}"
  aria-hidden="true"
  style={boxStyle(box)}
  style:padding-bottom="{box.side === 'above' ? crownHeight : 0}px"
  style:align-items={box.align}
  style:text-align={box.align}
  style:font-size="{fonts.name}px"
>
  <NameTag text={name} {isMine} {hasDock} />
  {#if box.statusLines > 0}
    <span
      class={['standing number', { ellipsis: box.statusLines === 1, wraps: box.statusLines > 1 }]}
      style:font-size="{fonts.status}px"
    >
      {#each shown as { text, tone }, i (i)}
        <span class={tone}><Text value={i < shown.length - 1 ? `${text}, ` : text} /></span>
      {/each}
    </span>
  {/if}
</div>

<style>
  .label {
    position: absolute;
    display: flex;
    flex-direction: column;
    justify-content: center;
    pointer-events: none;
    transition: var(--glide, none);
  }

  .above {
    justify-content: end;
  }

  .below {
    justify-content: start;
  }

  .standing {
    flex: none;
    max-width: 100%;
    color: var(--ink-soft);
    line-height: 1.2;
  }

  .wraps {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
  }

  .strong,
  .unknown,
  .fail {
    font-weight: var(--semibold);
  }

  .strong {
    color: var(--ink);
  }

  .grey {
    color: var(--ink-faint);
    font-style: italic;
  }

  .unknown {
    color: var(--unknown);
  }

  .fail {
    color: var(--fail);
  }
</style>
