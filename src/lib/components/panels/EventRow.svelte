<script lang="ts">
  import type { EventLine } from '../../view/types.ts';
  import { roomProtocol } from '../protocol.ts';
  import { getLookBack } from '../time/context.ts';
  import { clock, toneWord } from '../words.ts';

  /** One event, a link to its moment. */
  interface Props {
    readonly line: EventLine;
    /** The moment that the screen shows. Later events are pale. */
    readonly position: number;
  }
  const { line, position }: Props = $props();
  const room = roomProtocol();
  const lookBack = getLookBack();
  const word = $derived(toneWord(line.tone, room.screen.terms));
</script>

<!-- It takes no focus: there are many, and the arrow keys reach all moments. -->
<button
  class={line.tone}
  class:later={line.moment > position}
  type="button"
  tabindex="-1"
  onmousedown={(event) => event.preventDefault()}
  onclick={() => lookBack().show(line.moment)}
>
  <time class="number small">{clock(line.at)}</time>
  <span>
    {#if word !== ''}<i class="small">{word}</i>{/if}
    {line.text}
  </span>
</button>

<style>
  button {
    display: grid;
    grid-template-columns: 4.6em minmax(0, 1fr);
    gap: var(--s2);
    padding: 2px 0;
    font-size: 0.9em;
    line-height: 1.45;
    align-items: start;
    width: 100%;
    min-height: 0;
    font-weight: inherit;
    text-align: left;
    background: none;
    border: 0;
    border-radius: 3px;
  }

  button:hover {
    background: var(--sunken);
  }

  .later {
    opacity: 0.55;
  }

  time {
    color: var(--ink-faint);
    line-height: 1.6;
  }

  i {
    padding: 0 5px;
    font-style: normal;
    font-weight: 600;
    border-radius: 3px;
    background: var(--sunken);
  }

  .commit i {
    color: var(--ok);
    background: var(--ok-wash);
  }

  .election i,
  .warning i {
    color: var(--unknown);
    background: var(--unknown-wash);
  }

  .fault i {
    color: var(--fail);
    background: var(--fail-wash);
  }
</style>
