<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { describeFace, type Face } from '#ui/cluster/model/faces.ts';

  /** Says which word each colour stands for, and how many copies have it. For rings whose circles are too small for words. */
  interface Props {
    readonly faces: readonly Face[];
    /** The distance from the lower edge of the ring, in px. */
    readonly bottom: number;
  }
  const { faces, bottom }: Props = $props();

  const shownMax = 4;
  const kinds = $derived(
    [...new Map(faces.map((face) => [describeFace(face), face]))]
      .map(([text, face]) => ({
        text,
        face,
        count: faces.filter((other) => describeFace(other) === text).length,
      }))
      .sort((a, b) => b.count - a.count),
  );
</script>

<ul aria-label="What the copies say" style:bottom="{bottom}px">
  {#each kinds.slice(0, shownMax) as { text, face, count } (text)}
    <li>
      {#if face.word === null && face.key === null}
        <b style:background={face.colour}><Text value={text} /></b>
      {:else}
        <b class="ellipsis" translate="no" style:background={face.colour}>{text}</b>
      {/if}
      <Text value="× {count}" />
    </li>
  {/each}
  {#if kinds.length > shownMax}
    <li><Text value="+{kinds.length - shownMax}" /></li>
  {/if}
</ul>

<style>
  ul {
    position: absolute;
    inset: auto 0 0;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.9em;
    height: 2em;
    padding-inline: 0.5em;
  }

  li {
    display: flex;
    align-items: center;
    gap: 0.3em;
    min-width: 0;
    white-space: nowrap;
  }

  b {
    padding: 0 0.6em;
    color: var(--on-term);
    font-size: 1.1em;
    line-height: 1.4;
    border: 1px solid var(--ink);
    border-radius: 1em;
  }
</style>
